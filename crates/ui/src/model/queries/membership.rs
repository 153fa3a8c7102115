//! Membership changes: those that the page offers, and the words for one that is under way.

use crate::model::standing::{Needs, leader};
use raftbank_bank::base::{Membership, ServerId, Set};
use raftbank_bank::disk::order::Seat;
use raftbank_raft::Role;
use raftbank_sim::sim::{Action, World};
use raftbank_text::plural;
use raftbank_view::{ClusterView, ServerView, Tally};

/// Returns the action that removes a server from the cluster, if it is a member and others remain.
pub(crate) fn remove_member(world: &World, id: ServerId) -> Option<Action> {
    let members = leader(world, Needs::Role)?.raft().membership();
    let action = Action::Members { membership: Seat::Outsider.given_to(id, members)? };
    (members.contains(id) && world.check(&action).is_ok()).then_some(action)
}

/// Returns the membership that a server is shown with: that of the leader that it follows, or else
/// the cluster's. The two sides of a partition can disagree about the members.
pub(crate) fn members_for<'a>(
    view: &'a ClusterView,
    server: &ServerView,
) -> Option<&'a Membership> {
    let followed = server.leader.flatten().and_then(|id| view.server(id));
    let leader = followed.filter(|leader| leader.role == Some(Role::Leader));
    leader.and_then(|leader| leader.members.as_ref()).or_else(|| view.members())
}

/// Lists a configuration block's members in one or two lines: `old S1 S2 S3` and `new S1 S2 S4`.
pub(crate) fn member_lines(members: &Membership) -> Vec<String> {
    let named = |name: &str, servers: &Set<ServerId>| {
        servers.iter().fold(name.to_owned(), |text, id| format!("{text} {id}"))
    };
    let mut lines = if members.is_joint() {
        vec![named("old", members.outgoing()), named("new", members.voters())]
    } else {
        // Learners are members too.
        let name = if members.learners().is_empty() { "members" } else { "voters" };
        vec![named(name, members.voters())]
    };
    let learners = members.learners();
    if !learners.is_empty() {
        let learners = named(plural(learners.len(), "learner", "learners"), learners);
        match lines.get_mut(1) {
            Some(second) => *second += &format!(", {learners}"),
            None => lines.push(learners),
        }
    }
    lines
}

/// Words both counts of a joint membership: `1 of 3 old, 2 of 3 new`.
pub(crate) fn joint_shares(tally: &Tally) -> Option<String> {
    let [new, old] = tally.shares()[..] else { return None };
    Some(format!("{} of {} old, {} of {} new", old.counted, old.voters, new.counted, new.voters))
}
