//! Commit certificates: the leader builds them from signed acknowledgements, and followers advance
//! their commit index only by them. An [`Answer`] is one such acknowledgement, and a certificate is
//! a quorum of them.
//!
//! # Invariant
//!
//! **A signing server's newest certificate proves its commit index** ([`Server::proves_commit`]).
//! Without it, the server's chain fails an audit, and it cannot prove a change of members.
//!
//! All acknowledgements in a certificate are for the committed block itself, which is never
//! overwritten. So the invariant can break only where the commit index is set, and this file has
//! all four places:
//!
//! | a server | its certificate |
//! |---|---|
//! | commits as leader | [`Server::certify`] builds it |
//! | commits as follower | [`Server::learn_commit`] has received it |
//! | installs a snapshot | [`Server::adopt_certificate_of`] takes the snapshot's |
//! | restarts | [`Recovered::keep_proved_commit`] finds the best on its disk, and commits no more |
//!
//! Skip each early return for `mixes_certificates`: it replays [an old run](super::legacy).

use super::{MessageProof, Signing};
use crate::base::{Index, Map, ServerId, reached_by_quorum};
use crate::server::recovered::Recovered;
use crate::server::{Checkpoint, Server, Setup};
use crate::sign::{Answer, BlockId, CommitCertificate};
use std::sync::Arc;

/// A server's verified certificates, each under the commit index that it proves. The disk and the
/// ledger may lag behind the commit index, and need the older ones.
#[derive(Clone, Debug)]
pub(super) struct Certificates(Map<Index, Arc<CommitCertificate>>);

impl Certificates {
    pub(super) fn recover(disk: &Recovered) -> Self {
        let stored = disk.certificate.iter().cloned().map(Arc::new);
        Self(stored.map(|certificate| (disk.hard_state.commit, certificate)).collect())
    }

    pub(super) fn newest(&self) -> Option<&Arc<CommitCertificate>> {
        self.0.values().next_back()
    }

    /// Returns the certificate that can be checked with this block alone, if there is one.
    pub(super) fn of_block(&self, block: BlockId) -> Option<&Arc<CommitCertificate>> {
        self.0.values().find(|certificate| is_for_block(certificate, block))
    }

    fn up_to(&self, index: Index) -> Option<(&Index, &Arc<CommitCertificate>)> {
        self.0.range(..=index).next_back()
    }
}

impl Server {
    /// Returns whether the certificate in this server's excerpt proves its commit index, or none is
    /// needed. The signatures are not checked again.
    pub fn proves_commit(&self) -> bool {
        let Some(signing) = &self.signing else { return true };
        let commit = self.raft.commit();
        match signing.certificates.newest() {
            _ if commit == Index::ZERO => true,
            Some(certificate) => self.proved_from(commit, certificate).is_some(),
            // A snapshot has its own certificate.
            None => commit == self.base(),
        }
    }

    /// Builds a certificate from the followers' acknowledgements if this leader's commit index has
    /// advanced.
    pub(in crate::server) fn certify(&mut self) {
        let Some(signing) = &self.signing else { return };
        let commit = self.raft.commit();
        let term = self.raft.term();
        let block = self.block(commit);
        let is_own =
            block.term() == term && block.proof().is_some_and(|proof| proof.leader == self.id);
        let block = block.id();
        if !is_own || signing.certified == Some(block) {
            return;
        }

        // There is no quorum after a restart, or if a rule that is switched off allowed the commit.
        let Some(answers) = self.quorum_for(block, signing) else { return };
        self.keep_certificate(commit, Arc::new(CommitCertificate { term, answers }));

        // No later certificate can use an acknowledgement below the commit index.
        let signing = self.signing.as_mut().expect("signing was checked above");
        signing.certified = Some(block);
        signing.answers.values_mut().for_each(|answers| answers.forget_below(&commit));
    }

    /// Returns the acknowledgements of this block, with the leader's own, if they are a quorum.
    fn quorum_for(&self, block: BlockId, signing: &Signing) -> Option<Map<ServerId, Answer>> {
        if self.setup.mixes_certificates() {
            return self.lowest_quorum_from(block, signing);
        }
        let received = (signing.answers.iter())
            .filter_map(|(follower, answers)| Some((*follower, *answers.get(&block.height)?)));
        let answers: Map<_, _> = received.chain([(self.id, signing.answer(block))]).collect();
        let (_, members) = self.raft.membership_at(block.height);
        reached_by_quorum(members, |server| answers.contains_key(&server)).then_some(answers)
    }

    /// Advances the commit index by the certificate in `proof`, and retries one that arrived before
    /// its block.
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

    /// Commits what a certificate proves, or keeps it for later if its block is beyond the log.
    fn apply_certificate(&mut self, certificate: Arc<CommitCertificate>) {
        let commit = self.commit_by(&certificate);
        let last = self.raft.last_index();
        let signing = self.signing.as_mut().expect("only a signing server takes certificates");
        if certificate.answers.values().any(|answer| answer.height > last) {
            signing.early = Some(certificate.clone());
        }

        // Signatures are costly, so they are verified only if the certificate brings news.
        let Some(commit) = commit else { return };
        if certificate.verify(&signing.verifier).is_ok() {
            self.raft.learn_commit(commit);
            self.keep_certificate(commit, certificate);
        }
    }

    /// Returns the commit index that a certificate allows, if that is above the present one. The
    /// caller checks the signatures.
    fn commit_by(&self, certificate: &CommitCertificate) -> Option<Index> {
        let proved = self.proved_from(self.raft.commit().next(), certificate)?;
        if self.setup.mixes_certificates() {
            return self.commit_by_mixed(certificate, proved);
        }
        // A leader commits only by its own count.
        let counts = !self.is_leader() && is_for_block(certificate, self.block(proved).id());
        counts.then_some(proved)
    }

    /// Returns the highest index of the log, from `lowest` on, that a certificate proves committed.
    fn proved_from(&self, lowest: Index, certificate: &CommitCertificate) -> Option<Index> {
        let downwards = (lowest.0..=self.raft.last_index().0).rev().map(|height| {
            let height = Index(height);
            (self.block(height).id(), self.raft.membership_at(height).1)
        });
        certificate.commits(downwards).map(|block| block.height)
    }

    /// Takes the certificate of a snapshot that was just installed.
    pub(in crate::server) fn adopt_certificate_of(&mut self, checkpoint: &Checkpoint) {
        if self.setup.mixes_certificates() {
            return;
        }
        if let Some(proof) = &checkpoint.proof {
            self.keep_certificate(checkpoint.height(), proof.commit.clone());
        }
    }

    /// Adds the certificate of a new commit index, and drops those that nothing needs any more.
    fn keep_certificate(&mut self, commit: Index, certificate: Arc<CommitCertificate>) {
        let lowest_in_use = self.applied().min(self.recorded.hard_state.commit);
        let Some(Signing { certificates, .. }) = &mut self.signing else { return };
        if self.setup.mixes_certificates() {
            certificates.0 = Map::from_iter([(commit, certificate)]);
            return;
        }
        if let Some((&needed, _)) = certificates.up_to(lowest_in_use) {
            certificates.0.forget_below(&needed);
        }
        certificates.0.insert(commit, certificate);
    }

    /// Returns the commit index to store, and its certificate, given the last block that is both
    /// committed and durable. A later certificate would name a block that a crash can still lose.
    pub(in crate::server) fn commit_to_store(
        &self,
        durable_commit: Index,
    ) -> (Index, Option<Arc<CommitCertificate>>) {
        let Some(Signing { certificates, .. }) = &self.signing else {
            return (durable_commit, None);
        };
        if self.setup.mixes_certificates() {
            return (durable_commit, certificates.newest().cloned());
        }
        match certificates.up_to(durable_commit) {
            Some((commit, certificate)) => (*commit, Some(certificate.clone())),
            None => (Index::ZERO, None),
        }
    }
}

impl Recovered {
    /// Lowers the commit index to what the stored certificate proves. If that is nothing in the log,
    /// as after a crash between writing a snapshot and `state`, takes the snapshot's certificate.
    pub(in crate::server) fn keep_proved_commit(&mut self, setup: &Setup) {
        if !setup.signs() || setup.mixes_certificates() {
            return;
        }
        let base = self.base(setup).height();
        let chain = self.chain(setup);
        let downwards = chain.iter().rev().map(|(block, members)| (block.id(), *members));
        let proved = self.certificate.as_ref().and_then(|stored| stored.commits(downwards));
        let proved = proved.map_or(base, |block| block.height);
        self.hard_state.commit = self.hard_state.commit.min(proved);
        if self.hard_state.commit == base {
            self.certificate = self.snapshot_certificate().map(|proof| (**proof).clone());
        }
    }

    pub(super) fn snapshot_certificate(&self) -> Option<&Arc<CommitCertificate>> {
        Some(&self.checkpoint.as_ref()?.proof.as_ref()?.commit)
    }
}

fn is_for_block(certificate: &CommitCertificate, block: BlockId) -> bool {
    certificate.answers.values().all(|answer| certificate.block(answer) == block)
}
