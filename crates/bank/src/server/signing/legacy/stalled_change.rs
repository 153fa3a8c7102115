//! Mends the disks of a bank that an earlier revision left stalled in a change of members.
//!
//! A new leader of those revisions could leave the joint membership in its opening block, with a
//! certificate that proved nothing. Its followers refuse that block for ever, and it keeps being
//! elected, because its log is the longest. Today no signed opening block changes the members.
//!
//! Only a server whose snapshot covers the joint membership accepts the block. So there are two
//! cases:
//!
//! - Some holder of the block has such a snapshot. Its certificate replaces the block's, which no
//!   hash or signature covers.
//! - Only its leader holds the block, so it is not committed. It is removed with the blocks after
//!   it, as another leader would do. Their clients have no reply, and retry.
//!
//! No single server can tell these apart, so this compares all disks before the bank starts.

use crate::base::{Index, Map, ServerId, reached_by_quorum};
use crate::chain::{Block, BlockProof};
use crate::disk::layout::ServerKey;
use crate::disk::{Image, MemoryDisk, Write, record};
use crate::server::Setup;
use crate::server::log_end::LogEnd;
use crate::server::recovered::Recovered;
use crate::server::repair::state_on;
use crate::server::storage::{State, removal};
use crate::sign::CommitCertificate;
use std::sync::Arc;

/// Returns the writes that let a stalled bank go on, each with its server.
pub fn mend_stalled_change(setup: &Setup, disks: &Map<ServerId, Image>) -> Vec<(ServerId, Write)> {
    if !setup.signs() || setup.mixes_certificates() {
        return Vec::new();
    }
    let texts = disks.values().flat_map(Image::values);
    let blocks = texts.filter_map(|text| serde_json::from_str::<Block>(text).ok());
    let suspects: Map<_, _> =
        blocks.filter(opens_term_with_change).map(|block| (block.hash(), block)).collect();
    if suspects.is_empty() {
        return Vec::new();
    }

    let read = |image: &Image| Recovered::read(setup, &MemoryDisk::from_image(image.clone())).ok();
    let logs = disks.iter().filter_map(|(id, image)| Some((*id, read(image)?))).collect();
    let bank = SavedBank { setup, disks, logs };
    suspects.values().filter_map(|block| bank.mend(block)).flatten().collect()
}

fn opens_term_with_change(block: &Block) -> bool {
    block.body().membership.is_some() && block.proof().is_some_and(|proof| proof.election.is_some())
}

struct SavedBank<'a> {
    setup: &'a Setup,
    disks: &'a Map<ServerId, Image>,
    /// The contents of the disks that can be read.
    logs: Map<ServerId, Recovered>,
}

impl SavedBank<'_> {
    /// Returns the writes that mend a block, unless it is sound or cannot be mended safely.
    fn mend(&self, suspect: &Block) -> Option<Vec<(ServerId, Write)>> {
        let copies: Vec<(ServerId, &Block)> = (self.logs.iter())
            .filter_map(|(id, log)| Some((*id, log.blocks.iter().find(|own| *own == suspect)?)))
            .collect();
        let is_valid = |certificate: &&Arc<CommitCertificate>| {
            copies.iter().any(|(id, block)| self.proves_change(certificate, block, &self.logs[id]))
        };
        let is_sound = |block: &Block| {
            block.proof().and_then(|proof| proof.change.as_ref()).filter(is_valid).is_some()
        };
        let (holder, block) = *copies.iter().find(|(_, block)| !is_sound(block))?;

        let mut in_snapshots = self.logs.values().filter_map(Recovered::snapshot_certificate);
        if let Some(certificate) = in_snapshots.find(is_valid) {
            let proof = BlockProof { change: Some(certificate.clone()), ..block.proof()?.clone() };
            let key = ServerKey::Block(block.height()).to_string();
            let write = Write::put(key, block.with_proof(proof).text());
            return Some(copies.iter().map(|(id, _)| (*id, write.clone())).collect());
        }
        if copies.len() > 1 || self.may_be_committed(block, holder) {
            return None;
        }
        Some(self.truncation(holder, block.height())?.map(|write| (holder, write)).collect())
    }

    /// Whether a log shows that the certificate commits the membership before `block`.
    fn proves_change(
        &self,
        certificate: &CommitCertificate,
        block: &Block,
        log: &Recovered,
    ) -> bool {
        let mut earlier = log.chain(self.setup);
        earlier.retain(|(ancestor, _)| ancestor.height() < block.height());
        let begin = earlier.iter().rposition(|(ancestor, _)| ancestor.body().membership.is_some());
        let downwards = earlier[begin.unwrap_or(0)..].iter().rev();
        certificate.commits(downwards.map(|(block, members)| (block.id(), *members))).is_some()
    }

    /// Whether a quorum may have had a block that only `holder` still has in its log. A snapshot or
    /// a damaged disk may hide a copy.
    fn may_be_committed(&self, block: &Block, holder: ServerId) -> bool {
        let may_have_had = |id| match self.logs.get(&id) {
            Some(log) => log.loss.is_some() || log.base(self.setup).height() >= block.height(),
            None => self.disks.contains_key(&id),
        };
        let members = block.body().membership.as_ref().expect("the block changes the members");
        self.logs[&holder].hard_state.commit >= block.height()
            || may_have_had(holder)
            || reached_by_quorum(members, |id| id == holder || may_have_had(id))
    }

    /// Returns the writes that remove a server's blocks from an index on.
    fn truncation(&self, id: ServerId, from: Index) -> Option<impl Iterator<Item = Write>> {
        let blocks = self.logs[&id].blocks.iter();
        let last_kept = blocks.clone().rfind(|block| block.height() < from)?;
        let state = State { end: Some(LogEnd::of(last_kept)), ..state_on(&self.disks[&id])? };
        let lowered_end = Write::put(ServerKey::State.to_string(), record::write(&state));
        let removed = blocks.rev().map(Block::height).take_while(move |height| *height >= from);
        Some([lowered_end].into_iter().chain(removed.map(removal)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::{Membership, Term};
    use crate::chain::Candidate;
    use crate::chain::testing::mine;
    use crate::server::disk_image;
    use crate::server::signing::tests::{SIGNED, chain, sign};
    use crate::server::storage::Committed;
    use crate::server::testing::{id, setup};
    use crate::sign::{Answer, ElectionCertificate, Text};

    /// Builds a log by S2 whose second block opens term 2 with a change that nothing certifies.
    fn stalled_log(setup: &Setup) -> [Block; 2] {
        let first = chain(setup, &[None]).remove(0);
        let (term, leader, last) = (Term(2), id(2), first.id());
        let vote = Text::Vote { term, candidate: leader, last };
        let votes = [2, 3].map(|voter| (id(voter), sign(setup, voter, &vote))).into();
        let maker = first.proof().map(|proof| (proof.leader, proof.signature));
        let election = ElectionCertificate { term, candidate: leader, last, maker, votes };
        let members = Membership::new(setup.membership.voters().clone(), [id(4)].into());
        let candidate = Candidate::build(&first, term, 4, &setup.opening, []);
        let block = mine(candidate.with_membership(members.ok()));
        let signature = sign(setup, 2, &Text::Block(block.id()));
        let election = Some(Arc::new(election));
        let proof = BlockProof { leader, signature, election, change: None, transfers: vec![] };
        [first, block.with_proof(proof)]
    }

    /// Builds the certificate in which S2 and S3 acknowledge a block.
    fn certificate(setup: &Setup, block: &Block) -> CommitCertificate {
        let answer = |server| {
            let signature = sign(setup, server, &Text::Answer(block.id()));
            (id(server), Answer { height: block.height(), hash: block.hash(), signature })
        };
        CommitCertificate { term: block.term(), answers: [2, 3].map(answer).into() }
    }

    #[test]
    fn a_block_is_removed_only_if_it_is_unsound_and_cannot_be_committed() {
        let setup = setup(3, SIGNED);
        let log = stalled_log(&setup);
        let [first, block] = &log;
        let disk = |blocks: &[Block], state: State| {
            let mut disk = disk_image(Term(2), blocks);
            disk.insert("state".into(), record::write(&State { term: Term(2), ..state }).into());
            disk
        };
        let [short, long] = [1, 2].map(|length| disk_image(Term(2), &log[..length]));
        let unreadable = Image::from([("state".into(), "garbage".into())]);
        let end = Some(LogEnd { height: Index(3), ..LogEnd::of(block) });
        let [lost_it, lost_next] =
            [1, 2].map(|length| disk(&log[..length], State { end, ..State::default() }));
        let change = Some(certificate(&setup, first).into());
        let certified = block.with_proof(BlockProof { change, ..block.proof().unwrap().clone() });
        let sound = disk_image(Term(2), &[first.clone(), certified]);
        let certificate = Some(certificate(&setup, block));
        let committed =
            disk(&log, State { committed: Committed::of(block), certificate, ..State::default() });

        let writes = |second: &Image, third: &Image| {
            let disks = ServerId::first(3).zip([&short, second, third].map(Image::clone)).collect();
            mend_stalled_change(&setup, &disks)
        };
        assert!(writes(&long, &short).contains(&(id(2), removal(Index(2)))));
        for third in [&long, &unreadable, &lost_it] {
            assert_eq!(writes(&long, third), [], "S3 has {third:?}");
        }
        for second in [&short, &sound, &committed, &lost_next] {
            assert_eq!(writes(second, &short), [], "S2 has {second:?}");
        }
    }
}
