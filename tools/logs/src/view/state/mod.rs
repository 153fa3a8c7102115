//! Each server's state during a replay, accumulated from the events so far.
//!
//! A [`State`] holds only what the log has said about the server. Everything else stays unknown,
//! and whatever may have changed without a line is forgotten again.

mod cluster;

pub(super) use cluster::Cluster;

use super::{Replay, ServerFacts};
use crate::{Content, Detail, EventKind, EventMessage, Position, Server, Servers, Value};
use raftbank_raft::Role;
use raftbank_raft::base::{Index, Membership, ServerId, Term};
use raftbank_view::{Entry, ServerView, Slot, Status};
use serde::{Deserialize, Serialize};
use std::collections::VecDeque;

/// The number of a server's newest entries that a view holds.
const WINDOW: usize = 64;

/// A higher index is garbage, such as an unsigned -1, and could overflow in the drawing code.
const INDEX_MAX: u64 = 1 << 53;

/// One server's state according to the events so far. An event is identified by its position in the
/// list of all events, a `usize`. A [`Position`], in contrast, is a log entry's index and term.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(super) struct State {
    /// The server's latest event.
    pub latest: Option<usize>,
    /// The event at which it stopped, while it is down.
    pub stopped: Option<usize>,
    /// Whether another server has failed to reach this one since its latest event.
    is_reported_unreachable: bool,
    role: Option<Role>,
    is_pre_candidate: bool,
    /// 0 if it is not known.
    term: u32,
    vote: Option<Server>,
    leader: KnownLeader,
    votes: Servers,
    members: Servers,
    quorum: Option<u8>,
    /// The number of elections that it has started since it last had a leader or a reply.
    unanswered_rounds: u32,
    /// The servers that it asked for votes in those elections.
    asked: Servers,
    /// The servers that this one has failed to reach.
    cannot_reach: Servers,
    /// The servers to which its link is cut or degraded. This persists across restarts.
    cut: Servers,
    degraded: Servers,
    /// Its latest event that is a request from a client or a reply to one.
    client_event: Option<usize>,
    commit: Option<u64>,
    log_end: Option<Position>,
    /// Whether the server prints the entries that it stores. If not, its log grows unseen while it
    /// has a leader.
    prints_entries: bool,
    /// The server's newest entries, by ascending index.
    entries: VecDeque<(Position, Option<Value>)>,
}

/// A server's leader, according to its own lines.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
enum KnownLeader {
    #[default]
    Unknown,
    /// The server knows that it has no leader.
    Nobody,
    Is(Server),
}

impl State {
    fn start(&mut self, term: u32, last: Option<Position>) {
        // A restart keeps what is known of the log, the members and the links, and the line gives
        // the term. The vote is on disk too, but the line does not state it, so it becomes unknown.
        let before = std::mem::take(self);
        *self = Self {
            latest: before.latest,
            role: Some(Role::Follower),
            term,
            members: before.members,
            quorum: before.quorum,
            entries: before.entries,
            log_end: before.log_end,
            prints_entries: before.prints_entries,
            cut: before.cut,
            degraded: before.degraded,
            ..Self::default()
        };
        if let Some(last) = last {
            self.end_log_at(last);
        }
    }

    /// Forgets what a leader may have changed since the server printed it. HashiCorp's followers
    /// log neither their leader nor new entries or members. So this is called on every server for
    /// each line in HashiCorp's format, whoever printed it. `news` is what that line says besides
    /// its event.
    fn forget_replicated(&mut self, news: Option<Detail>) {
        // A candidate has no leader that could change its log.
        if self.role != Some(Role::Candidate) {
            self.entries.clear();
            self.log_end = None;
        }
        // A line that lists different members puts this list in doubt, but does not show that this
        // server has the new list too. The server that printed the line adopts it in
        // `apply_detail`.
        if matches!(news, Some(Detail::Members(members)) if members != self.members) {
            self.members = Servers::default();
        }
    }

    /// Applies what `raftbank test` recorded about the server's links, its clients and its process.
    fn apply_harness(&mut self, position: usize, detail: Option<Detail>) {
        match detail {
            Some(
                Detail::LinkCut { to } | Detail::LinkDegraded { to } | Detail::LinkMended { to },
            ) => {
                self.cut.set(to, matches!(detail, Some(Detail::LinkCut { .. })));
                self.degraded.set(to, matches!(detail, Some(Detail::LinkDegraded { .. })));
            }
            Some(Detail::Request { .. } | Detail::Answer { .. }) => {
                self.client_event = Some(position)
            }
            Some(Detail::Boot) => self.stopped = None,
            _ => {}
        }
    }

    fn stop(&mut self, position: usize) {
        self.stopped = self.stopped.or(Some(position));
        self.role = None;
        self.is_pre_candidate = false;
        self.leader = KnownLeader::Unknown;
        self.cannot_reach = Servers::default();
        self.reset_unanswered();
    }

    /// Advances to a later term, which resets the role and the vote.
    fn enter_term(&mut self, term: u32) {
        if term <= self.term {
            return;
        }
        if self.term > 0 {
            self.role = self.role.filter(|role| *role == Role::Follower);
            self.is_pre_candidate = false;
            self.vote = None;
            self.leader = KnownLeader::Unknown;
        }
        self.term = term;
    }

    fn apply(&mut self, own: Server, kind: EventKind) {
        match kind {
            _ if kind.highest_index() > INDEX_MAX => {}
            EventKind::Sent(message) => self.send(own, message),
            EventKind::Received(EventMessage { peer, content, .. }) => self.receive(peer, content),
            EventKind::Follow { term } => {
                self.set_role(Role::Follower, term);
                self.reset_unanswered();
            }
            EventKind::Timeout { term } => self.campaign(own, term),
            EventKind::Lead { term } => self.lead(own, term),
            EventKind::Store { index, term, value } => {
                self.prints_entries = true;
                self.store(Position { term, index }, value);
            }
            EventKind::Truncate { from } => self.truncate(from),
            EventKind::Snapshot { index, term } => {
                self.commit = self.commit.max(Some(index));
                if self.log_end.is_none_or(|end| end.index < index) {
                    self.entries.clear();
                    self.log_end = Some(Position { term, index });
                }
            }
            EventKind::Commit { index, .. } => self.commit = Some(index),
            EventKind::Apply { index, .. } => self.commit = self.commit.max(Some(index)),
            EventKind::Start { .. } | EventKind::Crash | EventKind::Note => {}
        }
    }

    /// Changes the role. A stated term is adopted even if it is lower, because the view shows what
    /// the server printed.
    fn set_role(&mut self, role: Role, term: u32) {
        if self.role == Some(Role::Leader) {
            self.leader = KnownLeader::Unknown;
        }
        self.role = Some(role);
        self.is_pre_candidate = false;
        if term > 0 {
            self.term = term;
        }
    }

    fn campaign(&mut self, own: Server, term: u32) {
        // A real election follows pre-votes only if those were answered.
        if self.is_pre_candidate {
            self.reset_unanswered();
        }
        self.begin_round(own, term);
        self.vote = Some(own);
    }

    fn begin_round(&mut self, own: Server, term: u32) {
        self.set_role(Role::Candidate, term);
        // Only a voter campaigns, so a list without it is outdated.
        if !self.members.contains(own) {
            self.members = Servers::default();
        }
        self.leader = KnownLeader::Nobody;
        self.votes = Servers::from_iter([own]);
        self.unanswered_rounds = self.unanswered_rounds.saturating_add(1);
    }

    fn lead(&mut self, own: Server, term: u32) {
        self.set_role(Role::Leader, term);
        self.accept(own);
    }

    fn follow(&mut self, leader: Server) {
        self.set_role(Role::Follower, 0);
        self.mark_reachable(leader);
        self.accept(leader);
    }

    fn accept(&mut self, leader: Server) {
        self.leader = KnownLeader::Is(leader);
        self.reset_unanswered();
        if !self.prints_entries {
            self.entries.clear();
            self.log_end = None;
        }
    }

    fn reset_unanswered(&mut self) {
        self.unanswered_rounds = 0;
        self.asked = Servers::default();
    }

    fn mark_reachable(&mut self, peer: Server) {
        self.cannot_reach.set(peer, false);
    }

    fn count_vote(&mut self, voter: Server, term: u32) {
        if self.role == Some(Role::Candidate) && !self.is_pre_candidate && term == self.term {
            self.votes.insert(voter);
            self.reset_unanswered();
        }
    }

    /// Infers the role from a message sent in the current term, since the log may not print role
    /// changes.
    fn send(&mut self, own: Server, EventMessage { peer, content, .. }: EventMessage) {
        let term = content.term();
        if term < self.term {
            return;
        }
        let is_undecided = self.role.is_none() || self.is_pre_candidate;
        // A follower's role may be outdated while its leader is unknown, as after a restart or in a
        // new term. Once the log has said whom it follows, or that it has no leader, the role is
        // trusted over an append that the server sends.
        let may_lead =
            self.role != Some(Role::Follower) || matches!(self.leader, KnownLeader::Unknown);
        match content {
            // Only a candidate asks for votes, and its request says where its log ends.
            Content::Vote { last, .. } => {
                if is_undecided || self.vote.is_none() && self.role == Some(Role::Follower) {
                    self.campaign(own, term);
                }
                self.asked.insert(peer);
                if let Some(last) = last {
                    self.end_log_at(last);
                }
            }
            // Only a leader sends entries, and only its followers acknowledge them.
            Content::Append { .. } if may_lead => self.lead(own, term),
            Content::Ack { .. } if self.role != Some(Role::Leader) => self.follow(peer),
            // Any other reply suggests a follower, unless the role is known.
            Content::Grant { .. } if peer != own => {
                self.role = self.role.or(Some(Role::Follower));
                self.vote = Some(peer);
            }
            Content::Deny { .. } | Content::Reject { .. } => {
                self.role = self.role.or(Some(Role::Follower));
            }
            _ => {}
        }
    }

    fn receive(&mut self, peer: Server, content: Content) {
        self.mark_reachable(peer);
        let is_follower = self.role == Some(Role::Follower);
        match content {
            Content::Grant { term } => self.count_vote(peer, term),
            Content::Deny { .. } => self.reset_unanswered(),
            Content::Append { term, .. } if term == self.term && is_follower => self.follow(peer),
            _ => {}
        }
    }

    /// Applies what a line of the server `own` says besides its event.
    fn apply_detail(&mut self, own: Server, detail: Detail) {
        match detail {
            Detail::LogEnd(last) => self.end_log_at(last),
            // A pre-vote is shown as an election, but it leaves the server's vote as it is.
            Detail::PreCandidate { term } => {
                self.begin_round(own, term);
                self.is_pre_candidate = true;
            }
            Detail::PreVoteRequest { to } => self.asked.insert(to),
            Detail::PreVoteAnswerReceived { from, is_granted } if from != own => {
                self.mark_reachable(from);
                self.reset_unanswered();
                if is_granted && self.is_pre_candidate {
                    self.votes.insert(from);
                }
            }
            Detail::Unanswered { peer } => self.asked.insert(peer),
            Detail::LeaderIs { leader, term } if leader == own => self.lead(own, term),
            Detail::LeaderIs { leader, .. } => self.follow(leader),
            Detail::LostLeader { .. } if self.role != Some(Role::Leader) => {
                self.leader = KnownLeader::Nobody
            }
            Detail::QuorumLost => {
                self.set_role(Role::Follower, 0);
                self.leader = KnownLeader::Nobody;
            }
            Detail::Unreachable { peer } if peer != own => self.cannot_reach.insert(peer),
            Detail::Reachable { peer } => self.mark_reachable(peer),
            // New members make a stated quorum obsolete.
            Detail::Members(members) => {
                self.members = members;
                self.quorum = None;
            }
            Detail::Quorum(votes) => self.quorum = Some(votes),
            _ => {}
        }
    }

    /// Returns the entry at `index`, if it is among the newest ones.
    fn known(&self, index: u64) -> Option<(Position, Option<Value>)> {
        let found = self.entries.binary_search_by_key(&index, |(entry, _)| entry.index);
        found.ok().map(|offset| self.entries[offset])
    }

    fn store(&mut self, entry: Position, value: Option<Value>) {
        if let Some((stored, stored_value)) = self.known(entry.index)
            && stored == entry
            && (stored_value == value || value.is_none())
        {
            return;
        }
        self.truncate(entry.index);
        if self.entries.len() == WINDOW {
            self.entries.pop_front();
        }
        self.entries.push_back((entry, value));
        self.log_end = Some(entry);
    }

    fn truncate(&mut self, from: u64) {
        self.entries.truncate(self.entries.partition_point(|(entry, _)| entry.index < from));
        if self.log_end.is_some_and(|end| end.index >= from) {
            let index = from.saturating_sub(1);
            let term = self.known(index).map_or(0, |(entry, _)| entry.term);
            self.log_end = Some(Position { term, index });
        }
    }

    /// Records that the log ends at `last`, and drops the known entries after it.
    fn end_log_at(&mut self, last: Position) {
        if last.index > INDEX_MAX {
            return;
        }
        self.truncate(if last == Position::default() { 0 } else { last.index + 1 });
        if last.term > 0 {
            self.store(last, None);
        }
        self.log_end = Some(last);
    }

    /// Converts the state to the form that the page draws, in which `None` means unknown.
    pub(super) fn view(&self, id: ServerId, name: String, replay: &Replay) -> ServerView {
        let term = |term: u32| (term > 0).then_some(Term(term.into()));
        let mut view = ServerView::new(id, name);
        view.status = match self.stopped {
            Some(_) => Some(Status::Down),
            None => self.role.map(|_| Status::Running),
        };
        view.role = self.role;
        view.term = term(self.term);
        view.vote = self.vote.and_then(|candidate| replay.id(candidate));
        view.leader = match self.leader {
            KnownLeader::Is(leader) => replay.id(leader).map(Some),
            KnownLeader::Nobody => Some(None),
            KnownLeader::Unknown => None,
        };
        if self.role == Some(Role::Candidate) {
            view.votes = replay.ids(self.votes).collect();
        }
        // A view holds only so many servers. Show the members only if it holds them all.
        let voters: Vec<ServerId> = replay.ids(self.members).collect();
        let is_whole = !voters.is_empty() && voters.len() == self.members.len();
        view.members = is_whole.then(|| Membership::of(voters));
        view.commit = self.commit.map(Index);
        view.log.last = self.log_end.map(|end| Index(end.index));
        view.log.last_term = self.log_end.and_then(|end| term(end.term));
        view.log.window.extend(self.entries.iter().filter_map(|(position, value)| {
            let entry = Entry::new(term(position.term)?, value.map(|value| value.0.get()), None);
            Some((Index(position.index), Slot::Entry(entry)))
        }));
        view
    }

    pub(super) fn facts(&self, replay: &Replay) -> ServerFacts {
        let majority = (!self.members.is_empty()).then(|| self.members.len() / 2 + 1);
        ServerFacts {
            stopped: self.stopped,
            is_pre_candidate: self.is_pre_candidate,
            quorum: self.quorum.map(usize::from).or(majority),
            unanswered_rounds: self.unanswered_rounds,
            asked: replay.ids(self.asked).collect(),
            unreachable: replay.ids(self.cannot_reach).collect(),
            cut: replay.ids(self.cut).collect(),
            degraded: replay.ids(self.degraded).collect(),
            client_event: self.client_event,
            log_end: self.log_end,
            ..ServerFacts::default()
        }
    }
}
