//! Forges certificates, which a lying server sends beside its real messages ([`Trick::ClaimMore`]).
//!
//! A liar has only its own key, and the signatures that others sent it. From these it builds:
//!
//! - as leader, a commit certificate for blocks that are not committed yet;
//! - as leader, a snapshot of a block that it has only just mined, or its real snapshot with forged
//!   votes in it;
//! - as leader, a membership change with a forged certificate for the change before it;
//! - as a candidate that cannot win, an opening block (the first of its term) with a forged
//!   election certificate.
//!
//! Each forgery has one [`Flaw`], in rotation. None is ever valid, so none can violate an invariant
//! unless a check is missing. That is why a liar that is a quorum by itself forges nothing.
//!
//! [`Trick::ClaimMore`]: crate::action::Trick::ClaimMore

use super::liar::{mine, phantom_hash, sign};
use raftbank_bank::base::{Endpoint, Map, Membership, ServerId, Term, reached_by_quorum};
use raftbank_bank::chain::{Block, BlockProof, Candidate};
use raftbank_bank::server::{
    Checkpoint, CheckpointProof, Fact, MessageProof, Output, Packet, Server,
};
use raftbank_bank::sign::{
    Answer, BlockId, CommitCertificate, ElectionCertificate, Signature, Text,
};
use raftbank_raft::{AppendEntries, InstallSnapshot, Message, Position, Role, Round, Snapshot};
use std::sync::Arc;

/// The signatures that a liar has collected for its forgeries.
#[derive(Clone, Debug, Default)]
pub(super) struct Forger {
    /// The latest signed acknowledgement of each follower, with its term.
    answers: Map<ServerId, (Term, Answer)>,
    /// The votes of the liar's latest term, which were cast for a log that it only claims to have.
    votes: Map<(Term, ServerId), Signature>,
    /// The number of forgeries made so far, by [`Forgery`] kind.
    made: [usize; 4],
}

#[derive(Clone, Copy)]
enum Forgery {
    Commit,
    Snapshot,
    Change,
    Election,
}

/// The defect of a forged certificate.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Flaw {
    /// The liar has signed in the name of all members.
    Signatures,
    /// All signatures are real, but only the liar and servers without a vote have signed.
    Signers,
    /// All signatures are real, but for another block.
    Block,
}

impl Forger {
    /// Collects the signature in a message to the liar. After a vote, it may return a forged block
    /// to send back.
    pub(super) fn collect(
        &mut self,
        server: &Server,
        from: ServerId,
        packet: &Packet,
    ) -> Option<Packet> {
        match packet {
            Packet::Raft(Message::AppendEntriesReply(reply), MessageProof::Answer(answer)) => {
                self.answers.insert(from, (reply.term, *answer));
                None
            }
            // This is a vote for the nonexistent last block that the liar named in its request.
            Packet::Raft(Message::RequestVoteReply(reply), MessageProof::Vote(last, signature))
                if last.hash == phantom_hash() && reply.term == server.raft().term() =>
            {
                self.votes.retain(|(term, _), _| *term == reply.term);
                self.votes.insert((reply.term, from), *signature);
                self.opening_block(server, *last)
            }
            _ => None,
        }
    }

    /// Returns the forgeries to send along with a leader's output.
    pub(super) fn forge_for_output(
        &mut self,
        server: &Server,
        output: &Output,
    ) -> Vec<(Endpoint, Packet)> {
        let raft = server.raft();
        if raft.role() != Role::Leader || is_quorum_alone(server, raft.membership()) {
            return Vec::new();
        }

        // Each real append may get a forged copy, and each mined block a forged snapshot.
        let mut forged = Vec::new();
        for (to, packet) in &output.sends {
            if let Packet::Raft(Message::AppendEntries(append), _) = packet
                && append.term == raft.term()
            {
                let copy =
                    self.false_change(server, append).or_else(|| self.early_commit(server, append));
                forged.extend(copy.map(|copy| (*to, copy)));
            }
        }
        let has_mined = output.facts.iter().any(|fact| matches!(fact, Fact::Mined { .. }));
        if has_mined && let Some(packet) = self.snapshot(server) {
            let others = raft.membership().all().filter(|member| *member != server.id());
            forged.extend(others.map(|member| (Endpoint::Server(member), packet.clone())));
        }
        forged
    }

    /// Forges a copy of an append which claims that its last block is committed.
    fn early_commit(&mut self, server: &Server, append: &AppendEntries<Block>) -> Option<Packet> {
        let raft = server.raft();
        let last = append.entries.last()?.id();
        // During a membership change, servers without a vote may be a real quorum for an earlier
        // block.
        let is_stable = raft.membership_index() <= raft.commit();
        if !is_stable || last.term != raft.term() || last.height <= raft.commit() {
            return None;
        }
        let flaw = self.next_flaw(Forgery::Commit);
        let mut certificate = self.commit(server, last, raft.membership(), flaw);
        // Real acknowledgements of earlier blocks would make a truthful certificate for those
        // blocks. So they are relabelled with this block, for which their signatures are invalid.
        if flaw == Flaw::Block {
            for answer in certificate.answers.values_mut() {
                answer.height = last.height;
                answer.hash = last.hash;
            }
        }
        let append = AppendEntries { leader_commit: last.height, ..append.clone() };
        let proof = MessageProof::Commit(Arc::new(certificate));
        Some(Packet::Raft(Message::AppendEntries(append), proof))
    }

    /// Forges a copy of an append that changes the membership without valid proof of the previous
    /// change.
    fn false_change(&mut self, server: &Server, append: &AppendEntries<Block>) -> Option<Packet> {
        let place = append.entries.iter().rposition(|block| block.body().membership.is_some())?;
        let block = &append.entries[place];
        let parent = server.block_at(block.height().previous()?)?;
        // `begin` is the index of the previous change. One that is in the snapshot needs no proof.
        let (begin, members) = server.raft().membership_at(parent.height());
        if begin <= server.base() || is_quorum_alone(server, members) {
            return None;
        }
        let change = match self.next_flaw(Forgery::Change) {
            // The certificate in the previous change is real, but for the change before that one.
            Flaw::Block => server.block_at(begin)?.proof()?.change.clone(),
            flaw => Some(Arc::new(self.commit(server, parent.id(), members, flaw))),
        };
        let mut append = append.clone();
        append.entries[place] = block.with_proof(BlockProof { change, ..block.proof()?.clone() });
        Some(Packet::Raft(Message::AppendEntries(append), MessageProof::None))
    }

    /// Forges a snapshot of the tip, which nobody else has yet. Every fourth time it is the real
    /// snapshot instead, with forged votes.
    fn snapshot(&mut self, server: &Server) -> Option<Packet> {
        let flaw = self.next_flaw(Forgery::Snapshot);
        let checkpoint = match self.made[Forgery::Snapshot as usize] % 4 {
            0 => with_forged_votes(server)?,
            _ => self.checkpoint_of_tip(server, flaw)?,
        };
        let Snapshot { last, membership, data } = checkpoint.to_snapshot();
        let (term, total, round) = (server.raft().term(), data.len() as u64, Round(1));
        let part = InstallSnapshot { term, last, membership, total, offset: 0, data, round };
        Some(Packet::Raft(Message::InstallSnapshot(part), MessageProof::None))
    }

    fn checkpoint_of_tip(&self, server: &Server, flaw: Flaw) -> Option<Checkpoint> {
        let (block, membership) = (server.tip().clone(), server.raft().membership().clone());
        let chain = server.excerpt()?;
        let mut elections = chain.elections;
        let proofs = chain.blocks.iter().skip(1).filter_map(Block::proof);
        elections.extend(proofs.filter_map(|proof| proof.election.clone()));
        let commit = Arc::new(self.commit(server, block.id(), &membership, flaw));
        let proof = Some(Arc::new(CheckpointProof { commit, elections, changes: Vec::new() }));
        Some(Checkpoint { block, ledger: server.pending_ledger(), membership, proof })
    }

    /// Forges the first block of a term that this candidate cannot win, because its votes are for
    /// `claimed`.
    fn opening_block(&mut self, server: &Server, claimed: BlockId) -> Option<Packet> {
        let (raft, tip, id) = (server.raft(), server.tip(), server.id());
        if raft.role() != Role::Candidate || is_quorum_alone(server, raft.membership()) {
            return None;
        }
        // Build an election certificate with the next flaw in the rotation.
        let term = raft.term();
        let flaw = self.next_flaw(Forgery::Election);
        let last = if flaw == Flaw::Block { claimed } else { tip.id() };
        let own = sign(server, &Text::Vote { term, candidate: id, last });
        let mut votes: Map<ServerId, Signature> = match flaw {
            Flaw::Signatures => raft.membership().all().map(|member| (member, own)).collect(),
            Flaw::Signers => Map::new(),
            Flaw::Block => self.votes.iter().map(|((_, voter), vote)| (*voter, *vote)).collect(),
        };
        votes.insert(id, own);
        let maker = tip.proof().map(|proof| (proof.leader, proof.signature));
        let election = ElectionCertificate { term, candidate: id, last, maker, votes };

        // The block that carries it is mined and signed properly.
        let difficulty = server.setup().work.difficulty;
        let block = mine(Candidate::build(tip, term, difficulty, &server.pending_ledger(), []))?;
        let block = block.with_proof(BlockProof {
            leader: id,
            signature: sign(server, &Text::Block(block.id())),
            election: Some(Arc::new(election)),
            change: None,
            transfers: Vec::new(),
        });
        let append = AppendEntries {
            term,
            prev_log: Position { term: tip.term(), index: tip.height() },
            entries: vec![block],
            leader_commit: raft.commit(),
            round: Round(1),
        };
        Some(Packet::Raft(Message::AppendEntries(append), MessageProof::None))
    }

    /// Builds a flawed certificate which claims that `members` have committed `block`.
    fn commit(
        &self,
        server: &Server,
        block: BlockId,
        members: &Membership,
        flaw: Flaw,
    ) -> CommitCertificate {
        let own = own_answer(server, block);
        let received = self.answers.iter().filter(|(_, (term, _))| *term == block.term);
        let received = received.map(|(signer, (_, answer))| (*signer, *answer));
        let mut answers: Map<ServerId, Answer> = match flaw {
            Flaw::Signatures => members.all().map(|member| (member, own)).collect(),
            Flaw::Signers => received.filter(|(signer, _)| !members.is_voter(*signer)).collect(),
            Flaw::Block => received.filter(|(_, answer)| answer.height < block.height).collect(),
        };
        answers.insert(server.id(), own);
        CommitCertificate { term: block.term, answers }
    }

    /// Counts a forgery of this kind, and returns the flaw whose turn it is.
    fn next_flaw(&mut self, forgery: Forgery) -> Flaw {
        let made = &mut self.made[forgery as usize];
        *made += 1;
        [Flaw::Block, Flaw::Signatures, Flaw::Signers][*made % 3]
    }
}

/// Returns the liar's snapshot, with its own signature in place of every vote of the last election.
fn with_forged_votes(server: &Server) -> Option<Checkpoint> {
    let mut checkpoint = Checkpoint::clone(server.checkpoint()?);
    let proof = Arc::make_mut(checkpoint.proof.as_mut()?);
    let election = Arc::make_mut(proof.elections.last_mut()?);
    let own = sign(server, &election.text());
    election.votes = ServerId::first(server.setup().servers).map(|voter| (voter, own)).collect();
    Some(checkpoint)
}

fn own_answer(server: &Server, block: BlockId) -> Answer {
    let signature = sign(server, &Text::Answer(block));
    Answer { height: block.height, hash: block.hash, signature }
}

fn is_quorum_alone(server: &Server, members: &Membership) -> bool {
    reached_by_quorum(members, |member| member == server.id())
}
