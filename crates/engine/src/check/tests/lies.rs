//! What a lie excuses, and what it does not.

use super::trial::{signed, verdict, votes};
use crate::action::{Action, Trick};
use crate::base::{Endpoint, Membership};
use crate::chain::{Block, BlockProof};
use crate::check::Property::{self, *};
use crate::check::testing::{OPENING, Story, block, changing, server};
use crate::raft::{AppendEntriesReply, AppendOutcome, Message, Round};
use crate::server::{MessageProof, Packet};
use crate::sign::{Answer, ElectionCertificate, Signature, Signer, Text};
use crate::trace::{Envelope, EventKind, MessageId};
use std::sync::Arc;

fn lie(story: &mut Story, liar: u8, trick: Option<Trick>) {
    story.event(EventKind::Acted(Action::Lie { server: server(liar), trick }.into()));
}

fn unexcused(story: &Story) -> Vec<Property> {
    story.checkers.unexcused().map(|violation| violation.property).collect()
}

fn sign(story: &Story, signer: u8, text: &Text) -> Signature {
    Signer::new(1, Endpoint::Server(server(signer)), story.genesis.hash()).sign(text)
}

/// The block, as the first of a leader that these servers have elected on its parent.
fn opening(story: &Story, parent: &Block, block: Block, leader: u8, voters: &[u8]) -> Block {
    let (term, candidate, last) = (block.term(), server(leader), parent.id());
    let vote = Text::Vote { term, candidate, last };
    let votes = voters.iter().map(|voter| (server(*voter), sign(story, *voter, &vote))).collect();
    let election =
        Some(Arc::new(ElectionCertificate { term, candidate, last, maker: None, votes }));
    let signature = sign(story, leader, &Text::Block(block.id()));
    let (change, transfers) = (None, Vec::new());
    block.with_proof(BlockProof { leader: candidate, signature, election, change, transfers })
}

/// S1 tells S2 that it has a block.
fn answers(story: &mut Story, block: &Block) {
    let (height, hash) = (block.height(), block.hash());
    let signature = sign(story, 1, &Text::Answer(block.id()));
    let outcome = AppendOutcome::Accepted { match_index: height };
    let reply = AppendEntriesReply { term: block.term(), outcome, round: Round(1) };
    let proof = MessageProof::Answer(Answer { height, hash, signature });
    let packet = Packet::Raft(Message::AppendEntriesReply(reply), proof).into();
    let [from, to] = [1, 2].map(|id| Endpoint::Server(server(id)));
    story.event(EventKind::Sent(Envelope { message: MessageId(1), from, to, packet }));
}

fn started() -> Story {
    let mut story = signed();
    (1..=3).for_each(|id| _ = story.recovers(id, 0, &[]));
    story
}

#[test]
fn two_leaders_are_excused_only_after_a_dangerous_lie_was_told() {
    for (tricks, is_told, expected) in [
        (&[Some(Trick::VoteForAll)][..], true, &[][..]),
        (&[Some(Trick::VoteForAll)], false, &[ElectionSafety]),
        (&[Some(Trick::VoteForAll), None], true, &[ElectionSafety]),
        (&[Some(Trick::ClaimMore), Some(Trick::InventPayments)], true, &[ElectionSafety]),
        (&[Some(Trick::ForgetBlocks), Some(Trick::TwoChains)], true, &[ElectionSafety]),
    ] {
        let mut story = started();
        tricks.iter().for_each(|trick| lie(&mut story, 1, *trick));
        if is_told {
            story.votes(1, 1, 2);
        }
        story.wins(2, 1, &[1]).wins(3, 1, &[1]).breaks(&[ElectionSafety]);
        story.votes(1, 2, 2);
        assert_eq!(unexcused(&story), expected, "{tricks:?}");
    }
}

#[test]
fn no_lie_excuses_what_an_honest_server_does_by_itself() {
    let mut story = started();
    lie(&mut story, 1, Some(Trick::VoteForAll));
    story.votes(1, 1, 2).votes(1, 1, 3);
    assert_eq!(unexcused(&story), []);
    story.votes(2, 1, 2).votes(2, 1, 3);
    assert_eq!(unexcused(&story), [OneVote]);
    story.wins(3, 2, &[]);
    assert_eq!(unexcused(&story), [ElectionSafety, OneVote]);
    let first = block(&story.genesis, 2, &[]);
    story.appends(3, &[&first]).truncates(3, 1);
    assert_eq!(unexcused(&story), [ElectionSafety, LeaderAppendOnly, OneVote]);
}

/// S2 commits a block of term 2, and S3 one of term 3. S1 has voted twice in term 1.
#[test]
fn a_lie_about_something_else_explains_no_fork() {
    for has_answered in [false, true] {
        let mut story = started();
        let genesis = story.genesis.clone();
        let one = opening(&story, &genesis, block(&genesis, 2, &[]), 2, &[1, 2]);
        let other = opening(&story, &genesis, block(&genesis, 3, &[]), 3, &[1, 3]);
        lie(&mut story, 1, Some(Trick::VoteForAll));
        votes(&mut story, 1, 2);
        votes(&mut story, 1, 3);
        if has_answered {
            answers(&mut story, &one);
        }
        story.appends(2, &[&one]).applies(2, &one, OPENING);
        story.appends(3, &[&other]).applies(3, &other, OPENING);
        let why = verdict(&story).0;
        assert_eq!(why.is_none(), has_answered, "{why:?}");
        assert!(why.is_none_or(|why| why.ends_with("no lie explains that")), "{why:?}");
    }
}

#[test]
fn two_votes_explain_a_fork_in_their_own_term_only() {
    for term in [1, 2] {
        let mut story = started();
        let genesis = story.genesis.clone();
        let members = Some(Membership::of([1, 2, 3].map(server)));
        let one = opening(&story, &genesis, block(&genesis, term, &[]), 2, &[1, 2]);
        let other = changing(&genesis, term, &[], members);
        let other = opening(&story, &genesis, other, 3, &[1, 3]);
        lie(&mut story, 1, Some(Trick::VoteForAll));
        votes(&mut story, 1, 2);
        votes(&mut story, 1, 3);
        story.appends(2, &[&one]).applies(2, &one, OPENING);
        story.appends(3, &[&other]).applies(3, &other, OPENING);
        assert_eq!(verdict(&story).0.is_none(), term == 1, "{:?}", verdict(&story));
    }
}

#[test]
fn an_honest_server_must_not_accept_a_leader_without_a_quorum() {
    for (voters, is_elected) in [(&[1, 3][..], true), (&[1], false), (&[1, 4], false)] {
        let mut story = started();
        let genesis = story.genesis.clone();
        let first = opening(&story, &genesis, block(&genesis, 1, &[]), 1, voters);
        lie(&mut story, 1, Some(Trick::ClaimMore));
        let why = verdict(story.appends(2, &[&first])).0;
        assert_eq!(why.is_none(), is_elected, "{why:?}");
    }
}
