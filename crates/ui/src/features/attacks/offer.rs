//! The words and the command of the button *Next*.

use super::plan::remedies;
use super::{Plan, Sandbox, Sequence};
use crate::model::command::{Command, Travel};
use raftbank_sim::sim::history::Branches;
use raftbank_sim::sim::{Action, Simulation};
use raftbank_text::capitalize;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Offer {
    pub label: String,
    /// `None` while an attack is under way. The label then says what happens.
    pub command: Option<Command>,
}

impl Offer {
    fn new(label: impl Into<String>, command: Command) -> Self {
        Self { label: label.into(), command: Some(command) }
    }

    /// Offers the way back, if the past or another branch is shown. No attack is made there.
    pub(crate) fn to_return(branches: &Branches) -> Option<Self> {
        let live = branches.live().id();
        if branches.viewed().id() != live {
            return Some(Self::new(
                "Return to the main branch",
                Command::Travel(Travel::View(live)),
            ));
        }
        let is_past = branches.viewed().looks_back();
        is_past.then(|| Self::new("Return to the present", Command::Travel(Travel::Now)))
    }

    pub(crate) fn during(plan: &Plan, is_paused: bool) -> Self {
        if is_paused {
            Self::new("Continue", Command::Play(true))
        } else {
            Self { label: plan.activity().to_owned(), command: None }
        }
    }

    /// Offers the next part of the sequence, and names what that first does to the `own` bank.
    pub(crate) fn of(sequence: &Sequence, own: &Simulation) -> Self {
        let Some(kind) = sequence.next(own) else {
            return Self::new("See all results", Command::NextAttack);
        };
        let attack = (kind.definition().offer)(own.world());
        let is_in_own_bank = Sandbox::needed(kind, own, sequence).is_none();
        let first = if is_in_own_bank { remedies(own.world()) } else { Vec::new() };
        let label = match first[..] {
            [] => capitalize(&attack),
            [Action::Heal] => format!("Heal, then {attack}"),
            [Action::Restart { server }] => format!("Restart {server}, then {attack}"),
            _ => format!("End the faults, then {attack}"),
        };
        Self::new(label, Command::NextAttack)
    }
}
