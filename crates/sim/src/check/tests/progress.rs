//! Tests of the single-server checks, One Vote and Nothing Goes Back, in memory and on disk.

use crate::check::Property::*;
use crate::check::testing::{TestTrace, block, server};
use crate::trace::{DiskRecord, Envelope, EventKind};
use raftbank_bank::base::{Endpoint, MessageId, Term};
use raftbank_bank::server::{Fact, MessageProof, Packet};
use raftbank_raft::{Message, Position, RequestVote};

/// Sends a vote request from S1 to S2, which implies that S1 votes for itself.
fn starts_election(trace: &mut TestTrace, term: u64) -> &mut TestTrace {
    let (term, last_log) = (Term(term), Position::default());
    let request = RequestVote { term, last_log, pre_vote: false, transfer: false };
    let packet = Packet::Raft(Message::RequestVote(request), MessageProof::None).into();
    let [from, to] = [1, 2].map(|id| Endpoint::Server(server(id)));
    trace.event(EventKind::Sent(Envelope { message: MessageId(1), from, to, packet }))
}

#[test]
fn two_votes_of_one_term_violate_one_vote() {
    let mut trace = TestTrace::new();
    trace.votes(1, 1, 2).recovers(1, 1, &[]).votes(1, 1, 2);
    starts_election(&mut trace, 2).assert_clean();
    let message = trace.votes(1, 2, 3).assert_violates(&[OneVote]);
    assert_eq!(message, "S1 votes for S3 in term 2, after it voted for S1");
}

#[test]
fn a_decreasing_term_is_a_violation() {
    let mut trace = TestTrace::new();
    trace.votes(1, 3, 2).recovers(1, 2, &[]);
    let message = trace.assert_violates(&[MonotonicTermsAndIndexes]);
    assert_eq!(message, "S1 recovers in term 2, after it sent a vote in term 3");
    let mut trace = TestTrace::new();
    trace.follows(1, 4).follows(1, 3).assert_violates(&[MonotonicTermsAndIndexes]);
}

#[test]
fn a_decreasing_commit_index_is_a_violation() {
    let mut trace = TestTrace::new();
    let first = block(&trace.genesis, 1, &[]);
    let second = block(&first, 1, &[]);
    trace.leads(1, 1).appends(1, &[&first, &second]).commits(1, 2).commits(1, 2).assert_clean();
    let message =
        trace.commits(1, 1).assert_violates(&[StateMachineSafety, MonotonicTermsAndIndexes]);
    assert_eq!(message, "the commit index of S1 decreased from 2 to 1");
}

#[test]
fn a_changed_vote_or_lower_term_on_disk_is_a_violation() {
    let (term, earlier) = (Term(2), Term(1));
    let state = |term, vote: Option<u8>| DiskRecord::State {
        term,
        vote: vote.map(server),
        committed: None,
    };
    for (second, expected) in [
        (state(term, Some(2)), &[][..]),
        (state(Term(3), Some(3)), &[]),
        (state(term, Some(3)), &[OneVote]),
        (state(term, None), &[OneVote]),
        (state(earlier, None), &[MonotonicTermsAndIndexes]),
    ] {
        let mut trace = TestTrace::new();
        trace.recovers(1, 0, &[]).writes(1, &[state(term, None), state(term, Some(2)), second]);
        trace.assert_violates(expected);
    }
}

/// A server must recover the term and vote on its disk, whether or not it had sent them.
#[test]
fn a_restart_must_recover_the_stored_term_and_vote() {
    for (term, vote, expected) in [
        (2, Some(3), &[][..]),
        (2, None, &[OneVote]),
        (2, Some(1), &[OneVote]),
        (1, None, &[MonotonicTermsAndIndexes]),
    ] {
        let mut trace = TestTrace::new();
        trace.recovers(1, 0, &[]);
        trace
            .writes(
                1,
                &[DiskRecord::State { term: Term(2), vote: Some(server(3)), committed: None }],
            )
            .crashes(1);
        let (term, vote, blocks) = (Term(term), vote.map(server), [].into());
        trace
            .fact(1, Fact::Recovered { term, vote, snapshot: None, blocks })
            .assert_violates(expected);
    }
}
