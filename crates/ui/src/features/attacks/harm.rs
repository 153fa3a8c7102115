//! Finds the money that a run has lost, and the attack that is to blame. Losses are those that the
//! challenge *Try to make the bank lose money* counts.

use crate::features::sidebar::{rules, violation};
use crate::model::queries::{faults, losses};
use raftbank_sim::check::{Property, Violation};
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

        // Two sources show a loss. `losses` gives the sum, but needs a leader and a client's reply.
        // The invariant checkers give no sum, but know sooner and never forget.
        let losses = losses::losses(simulation.world());
        let is_about_money = |found: &&Violation| {
            matches!(found.property, Property::ExactlyOnce | Property::AcknowledgedStays)
        };
        let violations = simulation.checkers().violations();
        let violation = violations.filter(is_about_money).min_by_key(|found| found.event);
        let mut sentence = match losses.first() {
            Some(first) => losses::describe(first, &losses),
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
