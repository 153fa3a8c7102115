//! Leadership transfer to any voter that answers, for a leader that is about to stop.
//!
//! What a leader remembers of its followers does not tell which of them is alive: in an idle cluster
//! a dead follower's log is as complete as any, and one that has just crashed was heard of a moment
//! ago. So the leader asks. It begins a round of heartbeats and goes on working. The first voter that
//! answers this round, and has all that the log held when the handover began, is up, reachable in both
//! directions, and near. To that one it transfers its leadership (`transfer`).
//!
//! The successor's vote request ends the term, and with it the handover. If that is overdue, the
//! leader turns to the first other voter that answers a new round. It does not turn earlier, since two
//! successors could split the vote.
//!
//! The leader cannot know whether its successor reaches the other voters, or survives its own
//! election. If not, an ordinary election follows.

use super::message::Round;
use super::{Entry, Raft, State};
use crate::base::{Index, ServerId, Span, Time};

/// For how many of the longest election timeouts a leader looks for a successor.
const ELECTION_TIMEOUTS: u64 = 2;

/// The search for a successor.
#[derive(Clone, Copy, Debug)]
pub(super) struct Handover {
    began: Time,
    /// A successor must have the log up to here.
    index: Index,
    /// It must have answered this round, or a later one.
    round: Round,
    /// How long the first answer took.
    round_trip: Option<Span>,
}

impl<E: Entry> Raft<E> {
    /// A leader hands over to the first voter that answers it and is up to date, and to another one
    /// if that does not take over. It stops looking after twice the longest election timeout.
    ///
    /// Nothing happens if this server does not lead, is the only voter, or is looking already.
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

    /// True if this server leads, and is looking for a successor or waiting for one to take over.
    pub fn is_handing_over(&self) -> bool {
        let State::Leader(leader) = &self.state else { return false };
        leader.handover.is_some() || leader.transfer.is_some()
    }

    /// `from` has answered. Makes it the successor, if it qualifies and one is needed.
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
        // Only the first answer to a round counts, so that a distant voter is the last choice.
        handover.round = leader.round.next();
        let round_trip = *handover.round_trip.get_or_insert(now.since(handover.began));
        let timeout = round_trip.times(2) + self.config.heartbeat_interval;
        if leader.transfer.is_none_or(|transfer| transfer.last_step() + timeout <= now) {
            self.transfer_leadership(from, now).expect("a leader can hand over to another voter");
        }
    }

    /// Stops looking for a successor if the time is up. A transfer under way has its own timer.
    pub(super) fn expire_handover(&mut self, now: Time) {
        let State::Leader(leader) = &mut self.state else { return };
        let timeout = self.config.election_timeout_max.times(ELECTION_TIMEOUTS);
        leader.handover.take_if(|handover| handover.began + timeout <= now);
    }
}
