//! Proofs that a majority agreed.

use super::{BlockId, Signature, Text, Verifier};
use crate::base::{Endpoint, Hash, Index, Map, Membership, ServerId, Set, Term, reached_by_quorum};
use serde::{Deserialize, Serialize};

/// Equal votes of a majority: proof that `candidate` was elected in `term`, on the block `last`.
///
/// It stands in the opening block of that term, which must follow `last`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ElectionCertificate {
    pub term: Term,
    pub candidate: ServerId,
    /// The last block of the candidate's log when it stood.
    pub last: BlockId,
    /// Who made that block, and its signature for it. Nobody made genesis.
    ///
    /// It convicts a leader who has shown others another block in its place.
    pub maker: Option<(ServerId, Signature)>,
    /// Each voter's signature, the candidate's too.
    pub votes: Map<ServerId, Signature>,
}

/// Answers of a majority in one term: proof that a block of this term is committed, with all before
/// it. The answers may be for different blocks, as long as they are on one chain.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CommitCertificate {
    pub term: Term,
    pub answers: Map<ServerId, Answer>,
}

/// A server's answer for a block of the certificate's term.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Answer {
    pub height: Index,
    pub hash: Hash,
    pub signature: Signature,
}

/// Why a certificate proves nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum CertificateError {
    /// A signature is not that server's, or for another text.
    #[error("the signature of {0} is wrong")]
    Signature(ServerId),
    /// Nobody has signed the block that was voted for.
    #[error("nobody has signed the block that was voted for")]
    NoMaker,
    /// Those who signed are no majority of the members, or not of both sets while they change.
    #[error("those who signed are no majority")]
    NoMajority,
}

impl ElectionCertificate {
    /// The text that each voter signed.
    pub fn text(&self) -> Text {
        Text::Vote { term: self.term, candidate: self.candidate, last: self.last }
    }

    /// Checks the signatures, and that they are a majority of `members`: those at the block `last`.
    ///
    /// The caller knows the chain, and checks that the opening block follows `last`.
    pub fn verify(
        &self,
        verifier: &Verifier,
        members: &Membership,
    ) -> Result<(), CertificateError> {
        let text = self.text();
        for (voter, signature) in &self.votes {
            if !verifier.verify(Endpoint::Server(*voter), &text, signature) {
                return Err(CertificateError::Signature(*voter));
            }
        }
        let made = Text::Block(self.last);
        match &self.maker {
            Some((maker, signature))
                if !verifier.verify(Endpoint::Server(*maker), &made, signature) =>
            {
                return Err(CertificateError::Signature(*maker));
            }
            None if self.last.height > Index::ZERO => return Err(CertificateError::NoMaker),
            _ => {}
        }
        match reached_by_quorum(members, |voter| self.votes.contains_key(&voter)) {
            true => Ok(()),
            false => Err(CertificateError::NoMajority),
        }
    }
}

impl CommitCertificate {
    /// The block that a server answered for.
    pub fn block(&self, answer: &Answer) -> BlockId {
        BlockId { term: self.term, height: answer.height, hash: answer.hash }
    }

    /// Checks the signatures. What they prove on some chain, [`Self::commits`] says.
    pub fn verify(&self, verifier: &Verifier) -> Result<(), CertificateError> {
        for (server, answer) in &self.answers {
            let text = Text::Answer(self.block(answer));
            if !verifier.verify(Endpoint::Server(*server), &text, &answer.signature) {
                return Err(CertificateError::Signature(*server));
            }
        }
        Ok(())
    }

    /// The highest block that it proves committed on a chain. `downwards` are the chain's blocks from its
    /// end on, each with the members at it. Answers for other blocks do not count.
    ///
    /// It does not check the signatures.
    pub fn commits<'a>(
        &self,
        downwards: impl IntoIterator<Item = (BlockId, &'a Membership)>,
    ) -> Option<BlockId> {
        let mut have: Set<ServerId> = Set::new();
        let is_committed = |(block, members): &(BlockId, &Membership)| {
            let answers = self.answers.iter().filter(|(_, answer)| self.block(answer) == *block);
            have.extend(answers.map(|(server, _)| *server));
            block.term == self.term && reached_by_quorum(members, |server| have.contains(&server))
        };
        downwards.into_iter().find(is_committed).map(|(block, _)| block)
    }
}
