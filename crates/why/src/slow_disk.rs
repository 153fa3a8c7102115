//! Explains slow disks, and the elections that they prevent.

use super::Reason;
use super::context::{ExplainContext, is_quorum};
use super::facts::DiskFact;
use crate::base::{ServerId, Set, Span};
use raftbank_bank::server::Server;

/// Describes a disk that is slower than the cluster's setting.
pub fn describe(context: &ExplainContext<'_>, server: ServerId) -> Option<Reason> {
    let (sync, usual) = (context.world.disk_sync(server), context.world.config().disk_sync);
    (sync > usual).then(|| context.describe(DiskFact::Slow { server, sync, usual }))
}

/// Returns a clause and its reasons if slow disks keep every candidate from getting its votes in
/// time. `running` are the running voters.
pub fn no_election(
    context: &ExplainContext<'_>,
    running: &[&Server],
) -> Option<(String, Vec<Reason>)> {
    let (world, config) = (context.world, context.world.config());
    let timeout = config.election_timeout_max;
    let sync = |id| world.disk_sync(id);
    let round_trip = world.channel().settings().delay_min.times(2);
    // The candidate saves its own vote before it asks, and each voter saves before it replies.
    let delay = |candidate, voter| match voter == candidate {
        true => sync(candidate),
        false => sync(candidate) + round_trip + sync(voter),
    };
    let mut slow = Set::new();
    for candidate in context.view.connected_voters() {
        let server = context.server(candidate)?;
        let reached = context.reach(server).counted.into_iter();
        let (timely, late): (Set<ServerId>, Set<ServerId>) =
            reached.partition(|voter| delay(candidate, *voter) < timeout);
        if is_quorum(server.raft().membership(), &timely) {
            return None;
        }
        // Blame the slower disk of each pair, unless the network costs more than both.
        for voter in late {
            let slower = sync(candidate).max(sync(voter));
            let pair = [candidate, voter].into_iter();
            slow.extend(pair.filter(|id| sync(*id) == slower && slower.times(2) > round_trip));
        }
    }
    if slow.is_empty() {
        return None;
    }
    let disks: Vec<(ServerId, Span)> = slow.iter().map(|id| (*id, sync(*id))).collect();
    let members = context.members();
    let absent = members.all().filter(|id| members.is_voter(*id));
    let mut reasons = vec![context.describe(DiskFact::VotesWait { disks, timeout })];
    reasons.extend(absent.filter_map(|id| context.not_running(id)));
    let others = running.iter().map(|server| server.id()).filter(|id| !slow.contains(id));
    reasons.extend(others.filter_map(|id| describe(context, id)));
    let servers = slow.into_iter().collect();
    Some((context.describe(DiskFact::TooSlowToElect { servers }).text, reasons))
}
