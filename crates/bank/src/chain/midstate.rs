//! The midstate optimization for mining: a header's first SHA-256 block does not contain the nonce,
//! so it is compressed only once.

use super::Header;
use sha2::block_api::compress256;
use std::ops::Range;

/// The initial hash value (FIPS 180-4 §5.3.3).
pub(super) const INITIAL: [u32; 8] = [
    0x6a09e667, 0xbb67ae85, 0x3c6ef372, 0xa54ff53a, 0x510e527f, 0x9b05688c, 0x1f83d9ab, 0x5be0cd19,
];

#[derive(Clone, Debug)]
pub(super) struct Midstate {
    /// The state after the first block.
    pub state: [u32; 8],
    /// The second block with its padding: a one bit, zeros, and the length in bits.
    pub second: [u8; 64],
}

impl Midstate {
    /// Precomputes a header, ignoring its nonce.
    pub(super) fn new(header: &Header) -> Self {
        let bytes = Header { nonce: 0, ..*header }.encode();
        let (first, rest) = bytes.as_chunks();
        let mut state = INITIAL;
        compress256(&mut state, first);
        let mut second = [0; 64];
        second[..rest.len()].copy_from_slice(rest);
        second[rest.len()] = 0x80;
        second[56..].copy_from_slice(&(8 * Header::LEN as u64).to_be_bytes());
        Self { state, second }
    }

    /// Returns the lowest of these nonces for which the hash's first word has no bit of `mask` set.
    /// The hashes come from `sha2`, which uses the processor's SHA instructions if there are any.
    pub(super) fn search(&self, nonces: Range<u64>, mask: u32) -> Option<u64> {
        const NONCE_OFFSET: usize = Header::LEN - 64 - size_of::<u64>();
        // Work in batches: loading a block right after storing part of it stalls the processor.
        const BATCH: usize = 8;
        let mut blocks = [[self.second]; BATCH];
        nonces.clone().step_by(BATCH).find_map(|first| {
            for (nonce, [block]) in (first..nonces.end).zip(&mut blocks) {
                block[NONCE_OFFSET..][..size_of::<u64>()].copy_from_slice(&nonce.to_le_bytes());
            }
            let mut states = [self.state; BATCH];
            states.iter_mut().zip(&blocks).for_each(|(state, block)| compress256(state, block));
            (first..nonces.end)
                .zip(&states)
                .find_map(|(nonce, state)| (state[0] & mask == 0).then_some(nonce))
        })
    }
}
