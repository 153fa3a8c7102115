//! Derives Raft log lines from the messages between nodes, so that `raftbank_logs` can check Raft's
//! invariants.
//!
//! Every line must be true of any correct Raft, including one whose threads write their messages
//! out of order. So a line says only what a message proves, and a message from a term that its
//! sender has left changes nothing.
//!
//! [`Inference::send`] and [`Inference::deliver`] see each message, and add lines such as `LEAD` or
//! `STORE` to the run's trace. Where messages are not understood well enough, the inferred logs are
//! *doubted*: the lines about them are withdrawn at the end, and only elections are checked.

mod extensions;
mod inbox;
mod log;
mod replies;
pub(crate) mod rpc;
#[cfg(test)]
mod tests;

use crate::checker::{Finding, Property};
use crate::plan::Trigger;
use crate::protocol::{Body, Node};
use crate::trace::{LineId, Source::Inferred, Trace};
use inbox::{Inbox, Pending, Request};
use log::{Catalog, NodeLog};
use rpc::{Append, Position, Shape};
use std::collections::{BTreeMap, BTreeSet};

/// The most lines of one election to keep as evidence.
const MAX_ELECTION_LINES: usize = 10;

#[derive(Debug, Default)]
pub(crate) struct Inference {
    replicas: Vec<Replica>,
    /// The entries that any node has shown.
    catalog: Catalog,
    /// The votes delivered to each candidate in each term.
    votes: BTreeMap<(Node, u32), BTreeSet<Node>>,
    /// The `type` of the first vote request, and where its log ended.
    first_vote: Option<(String, i64)>,
    /// A `type` that turned out to be a pre-vote's, and the number of the message that showed it.
    pre_vote_type: Option<(String, u64)>,
    /// A granted pre-vote was marked as one, so a reply without that mark answers no pre-vote.
    marks_pre_vote_replies: bool,
    /// A reply was matched with the append that it acknowledges.
    has_acknowledgement: bool,
    /// The commit index in the first append, which stands for "nothing".
    first_commit: Option<i64>,
    /// A vote request was seen to number entries as appends do.
    is_numbering_known: bool,
    /// The index with which the first append says that it follows no entry.
    first_empty_append: Option<i64>,
    /// A vote request has named an entry.
    has_vote_with_entries: bool,
    /// Whether the first acknowledgement has a second flag that is true.
    first_acknowledgement_flag: Option<bool>,
    /// The leaders, by term and node.
    pub leaders: BTreeMap<(u32, Node), Leadership>,
    /// The highest term with a candidate, and the line of its timeout.
    pub last_election: Option<(u32, LineId)>,
    pub last_pre_vote: Option<LineId>,
    /// The reason why the inferred logs are unreliable, as a clause. Elections are unaffected.
    pub log_doubt: Option<String>,
    /// A clause that quotes the first unknown message with a term.
    pub first_unknown: Option<String>,
    /// Whether any message was recognised as one of Raft's.
    pub has_recognised: bool,
    /// The properties that are checked here, because the lines of a log cannot show them.
    pub checked: BTreeSet<Property>,
    pub finding: Option<Finding>,
}

#[derive(Debug)]
pub(crate) struct Leadership {
    pub line: LineId,
    pub last_append_ms: u64,
}

/// One node's state, as far as the messages have shown it.
#[derive(Debug)]
struct Replica {
    /// The highest term in the node's messages since it last started.
    term: u32,
    role: Role,
    log: NodeLog,
    commit: Option<i64>,
    inbox: Inbox,
    /// The headings of the requests that it has received since it last started.
    received: BTreeSet<String>,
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
#[derive(Clone, Debug, Default)]
pub(crate) struct Tag {
    pub number: u64,
    msg_id: Option<i64>,
    /// The kind of its line in the log, if it is one of Raft's.
    kind: Option<&'static str>,
    /// `u32::MAX` for a request whose term cannot be read.
    term: u32,
    request: Option<Request>,
    /// The fields that a relayed request keeps, such as its term and the author that it names.
    heading: Option<String>,
    may_be_vote: bool,
    may_have_entries: bool,
    /// Whether it has the fields of a message of Figure 2, all of which may arrive twice.
    pub may_repeat: bool,
    /// The kinds of line that this message counts as, for the faults that wait for one.
    pub triggers: Vec<Trigger>,
}

impl Tag {
    pub(crate) fn is_raft(&self) -> bool {
        self.kind.is_some()
    }

    pub(crate) fn is_campaign(&self) -> bool {
        matches!(self.request, Some(Request::Vote | Request::PreVote))
    }

    pub(crate) fn term(&self) -> Option<u32> {
        Some(self.term).filter(|term| (1..u32::MAX).contains(term))
    }
}

impl Inference {
    pub(crate) fn new(node_count: u8) -> Self {
        let replica = |node| Replica {
            term: 0,
            role: Role::Follower,
            log: NodeLog::new(node),
            commit: None,
            inbox: Inbox::default(),
            received: BTreeSet::new(),
            longest_log: -1,
            may_have_other_votes: false,
            may_have_other_entries: false,
            election: Vec::new(),
        };
        Self { replicas: Node::first(node_count).map(replica).collect(), ..Self::default() }
    }

    pub(crate) fn leader(&self) -> Option<Node> {
        self.leaders.last_key_value().map(|((_, node), _)| *node)
    }

    /// Counts the leaders that followed another node. `None` if no leader was seen.
    pub(crate) fn leader_changes(&self) -> Option<usize> {
        let nodes = self.leaders.keys().map(|(_, node)| node);
        let changes = nodes.clone().zip(nodes.skip(1)).filter(|(old, new)| old != new);
        self.leader().map(|_| changes.count())
    }

    /// Ends the run, and retracts all that rests on unreliable logs.
    pub(crate) fn finish(&mut self, trace: &mut Trace) {
        // If no acknowledgement was recognised, the unknown messages may be the acknowledgements,
        // and the followers' logs are then unknown.
        if !self.has_acknowledgement {
            self.doubt_logs_if_unknown();
        }
        if self.has_vote_with_entries && !self.is_numbering_confirmed() {
            self.doubt_logs(|| {
                "nothing shows that vote requests and appends number entries alike".into()
            });
        }
        if self.log_doubt.is_some() {
            trace.retract(&["STORE", "TRUNCATE", "COMMIT"]);
            self.checked.remove(&Property::PreviousEntry);
            self.finding.take_if(|finding| finding.property == Property::PreviousEntry);
        }
    }

    pub(crate) fn restart(&mut self, node: Node, trace: &mut Trace) {
        let replica = &mut self.replicas[node.index()];
        replica.term = 0;
        replica.role = Role::Follower;
        replica.commit = None;
        replica.longest_log = i64::MAX;
        replica.inbox = Inbox::default();
        replica.received.clear();
        replica.log.restart(trace);
    }

    /// Records that a node sends a message. `number` identifies the message within the run.
    pub(crate) fn send(
        &mut self,
        link: (Node, Node),
        number: u64,
        body: &Body,
        trace: &mut Trace,
    ) -> Tag {
        let mut tag = Tag { number, msg_id: body.integer("msg_id"), ..Tag::default() };
        let (from, to) = link;
        if from == to {
            return tag;
        }

        // Recognise the message. What looks like a vote request may be a pre-vote, and any
        // request may only be passed on. Then neither it nor its reply proves anything.
        let mut shape = rpc::recognise(body);
        tag.may_repeat =
            matches!(shape, Shape::VoteRequest { .. } | Shape::Append(_) | Shape::Reply(_));
        if let Shape::VoteRequest { term, last } = shape {
            tag.triggers.push(Trigger::VoteRequest);
            shape = self.classify_vote_request((from, number), body.kind(), (term, last), trace);
        }
        if self.may_be_relayed(from, &shape, body, &mut tag) {
            if let Shape::Append(_) = shape {
                self.doubt_logs(|| format!("{from} may have passed on another node's append"));
            }
            return Tag { request: Some(Request::Unknown), ..tag };
        }
        self.has_recognised |= !matches!(shape, Shape::Unknown(_) | Shape::Other);

        // Update what is known about the sender, which may write lines such as `LEAD` or `STORE`.
        let mut fields = String::new();
        match shape {
            Shape::VoteRequest { term, last } => {
                tag.kind = Some("VOTE");
                tag.term = term;
                tag.request = Some(Request::Vote);
                self.campaign(from, term, last, trace);
                // A log's line cannot say that a last entry has no term.
                if last.term > 0 || self.is_initial(last.index) {
                    fields = format!(" last={} lastterm={}", last.index, last.term);
                } else {
                    self.doubt_logs(|| format!("{from} stated a last entry with a term below 1"));
                }
            }
            Shape::Append(append) => {
                self.append(from, &append, &mut tag, trace);
                fields = format!(" index={} n={}", append.last_index(), append.entries.len());
                tag.request = Some(Request::Append(append));
            }
            Shape::Reply(reply) => {
                tag.term = reply.term;
                fields = self.reply(link, body.integer("in_reply_to"), reply, &mut tag, trace);
            }
            Shape::PreVote(pre_vote) => self.pre_vote(link, pre_vote, &mut tag, trace),
            Shape::Snapshot { term, last } => {
                tag.term = term;
                self.snapshot(link, body, last, &mut tag, trace);
            }
            Shape::Unknown(unknown) => self.unknown(link, body, unknown, &mut tag),
            Shape::Other => {
                // A message without a term may be a vote or carry entries in some other form,
                // unless it is a client's request or answer that is passed on.
                let is_client_traffic = ["read", "write", "cas", "error"]
                    .contains(&body.kind().trim_end_matches("_ok"));
                tag.may_be_vote = !is_client_traffic;
                tag.may_have_entries = !is_client_traffic;
            }
        }

        // The message's own line follows the lines that it implies.
        if let Tag { kind: Some(kind), term, .. } = tag {
            let fields = format_args!("term={term}{fields} packet={number}");
            trace.add(Inferred, format_args!("{kind} {from} -> {to} {fields}"));
        }
        tag
    }

    /// Records that a message arrives, and keeps a request until the receiver answers it.
    pub(crate) fn deliver(
        &mut self,
        link @ (from, to): (Node, Node),
        tag: &Tag,
        trace: &mut Trace,
    ) {
        let replica = &mut self.replicas[to.index()];
        replica.received.extend(tag.heading.clone());
        replica.may_have_other_votes |= tag.may_be_vote;
        replica.may_have_other_entries |= tag.may_have_entries;

        // A message that was sent while pre-votes were taken for votes gets no line.
        let Tag { kind, term, number, msg_id, .. } = *tag;
        let is_retracted = self.pre_vote_type.as_ref().is_some_and(|(_, since)| number < *since);
        let kind = if is_retracted { None } else { kind };
        let line = kind.map_or(0, |kind| {
            trace.add(Inferred, format_args!("{kind} {to} <- {from} term={term} packet={number}"))
        });
        if kind == Some("GRANT") {
            self.votes.entry((to, term)).or_default().insert(from);
            replica.election.extend((replica.election.len() < MAX_ELECTION_LINES).then_some(line));
        }

        // An append or a snapshot may change the receiver's log, even if no reply follows.
        let Some(mut request) = tag.request.clone() else { return };
        let receiver_term = replica.term;
        match &request {
            Request::Vote if is_retracted => request = Request::PreVote,
            Request::Append(append) => {
                replica.log.see(append);
                if term >= receiver_term {
                    replica.log.receive(append);
                    replica.longest_log = replica.longest_log.max(append.last_index());
                }
            }
            Request::Snapshot(last) if term >= receiver_term => self.receive_snapshot(link, *last),
            _ => {}
        }
        let pending = Pending { from, msg_id, term, request, receiver_term, line };
        self.replicas[to.index()].inbox.push(pending);
    }

    /// Marks the inferred logs as unreliable. The first reason is kept.
    pub(crate) fn doubt_logs(&mut self, reason: impl FnOnce() -> String) {
        self.log_doubt.get_or_insert_with(reason);
    }

    fn doubt_logs_if_unknown(&mut self) {
        self.log_doubt = self.log_doubt.take().or_else(|| self.first_unknown.clone());
    }

    /// Whether a request may be another node's, because its sender has received one with the same
    /// heading, or it names another author. Notes the term and the heading in the tag.
    fn may_be_relayed(&self, node: Node, shape: &Shape, body: &Body, tag: &mut Tag) -> bool {
        let (role, term, last) = match shape {
            Shape::VoteRequest { term, last } => ("candidate", *term, Some(last)),
            Shape::Append(append) => ("leader", append.term, None),
            _ => return false,
        };
        let replica = &self.replicas[node.index()];
        let author = rpc::named_author(body, role);
        let named = author.and_then(|name| Node::parse(name.trim_matches('"')));
        tag.term = term;
        let heading = tag.heading.insert(format!("{term} {author:?} {last:?}"));

        // A candidate that names another leader may only have forgotten to update that field.
        let has_campaigned = replica.term == term && replica.role != Role::Follower;
        let has_won = self.tally(node, term) * 2 > self.replicas.len();
        let is_own = if last.is_some() { has_campaigned && author.is_none() } else { has_won };
        let names_other = !has_campaigned && named.is_some_and(|named| named != node);
        !is_own && (names_other || replica.received.contains(heading))
    }

    /// Counts the votes that have reached a candidate, with its own.
    fn tally(&self, node: Node, term: u32) -> usize {
        1 + self.votes.get(&(node, term)).map_or(0, BTreeSet::len)
    }

    /// Whether an index is among the built-in entries with which all logs may begin, and which
    /// nobody sends. The first vote request shows where those end.
    fn is_initial(&self, index: i64) -> bool {
        self.first_vote.as_ref().is_none_or(|(_, end)| index <= *end)
    }

    /// Whether vote requests were seen to number entries as appends do, or at least an empty log.
    fn is_numbering_confirmed(&self) -> bool {
        let first_vote = self.first_vote.as_ref().map(|(_, end)| *end);
        self.is_numbering_known || first_vote.is_some() && first_vote == self.first_empty_append
    }

    /// Records a vote request. The first one of a term shows a timeout, and where the log ends.
    fn campaign(&mut self, node: Node, term: u32, last: Position, trace: &mut Trace) {
        self.has_vote_with_entries |= last.term > 0;
        let replica = &self.replicas[node.index()];
        if term <= replica.term {
            return;
        }

        // If appends have shown exactly where this log ends, compare that with the request. A
        // difference of one means that the two kinds of message number entries differently.
        let is_comparable =
            |end: &Position| (end.index, end.term) == (replica.longest_log, last.term);
        if !self.is_numbering_known
            && let Some(Position { index: known, .. }) =
                replica.log.certain_end().filter(is_comparable)
        {
            self.is_numbering_known = true;
            let stated = last.index;
            if known.abs_diff(stated) == 1 {
                self.doubt_logs(|| {
                    format!(
                        "{node}'s vote request ends its log at {stated}, its appends at {known}"
                    )
                });
            }
        }

        // The stated end is trusted only if the log is empty, or the numbering is confirmed.
        let is_readable = last.term == 0 || self.is_numbering_confirmed();
        let replica = &mut self.replicas[node.index()];
        replica.term = term;
        replica.role = Role::Candidate;
        replica.may_have_other_votes = false;
        let line = trace.add(Inferred, format_args!("TIMEOUT {node} term={term}"));
        replica.election = vec![line];
        self.last_election = self.last_election.max(Some((term, line)));
        if is_readable {
            replica.log.end_at(last, &mut self.catalog, trace);
        } else {
            replica.log.drop_doubtful(trace);
        }
    }

    /// Records an append, which shows that its sender leads, has these entries, and has committed
    /// up to its commit index.
    fn append(&mut self, node: Node, append: &Append, tag: &mut Tag, trace: &mut Trace) {
        let (replica, term) = (&self.replicas[node.index()], append.term);
        tag.kind = Some("APPEND");
        tag.term = term;
        if term < replica.term {
            return;
        }
        if (term, Role::Leader) != (replica.term, replica.role) {
            tag.triggers.push(Trigger::NewLeader);
            self.lead(node, term, trace);
        }
        self.leaders
            .entry((term, node))
            .and_modify(|leadership| leadership.last_append_ms = trace.now_ms);
        self.replicas[node.index()].log.send(append, &mut self.catalog, trace);
        if !append.entries.is_empty() {
            tag.triggers.push(Trigger::Entries);
        }

        // The first appends show how this implementation numbers an empty log and an empty commit.
        if append.previous.term == 0 {
            self.first_empty_append.get_or_insert(append.previous.index);
        }
        self.first_commit = self.first_commit.or(append.commit);
        let (commit, log) = (self.commit_index(append), &self.replicas[node.index()].log);
        if let Some(index) = commit.filter(|index| !log.has(*index) && log.has(index - 1)) {
            self.doubt_logs(|| {
                format!("{node}'s commit index is {index}, one beyond the end of its log")
            });
        }
        if self.commit(node, commit, trace) {
            tag.triggers.push(Trigger::Commit);
        }
    }

    /// Records a new leader, and checks that a majority's votes had reached it.
    fn lead(&mut self, node: Node, term: u32, trace: &mut Trace) {
        let node_count = self.replicas.len();
        let votes = self.tally(node, term);
        // No vote request of this term was seen from the node. An unknown message may have been
        // that request, and would have told where its log ends.
        if self.replicas[node.index()].term < term {
            self.doubt_logs_if_unknown();
        }
        let replica = &mut self.replicas[node.index()];
        replica.log.drop_doubtful(trace);
        replica.term = term;
        replica.role = Role::Leader;
        replica.longest_log = i64::MAX;
        let line = trace.add(Inferred, format_args!("LEAD {node} term={term}"));
        self.leaders.insert((term, node), Leadership { line, last_append_ms: trace.now_ms });
        // The votes cannot be counted if no vote request was ever seen, as with a leader that is
        // fixed from the start, or if an unrecognised message may have been a vote.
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
        // If the commit index that means "nothing" is also the index of an entry, it must be a
        // count.
        let is_count = first.zip(self.first_commit).is_some_and(|(index, none)| index <= none);
        append.commit.map(|commit| commit - i64::from(is_count))
    }

    /// Raises the node's commit index to an entry that it is known to have. Returns true if it
    /// rose.
    fn commit(&mut self, node: Node, index: Option<i64>, trace: &mut Trace) -> bool {
        let replica = &mut self.replicas[node.index()];
        let is_new = |index: &i64| Some(*index) > replica.commit && replica.log.has(*index);
        let Some(index) = index.filter(is_new) else { return false };
        replica.commit = Some(index);
        trace.add(Inferred, format_args!("COMMIT {node} index={index}"));
        true
    }
}
