//! The configuration shared by all servers of a cluster, and the block checks that depend on it.

use super::Keys;
use super::rejection::Rejection;
use crate::bank::Ledger;
use crate::base::{Change, Membership, Rules, ServerId, Span};
use crate::chain::{self, Block};
use raftbank_raft::Config;

/// Maximum blocks per append, and maximum appends in flight to one follower. On a reordering link
/// only about one append gets through per round trip, so it must be able to carry everything mined
/// in that time.
const MAX_APPEND_BLOCKS: usize = 256;
const MAX_INFLIGHT_APPENDS: usize = 8;
/// Maximum bytes of blocks per append.
const MAX_APPEND_BYTES: usize = 128 * 1024;
/// The block and byte limits of early releases (before [`Change::LargeAppends`]), with which their
/// saved runs still replay.
const SMALL_APPENDS: (usize, usize) = (16, 32 * 1024);
/// Snapshot bytes per message. A new bank's snapshot takes one or two messages, so even short runs
/// exercise failures between chunks.
const CHUNK_BYTES: usize = 1024;
/// Snapshot bytes per message with signatures, where the election certificates are much larger than
/// the ledger.
const SIGNED_CHUNK_BYTES: usize = 8 * 1024;

/// The cluster-wide configuration, identical on every server.
#[derive(Clone, Debug)]
pub struct Setup {
    /// The rules that are switched on, and the revision: the version of the servers' behaviour,
    /// which is older if a run of an earlier release is replayed.
    pub rules: Rules,
    /// The number of servers, members or not.
    pub servers: u8,
    /// The initial membership. Other servers wait to be added.
    pub membership: Membership,
    /// Block 0.
    pub genesis: Block,
    /// The ledger at genesis.
    pub opening: Ledger,
    /// Raft's timing.
    pub timing: Timing,
    /// Mining parameters.
    pub work: Work,
    /// Limits on queues and log growth.
    pub limits: Limits,
    /// All keys, if signatures are enabled.
    pub keys: Option<Keys>,
}

/// Raft's timing (paper §5.2, §5.6): broadcast time ≪ election timeout.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timing {
    pub election_timeout_min: Span,
    /// The longest election timeout. Each timeout is drawn at random between the two bounds.
    pub election_timeout_max: Span,
    /// The interval between an idle leader's heartbeats.
    pub heartbeat_interval: Span,
}

/// Proof-of-work parameters and block capacity.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Work {
    /// Leading zero bits that a block's hash must have.
    pub difficulty: u8,
    /// The hash rate: nonces tried per second of virtual time.
    pub attempts_per_second: u64,
    /// Maximum number of transactions per block.
    pub block_capacity: usize,
}

/// Limits that bound every queue and the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// Maximum requests waiting to be mined, or for a leader to be known. A leader replies `Busy`
    /// beyond it.
    pub mempool: usize,
    /// Maximum pending balance checks.
    pub reads: usize,
    /// Maximum uncommitted blocks of its own term that a leader mines.
    pub uncommitted_blocks: u64,
    /// Number of blocks between snapshots, at least 1.
    pub compact_after: u64,
    /// Number of blocks to apply after a snapshot is due before compacting, so that a slightly
    /// lagging follower can catch up from the log.
    pub keep_behind: u64,
}

impl Default for Limits {
    fn default() -> Self {
        Self { mempool: 64, reads: 64, uncommitted_blocks: 8, compact_after: 64, keep_behind: 16 }
    }
}

impl Setup {
    /// Creates the setup of a bank that starts with the `opening` ledger, and has the voters S1 to
    /// S`servers`. All rules are on, and nobody signs.
    ///
    /// The timing suits message delays of tens of milliseconds, and a block takes about 25 ms of
    /// virtual time to mine. Change the fields for anything else.
    ///
    /// # Panics
    /// If `servers` is not between 1 and 9.
    pub fn new(servers: u8, opening: Ledger) -> Self {
        assert!(ServerId::new(servers).is_some(), "a bank has 1 to 9 servers");
        Self {
            rules: Rules::ALL_ON,
            servers,
            membership: Membership::of(ServerId::first(servers)),
            genesis: chain::genesis(&opening),
            opening,
            timing: Timing {
                election_timeout_min: Span::ms(150),
                election_timeout_max: Span::ms(300),
                heartbeat_interval: Span::ms(50),
            },
            work: Work { difficulty: 8, attempts_per_second: 10_000, block_capacity: 10 },
            limits: Limits::default(),
            keys: None,
        }
    }

    /// Returns the configuration of one server's Raft core.
    pub(super) fn raft_config(&self, id: ServerId) -> Config {
        let is_large = self.rules.has(Change::LargeAppends);
        let (max_append_entries, max_append_bytes) =
            if is_large { (MAX_APPEND_BLOCKS, MAX_APPEND_BYTES) } else { SMALL_APPENDS };
        Config {
            id,
            membership: self.membership.clone(),
            rules: self.rules,
            election_timeout_min: self.timing.election_timeout_min,
            election_timeout_max: self.timing.election_timeout_max,
            heartbeat_interval: self.timing.heartbeat_interval,
            max_append_entries,
            max_append_bytes,
            max_inflight_appends: MAX_INFLIGHT_APPENDS,
            snapshot_chunk_bytes: if self.signs() { SIGNED_CHUNK_BYTES } else { CHUNK_BYTES },
        }
    }

    /// Verifies a block against its parent and the cluster's difficulty, and returns the ledger
    /// after it.
    ///
    /// Without the difficulty check, a block could avoid the proof of work by declaring difficulty
    /// 0.
    pub(super) fn verify(
        &self,
        parent: &Block,
        block: &Block,
        ledger: &Ledger,
    ) -> Result<Ledger, Rejection> {
        self.verify_difficulty(block)?;
        if let Some(members) = &block.body().membership {
            self.verify_members(members)?;
        }
        // With a rule switched off, the log may hold a parent that does not match its ledger.
        if !self.all_blocks_verified() && parent.body().state_root != ledger.state_root() {
            return Err(Rejection::InvalidParent);
        }
        Ok(chain::verify(parent, block, ledger)?)
    }

    /// Checks that all members exist. A disk may come from a larger cluster.
    pub(super) fn verify_members(&self, membership: &Membership) -> Result<(), Rejection> {
        match membership.all().find(|member| member.number() > self.servers) {
            Some(member) => Err(Rejection::UnknownMember { member, servers: self.servers }),
            None => Ok(()),
        }
    }

    /// Checks that a block declares the cluster's difficulty.
    pub(super) fn verify_difficulty(&self, block: &Block) -> Result<(), Rejection> {
        let (found, expected) = (block.header().difficulty, self.work.difficulty);
        if found != expected {
            return Err(Rejection::Difficulty { found, expected });
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::bank::Verdict;
    use crate::base::Index;
    use crate::server::testing::{TestServer, opening};

    #[test]
    fn a_new_setup_is_enough_to_commit_a_payment() {
        let mut alone = TestServer::with_setup(Setup::new(1, opening(100)).into());
        alone.run(Span::secs(1));
        alone.request_transfer(1, 10);
        alone.run(Span::secs(1));
        assert_eq!(alone.verdicts(), [Verdict::Committed { height: Index(2) }]);
    }

    #[test]
    fn every_server_of_a_new_setup_votes() {
        assert_eq!(Setup::new(9, opening(100)).membership.voters().len(), 9);
    }

    #[test]
    #[should_panic(expected = "a bank has 1 to 9 servers")]
    fn a_tenth_server_is_refused() {
        Setup::new(10, opening(100));
    }
}
