//! Tests of one node's tree, with blocks that are mined by hand: ties, forks, orphans and
//! forgeries.

use super::{DIFFICULTY, alice, opening};
use crate::node::TERM;
use crate::tree::{Rejected, SPARE_MAX, Tree};
use raftbank_bank::bank::{Ledger, Transaction};
use raftbank_bank::base::AccountId;
use raftbank_bank::chain::{self, Block, BlockError, Candidate, Miner};
use std::assert_matches;

/// A chain that a test mines by hand.
#[derive(Clone)]
struct Branch {
    blocks: Vec<Block>,
    ledger: Ledger,
}

impl Branch {
    fn new() -> Self {
        Self { blocks: vec![chain::genesis(&opening())], ledger: opening() }
    }

    /// Mines a block with these payments of Alice's. Different miners find different blocks.
    fn mine_at(&mut self, difficulty: u8, miner: u64, numbers: &[u64]) -> Block {
        let to = AccountId::new(2).unwrap();
        let pay =
            |&seq: &u64| Transaction { id: alice(seq), lowest_unanswered: seq, to, amount: 1 };
        let parent = self.blocks.last().unwrap();
        let candidate =
            Candidate::build(parent, TERM, difficulty, &self.ledger, numbers.iter().map(pay));
        self.ledger = candidate.ledger_after().clone();
        let mut miner = Miner::starting_at(candidate, miner << 32);
        let found = miner.attempt(1 << 30).unwrap();
        self.blocks.push(miner.into_block(found.nonce));
        self.blocks.last().unwrap().clone()
    }

    fn mine(&mut self, miner: u64, numbers: &[u64]) -> Block {
        self.mine_at(DIFFICULTY, miner, numbers)
    }

    fn mine_empty(&mut self, miner: u64, count: usize) -> Vec<Block> {
        (0..count).map(|_| self.mine(miner, &[])).collect()
    }
}

fn tree() -> Tree {
    Tree::new(&opening(), DIFFICULTY)
}

/// Adds blocks, and returns those that left the best chain.
fn add(tree: &mut Tree, blocks: &[Block]) -> Result<Vec<Block>, Rejected> {
    let mut dropped = Vec::new();
    tree.add(blocks, &mut dropped).map(|()| dropped)
}

#[test]
fn the_first_chain_wins_a_tie_and_a_longer_one_replaces_it() {
    let (mut tree, mut other) = (tree(), Branch::new());
    let first = [Branch::new().mine(1, &[1])];
    add(&mut tree, &first).unwrap();
    assert_eq!(add(&mut tree, &[other.mine(2, &[2])]), Ok(vec![]));
    assert_eq!(tree.tip(), &first[0]);
    assert_eq!(add(&mut tree, &[other.mine(2, &[])]), Ok(first.to_vec()));
    assert_eq!(tree.tip(), &other.blocks[2]);
    assert!(tree.executed(alice(1)).is_none() && tree.executed(alice(2)).is_some());
}

#[test]
fn orphans_join_the_chain_when_their_parent_arrives() {
    let (mut tree, blocks) = (tree(), Branch::new().mine_empty(1, 3));
    assert_eq!(add(&mut tree, &blocks[2..]), Err(Rejected::Orphan));
    assert_eq!(add(&mut tree, &blocks[1..2]), Err(Rejected::Orphan));
    add(&mut tree, &blocks[..1]).unwrap();
    assert_eq!((tree.tip(), tree.orphans().len()), (&blocks[2], 0));
}

#[test]
fn a_request_may_be_in_two_branches_but_not_twice_in_one() {
    let (mut tree, mut main) = (tree(), Branch::new());
    add(&mut tree, &[main.mine(1, &[1])]).unwrap();
    let mut side = main.clone();
    add(&mut tree, &[main.mine(1, &[2]), main.mine(1, &[])]).unwrap();
    assert_eq!(add(&mut tree, &[side.mine(2, &[2])]), Ok(vec![]));
    for (branch, numbers) in [(&main, &[2][..]), (&side, &[1]), (&side, &[2]), (&main, &[3, 3])] {
        let block = branch.clone().mine(3, numbers);
        assert_eq!(add(&mut tree, &[block]), Err(Rejected::Repeats(alice(numbers[0]))));
    }
    assert_eq!(tree.tip(), &main.blocks[3]);
}

#[test]
fn easy_and_forged_blocks_are_rejected() {
    let mut tree = tree();
    assert_eq!(add(&mut tree, &[Branch::new().mine_at(0, 1, &[])]), Err(Rejected::Work));
    let honest = Branch::new().mine(1, &[1]);
    let mut body = honest.body().clone();
    body.transactions[0].amount = 99;
    let result = add(&mut tree, &[Block::seal(*honest.header(), body)]);
    assert_matches!(result, Err(Rejected::Invalid(BlockError::BodyRoot { .. })));
    add(&mut tree, std::slice::from_ref(&honest)).unwrap();
    assert_eq!(tree.tip(), &honest);
}

#[test]
fn a_fork_longer_than_the_spare_blocks_is_fetched_in_one_reply() {
    let (mut ours, mut theirs, mut shared) = (tree(), tree(), Branch::new());
    shared.mine_empty(1, 5);
    let (mut short, mut long) = (shared.clone(), shared);
    short.mine_empty(1, 2 * SPARE_MAX);
    long.mine_empty(2, 2 * SPARE_MAX + 1);
    add(&mut ours, &short.blocks).unwrap();
    add(&mut theirs, &long.blocks).unwrap();
    for block in &long.blocks[7..] {
        assert_eq!(add(&mut ours, std::slice::from_ref(block)), Err(Rejected::Orphan));
    }
    assert_eq!(ours.orphans().len(), SPARE_MAX);

    let reply = theirs.blocks_after(&ours.locator());
    assert_eq!(add(&mut ours, &reply), Ok(short.blocks[6..].to_vec()));
    assert_eq!((ours.tip(), ours.side_blocks().len()), (theirs.tip(), SPARE_MAX));
}
