//! Judges: they check every event of a run against the system's promises, in tests and on the page.
//!
//! They read the trace and nothing else, and they decide by definitions: what a committed block is,
//! what a balance is. As little as possible is shared with the engine, which could be wrong in the
//! same way: blocks are hashed, and the chain is executed, by code of their own. They say *whether*
//! a promise was kept; that it is kept is for the engine to see to.
//!
//! # What they know
//!
//! From the facts that servers report, the judges keep a copy of each server's role, term and log
//! ([`replica`]), and the chain that the servers agree on ([`committed`]), which they execute
//! themselves ([`money`]); and from the writes that became durable, a copy of what each server's
//! disk holds ([`disks`]). The committed chain is what servers *say* is committed: whoever speaks
//! first sets the standard, and whoever speaks otherwise later breaks a promise. The promises are
//! [`Property::ALL`]; each judge has a file of its own. What clients saw is judged by [`history`],
//! which says how, and proves it.
//!
//! # What an event costs
//!
//! No more the longer the chain is. Beside each block of a log stands a hash over all blocks up to
//! it ([`replica::Prefix`]), so that "these two logs agree up to height 5000" is one comparison. A
//! block is hashed again once for all the logs that it stands in. Only a recovery looks at a whole
//! log, as it must.
//!
//! # What stays in memory
//!
//! Nothing that grows with the chain. Of the committed chain the last [`BLOCKS_KEPT`] blocks are
//! kept, with the balances after each and the places of the requests in them; the copies of logs
//! and disks begin after their servers' snapshots, as these do. Dropped is what cannot matter any
//! more: blocks that no log holds ([`matching`]), elections of long ago ([`elections`]), and the
//! requests that have their answer ([`history`]). Of the violations of each property the first is
//! kept, the rest counted.
//!
//! A server that is further behind than what is kept is not judged by what it says of heights
//! below; but its log is compared, whole, once it reaches them.
//!
//! # Where servers lie
//!
//! Every violation is recorded, whoever caused it. But a lie excuses only what comes after it, only if it
//! can endanger safety at all ([`lies`]), and only promises about several servers together
//! ([`Property::needs_honesty`]). The [`Accountability`] adds what signatures promise.
//!
//! # Caveats
//!
//! - A server reports that its commit index rose *before* it reports the blocks that the same
//!   message brought. So a commit index is judged at the first event that is not a change of that
//!   server's log.
//! - A vote is judged when it is told to others and when it is written; that it is written before
//!   it is told, is not.
//! - What a snapshot on a disk holds is judged when its server says that it takes it, not as it is
//!   written.
//! - They begin with the run, at the highest snapshot that the disks bring back, for which they
//!   have only its own word. What was committed after it they learn when servers say so again, so a
//!   loss that only the disks of a former run could show goes unseen; random runs that begin anew
//!   from their disks take their judges along.
//! - Somebody who edits disks can break promises without any fault of the engine. The judges say
//!   that they are broken, not whose fault it is.

mod agreement;
mod answers;
mod blocks;
mod certificates;
mod committed;
mod damage;
mod disks;
mod elections;
mod erasure;
mod forks;
pub mod history;
mod lies;
mod logs;
mod matching;
mod members;
mod money;
mod progress;
mod property;
mod replica;
mod rule_effect;
#[cfg(test)]
mod testing;
#[cfg(test)]
mod tests;
mod trial;
mod violations;

pub use committed::{BLOCKS_KEPT, Balances, Committed};
pub use property::Property;
pub use rule_effect::RuleEffect;
pub use trial::Accountability;
pub use violations::{Ruling, Violation};

pub use crate::legacy::check::*;

use crate::action::ActionKind;
use crate::bank::Ledger;
use crate::base::{AccountId, Hash, Index, Map, Membership, ServerId, Term};
use crate::chain::Block;
use crate::client;
use crate::server::Fact;
use crate::sign::Verifier;
use crate::trace::{DiskRecord, Event, EventId, EventKind};
use answers::Answers;
use disks::Disks;
use elections::Elections;
use erasure::Erasures;
use history::Live;
use lies::Tricks;
use matching::Holdings;
use members::MemberRequests;
use replica::{Prefix, Replica, Role};
use violations::{Moment, Violations};

/// The judges. What they find depends on the events alone, in their order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Checkers {
    violations: Violations,
    genesis: Block,
    /// Leading zero bits that a block's hash must have.
    difficulty: u8,
    /// Who belongs to the cluster after genesis.
    founders: Membership,
    replicas: Map<ServerId, Replica>,
    committed: Committed,
    /// A commit index that is judged once its server's log has caught up.
    claim: Option<Claim>,
    /// The server that has just begun a life, until anybody does anything else.
    recovered: Option<ServerId>,
    elections: Elections,
    holdings: Holdings,
    /// Of blocks whose past is not known: the prefix that counts as theirs in all logs.
    anchors: Map<(Index, Hash), Prefix>,
    disks: Disks,
    /// True if servers can notice that they lost blocks.
    allows_damage: bool,
    erasures: Erasures,
    members: MemberRequests,
    answers: Answers,
    live: Live,
    /// Where servers sign.
    trial: Option<Accountability>,
    tricks: Tricks,
}

/// A server's word that its log is committed up to a height.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Claim {
    server: ServerId,
    height: Index,
    moment: Moment,
    /// It has this from its disk: the height was committed in a former life, by whoever belonged
    /// to the cluster then.
    is_inherited: bool,
}

impl Checkers {
    /// New judges for a bank with these accounts and this difficulty.
    pub fn new(opening: &Ledger, genesis: &Block, founders: &Membership, difficulty: u8) -> Self {
        Self {
            violations: Violations::default(),
            genesis: genesis.clone(),
            difficulty,
            founders: founders.clone(),
            replicas: Map::new(),
            committed: Committed::new(opening, genesis, founders),
            claim: None,
            recovered: None,
            elections: Elections::default(),
            holdings: Holdings::default(),
            anchors: Map::new(),
            disks: Disks::default(),
            allows_damage: false,
            erasures: Erasures::default(),
            members: MemberRequests::default(),
            answers: Answers::default(),
            live: Live::new(opening),
            trial: None,
            tricks: Tricks::default(),
        }
    }

    /// The same judges, who hear what is signed, too.
    pub fn with_trial(self, verifier: Option<Verifier>) -> Self {
        Self { trial: verifier.map(Accountability::new), ..self }
    }

    /// What signatures have proved, where servers sign.
    pub fn trial(&self) -> Option<&Accountability> {
        self.trial.as_ref()
    }

    /// Looks at the next event.
    pub fn observe(&mut self, event: &Event) {
        self.settle_claim(&event.what);
        if event.id == EventId(1) {
            self.members.reloaded();
        }
        self.violations.hear(event.into());
        if let Some(trial) = &mut self.trial {
            trial.observe(event);
            self.observe_lies(event);
        }
        match &event.what {
            EventKind::Server(server, fact) => self.observe_fact(*server, fact, event.into()),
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
            EventKind::Sent(passage) => {
                self.elections.note_request(passage);
                if let Some((voter, term, candidate)) = progress::vote_told(passage) {
                    self.replica(voter);
                    let Self { violations, replicas, .. } = self;
                    let replica = replicas.get_mut(&voter).expect("the server is known");
                    progress::voted(violations, replica, term, candidate);
                    self.observe_vote(voter, term, candidate);
                }
            }
            EventKind::Arrived(passage) => {
                if let Some((voter, term, candidate)) = progress::vote_told(passage) {
                    self.elections.voted(voter, term, candidate);
                }
            }
            EventKind::Acted(action) => match action.kind() {
                ActionKind::Members { membership } => {
                    self.members.requested(&self.committed, membership, event.cause.is_some());
                }
                other => self.observe_damage(other),
            },
            EventKind::Duplicated(_)
            | EventKind::Tampered(_)
            | EventKind::Dropped(..)
            | EventKind::Timer(_) => {}
        }
    }

    /// The result for each property, in the order of [`Property::ALL`].
    pub fn verdicts(&self) -> impl Iterator<Item = Ruling<'_>> {
        self.violations.rulings()
    }

    /// The first violation of each property that was violated.
    pub fn violations(&self) -> impl Iterator<Item = &Violation> {
        self.verdicts().filter_map(|ruling| ruling.violation)
    }

    /// True if no property was ever violated.
    pub fn is_clean(&self) -> bool {
        self.violations().next().is_none()
    }

    /// The chain that the servers agree on, with the balances that it leads to.
    pub fn committed(&self) -> &Committed {
        &self.committed
    }

    fn observe_fact(&mut self, server: ServerId, fact: &Fact, moment: Moment) {
        let is_inherited = self.recovered.take() == Some(server);
        match fact {
            Fact::Recovered { term, vote, snapshot, blocks } => {
                self.recovered = Some(server);
                let snapshot = snapshot.as_deref();
                self.recovered(server, *term, snapshot, blocks);
                let Self { violations, committed, disks, erasures, replicas, .. } = self;
                disks.recovered(violations, committed, server, (*term, *vote), (snapshot, blocks));
                erasures.recovered(
                    violations,
                    (committed, disks),
                    server,
                    replicas.keys().copied(),
                );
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
                self.claim = Some(Claim { server, height: *height, moment, is_inherited });
            }
            Fact::Applied { block, balances } => self.applied(server, block, balances),
            Fact::Mined { block, .. } if block.body().membership.is_some() => {
                let before = self.replica(server).log.membership().clone();
                self.members.mined(block, &before);
            }
            Fact::Voted(..)
            | Fact::BecamePreCandidate(_)
            | Fact::SnapshotRefused { .. }
            | Fact::MembershipChanged(_)
            | Fact::TransferBegan(_)
            | Fact::TransferGivenUp(_)
            | Fact::MiningBegan { .. }
            | Fact::Mined { .. }
            | Fact::MiningDropped { .. }
            | Fact::BlockRefused { .. }
            | Fact::Queued(_)
            | Fact::Relayed(..)
            | Fact::Held(_) => {}
        }
    }

    fn observe_client(&mut self, event: &client::Event) {
        match event {
            client::Event::Submitted { request, .. } => self.live.invoked(request),
            client::Event::Resent { id, .. } => self.live.resent(*id),
            client::Event::Answered { id, verdict, .. } => {
                let asked = (*id, self.live.asked(*id));
                self.answers.answered(&mut self.violations, &self.committed, asked, *verdict);
                self.live.answered(&mut self.violations, *id, *verdict);
            }
            client::Event::Busy { .. } | client::Event::Ignored { .. } => {}
        }
    }

    fn replica(&mut self, id: ServerId) -> &mut Replica {
        let Self { replicas, genesis, founders, .. } = self;
        replicas.entry(id).or_insert_with(|| Replica::new(id, genesis, founders))
    }

    fn written(&mut self, server: ServerId, writes: &[DiskRecord]) {
        self.replica(server);
        let Self { violations, committed, disks, replicas, .. } = self;
        for write in writes {
            disks.written(violations, committed, server, &[*write]);
            if let DiskRecord::State { committed: Some(last), .. } = write {
                disks.says_committed(violations, &replicas[&server], *last);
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

    /// Judges a commit index that was reported, unless the next event still belongs to it.
    fn settle_claim(&mut self, next: &EventKind) {
        let Some(Claim { server, height, moment, is_inherited }) = self.claim else { return };
        let is_log_change = |fact: &Fact| {
            matches!(
                fact,
                Fact::Truncated(_)
                    | Fact::Appended(_)
                    | Fact::SnapshotTaken(_)
                    | Fact::SnapshotInstalled { .. }
            )
        };
        if matches!(next, EventKind::Server(id, fact) if *id == server && is_log_change(fact)) {
            return;
        }
        self.claim = None;
        self.violations.hear(moment);
        self.commit(server, height, is_inherited);
    }

    /// A server knows its log as committed up to a height.
    fn commit(&mut self, server: ServerId, height: Index, is_inherited: bool) {
        self.replica(server);
        let Self { violations, committed, replicas, disks, answers, live, members, .. } = self;
        let replica = replicas.get_mut(&server).expect("the server is known");
        let agrees = agreement::claimed(violations, committed, replica, height);
        progress::committed(violations, replica, height);
        replica.committed = height;
        progress::heights(violations, replica);
        let term = replica.term;
        let before = committed.height();
        if agrees {
            for at in before.0 + 1..=height.min(replica.log.last()).0 {
                let Some(entry) = replica.log.get(Index(at)) else { break };
                committed.push(violations, &entry.block, term);
                live.committed(violations, &entry.block);
                members.committed(violations, &entry.block);
            }
        }
        if committed.height() > before {
            answers.forget_below(committed.base());
            if is_inherited {
                committed.inherit();
                disks.inherited(violations, committed);
            } else {
                disks.extended(violations, committed, replica);
            }
            agreement::extended(violations, committed, term, replicas.values());
            replicas.values().for_each(|it| agreement::may_lead(violations, committed, it));
        }
    }

    fn applied(&mut self, server: ServerId, block: &Block, balances: &[(AccountId, u64)]) {
        let height = block.height();
        // What is applied counts as committed, said or unsaid.
        if height > self.replica(server).committed {
            self.commit(server, height, false);
        }
        let Self { violations, committed, replicas, answers, .. } = self;
        let replica = replicas.get_mut(&server).expect("the server is known");
        agreement::applied(violations, committed, replica, block);
        replica.applied = height;
        progress::heights(violations, replica);
        money::applied(violations, committed, server, block, balances);
        if committed.block(height).is_some_and(|agreed| agreed.hash() != block.hash()) {
            answers.contradicted(violations, committed, server, block);
        }
    }
}
