//! Proof of work in virtual time.
//!
//! The hashes are real SHA-256, and each is charged to virtual time at the configured rate. They
//! are computed in slices, so that no call blocks the browser. A mined block is released only once
//! the virtual time for its attempts has passed. Work on an outdated tip is discarded.

use crate::base::{Index, Span, Time};
use crate::chain::{Block, Candidate, Found, Miner};

/// Attempts per slice. At 6 million hashes per second in a browser, a slice takes well under a
/// millisecond. Slices of 256 or more run at full speed.
const SLICE: u64 = 2048;

/// A mining job for one block.
#[derive(Clone, Debug)]
pub struct Mining {
    miner: Miner,
    began: Time,
    attempts_per_second: u64,
    found: Option<Found>,
}

impl Mining {
    /// Starts mining, and runs the first slice of attempts.
    pub fn begin(candidate: Candidate, attempts_per_second: u64, now: Time) -> Self {
        let miner = Miner::new(candidate);
        let mut mining = Self { miner, began: now, attempts_per_second, found: None };
        mining.attempt();
        mining
    }

    /// Returns the virtual time at which the attempts computed so far are complete.
    pub fn next_wake(&self) -> Time {
        self.began + self.cost(self.miner.attempts_made())
    }

    /// Once [`Self::next_wake`] is reached, returns the block if its nonce was found, or else runs
    /// the next slice.
    pub fn wake(&mut self, now: Time) -> Option<Block> {
        if now < self.next_wake() {
            return None;
        }
        if let Some(found) = self.found {
            return Some(self.miner.clone().into_block(found.nonce));
        }
        self.attempt();
        None
    }

    /// Returns the candidate being mined.
    pub fn candidate(&self) -> &Candidate {
        self.miner.candidate()
    }

    /// Returns the index of the block being mined.
    pub fn height(&self) -> Index {
        self.candidate().header().height
    }

    /// Returns the number of attempts completed by virtual time `now`.
    pub fn attempts_by(&self, now: Time) -> u64 {
        let passed = u128::from(now.since(self.began).0);
        let attempts = passed * u128::from(self.attempts_per_second) / 1_000_000;
        self.miner.attempts_made().min(u64::try_from(attempts).unwrap_or(u64::MAX))
    }

    fn attempt(&mut self) {
        assert!(self.found.is_none(), "a found nonce ends the search");
        self.found = self.miner.attempt(SLICE);
    }

    /// Returns the virtual time that this many attempts take.
    fn cost(&self, attempts: u64) -> Span {
        let us = u128::from(attempts) * 1_000_000 / u128::from(self.attempts_per_second);
        Span(u64::try_from(us).unwrap_or(u64::MAX))
    }
}
