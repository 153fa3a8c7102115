//! The workload of both mining benchmarks: the same nonces, hashed by our miner and by plain
//! `sha2`.

use raftbank::bank::Ledger;
use raftbank::base::{AccountId, Hash, Term};
use raftbank::chain::{Candidate, DEFAULT_DIFFICULTY, Header, MAX_DIFFICULTY, Miner, genesis};
use std::hint::black_box;

/// Hashes in one round. A round must take several milliseconds, because browsers measure time in
/// steps of 0.1 ms, but a much longer one gets interrupted on a busy machine.
pub(crate) const ATTEMPTS: u64 = 1 << 16;

/// Returns a miner whose difficulty is so high that a round finds no nonce.
///
/// # Panics
///
/// If the two methods find different nonces at a lower difficulty.
pub(crate) fn miner() -> Miner {
    let easy = miner_of(DEFAULT_DIFFICULTY);
    assert!(digest(&easy).is_some(), "some nonce fits");
    assert_eq!(mine(&easy), digest(&easy), "both ways find the same nonce");

    let hard = miner_of(MAX_DIFFICULTY);
    assert_eq!(mine(&hard), None, "a round is not cut short");
    hard
}

fn miner_of(difficulty: u8) -> Miner {
    let balances = AccountId::first(3).map(|account| (account, 100));
    let ledger = Ledger::open(&balances.collect()).expect("a bank");
    Miner::new(Candidate::build(&genesis(&ledger), Term(1), difficulty, &ledger, []))
}

/// Runs one round with the engine's miner.
pub(crate) fn mine(miner: &Miner) -> Option<u64> {
    let mut miner = black_box(miner).clone();
    black_box(miner.attempt(ATTEMPTS)).map(|found| found.nonce)
}

/// Runs one round with plain `sha2`, hashing the whole header for each nonce.
pub(crate) fn digest(miner: &Miner) -> Option<u64> {
    let header = black_box(miner).candidate().header();
    let bits = u32::from(header.difficulty);
    let enough = |nonce: &u64| {
        let header = Header { nonce: *nonce, ..*header };
        Hash::of(&header.encode()).leading_zero_bits() >= bits
    };
    black_box((0..ATTEMPTS).find(enough))
}
