//! Finds the money that a run has lost, and the attack that is to blame. Losses are those that the
//! challenge *Try to make the bank lose money* counts.

use crate::features::sidebar::{rules, violation};
use crate::model::queries::faults;
use crate::model::standing::{Loss, violation_about_money};
use raftbank_sim::check::Property;
use raftbank_sim::sim::{ActionKind, Simulation};
use std::ops::Range;

/// The money that a run has lost.
pub(super) struct Harm {
    /// The position of the attack behind the loss, if one is known.
    pub blamed: Option<usize>,
    pub sentence: String,
}

impl Harm {
    pub(super) fn of(
        simulation: &Simulation,
        attacks: &[Range<usize>],
        loses_reply: bool,
    ) -> Option<Self> {
        let actions = simulation.world().actions();

        let (losses, violation) = (Loss::all(simulation), violation_about_money(simulation));
        let mut sentence = match losses.first() {
            Some(first) => first.describe(losses.len() - 1),
            None => violation::describe(simulation, violation?),
        };

        // Raft tolerates crashes and cuts, so with its rules on, a lie or an edit is to blame.
        // Of several, the page cannot tell which. With a rule off, the last attack before the violation is.
        let is_in_time = |attack: &Range<usize>| {
            violation.is_none_or(|found| actions[attack.start].at <= found.at)
        };
        let is_lie = |attack: &Range<usize>| {
            matches!(actions[attack.start].action.kind(), ActionKind::Lie { .. })
        };
        let is_untolerated = |attack: &Range<usize>| {
            is_in_time(attack) && (is_lie(attack) || faults::edits_a_disk(&actions[attack.clone()]))
        };
        let blamed = match violation {
            Some(found) if loses_reply && found.property == Property::ExactlyOnce => Some(0),
            Some(_) if !rules::are_safe(simulation.world().config().rules) => {
                attacks.iter().rposition(is_in_time)
            }
            _ if attacks.iter().filter(|attack| is_untolerated(attack)).count() > 1 => None,
            _ => attacks.iter().position(is_untolerated),
        };
        if blamed.is_some_and(|position| is_lie(&attacks[position])) {
            sentence += " Raft does not tolerate liars.";
        }
        Some(Self { blamed, sentence })
    }
}
