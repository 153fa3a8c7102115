//! Tests of which violations and forks a Byzantine server's lie excuses.

use super::accountability::{signed, verdict, votes};
use crate::action::{Action, Trick};
use crate::check::Property::{self, *};
use crate::check::testing::{OPENING, TestTrace, block, block_with_members, server};
use crate::trace::{Envelope, EventKind};
use raftbank_bank::base::{Endpoint, Membership, MessageId};
use raftbank_bank::chain::{Block, BlockProof};
use raftbank_bank::server::{MessageProof, Packet};
use raftbank_bank::sign::{Answer, ElectionCertificate, Signature, Signer, Text};
use raftbank_raft::{AppendEntriesReply, AppendOutcome, Message, Round};
use std::sync::Arc;

fn lie(trace: &mut TestTrace, liar: u8, trick: Option<Trick>) {
    trace.event(EventKind::Acted(Action::Lie { server: server(liar), trick }.into()));
}

fn unexcused(trace: &TestTrace) -> Vec<Property> {
    trace.checkers.unexcused().map(|violation| violation.property).collect()
}

fn sign(trace: &TestTrace, signer: u8, text: &Text) -> Signature {
    Signer::new(1, Endpoint::Server(server(signer)), trace.genesis.hash()).sign(text)
}

/// Signs `block` as the first block of `leader`, whom `voters` elected on `parent`.
fn opening(trace: &TestTrace, parent: &Block, block: Block, leader: u8, voters: &[u8]) -> Block {
    let (term, candidate, last) = (block.term(), server(leader), parent.id());
    let vote = Text::Vote { term, candidate, last };
    let votes = voters.iter().map(|voter| (server(*voter), sign(trace, *voter, &vote))).collect();
    let election =
        Some(Arc::new(ElectionCertificate { term, candidate, last, maker: None, votes }));
    let signature = sign(trace, leader, &Text::Block(block.id()));
    let (change, transfers) = (None, Vec::new());
    block.with_proof(BlockProof { leader: candidate, signature, election, change, transfers })
}

/// Sends S1's signed acknowledgement of a block to S2.
fn answers(trace: &mut TestTrace, block: &Block) {
    let (height, hash) = (block.height(), block.hash());
    let signature = sign(trace, 1, &Text::Answer(block.id()));
    let outcome = AppendOutcome::Accepted { match_index: height };
    let reply = AppendEntriesReply { term: block.term(), outcome, round: Round(1) };
    let proof = MessageProof::Answer(Answer { height, hash, signature });
    let packet = Packet::Raft(Message::AppendEntriesReply(reply), proof).into();
    let [from, to] = [1, 2].map(|id| Endpoint::Server(server(id)));
    trace.event(EventKind::Sent(Envelope { message: MessageId(1), from, to, packet }));
}

fn started() -> TestTrace {
    let mut trace = signed();
    (1..=3).for_each(|id| _ = trace.recovers(id, 0, &[]));
    trace
}

#[test]
fn two_leaders_are_excused_only_after_a_dangerous_lie_was_told() {
    for (tricks, is_sent, expected) in [
        (&[Some(Trick::VoteForAll)][..], true, &[][..]),
        (&[Some(Trick::VoteForAll)], false, &[ElectionSafety]),
        (&[Some(Trick::VoteForAll), None], true, &[ElectionSafety]),
        (&[Some(Trick::ClaimMore), Some(Trick::InventPayments)], true, &[ElectionSafety]),
        (&[Some(Trick::ForgetBlocks), Some(Trick::TwoChains)], true, &[ElectionSafety]),
    ] {
        let mut trace = started();
        tricks.iter().for_each(|trick| lie(&mut trace, 1, *trick));
        if is_sent {
            trace.votes(1, 1, 2);
        }
        trace.wins(2, 1, &[1]).wins(3, 1, &[1]).assert_violates(&[ElectionSafety]);
        trace.votes(1, 2, 2);
        assert_eq!(unexcused(&trace), expected, "{tricks:?}");
    }
}

#[test]
fn no_lie_excuses_an_honest_servers_own_violation() {
    let mut trace = started();
    lie(&mut trace, 1, Some(Trick::VoteForAll));
    trace.votes(1, 1, 2).votes(1, 1, 3);
    assert_eq!(unexcused(&trace), []);
    trace.votes(2, 1, 2).votes(2, 1, 3);
    assert_eq!(unexcused(&trace), [OneVote]);
    trace.wins(3, 2, &[]);
    assert_eq!(unexcused(&trace), [ElectionSafety, OneVote]);
    let first = block(&trace.genesis, 2, &[]);
    trace.appends(3, &[&first]).truncates(3, 1);
    assert_eq!(unexcused(&trace), [ElectionSafety, LeaderAppendOnly, OneVote]);
}

/// S2 commits a block of term 2, and S3 one of term 3. S1 has voted twice in term 1.
#[test]
fn a_lie_about_something_else_explains_no_fork() {
    for has_answered in [false, true] {
        let mut trace = started();
        let genesis = trace.genesis.clone();
        let one = opening(&trace, &genesis, block(&genesis, 2, &[]), 2, &[1, 2]);
        let other = opening(&trace, &genesis, block(&genesis, 3, &[]), 3, &[1, 3]);
        lie(&mut trace, 1, Some(Trick::VoteForAll));
        votes(&mut trace, 1, 2);
        votes(&mut trace, 1, 3);
        if has_answered {
            answers(&mut trace, &one);
        }
        trace.appends(2, &[&one]).applies(2, &one, OPENING);
        trace.appends(3, &[&other]).applies(3, &other, OPENING);
        let why = verdict(&trace).0;
        assert_eq!(why.is_none(), has_answered, "{why:?}");
        assert!(why.is_none_or(|why| why.ends_with("no lie explains that")), "{why:?}");
    }
}

#[test]
fn two_votes_explain_a_fork_in_their_own_term_only() {
    for term in [1, 2] {
        let mut trace = started();
        let genesis = trace.genesis.clone();
        let members = Some(Membership::of([1, 2, 3].map(server)));
        let one = opening(&trace, &genesis, block(&genesis, term, &[]), 2, &[1, 2]);
        let other = block_with_members(&genesis, term, &[], members);
        let other = opening(&trace, &genesis, other, 3, &[1, 3]);
        lie(&mut trace, 1, Some(Trick::VoteForAll));
        votes(&mut trace, 1, 2);
        votes(&mut trace, 1, 3);
        trace.appends(2, &[&one]).applies(2, &one, OPENING);
        trace.appends(3, &[&other]).applies(3, &other, OPENING);
        assert_eq!(verdict(&trace).0.is_none(), term == 1, "{:?}", verdict(&trace));
    }
}

#[test]
fn an_honest_server_must_not_accept_a_leader_without_a_quorum() {
    for (voters, is_elected) in [(&[1, 3][..], true), (&[1], false), (&[1, 4], false)] {
        let mut trace = started();
        let genesis = trace.genesis.clone();
        let first = opening(&trace, &genesis, block(&genesis, 1, &[]), 1, voters);
        lie(&mut trace, 1, Some(Trick::ClaimMore));
        let why = verdict(trace.appends(2, &[&first])).0;
        assert_eq!(why.is_none(), is_elected, "{why:?}");
    }
}
