//! Invariant checkers, which verify every event of a run, in tests and on the page.
//!
//! The checkers read only the trace, the list of a run's events. They share as little code as
//! possible with the engine (the servers and clients under test), which could be wrong in the same
//! way: they have their own header encoding, ledger and copy of every log, so a bug must be made
//! twice to go unnoticed. They do share the signature verifier, and would miss a bug in it. They
//! only detect violations, and never influence a run.
//!
//! Start at [`Checkers::observe`], which passes each event to the checks that it concerns.
//!
//! # The model
//!
//! From the servers' events, the checkers maintain:
//!
//! - a copy of each server's role, term and log ([`replica`]);
//! - a copy of each disk, from the writes that became durable ([`disks`]);
//! - the committed chain ([`committed`]), which they re-execute ([`money`]).
//!
//! The committed chain is whatever servers *report* as committed. The first report for an index
//! defines the block, and a different later report is a violation. [`Property::ALL`] lists the
//! invariants, and each file here checks a few related ones. [`history`] checks linearizability,
//! and proves its method sound. [`phantom_reads`] finds a stale balance before a client reads it.
//!
//! # Cost per event
//!
//! The cost does not grow with the chain. Each log entry stores a hash of all blocks up to it
//! ([`replica::Prefix`]), so "these two logs agree up to index 5000" is one comparison. A block is
//! re-hashed once, however many logs contain it. Only a recovery examines a whole log.
//!
//! # Memory
//!
//! Memory does not grow with the chain either. The last [`BLOCKS_KEPT`] committed blocks are kept,
//! with the balances after each and the indexes of their requests. The copies of logs and disks are
//! compacted along with the originals. Blocks that no log holds ([`matching`]), old elections
//! ([`elections`]) and answered requests ([`history`]) are dropped. For each invariant, the first
//! violation is kept and the rest are counted.
//!
//! A server that lags behind this window is not checked until it reaches it. Its whole log is then
//! compared, by its prefix hash.
//!
//! # Byzantine servers
//!
//! Every violation is recorded, whatever caused it. A violation is *excused*, and so is no sign of
//! a bug, only if it follows a lie that can endanger safety ([`lies`]) and the invariant involves
//! several servers ([`Property::needs_honesty`]). [`Accountability`] checks the additional
//! guarantees of signatures.
//!
//! # Caveats
//!
//! - A server reports a higher commit index *before* it reports the blocks from the same message.
//!   So a commit index is checked at the first event that does not change that server's log.
//! - A vote is checked when it is sent and when it is written, but not that it is written first.
//! - A snapshot's content is checked when the server reports taking it, not when it is written.
//! - The checkers start with the run, at the highest snapshot on the disks, which they trust. They
//!   learn of later commits only when servers report them again, so they miss a loss that only an
//!   earlier run could show. Random runs that restart from their disks therefore keep their
//!   checkers.
//! - Editing a disk can violate invariants without any bug in the engine. The checkers report the
//!   violation, not its cause.

mod accountability;
mod agreement;
mod answers;
mod blocks;
mod certificates;
mod commits;
mod committed;
mod damage;
mod disks;
mod elections;
mod erasure;
mod forgotten;
mod forks;
pub mod history;
mod lies;
mod logs;
mod matching;
mod members;
mod money;
mod phantom_reads;
mod progress;
mod property;
mod replica;
mod rule_effect;
#[cfg(test)]
mod testing;
#[cfg(test)]
mod tests;
mod violations;

pub use accountability::Accountability;
pub use committed::{BLOCKS_KEPT, Balances, Committed};
pub use property::Property;
pub use rule_effect::RuleEffect;
pub use violations::{Ruling, Violation};

use crate::action::Action;
use crate::trace::{DiskRecord, Event, EventId, EventKind};
use answers::{Answers, RecordedRequest};
use commits::CommitReport;
use disks::Disks;
use elections::Elections;
use erasure::Erasures;
use history::Live;
use lies::Tricks;
use matching::LogEntries;
use members::MemberRequests;
use raftbank_bank::bank::{Ledger, Request, Verdict};
use raftbank_bank::base::{Change, Hash, Index, Map, Membership, Rules, ServerId, Term};
use raftbank_bank::chain::Block;
use raftbank_bank::client;
use raftbank_bank::server::Fact;
use raftbank_bank::sign::Verifier;
use replica::{Prefix, Replica, Role};
use violations::{Moment, Violations};

/// All invariant checkers of a run. Their results depend only on the sequence of events.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Checkers {
    violations: Violations,
    genesis: Block,
    /// Leading zero bits that a block's hash must have.
    difficulty: u8,
    /// The membership at genesis.
    initial_members: Membership,
    replicas: Map<ServerId, Replica>,
    committed: Committed,
    /// A reported commit index, to be checked once its server's log has caught up.
    pending_commit: Option<CommitReport>,
    /// The server that has just started, until the next server event.
    just_recovered: Option<ServerId>,
    elections: Elections,
    log_entries: LogEntries,
    /// Fixed prefix hashes for blocks whose ancestors are unknown, shared by all logs.
    anchors: Map<(Index, Hash), Prefix>,
    disks: Disks,
    /// Whether servers can detect that they have lost blocks.
    allows_damage: bool,
    erasures: Erasures,
    members: MemberRequests,
    answers: Answers,
    /// The linearizability checker.
    live: Live,
    /// The accountability check, if signatures are enabled.
    accountability: Option<Accountability>,
    tricks: Tricks,
}

impl Checkers {
    /// Creates checkers for a bank with this opening ledger, initial membership and difficulty.
    pub fn new(
        opening: &Ledger,
        genesis: &Block,
        initial_members: &Membership,
        difficulty: u8,
    ) -> Self {
        Self {
            violations: Violations::default(),
            genesis: genesis.clone(),
            difficulty,
            initial_members: initial_members.clone(),
            replicas: Map::new(),
            committed: Committed::new(opening, genesis, initial_members),
            pending_commit: None,
            just_recovered: None,
            elections: Elections::default(),
            log_entries: LogEntries::default(),
            anchors: Map::new(),
            disks: Disks::default(),
            allows_damage: false,
            erasures: Erasures::default(),
            members: MemberRequests::default(),
            answers: Answers::default(),
            live: Live::new(opening),
            accountability: None,
            tricks: Tricks::default(),
        }
    }

    /// Enables the accountability check, if there is a verifier.
    pub(crate) fn with_accountability(self, verifier: Option<Verifier>) -> Self {
        Self { accountability: verifier.map(Accountability::new), ..self }
    }

    /// Returns the accountability check, if signatures are enabled.
    pub fn accountability(&self) -> Option<&Accountability> {
        self.accountability.as_ref()
    }

    /// Tells the checkers of the unanswered requests in the clients' records, at the start of a run.
    /// No event shows what they ask for, and a reply may come before they are sent again.
    pub(crate) fn take_up(&mut self, requests: impl Iterator<Item = Request>, rules: Rules) {
        let recorded = requests.map(|request| {
            let was_answered = self.live.has_answered(request.id);
            (request.id, RecordedRequest { request, was_answered })
        });
        self.answers.recorded = recorded.collect();
        self.answers.are_looked_up = rules.has(Change::LookUpOutcomes);
    }

    /// Checks the next event.
    pub fn observe(&mut self, event: &Event) {
        // A commit report waits for the blocks that came with it. This event may end that wait.
        self.check_pending_commit(&event.kind);
        // Checkers that outlive a page reload see the event numbers start again.
        if event.id == EventId(1) {
            self.members.reloaded();
        }
        self.violations.set_moment(event.into());

        // Lies come first, because one may excuse a violation in this very event.
        if let Some(accountability) = &mut self.accountability {
            accountability.observe(event);
            self.observe_lies(event);
        }
        match &event.kind {
            EventKind::Server(server, fact) => {
                self.observe_fact(*server, fact, event.into());
                // A commit index that was just reported has not reached the model yet.
                if self.pending_commit.is_none() {
                    phantom_reads::check(&mut self.violations, &self.committed, &self.replicas);
                }
            }
            EventKind::Client(_, event) => self.observe_client(event),
            EventKind::Crashed { server, kept, .. } => {
                self.written(*server, kept);
                self.replica(*server).role = Role::Down;
            }
            EventKind::Stopped(server, _) => self.replica(*server).role = Role::Down,
            EventKind::Persisted(server, writes) => {
                self.written(*server, writes);
                self.disks.synced(&mut self.violations, *server);
            }
            // A vote binds its voter once it is sent, but counts for the candidate only on arrival.
            EventKind::Sent(envelope) => {
                self.elections.record_request(envelope);
                if let Some((voter, term, candidate)) = progress::sent_vote(envelope) {
                    self.replica(voter);
                    let Self { violations, replicas, .. } = self;
                    let replica = replicas.get_mut(&voter).expect("the server is known");
                    progress::voted(violations, replica, term, candidate);
                    self.observe_vote(voter, term, candidate);
                }
            }
            EventKind::Arrived(envelope) => {
                if let Some((voter, term, candidate)) = progress::sent_vote(envelope) {
                    self.replica(candidate);
                    self.elections.voted(voter, term, &self.replicas[&candidate]);
                }
            }
            EventKind::Acted(action) => match **action {
                Action::Members { ref membership } => {
                    self.members.requested(&self.committed, membership, event.cause.is_some());
                }
                _ => self.observe_damage(action),
            },
            EventKind::Duplicated(_)
            | EventKind::Tampered(_)
            | EventKind::Dropped(..)
            | EventKind::Timer(_) => {}
        }
    }

    /// Returns the result for each invariant, in the order of [`Property::ALL`].
    pub fn verdicts(&self) -> impl Iterator<Item = Ruling<'_>> {
        self.violations.rulings()
    }

    /// Returns the first violation of each violated invariant.
    pub fn violations(&self) -> impl Iterator<Item = &Violation> {
        self.verdicts().filter_map(|ruling| ruling.violation)
    }

    /// Returns whether no invariant has been violated.
    pub fn is_clean(&self) -> bool {
        self.violations().next().is_none()
    }

    /// Returns whether an invariant is known neither to hold nor to be violated. That happens to
    /// Linearizability if the commit order does not explain a reply, and the search for another
    /// order reaches its limits.
    pub fn is_undecided(&self, property: Property) -> bool {
        property == Property::Linearizability && self.live.is_undecided()
    }

    /// Describes the first reply or transfer that contradicts the commit order, unless a lie
    /// excuses it. Clients may be unable to notice it, but the safety rules prevent it.
    pub(crate) fn commit_order_objection(&self) -> Option<&str> {
        self.live.objection()
    }

    /// Returns the committed chain and its balances.
    pub fn committed(&self) -> &Committed {
        &self.committed
    }

    /// Updates the model with something that a server reports, and checks it.
    fn observe_fact(&mut self, server: ServerId, fact: &Fact, moment: Moment) {
        // A commit index that directly follows a recovery was read from the disk.
        let is_inherited = self.just_recovered.take() == Some(server);
        match fact {
            Fact::Recovered { term, vote, snapshot, blocks } => {
                self.just_recovered = Some(server);
                let snapshot = snapshot.as_deref();
                self.recovered(server, *term, snapshot, blocks);
                let Self { violations, committed, disks, erasures, replicas, .. } = self;
                disks.recovered(violations, committed, server, (*term, *vote), (snapshot, blocks));
                let servers = replicas.keys().copied();
                erasures.recovered(violations, (committed, disks), server, servers);
            }
            Fact::EnteredTerm(term) => self.entered(server, *term),
            Fact::SnapshotTaken(checkpoint) | Fact::SnapshotInstalled { checkpoint, .. } => {
                self.begins_after(server, checkpoint);
            }
            Fact::Replied(reply) => {
                self.replica(server);
                let Self { violations, committed, replicas, .. } = self;
                answers::replied(violations, committed, &replicas[&server], *reply);
            }
            Fact::BecameFollower(term, _) => self.became(server, Role::Follower, *term),
            Fact::BecameCandidate(term) => self.became(server, Role::Candidate, *term),
            Fact::BecameLeader(term) => {
                self.became(server, Role::Leader, *term);
                let winner = &self.replicas[&server];
                self.elections.won(&mut self.violations, winner);
                agreement::elected(&mut self.violations, &self.committed, winner);
            }
            Fact::Truncated(from) => self.truncated(server, *from),
            Fact::Appended(block) => self.appended(server, block),
            Fact::Committed(height) => {
                let report = CommitReport { server, height: *height, moment, is_inherited };
                self.pending_commit = Some(report);
            }
            Fact::Applied { block, balances } => self.applied(server, block, balances),
            Fact::Mined { block, .. } => {
                self.answers.mined(block);
                if block.body().membership.is_some() {
                    let before = self.replica(server).log.membership().clone();
                    self.members.mined(block, &before);
                }
            }
            Fact::Voted(..)
            | Fact::BecamePreCandidate(_)
            | Fact::SnapshotRefused { .. }
            | Fact::MembershipChanged(_)
            | Fact::TransferBegan(_)
            | Fact::TransferGivenUp(_)
            | Fact::MiningBegan { .. }
            | Fact::MiningDropped { .. }
            | Fact::BlockRefused { .. }
            | Fact::Queued(_)
            | Fact::Relayed(..)
            | Fact::Held(_) => {}
        }
    }

    /// Records a client's request, or checks the reply that it has received.
    fn observe_client(&mut self, event: &client::Event) {
        match event {
            client::Event::Submitted { request, .. } => {
                let id = request.id;
                if self.live.knows(id) || self.committed.replay().index_of(id).is_some() {
                    self.answers.number_reused(id);
                }
                self.live.invoked(request);
            }
            // A request that an old record brings back has had its place in the history.
            client::Event::Resent { id, .. } if self.answers.is_repeated(*id) => {}
            client::Event::Resent { id, .. } => self.live.resent(*id),
            client::Event::Answered { id, verdict, .. } => {
                if let Verdict::Stale { .. } = verdict {
                    let up = self.replicas.values().filter(|replica| replica.role != Role::Down);
                    let intact = up.filter(|replica| !self.disks.is_damaged(replica.id));
                    self.answers.called_unknown(&mut self.violations, *id, intact);
                }
                let is_repeated = self.answers.is_repeated(*id);
                let asked = (*id, self.live.asked(*id));
                self.answers.answered(&mut self.violations, &self.committed, asked, *verdict);
                if !is_repeated {
                    self.live.answered(&mut self.violations, *id, *verdict);
                }
            }
            client::Event::Busy { .. } | client::Event::Ignored { .. } => {}
        }
    }

    /// Returns the copy of a server, and creates it on first use. Some callers only need it to
    /// exist, so that they can borrow it beside other fields.
    fn replica(&mut self, id: ServerId) -> &mut Replica {
        let Self { replicas, genesis, initial_members, .. } = self;
        replicas.entry(id).or_insert_with(|| Replica::new(id, genesis, initial_members))
    }

    /// Applies durable writes to the copy of a server's disk, and checks it after each.
    fn written(&mut self, server: ServerId, writes: &[DiskRecord]) {
        self.replica(server);
        let Self { violations, committed, disks, replicas, .. } = self;
        for write in writes {
            disks.written(violations, committed, server, &[*write]);
            if let DiskRecord::State { committed: Some(last), .. } = write {
                disks.check_commit_record(violations, &replicas[&server], *last);
            }
        }
    }

    fn entered(&mut self, server: ServerId, term: Term) {
        self.replica(server);
        progress::entered(&mut self.violations, &self.replicas[&server], term);
        self.replica(server).term = term;
    }

    fn became(&mut self, server: ServerId, role: Role, term: Term) {
        self.entered(server, term);
        self.replica(server).role = role;
    }
}
