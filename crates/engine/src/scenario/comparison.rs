//! Comparisons in conditions, such as `S4 term > 1` and `Alice <= 90`.
//!
//! [`Condition`] is released and cannot gain a variant. A comparison is therefore stored as an
//! `All` that begins with an empty `Any`, which the parser builds for nothing else and which could
//! never hold. Only this module knows that; all other code asks [`Comparison::of`].

use super::condition::{Condition, Fate, ServerState};
use raftbank_sim::action::cursor::Cursor;
use std::cmp::Ordering::{self, Equal, Greater, Less};
use std::fmt;

/// Each operator, with the orderings that satisfy it. An operator stands before its prefixes.
const OPERATORS: [(&str, &[Ordering]); 7] = [
    ("<=", &[Less, Equal]),
    (">=", &[Greater, Equal]),
    ("!=", &[Less, Greater]),
    ("==", &[Equal]),
    ("=", &[Equal]),
    ("<", &[Less]),
    (">", &[Greater]),
];

/// The characters with which an operator begins.
pub(super) const OPERATOR_STARTS: [char; 4] = ['<', '>', '!', '='];

/// A position in [`OPERATORS`].
#[derive(Clone, Copy, Debug)]
pub(super) struct Operator(usize);

/// A number in the world, compared with a number in the text.
#[derive(Clone, Copy, Debug)]
pub(super) struct Comparison<'a> {
    /// The condition without its operator, such as `S4 term 1`.
    pub subject: &'a Condition,
    operator: Operator,
    bound: u64,
}

impl Operator {
    /// Consumes an operator, with or without spaces around it.
    pub(super) fn take(cursor: &mut Cursor<'_>) -> Option<Self> {
        OPERATORS.iter().position(|(symbol, _)| cursor.take_prefix(symbol)).map(Self)
    }

    /// Builds the condition that compares the number in `subject` by this operator.
    pub(super) fn apply(self, subject: Condition) -> Condition {
        let marker = Condition::Any(Vec::new());
        Condition::All(vec![marker, Condition::Total(self.0 as u64), subject])
    }
}

impl<'a> Comparison<'a> {
    /// Returns the comparison that a condition stores, if it is one.
    pub(super) fn of(condition: &'a Condition) -> Option<Self> {
        let Condition::All(parts) = condition else { return None };
        let [Condition::Any(marker), Condition::Total(position), subject] = &parts[..] else {
            return None;
        };
        let position = usize::try_from(*position).ok()?;
        let bound = match *subject {
            Condition::Total(amount)
            | Condition::Balance(_, amount)
            | Condition::Request(_, Fate::Balance(amount)) => amount,
            Condition::Server(_, ServerState::Term(term)) => term.0,
            Condition::Server(
                _,
                ServerState::Commits(index) | ServerState::Has(index) | ServerState::Log(index),
            ) => index.0,
            _ => return None,
        };
        let is_comparison = marker.is_empty() && position < OPERATORS.len();
        is_comparison.then_some(Self { subject, operator: Operator(position), bound })
    }

    /// Whether the actual number satisfies the comparison. A missing one, such as the term of a
    /// server that is down, satisfies none.
    pub(super) fn accepts(&self, actual: Option<u64>) -> bool {
        let (_, orderings) = OPERATORS[self.operator.0];
        actual.is_some_and(|actual| orderings.contains(&actual.cmp(&self.bound)))
    }
}

impl fmt::Display for Comparison<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let subject = self.subject.to_string();
        let name = subject.trim_end_matches(|character: char| character.is_ascii_digit());
        write!(f, "{name}{} {}", OPERATORS[self.operator.0].0, self.bound)
    }
}
