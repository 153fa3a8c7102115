//! Checkpoints, which replace the beginning of a pruned chain.

use super::{Keys, Setup};
use crate::bank::Ledger;
use crate::base::{Index, Membership};
use crate::chain::Block;
use crate::raft::{Position, Snapshot};
use crate::sign::{CertificateError, CommitCertificate, ElectionCertificate};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::sync::Arc;

/// The state after a block, and that block: Raft's snapshot (paper §7), and what recovery begins
/// with.
///
/// It proves itself as far as a chain can without its beginning: the block has its work, its body
/// is the one that its header names, and the body names the state root of the ledger. Blocks
/// after it link to it. Unless servers sign, nothing in it proves the membership, nor that the block was
/// ever committed; for that, whoever takes it trusts the disk or the leader that it comes from.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Checkpoint {
    /// The last block that is in it.
    pub block: Block,
    /// The accounts and sessions after it.
    pub ledger: Ledger,
    /// Who belongs to the cluster after it.
    pub membership: Membership,
    /// The signatures for it, where servers sign.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub proof: Option<Arc<CheckpointProof>>,
}

/// What proves a checkpoint, and what remains of the signatures on the blocks before it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckpointProof {
    /// A majority has answered for just this block.
    pub commit: Arc<CommitCertificate>,
    /// The votes for the leaders who made the chain's blocks, the latest last, at most
    /// [`ELECTIONS_KEPT`](crate::audit::ELECTIONS_KEPT).
    pub elections: Vec<Arc<ElectionCertificate>>,
    /// What changes of the members brought, to prove the one before. Of these as many are kept.
    pub changes: Vec<Arc<CommitCertificate>>,
}

impl CheckpointProof {
    /// That a majority of `members` has this block, and that its leader was elected. All signatures
    /// must be right, those of the past too.
    fn verify(&self, block: &Block, members: &Membership, keys: &Keys) -> Result<(), String> {
        let verifier = &keys.verifier;
        let is_committed = self.commit.commits([(block.id(), members)]).is_some();
        if !is_committed || self.commit.verify(verifier).is_err() {
            return Err("nothing proves that its block is committed".to_owned());
        }
        let forged = |election: &&Arc<ElectionCertificate>| {
            let outcome = election.verify(verifier, members);
            !matches!(outcome, Ok(()) | Err(CertificateError::NoMajority))
        };
        if let Some(election) = self.elections.iter().find(forged) {
            return Err(format!("votes of term {} are forged", election.term));
        }
        let leader = self.elections.last().map(|election| (election.term, election.candidate));
        if leader != block.proof().map(|proof| (block.term(), proof.leader)) {
            return Err(format!("nothing proves who led term {}", block.term()));
        }
        Ok(())
    }
}

impl Checkpoint {
    pub fn height(&self) -> Index {
        self.block.height()
    }

    /// Its block's place in the log.
    pub fn position(&self) -> Position {
        Position { term: self.block.term(), index: self.block.height() }
    }

    /// As bytes, for Raft.
    pub(super) fn encode(&self) -> Vec<u8> {
        serde_json::to_vec(self).expect("a checkpoint can be written as JSON")
    }

    /// Reads what [`Checkpoint::encode`] wrote. A block whose hash, body or work does not hold is
    /// not read.
    pub(super) fn decode(data: &[u8]) -> Result<Self, String> {
        let text = str::from_utf8(data).map_err(|error| error.to_string())?;
        super::damage::parse_json(text).map_err(|error| error.to_string())
    }

    /// The checkpoint that Raft's snapshot holds, if it is one and is verified.
    pub(super) fn of(snapshot: &Snapshot, setup: &Setup) -> Result<Self, String> {
        let checkpoint = Self::decode(&snapshot.data)?;
        if checkpoint.position() != snapshot.last {
            return Err(format!("it is of height {}", checkpoint.height()));
        }
        if checkpoint.membership != snapshot.membership {
            return Err(format!("its members are {}", checkpoint.membership));
        }
        checkpoint.verify(setup)?;
        Ok(checkpoint)
    }

    /// As Raft keeps it and sends it.
    pub(crate) fn to_snapshot(&self) -> Snapshot {
        let (last, membership) = (self.position(), self.membership.clone());
        Snapshot { last, membership, data: self.encode().into() }
    }

    /// Verifies what reading it has not (a block is read only if hash, body and work hold): that its
    /// block asks for the cluster's work, that there are all of its members, that its ledger is
    /// the one that the block leads to, and that this is a ledger of this bank.
    pub(super) fn verify(&self, setup: &Setup) -> Result<(), String> {
        setup.verify_difficulty(&self.block)?;
        setup.verify_members(&self.membership)?;
        if let Some(keys) = &setup.keys {
            let proof = self.proof.as_ref().ok_or("nobody has signed it")?;
            proof.verify(&self.block, &self.membership, keys)?;
        }
        if !self.position().may_end_snapshot() {
            let (height, term) = (self.height(), self.block.term());
            return Err(format!("no snapshot can end at height {height} of term {term}"));
        }
        let (expected, found) = (self.block.body().state_root, self.ledger.state_root());
        if found != expected {
            let (expected, found) = (expected.short(), found.short());
            return Err(format!("its ledger is {found}, but its block leads to {expected}"));
        }
        let accounts = |ledger: &Ledger| ledger.balances().keys().copied().collect::<Vec<_>>();
        if accounts(&self.ledger) != accounts(&setup.opening) {
            return Err("its accounts are not those of this bank".to_owned());
        }
        if self.ledger.total() != setup.opening.total() {
            let (found, expected) = (self.ledger.total(), setup.opening.total());
            return Err(format!("it holds {found} in all, and the bank opened with {expected}"));
        }
        Ok(())
    }
}

/// `a snapshot of height 48, 00a1b2c3`
impl fmt::Display for Checkpoint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "a snapshot of height {}, {}", self.height(), self.block.hash().short())
    }
}
