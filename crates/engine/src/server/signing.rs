//! Who said what: a server signs what it says to others, and believes only what is signed
//! ([`Rule::Signatures`](crate::base::Rule::Signatures)).
//!
//! Raft knows nothing of that. What it wants to send gets its signature here, once it is durable; what
//! others send is checked here before Raft hears of it. So whatever Raft counts is proved:
//!
//! | message | its proof |
//! |---|---|
//! | vote request | the candidate's vote for itself, with the last block of its log |
//! | vote | the same text, signed by the voter. It is given once a term, for one candidate and one last block |
//! | answer to an append | the last block that the follower has of the leader's term |
//! | append, heartbeat | the newest [`CommitCertificate`]: followers go by that, and not by what the leader says |
//!
//! Blocks and snapshots bring proofs of their own: [`BlockProof`], and [`CheckpointProof`].
//!
//! [`CheckpointProof`]: super::CheckpointProof

use super::{Keys, Server};
use crate::base::{Endpoint, Index, Map, ServerId, Term};
use crate::chain::{Block, BlockProof};
use crate::raft::{AppendEntries, AppendOutcome, Message, Role};
use crate::sign::{
    Answer, BlockId, CommitCertificate, ElectionCertificate, Signature, Signer, Text, Verifier,
};
use std::sync::Arc;

/// What proves a message between servers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum MessageProof {
    /// Nothing: it needs no proof, or servers do not sign.
    #[default]
    None,
    /// The sender votes for a candidate whose log ends with this block.
    Vote(BlockId, Signature),
    /// The sender has this block on its disk.
    Answer(Answer),
    /// So much is committed.
    Commit(Arc<CommitCertificate>),
}

/// What a server that signs keeps for that.
#[derive(Clone, Debug)]
pub(super) struct Signing {
    signer: Signer,
    pub(super) verifier: Verifier,
    /// The latest term in which it voted, and the last block of the log that it voted for.
    pub(super) voted_for: Option<(Term, BlockId)>,
    /// The votes that others gave it in that term.
    votes: Map<ServerId, Signature>,
    /// What followers have answered for in that term, above what is committed.
    pub(super) answers: Map<ServerId, Map<Index, Answer>>,
    /// The last block that it has itself proved to be committed, as leader.
    pub(super) certified: Option<BlockId>,
    /// The newest proof of how far the chain is committed.
    pub(super) certificate: Option<Arc<CommitCertificate>>,
    /// A newer one, which speaks of blocks that are not here yet.
    pub(super) early: Option<Arc<CommitCertificate>>,
}

impl Signing {
    pub(super) fn new(
        keys: &Keys,
        id: ServerId,
        voted_for: Option<(Term, BlockId)>,
        certificate: Option<Arc<CommitCertificate>>,
    ) -> Self {
        Self {
            signer: keys.signer(Endpoint::Server(id)),
            verifier: keys.verifier.clone(),
            voted_for,
            votes: Map::new(),
            answers: Map::new(),
            certified: None,
            certificate,
            early: None,
        }
    }

    /// What must be as durable as the vote.
    pub(super) fn kept_vote(&self) -> Option<BlockId> {
        self.voted_for.map(|(_, last)| last)
    }

    /// The last block of the log that it voted for in this term.
    fn last_voted_for(&self, term: Term) -> Option<BlockId> {
        self.voted_for.filter(|(voted, _)| *voted == term).map(|(_, last)| last)
    }

    pub(super) fn answer(&self, block: BlockId) -> Answer {
        let signature = self.signer.sign(&Text::Answer(block));
        Answer { height: block.height, hash: block.hash, signature }
    }
}

impl Server {
    /// True if Raft may hear of this message: it is proved, or needs no proof. Votes and answers are
    /// kept for certificates.
    pub(super) fn is_proved(
        &mut self,
        from: ServerId,
        message: &Message<Block>,
        proof: &MessageProof,
    ) -> bool {
        let (id, term, vote) = (self.id, self.raft.term(), self.raft.vote());
        let Some(signing) = &mut self.signing else { return true };
        let is_signed = |signing: &Signing, text: Text, signature: &Signature| {
            signing.verifier.verify(Endpoint::Server(from), &text, signature)
        };
        match (message, proof) {
            (Message::RequestVote(request), _) if request.pre_vote => true,
            (Message::RequestVote(request), MessageProof::Vote(last, signature)) => {
                let text = Text::Vote { term: request.term, candidate: from, last: *last };
                let place = (request.last_log.term, request.last_log.index);
                // Who has its vote cannot have it once more for another log.
                let former = signing.last_voted_for(request.term).filter(|_| vote == Some(from));
                let is_same = former.is_none_or(|former| former == *last);
                last.place() == place && is_same && is_signed(signing, text, signature)
            }
            (Message::RequestVote(_), _) => false,
            (Message::RequestVoteReply(reply), _)
                if !reply.granted || reply.pre_vote || (reply.term, Some(id)) != (term, vote) =>
            {
                true
            }
            (Message::RequestVoteReply(_), MessageProof::Vote(last, signature)) => {
                let text = Text::Vote { term, candidate: id, last: *last };
                let is_mine = signing.last_voted_for(term) == Some(*last);
                let is_proved = is_mine && is_signed(signing, text, signature);
                if is_proved {
                    signing.votes.insert(from, *signature);
                }
                is_proved
            }
            (Message::RequestVoteReply(_), _) => false,
            (Message::AppendEntriesReply(reply), _) if reply.term == term => match reply.outcome {
                AppendOutcome::Accepted { match_index } => {
                    self.is_answer_proved(from, match_index, proof)
                }
                AppendOutcome::Rejected { .. } | AppendOutcome::Stale => true,
            },
            _ => true,
        }
    }

    /// A follower says that it has more than was known. If that is of this leader's term, it must have
    /// signed for it.
    fn is_answer_proved(&mut self, from: ServerId, matched: Index, proof: &MessageProof) -> bool {
        let term = self.raft.term();
        let is_news = self.raft.progress(from).is_some_and(|it| it.match_index() < matched);
        if !is_news || !self.has_term(matched, term) {
            return true;
        }
        let MessageProof::Answer(answer) = proof else { return false };
        let block = BlockId { term, height: answer.height, hash: answer.hash };
        let is_here = self.block_at(answer.height).map(Block::id) == Some(block);
        let Some(signing) = &mut self.signing else { return true };
        let is_signed = || {
            let text = Text::Answer(block);
            signing.verifier.verify(Endpoint::Server(from), &text, &answer.signature)
        };
        let is_proved = answer.height >= matched && is_here && is_signed();
        if is_proved {
            signing.answers.entry(from).or_default().insert(answer.height, *answer);
        }
        is_proved
    }

    /// The message as Raft may believe it: that something is committed takes more than a leader's word.
    pub(super) fn believed(&self, message: &Message<Block>) -> Message<Block> {
        let mut message = message.clone();
        if let (Message::AppendEntries(AppendEntries { leader_commit, .. }), Some(_)) =
            (&mut message, &self.signing)
        {
            *leader_commit = (*leader_commit).min(self.raft.commit());
        }
        message
    }

    /// Notes the last block of the log that Raft has just voted for.
    pub(super) fn note_vote(
        &mut self,
        from: ServerId,
        message: &Message<Block>,
        proof: &MessageProof,
    ) {
        let (term, vote) = (self.raft.term(), self.raft.vote());
        if let (Message::RequestVote(request), MessageProof::Vote(last, _), Some(signing)) =
            (message, proof, &mut self.signing)
            && (request.term, Some(from)) == (term, vote)
        {
            signing.voted_for = Some((term, *last));
        }
    }

    /// Notes that this server stands for election, if it has just begun to.
    pub(super) fn note_candidacy(&mut self) {
        let (term, tip) = (self.raft.term(), self.tip().id());
        let stands = self.raft.vote() == Some(self.id);
        let Some(signing) = &mut self.signing else { return };
        if stands && signing.last_voted_for(term).is_none() {
            signing.voted_for = Some((term, tip));
            signing.votes.clear();
            signing.answers.clear();
        }
    }

    /// What this server will sign when the message leaves. It is taken down when the message is made:
    /// by then another block may stand where this one did.
    pub(super) fn text_of(&self, to: ServerId, message: &Message<Block>) -> Option<Text> {
        let signing = self.signing.as_ref()?;
        let vote = |term: Term, candidate| {
            let last = signing.last_voted_for(term)?;
            Some(Text::Vote { term, candidate, last })
        };
        match message {
            Message::RequestVote(request) if !request.pre_vote => vote(request.term, self.id),
            Message::RequestVoteReply(reply) if reply.granted && !reply.pre_vote => {
                vote(reply.term, to)
            }
            Message::AppendEntriesReply(reply) => {
                let AppendOutcome::Accepted { match_index } = reply.outcome else { return None };
                // What lies below a snapshot's end is there if that is.
                let block = self.block_at(match_index.max(self.base()))?.id();
                (block.term == reply.term).then_some(Text::Answer(block))
            }
            _ => None,
        }
    }

    /// The proof that goes with a message which leaves now.
    pub(super) fn proof_of(&self, message: &Message<Block>, text: Option<Text>) -> MessageProof {
        let Some(signing) = &self.signing else { return MessageProof::None };
        match text {
            Some(Text::Vote { last, .. }) => {
                let text = text.expect("it was just seen to be one");
                MessageProof::Vote(last, signing.signer.sign(&text))
            }
            Some(Text::Answer(block)) => MessageProof::Answer(signing.answer(block)),
            _ if matches!(message, Message::AppendEntries(_)) => {
                signing.certificate.clone().map_or(MessageProof::None, MessageProof::Commit)
            }
            _ => MessageProof::None,
        }
    }

    /// The block that this leader has just mined on its tip, with its proof.
    pub(super) fn signed(&self, block: &Block) -> Block {
        let Some(signing) = &self.signing else { return block.clone() };
        assert!(self.raft.role() == Role::Leader, "only a leader makes blocks");
        let signature_of = |id| self.mempool.iter().find(|request| request.id == id)?.signature;
        let transactions = block.body().transactions.iter();
        let opens_term = block.term() > self.tip().term();
        let changes = block.body().membership.is_some();
        block.with_proof(BlockProof {
            leader: self.id,
            signature: signing.signer.sign(&Text::Block(block.id())),
            election: opens_term.then(|| self.election()).flatten().map(Arc::new),
            change: signing.certificate.clone().filter(|_| changes),
            transfers: transactions
                .filter_map(|transaction| signature_of(transaction.id))
                .collect(),
        })
    }

    /// The votes that made this server the leader of its term.
    fn election(&self) -> Option<ElectionCertificate> {
        let (signing, term) = (self.signing.as_ref()?, self.raft.term());
        let last = signing.last_voted_for(term)?;
        let own = signing.signer.sign(&Text::Vote { term, candidate: self.id, last });
        let mut votes = signing.votes.clone();
        votes.insert(self.id, own);
        let maker = self.tip().proof().map(|proof| (proof.leader, proof.signature));
        Some(ElectionCertificate { term, candidate: self.id, last, maker, votes })
    }
}
