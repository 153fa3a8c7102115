//! Raft consensus as a state machine, without I/O, clocks or threads.
//!
//! A cluster of servers maintains one replicated log, and stays available while a majority of them
//! can communicate. This is the algorithm of Ongaro and Ousterhout, *In Search of an Understandable
//! Consensus Algorithm (Extended Version)*, called "the paper" here, with parts of Ongaro's
//! *Consensus: Bridging Theory and Practice*, called "the dissertation".
//!
//! # The algorithm in a minute
//! Time is divided into **terms**, each with at most one **leader**. A server that hears from no
//! leader for a random election timeout becomes a **candidate** in the next term and requests votes.
//! Each server votes at most once per term, and only for a log that is at least as up to date as its
//! own: the later last term wins, then the longer log. A majority elects (`election`).
//!
//! Only the leader adds **entries** to the log. It sends them along with the position of the entry
//! before them. A **follower** that has a different entry there rejects them, the leader backs up
//! until the logs match, and the follower's conflicting entries are overwritten (`replication`,
//! `progress`, `log`). An entry of the leader's own term is **committed**, with all entries before
//! it, once it is durable on a majority: every future leader will have it. Each server applies the
//! committed entries in order, so all apply the same ones.
//!
//! # Reading the source
//! Most modules add the methods of one topic to [`Raft`]. Read these first, beside the paper:
//!
//! | module | what it explains | section |
//! |---|---|---|
//! | this one | a server's state, and how it starts | figure 2 |
//! | `input` | what every message and timeout goes through | §5.1 |
//! | `election` | how a leader is chosen | §5.2, §5.4.1 |
//! | `proposal`, `replication` | how an entry is appended, copied and committed | §5.3, §5.4.2 |
//! | `drive` | how output waits for the disk | figure 2 |
//! | `progress`, `log` | how a leader finds out what a follower lacks | §5.3 |
//!
//! Where the code consults `self.switches`, a simulation can vary the algorithm. On a first reading,
//! follow the case that the comment describes.
//!
//! # Driving a server
//! Implement [`Entry`] for your commands, and start a [`Raft`] with [`Raft::try_new`]. Its inputs are
//! messages ([`Raft::step`]), proposals ([`Raft::try_propose`]), reads ([`Raft::read`]) and timeouts
//! ([`Raft::wake`], due at [`Raft::next_wake`]). Its output is a [`Ready`]:
//!
//! ```text
//! raft.step(..) or .wake(..) or .try_propose(..) or .read(..)
//! loop:
//!     raft.take_ready() ─► Writes, Held            None: wait for the next input
//!     persist the Writes: hard state, truncation, snapshot, entries; sync
//!     raft.persisted(Held) ─► Outbox: send messages, then apply entries, then answer reads
//! ```
//!
//! The order is persist → send → apply: votes and acknowledgements stay in [`Held`], where the
//! caller may inspect but must not send them, until it reports that the writes are durable. While a
//! slow disk is busy, the caller may take further `Ready`s, and must persist them in order. A crash
//! drops the `Raft`, and the server restarts from what is durable.
//!
//! # The caller's obligations
//! The README has a minimal cluster. `examples/three_servers.rs` adds crashes, snapshots, a read
//! and a membership change.
//! - A new leader must propose an entry of its own term at once, even an empty one. Earlier entries
//!   are only committed with it (paper §8).
//! - When [`Raft::due_membership`] returns a membership, the leader must propose an entry that
//!   carries it. That completes a change of voters.
//! - Writes must be durable before [`Raft::persisted`] is called. [`Stored`] accumulates them for a
//!   restart.
//! - Each start of a server needs a different random seed.
//!
//! Messages, writes and snapshots support serde, in text and binary formats. Server ids go from 1 to
//! 25: see [`ServerId`]. Methods whose names start with `try_` return an error on bad input, where
//! their counterparts panic.
//!
//! # Design decisions
//! - **A leader waits for its own disk.** Its vote and its entries count when they are durable, like
//!   everyone else's, and it never commits beyond its durable index.
//! - **Deadlines instead of ticks.** A [`Timer`] has a start and a deadline, and nothing happens in
//!   between. So an idle cluster costs nothing, and a user interface can show the time left.
//! - **Bad messages are ignored.** Terms, indexes and rounds identify late and duplicated messages.
//!   A message that no correct server could have sent is dropped without a reply. Raft does not
//!   defend against Byzantine servers.
//!
//! # Further features
//! - Pre-vote (`election`), leader stickiness and CheckQuorum (`check_quorum`).
//! - Leadership transfer to a chosen server (`transfer`), or to the first that replies (`handover`).
//! - Linearizable reads on leaders and followers, without log entries (`read`).
//! - Log compaction and chunked snapshot transfer (`snapshot`). A leader can retain the compacted
//!   entries that a follower needs next (`retention`).
//! - Recovery of a server that lost entries (`refill`).
//! - Membership changes by joint consensus, and learners (`membership`).
//! - Each [`Rule`] can be switched off, to show what it protects (`switches`).
//!
//! # Caveats
//! - A leader sends entries only once they are durable on its own disk, and no message, not even a
//!   heartbeat, overtakes an earlier write. Writing and sending in parallel (dissertation §10.2.1)
//!   would save a delay.
//! - A candidate requests votes once per election. Lost requests and replies are not retried.
//! - A snapshot is held in memory at both ends. When a chunk is lost, the unacknowledged chunks after
//!   it are sent again too.
//! - A follower rejects an append that has overtaken another. On a link that reorders, expect one
//!   append per round trip to get through, and choose [`Config::max_append_entries`] accordingly.
//! - A follower that stays more than [`MAX_RETAINED_ENTRIES`] behind the leader's snapshot is sent
//!   one snapshot after another. A new leader has retained nothing.
//! - A new voter counts before it has caught up (dissertation §4.2.1). Add it as a learner first, and
//!   watch its [`Progress`].
//! - A removed server that never learns that its removal is committed keeps campaigning. The others
//!   ignore it. Without pre-vote its term grows meanwhile, and costs an election if it is added again.

// Items that only the Raftbank simulator needs are marked `doc(hidden)`.

pub mod base;
mod check_quorum;
mod config;
mod drive;
mod durability;
mod election;
mod error;
mod handover;
mod input;
mod inspect;
mod legacy;
mod log;
mod membership;
mod message;
mod progress;
mod proposal;
mod read;
mod ready;
mod refill;
mod replication;
mod retention;
mod same_entry;
mod snapshot;
mod stored;
mod switches;
mod transfer;

#[doc(inline)]
pub use crate::base::random::Rng;
#[doc(inline)]
pub use crate::base::{
    Index, InvalidServerId, MAX_MEMBERS, Map, Membership, MembershipError, Rule, Rules, ServerId,
    Set, Span, Term, Time, majority, reached_by_quorum,
};
pub use config::{Config, ConfigError};
pub use error::{
    ChangeRefused, CompactError, NotLeader, ProposeError, StartError, TransferRefused,
    TryProposeError,
};
pub use log::{Log, Position};
pub use message::{
    AppendEntries, AppendEntriesReply, AppendOutcome, InstallSnapshot, InstallSnapshotReply,
    MAX_INDEX, MAX_SNAPSHOT_BYTES, Message, ReadIndex, ReadIndexReply, RequestVote,
    RequestVoteReply, Round, TimeoutNow,
};
pub use progress::{Flow, InFlight, Progress};
pub use proposal::DEFAULT_MAX_UNCOMMITTED_ENTRIES;
pub use read::{Incarnation, ReadId, ReadStage};
pub use ready::{HardState, Held, Outbox, Ready, Writes};
pub use retention::MAX_RETAINED_ENTRIES;
pub use snapshot::Snapshot;
pub use stored::{Stored, StoredError};

use durability::Durability;
use handover::Handover;
use membership::Memberships;
use rand::RngExt;
use read::{ForwardedRead, Reads};
use refill::Loss;
use serde::{Deserialize, Serialize};
use snapshot::Incoming;
use switches::Switches;
use transfer::Transfer;

/// Runs the example in the README as a doctest.
#[cfg(doctest)]
#[doc = include_str!("../README.md")]
struct Readme;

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
    /// The variant of the algorithm that `config.rules` selects.
    switches: Switches,
    /// The limit that `try_propose` enforces.
    max_uncommitted_entries: u64,
    /// The source of the random election timeouts.
    rng: Rng,
    /// Tells the reply to a forwarded read from replies to earlier reads with the same id.
    incarnation: Incarnation,
    /// The id of the newest forwarded read, which is the highest of this incarnation.
    last_forwarded_read: Option<ReadId>,
    /// The paper's `currentTerm` and `votedFor`. Like the log, they change in memory first.
    hard_state: HardState,
    /// The snapshot that replaces the entries up to the log's base.
    snapshot: Option<Snapshot>,
    log: Log<E>,
    /// The memberships in the log. The latest decides who votes.
    memberships: Memberships,
    /// The highest index known to be committed: the paper's `commitIndex`.
    commit: Index,
    /// The last index that was handed to the caller to apply: the paper's `lastApplied`.
    applied: Index,
    /// The role, with the state that is lost when the role changes.
    state: State<E>,
    /// A snapshot that is being received from the leader.
    incoming: Option<Incoming>,
    /// How much of the hard state, the snapshot and the log has reached the disk.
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
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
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
    PreCandidate(Campaign),
    Candidate(Campaign),
    Leader(Leader<E>),
}

/// A follower's state. It starts afresh with each term and each leader.
#[derive(Clone, Debug)]
struct Follower {
    /// The leader of this term, once known.
    leader: Option<ServerId>,
    /// Starts an election when it expires. Hearing from the leader or granting a vote restarts it.
    election_timer: Timer,
    /// The time of the leader's last message.
    last_heard: Time,
    /// The last index at which this log is known to match the leader's.
    matched: Index,
    /// The leader's latest known heartbeat round.
    round: Round,
    /// Unconfirmed reads that were forwarded to the leader.
    reads: Vec<ForwardedRead>,
}

/// The state of an election or a pre-vote.
#[derive(Clone, Debug)]
struct Campaign {
    /// Each voter's first reply.
    votes: Map<ServerId, bool>,
    /// Starts the next attempt when it expires.
    election_timer: Timer,
}

/// A leader's state, which lasts for at most one term.
#[derive(Clone, Debug)]
struct Leader<E> {
    /// Replication progress of every other member.
    progress: Map<ServerId, Progress>,
    /// Makes the next heartbeat round due when it expires.
    heartbeat_timer: Timer,
    /// Whether a heartbeat round is to start with the next `Ready`.
    heartbeat_due: bool,
    /// Schedules the next CheckQuorum.
    quorum_timer: Timer,
    /// The latest heartbeat round.
    round: Round,
    /// The reads that wait for a quorum to confirm that this server still leads.
    reads: Reads,
    /// A transfer of leadership to a chosen successor.
    transfer: Option<Transfer>,
    /// A search for a successor.
    handover: Option<Handover>,
    /// The log extended backwards by compacted entries, while a follower needs them.
    retained: Option<Log<E>>,
}

impl Follower {
    /// Creates the state of a follower that has not matched any of the leader's log yet.
    fn new(leader: Option<ServerId>, election_timer: Timer, now: Time) -> Self {
        Self {
            leader,
            election_timer,
            last_heard: now,
            matched: Index::ZERO,
            round: Round(0),
            reads: Vec::new(),
        }
    }
}

impl<E> State<E> {
    fn election_timer(&self) -> Option<Timer> {
        match self {
            Self::Follower(follower) => Some(follower.election_timer),
            Self::PreCandidate(campaign) | Self::Candidate(campaign) => {
                Some(campaign.election_timer)
            }
            Self::Leader(_) => None,
        }
    }
}

impl<E: Entry> Raft<E> {
    /// Starts a server from its persisted state, which is `Stored::default()` the first time.
    ///
    /// The server starts as a follower. The snapshot counts as applied, so restore your state machine
    /// from it. Committed entries after it are released again: up to the stored commit index at once,
    /// and the rest when the server learns that they are committed.
    ///
    /// `rng` must be seeded differently on each start.
    ///
    /// # Errors
    /// If [`Config::validate`] or [`Stored::validate`] fails.
    pub fn try_new(
        config: Config,
        stored: Stored<E>,
        rng: Rng,
        now: Time,
    ) -> Result<Self, StartError> {
        config.validate()?;
        stored.validate()?;
        let Stored { hard_state, snapshot, log } = stored;
        Ok(Self::new(config, hard_state, snapshot, log, rng, now))
    }

    /// Like [`Raft::try_new`], for input that the caller has already validated.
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
        if let Err(error) = config.check_runnable() {
            panic!("{error}");
        }
        let switches = Switches::new(config.rules);

        // The log continues where the snapshot ends, and so does the history of memberships.
        let base = snapshot.as_ref().map_or(Position::default(), |snapshot| snapshot.last);
        let membership =
            snapshot.as_ref().map_or(&config.membership, |snapshot| &snapshot.membership);
        let log = Log::new(base, log);
        let memberships = Memberships::new(membership.clone(), &log);
        let in_order = log.is_in_order() || !switches.assert_invariants;
        assert!(in_order, "terms must not decrease along a log");
        assert!(log.last_term() <= hard_state.term, "a term is durable before its entries are");

        // Every server starts as a follower (paper §5.2). Its real timer is drawn at the end.
        let timer = Timer { armed: now, deadline: now };
        let state = State::Follower(Follower::new(None, timer, now));

        // The incarnation is drawn from a copy of the generator, so it shifts no election timeout.
        let incarnation = Incarnation(rng.clone().random());

        // A snapshot holds only committed entries, so it may prove more than the stored commit
        // index.
        let commit = hard_state.commit.min(log.last_index()).max(base.index);
        let mut raft = Self {
            config,
            switches,
            max_uncommitted_entries: DEFAULT_MAX_UNCOMMITTED_ENTRIES,
            rng,
            incarnation,
            last_forwarded_read: None,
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
}

impl Timer {
    fn new(now: Time, span: Span) -> Self {
        Self { armed: now, deadline: now + span }
    }
}
