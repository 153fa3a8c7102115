//! Commit certificates: a leader makes them, and its followers go by them.

use super::Server;
use super::signing::{MessageProof, Signing};
use crate::base::{Index, Map, Membership, ServerId, shared_sort};
use crate::chain::Block;
use crate::sign::{Answer, BlockId, CommitCertificate};
use std::sync::Arc;

impl Signing {
    /// The certificate, if it proves just this block: then it takes no other blocks to check it.
    pub(super) fn certificate_of(&self, block: BlockId) -> Option<&Arc<CommitCertificate>> {
        let certificate = self.certificate.as_ref()?;
        let mut answers = certificate.answers.values();
        answers.all(|answer| certificate.block(answer) == block).then_some(certificate)
    }
}

impl Server {
    /// If this server leads and has just committed more: proves that by what it was answered.
    ///
    /// The lowest answers that suffice are taken, so that followers know all blocks in question.
    pub(super) fn certify(&mut self) {
        let (commit, term) = (self.raft.commit(), self.raft.term());
        let Some(signing) = &self.signing else { return };
        let block = self.block(commit);
        let is_own = block.term() == term && block.proof().is_some_and(|it| it.leader == self.id);
        if !is_own || signing.certified == Some(block.id()) {
            return;
        }
        let first = |answers: &Map<Index, Answer>| answers.range(commit..).next().map(|it| *it.1);
        let others =
            signing.answers.iter().filter_map(|(id, answers)| Some((*id, first(answers)?)));
        let mut answers: Vec<(ServerId, Answer)> = others.collect();
        answers.push((self.id, signing.answer(block.id())));
        shared_sort::sort_by_key(&mut answers, |(_, answer)| answer.height);
        let mut chosen: Map<ServerId, Answer> = Map::new();
        let is_reached = |chosen: &Map<ServerId, Answer>| {
            let height = |server| chosen.get(&server).map_or(Index::ZERO, |it| it.height);
            self.raft.reached(height) >= commit
        };
        for (server, answer) in answers {
            chosen.insert(server, answer);
            if is_reached(&chosen) {
                break;
            }
        }
        // Without some rule, Raft commits what nobody has answered for.
        if !is_reached(&chosen) {
            return;
        }
        let certified = Some(block.id());
        let signing = self.signing.as_mut().expect("it was just seen to sign");
        signing.certified = certified;
        signing.certificate = Some(Arc::new(CommitCertificate { term, answers: chosen }));
        signing.answers.values_mut().for_each(|answers| *answers = answers.split_off(&commit));
    }

    /// A leader proves how far the chain is committed. It may speak of blocks that come later.
    pub(super) fn learn_commit(&mut self, proof: &MessageProof) {
        let Some(signing) = &mut self.signing else { return };
        let heard = match proof {
            MessageProof::Commit(certificate) => Some(certificate.clone()),
            _ => None,
        };
        let early = signing.early.take();
        for certificate in heard.into_iter().chain(early) {
            self.consider(certificate);
        }
    }

    fn consider(&mut self, certificate: Arc<CommitCertificate>) {
        let Some(signing) = &self.signing else { return };
        let above = self.raft.commit().0 + 1..=self.raft.last_index().0;
        let downwards = above.rev().map(|height| {
            let height = Index(height);
            (self.block(height).id(), self.raft.membership_at(height).1)
        });
        let proved = certificate.commits(downwards);
        let last = self.raft.last_index();
        let is_early = certificate.answers.values().any(|answer| answer.height > last);
        let proved = proved.filter(|_| certificate.verify(&signing.verifier).is_ok());
        if let Some(block) = proved {
            self.raft.learn_commit(block.height);
        }
        let signing = self.signing.as_mut().expect("it was just seen to sign");
        if proved.is_some() {
            signing.certificate = Some(certificate.clone());
        }
        if is_early {
            signing.early = Some(certificate);
        }
    }

    /// A block that changes the members must prove that the change before it is committed. `begin` is
    /// where that one stands, `members` are those that it made, and `chain` gives the blocks before.
    ///
    /// If it lies below a snapshot, that has proved it already.
    pub(super) fn verify_change(
        &self,
        block: &Block,
        (begin, members): (Index, &Membership),
        chain: impl Fn(Index) -> Option<BlockId>,
    ) -> Result<(), String> {
        let Some(signing) = &self.signing else { return Ok(()) };
        if block.body().membership.is_none() || begin <= self.base() {
            return Ok(());
        }
        let change = block.proof().and_then(|proof| proof.change.as_ref());
        let change =
            change.ok_or("nothing proves that the change of members before it is committed")?;
        change.verify(&signing.verifier).map_err(|error| format!("its certificate: {error}"))?;
        let since = (begin.0..block.height().0).rev().map_while(|height| chain(Index(height)));
        match change.commits(since.map(|block| (block, members))) {
            Some(_) => Ok(()),
            None => Err(format!("its certificate does not reach the change at height {begin}")),
        }
    }
}
