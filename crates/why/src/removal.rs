//! Explains that a membership change removed a server from the cluster.

use super::committed::first_applied;
use super::context::ExplainContext;
use super::facts::ServerFact;
use super::server::seat::{Awareness, SeatChange, is_removed};
use super::server::state::ServerStatus;
use super::{Answer, Reason};
use raftbank_bank::base::ServerId;
use raftbank_bank::server::Fact;
use raftbank_sim::trace::{Event, EventKind};

/// Describes the removal of a server, if a committed membership change has removed it.
pub(crate) fn removal(context: &ExplainContext<'_>, id: ServerId) -> Option<Reason> {
    let committed = context.view.committed_members.as_ref();
    let members = &committed.filter(|_| is_removed(context.view, id))?.members;
    // Only a leader that still replicates to the server tracks its progress.
    let is_abandoned = context.up().all(|server| server.raft().progress(id).is_none());
    let mined = removing_block(context, id);
    Some(context.describe(ServerFact::Removed { server: id, members, mined, is_abandoned }))
}

/// Returns the mining event of the committed block that last removed a server.
fn removing_block<'a>(context: &ExplainContext<'a>, id: ServerId) -> Option<&'a Event> {
    // Go back through the committed memberships. The oldest of those that lack the server, after
    // the last one that lists it, is the removal.
    let mut removing = None;
    for event in context.events_newest_first() {
        let EventKind::Server(_, Fact::Mined { block, .. }) = &event.kind else { continue };
        match &block.body().membership {
            Some(_) if first_applied(context, block.hash()).is_none() => {}
            Some(members) if members.contains(id) => return removing,
            Some(_) => removing = Some(event),
            None => {}
        }
    }
    // No earlier block lists the server, so check that it was a member before this one.
    let mined = removing?;
    let before = super::past::members(context, mined.kind.server()?, mined.id)?;
    before.contains(id).then_some(mined)
}

/// Amends the answer about a server that is up, if it was removed. Its remedies go, because they
/// would restore a majority of a membership that has ended.
pub(crate) fn explain(
    context: &ExplainContext<'_>,
    status: &ServerStatus,
    answer: Answer,
) -> Answer {
    let Some(removal) = removal(context, status.id) else { return answer };
    // A server that only waits has nothing else to explain.
    let waits = status.seat_change == Some(SeatChange::Removed(Awareness::Waiting));
    let others = if waits { Vec::new() } else { answer.reasons };
    Answer::new(answer.headline, answer.claim).because([removal]).because(others)
}
