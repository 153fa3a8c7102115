//! Seeded randomness, with an independent stream for each consumer.

use super::{Digest, Span};
use rand::rngs::ChaCha8Rng;
use rand::{RngExt, SeedableRng, TryRng};

/// A seeded random number generator (ChaCha8) that gives the same numbers on every machine.
///
/// Unlike `ChaCha8Rng` it can be cloned, so that a simulation can branch. A clone repeats the
/// original's draws.
#[derive(Debug, PartialEq, Eq)]
pub struct Rng(ChaCha8Rng);

impl Rng {
    /// Creates a generator from a seed. Use a different seed for each server and each start.
    pub fn new(seed: u64) -> Self {
        stream(seed, "raft")
    }
}

impl Clone for Rng {
    fn clone(&self) -> Self {
        Self(ChaCha8Rng::deserialize_state(&self.0.serialize_state()))
    }
}

/// The raw draws. `rand::RngExt` builds ranges on top of them.
impl TryRng for Rng {
    type Error = !;

    fn try_next_u32(&mut self) -> Result<u32, !> {
        self.0.try_next_u32()
    }

    fn try_next_u64(&mut self) -> Result<u64, !> {
        self.0.try_next_u64()
    }

    fn try_fill_bytes(&mut self, bytes: &mut [u8]) -> Result<(), !> {
        self.0.try_fill_bytes(bytes)
    }
}

/// A probability in parts per million, so that no outcome depends on floating point.
#[doc(hidden)]
pub type Ppm = u32;

/// A probability of 1.
#[doc(hidden)]
pub const CERTAIN: Ppm = 1_000_000;

/// Formats a probability without rounding, as in `5%` or `0.25%`.
#[doc(hidden)]
pub fn percent(rate: Ppm) -> String {
    let one_percent = CERTAIN / 100;
    let digits = format!("{}.{:04}", rate / one_percent, rate % one_percent);
    format!("{}%", digits.trim_end_matches('0').trim_end_matches('.'))
}

/// Returns the generator of the consumer named `user` in a run with this seed.
///
/// Streams with different names are independent, so an extra draw by a server does not shift the
/// network's delays.
pub fn stream(seed: u64, user: &str) -> Rng {
    let mut digest = Digest::new();
    digest.number(seed).bytes(user.as_bytes());
    Rng(ChaCha8Rng::from_seed(digest.finish().0))
}

/// Returns true with probability `chance`. It always takes one draw, so that changing a probability
/// does not shift later draws.
#[doc(hidden)]
pub fn happens(rng: &mut Rng, chance: Ppm) -> bool {
    rng.random_range(0..CERTAIN) < chance
}

/// Draws a duration uniformly from `min..=max`.
///
/// # Panics
/// If `min` is greater than `max`.
pub fn span_between(rng: &mut Rng, min: Span, max: Span) -> Span {
    Span(rng.random_range(min.0..=max.0))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stream_repeats_and_differs_from_others() {
        let draw = |seed, user| stream(seed, user).random::<u64>();
        assert_eq!(draw(7, "S1"), draw(7, "S1"));
        assert_ne!(draw(7, "S1"), draw(7, "S2"));
        assert_ne!(draw(7, "S1"), draw(8, "S1"));
    }

    #[test]
    fn a_clone_continues_with_the_same_draws() {
        let mut original = stream(7, "S1");
        for draws in 0..600 {
            let mut clone = original.clone();
            let mut expected = stream(7, "S1");
            (0..draws).for_each(|_| _ = expected.random::<u32>());
            assert_eq!(clone.random::<u64>(), expected.random::<u64>(), "after {draws} draws");
            _ = original.random::<u32>();
        }
    }

    #[test]
    fn probabilities_zero_and_one_are_exact() {
        let mut rng = stream(1, "chance");
        for _ in 0..1000 {
            assert!(!happens(&mut rng, 0));
            assert!(happens(&mut rng, CERTAIN));
        }
    }
}
