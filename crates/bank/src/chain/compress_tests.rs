//! Tests the vectors' SHA-256 against the `sha2` crate and against known values, at each width and
//! with each instruction set of this processor.

use super::*;
use crate::base::{Hash, Index, Term};
use crate::chain::Header;
use crate::chain::midstate::INITIAL;
use fearless_simd::{u32x4, u32x8, u32x16};

fn header(nonce: u64) -> Header {
    let [parent, body_root] = [Hash::of(b"parent"), Hash::of(b"body")];
    Header { parent, body_root, height: Index(7), term: Term(3), difficulty: 12, nonce }
}

/// Returns the instruction sets that this processor has.
fn levels() -> Vec<Level> {
    let best = Level::new();
    let older = cfg_select! {
        target_arch = "x86_64" => {
            [
                best.as_sse2().map(Level::Sse2),
                best.as_sse4_2().map(Level::Sse4_2),
                best.as_avx2().map(Level::Avx2),
            ]
        }
        _ => { [None] }
    };
    older.into_iter().flatten().chain([best]).collect()
}

/// Returns the first words of 4, 8 and 16 hashes. A vector that is wider than the instruction set's
/// consists of several, so every processor tests every width.
fn first_words_at_each_width<S: Simd>(simd: S, header: &Header) -> [Vec<u32>; 3] {
    fn first_words<S: Simd, W: Words<S>>(simd: S, header: &Header) -> Vec<u32> {
        let mut block = SecondBlock::<S, W>::new(simd, &Midstate::new(header));
        block.first_words(header.nonce).as_slice().to_vec()
    }
    [
        first_words::<S, u32x4<S>>(simd, header),
        first_words::<S, u32x8<S>>(simd, header),
        first_words::<S, u32x16<S>>(simd, header),
    ]
}

/// Compares the hashes from this header's nonce on with `sha2`'s.
fn assert_agrees_with_sha2(header: &Header) {
    let first_word = |lane| {
        let hash = Header { nonce: header.nonce.wrapping_add(lane), ..*header }.hash();
        u32::from_be_bytes(hash.0[..4].try_into().expect("four bytes"))
    };
    let expected = [4, 8, 16].map(|width| Vec::from_iter((0..width).map(first_word)));
    for level in levels() {
        let words = dispatch!(level, simd => first_words_at_each_width(simd, header));
        assert_eq!(words, expected, "{level:?}, {header:?}");
    }
}

#[test]
fn lanes_match_a_known_hash() {
    // Computed with Python's hashlib over the 92 bytes: hashes of zeros, height 1, term 1,
    // difficulty 12, nonces 0 to 3.
    let [parent, body_root] = [Hash::ZERO; 2];
    let (height, term) = (Index(1), Term(1));
    let header = Header { parent, body_root, height, term, difficulty: 12, nonce: 0 };
    let [four, ..] = dispatch!(Level::new(), simd => first_words_at_each_width(simd, &header));
    assert_eq!(four, [0x0163_c050, 0xcc91_6623, 0x4ba2_e9a5, 0xda0a_0779]);
}

#[test]
fn lanes_agree_with_sha2_where_the_nonce_carries() {
    for carry in [255, u64::from(u32::MAX), u64::MAX] {
        for before in 0..=16 {
            assert_agrees_with_sha2(&header(carry - before));
        }
    }
}

#[test]
fn both_searches_find_the_nonce_that_sha2_finds() {
    let midstate = Midstate::new(&header(0));
    let mask = 0b1111 << 28;
    for start in (0..40).chain([u64::from(u32::MAX) - 9, u64::MAX - 40]) {
        for length in 0..=40 {
            let nonces = start..start + length;
            let expected =
                nonces.clone().find(|nonce| header(*nonce).hash().leading_zero_bits() >= 4);
            assert_eq!(midstate.search(nonces.clone(), mask), expected, "{nonces:?}");
            for level in levels() {
                let found = search(level, &midstate, nonces.clone(), mask);
                assert_eq!(found, expected, "{level:?}, {nonces:?}");
            }
        }
    }
}

#[test]
fn the_constants_are_the_roots_of_primes() {
    // FIPS 180-4: the first 32 bits of the fractional parts of the square roots of the first
    // 8 primes, and of the cube roots of the first 64.
    let is_prime = |number: &u128| (2..*number).all(|divisor| !number.is_multiple_of(divisor));
    let primes: Vec<u128> = (2..).filter(is_prime).take(64).collect();
    for (word, prime) in INITIAL.iter().zip(&primes) {
        // Shifting the prime left by 64 bits gives a square root with 32 fractional bits.
        assert_eq!(*word, (prime << 64).isqrt() as u32, "the square root of {prime}");
    }
    for (word, prime) in K.iter().zip(&primes) {
        let whole = (1u128..).take_while(|root| root.pow(3) <= *prime).last().expect("a root");
        let root = (whole << 32) | u128::from(*word);
        let cube_is_at_most = |root: u128| cube_at_most(root, *prime);
        assert!(cube_is_at_most(root) && !cube_is_at_most(root + 1), "the cube root of {prime}");
    }
}

/// Returns whether the cube of `root`, a number with 32 fractional bits, is at most `prime`.
fn cube_at_most(root: u128, prime: u128) -> bool {
    // root³ ≤ prime · 2⁹⁶. Both sides need at most 105 bits.
    root.pow(3) <= prime << 96
}

#[cfg(not(target_arch = "wasm32"))]
mod properties {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn lanes_agree_with_sha2(
            parent: [u8; 32], body_root: [u8; 32], height: u64, term: u64, difficulty: u8,
            nonce: u64,
        ) {
            let [parent, body_root] = [Hash(parent), Hash(body_root)];
            let (height, term) = (Index(height), Term(term));
            assert_agrees_with_sha2(&Header { parent, body_root, height, term, difficulty, nonce });
        }
    }
}
