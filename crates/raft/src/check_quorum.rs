//! CheckQuorum and leader stickiness (dissertation §6.2 and §4.2.3; stickiness also in paper §6).
//!
//! A leader without a quorum can commit nothing and only keeps clients waiting, so it steps down
//! when no quorum has replied within the maximum election timeout. In turn, a voter that has heard
//! from its leader within the minimum election timeout rejects vote requests. Otherwise a server
//! that was partitioned could depose the leader. The two rules belong together: stickiness is only
//! acceptable for a leader that still has a quorum. `switches.check_quorum` turns both on or off.
//!
//! A sticky voter still replies to every request of a lower term with its own term. So a server
//! whose term is ahead makes the leader step down, and is stuck for at most one heartbeat.
//!
//! # Removed servers
//!
//! A server that was removed without knowing it gets no heartbeats, so it campaigns for ever. With
//! any switches, a server therefore ignores the term of a candidate that is no voter in its latest
//! membership, if it has an active leader or a newer log than the candidate's. The second condition
//! protects an election or a transfer of leadership, during which no leader is active.
//!
//! Such a candidate can still be elected when it is needed: it may be a new voter that this server
//! has not heard of, or hold the only copy of its own removal. In both cases its log is the newer.

use super::{Entry, Leader, Raft, RequestVote, State, Timer};
use crate::base::{ServerId, Time, reached_by_quorum};

impl<E: Entry> Raft<E> {
    /// Whether a vote request is to be refused without adopting its term. One that the leader asked
    /// for never is.
    pub(super) fn is_disruptive(&self, from: ServerId, request: RequestVote, now: Time) -> bool {
        if request.transfer {
            false
        } else if self.switches.ignore_non_voters && !self.membership().is_voter(from) {
            self.has_active_leader(now) || !self.is_up_to_date(request)
        } else {
            self.switches.check_quorum && self.has_active_leader(now)
        }
    }

    /// Whether this server has recently heard from its leader or, as leader, from a quorum.
    fn has_active_leader(&self, now: Time) -> bool {
        let heard = match &self.state {
            State::Follower(follower) if follower.leader.is_some() => follower.last_heard,
            State::Leader(leader) => self.quorum_heard(leader, now),
            _ => return false,
        };
        now < heard + self.config.election_timeout_min
    }

    /// Returns the latest time since which a quorum, counting the leader itself, has replied.
    fn quorum_heard(&self, leader: &Leader<E>, now: Time) -> Time {
        let heard = |server| match leader.progress.get(&server) {
            Some(progress) => progress.heard(),
            None if server == self.config.id => now,
            None => Time::ZERO,
        };
        reached_by_quorum(self.memberships.latest(), heard)
    }

    /// Makes a leader step down if the check is due and no quorum has replied in time.
    pub(super) fn check_quorum(&mut self, now: Time) {
        let State::Leader(leader) = &self.state else { return };
        if now < leader.quorum_timer.deadline {
            return;
        }

        // The leader may stay for one maximum election timeout after it last heard from a quorum.
        // If that time has not run out, the next check is due when it does.
        let heard = self.quorum_heard(leader, now);
        let timer = Timer::new(heard, self.config.election_timeout_max);
        if timer.deadline <= now && self.switches.check_quorum {
            self.become_follower(None, now);
        } else if let State::Leader(leader) = &mut self.state {
            // With CheckQuorum off, the leader outlives that time, and the timer just starts again.
            let later = Timer::new(now, self.config.election_timeout_max);
            leader.quorum_timer = if timer.deadline > now { timer } else { later };
        }
    }
}
