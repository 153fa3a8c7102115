//! Formats cluster events and state as the lines of the goldenscript output. An entry `a` of term 2
//! at index 3 is written `3@2 a`.

use crate::cluster::Envelope;
use crate::disk::{Disk, Proposal};
use raftbank_raft::base::{Index, Membership, ServerId, Term};
use raftbank_raft::{
    AppendOutcome, Flow, HardState, Message, Position, Raft, ReadId, ReadStage, Role, Snapshot,
    Timer, Writes,
};

pub(crate) fn entry(index: Index, entry: &Proposal) -> String {
    format!("{index}@{} {}", entry.term, entry.name)
}

fn entries<'a>(entries: impl Iterator<Item = (Index, &'a Proposal)>) -> String {
    let shown: Vec<_> = entries.map(|(index, proposal)| entry(index, proposal)).collect();
    if shown.is_empty() { "nothing".to_owned() } else { shown.join(", ") }
}

fn hard_state(state: &HardState) -> String {
    let vote = state.vote.map_or("no vote".to_owned(), |vote| format!("vote {vote}"));
    format!("term {} {vote}", state.term)
}

fn snapshot(snapshot: &Snapshot) -> String {
    format!("a snapshot up to {}@{}", snapshot.last.index, snapshot.last.term)
}

pub(crate) fn disk(disk: &Disk) -> String {
    let indexed =
        disk.log.iter().zip(disk.base().0 + 1..).map(|(proposal, index)| (Index(index), proposal));
    let mut state = hard_state(&disk.hard_state);
    let log = entries(indexed);
    if disk.hard_state.commit > disk.base() {
        state += &format!(", commit {}", disk.hard_state.commit);
    }
    match &disk.snapshot {
        Some(snapshot) => format!("{state}, {}, log {log}", self::snapshot(snapshot)),
        None => format!("{state}, log {log}"),
    }
}

/// Formats the writes to a disk whose hard state is `before`. The commit index is left out; it is
/// shown when a server starts.
pub(crate) fn writes(writes: &Writes<Proposal>, before: HardState) -> String {
    let mut parts = Vec::new();
    let has_changed = |state: &&HardState| (state.term, state.vote) != (before.term, before.vote);
    parts.extend(writes.hard_state.as_ref().filter(has_changed).map(hard_state));
    parts.extend(writes.truncate_from.map(|from| format!("truncation from {from}")));
    parts.extend(writes.snapshot.as_ref().map(snapshot));
    parts.extend(writes.append.iter().map(|(index, proposal)| entry(*index, proposal)));
    parts.join(", ")
}

pub(crate) fn envelope(envelope: &Envelope) -> String {
    let Envelope { number, from, to, message } = envelope;
    format!("#{number} {from}→{to} {}", self::message(message))
}

fn message(message: &Message<Proposal>) -> String {
    let term = message.term();
    match message {
        Message::RequestVote(request) if request.pre_vote => {
            let last = request.last_log;
            format!("requests a pre-vote (term {term}), log ends {}@{}", last.index, last.term)
        }
        Message::RequestVote(request) => {
            let last = request.last_log;
            format!("asks for a vote in term {term}, log ends {}@{}", last.index, last.term)
        }
        Message::RequestVoteReply(reply) if reply.pre_vote => {
            let answer = if reply.granted { "grants" } else { "refuses" };
            format!("{answer} the pre-vote (term {term})")
        }
        Message::RequestVoteReply(reply) if reply.granted => format!("votes yes in term {term}"),
        Message::RequestVoteReply(_) => format!("votes no in term {term}"),
        Message::AppendEntries(append) => {
            let previous = append.prev_log;
            let first = previous.index.0 + 1;
            let sent = append.entries.iter().zip(first..).map(|(entry, at)| (Index(at), entry));
            let summary = if append.is_heartbeat() {
                "heartbeat".to_owned()
            } else {
                format!("append {}", entries(sent))
            };
            let index = previous.index;
            let previous = previous.term;
            let commit = append.leader_commit;
            let round = append.round.0;
            format!(
                "{summary} after {index}@{previous}, commit {commit} (term {term}, round {round})"
            )
        }
        Message::InstallSnapshot(chunk) => {
            let last = chunk.last;
            let end = chunk.offset + chunk.data.len() as u64;
            let from = chunk.offset;
            let total = chunk.total;
            let round = chunk.round.0;
            let summary = format!("snapshot up to {}@{}", last.index, last.term);
            format!("{summary}, bytes {from} to {end} of {total} (term {term}, round {round})")
        }
        Message::InstallSnapshotReply(reply) => {
            let last = reply.last.index;
            let received = reply.received;
            let round = reply.round.0;
            format!("has {received} bytes up to {last} (term {term}, round {round})")
        }
        Message::TimeoutNow(_) => format!("timeout now (term {term})"),
        Message::ReadIndex(read) => format!("forwards read {} (term {term})", read.id.0),
        Message::ReadIndexReply(reply) => {
            format!("confirms read {} as of {} (term {term})", reply.id.0, reply.index)
        }
        Message::AppendEntriesReply(reply) => {
            let outcome = match reply.outcome {
                AppendOutcome::Accepted { match_index } => format!("has up to {match_index}"),
                AppendOutcome::Rejected { prev_index, last_match: Position { term, index } } => {
                    format!("lacks {prev_index}, can match up to {index}@{term}")
                }
                AppendOutcome::Stale => "is in a later term".to_owned(),
            };
            format!("{outcome} (term {term}, round {})", reply.round.0)
        }
    }
}

/// Formats a server's state as one line.
pub(crate) fn server(id: ServerId, raft: Option<&Raft<Proposal>>, stored: &Disk) -> String {
    let Some(raft) = raft else { return format!("{id} is down, with {}", disk(stored)) };
    let role = raft.role();
    let term = raft.term();
    let commit = raft.commit();
    let applied = raft.applied();
    let durable = raft.durable();
    let known = format!("commit {commit}, applied {applied}, durable {durable}");
    let members = match raft.membership_index() {
        Index::ZERO => String::new(),
        since => format!(", of {} since {since}", raft.membership()),
    };
    let replaced = raft.snapshot().map_or_default(|latest| snapshot(latest) + ", ");
    let log = entries(raft.log().iter());
    format!("{id} {role} term {term}, {known}{members}: {replaced}{log}")
}

/// Formats a server's timers, round, received votes and durable hard state, one line each.
pub(crate) fn details(raft: &Raft<Proposal>) -> Vec<String> {
    let id = raft.id();
    let timer = |name: &str, timer: Option<Timer>| {
        let Timer { armed, deadline } = timer?;
        Some(format!("{id}'s {name} timer runs from {armed} to {deadline}"))
    };
    let votes: Vec<_> = raft.votes().iter().map(|(from, yes)| format!("{from} {yes}")).collect();
    let lines = [
        timer("election", raft.election_timer()),
        timer("heartbeat", raft.heartbeat_timer()),
        timer("quorum", raft.quorum_timer()),
        timer("transfer", raft.transfer_timer()),
        raft.round().map(|round| format!("{id} is in round {}", round.0)),
        (!votes.is_empty()).then(|| format!("{id} has vote replies: {}", votes.join(", "))),
        Some(format!("{id} has {} durably", hard_state(&raft.durable_hard_state()))),
    ];
    lines.into_iter().flatten().collect()
}

/// Formats the stage that a read from server `of` has on server `at`.
pub(crate) fn stage(at: &Raft<Proposal>, of: ServerId, read: ReadId) -> Option<String> {
    let stage = if at.id() == of { at.read_stage(read)? } else { at.read_stage_of(of, read)? };
    let stage = match stage {
        ReadStage::Waiting(None) => "waits".to_owned(),
        ReadStage::Waiting(Some(round)) => format!("waits for the end of round {}", round.0),
        ReadStage::InRound(round) => format!("is in round {}", round.0),
        ReadStage::PassedOn(to) => format!("is forwarded to {to}"),
        ReadStage::Confirmed(index) => format!("is confirmed as of {index}"),
    };
    Some(format!("{}: read {} of {of} {stage}", at.id(), read.0))
}

/// Formats a leader's replication progress for a follower.
pub(crate) fn progress(leader: &Raft<Proposal>, peer: ServerId) -> Option<String> {
    let progress = leader.progress(peer)?;
    let (matched, next) = (progress.match_index(), progress.next_index());
    let flow = match progress.flow() {
        Flow::Probe { sent_in: None } => "probe, may send".to_owned(),
        Flow::Probe { sent_in: Some(_) } => "probe, waits".to_owned(),
        Flow::Replicate { in_flight } => format!("replicate, {} in flight", in_flight.len()),
        Flow::Snapshot { offset, sent_in: None, .. } => format!("snapshot from {offset}, may send"),
        Flow::Snapshot { offset, .. } => format!("snapshot from {offset}, waits"),
    };
    Some(format!("{} sees {peer}: match {matched}, next {next}, {flow}", leader.id()))
}

/// The parts of a server's state whose changes are printed.
pub(crate) struct Observed {
    role: Role,
    term: Term,
    leader: Option<ServerId>,
    commit: Index,
    membership: Membership,
    transferee: Option<ServerId>,
}

impl Observed {
    pub(crate) fn of(raft: &Raft<Proposal>) -> Self {
        Self {
            role: raft.role(),
            term: raft.term(),
            leader: raft.leader(),
            commit: raft.commit(),
            membership: raft.membership().clone(),
            transferee: raft.transferee(),
        }
    }

    /// Appends a line for each difference between this state and the server's current one.
    pub(crate) fn changes(&self, raft: &Raft<Proposal>, trace: &mut Vec<String>) {
        let now = Self::of(raft);
        let id = raft.id();
        if (now.role, now.term) != (self.role, self.term) {
            trace.push(format!("{id} is {} in term {}", now.role, now.term));
        }
        if now.leader != self.leader && now.role == Role::Follower {
            let whom = now.leader.map_or("nobody".to_owned(), |leader| leader.to_string());
            trace.push(format!("{id} follows {whom}"));
        }
        if now.commit != self.commit {
            trace.push(format!("{id} commits up to {}", now.commit));
        }
        if now.membership != self.membership {
            trace.push(format!("{id} uses the membership {}", now.membership));
        }
        if now.transferee != self.transferee && now.role == Role::Leader {
            trace.push(match now.transferee {
                Some(to) => format!("{id} is handing over to {to}"),
                None => format!("{id} abandons the transfer"),
            });
        }
    }
}
