//! Tests of the accountability check: convictions, unsigned payments and unexplained forks.

use crate::action::{Action, Trick};
use crate::check::testing::{TestTrace, block, paid, server};
use crate::trace::{Envelope, EventKind};
use raftbank_bank::base::{Endpoint, MessageId, Term};
use raftbank_bank::server::{MessageProof, Packet};
use raftbank_bank::sign::{Keyring, Signer, Text, Verifier};
use raftbank_raft::{Message, RequestVoteReply};

/// Starts a trace of three servers with the accountability check enabled.
pub(super) fn signed() -> TestTrace {
    let mut trace = TestTrace::new();
    let verifier = Verifier::new(Keyring::new(1), trace.genesis.hash());
    trace.checkers = trace.checkers.clone().with_accountability(Some(verifier));
    trace
}

fn make_liar(trace: &mut TestTrace, liar: u8) {
    let action = Action::Lie { server: server(liar), trick: Some(Trick::VoteForAll) };
    trace.event(EventKind::Acted(action.into()));
}

/// Sends a signed vote of term 1.
pub(super) fn votes(trace: &mut TestTrace, voter: u8, candidate: u8) {
    let (term, last, genesis) = (Term(1), trace.genesis.id(), trace.genesis.hash());
    let [from, to] = [voter, candidate].map(|id| Endpoint::Server(server(id)));
    let text = Text::Vote { term, candidate: server(candidate), last };
    let proof = MessageProof::Vote(last, Signer::new(1, from, genesis).sign(&text));
    let reply = RequestVoteReply { term, granted: true, pre_vote: false };
    let packet = Packet::Raft(Message::RequestVoteReply(reply), proof).into();
    trace.event(EventKind::Sent(Envelope { message: MessageId(1), from, to, packet }));
}

/// Returns the accountability violation, if any, and the number of proven lies.
pub(super) fn verdict(trace: &TestTrace) -> (Option<&str>, usize) {
    let accountability = trace.checkers.accountability().expect("servers sign");
    (accountability.broken(), accountability.lies().count())
}

#[test]
fn a_double_vote_convicts_and_is_a_violation_for_an_honest_server() {
    for lies in [true, false] {
        let mut trace = signed();
        if lies {
            make_liar(&mut trace, 1);
        }
        votes(&mut trace, 1, 2);
        votes(&mut trace, 1, 2);
        assert_eq!(verdict(&trace), (None, 0));
        votes(&mut trace, 1, 3);
        let (broken, proved) = verdict(&trace);
        assert_eq!(proved, 1);
        match broken {
            Some(why) => assert!(!lies && why.contains("S1 is honest, yet S1 lied"), "{why}"),
            None => assert!(lies, "an honest server was convicted"),
        }
    }
}

#[test]
fn honest_servers_apply_only_payments_that_are_signed() {
    let mut trace = signed();
    let unsigned = block(&trace.genesis, 1, &[paid(1, 1, 2, 30)]);
    make_liar(&mut trace, 1);
    trace.applies(1, &unsigned, [70, 130, 100]);
    assert_eq!(verdict(&trace), (None, 0));
    trace.applies(2, &unsigned, [70, 130, 100]);
    let why = verdict(&trace).0.expect("a violation");
    assert!(why.contains("S2 applies block 1") && why.ends_with("Alice #1 is not signed"), "{why}");
}

#[test]
fn a_lie_must_explain_blocks_that_contradict_each_other() {
    for lies in [true, false] {
        let mut trace = signed();
        let [one, other] = [1, 2].map(|term| block(&trace.genesis, term, &[]));
        make_liar(&mut trace, 1);
        if lies {
            votes(&mut trace, 1, 2);
            votes(&mut trace, 1, 3);
        }
        trace.applies(2, &one, [100; 3]).applies(2, &one, [100; 3]);
        assert_eq!(verdict(&trace).0, None);
        trace.applies(3, &other, [100; 3]);
        match verdict(&trace).0 {
            Some(why) => assert!(!lies && why.contains("S2 and S3 have committed"), "{why}"),
            None => assert!(lies, "no server is proven to have lied"),
        }
    }
}
