//! Tests that a signing server, S1, ignores messages without a valid signature or certificate.

use crate::bank::{Request, Transaction};
use crate::base::{ClientId, Rule, Rules, Span};
use crate::chain::testing::mine;
use crate::chain::{BlockProof, Candidate};
use crate::disk::MemoryDisk;
use crate::server::testing::{TestServer, id, setup, transfer};
use crate::server::*;
use crate::sign::{Answer, BlockId, CommitCertificate, ElectionCertificate, Signature, Text};
use raftbank_raft::{AppendEntries, AppendEntriesReply, AppendOutcome, Message, Position};
use raftbank_raft::{RequestVote, RequestVoteReply, Round};

pub(super) const SIGNED: Rules = Rules::ALL_ON.with(Rule::Signatures);

pub(super) fn sign(setup: &Setup, server: u8, text: &Text) -> Signature {
    let keys = setup.keys.as_ref().expect("servers sign");
    keys.signer(Endpoint::Server(id(server))).sign(text)
}

/// Builds signed blocks of term 1, one for each optional membership. Their leader is S2, elected
/// with S3's vote.
pub(super) fn chain(setup: &Setup, members: &[Option<Membership>]) -> Vec<Block> {
    let last = setup.genesis.id();
    let vote = Text::Vote { term: Term(1), candidate: id(2), last };
    let votes = [2, 3].map(|voter| (id(voter), sign(setup, voter, &vote))).into();
    let election =
        ElectionCertificate { term: Term(1), candidate: id(2), last, maker: None, votes };
    let mut parent = setup.genesis.clone();
    let mut election = Some(Arc::new(election));
    let mut next = |members: &Option<Membership>| {
        let candidate = Candidate::build(&parent, Term(1), 4, &setup.opening, []);
        let block = mine(candidate.with_membership(members.clone()));
        let signature = sign(setup, 2, &Text::Block(block.id()));
        let election = election.take();
        let transfers = Vec::new();
        let proof = BlockProof { leader: id(2), signature, election, change: None, transfers };
        parent = block.with_proof(proof);
        parent.clone()
    };
    members.iter().map(&mut next).collect()
}

/// Sends S1 these blocks from S2, starting at index 1.
pub(super) fn send(follower: &mut TestServer, blocks: &[Block], proof: MessageProof) {
    let append = AppendEntries {
        term: Term(1),
        prev_log: Position::default(),
        entries: blocks.to_vec(),
        leader_commit: Index(blocks.len() as u64),
        round: Round(1),
    };
    follower.receive_signed(2, Message::AppendEntries(append), proof);
}

/// Builds a commit certificate in which these servers acknowledge `block`.
fn certificate(setup: &Setup, servers: &[u8], block: BlockId) -> MessageProof {
    let answer = |server: &u8| {
        let signature = sign(setup, *server, &Text::Answer(block));
        (id(*server), Answer { height: block.height, hash: block.hash, signature })
    };
    let answers = servers.iter().map(answer).collect();
    MessageProof::Commit(Arc::new(CommitCertificate { term: block.term, answers }))
}

/// Counts the votes that S1 has granted.
fn votes(voter: &TestServer) -> usize {
    let is_vote = |packet: &Packet| match packet {
        Packet::Raft(Message::RequestVoteReply(reply), _) => reply.granted,
        _ => false,
    };
    voter.sends.iter().filter(|(_, packet)| is_vote(packet)).count()
}

#[test]
fn a_vote_needs_the_candidates_signature_on_one_last_block() {
    let mut voter = TestServer::new(3, SIGNED);
    let setup = voter.server.setup().clone();
    let genesis = setup.genesis.id();
    let higher = BlockId { term: Term(1), height: Index(1), ..genesis };
    // A candidate claims one last block in its request, and may sign another.
    let mut ask = |from: u8, term: u64, claims: BlockId, signs: BlockId, signer: u8| {
        let (term, candidate) = (Term(term), id(from));
        let last_log = Position { term: claims.term, index: claims.height };
        let request = RequestVote { term, last_log, pre_vote: false, transfer: false };
        let signature = sign(&setup, signer, &Text::Vote { term, candidate, last: signs });
        let proof = MessageProof::Vote(signs, signature);
        voter.receive_signed(from, Message::RequestVote(request), proof);
        votes(&voter)
    };
    assert_eq!(ask(3, 2, higher, genesis, 3), 0, "it signs a shorter log than it claims");
    assert_eq!(ask(3, 2, genesis, genesis, 2), 0, "another server has signed");
    assert_eq!(ask(3, 2, genesis, genesis, 3), 1);
    assert_eq!(ask(3, 2, genesis, genesis, 3), 2, "the first vote may have been lost");
    assert_eq!(ask(2, 2, higher, higher, 2), 2, "the vote is spent");
    assert_eq!(ask(3, 1, higher, higher, 3), 2, "that term is over");
    assert_eq!(ask(3, 2, higher, higher, 3), 2, "that would be a second vote in one term");
    assert_eq!(ask(3, 3, higher, higher, 3), 3);
}

#[test]
fn an_unsigned_vote_request_is_ignored() {
    let mut voter = TestServer::new(3, SIGNED);
    let last_log = Position::default();
    let request = RequestVote { term: Term(1), last_log, pre_vote: false, transfer: false };
    voter.receive(3, Message::RequestVote(request));
    assert_eq!((voter.server.raft().term(), votes(&voter)), (Term(0), 0));
}

#[test]
fn a_vote_or_acknowledgement_counts_only_with_its_senders_signature_on_the_right_block() {
    let mut server = TestServer::new(3, SIGNED.without(Rule::PreVote));
    server.run(Span::ms(300));
    let setup = server.server.setup().clone();
    let term = server.server.raft().term();
    let genesis = setup.genesis.id();

    let vote = |signer, last| {
        let signature = sign(&setup, signer, &Text::Vote { term, candidate: id(1), last });
        MessageProof::Vote(last, signature)
    };
    let other = BlockId { hash: Hash::ZERO, ..genesis };
    let proofs = [MessageProof::None, vote(3, genesis), vote(2, other), vote(2, genesis)];
    let is_elected = proofs.map(|proof| {
        let reply = RequestVoteReply { term, granted: true, pre_vote: false };
        server.receive_signed(2, Message::RequestVoteReply(reply), proof);
        server.server.raft().role() == Role::Leader
    });
    assert_eq!(is_elected, [false, false, false, true]);

    // The leader mines two blocks, and S2 claims to have one of them.
    server.run(Span::ms(40));
    let first = server.server.tip().id();
    server.server.mine_empty(server.now);
    server.run(Span::ms(40));
    let second = server.server.tip().id();
    let answer = |signer, block: BlockId| {
        let signature = sign(&setup, signer, &Text::Answer(block));
        MessageProof::Answer(Answer { height: block.height, hash: block.hash, signature })
    };
    for (claimed, proof, applied) in [
        (first, MessageProof::None, 0),
        (first, answer(3, first), 0),
        (first, answer(2, BlockId { hash: Hash::ZERO, ..first }), 0),
        (first, answer(2, second), 0),
        (second, answer(2, first), 0),
        (first, answer(2, first), 1),
    ] {
        let outcome = AppendOutcome::Accepted { match_index: claimed.height };
        let reply = AppendEntriesReply { term, outcome, round: Round(1) };
        server.receive_signed(2, Message::AppendEntriesReply(reply), proof.clone());
        assert_eq!(server.server.applied(), Index(applied), "{proof:?}");
    }

    // A leader commits only by its own count, so it keeps no certificate that it is sent.
    send(&mut server, &[], certificate(&setup, &[2, 3], second));
    let kept = server.server.excerpt().and_then(|chain| chain.commit).expect("it has committed");
    assert_eq!(kept.answers[&id(2)].height, first.height);
}

#[test]
fn a_transfer_needs_its_payers_signature_on_that_amount() {
    let mut alone = TestServer::new(1, SIGNED);
    alone.run(Span::secs(1));
    let keys = alone.server.setup().keys.clone().expect("servers sign");
    let signed = |client, amount| {
        let text = Transaction::from_request(&transfer(1, amount)).expect("a transfer").text();
        Some(keys.signer(Endpoint::Client(ClientId::new(client).expect("a client"))).sign(&text))
    };
    let replies = [None, signed(2, 5), signed(1, 6), signed(1, 5)].map(|signature| {
        alone.request(Request { signature, ..transfer(1, 5) });
        alone.run(Span::ms(100));
        alone.verdicts().len()
    });
    assert_eq!(replies, [0, 0, 0, 1]);
}

#[test]
fn an_unsigned_block_on_a_disk_is_refused() {
    let setup = setup(3, SIGNED);
    let block = mine(Candidate::build(&setup.genesis, Term(1), 4, &setup.opening, []));
    let disk = MemoryDisk::from_image(disk_image(Term(1), &[block]));
    assert_eq!(excerpt_of_disk(&setup, &disk).unwrap_err().key, "block/1");
}

#[test]
fn leader_commit_is_ignored_without_a_certificate() {
    let mut follower = TestServer::new(3, SIGNED);
    let setup = follower.server.setup().clone();
    let blocks = chain(&setup, &[None]);
    let last = blocks[0].id();
    let mut applied = |proof| {
        send(&mut follower, &blocks, proof);
        assert_eq!(follower.server.raft().last_index(), Index(1), "the block itself is fine");
        follower.server.applied()
    };
    assert_eq!(applied(MessageProof::None), Index(0));
    assert_eq!(applied(certificate(&setup, &[2], last)), Index(0), "one is no majority");
    let other = BlockId { hash: setup.genesis.hash(), ..last };
    assert_eq!(applied(certificate(&setup, &[2, 3], other)), Index(0), "that is another block");
    assert_eq!(applied(certificate(&setup, &[2, 3], last)), Index(1));
}

#[test]
fn a_second_membership_change_needs_proof_of_the_first() {
    let [old, new] = [3, 4].map(|count| Membership::of(ServerId::first(count)));
    let joint = old.joint_with(&new);
    let mut follower = TestServer::new(3, SIGNED);
    let setup = follower.server.setup().clone();
    let blocks = chain(&setup, &[Some(joint), Some(new)]);
    send(&mut follower, &blocks, MessageProof::None);
    let refused = |fact: &Fact| match fact {
        Fact::BlockRefused { height, why, .. } => Some((*height, why.clone())),
        _ => None,
    };
    let (height, why) = follower.facts.iter().find_map(refused).expect("the second is refused");
    assert_eq!(height, Index(2));
    assert_eq!(why, "nothing proves that the change of members before it is committed");
}
