//! Checks two of Raft's safety properties (paper, figure 3): Election Safety, that a term has at
//! most one leader, and Leader Append-Only, that a leader never removes blocks from its log.
//!
//! The votes are counted again here, from the messages that have reached each candidate. A server
//! that takes office without a quorum is therefore caught, even if it has no rival.

use super::Property::{ElectionSafety, LeaderAppendOnly};
use super::replica::{Replica, is_quorum};
use super::violations::Violations;
use crate::trace::Envelope;
use raftbank_bank::base::{Endpoint, Index, Map, ServerId, Set, Term};
use raftbank_bank::server::Packet;
use raftbank_raft::Message;

/// Number of past leaders kept, which bounds memory in long runs. An older term could recur only if
/// a server forgot thousands of elections.
const MAX_KEPT: usize = 4096;

/// The leaders of recent terms, and the votes of current elections.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Elections {
    leaders: Map<Term, ServerId>,
    /// For each candidate: the term in which it last received a vote, and the voters.
    votes: Map<ServerId, (Term, Set<ServerId>)>,
    /// For each candidate: the latest term in which it requested votes, and its last log position.
    requests: Map<ServerId, (Term, (Term, Index))>,
}

impl Elections {
    /// Records a vote request, if the message is one.
    pub(super) fn record_request(&mut self, envelope: &Envelope) {
        if let (Endpoint::Server(candidate), Packet::Raft(Message::RequestVote(request), _)) =
            (envelope.from, &*envelope.packet)
            && !request.pre_vote
        {
            let end = (request.last_log.term, request.last_log.index);
            self.requests.insert(candidate, (request.term, end));
        }
    }

    /// Returns the last log position in a candidate's vote request, if `term` is its latest.
    pub(super) fn log_end(&self, candidate: ServerId, term: Term) -> Option<(Term, Index)> {
        self.requests.get(&candidate).filter(|(of, _)| *of == term).map(|(_, end)| *end)
    }

    /// Records a vote that has reached its candidate. Only votes of the candidate's present term
    /// count. That need not be its highest: a repair can set a server back to the cluster's term.
    pub(super) fn voted(&mut self, voter: ServerId, term: Term, candidate: &Replica) {
        if term != candidate.term {
            return;
        }
        let (counted_term, voters) = self.votes.entry(candidate.id).or_default();
        if term != *counted_term {
            *counted_term = term;
            *voters = Set::new();
        }
        voters.insert(voter);
    }

    /// Checks that a new leader has the votes of a quorum of its membership, and that this term had
    /// no leader before. Even the same server must not win twice, because it could then mine
    /// different blocks in one term.
    pub(super) fn won(&mut self, violations: &mut Violations, winner: &Replica) {
        let Replica { id, term, log, .. } = winner;
        let previous = self.leaders.get(term).copied();
        let votes = self.votes.get(id).filter(|(of, _)| of == term);
        let voted = |voter| voter == *id || votes.is_some_and(|(_, them)| them.contains(&voter));
        let is_elected = is_quorum(log.membership(), voted);
        let holds = previous.is_none() && is_elected;
        // A liar's votes can elect a second server, but only if they actually arrive.
        let is_excusable = is_elected && previous != Some(*id);
        violations.check_with_excuse(ElectionSafety, holds, is_excusable, || match previous {
            Some(previous) if previous != *id => {
                format!("{id} was elected in term {term}, which {previous} had won already")
            }
            Some(_) => format!("{id} was elected twice in term {term}"),
            None => {
                let members = log.membership();
                format!("{id} leads term {term} without the votes of a quorum of {members}")
            }
        });
        self.leaders.entry(*term).or_insert(*id);
        if self.leaders.len() > MAX_KEPT {
            self.leaders.pop_first();
        }
    }
}

/// Counts a leader's append as a passed check.
pub(super) fn appended(violations: &mut Violations, replica: &Replica) {
    if replica.leads() {
        violations.check(LeaderAppendOnly, true, String::new);
    }
}

/// Checks that a server whose log is replaced by a snapshot is not a leader.
pub(super) fn replaced(violations: &mut Violations, replica: &Replica) {
    let Replica { id, term, .. } = replica;
    if replica.leads() {
        violations.check(LeaderAppendOnly, false, || {
            format!("{id} leads term {term}, and replaced its log with a snapshot")
        });
    }
}

/// Checks that a server that truncates its log is not a leader.
pub(super) fn truncated(violations: &mut Violations, replica: &Replica, from: Index) {
    let Replica { id, term, .. } = replica;
    violations.check(LeaderAppendOnly, !replica.leads(), || {
        format!("{id} leads term {term}, and truncated its log at block {from}")
    });
}
