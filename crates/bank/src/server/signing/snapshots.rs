//! The certificates in a signed snapshot. A certificate is a majority's signatures: votes prove an
//! election, and acknowledgements (`answers`) prove a commit.
//!
//! A snapshot drops blocks, and with them the signatures that prove who led and what is committed.
//! So it keeps their certificates, and adds a commit certificate for exactly its last block. A
//! server does not have such a certificate for every block, so the snapshot may come a few blocks
//! late.

use crate::audit::ELECTIONS_KEPT;
use crate::chain::Block;
use crate::server::rejection::Rejection;
use crate::server::{Checkpoint, Server, Setup};
use crate::sign::{CertificateError, CommitCertificate, ElectionCertificate};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// The certificates that prove a checkpoint, and those kept from the blocks before it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckpointProof {
    /// A majority's acknowledgements of exactly the checkpoint's block.
    pub commit: Arc<CommitCertificate>,
    /// The election certificates of the compacted blocks, oldest first. At most
    /// [`ELECTIONS_KEPT`] are kept.
    pub elections: Vec<Arc<ElectionCertificate>>,
    /// The commit certificates that compacted membership changes carried, with the same limit.
    pub changes: Vec<Arc<CommitCertificate>>,
}

impl Server {
    /// Returns whether a snapshot at this block would have the certificate that it needs, if any.
    pub(in crate::server) fn can_prove(&self, block: &Block) -> bool {
        self.signing.is_none() || self.certificate_of(block).is_some()
    }

    /// Collects the certificates for a snapshot at this block: those of the previous snapshot and
    /// of the blocks since, without the oldest if there are too many.
    pub(in crate::server) fn checkpoint_proof(
        &self,
        block: &Block,
    ) -> Option<Arc<CheckpointProof>> {
        let commit = self.certificate_of(block)?.clone();
        let former = self.checkpoint.as_ref().and_then(|checkpoint| checkpoint.proof.as_ref());
        let mut elections = former.map_or(Vec::new(), |proof| proof.elections.clone());
        let mut changes = former.map_or(Vec::new(), |proof| proof.changes.clone());
        for block in self.raft.log().between(self.base(), block.height()) {
            let proof = block.proof();
            elections.extend(proof.and_then(|proof| proof.election.clone()));
            changes.extend(proof.and_then(|proof| proof.change.clone()));
        }
        elections.drain(..elections.len().saturating_sub(ELECTIONS_KEPT));
        changes.drain(..changes.len().saturating_sub(ELECTIONS_KEPT));
        Some(Arc::new(CheckpointProof { commit, elections, changes }))
    }

    fn certificate_of(&self, block: &Block) -> Option<&Arc<CommitCertificate>> {
        self.signing.as_ref()?.certificates.of_block(block.id())
    }
}

impl Checkpoint {
    /// Checks that a majority of the members acknowledged the checkpoint's block, and that its
    /// leader was elected.
    pub(in crate::server) fn verify_proof(&self, setup: &Setup) -> Result<(), Rejection> {
        let Some(keys) = &setup.keys else { return Ok(()) };
        let Self { block, membership: members, .. } = self;
        let proof = self.proof.as_ref().ok_or(Rejection::UnsignedSnapshot)?;
        let is_committed = proof.commit.commits([(block.id(), members)]).is_some();
        if !is_committed || proof.commit.verify(&keys.verifier).is_err() {
            return Err(Rejection::UncommittedSnapshot);
        }

        // An earlier election may have had other members, so only its signatures can be checked.
        for election in &proof.elections {
            let outcome = election.verify(&keys.verifier, members);
            if !matches!(outcome, Ok(()) | Err(CertificateError::NoMajority)) {
                return Err(Rejection::ForgedVotes(election.term));
            }
        }
        let elected = proof.elections.last().map(|election| (election.term, election.candidate));
        if elected != block.proof().map(|proof| (block.term(), proof.leader)) {
            return Err(Rejection::UnprovenLeader(block.term()));
        }
        Ok(())
    }
}
