//! Checkpoints, which replace the beginning of a pruned chain.
//!
//! A snapshot is the last block that it covers, the accounts, the sessions and the members. The
//! block is kept whole because its state root (the hash of the ledger after it) authenticates the
//! ledger, and the next block links to it. So a pruned chain can still be verified.
//! [`compaction`](super::compaction) decides when to take one.

use super::rejection::Rejection;
use super::{CheckpointProof, Setup};
use crate::bank::Ledger;
use crate::base::{Index, Membership};
use crate::chain::Block;
use crate::legacy;
use raftbank_raft::{Position, Snapshot};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::sync::Arc;

/// A block and the state after it. This is Raft's snapshot (paper §7), and the starting point of
/// recovery.
///
/// It is partly self-verifying: the block has valid proof of work, its body matches the body root,
/// and its state root matches the ledger. Later blocks link to it. Without signatures, however,
/// nothing proves the membership, or that the block was committed. For those, the server trusts its
/// disk or the leader.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Checkpoint {
    /// The last block that the checkpoint covers.
    pub block: Block,
    /// The balances and sessions after that block.
    pub ledger: Ledger,
    /// The membership after that block.
    pub membership: Membership,
    /// A majority's signatures that prove the block committed and its leader elected, if signatures
    /// are enabled.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub proof: Option<Arc<CheckpointProof>>,
}

impl Checkpoint {
    pub fn height(&self) -> Index {
        self.block.height()
    }

    /// Returns the term and index of the checkpoint's block.
    pub fn position(&self) -> Position {
        Position { term: self.block.term(), index: self.block.height() }
    }

    /// Serializes the checkpoint as Raft's snapshot data.
    pub(super) fn encode(&self) -> Vec<u8> {
        serde_json::to_vec(self).expect("a checkpoint can be written as JSON")
    }

    /// Parses the output of [`Checkpoint::encode`]. This also checks the block's hash, body root
    /// and proof of work. The `legacy` parser differs from serde's only in the wording of its
    /// errors.
    pub(super) fn decode(data: &[u8]) -> Result<Self, Rejection> {
        Ok(legacy::server::parse_json(str::from_utf8(data)?)?)
    }

    /// Decodes and verifies the checkpoint in a Raft snapshot.
    pub(super) fn of(snapshot: &Snapshot, setup: &Setup) -> Result<Self, Rejection> {
        let checkpoint = Self::decode(&snapshot.data)?;
        if checkpoint.position() != snapshot.last {
            return Err(Rejection::SnapshotIndex(checkpoint.height()));
        }
        if checkpoint.membership != snapshot.membership {
            return Err(Rejection::SnapshotMembership(checkpoint.membership));
        }
        checkpoint.verify(setup)?;
        Ok(checkpoint)
    }

    /// Converts the checkpoint to a Raft snapshot.
    pub fn to_snapshot(&self) -> Snapshot {
        let membership = self.membership.clone();
        Snapshot { last: self.position(), membership, data: self.encode().into() }
    }

    /// Runs the checks that decoding does not: the block has the cluster's difficulty, all members
    /// exist, the ledger matches the state root, and its accounts and total are this bank's.
    pub(super) fn verify(&self, setup: &Setup) -> Result<(), Rejection> {
        setup.verify_difficulty(&self.block)?;
        setup.verify_members(&self.membership)?;
        self.verify_proof(setup)?;
        if !self.position().may_end_snapshot() {
            let (height, term) = (self.height(), self.block.term());
            return Err(Rejection::ImpossiblePosition { height, term });
        }

        // The block vouches for the ledger.
        let (expected, found) = (self.block.body().state_root, self.ledger.state_root());
        if found != expected {
            return Err(Rejection::StateRoot { found, expected });
        }

        // The blocks since genesis are gone, so check what none of them can have changed.
        let accounts = |ledger: &Ledger| ledger.balances().keys().copied().collect::<Vec<_>>();
        if accounts(&self.ledger) != accounts(&setup.opening) {
            return Err(Rejection::ForeignAccounts);
        }
        if self.ledger.total() != setup.opening.total() {
            let (found, expected) = (self.ledger.total(), setup.opening.total());
            return Err(Rejection::Total { found, expected });
        }
        Ok(())
    }
}

/// Formats as `a snapshot of height 48, 00a1b2c3`.
impl fmt::Display for Checkpoint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "a snapshot of height {}, {}", self.height(), self.block.hash().short())
    }
}
