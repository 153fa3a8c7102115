//! Read-only access to the state of a [`Raft`], for its caller, for checkers and for a user
//! interface that draws roles, timers and progress. Nothing here is part of the algorithm.

use super::read::Reader;
use super::{
    Entry, HardState, Incarnation, Log, Progress, Raft, ReadId, ReadStage, Role, Round, Snapshot,
    State, Timer,
};
use crate::base::{Index, Map, Membership, ServerId, Term};

static NO_VOTES: Map<ServerId, bool> = Map::new();

impl<E: Entry> Raft<E> {
    /// Returns this server's id.
    pub fn id(&self) -> ServerId {
        self.config.id
    }

    pub fn config(&self) -> &super::Config {
        &self.config
    }

    /// Returns this server's role in the current term.
    pub fn role(&self) -> Role {
        match self.state {
            State::Follower(_) => Role::Follower,
            State::PreCandidate(_) => Role::PreCandidate,
            State::Candidate(_) => Role::Candidate,
            State::Leader(_) => Role::Leader,
        }
    }

    /// Returns the current term, which may not be durable yet.
    pub fn term(&self) -> Term {
        self.hard_state.term
    }

    /// Returns the vote in the current term, which may not be durable yet.
    pub fn vote(&self) -> Option<ServerId> {
        self.hard_state.vote
    }

    /// Returns the term, vote and commit index that are on disk.
    pub fn durable_hard_state(&self) -> HardState {
        self.durability.hard_state()
    }

    /// Returns the leader of the current term, if known.
    pub fn leader(&self) -> Option<ServerId> {
        match &self.state {
            State::Follower(follower) => follower.leader,
            State::PreCandidate(_) | State::Candidate(_) => None,
            State::Leader(_) => Some(self.config.id),
        }
    }

    /// Returns the commit index.
    pub fn commit(&self) -> Index {
        self.commit
    }

    /// Returns the last index that was released to be applied.
    pub fn applied(&self) -> Index {
        self.applied
    }

    /// Returns the index up to which the log is durable.
    pub fn durable(&self) -> Index {
        self.durability.last_index()
    }

    /// Whether the caller is still writing a `Ready` (a batch of writes) to disk. The output of
    /// that `Ready`, and all later output, is held back meanwhile.
    #[doc(hidden)]
    pub fn is_persisting(&self) -> bool {
        self.durability.is_waiting()
    }

    /// Returns the number that this server currently puts into its read-index requests.
    #[doc(hidden)]
    pub fn incarnation(&self) -> Incarnation {
        self.incarnation
    }

    /// Returns the index of the last entry, durable or not.
    pub fn last_index(&self) -> Index {
        self.log.last_index()
    }

    /// Returns the term of the last entry, or 0.
    pub fn last_term(&self) -> Term {
        self.log.last_term()
    }

    /// Returns the log, including entries that are not durable yet.
    pub fn log(&self) -> &Log<E> {
        &self.log
    }

    /// Returns the latest snapshot, which ends at the log's base.
    pub fn snapshot(&self) -> Option<&Snapshot> {
        self.snapshot.as_ref()
    }

    /// Returns the current membership: the latest in the log, committed or not (dissertation §4.1).
    pub fn membership(&self) -> &Membership {
        self.memberships.latest()
    }

    /// Returns the membership in effect at an index, and the index at which it began. For a
    /// membership that came from a snapshot, that is the snapshot's last index.
    pub fn membership_at(&self, index: Index) -> (Index, &Membership) {
        self.memberships.at(index)
    }

    /// Returns the index of the entry that set the current membership, which may be compacted. For
    /// a membership that came from a snapshot, returns the snapshot's last index.
    pub fn membership_index(&self) -> Index {
        self.memberships.latest_index()
    }

    /// Returns a follower's replication progress, if this server is the leader.
    pub fn progress(&self, peer: ServerId) -> Option<&Progress> {
        match &self.state {
            State::Leader(leader) => leader.progress.get(&peer),
            _ => None,
        }
    }

    /// Returns the replies so far in this server's election or pre-vote: true for a granted vote.
    pub fn votes(&self) -> &Map<ServerId, bool> {
        match &self.state {
            State::PreCandidate(campaign) | State::Candidate(campaign) => &campaign.votes,
            State::Follower(_) | State::Leader(_) => &NO_VOTES,
        }
    }

    /// Returns the election timer. Leaders and servers that cannot campaign have none.
    pub fn election_timer(&self) -> Option<Timer> {
        let timer = self.state.election_timer()?;
        self.may_campaign().then_some(timer)
    }

    /// Returns a leader's heartbeat timer.
    pub fn heartbeat_timer(&self) -> Option<Timer> {
        match &self.state {
            State::Leader(leader) => Some(leader.heartbeat_timer),
            _ => None,
        }
    }

    /// Returns a leader's CheckQuorum timer.
    pub fn quorum_timer(&self) -> Option<Timer> {
        match &self.state {
            State::Leader(leader) => Some(leader.quorum_timer),
            _ => None,
        }
    }

    /// Returns the timer after which a leader abandons its leadership transfer.
    pub fn transfer_timer(&self) -> Option<Timer> {
        match &self.state {
            State::Leader(leader) => leader.transfer.map(|transfer| transfer.timer),
            _ => None,
        }
    }

    /// Returns a leader's latest heartbeat round.
    pub fn round(&self) -> Option<Round> {
        match &self.state {
            State::Leader(leader) => Some(leader.round),
            _ => None,
        }
    }

    /// Returns the stage of a read that this server accepted, or `None` if it is not pending.
    pub fn read_stage(&self, id: ReadId) -> Option<ReadStage> {
        let confirmed = self.confirmed_reads.iter().find(|(read, _)| *read == id);
        if let Some((_, index)) = confirmed {
            return Some(ReadStage::Confirmed(*index));
        }
        match &self.state {
            State::Leader(leader) => leader.reads.stage(Reader::Own(id)),
            State::Follower(follower) => {
                let is_forwarded = follower.reads.iter().any(|read| read.id == id);
                is_forwarded.then_some(ReadStage::PassedOn(follower.leader?))
            }
            State::PreCandidate(_) | State::Candidate(_) => None,
        }
    }

    /// Returns the stage of a read that `follower` forwarded to this leader.
    pub fn read_stage_of(&self, follower: ServerId, id: ReadId) -> Option<ReadStage> {
        match &self.state {
            State::Leader(leader) => leader.reads.stage_of_forwarded(follower, id),
            _ => None,
        }
    }

    /// Counts the reads that this server has accepted or forwarded and that are not confirmed yet.
    pub fn unconfirmed_reads(&self) -> usize {
        match &self.state {
            State::Leader(leader) => leader.reads.len(),
            State::Follower(follower) => follower.reads.len(),
            State::PreCandidate(_) | State::Candidate(_) => 0,
        }
    }
}
