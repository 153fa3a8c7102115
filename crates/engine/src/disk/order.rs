//! The order that an administrator leaves on a server's disk while it is repaired.
//!
//! It is kept there so that a repair goes on after a power cut.

use crate::base::{Index, Term};
use std::fmt;

/// The key that holds a server's [`Order`].
pub(crate) const ORDER_KEY: &str = "repair";

const REQUESTED: &str = "requested";

/// How far a repair has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Order {
    pub step: Step,
    /// What the server was before the repair removed it from the members.
    pub rejoin: Option<Seat>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Step {
    /// Nothing is decided yet.
    Requested,
    /// Remove what cannot be read, and keep the rest.
    Salvage,
    /// Keep only the term and the vote.
    Discard,
    /// Keep nothing. Begin in this term, and abstain until the log has reached this height in it.
    Reset(Term, Index),
    /// The disk is sound again.
    Rejoin,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Seat {
    Voter,
    Learner,
    /// No member. It is one only for as long as it takes to refill it.
    Outsider,
}

impl Order {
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
            ["discard"] => Step::Discard,
            ["reset", "term", term, "height", height] => {
                Step::Reset(Term(term.parse().ok()?), Index(height.parse().ok()?))
            }
            ["rejoin"] => Step::Rejoin,
            _ => return None,
        };
        Some(Self { step, rejoin })
    }

    /// What is left to do once the server has started.
    pub fn after_start(self) -> Option<Self> {
        self.rejoin.map(|_| Self { step: Step::Rejoin, ..self })
    }
}

impl fmt::Display for Order {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.step {
            Step::Requested => f.write_str(REQUESTED)?,
            Step::Salvage => f.write_str("salvage")?,
            Step::Discard => f.write_str("discard")?,
            Step::Reset(term, height) => write!(f, "reset term {term} height {height}")?,
            Step::Rejoin => f.write_str("rejoin")?,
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
        fn orders_parse_as_they_are_printed(step in 0..5_usize, seat in 0..4_usize, at: (u64, u64)) {
            let reset = Step::Reset(Term(at.0), Index(at.1));
            let step = [Step::Requested, Step::Salvage, Step::Discard, reset, Step::Rejoin][step];
            let order = Order { step, rejoin: [Seat::Voter, Seat::Learner, Seat::Outsider].get(seat).copied() };
            let text = order.to_string();
            prop_assert_eq!(Order::parse(&text), Some(order));
            prop_assert_eq!(Order::parse(&format!("{text} as")), None);
            prop_assert_eq!(Order::parse(&text[1..]), None);
        }
    }
}
