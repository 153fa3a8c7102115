//! Tests of each reason for which a file proves nothing.

use super::fixture::{Fixture, alice, opening, receipt, server};
use crate::audit::{Evidence, Excerpt, NoProof, Report, audit};
use crate::base::verdict::Verdict;
use crate::base::{Index, Membership, Term};
use crate::chain::{Block, Candidate, Header, genesis};
use crate::sign::{BlockId, ElectionCertificate, Keyring};
use std::assert_matches;
use std::sync::Arc;

fn changed(excerpt: &Excerpt, change: impl FnOnce(&mut Excerpt)) -> Excerpt {
    let mut copy = excerpt.clone();
    change(&mut copy);
    copy
}

fn election(block: &Block) -> Arc<ElectionCertificate> {
    block.proof().and_then(|proof| proof.election.clone()).expect("it opens its term")
}

/// Audits these files together, and returns why the last one proves nothing.
fn no_proof(excerpts: &[&Excerpt]) -> NoProof {
    let files: Vec<_> = excerpts.iter().map(|excerpt| Ok((*excerpt).clone().into())).collect();
    let mut report = Report::of(&files);
    assert_eq!(report.verdict(), Verdict::CannotTell);
    report.files.pop().expect("there is a file").expect_err("it proves nothing")
}

#[test]
fn a_text_of_another_format_is_no_evidence() {
    let text = Evidence::from(Fixture::new().two_terms()).to_json();
    assert!(Evidence::parse(&text).is_ok());
    let newer = text.replace(r#""version":1"#, r#""version":3"#);
    for (error, expected) in [
        (newer.parse::<Excerpt>().unwrap_err(), "it has format version 3"),
        (
            serde_json::from_str::<Excerpt>(&newer).unwrap_err().to_string(),
            "it has format version 3",
        ),
        ("{}".parse::<Excerpt>().unwrap_err(), "it is neither a receipt nor a chain"),
        ("{".parse::<Excerpt>().unwrap_err(), "it is neither a receipt nor a chain"),
    ] {
        assert!(error.starts_with(expected), "{error}");
    }
}

#[test]
fn a_flawed_file_is_reported_with_its_reason() {
    let fixture = Fixture::new();
    let chain = fixture.two_terms();
    let paid = receipt(&chain, 4).expect("it is committed");
    let unsigned = |block: &Block| Block::seal(*block.header(), block.body().clone());
    let tip = &chain.blocks[4];
    let next = Candidate::build(tip, Term(2), 0, &opening(), []).into_block(0);
    let header = Header { term: Term(1), ..*next.header() };
    let earlier = fixture.signed(Block::seal(header, next.body().clone()), 1, Vec::new());
    for (file, expected) in [
        (changed(&chain, |file| file.blocks.clear()), "it has no block"),
        (changed(&chain, |file| file.blocks.push(earlier)), "it has an earlier term than"),
        (changed(&chain, |file| file.commit = None), "nothing in it is proved to be committed"),
        (changed(&paid, |file| file.blocks[0] = unsigned(&file.blocks[0])), "is unsigned"),
        (changed(&paid, |file| file.request = Some(alice(9))), "is in none of its blocks"),
    ] {
        let why = no_proof(&[&file]).to_string();
        assert!(why.contains(expected), "{why}");
    }
}

#[test]
fn a_chain_is_no_receipt_and_gives_none_without_a_certificate() {
    let chain = Fixture::new().two_terms();
    assert_eq!(chain.verify_receipt().unwrap_err(), "it is not a receipt");
    let error = Excerpt { commit: None, ..chain }.receipt(alice(1)).unwrap_err();
    assert_eq!(error, "nothing proves that its block is committed");
}

/// S1 and S2 signed the receipt, and it claims that they alone were the members.
#[test]
fn a_claim_of_other_members_needs_a_chain_that_shows_them() {
    let chain = Fixture::new().two_terms();
    let members = Some(Membership::of([1, 2].map(server)));
    let paid = Excerpt { members, ..receipt(&chain, 4).expect("it is committed") };
    let unproved = paid.verify_receipt().unwrap_err();
    assert!(unproved.starts_with("it claims without proof that the members were S1-S2."));
    assert_eq!(no_proof(&[&paid]), NoProof::Members(unproved));
    let contradicted = "it counts S1-S2 as the members, but the chain shows S1-S2-S3";
    assert_eq!(no_proof(&[&chain, &paid]).to_string(), contradicted);
}

#[test]
fn keys_or_a_genesis_block_of_another_bank_are_refused() {
    let chain = Fixture::new().two_terms();
    let rekeyed = changed(&chain, |file| Arc::make_mut(&mut file.bank).keys = Keyring::new(2));
    let error = rekeyed.bank.verifier().err();
    assert_eq!(error.as_deref(), Some("its keys and members do not match its genesis block"));

    let other =
        changed(&chain, |file| Arc::make_mut(&mut file.bank).genesis = chain.blocks[1].clone());
    let error = audit(&[chain, other]).committed.remove(1).unwrap_err();
    assert_eq!(error, "it is from a different bank than the first");
}

#[test]
fn a_chain_from_index_0_starts_with_its_banks_genesis_and_nothing_before_it() {
    let chain = Fixture::new().two_terms();
    for file in [
        changed(&chain, |file| file.blocks = vec![genesis(&opening())]),
        changed(&chain, |file| file.elections = vec![election(&chain.blocks[1])]),
        changed(&chain, |file| file.members = Some(Membership::of([server(1)]))),
    ] {
        assert_eq!(file.verify().unwrap_err(), "it does not begin with the bank's genesis block");
    }

    let mut bank = Arc::unwrap_or_clone(chain.bank);
    let header = Header { height: Index(1), ..*bank.genesis.header() };
    bank.genesis = Block::seal(header, bank.genesis.body().clone());
    assert!(bank.verifier().is_err());
}

#[test]
fn each_election_of_a_pruned_chain_follows_the_one_before() {
    let chain = Fixture::new().two_terms();
    let elections = vec![election(&chain.blocks[1]), election(&chain.blocks[4])];
    let [first, second] = [0, 1].map(|position| ElectionCertificate::clone(&elections[position]));
    let pruned = Excerpt { elections, blocks: chain.blocks[4..].to_vec(), ..chain };
    assert!(pruned.verify().is_ok());
    let with_last = |last| ElectionCertificate { last, ..second.clone() };
    for (position, flawed) in [
        (0, ElectionCertificate { maker: second.maker, ..first }),
        (1, with_last(BlockId { term: Term(0), ..second.last })),
        (1, with_last(BlockId { height: Index::ZERO, ..second.last })),
        (1, ElectionCertificate { maker: None, ..second.clone() }),
        (1, ElectionCertificate { term: Term(1), ..second.clone() }),
    ] {
        let expected = format!("it omits the election before term {}", flawed.term);
        let file = changed(&pruned, |file| file.elections[position] = flawed.into());
        assert_eq!(file.verify().unwrap_err(), expected);
    }
}

#[test]
fn a_chain_that_starts_with_a_change_cannot_claim_the_first_members() {
    let fixture = Fixture::new();
    let first = &fixture.two_terms().blocks[1];
    let joint = fixture.0.members.joint_with(&Membership::of([1, 3].map(server)));
    let change = fixture.change(first, &joint, None);
    let chain = fixture.excerpt(&[], fixture.commit(&[(1, &change), (2, &change)]));
    let pruned = Excerpt { elections: vec![election(first)], blocks: vec![change], ..chain };
    assert_matches!(no_proof(&[&pruned]), NoProof::Members(_));
}
