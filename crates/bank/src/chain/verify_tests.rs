//! Tests that `verify` detects every kind of invalid block, in the documented order.

use super::*;
use crate::bank::{Invalid, Outcome};
use crate::chain::testing::{chain_of_two, mine, transfer};
use crate::chain::{Body, Candidate, Header, genesis};
use std::assert_matches;

/// Applies `change` to a block and mines it again, to at most 8 bits. The body root is recomputed
/// unless `change` sets it.
fn forge(block: &Block, change: impl FnOnce(&mut Header, &mut Body)) -> Block {
    let mut header = *block.header();
    let mut body = block.body().clone();
    header.body_root = Hash::ZERO;
    change(&mut header, &mut body);
    if header.body_root == Hash::ZERO {
        header.body_root = body.root();
    }
    let sealed = (0..1 << 20).map(|nonce| Block::seal(Header { nonce, ..header }, body.clone()));
    let enough = u32::from(header.difficulty.min(8));
    sealed.into_iter().find(|block| block.work_bits() >= enough).expect("an easy block")
}

#[test]
fn an_honest_block_leads_to_the_leaders_ledger() {
    let (parent, ledger, block, after) = chain_of_two();
    assert_eq!(verify(&parent, &block, &ledger), Ok(after));
}

#[test]
fn a_block_must_link_to_its_parent() {
    let (genesis, ledger, block, after) = chain_of_two();
    let error_after = |change: fn(&mut Header)| {
        verify(&genesis, &forge(&block, |header, _| change(header)), &ledger).err()
    };

    let (expected, found) = (Index(1), Index(2));
    let skipped = error_after(|header| header.height = Index(2));
    assert_eq!(skipped, Some(BlockError::Height { expected, found }));

    let (expected, found) = (genesis.hash(), Hash([9; 32]));
    let wrong_parent = error_after(|header| header.parent = Hash([9; 32]));
    assert_eq!(wrong_parent, Some(BlockError::Parent { expected, found }));

    let child = forge(&block, |header, body| {
        header.parent = block.hash();
        header.height = Index(2);
        header.term = Term(1);
        *body = Body { transactions: vec![], outcomes: vec![], ..body.clone() };
    });
    let (least, found) = (Term(2), Term(1));
    let term_decreased = Some(BlockError::Term { least, found });
    assert_eq!(verify(&block, &child, &after).err(), term_decreased);

    let (least, found) = (Term(1), Term(0));
    let of_no_term = error_after(|header| header.term = Term(0));
    assert_eq!(of_no_term, Some(BlockError::Term { least, found }));
}

#[test]
fn a_block_must_meet_its_own_difficulty() {
    let (parent, ledger, block, _) = chain_of_two();
    let error_after = |difficulty| {
        let forged = forge(&block, |header, _| header.difficulty = difficulty);
        verify(&parent, &forged, &ledger).err()
    };
    assert_eq!(error_after(MAX_DIFFICULTY + 1), Some(BlockError::Difficulty { found: 25 }));
    assert_matches!(error_after(MAX_DIFFICULTY), Some(BlockError::Work { difficulty: 24, .. }));
    assert_eq!(error_after(8), None);
    assert_eq!(error_after(0), None, "which difficulty the cluster is set to is not known here");
}

#[test]
fn a_body_must_match_the_body_root() {
    let (parent, ledger, block, _) = chain_of_two();
    let error_after =
        |change: fn(&mut Header, &mut Body)| verify(&parent, &forge(&block, change), &ledger).err();

    let swapped = error_after(|header, body| {
        header.body_root = body.root();
        body.transactions[0].amount += 1;
    });
    assert_matches!(swapped, Some(BlockError::BodyRoot { .. }));

    let too_many = error_after(|_, body| {
        body.transactions = vec![body.transactions[0]; MAX_TRANSACTIONS + 1];
    });
    assert_eq!(too_many, Some(BlockError::TooManyTransactions { found: MAX_TRANSACTIONS + 1 }));

    let missing_outcome = error_after(|_, body| body.outcomes.truncate(2));
    assert_eq!(missing_outcome, Some(BlockError::OutcomeCount { transactions: 3, outcomes: 2 }));
}

#[test]
fn a_block_must_have_the_outcomes_that_it_claims() {
    let (parent, ledger, block, _) = chain_of_two();
    let error_after = |change: fn(&mut Body)| {
        verify(&parent, &forge(&block, |_, body| change(body)), &ledger).err()
    };

    let reason = Inadmissible::Invalid(Invalid::ToOneself);
    let to_oneself = error_after(|body| body.transactions[2] = transfer(2, 2, 2, 1));
    assert_eq!(to_oneself, Some(BlockError::Inadmissible { position: 2, reason }));

    let reason = Inadmissible::Recorded { height: Index(1) };
    let twice = error_after(|body| body.transactions[1] = body.transactions[0]);
    assert_eq!(twice, Some(BlockError::Inadmissible { position: 1, reason }));

    let wrong_outcome = error_after(|body| body.outcomes[1] = Outcome::Applied);
    assert_eq!(wrong_outcome, Some(BlockError::Outcome { position: 1 }));

    let wrong_state_root = error_after(|body| body.state_root = Hash([7; 32]));
    assert_matches!(wrong_state_root, Some(BlockError::StateRoot { .. }));
}

#[test]
fn consecutive_blocks_may_have_the_same_term() {
    let (_, _, block, after) = chain_of_two();
    let candidate = Candidate::build(&block, block.term(), 0, &after, [transfer(1, 2, 2, 1)]);
    let expected = candidate.ledger_after().clone();
    assert_eq!(verify(&block, &mine(candidate), &after), Ok(expected));
}

#[test]
fn errors_are_reported_in_the_documented_order() {
    let (parent, ledger, block, _) = chain_of_two();
    let all_wrong = forge(&block, |header, body| {
        header.height = Index(5);
        header.parent = Hash([1; 32]);
        header.difficulty = 200;
        body.outcomes.clear();
    });
    let error = verify(&parent, &all_wrong, &ledger).expect_err("a bad block");
    assert_eq!(error, BlockError::Height { expected: Index(1), found: Index(5) });
}

#[test]
#[should_panic(expected = "the ledger matches the state root of the parent")]
fn a_ledger_for_another_height_panics() {
    let (parent, _, block, after) = chain_of_two();
    let _ = verify(&parent, &block, &after);
}

#[test]
fn errors_are_sentences() {
    let (parent, ledger, block, _) = chain_of_two();
    let forged = forge(&block, |header, _| header.difficulty = 30);
    let error = verify(&parent, &forged, &ledger).expect_err("a bad block");
    assert_eq!(error.to_string(), "it asks for 30 zero bits, but the most allowed is 24");

    let other = genesis(&ledger);
    let error = verify(&other, &other, &ledger).expect_err("genesis follows nothing");
    assert_eq!(error.to_string(), "its height is 0, but height 1 comes next");
}
