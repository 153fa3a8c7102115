//! The view of a [`Condition`] that has variants for `S4 term > 1` and `S3 Alice 100`. Code that
//! walks a condition matches on its [`Shape`].

use super::condition::{Condition, Fate, ServerState};
use raftbank_bank::bank::RequestId;
use raftbank_bank::base::{AccountId, ClientId, Membership, ServerId};
use raftbank_sim::action::cursor::Cursor;
use raftbank_sim::check::Property;
use std::fmt;

/// A decoded condition. All variants but the first two are those of [`Condition`].
pub(crate) enum Shape<'a> {
    Compare(Comparison<'a>),
    ServerBalance(ServerBalance),
    Not(&'a Condition),
    All(&'a [Condition]),
    Any(&'a [Condition]),
    Leader,
    NoLeader,
    AllAnswered,
    AllAgree,
    Quiet,
    Members(&'a Membership),
    Total(u64),
    Balance(AccountId, u64),
    Answered(ClientId),
    Retries(ClientId),
    Request(RequestId, Fate),
    Broken(Property),
    Server(ServerId, ServerState),
}

/// A number in the world, compared with a number in the text.
pub(crate) struct Comparison<'a> {
    /// The condition without its operator, such as `S4 term 1`.
    pub subject: &'a Condition,
    pub operator: Operator,
    pub bound: u64,
}

/// `S3 Alice 100`: a balance after the blocks that one server has applied. A server that is down
/// has none.
#[derive(Clone, Copy)]
pub(crate) struct ServerBalance {
    pub server: ServerId,
    pub account: AccountId,
    pub amount: u64,
}

/// A comparison's operator. Equality has two spellings, so that a condition prints as written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Operator {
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

impl Condition {
    /// Decodes the condition.
    pub(super) fn shape(&self) -> Shape<'_> {
        match *self {
            Self::Not(ref negated) => Shape::Not(negated),
            Self::All(ref parts) => Comparison::decode(parts)
                .map(Shape::Compare)
                .or_else(|| ServerBalance::decode(parts).map(Shape::ServerBalance))
                .unwrap_or(Shape::All(parts)),
            Self::Any(ref parts) => Shape::Any(parts),
            Self::Leader => Shape::Leader,
            Self::NoLeader => Shape::NoLeader,
            Self::AllAnswered => Shape::AllAnswered,
            Self::AllAgree => Shape::AllAgree,
            Self::Quiet => Shape::Quiet,
            Self::Members(ref membership) => Shape::Members(membership),
            Self::Total(total) => Shape::Total(total),
            Self::Balance(account, balance) => Shape::Balance(account, balance),
            Self::Answered(client) => Shape::Answered(client),
            Self::Retries(client) => Shape::Retries(client),
            Self::Request(id, fate) => Shape::Request(id, fate),
            Self::Broken(property) => Shape::Broken(property),
            Self::Server(id, state) => Shape::Server(id, state),
        }
    }
}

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

impl Comparison<'_> {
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

impl fmt::Display for Comparison<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let subject = self.subject.to_string();
        let name = subject.trim_end_matches(|character: char| character.is_ascii_digit());
        write!(f, "{name}{} {}", self.operator.symbol(), self.bound)
    }
}
