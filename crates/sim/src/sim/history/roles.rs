//! Records each server's role over time: follower, candidate, leader, paused or down.

use crate::action::Action;
use crate::trace::{Event, EventKind};
use raftbank_bank::base::{MAX_SERVERS, ServerId, Term, Time};
use raftbank_bank::server::Fact;

/// The maximum number of changes kept per server. If there are more, the older half is dropped.
pub(super) const CHANGES_MAX: usize = 2_048;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    Follower,
    Candidate,
    Leader,
    Paused,
    Down,
}

/// The role and term that a server had from time `at` on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RoleChange {
    pub at: Time,
    pub role: Role,
    pub term: Term,
}

/// The role changes of all servers in one run, indexed so that views need not search the trace.
#[derive(Clone, Debug, Default)]
pub struct Roles([Vec<RoleChange>; MAX_SERVERS as usize]);

impl Roles {
    /// Returns the role changes of a server, in order.
    pub fn of(&self, server: ServerId) -> &[RoleChange] {
        &self.0[place(server)]
    }

    /// Records an event.
    pub fn observe(&mut self, event: &Event) {
        match &event.kind {
            EventKind::Server(server, fact) => {
                let (role, term) = match fact {
                    Fact::Recovered { term, .. }
                    | Fact::EnteredTerm(term)
                    | Fact::BecameFollower(term, _)
                    | Fact::BecamePreCandidate(term) => (Role::Follower, term),
                    Fact::BecameCandidate(term) => (Role::Candidate, term),
                    Fact::BecameLeader(term) => (Role::Leader, term),
                    _ => return,
                };
                self.change(*server, RoleChange { at: event.at, role, term: *term });
            }
            EventKind::Crashed { server, .. } | EventKind::Stopped(server, _) => {
                self.interrupt(*server, Role::Down, event.at);
            }
            EventKind::Acted(action) => match **action {
                Action::Pause { server } => self.interrupt(server, Role::Paused, event.at),
                Action::Resume { server } => self.resume(server, event.at),
                // Other actions change a role only through the events that they cause.
                _ => {}
            },
            _ => {}
        }
    }

    /// Returns the changes up to `time`, for a branch that forks there.
    pub fn up_to(&self, time: Time) -> Self {
        Self(self.0.clone().map(|mut own| {
            own.truncate(own.partition_point(|change| change.at <= time));
            own
        }))
    }

    fn interrupt(&mut self, server: ServerId, role: Role, at: Time) {
        let term = self.of(server).last().map_or(Term::default(), |last| last.term);
        self.change(server, RoleChange { at, role, term });
    }

    /// Restores the role that a server had before it was paused.
    fn resume(&mut self, server: ServerId, at: Time) {
        if let [.., before, paused] = self.of(server)
            && paused.role == Role::Paused
        {
            self.change(server, RoleChange { at, ..*before });
        }
    }

    fn change(&mut self, server: ServerId, change: RoleChange) {
        let own = &mut self.0[place(server)];
        // Of several changes at one time, only the last is kept.
        own.pop_if(|last| last.at == change.at);
        if own.last().is_some_and(|last| (last.role, last.term) == (change.role, change.term)) {
            return;
        }
        if own.len() == CHANGES_MAX {
            own.drain(..CHANGES_MAX / 2);
        }
        own.push(change);
    }
}

fn place(server: ServerId) -> usize {
    usize::from(server.number() - 1)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::history::History;
    use crate::sim::{Action, Config, Disks, Simulation};

    #[test]
    fn roles_follow_elections_pauses_and_crashes() {
        let simulation = Simulation::new(Config::default(), 42, Disks::default());
        let mut history = History::new(simulation.expect("the default settings begin a world"));
        history.run_until(Time(2_000_000));
        let leader = history.tip().world().leaders().next().expect("there is a leader by now").id();
        let acted = |history: &mut History, action: Action, until: u64| {
            history.act(action).expect("the action is possible");
            history.run_until(Time(until));
            let changes = history.roles().of(leader);
            changes.iter().map(|change| change.role).collect::<Vec<_>>()
        };
        use Role::{Candidate, Down, Follower, Leader, Paused};
        let mut expected = vec![Follower, Candidate, Leader, Paused];
        let pause = Action::Pause { server: leader };
        assert_eq!(acted(&mut history, pause, 2_010_000), expected);
        let resume = Action::Resume { server: leader };
        expected.push(Leader);
        assert_eq!(acted(&mut history, resume, 2_020_000), expected);
        let crash = Action::Crash { server: leader };
        expected.push(Down);
        assert_eq!(acted(&mut history, crash, 4_000_000), expected);
        let before = history.roles().up_to(Time(2_009_999));
        assert_eq!(before.of(leader).last().map(|change| change.role), Some(Paused));
    }

    #[test]
    fn a_long_run_keeps_the_newest_changes() {
        let mut roles = Roles::default();
        let server = ServerId::new(1).expect("a valid server number");
        for term in 1..10_000 {
            let kind = EventKind::Server(server, Fact::EnteredTerm(Term(term)));
            roles.observe(&Event { id: Default::default(), at: Time(term), cause: None, kind });
        }
        let own = roles.of(server);
        assert!(own.len() <= CHANGES_MAX && own.is_sorted_by_key(|change| change.at));
        assert_eq!(own.last().map(|change| change.term), Some(Term(9_999)));
    }
}
