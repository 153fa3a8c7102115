//! The fixes that an answer suggests.

use raftbank_bank::base::{Rule, ServerId};
use raftbank_bank::disk::order::Seat;
use raftbank_sim::sim::{Action, World};
use serde::Serialize;

/// A suggested fix that can be applied now.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(into = "String")]
pub struct Remedy {
    /// An instruction without a full stop, as on a button: `Restart S2`.
    pub text: String,
    pub fix: Fix,
}

/// The way to apply a [`Remedy`]. A world's settings are fixed, so other settings take another run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fix {
    Act(Action),
    /// The same run again, with this rule on.
    SwitchOn(Rule),
    /// A new bank with this difficulty.
    Difficulty(u8),
}

impl Remedy {
    pub(super) fn new(text: impl Into<String>, action: Action) -> Self {
        Self { text: text.into(), fix: Fix::Act(action) }
    }

    pub(super) fn restart(server: ServerId) -> Self {
        Self::new(format!("Restart {server}"), Action::Restart { server })
    }

    pub(super) fn resume(server: ServerId) -> Self {
        Self::new(format!("Resume {server}"), Action::Resume { server })
    }

    pub(super) fn crash(server: ServerId) -> Self {
        Self::new(format!("Crash {server}"), Action::Crash { server })
    }

    pub(super) fn heal() -> Self {
        Self::new("Heal the network", Action::Heal)
    }

    /// Makes a server a voter again, if a leader would accept that now.
    pub(super) fn add_again(world: &World, server: ServerId) -> Option<Self> {
        let members = world.server(world.leader()?)?.raft().membership();
        let action = Action::Members { membership: Seat::Voter.given_to(server, members)? };
        world.check(&action).ok()?;
        Some(Self::new(format!("Add {server} to the cluster again"), action))
    }

    pub(super) fn switch_on(rule: Rule) -> Self {
        Self { text: format!("Run again with {rule} on"), fix: Fix::SwitchOn(rule) }
    }

    pub(super) fn lower_difficulty(difficulty: u8) -> Self {
        let text = format!("Start a new bank at difficulty {difficulty}");
        Self { text, fix: Fix::Difficulty(difficulty) }
    }
}

impl From<Remedy> for String {
    fn from(remedy: Remedy) -> Self {
        remedy.text + "."
    }
}
