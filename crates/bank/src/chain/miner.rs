//! Proof of work: the search for a nonce that makes the block hash meet the difficulty.

use super::midstate::Midstate;
use super::{Block, Candidate, Header, compress};
use fearless_simd::Level;

/// Searches for a candidate's nonce, counting upwards, in slices of any size.
///
/// It always finds the lowest valid nonce, and slicing changes neither the nonce nor the number of
/// attempts. Mining is charged to virtual time per attempt, so it takes the same time on every
/// machine.
#[derive(Clone, Debug)]
pub struct Miner {
    candidate: Candidate,
    /// The precomputed part of the hash, which does not depend on the nonce.
    midstate: Midstate,
    /// The bits of the hash's first word that must be zero.
    mask: u32,
    first_nonce: u64,
    /// The next nonce to try.
    cursor: u64,
    found: Option<Found>,
}

/// A nonce for which the block hash meets the difficulty.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Found {
    pub nonce: u64,
}

impl Miner {
    /// Creates a miner that starts at nonce 0.
    pub fn new(candidate: Candidate) -> Self {
        Self::starting_at(candidate, 0)
    }

    /// Creates a miner that starts at this nonce, so that several can share a candidate.
    pub fn starting_at(candidate: Candidate, first_nonce: u64) -> Self {
        let midstate = Midstate::new(candidate.header());
        let mask = leading_bits(candidate.header());
        Self { candidate, midstate, mask, first_nonce, cursor: first_nonce, found: None }
    }

    /// Tries up to `attempts` more nonces, and stops at the first valid one. After that, every call
    /// returns the same nonce without hashing.
    pub fn attempt(&mut self, attempts: u64) -> Option<Found> {
        if self.found.is_some() {
            return self.found;
        }
        let end = self.cursor.checked_add(attempts).expect("the attempts fit a u64");
        let nonces = self.cursor..end;
        let level = Level::new();
        let nonce = if is_sha2_faster_than(level) {
            self.midstate.search(nonces, self.mask)
        } else {
            compress::search(level, &self.midstate, nonces, self.mask)
        };
        self.found = nonce.map(|nonce| Found { nonce });
        self.cursor = self.found.map_or(end, |found| found.nonce + 1);
        self.found
    }

    /// Returns the number of nonces tried, including the valid one.
    pub fn attempts_made(&self) -> u64 {
        self.cursor - self.first_nonce
    }

    /// Returns the candidate being mined.
    pub fn candidate(&self) -> &Candidate {
        &self.candidate
    }

    /// Builds the mined block.
    ///
    /// # Panics
    /// If the block hash with this nonce does not meet the difficulty.
    pub fn into_block(self, nonce: u64) -> Block {
        let block = self.candidate.into_block(nonce);
        assert!(block.meets_difficulty(), "the nonce meets the difficulty");
        block
    }
}

/// Whether `sha2` hashes faster than this processor's vectors. Both find the same nonces.
///
/// A SHA instruction does two rounds of one hash. That takes fewer cycles than a vector's share,
/// unless the vector has the 16 lanes and the rotation of AVX-512. This is an estimate from the
/// number of instructions, not a measurement.
fn is_sha2_faster_than(level: Level) -> bool {
    let has_faster_instructions = cfg_select! {
        any(target_arch = "x86", target_arch = "x86_64") => {
            is_x86_feature_detected!("sha") && level.as_avx512().is_none()
        }
        // On Windows, the `sha2` crate does not detect these instructions, and so does not use them.
        all(target_arch = "aarch64", not(windows)) => { std::arch::is_aarch64_feature_detected!("sha2") }
        _ => { false }
    };
    has_faster_instructions || level.is_fallback()
}

/// Returns a mask of the top `difficulty` bits of a word. The difficulty never exceeds 32.
fn leading_bits(header: &Header) -> u32 {
    !(u32::MAX.checked_shr(u32::from(header.difficulty)).unwrap_or(0))
}

#[cfg(test)]
#[path = "miner_tests.rs"]
mod tests;
