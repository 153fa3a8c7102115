//! Derives Raft log lines from the messages between nodes, so that `raftbank_logs` can check Raft's
//! invariants.
//!
//! Every line must be true of any correct Raft, including one whose threads write their messages
//! out of order. So a line says only what a message proves, and a message from a term that its
//! sender has left changes nothing.

mod inbox;
mod log;
mod rpc;
#[cfg(test)]
mod tests;

use crate::checker::{Finding, Property};
use crate::plan::Trigger;
use crate::protocol::{Body, Node, excerpt};
use crate::trace::{LineId, Source::Inferred, Trace};
use inbox::{Inbox, Pending};
use log::{Catalog, NodeLog};
use rpc::{Append, Position, Reply, Shape};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The most lines of one election to keep as evidence.
const MAX_ELECTION_LINES: usize = 10;

#[derive(Debug)]
pub(crate) struct Inference {
    replicas: Vec<Replica>,
    catalog: Catalog,
    /// The votes delivered to each candidate in each term.
    votes: BTreeMap<(Node, u32), BTreeSet<Node>>,
    /// The `type` of the first vote request, and where its log ended. A second type would be a pre-vote.
    first_vote: Option<(String, i64)>,
    /// The commit index in the first append, which stands for "nothing".
    first_commit: Option<i64>,
    /// A vote request was seen to number entries as appends do.
    is_numbering_known: bool,
    latest_leader: Option<(u32, Node)>,
    /// The reason why the inferred lines are unreliable, as a clause.
    pub stopped: Option<String>,
    pub has_recognised: bool,
    /// The properties that are checked here, because the lines of a log cannot show them.
    pub checked: BTreeSet<Property>,
    pub finding: Option<Finding>,
    /// The time for which each candidate had received nothing before it timed out.
    pub election_waits_ms: Vec<u64>,
}

#[derive(Debug)]
struct Replica {
    /// The highest term in the node's messages since it last started.
    term: u32,
    role: Role,
    log: NodeLog,
    commit: Option<i64>,
    inbox: Inbox,
    timer_reset_ms: u64,
    /// An upper bound on the node's last index. It is unknown once the node has led or restarted.
    longest_log: i64,
    /// Since it became a candidate, it got a message that might be a vote in a form that is not known.
    may_have_other_votes: bool,
    /// It ever got such a message, which might as well be a snapshot.
    may_have_other_entries: bool,
    /// The lines of its last timeout, and of the votes of any term that it has received since.
    election: Vec<LineId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Role {
    Follower,
    Candidate,
    Leader,
}

/// Metadata that travels with a message.
#[derive(Clone, Debug)]
pub(crate) struct Tag {
    pub number: u64,
    msg_id: Option<i64>,
    /// The kind of its line in the log, if it is one of Raft's.
    kind: Option<&'static str>,
    term: u32,
    append: Option<Rc<Append>>,
    /// Whether it is neither a Raft message nor client traffic.
    is_unknown: bool,
    pub triggers: Vec<Trigger>,
}

impl Tag {
    pub fn is_raft(&self) -> bool {
        self.kind.is_some()
    }
}

impl Inference {
    pub fn new(node_count: u8) -> Self {
        let replica = |node| Replica {
            term: 0,
            role: Role::Follower,
            log: NodeLog::new(node),
            commit: None,
            inbox: Inbox::default(),
            timer_reset_ms: 0,
            longest_log: -1,
            may_have_other_votes: false,
            may_have_other_entries: false,
            election: Vec::new(),
        };
        Self {
            replicas: Node::first(node_count).map(replica).collect(),
            catalog: Catalog::default(),
            votes: BTreeMap::new(),
            first_vote: None,
            first_commit: None,
            is_numbering_known: false,
            latest_leader: None,
            stopped: None,
            has_recognised: false,
            checked: BTreeSet::new(),
            finding: None,
            election_waits_ms: Vec::new(),
        }
    }

    pub fn leader(&self) -> Option<Node> {
        self.latest_leader.map(|(_, node)| node)
    }

    pub fn restart(&mut self, node: Node, trace: &mut Trace) {
        let replica = &mut self.replicas[node.index()];
        (replica.term, replica.role, replica.commit) = (0, Role::Follower, None);
        (replica.timer_reset_ms, replica.longest_log) = (trace.now_ms, i64::MAX);
        replica.inbox = Inbox::default();
        replica.log.restart(trace);
    }

    /// Records that a node sends a message. `number` identifies the message within the run.
    pub fn send(&mut self, link: (Node, Node), number: u64, body: &Body, trace: &mut Trace) -> Tag {
        let (msg_id, triggers) = (body.integer("msg_id"), Vec::new());
        let mut tag =
            Tag { number, msg_id, kind: None, term: 0, append: None, is_unknown: false, triggers };
        let (from, to) = link;
        if from == to {
            return tag;
        }
        let fields = match rpc::recognise(body) {
            Shape::VoteRequest { term, last } => {
                let first =
                    self.first_vote.get_or_insert_with(|| (body.kind().to_owned(), last.index));
                if first.0 != body.kind() {
                    self.stop(|| "vote requests have two types, as with pre-votes".to_owned());
                }
                (tag.kind, tag.term) = (Some("VOTE"), term);
                tag.triggers.push(Trigger::VoteRequest);
                self.campaign(from, term, last, trace);
                format!(" last={} lastterm={}", last.index, last.term)
            }
            Shape::Append(append) => {
                self.append(from, &append, &mut tag, trace);
                let fields = format!(" index={} n={}", append.last_index(), append.entries.len());
                tag.append = Some(append);
                fields
            }
            Shape::Reply(reply) => {
                tag.term = reply.term;
                self.reply(link, body.integer("in_reply_to"), reply, &mut tag, trace)
            }
            Shape::Unknown => {
                let text = excerpt(body.raw.get());
                self.stop(|| {
                    format!("{from} sent a message whose fields are not recognised: {text}")
                });
                return tag;
            }
            Shape::Other => {
                let is_client_traffic = ["read", "write", "cas", "error"]
                    .contains(&body.kind().trim_end_matches("_ok"));
                return Tag { is_unknown: !is_client_traffic, ..tag };
            }
        };
        self.has_recognised = true;
        let (kind, term) = (tag.kind.unwrap_or_default(), tag.term);
        trace.add(
            Inferred,
            format_args!("{kind} {from} -> {to} term={term}{fields} packet={number}"),
        );
        tag
    }

    pub fn deliver(&mut self, (from, to): (Node, Node), tag: &Tag, trace: &mut Trace) {
        let replica = &mut self.replicas[to.index()];
        replica.may_have_other_votes |= tag.is_unknown;
        replica.may_have_other_entries |= tag.is_unknown;
        let Tag { kind: Some(kind), term, number, msg_id, .. } = *tag else { return };
        let line =
            trace.add(Inferred, format_args!("{kind} {to} <- {from} term={term} packet={number}"));
        if kind == "GRANT" {
            self.votes.entry((to, term)).or_default().insert(from);
            replica.election.extend((replica.election.len() < MAX_ELECTION_LINES).then_some(line));
        }
        tag.append.iter().for_each(|append| replica.log.see(append));
        if let Some(append) = tag.append.as_ref().filter(|_| term >= replica.term) {
            replica.log.receive(append);
            replica.longest_log = replica.longest_log.max(append.last_index());
            replica.timer_reset_ms = trace.now_ms;
        }
        if kind == "VOTE" || kind == "APPEND" {
            let (append, receiver_term) = (tag.append.clone(), replica.term);
            replica.inbox.push(Pending { from, msg_id, term, append, receiver_term, line });
        }
    }

    fn stop(&mut self, reason: impl FnOnce() -> String) {
        self.stopped.get_or_insert_with(reason);
    }

    fn campaign(&mut self, node: Node, term: u32, last: Position, trace: &mut Trace) {
        let replica = &self.replicas[node.index()];
        if term <= replica.term {
            return;
        }
        let is_comparable =
            |end: &Position| (end.index, end.term) == (replica.longest_log, last.term);
        let known = replica.log.certain_end().filter(is_comparable);
        if let Some(known) = known.filter(|_| !self.is_numbering_known) {
            self.is_numbering_known = true;
            if known.index.abs_diff(last.index) == 1 {
                self.stop(|| {
                    let (stated, known) = (last.index, known.index);
                    format!(
                        "{node}'s vote request ends its log at {stated}, its appends at {known}"
                    )
                });
            }
        }
        let replica = &mut self.replicas[node.index()];
        (replica.term, replica.role, replica.may_have_other_votes) = (term, Role::Candidate, false);
        let waited_since = std::mem::replace(&mut replica.timer_reset_ms, trace.now_ms);
        // An unknown message may have reset its timer.
        self.election_waits_ms
            .extend(self.stopped.is_none().then_some(trace.now_ms - waited_since));
        replica.election = vec![trace.add(Inferred, format_args!("TIMEOUT {node} term={term}"))];
        replica.log.end_at(last, &mut self.catalog, trace);
    }

    fn append(&mut self, node: Node, append: &Append, tag: &mut Tag, trace: &mut Trace) {
        let (replica, term) = (&self.replicas[node.index()], append.term);
        (tag.kind, tag.term) = (Some("APPEND"), term);
        if term < replica.term {
            return;
        }
        if (term, Role::Leader) != (replica.term, replica.role) {
            tag.triggers.push(Trigger::NewLeader);
            self.lead(node, term, trace);
        }
        self.replicas[node.index()].log.send(append, &mut self.catalog, trace);
        if !append.entries.is_empty() {
            tag.triggers.push(Trigger::Entries);
        }
        self.first_commit = self.first_commit.or(append.commit);
        let (commit, log) = (self.commit_index(append), &self.replicas[node.index()].log);
        if let Some(index) = commit.filter(|it| !log.has(*it) && log.has(it - 1)) {
            self.stop(|| {
                format!("{node}'s commit index is {index}, one beyond the end of its log")
            });
        }
        if self.commit(node, commit, trace) {
            tag.triggers.push(Trigger::Commit);
        }
    }

    fn lead(&mut self, node: Node, term: u32, trace: &mut Trace) {
        let node_count = self.replicas.len();
        let replica = &mut self.replicas[node.index()];
        replica.log.drop_doubtful(trace);
        (replica.term, replica.role, replica.longest_log) = (term, Role::Leader, i64::MAX);
        let line = trace.add(Inferred, format_args!("LEAD {node} term={term}"));
        self.latest_leader = self.latest_leader.max(Some((term, node)));
        let votes = 1 + self.votes.get(&(node, term)).map_or(0, BTreeSet::len);
        // Without any election, the first leader is simply given.
        if self.first_vote.is_none() || replica.may_have_other_votes {
            return;
        }
        self.checked.insert(Property::MajorityElects);
        if votes * 2 <= node_count {
            self.finding.get_or_insert_with(|| Finding {
                property: Property::MajorityElects,
                text: format!(
                    "{node} led term {term} with {votes} of {node_count} votes, which is not a majority."
                ),
                proof: [&replica.election[..], &[line]].concat(),
            });
        }
    }

    /// Returns the commit index of an append. Some implementations send a count of committed
    /// entries while numbering entries from 0.
    fn commit_index(&self, append: &Append) -> Option<i64> {
        let first = self.catalog.first_index();
        let is_count = first.zip(self.first_commit).is_some_and(|(index, none)| index <= none);
        append.commit.map(|commit| commit - i64::from(is_count))
    }

    /// True if the node's commit index rose.
    fn commit(&mut self, node: Node, index: Option<i64>, trace: &mut Trace) -> bool {
        let replica = &mut self.replicas[node.index()];
        let Some(index) = index.filter(|it| Some(*it) > replica.commit && replica.log.has(*it))
        else {
            return false;
        };
        replica.commit = Some(index);
        trace.add(Inferred, format_args!("COMMIT {node} index={index}"));
        true
    }

    /// Returns the fields of the reply's line.
    fn reply(
        &mut self,
        (node, asker): (Node, Node),
        in_reply_to: Option<i64>,
        reply @ Reply { is_yes, is_vote, matched, .. }: Reply,
        tag: &mut Tag,
        trace: &mut Trace,
    ) -> String {
        let replica = &mut self.replicas[node.index()];
        let request = replica.inbox.take(asker, in_reply_to, reply);
        let is_vote = request.as_ref().map_or(is_vote, |it| it.append.is_none());
        if let Some(request) = request.as_ref().filter(|_| is_yes) {
            tag.term = if is_vote { tag.term.max(request.term) } else { request.term };
        }
        // A candidate that accepts an append has lost.
        let has_lost = is_yes && !is_vote && replica.role == Role::Candidate;
        if tag.term > replica.term || has_lost && tag.term == replica.term {
            (replica.term, replica.role) = (tag.term, Role::Follower);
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
            replica.timer_reset_ms = trace.now_ms;
            replica.log.drop_doubtful(trace);
        }
        let Some(Pending { append: Some(append), receiver_term, line, .. }) = request else {
            return String::new();
        };
        let has_moved_on = replica.term > append.term.max(receiver_term);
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
        // All logs may begin with the same entries.
        let is_initial = self.first_vote.as_ref().is_none_or(|(_, end)| index <= *end);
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

    fn acknowledge(&mut self, node: Node, leader: Node, append: &Append, trace: &mut Trace) {
        let next = append.last_index() + 1;
        let leaders_next = self.replicas[leader.index()].log.term_at(next);
        let log = &mut self.replicas[node.index()].log;
        log.acknowledge(append, &mut self.catalog, trace);
        log.compare_with_leader(next, leaders_next);
        let commit = self.commit_index(append).map(|it| it.min(append.last_index()));
        self.commit(node, commit, trace);
    }
}
