//! Words the actions that stand between the decisions.

use super::latest::Happening;
use crate::features::attacks::{Attacker, describe_attack};
use crate::model::queries::action_text;
use raftbank_bank::bank::Operation;
use raftbank_sim::sim::Action;
use raftbank_sim::sim::history::Branches;
use raftbank_sim::trace::{Event, EventKind};
use raftbank_text::sentence;

/// Pairs a run's actions with their events, from the newest back.
pub(super) struct Actions<'a> {
    branches: &'a Branches,
    attacker: Attacker,
    /// The number of actions whose events have not been met yet.
    left: usize,
}

impl<'a> Actions<'a> {
    pub(super) fn newest_first(branches: &'a Branches, attacker: Attacker) -> Self {
        Self { branches, attacker, left: branches.shown().world().actions().len() }
    }

    /// Words the next older event, if it is an action that no decision tells of.
    pub(super) fn describe(&mut self, event: &Event) -> Option<Happening> {
        let EventKind::Acted(action) = &event.kind else { return None };
        // An action with a cause is the simulation's own, and not among the run's.
        let position = event.cause.is_none().then(|| {
            self.left = self.left.saturating_sub(1);
            self.left
        });
        let attack = position.and_then(|at| describe_attack(self.branches, at, self.attacker));
        if let Some((first, text)) = attack {
            return Some(Happening::Acted { text, first: Some(first) });
        }
        let who = self.attacker.name();
        let text = match (&**action, position) {
            (Action::Submit { client, operation, .. }, Some(_)) => {
                return Some(Happening::Requested(match operation {
                    Operation::Transfer { to, amount } => {
                        format!("{client} asked the bank to pay {to} {amount}.")
                    }
                    Operation::Balance => format!("{client} asked the bank for the balance."),
                }));
            }
            (
                Action::Submit { .. }
                | Action::Restart { .. }
                | Action::Nudge { .. }
                | Action::Snapshot { .. }
                | Action::RepairStep { .. },
                _,
            ) => return None,
            (Action::Heal, Some(_)) => format!("{who} healed the network."),
            (Action::Unite, Some(_)) => format!("{who} ended the partition."),
            (Action::Partition { .. }, Some(_)) => format!("{who} changed the partition."),
            _ => sentence(&action_text::describe(action)),
        };
        Some(Happening::Acted { text, first: None })
    }
}
