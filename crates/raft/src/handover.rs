//! Leadership transfer to any live voter, for a leader that is about to shut down.
//!
//! Replication progress does not show which followers are alive: in an idle cluster a dead
//! follower's log is as complete as any, and one that has just crashed replied a moment ago. So the
//! leader starts a heartbeat round (numbered messages to all followers, whose replies echo the
//! number) and keeps working. The first voter that acknowledges this round, and has every entry
//! from before the handover, is running, reachable in both directions, and close. The leader
//! transfers leadership to it (see `transfer`).
//!
//! The successor's vote request ends the term, and with it the handover. If that request is
//! overdue, the leader switches to the first other voter that acknowledges a new round. It does not
//! switch earlier, because two successors could split the vote.
//!
//! The leader cannot know whether its successor reaches the other voters, or survives the election.
//! If not, an ordinary election follows.

use super::message::Round;
use super::{Entry, Raft, State};
use crate::base::{Index, ServerId, Span, Time};

/// The time limit of a handover, in maximum election timeouts.
const ELECTION_TIMEOUTS: u64 = 2;

/// The state of a leader's search for a successor.
#[derive(Clone, Copy, Debug)]
pub(super) struct Handover {
    began: Time,
    /// The match index that a successor must have reached.
    index: Index,
    /// The earliest round that a successor must have acknowledged.
    round: Round,
    /// The time that the first acknowledgement took.
    round_trip: Option<Span>,
}

impl<E: Entry> Raft<E> {
    /// Transfers leadership to the first up-to-date voter that replies, and to another if that one
    /// does not take over. Gives up after twice the maximum election timeout.
    ///
    /// Does nothing if this server is not the leader, is the only voter, or is already handing
    /// over.
    pub fn hand_over(&mut self, now: Time) {
        let has_other_voter = self.membership().voters().iter().any(|voter| *voter != self.id());
        let index = self.last_index();
        let State::Leader(leader) = &mut self.state else { return };
        if has_other_voter && leader.handover.is_none() {
            let round = leader.round.next();
            leader.handover = Some(Handover { began: now, index, round, round_trip: None });
            leader.heartbeat_due = true;
        }
    }

    /// Whether this leader is looking for a successor or waiting for one to take over.
    pub fn is_handing_over(&self) -> bool {
        let State::Leader(leader) = &self.state else { return false };
        leader.handover.is_some() || leader.transfer.is_some()
    }

    /// Makes `from`, which has just replied, the successor if it qualifies and one is needed.
    pub(super) fn continue_handover(&mut self, from: ServerId, now: Time) {
        let State::Leader(leader) = &mut self.state else { return };
        let Some(handover) = &mut leader.handover else { return };

        let is_voter = self.memberships.latest().voters().contains(&from);
        let is_ready = leader.progress.get(&from).is_some_and(|progress| {
            progress.acknowledged_round() >= handover.round
                && progress.match_index() >= handover.index
        });
        if !is_voter || !is_ready || leader.transfer.is_some_and(|transfer| transfer.to == from) {
            return;
        }

        // Require a new round of any later successor. Only the first reply to a round thus counts,
        // so a distant voter is the last choice.
        handover.round = leader.round.next();

        // A successor that was already chosen gets two round trips and a heartbeat to take its next
        // step, before this voter replaces it.
        let round_trip = *handover.round_trip.get_or_insert(now.since(handover.began));
        let timeout = round_trip.times(2) + self.config.heartbeat_interval;
        if leader.transfer.is_none_or(|transfer| transfer.last_step() + timeout <= now) {
            self.transfer_leadership(from, now).expect("a leader can hand over to another voter");
        }
    }

    /// Ends the search for a successor if it has timed out. A running transfer has its own timer.
    pub(super) fn expire_handover(&mut self, now: Time) {
        let State::Leader(leader) = &mut self.state else { return };
        let timeout = self.config.election_timeout_max.times(ELECTION_TIMEOUTS);
        leader.handover.take_if(|handover| handover.began + timeout <= now);
    }
}
