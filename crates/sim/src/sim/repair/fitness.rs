//! Decides which servers could vote or be elected despite their damaged disks, once every server is
//! started, and repaired as far as that is possible without a leader.
//!
//! Repairs use this to keep a membership from depending on a server that cannot vote. The swarm
//! (randomized testing) uses it to tell a bank that is stuck by a bug from one that has lost too
//! many disks.

use crate::sim::World;
use raftbank_bank::base::{Change, Map, Membership, Rule, ServerId, reached_by_quorum};
use raftbank_bank::chain::Block;
use raftbank_bank::server::Server;
use raftbank_bank::server::repair::Damage;
use raftbank_raft::Position;

/// The part that a server can take in an election.
#[derive(Clone, Debug)]
pub enum Fitness {
    /// Its log is intact.
    Sound {
        end: Position,
        /// The last membership in its log.
        members: Membership,
        /// Whether it is a voter there, or was one before an uncommitted change.
        may_campaign: bool,
    },
    /// The server lost blocks, and votes only for a log that ends at this position or later.
    Short(Position),
    /// The server cannot start, or votes for nobody.
    Unfit,
}

impl World {
    /// Returns the fitness of a server. For one that is down, this verifies its whole disk.
    pub fn fitness(&self, id: ServerId) -> Fitness {
        self.server(id).map_or_else(|| self.fitness_on_disk(id), Fitness::of)
    }

    /// Returns the fitness that a server has after a crash, without its unsynced writes.
    pub(crate) fn fitness_on_disk(&self, id: ServerId) -> Fitness {
        let Some(node) = self.node(id) else { return Fitness::Unfit };
        if let Ok(server) = self.recover(id) {
            return Fitness::of(&server);
        }

        // The server cannot start as it is, so ask what a repair could make of its disk.
        let rules = self.config().rules;
        match Damage::of(self.setup(), node.disk().image()) {
            // A disk that was never used starts as a new one.
            Damage::StateLost if node.is_unused => {
                self.fitness_with(id, &[], self.setup().membership.clone())
            }
            // Removing the unreadable keys needs no leader. Runs from before `RecordLogEnd` have no
            // repairs.
            Damage::Salvageable { needs_leader_of: None, blocks, members, .. }
                if rules.has(Change::RecordLogEnd) =>
            {
                self.fitness_with(id, &blocks, members)
            }
            // The server can start from what it can read, and knows where its log ended. Runs from
            // before `SafeRepair` lack that step.
            Damage::Salvageable { refill_to: Some(end), .. } if rules.has(Change::SafeRepair) => {
                Fitness::Short(end)
            }
            _ => Fitness::Unfit,
        }
    }

    /// Returns the fitness of every server.
    pub fn fitness_of_all(&self) -> Map<ServerId, Fitness> {
        self.nodes.keys().map(|id| (*id, self.fitness(*id))).collect()
    }

    /// Whether any of these servers could win an election with the votes of the others.
    pub fn can_elect(&self, servers: &Map<ServerId, Fitness>) -> bool {
        // With the election restriction (paper §5.4.1) switched off, an intact server votes for any
        // log.
        let compares_logs = self.config().rules.is_on(Rule::ElectionRestriction);
        servers.values().filter_map(Fitness::candidacy).any(|(end, members)| {
            reached_by_quorum(members, |id| match servers.get(&id) {
                Some(Fitness::Sound { end: own, .. }) => *own <= end || !compares_logs,
                Some(Fitness::Short(threshold)) => *threshold <= end,
                Some(Fitness::Unfit) | None => false,
            })
        })
    }

    /// Returns the fitness of a server whose repair loses nothing.
    fn fitness_with(&self, id: ServerId, blocks: &[Block], members: Membership) -> Fitness {
        let last = blocks.last().unwrap_or(&self.setup().genesis);
        let end = Position { term: last.term(), index: last.height() };
        // The last change may be uncommitted, and may remove the server.
        let may_campaign =
            members.is_voter(id) || blocks.iter().any(|block| block.body().membership.is_some());
        Fitness::Sound { end, members, may_campaign }
    }
}

impl Fitness {
    pub fn of(server: &Server) -> Self {
        let raft = server.raft();
        // A server abstains while it lacks blocks that it once had.
        if raft.is_abstaining() {
            return raft.vote_threshold().map_or(Self::Unfit, Self::Short);
        }
        let members = raft.membership().clone();
        let committed = raft.membership_at(raft.commit()).1;
        let may_campaign = members.is_voter(server.id()) || committed.is_voter(server.id());
        Self::Sound { end: raft.log().last(), members, may_campaign }
    }

    /// Returns the log's end and the membership with which the server would campaign, if it can.
    pub fn candidacy(&self) -> Option<(Position, &Membership)> {
        match self {
            Self::Sound { end, members, may_campaign: true } => Some((*end, members)),
            _ => None,
        }
    }

    /// Returns the end of an intact log.
    pub(crate) fn sound_end(&self) -> Option<Position> {
        let Self::Sound { end, .. } = self else { return None };
        Some(*end)
    }

    /// Whether the server, despite any damage, could vote for a log that ends at `best`, the most
    /// up-to-date intact log among the voters.
    pub fn has_vote(&self, best: Option<Position>) -> bool {
        match self {
            Self::Sound { .. } => true,
            Self::Short(threshold) => Some(*threshold) <= best,
            Self::Unfit => false,
        }
    }
}
