//! The saved runs of a deep search: one for each class of states.
//!
//! A class describes only the server that has just reached a milestone. That gives a few thousand
//! classes. Describing the whole cluster would make nearly every state a new one.

use super::super::Swarm;
use super::super::progress::Disruption;
use super::pick;
use crate::sim::World;
use raftbank_bank::base::random::{CERTAIN, Rng, happens, stream};
use raftbank_bank::base::{ServerId, reached_by_quorum};
use raftbank_bank::server::{Fact, Server};
use raftbank_raft::Role;
use rand::RngExt;
use std::collections::BTreeMap;

/// The most runs to save. Each takes about 100 kB.
const SAVED_MAX: usize = 10_000;

/// The most actions of a saved run. Longer ones are slow to copy, and hard to shrink.
const ACTIONS_MAX: usize = 150;

/// A step of the protocol, after which a fault is more likely than usual to expose a bug.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Milestone {
    Truncated,
    InstalledSnapshot,
    TookSnapshot,
    BecameFollower,
    BecameCandidate,
    BecameLeader,
    Voted,
    Appended,
    ChangedMembership,
    Committed,
    CommittedMembership,
    BeganTransfer,
}

impl Milestone {
    /// Returns the milestone that a server has reached by this fact, if it is one.
    pub(super) fn of(server: &Server, fact: &Fact) -> Option<Self> {
        Some(match fact {
            Fact::Truncated(_) => Self::Truncated,
            Fact::SnapshotInstalled { .. } => Self::InstalledSnapshot,
            Fact::SnapshotTaken(_) => Self::TookSnapshot,
            Fact::BecameFollower(..) => Self::BecameFollower,
            Fact::BecameCandidate(_) => Self::BecameCandidate,
            Fact::BecameLeader(_) => Self::BecameLeader,
            Fact::Voted(..) => Self::Voted,
            Fact::Appended(_) => Self::Appended,
            Fact::MembershipChanged(_) => Self::ChangedMembership,
            Fact::Committed(index) if *index == server.raft().membership_index() => {
                Self::CommittedMembership
            }
            Fact::Committed(_) => Self::Committed,
            Fact::TransferBegan(_) => Self::BeganTransfer,
            _ => return None,
        })
    }
}

/// The coarse state of one server at a milestone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Class {
    milestone: Milestone,
    role: Role,
    disruption: Disruption,
    unproved_since: Option<Disruption>,
    is_abstaining: bool,
    is_joint: bool,
    is_voter: bool,
    has_committed_membership: bool,
    last_block: Copies,
    has_block_of_term: bool,
    has_compacted_to_commit: bool,
    is_behind: bool,
}

impl Class {
    fn of(swarm: &Swarm, milestone: Milestone, id: ServerId) -> Self {
        let world = swarm.driver.world();
        let raft = world.running_server(id).raft();
        let watched = swarm.driver.progress.watched(id);
        let mut servers = world.nodes().filter_map(|(_, node)| node.server());
        Self {
            milestone,
            role: raft.role(),
            // `has_compacted_to_commit` says enough about the server's own snapshots.
            disruption: match watched.disruption {
                Disruption::Compaction => Disruption::None,
                Disruption::RestartFromSnapshot => Disruption::Restart,
                other => other,
            },
            unproved_since: watched.unproved_since,
            is_abstaining: raft.is_abstaining(),
            is_joint: raft.membership().is_joint(),
            is_voter: raft.membership().is_voter(id),
            has_committed_membership: raft.commit() >= raft.membership_index(),
            last_block: Copies::of_last_block(world, world.running_server(id)),
            has_block_of_term: raft.last_term() == raft.term(),
            has_compacted_to_commit: raft.log().base().index == raft.commit(),
            is_behind: servers.any(|other| other.raft().commit() > raft.commit()),
        }
    }
}

/// The extent to which a block is replicated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Copies {
    Only,
    Minority,
    Quorum,
    Committed,
}

impl Copies {
    fn of_last_block(world: &World, server: &Server) -> Self {
        let block = server.tip();
        let has_block =
            |id| world.server(id).and_then(|other| other.block_at(block.height())) == Some(block);
        if server.raft().commit() == block.height() {
            Self::Committed
        } else if reached_by_quorum(server.raft().membership(), has_block) {
            Self::Quorum
        } else if world.config().server_ids().any(|id| id != server.id() && has_block(id)) {
            Self::Minority
        } else {
            Self::Only
        }
    }
}

struct Saved {
    swarm: Box<Swarm>,
    /// The number of times that its class was reached or continued.
    visits: u64,
}

pub(super) struct Corpus {
    rng: Rng,
    /// Each class's position in `saved`.
    positions: BTreeMap<Class, usize>,
    saved: Vec<Saved>,
}

impl Corpus {
    pub(super) fn new(seed: u64) -> Self {
        Self { rng: stream(seed, "corpus"), positions: BTreeMap::new(), saved: Vec::new() }
    }

    pub(super) fn len(&self) -> usize {
        self.saved.len()
    }

    /// Counts a visit of the class of a server that has reached a milestone, and may save the run.
    pub(super) fn offer(&mut self, swarm: &Swarm, milestone: Milestone, id: ServerId) {
        let world = swarm.driver.world();
        if !is_cheap_to_continue(world) {
            return;
        }
        let copy = || Box::new(Swarm { target: Some(id), ..swarm.fork(world.seed()) });
        let class = Class::of(swarm, milestone, id);
        if let Some(position) = self.positions.get(&class) {
            // Shorter runs are preferred. Any other gets a chance too, because the saved run may
            // lack something that the class does not describe.
            let saved = &mut self.saved[*position];
            saved.visits += 1;
            let is_shorter = world.actions().len() < saved.swarm.driver.world().actions().len();
            let is_lucky = self.rng.random_range(0..2 * saved.visits) == 0;
            if is_lucky || (is_shorter && happens(&mut self.rng, CERTAIN / 2)) {
                saved.swarm = copy();
            }
        } else if self.saved.len() < SAVED_MAX {
            self.positions.insert(class, self.saved.len());
            self.saved.push(Saved { swarm: copy(), visits: 1 });
        }
    }

    /// Returns the least visited of a few random runs.
    ///
    /// # Panics
    /// If nothing is saved.
    pub(super) fn choose(&mut self) -> &Swarm {
        let Self { rng, saved, .. } = self;
        let rivals = pick(rng, &[8, 64]);
        let positions = (0..rivals).map(|_| rng.random_range(0..saved.len() as u64) as usize);
        let rarest = positions.min_by_key(|position| saved[*position].visits);
        let chosen = &mut saved[rarest.expect("there are rivals")];
        chosen.visits += 1;
        &chosen.swarm
    }
}

fn is_cheap_to_continue(world: &World) -> bool {
    !world.load().is_on() && world.actions().len() <= ACTIONS_MAX
}
