//! Derives votes and acknowledgements from replies.
//!
//! A reply is first matched with its request in the node's [`Inbox`](super::inbox::Inbox). A
//! granted vote becomes a `GRANT` line. An accepted append shows which entries the follower has,
//! and what it may commit.

use super::inbox::{Match, Pending, Request};
use super::rpc::{Append, Position, Reply};
use super::{Inference, Role, Tag};
use crate::checker::{Finding, Property};
use crate::plan::Trigger;
use crate::protocol::Node;
use crate::trace::{LineId, Source::Inferred, Trace};

impl Inference {
    /// Records a reply, and returns the fields of its line in the log.
    pub(super) fn reply(
        &mut self,
        (node, asker): (Node, Node),
        in_reply_to: Option<i64>,
        reply @ Reply { is_yes, is_vote, matched, has_other_flag, .. }: Reply,
        tag: &mut Tag,
        trace: &mut Trace,
    ) -> String {
        // Find the request. A reply that may answer anything but a vote request or an append gets
        // no line. Nor does a vote that nobody asked this node for, which may only be passed on.
        let replica = &mut self.replicas[node.index()];
        if self.marks_pre_vote_replies && in_reply_to.is_none() {
            replica.inbox.forget_pre_votes();
        }
        let request = match replica.inbox.take(asker, in_reply_to, reply) {
            Match::Basic(request) if request.is_some() || !(is_yes && is_vote) => request,
            other => {
                tag.may_be_vote = is_yes && !matches!(other, Match::Extension);
                tag.triggers.extend((is_yes && is_vote).then_some(Trigger::Vote));
                return String::new();
            }
        };

        // The request is surer evidence of the reply's kind and term than the reply's own fields.
        let is_vote = request.as_ref().map_or(is_vote, |pending| pending.request == Request::Vote);
        if is_yes && let Some(request) = &request {
            tag.term = if is_vote { tag.term.max(request.term) } else { request.term };
        }
        // A candidate that accepts an append has lost.
        let has_lost = is_yes && !is_vote && replica.role == Role::Candidate;
        if tag.term > replica.term || has_lost && tag.term == replica.term {
            replica.term = tag.term;
            replica.role = Role::Follower;
            trace.add(Inferred, format_args!("FOLLOW {node} term={}", tag.term));
        }
        tag.kind = Some(match (is_vote, is_yes) {
            (true, true) => "GRANT",
            (true, false) => "DENY",
            (false, true) => "ACK",
            (false, false) => "REJECT",
        });
        if is_vote && is_yes {
            tag.triggers.push(Trigger::Vote);
            replica.log.drop_doubtful(trace);
        }

        // A success proves that the node has the append's entries, unless it has since entered a
        // later term, reports a lower match index, or cannot have the previous entry.
        let Some(Pending { request: Request::Append(append), receiver_term, line, .. }) = request
        else {
            return String::new();
        };
        let has_moved_on = replica.term > append.term.max(receiver_term);
        // A further flag, such as `conflict`, may qualify a success. If successes differ in it,
        // their meaning is unclear, and the inferred logs cannot be trusted.
        let first_flag = &mut self.first_acknowledgement_flag;
        if is_yes && *first_flag.get_or_insert(has_other_flag) != has_other_flag {
            self.doubt_logs(|| format!("{node}'s successful reply differs from others in a flag"));
        }
        let is_partial = matched.is_some_and(|index| index < append.last_index());
        if !is_yes || has_moved_on || is_partial || !self.has_previous(node, &append, line, trace) {
            return String::new();
        }
        self.acknowledge(node, asker, &append, trace);
        if !append.entries.is_empty() {
            tag.triggers.push(Trigger::Acknowledgement);
        }
        format!(" index={}", append.last_index())
    }

    /// Checks an append that a node accepts, which arrived in `line`. Returns false if the node
    /// cannot have the previous entry.
    fn has_previous(&mut self, node: Node, append: &Append, line: LineId, trace: &Trace) -> bool {
        let (replica, Position { index, term }) = (&self.replicas[node.index()], append.previous);
        let is_initial = self.is_initial(index);
        let has_it = is_initial || replica.log.has_seen(append.previous);
        if is_initial || replica.may_have_other_entries {
            return has_it;
        }
        self.checked.insert(Property::PreviousEntry);
        if !has_it {
            self.finding.get_or_insert_with(|| Finding {
                property: Property::PreviousEntry,
                text: format!(
                    "{node} accepted an append that follows entry {index} of term {term}, which it \
                     was never sent. A follower must check that entry, for heartbeats too."
                ),
                // The reply's own line comes next.
                proof: vec![line, trace.last() + 1],
            });
        }
        has_it
    }

    /// Records that a follower has an append's entries, and commits as far as the append allows.
    fn acknowledge(&mut self, node: Node, leader: Node, append: &Append, trace: &mut Trace) {
        self.has_acknowledgement = true;
        let next = append.last_index() + 1;
        let leaders_next = self.replicas[leader.index()].log.term_at(next);
        let log = &mut self.replicas[node.index()].log;
        log.acknowledge(append, &mut self.catalog, trace);
        log.compare_with_leader(next, leaders_next);
        let commit = self.commit_index(append).map(|index| index.min(append.last_index()));
        self.commit(node, commit, trace);
    }
}
