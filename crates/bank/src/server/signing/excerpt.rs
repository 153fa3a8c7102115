//! Exports a server's signed chain as an [`Excerpt`], for an [audit](crate::audit) or a receipt.

use crate::audit::{Bank, Excerpt};
use crate::bank::{RequestId, Verdict};
use crate::base::Index;
use crate::chain::Block;
use crate::disk::Disk;
use crate::server::recovered::Recovered;
use crate::server::{Checkpoint, Server, Setup, Unreadable};
use crate::sign::CommitCertificate;
use std::sync::Arc;

impl Server {
    /// Returns the server's chain with all its signatures, or `None` if signatures are disabled.
    pub fn excerpt(&self) -> Option<Excerpt> {
        let certificate = self.signing.as_ref()?.certificates.newest().cloned();
        let above = self.base().0 + 1..=self.raft.last_index().0;
        let blocks = above.map(|height| self.block(Index(height)).clone());
        excerpt(&self.setup, self.checkpoint.as_deref(), blocks, certificate)
    }

    /// Returns a receipt for a committed outcome, as long as its block is not compacted.
    pub(in crate::server) fn receipt(
        &self,
        request: RequestId,
        verdict: &Verdict,
    ) -> Option<Excerpt> {
        let is_outcome = matches!(verdict, Verdict::Committed { .. } | Verdict::Refused { .. });
        if is_outcome { self.excerpt()?.receipt(request).ok() } else { None }
    }
}

/// Reads the signed chain from a server's disk, whether or not the server is running. Returns
/// `None` if signatures are disabled.
pub fn excerpt_of_disk(setup: &Setup, disk: &dyn Disk) -> Result<Option<Excerpt>, Unreadable> {
    let Recovered { checkpoint, blocks, certificate, .. } = Recovered::read(setup, disk)?;
    Ok(excerpt(setup, checkpoint.as_ref(), blocks.into_iter(), certificate.map(Arc::new)))
}

/// Builds the excerpt of a chain that starts at `checkpoint`, or at genesis.
fn excerpt(
    setup: &Setup,
    checkpoint: Option<&Checkpoint>,
    above: impl Iterator<Item = Block>,
    commit: Option<Arc<CommitCertificate>>,
) -> Option<Excerpt> {
    let members = setup.membership.clone();
    let keys = setup.keys.as_ref()?.verifier.keys().clone();
    let first = checkpoint.map_or(&setup.genesis, |checkpoint| &checkpoint.block);
    let proof = checkpoint.and_then(|checkpoint| checkpoint.proof.as_deref());
    // The excerpt names its first members only if they have changed since genesis. That includes
    // members that changed and changed back, which the certificates in `changes` reveal.
    let has_changed = |checkpoint: &&Checkpoint| {
        checkpoint.membership != members || proof.is_some_and(|proof| !proof.changes.is_empty())
    };
    Some(Excerpt {
        request: None,
        members: checkpoint.filter(has_changed).map(|checkpoint| checkpoint.membership.clone()),
        elections: proof.map_or(Vec::new(), |proof| proof.elections.clone()),
        blocks: std::iter::once(first.clone()).chain(above).collect(),
        commit: commit.or_else(|| Some(proof?.commit.clone())),
        bank: Arc::new(Bank { genesis: setup.genesis.clone(), keys, members }),
    })
}
