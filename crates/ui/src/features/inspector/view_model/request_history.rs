//! Words the history of one client request for the inspector.

use super::moment;
use crate::features::inspector::Cause;
use crate::model::queries::can_talk;
use crate::text::prose::{number, quorum_size};
use raftbank_bank::base::{Hash, ServerId};
use raftbank_bank::server::Fact;
use raftbank_sim::sim::Simulation;
use raftbank_sim::trace::{Event, EventKind, Trace};
use raftbank_text::{list_or_nobody, plural};
use raftbank_why::{self as why, Milestone, RequestProgress};

/// Maximum number of events shown: the first one and the newest ones.
const CAUSES_MAX: usize = 8;

/// Returns a request's milestones, plus an optional extra cause, earliest first.
pub(crate) fn causes(progress: &RequestProgress, trace: &Trace, also: Option<Cause>) -> Vec<Cause> {
    let milestones = progress.milestones.iter().filter_map(|(event, milestone)| {
        Some(Cause { at: moment(trace, *event), text: describe(progress, milestone)? })
    });
    let mut causes: Vec<Cause> = milestones.chain(also).collect();
    causes.sort_by_key(|cause| cause.at.as_ref().map(|at| at.event));
    if causes.len() > CAUSES_MAX {
        causes.drain(1..=causes.len() - CAUSES_MAX);
    }
    causes
}

fn describe(progress: &RequestProgress, milestone: &Milestone) -> Option<String> {
    let client = progress.request.id.client;
    Some(match milestone {
        Milestone::Sent(to) => format!("{client} sent it to {to}."),
        Milestone::SentAgain(to) => format!("{client} had no reply, and sent it again to {to}."),
        Milestone::Busy(server) => format!("{server} was too busy."),
        Milestone::Mined(mined) => {
            format!("{} mined block {} with it.", mined.miner, mined.block.height())
        }
        Milestone::Stored { server, copies: None, .. } => format!("{server} stored it."),
        Milestone::Stored { server, copies: Some(tally), .. }
            if !tally.counted.contains(server) =>
        {
            format!("{server} stored it, but is no voter, so that does not count.")
        }
        Milestone::Stored { server, copies: Some(copies), .. } => {
            let (count, needed) = (copies.counted.len(), quorum_size(&copies.members));
            let noun = plural(count, "copy", "copies");
            format!("{server} stored it. That made {} {noun}; it needed {needed}.", number(count))
        }
        Milestone::Committed { server, index, .. } => {
            format!("{server} learned that block {index} is committed.")
        }
        Milestone::Answered(server) => format!("{client} got the reply from {server}."),
        _ => return None,
    })
}

/// Returns the event that separates a server from a majority now, if there is one.
pub(crate) fn cut_off(simulation: &Simulation, server: ServerId) -> Option<Cause> {
    let (world, trace) = (simulation.world(), simulation.trace());
    let at = moment(trace, why::cut_off(world, trace, server)?)?;
    let others = world.nodes().map(|(id, _)| id).filter(|id| *id != server);
    let kept: Vec<ServerId> = others.filter(|id| can_talk(world, server, *id)).collect();
    let text = match kept.as_slice() {
        [] => format!("{server} was cut off from all others."),
        kept => format!(
            "The network was partitioned. {server} could reach only {}.",
            list_or_nobody(kept)
        ),
    };
    Some(Cause { at: Some(at), text })
}

/// Finds the event at which the block with this hash was mined.
pub(crate) fn mined<'a>(events: impl Iterator<Item = &'a Event>, hash: Hash) -> Option<&'a Event> {
    events.into_iter().find(
        |event| matches!(&event.kind, EventKind::Server(_, Fact::Mined { block, .. }) if block.hash() == hash),
    )
}
