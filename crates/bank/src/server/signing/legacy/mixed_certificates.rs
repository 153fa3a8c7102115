//! The commit certificates of revisions before [`Change::SingleBlockCertificates`], which only the
//! replay of an old run builds. Their acknowledgements may be for different blocks of one chain.
//!
//! Such a certificate proves nothing once a later one of those blocks is overwritten. A bank that
//! was saved with one keeps it until its next commit, and puts it into no new block.

use crate::base::{Change, Index, Map, ServerId};
use crate::server::signing::Signing;
use crate::server::{Server, Setup};
use crate::sign::{Answer, BlockId, CommitCertificate};

impl Setup {
    /// Whether the run is of a revision with such certificates.
    pub(in crate::server::signing) fn mixes_certificates(&self) -> bool {
        self.rules.predates(Change::SingleBlockCertificates)
    }
}

impl Server {
    /// Returns the lowest acknowledgements that make a quorum for this block, if there are enough.
    pub(in crate::server::signing) fn lowest_quorum_from(
        &self,
        block: BlockId,
        signing: &Signing,
    ) -> Option<Map<ServerId, Answer>> {
        // Take each server's lowest acknowledgement that covers the block.
        let lowest = signing.answers.iter().filter_map(|(follower, answers)| {
            answers.range(block.height..).next().map(|(_, answer)| (*follower, *answer))
        });
        let mut answers: Vec<(ServerId, Answer)> = lowest.collect();
        answers.push((self.id, signing.answer(block)));
        answers.sort_by_key(|(_, answer)| answer.height);

        // Add them from the lowest upwards, until they form a quorum.
        let mut chosen: Map<ServerId, Answer> = Map::new();
        for (server, answer) in answers {
            chosen.insert(server, answer);
            let height = |server| chosen.get(&server).map_or(Index::ZERO, |answer| answer.height);
            if self.raft.reached(height) >= block.height {
                return Some(chosen);
            }
        }
        None
    }

    /// Returns the new commit index that a certificate allows, if it proves the index `proved`.
    ///
    /// That can be more than its leader has committed: while the members change, the leader needs
    /// the new voters too, but an earlier block is proved by the old voters alone. A follower that
    /// applied it would show a payment that a later balance check at the leader misses. So from
    /// [`Change::CommitBehindLeader`] on, it stops at the lowest acknowledgement, the leader's own.
    pub(in crate::server::signing) fn commit_by_mixed(
        &self,
        certificate: &CommitCertificate,
        proved: Index,
    ) -> Option<Index> {
        if self.setup.rules.predates(Change::CommitBehindLeader) {
            return Some(proved);
        }
        let leader_commit = certificate.answers.values().map(|answer| answer.height).min()?;
        Some(proved.min(leader_commit)).filter(|commit| *commit > self.raft.commit())
    }
}
