//! Commit certificates: the leader builds them from signed acknowledgements, and followers advance
//! their commit index only by them. An [`Answer`] is one such acknowledgement, and a certificate is
//! a quorum of them.
//!
//! A certificate can prove more than its leader has committed. While the members change, the leader
//! needs a majority of the new voters too, but an earlier block is proved by the old voters alone.
//! That block cannot be lost any more, but a follower must not apply it yet: a balance check at the
//! follower would show a payment that a later balance check at the leader misses. So a follower
//! commits only up to the certificate's lowest acknowledgement, which is always at the leader's
//! commit index.

use super::MessageProof;
use crate::base::{Change, Index, Map, ServerId};
use crate::server::Server;
use crate::sign::{Answer, CommitCertificate};
use std::sync::Arc;

impl Server {
    /// Returns whether the certificate in this server's excerpt proves its commit index, or none is
    /// needed. The signatures are not checked again.
    #[doc(hidden)]
    pub fn proves_commit(&self) -> bool {
        let Some(signing) = &self.signing else { return true };
        let commit = self.raft.commit();
        match &signing.certificate {
            _ if commit == Index::ZERO => true,
            Some(certificate) => self.proved_from(commit, certificate).is_some(),
            // A snapshot has its own certificate.
            None => commit == self.base(),
        }
    }

    /// Returns the highest index of the log, from `lowest` on, that a certificate proves committed.
    fn proved_from(&self, lowest: Index, certificate: &CommitCertificate) -> Option<Index> {
        let downwards = (lowest.0..=self.raft.last_index().0).rev().map(|height| {
            let height = Index(height);
            (self.block(height).id(), self.raft.membership_at(height).1)
        });
        certificate.commits(downwards).map(|block| block.height)
    }

    /// Builds a certificate from the followers' acknowledgements if this leader's commit index has
    /// advanced.
    ///
    /// It uses the lowest acknowledgements that suffice, so that followers have the blocks that
    /// they name. The leader's own is for the commit index, and none is lower.
    pub(in crate::server) fn certify(&mut self) {
        let Some(signing) = &self.signing else { return };
        let commit = self.raft.commit();
        let term = self.raft.term();
        let block = self.block(commit);
        let is_own =
            block.term() == term && block.proof().is_some_and(|proof| proof.leader == self.id);
        if !is_own || signing.certified == Some(block.id()) {
            return;
        }

        // Take each server's lowest acknowledgement that covers the commit index.
        let lowest = signing.answers.iter().filter_map(|(follower, answers)| {
            answers.range(commit..).next().map(|(_, answer)| (*follower, *answer))
        });
        let mut answers: Vec<(ServerId, Answer)> = lowest.collect();
        answers.push((self.id, signing.answer(block.id())));
        answers.sort_by_key(|(_, answer)| answer.height);

        // Add them from the lowest upwards, until they form a quorum.
        let mut chosen: Map<ServerId, Answer> = Map::new();
        let is_quorum = |chosen: &Map<ServerId, Answer>| {
            let height = |server| chosen.get(&server).map_or(Index::ZERO, |answer| answer.height);
            self.raft.reached(height) >= commit
        };
        for (server, answer) in answers {
            chosen.insert(server, answer);
            if is_quorum(&chosen) {
                break;
            }
        }
        // With a rule switched off, Raft may commit a block that no quorum acknowledged.
        if !is_quorum(&chosen) {
            return;
        }

        // Keep the certificate. No later one can use an acknowledgement below the commit index.
        let certified = Some(block.id());
        let signing = self.signing.as_mut().expect("signing was checked above");
        signing.certified = certified;
        signing.certificate = Some(Arc::new(CommitCertificate { term, answers: chosen }));
        signing.answers.values_mut().for_each(|answers| *answers = answers.split_off(&commit));
    }

    /// Advances the commit index by the certificate in `proof`, and retries one that arrived before
    /// its blocks.
    pub(super) fn learn_commit(&mut self, proof: &MessageProof) {
        let Some(signing) = &mut self.signing else { return };
        let received = match proof {
            MessageProof::Commit(certificate) => Some(certificate.clone()),
            _ => None,
        };
        let early = signing.early.take();
        for certificate in received.into_iter().chain(early) {
            self.apply_certificate(certificate);
        }
    }

    /// Commits what a certificate proves, and keeps it for later if it names blocks beyond the log.
    fn apply_certificate(&mut self, certificate: Arc<CommitCertificate>) {
        let Some(signing) = &self.signing else { return };
        let last = self.raft.last_index();
        let is_early = certificate.answers.values().any(|answer| answer.height > last);

        // Signatures are costly, so they are verified only if the certificate brings news.
        let commit = match self.commit_by(&certificate) {
            Some(commit) if certificate.verify(&signing.verifier).is_ok() => Some(commit),
            _ => None,
        };

        let signing = self.signing.as_mut().expect("signing was checked above");
        if let Some(commit) = commit {
            self.raft.learn_commit(commit);
            signing.certificate = Some(certificate.clone());
        }
        if is_early {
            signing.early = Some(certificate);
        }
    }

    /// Returns the commit index that a certificate allows, if that is above the present one. The
    /// caller checks the signatures.
    fn commit_by(&self, certificate: &CommitCertificate) -> Option<Index> {
        let proved = self.proved_from(self.raft.commit().next(), certificate)?;

        // Go no further than the leader, for the reason at the top of this file. Runs saved by
        // earlier releases committed all that was proved, and must replay that way.
        if !self.setup.rules.has(Change::CommitBehindLeader) {
            return Some(proved);
        }
        let leader_commit = certificate.answers.values().map(|answer| answer.height).min()?;
        Some(proved.min(leader_commit)).filter(|commit| *commit > self.raft.commit())
    }
}
