//! Handles the messages beyond the paper's Figure 2: pre-votes, snapshots and unknown ones.
//!
//! None of them proves anything. They are followed so that their replies are not taken for votes or
//! acknowledgements, and so that the entries which a snapshot replaces are not relied on.
//! `Inference` derives Raft log lines from the messages between nodes, and notes in a `Tag` what it
//! needs to know when a message arrives.

use super::inbox::{Pending, Request};
use super::rpc::{Position, PreVote, Shape, Unknown};
use super::{Inference, Role, Tag};
use crate::protocol::{Body, Node, excerpt};
use crate::trace::{Source::Inferred, Trace};

impl Inference {
    /// Tells vote requests from other messages with the same fields, by their `type`.
    ///
    /// If a candidate of the first election gets support and then sends a second type, the first
    /// type was a pre-vote.
    pub(super) fn classify_vote_request(
        &mut self,
        (node, number): (Node, u64),
        kind: &str,
        (term, last): (u32, Position),
        trace: &mut Trace,
    ) -> Shape {
        if self.pre_vote_type.as_ref().is_some_and(|(known, _)| known == kind) {
            return Shape::PreVote(PreVote::Request(Some(term)));
        }
        let (first, _) = self.first_vote.get_or_insert_with(|| (kind.to_owned(), last.index));
        if first == kind {
            return Shape::VoteRequest { term, last };
        }
        // This is a second type. Unless it follows a supported first round before any leader, its
        // meaning is unknown.
        let replica = &self.replicas[node.index()];
        let has_support = replica.may_have_other_votes
            || self.votes.keys().any(|(candidate, _)| *candidate == node);
        if !has_support || !self.leaders.is_empty() || self.pre_vote_type.is_some() {
            let term = Some(term);
            return Shape::Unknown(Unknown { term, may_change_log: true, names_snapshot: false });
        }

        // The first type was a pre-vote's, so withdraw all that was inferred from it.
        self.pre_vote_type = Some((std::mem::replace(first, kind.to_owned()), number));
        trace.retract(&["TIMEOUT", "VOTE", "GRANT", "DENY", "FOLLOW", "LOST"]);
        self.votes.clear();
        for replica in &mut self.replicas {
            replica.term = 0;
            replica.role = Role::Follower;
            replica.election.clear();
            replica.received.clear();
            replica.inbox.turn_votes_into_pre_votes();
        }
        Shape::VoteRequest { term, last }
    }

    pub(super) fn pre_vote(
        &mut self,
        (from, to): (Node, Node),
        pre_vote: PreVote,
        tag: &mut Tag,
        trace: &mut Trace,
    ) {
        match pre_vote {
            PreVote::Request(term) => {
                tag.term = term.unwrap_or(u32::MAX);
                tag.request = Some(Request::PreVote);
                let line =
                    trace.add(Inferred, format_args!("NOTE {from} asks {to} for a pre-vote"));
                self.last_pre_vote = Some(line);
            }
            PreVote::Reply(is_granted) => {
                // Granted pre-votes are marked, so any other grant is a vote.
                self.marks_pre_vote_replies |= is_granted == Some(true);
                if let Some(is_granted) = is_granted {
                    let verb = if is_granted { "grants" } else { "denies" };
                    trace.add(Inferred, format_args!("NOTE {from} {verb} {to} a pre-vote"));
                }
            }
        }
    }

    pub(super) fn snapshot(
        &mut self,
        link @ (from, to): (Node, Node),
        body: &Body,
        last: Position,
        tag: &mut Tag,
        trace: &mut Trace,
    ) {
        // A reply may repeat the snapshot's position and so look like a snapshot. It gets no line.
        if !self.answers_extension(link, body, |snapshot| snapshot.term == tag.term) {
            tag.request = Some(Request::Snapshot(last));
            let Position { index, term } = last;
            let snapshot = format!("a snapshot up to entry {index} of term {term}");
            trace.add(Inferred, format_args!("NOTE {from} sends {to} {snapshot}"));
        }
    }

    pub(super) fn receive_snapshot(&mut self, (from, to): (Node, Node), last: Position) {
        let leaders_next = self.replicas[from.index()].log.term_at(last.index + 1);
        let replica = &mut self.replicas[to.index()];
        replica.log.receive_snapshot(last, &self.catalog);
        replica.log.compare_with_leader(last.index + 1, leaders_next);
        replica.longest_log = replica.longest_log.max(last.index);
    }

    /// Records a message that has a term but is not recognised. It may be a vote, and if it has
    /// room for entries, the inferred logs become unreliable.
    pub(super) fn unknown(
        &mut self,
        link: (Node, Node),
        body: &Body,
        shape: Unknown,
        tag: &mut Tag,
    ) {
        if self.answers_extension(link, body, |_| shape.names_snapshot) {
            return;
        }
        tag.term = shape.term.unwrap_or(u32::MAX);
        tag.request = Some(Request::Unknown);
        tag.may_be_vote = true;
        tag.may_have_entries = shape.may_change_log;
        let reason = || {
            let text = excerpt(body.raw.get());
            format!("{} sent a message whose fields are not recognised: {text}", link.0)
        };
        self.first_unknown.get_or_insert_with(reason);
        if shape.may_change_log {
            self.doubt_logs(reason);
        }
    }

    /// Removes the pre-vote or snapshot that this message answers, and returns whether there is
    /// one. A message without `in_reply_to` is taken to answer a pending snapshot for which `fits`
    /// holds.
    fn answers_extension(
        &mut self,
        (from, to): (Node, Node),
        body: &Body,
        fits: impl Fn(&Pending) -> bool,
    ) -> bool {
        let in_reply_to = body.integer("in_reply_to");
        let is_answered = |pending: &Pending| match (&pending.request, in_reply_to) {
            (Request::PreVote | Request::Snapshot(_), Some(_)) => pending.msg_id == in_reply_to,
            (Request::Snapshot(_), None) => fits(pending),
            _ => false,
        };
        let inbox = &mut self.replicas[from.index()].inbox;
        inbox.remove(|pending| pending.from == to && is_answered(pending)).is_some()
    }
}
