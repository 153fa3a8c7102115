//! The stored form of a comparison.
//!
//! [`Condition`] is released and cannot gain a variant. A comparison is therefore an `All` that
//! begins with an empty `Any`, which no written `or` gives and which could never hold.

use crate::shape::{Comparison, Operator, Operator::*, ServerBalance};
use crate::{Condition, Fate, ServerState};

/// The operators, each stored as its position here. The order is released.
const OPERATORS: [Operator; 7] = [AtMost, AtLeast, NotEqual, DoubleEqual, Equal, Less, Greater];

impl Operator {
    /// Builds the condition that compares the number in `subject` by this operator.
    pub(crate) fn apply(self, subject: Condition) -> Condition {
        let position = OPERATORS.iter().position(|operator| *operator == self);
        let position = position.expect("every operator is listed") as u64;
        Condition::All(vec![Condition::Any(Vec::new()), Condition::Total(position), subject])
    }
}

impl<'a> Comparison<'a> {
    /// Returns the comparison that the parts of an `All` store, if they store one.
    pub(crate) fn decode(parts: &'a [Condition]) -> Option<Self> {
        let [Condition::Any(marker), Condition::Total(position), subject] = parts else {
            return None;
        };
        let operator = *OPERATORS.get(usize::try_from(*position).ok()?)?;
        let bound = match *subject {
            Condition::Total(amount)
            | Condition::Balance(_, amount)
            | Condition::Request(_, Fate::Balance(amount)) => amount,
            Condition::Server(_, ServerState::Term(term)) => term.0,
            Condition::Server(
                _,
                ServerState::Commits(index) | ServerState::Has(index) | ServerState::Log(index),
            ) => index.0,
            Condition::All(ref parts) => ServerBalance::decode(parts)?.amount,
            _ => return None,
        };
        marker.is_empty().then_some(Self { subject, operator, bound })
    }
}
