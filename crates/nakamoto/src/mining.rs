//! Mining in virtual time: real hashes, at a fixed rate.
//!
//! A block must be found at the exact time of its winning attempt, so the search runs ahead of the
//! clock. It does so in *slices* of attempts. A new *candidate* (the block to be mined) wastes that
//! lead, so the search starts with a short slice and doubles it.

use raftbank_bank::base::{ServerId, Span, Time};
use raftbank_bank::chain::{Block, Candidate, Miner};

/// The shortest and the longest slice, in attempts.
const SLICE_MIN: u64 = 32;
const SLICE_MAX: u64 = 1024;

/// A header does not name its miner, so each server has a range of `2^RANGE_BITS` nonces. Otherwise
/// two servers with the same candidate would find the same block.
const RANGE_BITS: u32 = 48;

/// A miner's speed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct HashRate {
    attempt_ns: u64,
    is_staggered: bool,
}

impl HashRate {
    /// Returns the rate of a miner with `part` of `whole` of a network's hash rate, if the network
    /// finds a block of this difficulty once per `interval` on average.
    pub(crate) fn share(interval: Span, difficulty: u8, part: u64, whole: u64) -> Self {
        // A block takes `2^difficulty` attempts on average, and `interval` is in microseconds.
        Self { attempt_ns: interval.0 * 1000 * whole / (part << difficulty), is_staggered: false }
    }

    /// Returns this rate for a miner whose first attempt after each of its blocks takes only a
    /// random part of the usual time.
    ///
    /// At a low difficulty, one attempt of a weak miner can outlast the others' next block. If it
    /// always waited that long, it would find too few blocks in a row. With the random part, the
    /// time between its blocks has an exponential distribution, to within one part in
    /// `2^difficulty`.
    pub(crate) fn staggered(self) -> Self {
        Self { is_staggered: true, ..self }
    }

    /// Returns the number of attempts that are complete after this time.
    pub(crate) fn attempts_in(self, span: Span) -> u64 {
        span.0 * 1000 / self.attempt_ns
    }

    fn duration(self, attempts: u64) -> Span {
        Span((attempts * self.attempt_ns).div_ceil(1000))
    }
}

/// Returns the nonce at which a server starts, in the lower half of its range, so that counting up
/// does not leave the range.
pub(crate) fn first_nonce(server: ServerId, random: u64) -> u64 {
    u64::from(server.number()) << RANGE_BITS | random >> (u64::BITS - RANGE_BITS + 1)
}

/// A running miner. Its nonce keeps counting when the candidate changes.
#[derive(Debug)]
pub(crate) struct Mining {
    rate: HashRate,
    started_at: Time,
    /// The nonce that was tried at `started_at`.
    first_nonce: u64,
    miner: Miner,
    /// The number of attempts that went to earlier candidates.
    earlier: u64,
    slice: u64,
}

impl Mining {
    pub(crate) fn start(rate: HashRate, nonce: u64, candidate: Candidate, now: Time) -> Self {
        let mut miner = Miner::starting_at(candidate, nonce);
        miner.attempt(SLICE_MIN);
        Self { rate, started_at: now, first_nonce: nonce, miner, earlier: 0, slice: SLICE_MIN }
    }

    /// Mines another candidate from now on.
    pub(crate) fn replace(&mut self, candidate: Candidate, now: Time) {
        self.earlier = self.rate.attempts_in(now.since(self.started_at));
        self.miner = Miner::starting_at(candidate, self.nonce(now));
        self.slice = SLICE_MIN;
        self.miner.attempt(SLICE_MIN);
    }

    /// Returns the nonce that is being tried at this time.
    pub(crate) fn nonce(&self, now: Time) -> u64 {
        self.first_nonce + self.rate.attempts_in(now.since(self.started_at))
    }

    pub(crate) fn candidate(&self) -> &Candidate {
        self.miner.candidate()
    }

    /// Returns the time at which the current slice ends, with or without a block.
    pub(crate) fn due(&self) -> Time {
        self.started_at + self.rate.duration(self.earlier + self.miner.attempts_made())
    }

    /// Returns the block if the slice has ended with one, and otherwise searches the next slice.
    pub(crate) fn finish_slice(&mut self) -> Option<Block> {
        let found_so_far = self.miner.attempt(0);
        if let Some(found) = found_so_far {
            let block = self.candidate().clone().into_block(found.nonce);
            if self.rate.is_staggered {
                self.stagger(&block);
            }
            return Some(block);
        }
        self.slice = SLICE_MAX.min(self.slice * 2);
        self.miner.attempt(self.slice);
        None
    }

    /// Treats the next attempt as partly done. The end of the block's hash serves as a random
    /// number.
    fn stagger(&mut self, block: &Block) {
        let (now, hash) = (self.due(), block.hash());
        let random = hash.0.last_chunk().map_or(0, |bytes| u64::from_le_bytes(*bytes));
        let head_start = random % (self.rate.attempt_ns / 1000).max(1);
        self.first_nonce = self.nonce(now);
        self.started_at = Time(now.0 - head_start);
    }
}
