//! A repair order: the current step of a repair, stored on the disk of the server being repaired.
//!
//! A repair brings back a server whose disk is damaged. The simulation chooses each step and writes
//! it as plain text, such as `salvage as voter`, and the server executes it when it next starts.
//! The order is on the disk so that the repair resumes after a crash or a reload.

use crate::base::{Index, Membership, ServerId, Set, Term};
use std::fmt;

/// The key that holds a server's [`Order`].
pub const ORDER_KEY: &str = "repair";

const REQUESTED: &str = "requested";

/// The state of a repair, as stored on the server's disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Order {
    pub step: Step,
    /// The server's role in the membership after the repair, if the repair changes the membership.
    pub rejoin: Option<Seat>,
}

/// A repair's next step on the disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// A repair was requested, and no step is chosen yet.
    Requested,
    /// Remove the unreadable keys, and keep the rest.
    Salvage,
    /// Start from the readable keys, and leave the rest on the disk until a leader has replaced
    /// them.
    Refill,
    /// Keep only the term and the vote.
    Discard,
    /// Wipe the disk. Start in this term, and neither vote nor campaign until the log reaches this
    /// term and index.
    Reset(Term, Index),
    /// The disk is usable again.
    Rejoin,
    /// The repair was cancelled. The order only keeps the server's intended role (`rejoin`) for the
    /// next repair.
    Cancelled,
}

/// A server's role in a membership, ordered from lowest to highest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Seat {
    /// Not a member.
    Outsider,
    Learner,
    Voter,
}

impl Seat {
    pub fn of(server: ServerId, members: &Membership) -> Self {
        if members.is_voter(server) {
            Self::Voter
        } else if members.contains(server) {
            Self::Learner
        } else {
            Self::Outsider
        }
    }

    /// Returns `members` with `server` in this role, or `None` if that leaves no voter.
    pub fn given_to(self, server: ServerId, members: &Membership) -> Option<Membership> {
        let seated = |servers: &Set<ServerId>, seat| {
            let others = servers.iter().copied().filter(|other| *other != server);
            others.chain((self == seat).then_some(server)).collect()
        };
        let voters = seated(members.voters(), Self::Voter);
        Membership::new(voters, seated(members.learners(), Self::Learner)).ok()
    }
}

impl Step {
    /// Returns whether this step removes keys from the disk.
    pub fn erases(self) -> bool {
        matches!(self, Self::Salvage | Self::Discard | Self::Reset(..))
    }
}

impl Order {
    /// The first order of a repair.
    pub const REQUEST: Self = Self { step: Step::Requested, rejoin: None };

    /// The order that stays on a disk that would otherwise be empty when its repair ends. An empty
    /// disk would pass for a new one, whereas a server with an order but no term and vote refuses
    /// to start.
    pub const ENDED: Self = Self { step: Step::Rejoin, rejoin: None };

    pub fn parse(text: &str) -> Option<Self> {
        let (step, rejoin) = match text.split_once(" as ") {
            Some((step, "voter")) => (step, Some(Seat::Voter)),
            Some((step, "learner")) => (step, Some(Seat::Learner)),
            Some((step, "outsider")) => (step, Some(Seat::Outsider)),
            _ => (text, None),
        };
        let step = match step.split(' ').collect::<Vec<_>>()[..] {
            [REQUESTED] => Step::Requested,
            ["salvage"] => Step::Salvage,
            ["refill"] => Step::Refill,
            ["discard"] => Step::Discard,
            ["reset", "term", term, "height", height] => {
                Step::Reset(Term(term.parse().ok()?), Index(height.parse().ok()?))
            }
            ["rejoin"] => Step::Rejoin,
            ["cancelled"] => Step::Cancelled,
            _ => return None,
        };
        Some(Self { step, rejoin })
    }

    /// Returns the order that remains once the disk is usable: `Rejoin` if the server still has a
    /// role to return to, and otherwise none.
    pub fn after_start(self) -> Option<Self> {
        self.rejoin.map(|_| Self { step: Step::Rejoin, ..self })
    }
}

impl fmt::Display for Order {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.step {
            Step::Requested => f.write_str(REQUESTED)?,
            Step::Salvage => f.write_str("salvage")?,
            Step::Refill => f.write_str("refill")?,
            Step::Discard => f.write_str("discard")?,
            Step::Reset(term, height) => write!(f, "reset term {term} height {height}")?,
            Step::Rejoin => f.write_str("rejoin")?,
            Step::Cancelled => f.write_str("cancelled")?,
        }
        f.write_str(match self.rejoin {
            Some(Seat::Voter) => " as voter",
            Some(Seat::Learner) => " as learner",
            Some(Seat::Outsider) => " as outsider",
            None => "",
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..Default::default() })]

        #[test]
        fn orders_parse_as_they_are_printed(step in 0..7_usize, seat in 0..4_usize, at: (u64, u64)) {
            let reset = Step::Reset(Term(at.0), Index(at.1));
            let step = [Step::Requested, Step::Salvage, Step::Refill, Step::Discard, reset, Step::Rejoin, Step::Cancelled][step];
            let order = Order { step, rejoin: [Seat::Voter, Seat::Learner, Seat::Outsider].get(seat).copied() };
            let text = order.to_string();
            prop_assert_eq!(Order::parse(&text), Some(order));
            prop_assert_eq!(Order::parse(&format!("{text} as")), None);
            prop_assert_eq!(Order::parse(&text[1..]), None);
        }
    }
}
