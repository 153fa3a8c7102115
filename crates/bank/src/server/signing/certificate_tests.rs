//! Tests that a follower rejects flawed commit, election and snapshot certificates.
//!
//! The server under test is S1. S2 leads the cluster of S1, S2 and S3; S4 is not a member.

use super::tests::{SIGNED, chain, send, sign};
use crate::base::Rules;
use crate::base::random::stream;
use crate::chain::BlockProof;
use crate::disk::Disk;
use crate::server::testing::{TestServer, id};
use crate::server::*;
use crate::sign::{
    Answer, BlockId, CertificateError, CommitCertificate, ElectionCertificate, Text,
};

/// For each signature: the claimed signer and the actual signer.
type Signers = &'static [(u8, u8)];

const MAJORITY: Signers = &[(2, 2), (3, 3)];
const FORGED: Signers = &[(2, 2), (3, 2)];
const TOO_FEW: Signers = &[(2, 2)];
const WITH_NON_MEMBER: Signers = &[(2, 2), (4, 4)];

fn follower() -> (TestServer, Setup) {
    let follower = TestServer::new(3, SIGNED);
    let setup = follower.server.setup().clone();
    (follower, setup)
}

fn commit(setup: &Setup, signers: Signers, block: BlockId) -> Arc<CommitCertificate> {
    let answers = signers.iter().map(|(name, signer)| {
        let signature = sign(setup, *signer, &Text::Answer(block));
        (id(*name), Answer { height: block.height, hash: block.hash, signature })
    });
    Arc::new(CommitCertificate { term: block.term, answers: answers.collect() })
}

/// Builds commit certificates that each fail to prove `block` in a different way.
fn flawed_commits(setup: &Setup, block: BlockId) -> Vec<Arc<CommitCertificate>> {
    let other = BlockId { hash: Hash::ZERO, ..block };
    let later = BlockId { term: block.term.next(), ..block };
    let mut relabelled = CommitCertificate::clone(&commit(setup, MAJORITY, other));
    relabelled.answers.values_mut().for_each(|answer| answer.hash = block.hash);
    let wrong_signers =
        [FORGED, TOO_FEW, WITH_NON_MEMBER, &[]].map(|signers| commit(setup, signers, block));
    let wrong_blocks = [other, later].map(|block| commit(setup, MAJORITY, block));
    wrong_signers.into_iter().chain(wrong_blocks).chain([Arc::new(relabelled)]).collect()
}

fn election(setup: &Setup, signers: Signers, term: u64, last: BlockId) -> Arc<ElectionCertificate> {
    let (term, candidate) = (Term(term), id(2));
    let vote = Text::Vote { term, candidate, last };
    let votes = signers.iter().map(|(name, signer)| (id(*name), sign(setup, *signer, &vote)));
    Arc::new(ElectionCertificate { term, candidate, last, maker: None, votes: votes.collect() })
}

fn with_proof(block: &Block, change: impl FnOnce(&mut BlockProof)) -> Block {
    let mut proof = block.proof().expect("it is signed").clone();
    change(&mut proof);
    block.with_proof(proof)
}

#[test]
fn a_flawed_commit_certificate_commits_nothing_even_if_it_arrives_early() {
    let (_, setup) = follower();
    let blocks = chain(&setup, &[None]);
    for is_early in [false, true] {
        let commits = |certificate| {
            let (mut follower, _) = follower();
            let sent = if is_early { &[] } else { blocks.as_slice() };
            send(&mut follower, sent, MessageProof::Commit(certificate));
            send(&mut follower, &blocks, MessageProof::None);
            assert_eq!(follower.server.raft().last_index(), Index(1));
            follower.server.raft().commit() == Index(1)
        };
        assert!(commits(commit(&setup, MAJORITY, blocks[0].id())));
        for flawed in flawed_commits(&setup, blocks[0].id()) {
            assert!(!commits(flawed.clone()), "{flawed:?}");
        }
    }
}

/// S2 and S3 have block 2, which proves it. But the leader also needed S4, which has only block 1.
#[test]
fn a_certificate_for_several_blocks_commits_nothing() {
    let (mut follower, setup) = follower();
    let blocks = chain(&setup, &[None, None]);
    let of_both = commit(&setup, MAJORITY, blocks[1].id());
    let mut of_first = CommitCertificate::clone(&of_both);
    let lagging = commit(&setup, &[(4, 4)], blocks[0].id());
    of_first.answers.insert(id(4), lagging.answers[&id(4)]);

    send(&mut follower, &blocks, MessageProof::Commit(Arc::new(of_first)));
    assert_eq!(follower.server.raft().commit(), Index::ZERO);
    send(&mut follower, &blocks, MessageProof::Commit(of_both));
    assert_eq!(follower.server.raft().commit(), Index(2));
}

#[test]
fn an_opening_block_with_a_flawed_election_certificate_is_refused() {
    let (_, setup) = follower();
    let block = &chain(&setup, &[None])[0];
    let genesis = setup.genesis.id();
    let other = BlockId { hash: Hash::ZERO, ..genesis };
    let of = |signers, term, last| Some(election(&setup, signers, term, last));
    for (election, expected) in [
        (of(MAJORITY, 1, genesis), None),
        (of(FORGED, 1, genesis), Some("the signature of S3 is wrong")),
        (of(TOO_FEW, 1, genesis), Some("those who signed are no majority")),
        (of(WITH_NON_MEMBER, 1, genesis), Some("those who signed are no majority")),
        (of(MAJORITY, 2, genesis), Some("its votes are for S2 in term 2")),
        (of(MAJORITY, 1, other), Some("its votes are for a log that ends with")),
        (None, Some("nothing proves that S2 was elected")),
    ] {
        let (mut follower, _) = follower();
        let block = with_proof(block, |proof| proof.election = election);
        send(&mut follower, &[block], MessageProof::None);
        assert_eq!(follower.server.raft().last_index() == Index(1), expected.is_none());
        let why = follower.refusal().unwrap_or_default();
        assert!(why.contains(expected.unwrap_or_default()), "{why}");
    }
}

#[test]
fn a_membership_change_with_a_flawed_certificate_is_refused() {
    let (_, setup) = follower();
    let with_learner = Membership::new(setup.membership.voters().clone(), [id(4)].into());
    let blocks = chain(&setup, &[None, with_learner.ok(), Some(setup.membership.clone())]);
    let refusal_of = |certificate| {
        let (mut follower, _) = follower();
        let last = with_proof(&blocks[2], |proof| proof.change = Some(certificate));
        send(&mut follower, &[&blocks[..2], &[last]].concat(), MessageProof::None);
        let why = follower.refusal();
        assert_eq!(follower.server.raft().last_index() == Index(3), why.is_none());
        why
    };
    assert_eq!(refusal_of(commit(&setup, MAJORITY, blocks[1].id())), None);
    let too_old = commit(&setup, MAJORITY, blocks[0].id());
    for flawed in flawed_commits(&setup, blocks[1].id()).into_iter().chain([too_old]) {
        let why = refusal_of(flawed.clone());
        assert!(why.is_some_and(|why| why.starts_with("its certificate")), "{flawed:?}");
    }
}

#[test]
fn a_snapshot_with_a_flawed_certificate_is_refused() {
    let (_, setup) = follower();
    let block = &chain(&setup, &[None])[0];
    let refusal_of = |proof: Option<CheckpointProof>| {
        let ledger = setup.opening.clone();
        let membership = setup.membership.clone();
        let checkpoint =
            Checkpoint { block: block.clone(), ledger, membership, proof: proof.map(Arc::new) };
        let (mut follower, _) = follower();
        follower.receive_snapshot(checkpoint.to_snapshot());
        let why = follower.refusal();
        assert_eq!(follower.server.base() == Index(1), why.is_none());
        why.unwrap_or_default()
    };
    let votes = |signers, term| vec![election(&setup, signers, term, setup.genesis.id())];
    let valid = CheckpointProof {
        commit: commit(&setup, MAJORITY, block.id()),
        elections: votes(MAJORITY, 1),
        changes: Vec::new(),
    };
    assert_eq!(refusal_of(Some(valid.clone())), "");
    assert_eq!(refusal_of(None), "nobody has signed it");
    for commit in flawed_commits(&setup, block.id()) {
        let why = refusal_of(Some(CheckpointProof { commit, ..valid.clone() }));
        assert_eq!(why, "nothing proves that its block is committed");
    }
    for (elections, why) in [
        (votes(FORGED, 1), "votes of term 1 are forged"),
        (votes(MAJORITY, 2), "nothing proves who led term 1"),
        (Vec::new(), "nothing proves who led term 1"),
    ] {
        assert_eq!(refusal_of(Some(CheckpointProof { elections, ..valid.clone() })), why);
    }
}

#[test]
fn a_server_that_does_not_sign_ignores_a_snapshots_certificate() {
    let (_, setup) = follower();
    let block = chain(&setup, &[None]).remove(0);
    let commit = commit(&setup, FORGED, block.id());
    let proof = Some(Arc::new(CheckpointProof { commit, elections: vec![], changes: vec![] }));
    let Setup { opening: ledger, membership, .. } = setup;
    let mut follower = TestServer::new(3, Rules::ALL_ON);
    follower.receive_snapshot(Checkpoint { block, ledger, membership, proof }.to_snapshot());
    assert_eq!(follower.server.applied(), Index(1));
}

#[test]
fn votes_for_a_log_need_the_signature_of_its_last_block() {
    let (_, setup) = follower();
    let votes = election(&setup, MAJORITY, 2, chain(&setup, &[None])[0].id());
    let verifier = setup.keys.unwrap().verifier;
    assert_eq!(votes.verify(&verifier, &setup.membership), Err(CertificateError::NoMaker));
}

/// The slow disk lets S1 apply block 1 while its only certificate is for block 2.
#[test]
fn no_snapshot_is_taken_at_a_block_without_its_own_certificate() {
    let (mut follower, setup) = follower();
    let blocks = chain(&setup, &[None, None]);
    follower.syncs = false;
    send(&mut follower, &blocks[..1], MessageProof::None);
    let first = follower.server.last_ticket;
    send(&mut follower, &blocks, MessageProof::Commit(commit(&setup, MAJORITY, blocks[1].id())));
    for (ticket, applied) in [(first, 1), (follower.server.last_ticket, 2)] {
        follower.server.synced(ticket, follower.now);
        assert_eq!(follower.server.applied(), Index(applied));
        assert_eq!(follower.server.compact_now(follower.now), applied == 2);
    }
}

#[test]
fn a_stored_certificate_commits_nothing_once_the_log_has_lost_a_block() {
    let (mut follower, setup) = follower();
    let blocks = chain(&setup, &[None, None]);
    let certificate = commit(&setup, MAJORITY, blocks[0].id());
    send(&mut follower, &blocks[..1], MessageProof::Commit(certificate));
    send(&mut follower, &blocks, MessageProof::None);
    let commit_on = |disk: &dyn Disk| {
        let server =
            Server::recover(setup.clone().into(), id(1), disk, stream(1, "test"), Time::ZERO);
        server.unwrap().raft().commit()
    };
    assert_eq!(commit_on(&follower.disk), Index(1));
    follower.disk.remove("block/2").unwrap();
    assert_eq!(commit_on(&follower.disk), Index::ZERO);
}
