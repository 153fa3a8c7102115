//! Checks the invariants of a single server: One Vote, Nothing Goes Back and Ordered Heights.
//!
//! A server votes at most once in a term, its term and indexes never decrease, and its snapshot,
//! applied, commit and last indexes stay in that order. Each function compares a new report with
//! the [`Replica`], the checkers' copy of that server.
//!
//! Only a server's own lies [excuse](super) what it does with its votes.

use super::Property::{MonotonicTermsAndIndexes, OneVote, OrderedHeights};
use super::replica::Replica;
use super::violations::Violations;
use crate::trace::Envelope;
use raftbank_bank::base::{Endpoint, Index, ServerId, Term};
use raftbank_bank::server::Packet;
use raftbank_raft::{Message, RequestVote, RequestVoteReply};

/// Returns the voter, term and candidate of the vote in a message, if any. A vote request implies
/// the candidate's vote for itself.
pub(super) fn sent_vote(envelope: &Envelope) -> Option<(ServerId, Term, ServerId)> {
    let (Endpoint::Server(from), Endpoint::Server(to)) = (envelope.from, envelope.to) else {
        return None;
    };
    let Packet::Raft(message, _) = &*envelope.packet else { return None };
    // All fields are named, so that a new kind of non-binding vote cannot be overlooked here.
    match message {
        Message::RequestVote(RequestVote { term, pre_vote: false, last_log: _, transfer: _ }) => {
            Some((from, *term, from))
        }
        Message::RequestVoteReply(RequestVoteReply { term, granted: true, pre_vote: false }) => {
            Some((from, *term, to))
        }
        _ => None,
    }
}

/// Checks a vote as it is sent. A vote that was never sent may be lost in a crash.
pub(super) fn voted(
    violations: &mut Violations,
    replica: &mut Replica,
    term: Term,
    candidate: ServerId,
) {
    let sent = replica.sent_vote.filter(|(sent_in, _)| *sent_in == term);
    let holds = sent.is_none_or(|(_, previous)| previous == candidate);
    violations.check_with_excuse(OneVote, holds, replica.has_lied, || {
        let (id, previous) = (replica.id, sent.map_or(candidate, |(_, previous)| previous));
        format!("{id} votes for {candidate} in term {term}, after it voted for {previous}")
    });
    if replica.sent_vote.is_none_or(|(sent_in, _)| sent_in < term) {
        replica.sent_vote = Some((term, candidate));
    }
}

/// Checks that a server does not restart in a term before its last sent vote. Its commit index may
/// be lost in a crash.
pub(super) fn recovered(violations: &mut Violations, replica: &Replica, term: Term) {
    let Replica { id, .. } = replica;
    let sent = replica.sent_vote.map_or(Term(0), |(term, _)| term);
    violations.check_with_excuse(MonotonicTermsAndIndexes, term >= sent, replica.has_lied, || {
        format!("{id} recovers in term {term}, after it sent a vote in term {sent}")
    });
}

/// Checks that a server's term does not decrease.
pub(super) fn entered(violations: &mut Violations, replica: &Replica, term: Term) {
    violations.check(MonotonicTermsAndIndexes, term >= replica.term, || {
        format!("{} goes back from term {} to {term}", replica.id, replica.term)
    });
}

/// Checks that a server's snapshot index does not decrease.
pub(super) fn began_after(violations: &mut Violations, replica: &Replica, base: Index) {
    let previous = replica.log.base();
    violations.check(MonotonicTermsAndIndexes, base >= previous, || {
        format!("the snapshot of {} goes back from index {previous} to {base}", replica.id)
    });
}

/// Checks that a running server's commit index does not decrease.
pub(super) fn committed(violations: &mut Violations, replica: &Replica, height: Index) {
    violations.check(MonotonicTermsAndIndexes, height >= replica.committed, || {
        let Replica { id, committed, .. } = replica;
        format!("the commit index of {id} decreased from {committed} to {height}")
    });
}

/// Checks that snapshot ≤ applied ≤ committed ≤ last index.
pub(super) fn heights(violations: &mut Violations, replica: &Replica) {
    let Replica { id, log, committed, applied, .. } = replica;
    let (base, last) = (log.base(), log.last());
    let ordered = base <= *applied && applied <= committed && *committed <= last;
    violations.check(OrderedHeights, ordered, || {
        format!(
            "{id} has snapshot index {base}, applied index {applied}, commit index {committed} \
             and last index {last}"
        )
    });
}
