//! Explains what a server that was asked to stop still waits for.

use crate::context::ExplainContext;
use crate::{Answer, Reason};
use raftbank_bank::base::Change;
use raftbank_bank::server::Server;
use raftbank_sim::sim::Node;

/// Amends the answer about a server that is up, if it is stopping.
pub(super) fn explain(context: &ExplainContext<'_>, server: &Server, answer: Answer) -> Answer {
    let id = server.id();
    if !context.world.node(id).is_some_and(Node::is_stopping) {
        return answer;
    }
    let awaited = if context.is_paused(id) {
        "it is resumed"
    } else if server.raft().is_handing_over() {
        "its transfer of leadership ends"
    } else if context.world.config().rules.has(Change::BoundedStop) {
        "its disk has synced its earlier writes"
    } else {
        "its disk is idle, which new blocks can prevent"
    };
    let reason = Reason::new(format!("{id} stays up until {awaited}."));
    let headline = format!("{} It is stopping.", answer.headline);
    let reasons = [reason].into_iter().chain(answer.reasons).collect();
    Answer { headline, reasons, ..answer }
}
