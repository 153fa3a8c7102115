//! Explains slow disks, and the elections that they prevent.
//!
//! A vote must be on disk before it is sent, so an election takes two syncs and a round trip. If
//! that is longer than the election timeout, every candidate gives up before its votes arrive.

use super::Reason;
use super::context::{ExplainContext, is_quorum};
use super::facts::DiskFact;
use raftbank_bank::base::{ServerId, Set, Span};
use raftbank_bank::server::Server;

/// Describes a disk that is slower than the cluster's setting.
pub(crate) fn describe(context: &ExplainContext<'_>, server: ServerId) -> Option<Reason> {
    let sync = context.world.disk_sync(server);
    let usual = context.world.config().disk_sync;
    (sync > usual).then(|| context.describe(DiskFact::Slow { server, sync, usual }))
}

/// Returns a clause and its reasons if slow disks keep every candidate from getting its votes in
/// time. `running` are the running voters.
pub(crate) fn no_election(
    context: &ExplainContext<'_>,
    running: &[&Server],
) -> Option<(String, Vec<Reason>)> {
    let world = context.world;
    let config = context.world.config();
    let timeout = config.election_timeout_max;
    let sync = |id| world.disk_sync(id);
    let round_trip = world.channel().settings().delay_min.times(2);
    // The candidate saves its own vote before it asks, and each voter saves before it replies.
    let delay = |candidate, voter| {
        if voter == candidate {
            sync(candidate)
        } else {
            sync(candidate) + round_trip + sync(voter)
        }
    };

    // The disks are only to blame if no candidate at all can collect a quorum in time.
    let mut slow = Set::new();
    for candidate in context.view.connected_voters() {
        let server = context.server(candidate)?;
        let reached = context.reach(server).counted.into_iter();
        let (timely, late): (Set<ServerId>, Set<ServerId>) =
            reached.partition(|voter| delay(candidate, *voter) < timeout);
        if is_quorum(server.raft().membership(), &timely) {
            return None;
        }
        // Blame the slower disk of each pair, unless even two of its syncs cost no more than the
        // round trip.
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
    let voters = members.all().filter(|id| members.is_voter(*id));
    let mut reasons = vec![context.describe(DiskFact::VotesWait { disks, timeout })];
    reasons.extend(voters.filter_map(|id| context.not_running(id)));
    let others = running.iter().map(|server| server.id()).filter(|id| !slow.contains(id));
    reasons.extend(others.filter_map(|id| describe(context, id)));
    let servers = slow.into_iter().collect();
    Some((context.describe(DiskFact::TooSlowToElect { servers }).text, reasons))
}
