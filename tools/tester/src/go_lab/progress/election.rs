//! Explains elections that produced no leader, or no lasting one.
//!
//! These are methods of `Period`: the end of a failed test, after its last fault. Its `connected`
//! servers are those that could reach a majority, and `calls` are the recorded RPCs between them.
//! The text constants are advice to the student.

use super::{Period, REPEATED};
use crate::go_lab::Statement;
use crate::go_lab::recording::Call;
use crate::protocol::Node;
use raftbank_logs::Span;
use raftbank_text::count;
use std::collections::BTreeMap;

/// A candidate that is silent for this long has missed any election timeout that a test allows.
const SILENCE_US: u64 = 2_000_000;

const START_ELECTIONS: &str =
    "Check that the election timer runs, and starts again after an election that fails.";
const USE_VOTES: &str = "Count each vote as it arrives, with your own, and send heartbeats at once. \
    A Call to a disconnected server can take seconds, so do not wait for all.";
const ASK_IN_PARALLEL: &str = "Send each request in its own goroutine, and hold no lock meanwhile: a \
    Call to a disconnected server can take seconds.";
const RESET_TIMER: &str = "Reset the election timer on every AppendEntries of the current leader, \
    and make the timeout several times the heartbeat interval.";

impl Period<'_> {
    /// Explains the elections after the last leader's term, unless they are too few to matter.
    pub(super) fn failed_elections(&self, leader_term: Option<u32>) -> Option<Statement> {
        // Group the vote requests into elections, by term and candidate.
        let mut elections = BTreeMap::<(u32, Node), Vec<&Call>>::new();
        let is_later_vote =
            |call: &Call| call.request.is_vote() && Some(call.request.term) > leader_term;
        for call in self.calls.iter().filter(|call| is_later_vote(call)) {
            elections.entry((call.request.term, call.from)).or_default().push(call);
        }
        let requests = || elections.values().flatten().copied();
        let Some(first) = requests().map(|call| call.sent).min() else {
            return if leader_term.is_none() { self.no_election() } else { None };
        };
        if elections.len() < REPEATED && !self.is_long_ago(first) {
            return None;
        }

        // Take the most specific explanation: a win that was not used, silence, refusals, and
        // finally a plain count of the replies.
        if let Some(won) = elections.values().find_map(|requests| self.unused_majority(requests)) {
            return Some(won);
        }
        let start = format!("Nobody acted as leader after {}", count(elections.len(), "election"));
        let requests: Vec<_> = requests().collect();
        let explanation = self.silence(&start).or_else(|| self.refusals(&start, &requests));
        explanation.or_else(|| {
            let replies = requests.iter().filter(|call| call.returned.is_some()).count();
            let sent = count(requests.len(), "vote request");
            let text = format!("{start}: {replies} of {sent} to connected servers got a reply.");
            let has_skipped =
                elections.values().all(|calls| calls.len() + 1 < self.connected.len());
            let next = has_skipped.then_some(ASK_IN_PARALLEL);
            let last = requests.last().map(|call| call.returned.unwrap_or(call.sent));
            Some(self.recording.statement("no-leader", text, next, last))
        })
    }

    /// Reports that the connected servers have stopped sending, to anyone. `start` begins the
    /// sentence.
    fn silence(&self, start: &str) -> Option<Statement> {
        let last = self.all_calls().rfind(|call| self.connected.contains(&call.from))?.sent;
        let time = Some(self.since(last)).filter(|time| time.0 >= SILENCE_US)?;
        let text = format!("{start}, and then they sent no RPC for {time}.");
        Some(self.recording.statement("no-election", text, Some(START_ELECTIONS), [last]))
    }

    /// Explains a long period in which the connected servers sent each other neither an append nor
    /// a vote request.
    fn no_election(&self) -> Option<Statement> {
        let others = self.all_calls().filter(|call| call.sent > self.start);
        let other = others.rev().find(|call| self.connected.contains(&call.from));
        let (text, next) = match other {
            None => {
                ("They sent no RPC in that time, so nobody asked for votes.", Some(START_ELECTIONS))
            }
            Some(_) if self.calls.is_empty() => {
                ("They sent RPCs only to servers that they could not reach.", Some(ASK_IN_PARALLEL))
            }
            Some(_) => {
                ("They sent each other no heartbeat and no request for a binding vote.", None)
            }
        };
        let event = other.map(|call| call.sent);
        self.is_long_ago(self.start)
            .then(|| self.recording.statement("no-election", text.to_owned(), next, event))
    }

    /// Reports an election whose candidate got a majority while it was still in that term.
    fn unused_majority(&self, requests: &[&Call]) -> Option<Statement> {
        let (candidate, term) = (requests[0].from, requests[0].request.term);
        let mut own = self.all_calls().filter(|call| call.from == candidate);

        // A vote counts if it came back before any connected server began a later term. If none
        // did, it must have come long enough ago for the candidate to act on it.
        let later = self.all_calls().filter(|call| call.request.term > term);
        let moved_on =
            later.filter(|call| self.connected.contains(&call.from)).map(|call| call.sent).min();
        let granted = requests.iter().filter(|call| call.is_accepted());
        let granted = granted.filter_map(|call| Some((call.to, call.returned?)));
        let is_in_time = |event| moved_on.map_or(self.is_long_ago(event), |limit| event < limit);
        let votes: BTreeMap<_, _> = granted.filter(|(_, event)| is_in_time(*event)).collect();
        let (number, servers) = (1 + votes.len(), self.recording.node_count);
        if number < self.recording.majority() {
            return None;
        }
        let has_led = own.any(|call| call.request.is_append() && call.request.term == term);
        let text = format!(
            "{candidate} got {number} of {servers} votes in term {term}, counting its own, but \
             sent the connected servers no heartbeat."
        );
        let next = if has_led { ASK_IN_PARALLEL } else { USE_VOTES };
        Some(self.recording.statement("votes-uncounted", text, Some(next), votes.into_values()))
    }

    /// Reports servers that repeatedly start an election against a leader that they had heard from.
    pub(super) fn unstable_leaders(&self) -> Option<Statement> {
        // A follower deposes its leader if it answered an append of one term, and then asks for
        // votes in the next.
        let mut heard = BTreeMap::new();
        let mut depositions = BTreeMap::new();
        for call in &self.calls {
            let term = call.request.term;
            if call.request.is_append()
                && let Some(answered) = call.answered
            {
                heard.insert((call.to, term), answered);
            } else if call.request.is_vote()
                && let Some(event) =
                    heard.get(&(call.from, term - 1)).filter(|heard_at| **heard_at < call.sent)
            {
                depositions.entry(term).or_insert((call.from, [*event, call.sent]));
            }
        }
        if depositions.len() < REPEATED {
            return None;
        }
        let (node, events) = depositions.values().next_back()?;
        let gap = Span(self.since(events[0]).0 - self.since(events[1]).0);
        let text = format!(
            "A follower started an election against its leader in {} terms. The last time, {node} \
             did so {gap} after it had answered that leader.",
            depositions.len()
        );
        Some(self.recording.statement("unstable-leaders", text, Some(RESET_TIMER), *events))
    }
}
