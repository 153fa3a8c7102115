//! Describes failed elections by the refusals of the requests that state the most up-to-date log.
//!
//! Other logs are refused in every healthy cluster too. No voter is blamed: a request may misstate
//! its log, and the voter's is not recorded. The evidence is the RPCs after a test's last fault.

use super::{Period, REPEATED};
use crate::go_lab::Statement;
use crate::go_lab::message::Kind;
use crate::go_lab::recording::Call;
use raftbank_text::{count, list};
use std::collections::BTreeSet;

/// A candidate's requests may be recorded this long after it has voted for itself.
const SENDING_MS: u64 = 20;

const BOTH_SIDES: &str = "Check both sides. A candidate must state the index and term of its last \
    entry. A voter must clear votedFor in a higher term, compare the last terms before the indexes \
    (section 5.4.1), and not reset its election timer when it refuses.";
const RANDOMISE: &str = "The rivals asked for votes at the same moment in several terms. Draw a new \
    random timeout for every election, from a wide range.";

impl Period<'_> {
    /// Describes the refusals that the best candidates got. `start` begins the sentence, and
    /// `requests` are the vote requests in the order of their terms.
    pub(super) fn refusals(&self, start: &str, requests: &[&Call]) -> Option<Statement> {
        // If any request states no readable log, none can be called the best, and all count.
        let stated_end = |call: &&Call| match call.request.kind {
            Kind::Vote { last, .. } => last.map(|last| (last.term, last.index)),
            _ => None,
        };
        let ends: Option<BTreeSet<_>> = requests.iter().map(stated_end).collect();
        let best = ends.and_then(|mut ends| ends.pop_last());
        let counts =
            |call: &&Call| call.is_refused() && (best.is_none() || stated_end(call) == best);
        let refused: Vec<_> = requests.iter().copied().filter(counts).collect();
        refused.first()?;

        // A server must refuse if it has voted in that term, or is in a later one. Of a request that
        // was resent only the first matters, which keeps the search short.
        let mut votes: Vec<_> = self.all_calls().filter(|call| call.request.is_vote()).collect();
        let ballot = |call: &Call| (call.request.term, call.from, call.to, call.is_accepted());
        votes.sort_by_key(|call| (ballot(call), call.arrived.filter(|_| call.is_accepted())));
        votes.dedup_by_key(|call| ballot(call));
        let is_outdated =
            |call: &Call| call.reply.as_ref().is_some_and(|reply| reply.term > call.request.term);
        let mut others = refused.clone();
        others.retain(|call| is_outdated(call) || !self.had_voted(call, &votes));
        let is_split = others.is_empty();
        others.retain(|call| !is_outdated(call));

        let text = format!(
            "{start}. {} got {}{}. In {} of those, the voter was seen to have voted already, or to \
             be in a later term.",
            list(refused.iter().map(|call| call.from).collect::<BTreeSet<_>>()),
            count(refused.len(), "refusal"),
            if best.is_some() { " of the requests that state the most up-to-date log" } else { "" },
            refused.len() - others.len(),
        );
        let (examples, next) = if others.is_empty() {
            (refused, (is_split && self.are_simultaneous(requests)).then_some(RANDOMISE))
        } else {
            (others, Some(BOTH_SIDES))
        };
        let name = if is_split { "split-votes" } else { "votes-refused" };
        let events = examples.iter().rev().take(REPEATED).filter_map(|call| call.answered);
        Some(self.recording.statement(name, text, next, events))
    }

    /// Whether a server that refused had voted in that term. `votes` are sorted by their terms.
    fn had_voted(&self, refused: &Call, votes: &[&Call]) -> bool {
        let (voter, term) = (refused.to, refused.request.term);
        let answered = refused.answered.unwrap_or(refused.sent);
        let first = votes.partition_point(|call| call.request.term < term);
        votes[first..].iter().take_while(|call| call.request.term == term).any(|call| {
            if call.from != voter {
                let is_other = call.to == voter && call.from != refused.from;
                is_other && call.is_accepted() && call.arrived < Some(answered)
            } else if refused.reply.as_ref().is_some_and(|reply| reply.term == term) {
                // The voter was a candidate itself. Its reply may have been recorded before its own
                // requests, so those count for a little longer.
                self.recording.time_ms(call.sent) <= self.recording.time_ms(answered) + SENDING_MS
            } else {
                call.sent < answered
            }
        })
    }

    /// Whether, in several terms, a second candidate began before the first one's requests could count.
    fn are_simultaneous(&self, requests: &[&Call]) -> bool {
        let is_tie = |term: &&[&Call]| {
            let sent_ms = |call: &Call| self.recording.time_ms(call.sent);
            let mut rivals = term.chunk_by(|call, next| call.from == next.from).skip(1);
            rivals.any(|rival| sent_ms(rival[0]).abs_diff(sent_ms(term[0])) <= SENDING_MS)
        };
        let terms = requests.chunk_by(|call, next| call.request.term == next.request.term);
        terms.filter(is_tie).count() >= REPEATED
    }
}
