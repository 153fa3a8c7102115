//! The configuration shared by all servers of a cluster, and the block checks that depend on it.

use super::rejection::Rejection;
use crate::bank::{Ledger, Request, Transaction};
use crate::base::{Endpoint, Hash, Membership, Rule, Rules, Span};
use crate::chain::{self, Block};
use crate::sign::{Keyring, Signer, Verifier};

/// The cluster-wide configuration, identical on every server.
#[derive(Clone, Debug)]
pub struct Setup {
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

/// The key material for signing and verifying.
#[derive(Clone, Debug)]
pub struct Keys {
    /// The seed that all private keys derive from. Each server and client uses only its own key.
    seed: u64,
    genesis: Hash,
    /// Verifies the signatures of all servers and clients.
    pub verifier: Verifier,
}

impl Keys {
    /// Creates the keys for the chain with this genesis hash, which commits to `keyring`.
    pub fn new(seed: u64, keyring: Keyring, genesis: Hash) -> Self {
        Self { seed, genesis, verifier: Verifier::new(keyring, genesis) }
    }

    /// Returns the signer for one server or client.
    pub fn signer(&self, owner: Endpoint) -> Signer {
        Signer::new(self.seed, owner, self.genesis)
    }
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
    /// Number of blocks to apply after a snapshot's block before compacting, so that a slightly
    /// lagging follower can catch up from the log.
    pub keep_behind: u64,
}

impl Default for Limits {
    fn default() -> Self {
        Self { mempool: 64, reads: 64, uncommitted_blocks: 8, compact_after: 64, keep_behind: 16 }
    }
}

impl Setup {
    /// Returns whether block verification is switched on.
    pub(super) fn verifies(&self) -> bool {
        self.rules.is_on(Rule::Verification)
    }

    /// Returns whether every block in a log was verified, so that each ledger matches its block's
    /// state root. This also needs the consistency check: an inconsistent append is not verified,
    /// because Raft is expected to reject it.
    pub(super) fn all_blocks_verified(&self) -> bool {
        self.verifies() && self.rules.is_on(Rule::AppendConsistency)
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
        block.body().membership.as_ref().map_or(Ok(()), |members| self.verify_members(members))?;
        let fits = || parent.body().state_root == ledger.state_root();
        if !self.all_blocks_verified() && !fits() {
            return Err(Rejection::InvalidParent);
        }
        Ok(chain::verify(parent, block, ledger)?)
    }

    /// Verifies the leader's and the payers' signatures on a block, if signatures are enabled.
    /// `members` is the membership at its parent.
    pub(super) fn verify_proof(
        &self,
        parent: &Block,
        block: &Block,
        members: &Membership,
    ) -> Result<(), Rejection> {
        let Some(keys) = &self.keys else { return Ok(()) };
        Ok(chain::check_proof(parent, block, members, &keys.verifier)?)
    }

    /// Returns whether a request has a valid signature or needs none.
    pub(super) fn is_signed(&self, request: &Request) -> bool {
        let (Some(keys), Some(transfer)) = (&self.keys, Transaction::from_request(request)) else {
            return true;
        };
        let client = Endpoint::Client(request.id.client);
        let is_valid = |signature| keys.verifier.verify(client, &transfer.text(), signature);
        request.signature.as_ref().is_some_and(is_valid)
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
