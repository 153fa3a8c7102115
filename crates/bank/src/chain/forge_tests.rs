//! Tests that each step of a forgery gets past one more check.

use super::*;
use crate::bank::Transaction;
use crate::base::Term;
use crate::chain::testing::{bank, mine, transfer};
use crate::chain::{BlockError, genesis, verify};
use std::assert_matches;

const DIFFICULTY: u8 = 8;

/// Returns genesis, the opening ledger, and three blocks after genesis.
fn chain() -> (Block, Ledger, Vec<Block>) {
    let mut parent = genesis(&bank());
    let mut ledger = bank();
    let root = parent.clone();
    let opening = ledger.clone();
    let mut blocks = Vec::new();
    for seq in 1..=3 {
        let transfers = [transfer(1, seq, 2, 10)];
        let candidate = Candidate::build(&parent, Term(1), DIFFICULTY, &ledger, transfers);
        ledger = candidate.ledger_after().clone();
        parent = mine(candidate);
        blocks.push(parent.clone());
    }
    (root, opening, blocks)
}

fn with_larger_amount(block: &Block) -> Transaction {
    Transaction { amount: 90, ..block.body().transactions[0] }
}

fn read(block: &Block) -> serde_json::Result<Block> {
    serde_json::from_str(&block.text())
}

#[test]
fn a_changed_amount_contradicts_the_body_root() {
    let (_, _, blocks) = chain();
    let changed = edit(&blocks[0], 0, with_larger_amount(&blocks[0]));
    assert_eq!(changed.hash(), blocks[0].hash());
    assert!(
        read(&changed)
            .unwrap_err()
            .to_string()
            .contains("the body of the block at height 1 was changed")
    );
    assert_eq!(edit(&blocks[0], 9, with_larger_amount(&blocks[0])).body(), blocks[0].body());
}

#[test]
fn recomputing_the_body_root_invalidates_the_proof_of_work() {
    let (_, _, blocks) = chain();
    let changed = recompute_body_root(&edit(&blocks[0], 0, with_larger_amount(&blocks[0])));
    assert_ne!(changed.hash(), blocks[0].hash());
    assert!(read(&changed).unwrap_err().to_string().contains("lacks work"));
}

#[test]
fn after_mining_a_block_again_the_next_one_is_invalid() {
    let (root, ledger, blocks) = chain();
    let changed = edit(&blocks[0], 0, with_larger_amount(&blocks[0]));
    let mut forgery = Forgery::begin(&root, &ledger, vec![changed]);
    assert!(forgery.attempt(1 << 20));
    let [forged] = forgery.blocks() else { panic!("one block was to be forged") };
    let after = verify(&root, forged, &ledger).expect("the forged block is valid");
    let error = verify(forged, &blocks[1], &after).expect_err("it links to another block");
    assert_matches!(error, BlockError::Parent { .. });
}

#[test]
fn a_completely_forged_chain_is_valid() {
    let (root, ledger, blocks) = chain();
    let forge = |slice: u64| {
        let mut changed = blocks.clone();
        changed[0] = edit(&blocks[0], 0, with_larger_amount(&blocks[0]));
        let mut forgery = Forgery::begin(&root, &ledger, changed);
        assert_eq!(forgery.total(), 3);
        let mut slices = 1;
        while !forgery.attempt(slice) {
            slices += 1;
        }
        assert!(slices as u64 >= forgery.attempts() / slice);
        (forgery.blocks().to_vec(), forgery.attempts())
    };
    let (forged, attempts) = forge(1 << 20);
    assert!(attempts >= 3);
    for slice in [1, 7, 64] {
        assert_eq!(forge(slice), (forged.clone(), attempts), "in slices of {slice}");
    }
    let (mut parent, mut ledger) = (root, ledger);
    for block in &forged {
        ledger = verify(&parent, block, &ledger).expect("the forged chain is valid");
        assert!(read(block).is_ok());
        parent = block.clone();
    }
    // Alice now runs out of money, so the later outcomes change.
    assert_ne!(forged[2].body().outcomes, blocks[2].body().outcomes);
}

#[test]
fn forging_nothing_ends_at_once() {
    let (root, ledger, _) = chain();
    let mut forgery = Forgery::begin(&root, &ledger, Vec::new());
    assert!(forgery.attempt(0) && forgery.blocks().is_empty() && forgery.total() == 0);
}
