//! Tests of each kind of contradictory pair of statements.

use super::fixture::Fixture;
use crate::audit::{Pair, Statements};
use crate::base::{Endpoint, Hash, Index, ServerId, Term};
use crate::sign::{BlockId, Text};

fn server(number: usize) -> ServerId {
    ServerId::new(number as u8).expect("a server")
}

/// Builds a block id, using the block's number as its hash.
fn block(number: usize, term: u64, height: u64) -> BlockId {
    let mut hash = Hash::ZERO;
    hash.0[0] = number as u8;
    BlockId { term: Term(term), height: Index(height), hash }
}

fn vote(term: u64, candidate: usize, last: BlockId) -> Text {
    Text::Vote { term: Term(term), candidate: server(candidate), last }
}

/// Returns the contradiction in these statements by S3, and asserts that their order does not
/// matter.
fn convicts(texts: &[Text], chains: &[&[BlockId]]) -> Option<Pair> {
    let pair = |texts: &[Text]| {
        let mut statements = Statements::default();
        for chain in chains {
            for (parent, block) in chain.iter().zip(&chain[1..]) {
                statements.learn(block.hash, block.height, parent.hash);
            }
        }
        texts.iter().find_map(|text| statements.add(server(3), *text)).map(|lie| lie.pair)
    };
    let found = pair(texts);
    let reversed: Vec<Text> = texts.iter().rev().copied().collect();
    assert_eq!(pair(&reversed), found, "the order does not matter");
    found
}

#[test]
fn two_different_votes_in_a_term_convict() {
    let (older, newer) = (block(1, 1, 4), block(2, 1, 5));
    let first = vote(2, 1, older);
    assert_eq!(convicts(&[first, vote(2, 2, older)], &[]), Some(Pair::TwoVotes));
    assert_eq!(convicts(&[first, vote(2, 1, newer)], &[]), Some(Pair::TwoVotes));
    assert_eq!(convicts(&[first, first, vote(3, 2, older)], &[]), None);
}

#[test]
fn two_blocks_of_a_term_convict_unless_one_is_before_the_other() {
    let [parent, one, two] = [block(1, 1, 1), block(2, 2, 2), block(3, 2, 3)];
    let [other, far] = [block(4, 2, 2), block(5, 2, 4)];
    let made = |blocks: &[BlockId]| blocks.iter().copied().map(Text::Block).collect::<Vec<_>>();
    let chains: [&[BlockId]; 2] = [&[parent, one, two, far], &[parent, other]];
    assert_eq!(convicts(&made(&[one, two, far]), &chains), None);
    assert_eq!(convicts(&made(&[one, other]), &[]), Some(Pair::TwoBlocks), "of one height");
    assert_eq!(convicts(&made(&[other, far]), &chains), Some(Pair::TwoBlocks));
    assert_eq!(convicts(&made(&[other, far]), &[]), None, "nobody knows what is between them");
    let later = block(6, 3, 2);
    assert_eq!(convicts(&made(&[one, later]), &[]), None, "of two terms");
}

#[test]
fn a_vote_below_an_acknowledged_block_convicts() {
    let answer = Text::Answer(block(1, 2, 5));
    let last = block(2, 2, 4);
    assert_eq!(convicts(&[answer, vote(3, 1, last)], &[]), Some(Pair::VoteForLess));
    assert_eq!(convicts(&[answer, vote(3, 1, block(3, 1, 9))], &[]), Some(Pair::VoteForLess));
    assert_eq!(convicts(&[answer, vote(3, 1, block(4, 2, 5))], &[]), None, "as high");
    assert_eq!(convicts(&[answer, vote(2, 1, last)], &[]), None, "the vote came first");
    let lower = Text::Answer(block(5, 2, 3));
    assert_eq!(convicts(&[lower, answer, vote(3, 1, last)], &[]), Some(Pair::VoteForLess));
}

#[test]
fn a_conviction_needs_the_signatures_of_both_statements() {
    let fixture = Fixture::new();
    let signature = |text| fixture.sign(Endpoint::Server(server(3)), text);
    let [first, second] = [1, 2].map(|candidate| vote(2, candidate, block(1, 1, 4)));
    let mut statements = Statements::default();
    statements.add(server(3), first);
    assert!(statements.add_signed(server(3), second, signature(second)).is_none());
}

#[test]
fn forgotten_statements_convict_nobody() {
    let [low, high] = [block(1, 1, 4), block(2, 1, 9)];
    let lies_after = |height: u64| {
        let mut statements = Statements::default();
        statements.learn(low.hash, low.height, Hash::ZERO);
        for text in [Text::Answer(high), Text::Block(low), vote(2, 1, high)] {
            assert_eq!(statements.add(server(3), text), None);
        }
        statements.forget_below(Index(height));
        assert_eq!(statements.knows(low.hash), height <= 4);
        let other = block(3, 1, 4);
        [Text::Block(other), vote(3, 1, low)].map(|text| statements.add(server(3), text).is_some())
    };
    assert_eq!(lies_after(4), [true, true]);
    assert_eq!(lies_after(5), [false, true]);
    assert_eq!(lies_after(10), [false, false]);
}
