//! Test fixtures for view models: small simulated clusters with a history that tests can branch.

use crate::model::standing::{Needs, leader_id};
use crate::testing::history_of;
use raftbank_bank::base::{ServerId, Span, Time};
use raftbank_bank::disk::MemoryDisk;
use raftbank_scenario::{Scenario, parse_action, play_exactly};
use raftbank_sim::sim::history::{BranchId, Branches, History, Moment};
use raftbank_sim::sim::{Action, Config, Disks, Mirror, Simulation};
use std::ops::Deref;

/// A run that tests can advance and act on. Dereferences to its [`Branches`].
pub(crate) struct Bank {
    branches: Branches,
    mirror: Mirror<MemoryDisk>,
}

impl Deref for Bank {
    type Target = Branches;

    fn deref(&self) -> &Branches {
        &self.branches
    }
}

/// Creates a cluster of three servers and two clients.
pub(crate) fn bank() -> Bank {
    bank_of(3)
}

/// Creates a cluster with this many servers and two clients.
pub(crate) fn bank_of(servers: u8) -> Bank {
    let config = Config { servers, clients: 2, ..Config::default() };
    let simulation = Simulation::new(config, 42, Disks::default()).expect("the config is valid");
    from_history(History::new(simulation))
}

pub(crate) fn from_history(history: History) -> Bank {
    Bank { branches: Branches::new(history), mirror: Mirror::new(MemoryDisk::new()) }
}

/// Plays a scenario and returns the run at its end.
pub(crate) fn from_scenario(text: &str) -> Bank {
    let scenario = Scenario::parse(text).expect("the scenario parses");
    let (_, simulation) = play_exactly(&scenario).expect("the scenario plays");
    from_history(history_of(simulation.to_run()))
}

/// Advances simulated time by `ms` milliseconds.
pub(crate) fn advance(bank: &mut Bank, ms: u64) {
    let until = bank.shown().world().now() + Span::ms(ms);
    while bank.branches.step_by(until, &mut bank.mirror) {}
    bank.branches.set_clock(until);
}

impl Bank {
    /// Displays a branch at the given time.
    pub(crate) fn look_at(&mut self, id: BranchId, time: Time) {
        let branch = self.get(id).expect("the branch exists");
        let mut seek = branch.seek(Moment::Time(time));
        while !seek.advance(branch.history().tip(), 1_000) {}
        self.branches.look_at(id, seek.into_simulation());
    }

    /// Shows another branch side by side with the viewed one.
    pub(crate) fn compare(&mut self, id: BranchId) {
        self.branches.compare(Some(id)).expect("the branch is not the viewed one");
    }

    pub(crate) fn act(&mut self, action: Action) {
        self.branches.act(action, &mut self.mirror).expect("the action is possible");
    }
}

/// Applies an action written in the scenario language, such as `crash S1`.
pub(crate) fn act(bank: &mut Bank, action: &str) {
    bank.act(parse_action(action).expect("the action parses"));
}

/// Returns a run in which an isolated old leader has two uncommitted blocks while the majority has
/// moved on, and that old leader's ID.
pub(crate) fn with_diverged_leader() -> (Bank, ServerId) {
    let mut bank = bank();
    advance(&mut bank, 2_000);
    let old = leader_id(bank.shown().world(), Needs::Role).expect("there is a leader");
    act(&mut bank, "Alice: transfer Bob 5");
    advance(&mut bank, 500);
    act(&mut bank, &format!("isolate {old}"));
    act(&mut bank, &format!("Alice: transfer Bob 7 via {old}"));
    advance(&mut bank, 60);
    act(&mut bank, &format!("Alice: transfer Bob 8 via {old}"));
    advance(&mut bank, 3_000);
    (bank, old)
}
