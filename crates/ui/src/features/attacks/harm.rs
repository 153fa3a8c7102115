//! Finds the money that a run has lost, and the attack that is to blame. Losses are those that the
//! challenge *Try to make the bank lose money* counts.

use crate::model::queries::faults;
use crate::model::standing::{Loss, Losses, violation_about_money};
use raftbank_bank::base::Rule;
use raftbank_sim::check::Property;
use raftbank_sim::sim::{Action, Simulation};
use std::fmt;
use std::ops::Range;

/// The money that a run has lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Harm {
    /// The position of the attack behind the loss, if one is known.
    pub(super) blamed: Option<usize>,
    /// `None` if only the checkers remember them.
    pub losses: Option<Losses>,
    pub cause: Option<Cause>,
}

/// A cause that the words of the blamed attack do not name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Cause {
    Lie,
    /// The rule is off that executes each request only once.
    RepeatedRequest,
}

impl Harm {
    pub(super) fn of(
        simulation: &Simulation,
        attacks: &[Range<usize>],
        loses_reply: bool,
    ) -> Option<Self> {
        let actions = simulation.world().actions();

        let (losses, violation) = (Loss::all(simulation), violation_about_money(simulation));
        if losses.is_empty() && violation.is_none() {
            return None;
        }

        // Raft tolerates crashes and cuts, so with its rules on, a lie or an edit is to blame.
        // Of several, the page cannot tell which. With a rule off, the last attack before the violation is.
        let is_in_time = |attack: &Range<usize>| {
            violation.is_none_or(|found| actions[attack.start].at <= found.at)
        };
        let is_lie =
            |attack: &Range<usize>| matches!(actions[attack.start].action, Action::Lie { .. });
        let is_untolerated = |attack: &Range<usize>| {
            is_in_time(attack) && (is_lie(attack) || faults::edits_a_disk(&actions[attack.clone()]))
        };
        let blamed = match violation {
            Some(found) if loses_reply && found.property == Property::ExactlyOnce => Some(0),
            Some(_) if !simulation.world().config().rules.are_safe() => {
                attacks.iter().rposition(is_in_time)
            }
            _ if attacks.iter().filter(|attack| is_untolerated(attack)).count() > 1 => None,
            _ => attacks.iter().position(is_untolerated),
        };
        let is_repeated = violation.is_some_and(|found| found.property == Property::ExactlyOnce)
            && !simulation.world().config().rules.is_on(Rule::ExactlyOnce);
        let cause = if blamed.is_some_and(|position| is_lie(&attacks[position])) {
            Some(Cause::Lie)
        } else {
            (is_repeated && !loses_reply).then_some(Cause::RepeatedRequest)
        };
        Some(Self { blamed, losses: Losses::of(&losses), cause })
    }
}

impl fmt::Display for Harm {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.losses {
            Some(losses) => f.write_str(&losses.describe())?,
            None => f.write_str("The checkers saw a payment get lost or repeated.")?,
        }
        f.write_str(match self.cause {
            Some(Cause::Lie) => " Raft does not tolerate liars.",
            Some(Cause::RepeatedRequest) => " The rule that recognizes a repeated request is off.",
            None => "",
        })
    }
}
