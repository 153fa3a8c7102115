//! Signs the blocks that a leader mines, and verifies the signatures of blocks and transfers.
//!
//! A block's [`BlockProof`] has the signatures of its leader and its payers. The first block of a
//! term adds the votes that elected the leader. A block that changes the membership adds a
//! certificate that the previous change is committed.

use super::Signing;
use crate::bank::{Request, Transaction};
use crate::base::{Endpoint, Index, Membership};
use crate::chain::{self, Block, BlockProof};
use crate::server::rejection::Rejection;
use crate::server::{Server, Setup};
use crate::sign::{ElectionCertificate, Text};
use std::sync::Arc;

impl Server {
    /// Attaches the proof to a block that this leader has just mined.
    pub(in crate::server) fn signed(&self, block: &Block) -> Block {
        let Some(signing) = &self.signing else { return block.clone() };
        assert!(self.is_leader(), "only a leader makes blocks");
        // The block's requests are still in the mempool, with their payers' signatures.
        let signature_of = |transaction: &Transaction| {
            self.mempool.iter().find(|request| request.id == transaction.id)?.signature
        };
        let opens_term = block.term() > self.tip().term();
        let changes_members = block.body().membership.is_some();
        block.with_proof(BlockProof {
            leader: self.id,
            signature: signing.signer.sign(&Text::Block(block.id())),
            election: if opens_term { self.election(signing).map(Arc::new) } else { None },
            change: if changes_members { signing.certificates.newest().cloned() } else { None },
            transfers: block.body().transactions.iter().filter_map(signature_of).collect(),
        })
    }

    /// Returns whether this leader may put its certificate into a change of members. It waits for
    /// one of its own term, so that none from an earlier release's disk enters the chain.
    pub(in crate::server) fn may_certify_change(&self) -> bool {
        if self.setup.mixes_certificates() {
            return true;
        }
        !self.setup.signs() || self.has_term(self.raft.commit(), self.raft.term())
    }

    /// Builds the certificate of this leader's election.
    fn election(&self, signing: &Signing) -> Option<ElectionCertificate> {
        let term = self.raft.term();
        let last = signing.last_voted_for(term)?;
        let own_vote = signing.signer.sign(&Text::Vote { term, candidate: self.id, last });
        let mut votes = signing.votes.clone();
        votes.insert(self.id, own_vote);
        let maker = self.tip().proof().map(|proof| (proof.leader, proof.signature));
        Some(ElectionCertificate { term, candidate: self.id, last, maker, votes })
    }

    /// Verifies the proof of a block in a leader's append. The block follows this server's log up
    /// to index `fork`, and then the `earlier` blocks of the same append.
    pub(in crate::server) fn verify_received_proof(
        &self,
        fork: Index,
        earlier: &[Block],
        block: &Block,
    ) -> Result<(), Rejection> {
        let Some(signing) = &self.signing else { return Ok(()) };

        // Majorities refer to the membership at the parent, which began at index `begin`.
        let parent = earlier.last().unwrap_or(self.block(fork));
        let changed = earlier
            .iter()
            .rev()
            .find_map(|block| Some((block.height(), block.body().membership.as_ref()?)));
        let (begin, members) = changed.unwrap_or(self.raft.membership_at(fork));
        self.setup.verify_proof(parent, block, members)?;

        // A change of membership must prove that the previous one is committed, unless the
        // snapshot covers that one.
        if block.body().membership.is_none() || begin <= self.base() {
            return Ok(());
        }
        let change = block.proof().and_then(|proof| proof.change.as_ref());
        let change = change.ok_or(Rejection::NoChangeCertificate)?;
        change.verify(&signing.verifier).map_err(Rejection::InvalidChangeCertificate)?;
        // An ancestor above `fork` is in this append, and any other is in the log. The certificate
        // must commit one from `begin` on.
        let ancestor_at = |height: u64| match height.checked_sub(fork.0 + 1) {
            Some(position) => earlier.get(usize::try_from(position).ok()?),
            None => self.block_at(Index(height)),
        };
        let ancestors = (begin.0..block.height().0).rev().map_while(ancestor_at);
        match change.commits(ancestors.map(|ancestor| (ancestor.id(), members))) {
            Some(_) => Ok(()),
            None => Err(Rejection::PreviousChangeUncommitted(begin)),
        }
    }
}

impl Setup {
    /// Verifies the leader's and the payers' signatures on a block, if signatures are enabled.
    /// `members` is the membership at its parent.
    pub(in crate::server) fn verify_proof(
        &self,
        parent: &Block,
        block: &Block,
        members: &Membership,
    ) -> Result<(), Rejection> {
        let Some(keys) = &self.keys else { return Ok(()) };
        Ok(chain::check_proof(parent, block, members, &keys.verifier)?)
    }

    /// Returns whether a request has a valid signature or needs none.
    pub(in crate::server) fn is_signed(&self, request: &Request) -> bool {
        let (Some(keys), Some(transfer)) = (&self.keys, Transaction::from_request(request)) else {
            return true;
        };
        let client = Endpoint::Client(request.id.client);
        let is_valid = |signature| keys.verifier.verify(client, &transfer.text(), signature);
        request.signature.as_ref().is_some_and(is_valid)
    }
}
