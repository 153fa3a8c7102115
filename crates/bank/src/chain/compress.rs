//! SHA-256 of a header for several nonces at once (FIPS 180-4 §6.2).
//!
//! Each step works on a vector, whose lanes hold the same word of several hashes. The rounds are
//! written once, for any [`Words`]. `fearless_simd` compiles them for each instruction set, and
//! chooses one at run time: 4 lanes in a browser and on Arm, 8 with AVX2, and 16 with AVX-512.
//!
//! In a header's second SHA-256 block, words 0 to 4 hold height, term and difficulty, words 5 and 6
//! the nonce, the rest the padding:
//!
//! | word | 0, 1 | 2, 3 | 4 | 5, 6 | 7 | 8–14 | 15 |
//! |---|---|---|---|---|---|---|---|
//! | | height | term | difficulty | nonce | the padding's 1 bit | 0 | length in bits |
//!
//! So the first five rounds and words 16 to 19 of the schedule are the same for all nonces, and are
//! computed once. Only the first word of the hash is computed, because no difficulty needs more.
//!
//! Every function below [`search`] is `#[inline(always)]`, because only inlined code is compiled for
//! the chosen instruction set. For the same reason, no closure computes with a vector.

use super::midstate::Midstate;
use fearless_simd::prelude::*;
use fearless_simd::{Level, dispatch};
use std::ops::Range;

/// Position of the nonce's first word in the second block. Earlier words do not depend on it.
const FIRST_NONCE_WORD: usize = 5;

/// The first word of the schedule beyond word 15 that depends on the nonce.
const FIRST_NONCE_SCHEDULE: usize = 20;

/// Returns the lowest of these nonces for which the hash's first word has no bit of `mask` set.
/// The search uses the widest vectors of the instruction set `level`.
pub(super) fn search(
    level: Level,
    midstate: &Midstate,
    nonces: Range<u64>,
    mask: u32,
) -> Option<u64> {
    dispatch!(level, simd => search_widest(simd, midstate, nonces, mask))
}

#[inline(always)]
fn search_widest<S: Simd>(
    simd: S,
    midstate: &Midstate,
    nonces: Range<u64>,
    mask: u32,
) -> Option<u64> {
    SecondBlock::<S, S::u32s>::new(simd, midstate).search(nonces, mask)
}

/// A vector of `u32` lanes for the instruction set `S`. Addition wraps, as SHA-256 requires.
trait Words<S: Simd>: SimdInt<S, Element = u32> {}

impl<S: Simd, W: SimdInt<S, Element = u32>> Words<S> for W {}

/// A header's second SHA-256 block, with all that does not depend on the nonce precomputed.
struct SecondBlock<S, W> {
    simd: S,
    /// The first word of the midstate, which the final step adds.
    midstate_first: u32,
    /// The state after the rounds that do not depend on the nonce, `a` to `h`.
    state: [W; 8],
    /// The message schedule. Each attempt writes the words that depend on its nonces.
    schedule: [W; 64],
}

impl<S: Simd, W: Words<S>> SecondBlock<S, W> {
    #[inline(always)]
    fn new(simd: S, midstate: &Midstate) -> Self {
        let mut schedule = [W::simd_from(simd, 0); 64];
        for (word, bytes) in schedule.iter_mut().zip(midstate.second.as_chunks().0) {
            *word = W::simd_from(simd, u32::from_be_bytes(*bytes));
        }
        // `t` numbers the rounds and their words, as in FIPS 180-4.
        for t in 16..FIRST_NONCE_SCHEDULE {
            schedule[t] = schedule_word(&schedule, t);
        }
        let mut state = [W::simd_from(simd, 0); 8];
        for (lanes, word) in state.iter_mut().zip(midstate.state) {
            *lanes = W::simd_from(simd, word);
        }
        for t in 0..FIRST_NONCE_WORD {
            state = round(state, schedule[t] + K[t]);
        }
        Self { simd, midstate_first: midstate.state[0], state, schedule }
    }

    #[inline(always)]
    fn search(&mut self, nonces: Range<u64>, mask: u32) -> Option<u64> {
        for first in nonces.clone().step_by(W::LEN) {
            let words = self.first_words(first);
            // The last vector may extend past the range.
            for (nonce, word) in (first..nonces.end).zip(words.as_slice()) {
                if word & mask == 0 {
                    return Some(nonce);
                }
            }
        }
        None
    }

    /// Returns the hash's first word for consecutive nonces, starting at `first` and wrapping at
    /// `u64::MAX`.
    #[inline(always)]
    fn first_words(&mut self, first: u64) -> W {
        let Self { simd, schedule, .. } = self;
        // The header stores the nonce little-endian, and SHA-256 reads its words big-endian.
        let swapped = |lane: usize| first.wrapping_add(lane as u64).swap_bytes();
        schedule[FIRST_NONCE_WORD] = W::from_fn(*simd, |lane| (swapped(lane) >> 32) as u32);
        schedule[FIRST_NONCE_WORD + 1] = W::from_fn(*simd, |lane| swapped(lane) as u32);

        let mut state = self.state;
        for t in FIRST_NONCE_WORD..FIRST_NONCE_SCHEDULE {
            state = round(state, schedule[t] + K[t]);
        }
        for t in FIRST_NONCE_SCHEDULE..64 {
            schedule[t] = schedule_word(schedule, t);
            state = round(state, schedule[t] + K[t]);
        }
        state[0] + self.midstate_first
    }
}

/// Computes word `t` of the schedule from the 16 words before it.
#[inline(always)]
fn schedule_word<S: Simd, W: Words<S>>(schedule: &[W; 64], t: usize) -> W {
    let (far, near) = (schedule[t - 15], schedule[t - 2]);
    let small_sigma_0 = rotate_right(far, 7) ^ rotate_right(far, 18) ^ (far >> 3);
    let small_sigma_1 = rotate_right(near, 17) ^ rotate_right(near, 19) ^ (near >> 10);
    schedule[t - 16] + small_sigma_0 + schedule[t - 7] + small_sigma_1
}

/// Runs one SHA-256 round. `word` is the schedule word plus the round constant.
#[inline(always)]
fn round<S: Simd, W: Words<S>>([a, b, c, d, e, f, g, h]: [W; 8], word: W) -> [W; 8] {
    let choice = g ^ (e & (f ^ g));
    let majority = b ^ ((a ^ b) & (b ^ c));
    let big_sigma_0 = rotate_right(a, 2) ^ rotate_right(a, 13) ^ rotate_right(a, 22);
    let big_sigma_1 = rotate_right(e, 6) ^ rotate_right(e, 11) ^ rotate_right(e, 25);
    let temporary_1 = h + word + choice + big_sigma_1;
    let temporary_2 = majority + big_sigma_0;
    [temporary_1 + temporary_2, a, b, c, d + temporary_1, e, f, g]
}

#[inline(always)]
fn rotate_right<S: Simd, W: Words<S>>(words: W, bits: u32) -> W {
    (words >> bits) | (words << (32 - bits))
}

/// The round constants (FIPS 180-4 §4.2.2).
#[rustfmt::skip]
const K: [u32; 64] = [
    0x428a2f98, 0x71374491, 0xb5c0fbcf, 0xe9b5dba5, 0x3956c25b, 0x59f111f1, 0x923f82a4, 0xab1c5ed5,
    0xd807aa98, 0x12835b01, 0x243185be, 0x550c7dc3, 0x72be5d74, 0x80deb1fe, 0x9bdc06a7, 0xc19bf174,
    0xe49b69c1, 0xefbe4786, 0x0fc19dc6, 0x240ca1cc, 0x2de92c6f, 0x4a7484aa, 0x5cb0a9dc, 0x76f988da,
    0x983e5152, 0xa831c66d, 0xb00327c8, 0xbf597fc7, 0xc6e00bf3, 0xd5a79147, 0x06ca6351, 0x14292967,
    0x27b70a85, 0x2e1b2138, 0x4d2c6dfc, 0x53380d13, 0x650a7354, 0x766a0abb, 0x81c2c92e, 0x92722c85,
    0xa2bfe8a1, 0xa81a664b, 0xc24b8b70, 0xc76c51a3, 0xd192e819, 0xd6990624, 0xf40e3585, 0x106aa070,
    0x19a4c116, 0x1e376c08, 0x2748774c, 0x34b0bcb5, 0x391c0cb3, 0x4ed8aa4a, 0x5b9cca4f, 0x682e6ff3,
    0x748f82ee, 0x78a5636f, 0x84c87814, 0x8cc70208, 0x90befffa, 0xa4506ceb, 0xbef9a3f7, 0xc67178f2,
];

#[cfg(test)]
#[path = "compress_tests.rs"]
mod tests;
