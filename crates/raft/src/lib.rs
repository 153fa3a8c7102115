//! Raft: servers that keep one log between them, though any minority of them may be down.
//!
//! This is the algorithm of Ongaro and Ousterhout, *In Search of an Understandable Consensus
//! Algorithm (Extended Version)*, called "the paper" here, with parts of Ongaro's *Consensus:
//! Bridging Theory and Practice*, called "the dissertation".
//!
//! # The algorithm in a minute
//! Time is cut into **terms**. In each, at most one server is **leader**: a server that hears
//! from no leader for a random while becomes a **candidate** of the next term and asks the others
//! for votes; each votes at most once a term, and only for one whose log is at least as up to date
//! as its own: a later last term wins, and then the longer log. A majority elects (`election`).
//! The leader alone adds **entries** to the log. It sends them on, along with the place before
//! them; a **follower** that has another entry at that place refuses, the leader goes back until
//! the two agree, and what differs behind is replaced (`replication`, `progress`, `log`). An entry
//! that a majority has durably is **committed**, if it is of the leader's own term, and with it all
//! before it: whoever can be elected from then on has it. Committed entries are applied in order,
//! and so every server applies the same ones.
//!
//! # How this core is driven
//! [`Raft`] does no I/O, reads no clock and has no threads. It is given messages
//! ([`Raft::step`]), proposals ([`Raft::propose`]), reads ([`Raft::read`]) and moments
//! ([`Raft::wake`], due at [`Raft::next_wake`]). What it wants done, it says as a [`Ready`]:
//!
//! ```text
//! raft.step(..) or .wake(..) or .propose(..) or .read(..)
//! loop:
//!     raft.take_ready() ─► Writes, Held            nothing: wait for the next input
//!     persist the Writes: hard state, truncation, entries; sync
//!     raft.persisted(Held) ─► Outbox: send messages, then apply entries, then answer reads
//! ```
//!
//! The order persist → send → apply is in the types: a vote or an acknowledgement lies in the
//! closed [`Held`], which opens only against the report that the writes are durable. While a slow
//! disk is busy, the loop may take more Readys; they are persisted in the order in which they
//! were taken. A server that crashes drops its `Raft`; what it had made durable goes into
//! [`Raft::new`]. After every input, and after `persisted`, ask for a Ready again.
//!
//! # What the caller owes
//! `examples/three_servers.rs` does all of it in a few lines, over a queue instead of a network.
//! - A new leader must propose an entry of its own term at once, if only an empty one: until that is
//!   committed, nothing before it is (paper §8).
//! - When [`Raft::due_membership`] says so, the leader proposes an entry with that membership: it
//!   completes a change of voters.
//! - What is written must be durable before [`Raft::persisted`] is told. [`Stored`] carries the
//!   writes out, and is what a server starts from after a crash. Each of its lives needs random
//!   numbers of its own.
//!
//! Messages, writes and snapshots can be written with serde, in text and in binary formats. A bank
//! has nine servers at most, a cluster of your own 25: see [`ServerId::member`].
//!
//! # Three decisions
//! - **A leader is a follower of its own disk.** Its own vote and its own entries count when they
//!   are durable, like everyone else's, and it never commits beyond its own disk.
//! - **Deadlines, not ticks.** A [`Timer`] says when it was armed and when it is due, and nothing
//!   happens in between, so an idle cluster costs nothing and a picture can show the time left.
//! - **Bad messages do nothing.** What is late or doubled is told from terms, places and rounds.
//!   What no correct server could have sent is dropped without an answer. Raft does not guard
//!   against servers that lie plausibly; a chain of verified blocks on top does, in part.
//!
//! # Beyond the minute
//! - A server asks whether it would win before it stands (`election`), and helps nobody to depose
//!   a leader that it hears; a leader that no quorum answers steps down (`check_quorum`).
//! - A leader can hand over to a server of one's choice (`transfer`), or to the first that answers
//!   (`handover`).
//! - Reads are confirmed by rounds of heartbeats, and take no place in the log; a follower has its
//!   own confirmed by the leader (`read`).
//! - What is applied can be replaced by a snapshot, which is sent to those too far behind
//!   (`snapshot`). A leader can keep the entries that such a follower needs next (`retention`).
//! - A server that lost entries stays out of elections until a leader has refilled it (`refill`).
//! - Entries may change the membership, through two majorities at once (`membership`).
//! - Each rule of [`Rule`](crate::base::Rule) that is the core's can be switched off.
//!   Then what follows from it is not asserted any more: the judges outside are
//!   to see what breaks.
//!
//! # Caveats
//! - A leader's entries leave only when its own disk has them, and no message, not even a
//!   heartbeat, overtakes a write that was wanted before it. Writing and sending side by side
//!   (dissertation §10.2.1) would save a delay.
//! - Candidates ask once an election. A lost request or vote is made up for by the next election.
//! - A snapshot is held in memory at both ends. When a part is lost, those behind it that are
//!   unanswered are sent again too.
//! - A follower refuses an append that has overtaken another. On a link that reorders, expect one
//!   append a round trip to get through, and choose [`Config::max_append_entries`] for that.
//! - A follower that stays more than [`MAX_RETAINED_ENTRIES`] behind the leader's snapshot is sent one
//!   snapshot after another. A new leader has retained nothing.
//! - A new voter is not made to catch up before it counts (dissertation §4.2.1): make it a learner
//!   first, and look at its [`Progress`].
//! - A server that was removed, and did not hear that its removal is committed, asks now and then
//!   whether it would win. It would not.

pub mod base;
mod check_quorum;
mod config;
mod drive;
mod durability;
mod election;
mod error;
mod handover;
mod inspect;
mod legacy;
mod log;
mod membership;
mod message;
mod progress;
mod read;
mod ready;
mod refill;
mod replication;
mod retention;
mod snapshot;
mod stored;
mod switches;
mod transfer;

pub use crate::base::{majority, reached_by_quorum};
pub use config::Config;
pub use error::{ChangeRefused, NotLeader, ProposeError, TransferRefused};
pub use legacy::Conflict;
pub use log::{Log, Position};
pub use message::{
    AppendEntries, AppendEntriesReply, AppendOutcome, InstallSnapshot, InstallSnapshotReply,
    MAX_INDEX, MAX_SNAPSHOT_BYTES, Message, ReadIndex, ReadIndexReply, RequestVote,
    RequestVoteReply, Round, TimeoutNow,
};
pub use progress::{Flow, InFlight, Progress};
pub use read::{Incarnation, ReadId, ReadStage};
pub use ready::{HardState, Held, Outbox, Ready, Writes};
pub use retention::MAX_RETAINED_ENTRIES;
pub use snapshot::Snapshot;
pub use stored::Stored;

use crate::base::random::Rng;
use crate::base::{Index, Map, Membership, ServerId, Span, Term, Time};
use durability::Durability;
use handover::Handover;
use membership::Memberships;
use rand::RngExt;
use read::{PassedOn, Reads};
use refill::Loss;
use snapshot::Incoming;
use switches::Switches;
use transfer::Transfer;

/// A log entry, as far as Raft needs to know it. Cloning should be cheap.
pub trait Entry: Clone {
    /// Returns the term of the leader that created the entry, which is at least 1.
    fn term(&self) -> Term;

    /// Returns the entry's approximate size in a message, in bytes.
    fn size(&self) -> usize;

    /// Returns the new membership if this entry changes it.
    fn membership(&self) -> Option<&Membership>;
}

/// One Raft server, as a state machine without I/O.
#[derive(Clone, Debug)]
pub struct Raft<E> {
    config: Config,
    switches: Switches,
    rng: Rng,
    incarnation: Incarnation,
    hard_state: HardState,
    /// The snapshot that replaces the entries up to the log's base.
    snapshot: Option<Snapshot>,
    log: Log<E>,
    memberships: Memberships,
    /// The commit index.
    commit: Index,
    /// The last index that was handed to the caller to apply.
    applied: Index,
    state: State<E>,
    /// A snapshot that is being received from the leader.
    incoming: Option<Incoming>,
    durability: Durability,
    /// Entries lost before this start, until a leader has replaced them.
    loss: Option<Loss>,
    /// Messages queued since the last `Ready`.
    messages: Vec<(ServerId, Message<E>)>,
    /// Confirmed reads that are not released yet, each with its read index.
    confirmed_reads: Vec<(ReadId, Index)>,
    /// Reads aborted by a change of leader that are not released yet.
    aborted_reads: Vec<ReadId>,
}

/// A server's role in the current term.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Role {
    /// Responds to leaders and candidates.
    Follower,
    /// Runs a pre-vote to find out whether it could win an election.
    PreCandidate,
    /// Requests votes.
    Candidate,
    /// Appends entries and replicates them.
    Leader,
}

/// A running timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timer {
    /// The time at which it was started.
    pub armed: Time,
    /// The time at which it expires.
    pub deadline: Time,
}

/// Role-specific volatile state.
#[derive(Clone, Debug)]
enum State<E> {
    Follower(Follower),
    PreCandidate(Asking),
    Candidate(Asking),
    Leader(Leader<E>),
}

#[derive(Clone, Debug)]
struct Follower {
    /// The leader of this term, once known.
    leader: Option<ServerId>,
    election_timer: Timer,
    /// The time of the leader's last message.
    heard: Time,
    /// The last index at which this log is known to match the leader's.
    matched: Index,
    /// The leader's latest known heartbeat round.
    round: Round,
    /// Unconfirmed reads that were forwarded to the leader.
    reads: Vec<PassedOn>,
}

#[derive(Clone, Debug)]
struct Asking {
    /// Each voter's first reply.
    votes: Map<ServerId, bool>,
    /// Starts the next attempt when it expires.
    election_timer: Timer,
}

#[derive(Clone, Debug)]
struct Leader<E> {
    /// Replication progress of every other member.
    progress: Map<ServerId, Progress>,
    heartbeat_timer: Timer,
    /// Whether a heartbeat round is to start with the next `Ready`.
    heartbeat_due: bool,
    /// Schedules the next CheckQuorum.
    quorum_timer: Timer,
    /// The latest heartbeat round.
    round: Round,
    reads: Reads,
    transfer: Option<Transfer>,
    handover: Option<Handover>,
    /// The log extended backwards by compacted entries, while a follower needs them.
    retained: Option<Log<E>>,
}

impl Follower {
    /// Creates the state of a follower that has not matched any of the leader's log yet.
    fn of(leader: Option<ServerId>, election_timer: Timer, now: Time) -> Self {
        let (matched, round, reads) = (Index::ZERO, Round(0), Vec::new());
        Self { leader, election_timer, heard: now, matched, round, reads }
    }
}

impl<E> State<E> {
    fn election_timer(&self) -> Option<Timer> {
        match self {
            Self::Follower(follower) => Some(follower.election_timer),
            Self::PreCandidate(asking) | Self::Candidate(asking) => Some(asking.election_timer),
            Self::Leader(_) => None,
        }
    }
}

impl<E: Entry> Raft<E> {
    /// Starts a server from its persisted state: the hard state, the snapshot if any, and the
    /// entries after it. [`Raft::try_new`] does the same, but returns an error on bad input.
    ///
    /// The server starts as a follower. The snapshot counts as applied. Committed entries after it
    /// are released again: up to the stored commit index at once, and the rest when the server
    /// learns that they are committed.
    ///
    /// `rng` must be seeded differently on each start.
    ///
    /// # Panics
    /// If the configuration is unusable, if the log's terms decrease or start below 1, or if the
    /// log has a later term than the hard state.
    pub fn new(
        config: Config,
        hard_state: HardState,
        snapshot: Option<Snapshot>,
        log: Vec<E>,
        rng: Rng,
        now: Time,
    ) -> Self {
        config.assert_sensible();
        let switches = Switches::new(config.rules);
        let base = snapshot.as_ref().map_or(Position::default(), |snapshot| snapshot.last);
        let first = snapshot.as_ref().map_or(&config.membership, |snapshot| &snapshot.membership);
        let log = Log::new(base, log);
        let memberships = Memberships::new(first.clone(), &log);
        let in_order = log.is_in_order() || !switches.assert_invariants;
        assert!(in_order, "terms must not fall along a log");
        assert!(log.last_term() <= hard_state.term, "a term is durable before its entries are");
        let timer = Timer { armed: now, deadline: now };
        let state = State::Follower(Follower::of(None, timer, now));
        let incarnation = Incarnation(rng.clone().random());
        let commit = hard_state.commit.min(log.last_index()).max(base.index);
        let mut raft = Self {
            config,
            switches,
            rng,
            incarnation,
            hard_state,
            snapshot,
            commit,
            applied: base.index,
            state,
            incoming: None,
            durability: Durability::new(hard_state, log.last_index()),
            loss: None,
            log,
            memberships,
            messages: Vec::new(),
            confirmed_reads: Vec::new(),
            aborted_reads: Vec::new(),
        };
        raft.rearm_election_timer(now);
        raft
    }

    /// Handles a message. One that no correct server could have sent is ignored. Messages from
    /// servers outside the membership are handled, since the sender may know a later membership
    /// (dissertation §4.1).
    pub fn step(&mut self, from: ServerId, message: Message<E>, now: Time) {
        if from == self.config.id || !message.is_well_formed() {
            return;
        }
        if message.term() < self.term() {
            self.answer_former_term(from, &message);
            return;
        }
        if let Message::RequestVote(request) = message
            && !request.transfer
            && self.sticks_to_leader(now)
        {
            self.answer_request_vote(from, request, false);
            return;
        }
        let is_question = matches!(&message, Message::RequestVote(request) if request.pre_vote);
        if message.term() > self.term() && (!is_question || self.switches.pre_vote_raises_term) {
            self.enter_term(message.term(), now);
        }
        match message {
            Message::RequestVote(request) => self.handle_request_vote(from, request, now),
            Message::RequestVoteReply(reply) => self.handle_request_vote_reply(from, reply, now),
            Message::AppendEntries(append) => self.handle_append_entries(from, append, now),
            Message::AppendEntriesReply(reply) => {
                self.handle_append_entries_reply(from, reply, now);
            }
            Message::InstallSnapshot(part) => self.handle_install_snapshot(from, part, now),
            Message::InstallSnapshotReply(reply) => {
                self.handle_install_snapshot_reply(from, reply, now);
            }
            Message::TimeoutNow(_) => self.handle_timeout_now(from, now),
            Message::ReadIndex(question) => self.handle_read_index(from, question),
            Message::ReadIndexReply(reply) => self.handle_read_index_reply(from, reply),
        }
        self.end_abstention_if_refilled();
        self.assert_consistent();
    }

    /// Fires the timers that are due by `now`. Calling it early is harmless.
    pub fn wake(&mut self, now: Time) {
        self.check_quorum(now);
        self.expire_handover(now);
        match &mut self.state {
            State::Leader(leader) => {
                if leader.heartbeat_timer.deadline <= now {
                    leader.heartbeat_due = true;
                    leader.heartbeat_timer = Timer::new(now, self.config.heartbeat_interval);
                }
                leader.transfer.take_if(|transfer| transfer.timer.deadline <= now);
            }
            State::Follower(Follower { election_timer, .. })
            | State::PreCandidate(Asking { election_timer, .. })
            | State::Candidate(Asking { election_timer, .. }) => {
                if election_timer.deadline <= now {
                    self.begin_election(now);
                }
            }
        }
        self.assert_consistent();
    }

    /// Returns the time at which to call [`Raft::wake`] next. `None` on a server that cannot
    /// campaign, such as a learner.
    pub fn next_wake(&self) -> Option<Time> {
        let timers = [
            self.election_timer(),
            self.heartbeat_timer(),
            self.quorum_timer(),
            self.transfer_timer(),
        ];
        timers.into_iter().flatten().map(|timer| timer.deadline).min()
    }

    /// Appends an entry to the leader's log and returns its index. The entry is committed once it
    /// appears in [`Outbox::committed`]; until then another leader may overwrite it.
    ///
    /// This does not limit the number of uncommitted entries. [`Raft::try_propose`] does, and never
    /// panics.
    ///
    /// # Errors
    /// If this server is not the leader or is transferring leadership, or if the entry carries a
    /// membership that neither [`Raft::plan_change`] nor [`Raft::due_membership`] would return.
    ///
    /// # Panics
    /// If the entry's term is not the current term.
    pub fn propose(&mut self, entry: E) -> Result<Index, ProposeError> {
        if self.role() != Role::Leader {
            return Err(NotLeader { leader: self.leader() }.into());
        }
        if let Some(to) = self.transferee() {
            return Err(ProposeError::Transferring(to));
        }
        assert!(entry.term() == self.term(), "a leader makes entries of its own term alone");
        let changes = entry.membership().is_some();
        entry
            .membership()
            .map_or(Ok(()), |next| self.check_change(next))
            .map_err(ProposeError::Change)?;
        let index = self.push(entry);
        if changes {
            self.follow_membership();
        }
        Ok(index)
    }

    /// Forces an election timeout now. It has no effect on a leader, and a server that cannot
    /// campaign only restarts its timer.
    pub fn campaign(&mut self, now: Time) {
        if self.role() != Role::Leader {
            self.begin_election(now);
        }
        self.assert_consistent();
    }

    /// Tells the sender of a request from an earlier term about the current term.
    fn answer_former_term(&mut self, from: ServerId, message: &Message<E>) {
        match message {
            Message::RequestVote(request) => self.answer_request_vote(from, *request, false),
            Message::AppendEntries(append) => {
                let (term, round) = (self.term(), append.round);
                let outcome = AppendOutcome::Stale;
                let reply = AppendEntriesReply { term, outcome, round };
                self.messages.push((from, Message::AppendEntriesReply(reply)));
            }
            Message::InstallSnapshot(part) => self.answer_install_snapshot(from, part, 0),
            // These senders learn the new term from other messages.
            Message::TimeoutNow(_) | Message::ReadIndex(_) => {}
            Message::RequestVoteReply(_)
            | Message::AppendEntriesReply(_)
            | Message::InstallSnapshotReply(_)
            | Message::ReadIndexReply(_) => {}
        }
    }

    /// Asserts the invariants that hold between any two inputs.
    fn assert_consistent(&self) {
        assert!(self.commit <= self.last_index(), "what is committed is in the log");
        assert!(self.applied <= self.commit, "only what is committed is applied");
        assert!(self.applied <= self.durable(), "only what is durable is applied");
        assert!(self.durable() <= self.last_index(), "what is durable is in the log");
        assert!(self.log.base().index <= self.commit, "only what is committed is replaced");
        assert!(self.last_term() <= self.term(), "no entry is of a term to come");
        let votes_for_itself = self.vote() == Some(self.id()) || !self.switches.assert_invariants;
        match self.state {
            State::Follower(_) | State::PreCandidate(_) => {}
            State::Candidate(_) => assert!(votes_for_itself, "a candidate votes for itself"),
            State::Leader(_) => {
                assert!(votes_for_itself, "a leader has voted for itself");
                assert!(self.commit <= self.durable(), "a leader has what it has committed");
            }
        }
    }
}

impl Timer {
    fn new(now: Time, span: Span) -> Self {
        Self { armed: now, deadline: now + span }
    }
}
