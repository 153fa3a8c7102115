use crate::action::{Action, Trick};
use crate::base::{Endpoint, Term};
use crate::check::testing::{Story, block, paid, server};
use crate::raft::{Message, RequestVoteReply};
use crate::server::{MessageProof, Packet};
use crate::sign::{Keyring, Signer, Text, Verifier};
use crate::trace::{Envelope, EventKind, MessageId};

/// Three servers that sign.
pub(super) fn signed() -> Story {
    let mut story = Story::new();
    let verifier = Verifier::new(Keyring::new(1), story.genesis.hash());
    story.checkers = story.checkers.clone().with_trial(Some(verifier));
    story
}

fn lets_lie(story: &mut Story, liar: u8) {
    let action = Action::Lie { server: server(liar), trick: Some(Trick::VoteForAll) };
    story.event(EventKind::Acted(action.into()));
}

/// A server votes for another in term 1, and signs that.
pub(super) fn votes(story: &mut Story, voter: u8, candidate: u8) {
    let (term, last, genesis) = (Term(1), story.genesis.id(), story.genesis.hash());
    let [from, to] = [voter, candidate].map(|id| Endpoint::Server(server(id)));
    let text = Text::Vote { term, candidate: server(candidate), last };
    let proof = MessageProof::Vote(last, Signer::new(1, from, genesis).sign(&text));
    let reply = RequestVoteReply { term, granted: true, pre_vote: false };
    let packet = Packet::Raft(Message::RequestVoteReply(reply), proof).into();
    story.event(EventKind::Sent(Envelope { message: MessageId(1), from, to, packet }));
}

/// What is wrong, and how many lies are proved.
pub(super) fn verdict(story: &Story) -> (Option<&str>, usize) {
    let trial = story.checkers.trial().expect("servers sign");
    (trial.broken(), trial.lies().count())
}

#[test]
fn two_votes_convict_a_liar_and_must_not_come_from_anybody_else() {
    for lies in [true, false] {
        let mut story = signed();
        if lies {
            lets_lie(&mut story, 1);
        }
        votes(&mut story, 1, 2);
        votes(&mut story, 1, 2);
        assert_eq!(verdict(&story), (None, 0));
        votes(&mut story, 1, 3);
        let (broken, proved) = verdict(&story);
        assert_eq!(proved, 1);
        match broken {
            Some(why) => assert!(!lies && why.contains("S1 is honest, yet S1 lied"), "{why}"),
            None => assert!(lies, "an honest server was convicted"),
        }
    }
}

#[test]
fn honest_servers_apply_only_payments_that_are_signed() {
    let mut story = signed();
    let unsigned = block(&story.genesis, 1, &[paid(1, 1, 2, 30)]);
    lets_lie(&mut story, 1);
    story.applies(1, &unsigned, [70, 130, 100]);
    assert_eq!(verdict(&story), (None, 0));
    story.applies(2, &unsigned, [70, 130, 100]);
    let why = verdict(&story).0.expect("it must not be");
    assert!(why.contains("S2 applies block 1") && why.ends_with("Alice #1 is not signed"), "{why}");
}

#[test]
fn a_lie_must_explain_blocks_that_contradict_each_other() {
    for lies in [true, false] {
        let mut story = signed();
        let [one, other] = [1, 2].map(|term| block(&story.genesis, term, &[]));
        lets_lie(&mut story, 1);
        if lies {
            votes(&mut story, 1, 2);
            votes(&mut story, 1, 3);
        }
        story.applies(2, &one, [100; 3]).applies(2, &one, [100; 3]);
        assert_eq!(verdict(&story).0, None);
        story.applies(3, &other, [100; 3]);
        match verdict(&story).0 {
            Some(why) => assert!(!lies && why.contains("S2 and S3 have committed"), "{why}"),
            None => assert!(lies, "nobody is proved to lie"),
        }
    }
}
