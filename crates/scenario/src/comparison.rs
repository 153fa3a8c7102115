//! Conditions with an operator, such as `S4 term > 1`.

use super::Condition;
use raftbank_sim::action::cursor::Cursor;
use std::fmt;

/// A number in the world, compared with a number in the text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Comparison {
    /// The condition without its operator, such as `S4 term 1`.
    pub subject: Box<Condition>,
    pub operator: Operator,
    pub bound: u64,
}

/// A comparison's operator. Equality has two spellings, so that a condition prints as written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operator {
    AtMost,
    AtLeast,
    NotEqual,
    DoubleEqual,
    Equal,
    Less,
    Greater,
}

/// The characters with which an operator begins.
pub(super) const OPERATOR_STARTS: [char; 4] = ['<', '>', '!', '='];

impl Operator {
    /// Consumes an operator, with or without spaces around it.
    pub(super) fn take(cursor: &mut Cursor<'_>) -> Option<Self> {
        use Operator::*;
        let longest_first = [AtMost, AtLeast, NotEqual, DoubleEqual, Equal, Less, Greater];
        longest_first.into_iter().find(|operator| cursor.take_prefix(operator.symbol()))
    }

    fn symbol(self) -> &'static str {
        match self {
            Self::AtMost => "<=",
            Self::AtLeast => ">=",
            Self::NotEqual => "!=",
            Self::DoubleEqual => "==",
            Self::Equal => "=",
            Self::Less => "<",
            Self::Greater => ">",
        }
    }
}

impl Comparison {
    /// Whether the actual number satisfies the comparison. A missing one, such as the term of a
    /// server that is down, satisfies none.
    pub(super) fn accepts(&self, actual: Option<u64>) -> bool {
        actual.is_some_and(|actual| match self.operator {
            Operator::AtMost => actual <= self.bound,
            Operator::AtLeast => actual >= self.bound,
            Operator::NotEqual => actual != self.bound,
            Operator::DoubleEqual | Operator::Equal => actual == self.bound,
            Operator::Less => actual < self.bound,
            Operator::Greater => actual > self.bound,
        })
    }
}

impl fmt::Display for Comparison {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let subject = self.subject.to_string();
        let name = subject.trim_end_matches(|character: char| character.is_ascii_digit());
        write!(f, "{name}{} {}", self.operator.symbol(), self.bound)
    }
}
