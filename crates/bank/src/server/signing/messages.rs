//! Signs outgoing Raft messages and verifies incoming ones.
//!
//! An outgoing message is signed once its state is durable, and an incoming one is verified before
//! Raft sees it. So every vote and acknowledgement that Raft counts is signed:
//!
//! | message | proof |
//! |---|---|
//! | vote request | the candidate's vote for itself, with its last block |
//! | vote reply | the same statement, signed by the voter: once per term, for one candidate and one last block |
//! | acknowledgement | the follower's last block of the leader's term |
//! | append, heartbeat | the newest [commit certificate](super::certificate), which followers use instead of `leader_commit` |
//!
//! A *statement* ([`Text`]) is what gets signed, and `Answer` is the code's name for an
//! acknowledgement. A commit certificate is a quorum of signed acknowledgements.

use super::{MessageProof, Signing, Statements};
use crate::base::{Endpoint, Index, ServerId, Term};
use crate::chain::Block;
use crate::server::Server;
use crate::sign::{BlockId, Text};
use raftbank_raft::{AppendOutcome, Held, Message, RequestVote};

impl Server {
    /// Returns whether a message has a valid proof or needs none. Saves signed votes and
    /// acknowledgements for building certificates.
    pub(in crate::server) fn verify_message(
        &mut self,
        from: ServerId,
        message: &Message<Block>,
        proof: &MessageProof,
    ) -> bool {
        let term = self.raft.term();
        let vote = self.raft.vote();
        let Some(signing) = &mut self.signing else { return true };
        let is_candidate = vote == Some(self.id);

        // Only a message that can count towards a majority needs a proof. A pre-vote, a refusal
        // and a reply from another term promise nothing.
        match message {
            Message::RequestVote(request) if !request.pre_vote => {
                signing.verify_candidacy(from, request, proof, vote)
            }
            Message::RequestVoteReply(reply)
                if reply.granted && !reply.pre_vote && reply.term == term && is_candidate =>
            {
                signing.collect_vote(from, self.id, term, proof)
            }
            Message::AppendEntriesReply(reply) if reply.term == term => match reply.outcome {
                AppendOutcome::Accepted { match_index } => {
                    self.collect_acknowledgement(from, match_index, proof)
                }
                AppendOutcome::Rejected { .. } | AppendOutcome::Stale => true,
            },
            _ => true,
        }
    }

    /// Checks that an acknowledgement is signed if it can help to commit a block, and saves it for
    /// a commit certificate.
    fn collect_acknowledgement(
        &mut self,
        from: ServerId,
        matched: Index,
        proof: &MessageProof,
    ) -> bool {
        // Raft commits only by blocks of the leader's own term (paper §5.4.2).
        let term = self.raft.term();
        let Some(progress) = self.raft.progress(from) else { return true };
        if !self.has_term(matched, term) {
            return true;
        }

        // An acknowledgement that a later one has overtaken can still complete its block's quorum.
        let saved = self.signing.as_ref().and_then(|signing| signing.answers.get(&from));
        let joins_quorum = !self.setup.mixes_certificates()
            && matched > self.raft.commit()
            && saved.is_none_or(|saved| !saved.contains_key(&matched));
        if !joins_quorum && matched <= progress.match_index() {
            return true;
        }

        // The follower must have signed the block that it claims. If it has compacted that block,
        // which is then committed, it signs a later one.
        let MessageProof::Answer(answer) = proof else { return false };
        let block = BlockId { term, height: answer.height, hash: answer.hash };
        let is_in_log = self.block_at(answer.height).map(Block::id) == Some(block);
        let signing = self.signing.as_mut().expect("only a signing server collects signatures");
        let is_claimed = answer.height == matched || (answer.height > matched && !joins_quorum);
        let is_valid = is_claimed
            && is_in_log
            && signing.verifier.verify(
                Endpoint::Server(from),
                &Text::Answer(block),
                &answer.signature,
            );
        if is_valid {
            signing.answers.entry(from).or_default().insert(answer.height, *answer);
        }
        is_valid
    }

    /// Uses the proof of a message that Raft has just handled: the last block of a candidate that
    /// got this server's vote, or a leader's commit certificate.
    pub(in crate::server) fn learn_from_proof(
        &mut self,
        from: ServerId,
        message: &Message<Block>,
        proof: &MessageProof,
    ) {
        if let Some(signing) = &mut self.signing
            && let (Message::RequestVote(request), MessageProof::Vote(last, _)) = (message, proof)
            && request.term == self.raft.term()
            && self.raft.vote() == Some(from)
        {
            signing.voted_for = Some((request.term, *last));
        }
        self.learn_commit(proof);
    }

    /// Catches up with what Raft has decided since the last call: a new candidacy, or a commit.
    pub(in crate::server) fn update_proofs(&mut self) {
        self.record_candidacy();
        self.certify();
    }

    /// Records this server's vote for itself if it has just started an election.
    fn record_candidacy(&mut self) {
        let term = self.raft.term();
        let tip = self.tip().id();
        let is_candidate = self.raft.vote() == Some(self.id);
        let Some(signing) = &mut self.signing else { return };
        if is_candidate && signing.last_voted_for(term).is_none() {
            signing.voted_for = Some((term, tip));
            signing.votes.clear();
            signing.answers.clear();
        }
    }

    /// Decides what each held message will sign. This cannot wait until the message is sent,
    /// because its block may have been replaced by then.
    pub(in crate::server) fn statements_for(&self, held: &Held<Block>) -> Statements {
        held.messages().iter().map(|(to, message)| self.statement_for(*to, message)).collect()
    }

    /// Returns the vote or acknowledgement that a message makes, if any.
    fn statement_for(&self, to: ServerId, message: &Message<Block>) -> Option<Text> {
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
                // Having the snapshot's block implies having all earlier ones.
                let block = self.block_at(match_index.max(self.base()))?.id();
                (block.term == reply.term).then_some(Text::Answer(block))
            }
            _ => None,
        }
    }

    /// Builds the proof for a message that is being sent.
    pub(in crate::server) fn proof_for(
        &self,
        message: &Message<Block>,
        statement: Option<Text>,
    ) -> MessageProof {
        let Some(signing) = &self.signing else { return MessageProof::None };
        match statement {
            Some(vote @ Text::Vote { last, .. }) => {
                MessageProof::Vote(last, signing.signer.sign(&vote))
            }
            Some(Text::Answer(block)) => MessageProof::Answer(signing.answer(block)),
            _ if matches!(message, Message::AppendEntries(_)) => {
                let newest = signing.certificates.newest().cloned();
                newest.map_or(MessageProof::None, MessageProof::Commit)
            }
            _ => MessageProof::None,
        }
    }
}

impl Signing {
    /// Checks that a candidate has signed for the log that its request claims. `own_vote` is this
    /// server's vote in its current term.
    fn verify_candidacy(
        &self,
        candidate: ServerId,
        request: &RequestVote,
        proof: &MessageProof,
        own_vote: Option<ServerId>,
    ) -> bool {
        let MessageProof::Vote(last, signature) = proof else { return false };
        let statement = Text::Vote { term: request.term, candidate, last: *last };
        // A candidate that already has this vote cannot get it again for a different log.
        let has_changed_log = own_vote == Some(candidate)
            && self.last_voted_for(request.term).is_some_and(|earlier| earlier != *last);
        last.place() == (request.last_log.term, request.last_log.index)
            && !has_changed_log
            && self.verifier.verify(Endpoint::Server(candidate), &statement, signature)
    }

    /// Checks that a vote for this server, the `candidate`, names the log that it campaigned with
    /// and is signed. Saves it for the election certificate.
    fn collect_vote(
        &mut self,
        voter: ServerId,
        candidate: ServerId,
        term: Term,
        proof: &MessageProof,
    ) -> bool {
        let MessageProof::Vote(last, signature) = proof else { return false };
        let statement = Text::Vote { term, candidate, last: *last };
        let is_for_own_log = self.last_voted_for(term) == Some(*last);
        let is_valid =
            is_for_own_log && self.verifier.verify(Endpoint::Server(voter), &statement, signature);
        if is_valid {
            self.votes.insert(voter, *signature);
        }
        is_valid
    }
}
