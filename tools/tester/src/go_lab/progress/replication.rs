//! Explains how far the last leader got with its entries.
//!
//! The leader may neglect a follower, be refused by it again and again, or never commit what a
//! majority has. Each observation comes with advice on where to look in the student's code. The
//! evidence is the recorded RPCs of a `Period`: the end of a failed test, after its last fault.

use super::{DEADLOCK, Period, REPEATED};
use crate::go_lab::Statement;
use crate::go_lab::message::Kind;
use crate::go_lab::recording::{Call, EventId};
use crate::go_lab::rules::Numbering;
use crate::protocol::Node;
use raftbank_text::count;
use std::collections::BTreeMap;

const BACK_UP: &str = "Lower nextIndex after a refusal. Check how the leader computes PrevLogIndex \
    and PrevLogTerm, and how the follower tests them.";
const BACK_UP_FASTER: &str = "Back up by a whole term after a refusal, and try again at once.";
const STEP_DOWN: &str = "Step down when a reply has a higher term.";
const AFTER_SNAPSHOT: &str = "Raise nextIndex and matchIndex when InstallSnapshot returns.";
const ADVANCE_COMMIT: &str = "Set matchIndex when a request is accepted, count the leader itself, \
    and send commitIndex as LeaderCommit.";
const NOT_RECORDED: &str = "If the test waited for a leader or a command, check what is not recorded: \
    the results of Start and GetState, the followers' commitIndex, and what is sent on applyCh.";

impl Period<'_> {
    /// Describes the term of `latest`, which is the last append of the highest term.
    pub(super) fn replication(&self, latest: &Call) -> Vec<Statement> {
        let (leader, term) = (latest.from, latest.request.term);
        let is_own = |call: &&Call| {
            call.from == leader && call.request.term == term && !call.request.is_vote()
        };
        let calls: Vec<&Call> = self.all_calls().filter(is_own).collect();
        let name = format!("{leader}, the leader of term {term},");
        let followers = self.connected.iter().filter(|node| **node != leader);
        let mut observations: Vec<_> =
            followers.filter_map(|node| self.follower(&name, *node, &calls)).collect();
        let is_unexplained = observations.is_empty();
        observations.extend(self.commit(&name, &calls, is_unexplained));
        observations
    }

    /// Reports a follower that the leader neglects, or that does not catch up. `leader` begins the
    /// sentence, and `calls` are the leader's requests in its term, other than vote requests.
    fn follower(&self, leader: &str, follower: Node, calls: &[&Call]) -> Option<Statement> {
        // The leader may have stopped sending to this follower. The calls are read newest first.
        let own = calls.iter().rev().filter(|call| call.to == follower);
        let last_sent = own.clone().next().map(|call| call.sent);
        let silent_since = last_sent.unwrap_or(calls[0].sent).max(self.start);
        if self.is_long_ago(silent_since) {
            let time = self.since(silent_since);
            let text = format!("{leader} sent {follower} nothing in the last {time}.");
            let next = Some(DEADLOCK);
            return Some(self.recording.statement("leader-silent", text, next, last_sent));
        }

        // It may be sending one snapshot after another.
        let answered = own.filter(|call| call.sent > self.start && call.returned.is_some());
        let snapshots =
            answered.clone().take_while(|call| matches!(call.request.kind, Kind::Snapshot(_)));
        let snapshots: Vec<_> = snapshots.filter_map(|call| call.returned).collect();
        if let [last, _, .., first] = snapshots[..]
            && self.is_long_ago(first)
        {
            let text = format!("{leader} sent {follower} {} snapshots in a row.", snapshots.len());
            let next = Some(AFTER_SNAPSHOT);
            return Some(self.recording.statement("snapshots-repeated", text, next, [first, last]));
        }

        // Or the follower has refused at least the last three appends. The advice depends on
        // whether the leader is still backing up, which shows in a previous index that falls during
        // the later half of them.
        let refused =
            answered.filter(|call| call.request.is_append()).take_while(|call| call.is_refused());
        let refused: Vec<_> = refused.collect();
        let [last, _, .., first] = refused[..] else { return None };
        let [from, to] =
            [first.request.append()?, last.request.append()?].map(|append| append.previous.index);
        let (course, next) = if last.reply.as_ref()?.term > last.request.term {
            ("The last reply has a higher term".to_owned(), STEP_DOWN)
        } else {
            let is_moving = to < refused[refused.len() / 2].request.append()?.previous.index;
            let course = format!("The previous index was {from} in the first and {to} in the last");
            (course, if is_moving { BACK_UP_FASTER } else { BACK_UP })
        };
        let text =
            format!("{leader} got {} refusals in a row from {follower}. {course}.", refused.len());
        let events = [first.answered?, last.answered?];
        Some(self.recording.statement("appends-refused", text, Some(next), events))
    }

    /// Reports a leader that fails to commit what a majority has, or else how far it got.
    /// `is_unexplained` says that no follower's trouble accounts for the failed test.
    fn commit(&self, leader: &str, calls: &[&Call], is_unexplained: bool) -> Option<Statement> {
        // Students number their entries from 0 or from 1, and `Numbering` has learnt which.
        let numbering = Numbering::of(self.recording);
        let appends = calls.iter().filter_map(|call| Some((call, call.request.append()?)));
        let is_opaque =
            |call: &&Call| matches!(call.request.kind, Kind::OpaqueAppend { has_payload: true });
        let lacks_commit = appends.clone().any(|(_, append)| append.commit.is_none());
        let requests = count(calls.len(), "request");
        if calls.iter().any(is_opaque) || lacks_commit {
            let text = format!("{leader} sent {requests}. Cannot tell what it committed.");
            return Some(self.recording.statement("last-leader", text, None, [calls.last()?.sent]));
        }
        let committed = appends.clone().filter_map(|(_, append)| numbering.committed(append)).max();
        let announced = committed
            .map_or("no commit".to_owned(), |index| format!("commits up to entry {index}"));
        // Each follower's first acknowledgement of an uncommitted entry of the leader's term.
        let mut acknowledgements = BTreeMap::<Node, (EventId, i64)>::new();
        for (call, append) in appends.clone().filter(|(_, append)| !append.entries.is_empty()) {
            let last = append.last();
            let counts = last.term == call.request.term && Some(last.index) > committed;
            if counts
                && call.is_accepted()
                && let Some(returned) = call.returned
            {
                acknowledgements.entry(call.to).or_insert((returned, last.index));
            }
        }

        // The commit has stalled if a majority had acknowledged, and the leader has since sent
        // several rounds of requests without announcing it.
        let mut quorum: Vec<_> = acknowledgements.into_values().collect();
        quorum.sort_unstable();
        let last_sent = calls.last()?.sent;
        if let Some(quorum @ [.., (complete, _)]) = quorum.get(..self.recording.majority() - 1) {
            let later = calls.iter().filter(|call| call.sent > *complete).count();
            if later >= REPEATED * usize::from(self.recording.node_count) {
                let index = quorum.iter().map(|(_, index)| index).min()?;
                let text = format!(
                    "{leader} had a majority for entry {index} of its own term, but announced \
                     {announced} in {}.",
                    count(later, "later request")
                );
                let events = quorum.iter().map(|(event, _)| *event).chain([last_sent]);
                let next = Some(ADVANCE_COMMIT);
                return Some(self.recording.statement("commit-stalled", text, next, events));
            }
        }

        // Nothing is visibly wrong, so describe the end of the leader's log.
        let end = appends.map(|(_, append)| append.last()).max_by_key(|last| last.index);
        let end = end.filter(|last| last.index > numbering.empty);
        let log = end.map_or("no entries".into(), |end| format!("a log up to entry {}", end.index));
        let time = self.since(calls[0].sent);
        let mut text = format!(
            "{leader} sent {requests} in the last {time}. They show {log}, and {announced}."
        );
        let earlier_terms = 1..calls[0].request.term;
        if end.is_some_and(|end| Some(end.index) > committed && earlier_terms.contains(&end.term)) {
            text += " It cannot commit the rest without an entry of its own term.";
        }
        let is_done = is_unexplained && end.map(|end| end.index) <= committed;
        let next = is_done.then_some(NOT_RECORDED);
        Some(self.recording.statement("last-leader", text, next, [last_sent]))
    }
}
