use super::scene::{Scene, receipt, server, with};
use crate::audit::{Excerpt, Pair, audit};
use crate::base::Endpoint;
use std::sync::Arc;

/// S3 leads term 1 with two blocks of height 2, and each of the others has one of them.
fn two_truths(scene: &Scene) -> [Excerpt; 2] {
    let genesis = &scene.0.genesis;
    let first = scene.opens(&scene.block(genesis, (1, 3), 1, 5), genesis, [2, 3]);
    [(1, 6), (2, 7)].map(|(other, amount)| {
        let block = scene.block(&first, (1, 3), 2, amount);
        let commit = scene.commit(&[(other, &block), (3, &block)]);
        receipt(&scene.excerpt(&[&first, &block], commit), 2).expect("it is committed")
    })
}

#[test]
fn two_receipts_that_contradict_each_other_convict_the_liar() {
    let receipts = two_truths(&Scene::new());
    for receipt in &receipts {
        let alone = audit(std::slice::from_ref(receipt));
        assert!(alone.convictions.is_empty() && alone.conflicts.is_empty());
    }
    let findings = audit(&receipts);
    assert_eq!(findings.conflicts.len(), 1);
    assert_eq!(findings.conflicts[0].blocks, receipts.clone().map(|it| it.blocks[1].id()));
    let [conviction] = findings.convictions[..] else { panic!("{:?}", findings.convictions) };
    assert_eq!((conviction.lie.liar, conviction.lie.pair), (server(3), Pair::TwoBlocks));
    let verifier = receipts[0].bank.verifier().expect("the bank is whole");
    for (text, signature) in conviction.lie.texts.iter().zip(&conviction.signatures) {
        assert!(verifier.verify(Endpoint::Server(server(3)), text, signature));
    }
}

#[test]
fn a_forged_signature_convicts_nobody() {
    let [one, mut other] = two_truths(&Scene::new());
    let last = other.blocks.len() - 1;
    other.blocks[last] = with(&other.blocks[last], |proof| proof.signature.0[9] ^= 1);
    Arc::make_mut(other.commit.as_mut().expect("it has one")).answers.remove(&server(3));
    let findings = audit(&[one, other]);
    assert!(findings.committed[0].is_ok() && findings.committed[1].is_err());
    assert!(findings.convictions.is_empty() && findings.conflicts.is_empty());
}

#[test]
fn nobody_can_compare_blocks_without_those_between_them() {
    let scene = Scene::new();
    let mut chain = scene.two_terms();
    let low = [1, 2].map(|place| chain.blocks[place].clone());
    let late = receipt(&chain, 4).expect("it is committed");
    chain.blocks.truncate(3);
    chain.commit = Some(scene.commit(&[(2, &low[0]), (3, &low[0])]));
    let early = receipt(&chain, 1).expect("it is committed");
    let findings = audit(&[early.clone(), late.clone()]);
    assert_eq!(findings.apart, [[0, 1]]);
    let findings = audit(&[early, late, scene.two_terms()]);
    assert!(findings.apart.is_empty() && findings.conflicts.is_empty(), "the third joins them");
}

#[test]
fn who_elected_two_leaders_is_named_by_receipts_of_two_terms() {
    let scene = Scene::new();
    let genesis = &scene.0.genesis;
    let [one, other] = [1, 2].map(|leader| {
        let block = scene.block(genesis, (1, leader), 1, u64::from(leader));
        scene.opens(&block, genesis, [leader, 3])
    });
    let later = scene.opens(&scene.block(&other, (2, 2), 2, 5), &other, [2, 3]);
    let chains = [
        scene.excerpt(&[&one], scene.commit(&[(1, &one), (3, &one)])),
        scene.excerpt(&[&other, &later], scene.commit(&[(2, &later), (3, &later)])),
    ];
    let receipts = [(0, 1), (1, 2)].map(|(chain, seq)| receipt(&chains[chain], seq));
    let findings = audit(&receipts.map(|receipt| receipt.expect("it is committed")));
    let lies = findings.convictions.iter().map(|it| (it.lie.liar, it.lie.pair));
    assert_eq!(lies.collect::<Vec<_>>(), [(server(3), Pair::TwoVotes)]);
}

/// The block that the later leader was elected on is not in his receipt, but his votes name it.
#[test]
fn who_made_two_blocks_is_named_by_the_votes_of_a_later_term() {
    let scene = Scene::new();
    let genesis = &scene.0.genesis;
    let [one, other] =
        [5, 6].map(|amount| scene.opens(&scene.block(genesis, (1, 1), 1, amount), genesis, [1, 3]));
    let second = scene.opens(&scene.block(&other, (2, 2), 2, 5), &other, [2, 3]);
    let third = scene.block(&second, (2, 2), 3, 5);
    let short = scene.excerpt(&[&one], scene.commit(&[(1, &one), (3, &one)]));
    let long = scene.excerpt(&[&other, &second, &third], scene.commit(&[(2, &third), (3, &third)]));
    let receipts = [receipt(&short, 1), receipt(&long, 3)];
    let receipts = receipts.map(|receipt| receipt.expect("it is committed"));
    assert_eq!(receipts[1].blocks[0], second, "the first block is left out");
    let findings = audit(&receipts);
    let lies = findings.convictions.iter().map(|it| (it.lie.liar, it.lie.pair));
    assert_eq!(lies.collect::<Vec<_>>(), [(server(1), Pair::TwoBlocks)]);
}
