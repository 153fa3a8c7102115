use super::scene::{Scene, receipt, server};
use crate::audit::Excerpt;
use crate::bank::Outcome;
use crate::base::Membership;
use crate::chain::Block;
use std::sync::Arc;

#[test]
fn a_receipt_proves_what_became_of_a_transfer() {
    let chain = Scene::new().two_terms();
    for (seq, amount, blocks) in [(1, 5, 5), (2, 6, 4), (3, 7, 3), (4, 101, 2)] {
        let receipt = receipt(&chain, seq).expect("it is committed");
        assert_eq!(receipt.blocks.len(), blocks, "from the block before it to the certified one");
        let text = serde_json::to_string(&receipt).expect("it can be written");
        let read: Excerpt = serde_json::from_str(&text).expect("it is read back");
        assert_eq!(read, receipt);
        let (transaction, outcome, block) = read.verify_receipt().expect("it proves it");
        assert_eq!((transaction.amount, block.height().0), (amount, seq));
        assert_eq!(outcome == Outcome::Applied, amount <= 100);
    }
    let none = receipt(&chain, 5).expect_err("there is no such request");
    assert_eq!(none, "Alice #5 is in none of its blocks");
}

#[test]
fn what_no_majority_has_is_not_proved() {
    let scene = Scene::new();
    let mut chain = scene.two_terms();
    let [third, last] = [3, 4].map(|place| chain.blocks[place].clone());
    chain.commit = Some(scene.commit(&[(2, &last)]));
    assert_eq!(chain.verify(), Ok(None));
    chain.commit = Some(scene.commit(&[(1, &third), (3, &third)]));
    assert_eq!(chain.verify(), Ok(Some(&third)));
    let error = receipt(&chain, 4).expect_err("its block may be lost");
    assert_eq!(error, format!("nothing proves that {last} is committed"));
}

/// A receipt, each time with something taken away or exchanged.
fn spoiled(receipt: &Excerpt) -> Vec<Excerpt> {
    let mut spoiled = Vec::new();
    let mut spoil = |change: &dyn Fn(&mut Excerpt)| {
        let mut copy = receipt.clone();
        change(&mut copy);
        spoiled.push(copy);
    };
    spoil(&|it| it.commit = None);
    for place in 0..receipt.elections.len() {
        spoil(&|it| _ = it.elections.remove(place));
    }
    for place in 0..receipt.blocks.len() {
        spoil(&|it| _ = it.blocks.remove(place));
        for other in 0..place {
            spoil(&|it| it.blocks.swap(place, other));
        }
    }
    for server in receipt.commit.iter().flat_map(|commit| commit.answers.keys()) {
        spoil(&|it| {
            let commit = it.commit.as_mut().expect("it has one");
            Arc::make_mut(commit).answers.remove(server);
        });
    }
    spoiled
}

#[test]
fn a_receipt_that_was_cut_or_reordered_proves_nothing() {
    let chain = Scene::new().two_terms();
    for seq in 1..=4 {
        let receipt = receipt(&chain, seq).expect("it is committed");
        for (number, spoiled) in spoiled(&receipt).into_iter().enumerate() {
            assert!(spoiled.verify_receipt().is_err(), "change {number} of receipt {seq}");
        }
    }
}

#[test]
fn no_edited_letter_changes_what_a_receipt_proves() {
    let receipt = receipt(&Scene::new().two_terms(), 3).expect("it is committed");
    let proved = receipt.verify_receipt().expect("it proves it");
    let text = serde_json::to_string(&receipt).expect("it can be written");
    for place in (0..text.len()).filter(|place| text.as_bytes()[*place].is_ascii_alphanumeric()) {
        let mut edited = text.clone().into_bytes();
        edited[place] = if edited[place] == b'1' { b'2' } else { b'1' };
        let Ok(edited) = serde_json::from_slice::<Excerpt>(&edited) else { continue };
        if let Ok(found) = edited.verify_receipt() {
            assert_eq!((found.0, found.1), (proved.0, proved.1), "the letter at {place}");
        }
    }
}

#[test]
fn changes_of_members_are_proved_one_by_one() {
    let scene = Scene::new();
    let genesis = &scene.0.genesis;
    let new = Membership::of([1, 3].map(server));
    let joint = scene.0.members.joint_with(&new);
    let first = scene.opens(&scene.block(genesis, (1, 3), 1, 5), genesis, [2, 3]);
    let begin = scene.change(&first, &joint, None);
    let proves = |members: &Membership, before: Option<&Block>, on: &Block| {
        let end = scene.change(on, members, before);
        let paid = scene.block(&end, (1, 3), 2, 6);
        let blocks = [&first, &begin, &end, &paid];
        let blocks = if on == &begin { &blocks[..] } else { &[&first, &end, &paid] };
        receipt(&scene.excerpt(blocks, scene.commit(&[(1, &paid), (3, &paid)])), 2)
    };
    let receipt = proves(&new, Some(&begin), &begin).expect("all is proved");
    assert_eq!(receipt.blocks[0], first, "the changes come along");
    let error = proves(&new, None, &begin).expect_err("a change is not proved");
    assert!(error.ends_with("the change of members in block 2 is committed"), "{error}");
    let error = proves(&new, None, &first).expect_err("a step is left out");
    assert!(error.ends_with("S1-S2-S3 cannot become S1-S3 in one step"), "{error}");
}

#[test]
fn a_term_opens_on_the_very_block_that_was_voted_for() {
    let scene = Scene::new();
    let genesis = &scene.0.genesis;
    let first = scene.opens(&scene.block(genesis, (1, 3), 1, 5), genesis, [2, 3]);
    let second = scene.block(&first, (2, 3), 2, 6);
    let higher = scene.block(&first, (1, 3), 2, 7);
    for (last, is_proved) in [(&first, true), (genesis, false), (&higher, false)] {
        let second = scene.opens(&second, last, [2, 3]);
        let chain = scene.excerpt(&[&first, &second], scene.commit(&[(2, &second), (3, &second)]));
        assert_eq!(chain.verify().is_ok(), is_proved, "votes for {last}");
    }
}
