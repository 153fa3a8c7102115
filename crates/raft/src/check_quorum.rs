//! CheckQuorum and leader stickiness (dissertation §6.2 and §4.2.3; stickiness also in paper §6).
//!
//! A leader without a quorum can commit nothing and only keeps clients waiting, so it steps down
//! when no quorum has replied within the maximum election timeout. In turn, a voter that has heard
//! from its leader within the minimum election timeout rejects vote requests. Otherwise a server
//! that was partitioned, or removed without knowing it, could depose the leader repeatedly. The two
//! rules belong together: stickiness is only acceptable for a leader that still has a quorum.
//! `switches.check_quorum` turns both on or off.
//!
//! A sticky voter still replies to every request of a lower term with its own term. So a server
//! whose term is ahead makes the leader step down, and is stuck for at most one heartbeat.

use super::{Entry, Leader, Raft, State, Timer};
use crate::base::{Time, reached_by_quorum};

impl<E: Entry> Raft<E> {
    /// Whether this server rejects vote requests because it has recently heard from its leader or,
    /// as leader, from a quorum.
    pub(super) fn has_active_leader(&self, now: Time) -> bool {
        let heard = match &self.state {
            State::Follower(follower) if follower.leader.is_some() => follower.last_heard,
            State::Leader(leader) => self.quorum_heard(leader, now),
            _ => return false,
        };
        self.switches.check_quorum && now < heard + self.config.election_timeout_min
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
