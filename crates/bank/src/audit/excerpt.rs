//! Receipts and exported chains: consecutive blocks with their signatures and certificates.
//!
//! A *certificate* is a majority's signatures: votes prove an election, and acknowledgements
//! (`answers`) prove a commit. A *pruned* chain starts at a snapshot instead of at genesis.

use super::Evidence;
use super::error::ExcerptError;
use crate::bank::{Outcome, RequestId, Transaction};
use crate::base::{Index, Membership, ServerId};
use crate::chain::{Block, founding};
use crate::sign::{
    Answer, CommitCertificate, ElectionCertificate, Keyring, Signature, Text, Verifier,
};
use raftbank_input::Kind;
use serde::{Deserialize, Serialize};
use std::str::FromStr;
use std::sync::Arc;

/// Number of terms whose election certificates a pruned chain keeps, about 35 kB.
pub const ELECTIONS_KEPT: usize = 64;

/// A bank's public identity. The genesis block commits to the other fields by hash.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Bank {
    pub genesis: Block,
    /// The public keys of its servers and clients.
    pub keys: Keyring,
    /// The initial membership.
    pub members: Membership,
}

/// A segment of a signed chain: either a receipt for one request, or a server's whole log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "Evidence", into = "Evidence")]
pub struct Excerpt {
    pub bank: Arc<Bank>,
    /// The request, if this is a receipt.
    pub request: Option<RequestId>,
    /// The membership at the first block, if it has changed since genesis. This excerpt does not
    /// prove it.
    pub members: Option<Membership>,
    /// The election certificates up to the first block's term, in order: all of them, or at least
    /// [`ELECTIONS_KEPT`]. Later blocks carry their own.
    pub elections: Vec<Arc<ElectionCertificate>>,
    /// Consecutive signed blocks. The first serves only as the parent of the second.
    pub blocks: Vec<Block>,
    /// The certificate that proves how far the chain is committed.
    pub commit: Option<Arc<CommitCertificate>>,
}

/// Parses an excerpt from JSON.
impl FromStr for Excerpt {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        Evidence::parse(text).map(Self::from).map_err(|error| error.to_string())
    }
}

impl Bank {
    /// Returns a verifier for this bank's signatures. Fails if the keys and members do not match
    /// the genesis block.
    pub fn verifier(&self) -> Result<Verifier, String> {
        Ok(self.checked_verifier()?)
    }

    pub(super) fn checked_verifier(&self) -> Result<Verifier, ExcerptError> {
        // Genesis has no parent, so that field holds the hash of the keys and members.
        let named = self.genesis.header().parent;
        if self.genesis.height() != Index::ZERO || founding(&self.keys, &self.members) != named {
            return Err(ExcerptError::ForeignKeys);
        }
        Ok(Verifier::new(self.keys.clone(), self.genesis.hash()))
    }
}

impl Excerpt {
    /// Returns whether `text` looks like an excerpt rather than another kind of Raftbank file.
    pub fn is_one(text: &str) -> bool {
        Kind::of(text) == Kind::Excerpt
    }

    /// Extracts the receipt for a request: the part of this excerpt that proves its outcome. The
    /// recipient checks it with [`verify_receipt`](Self::verify_receipt).
    pub fn receipt(&self, request: RequestId) -> Result<Self, String> {
        let holder = self.find(request)?.0.height();
        let commit = self.commit.as_ref().ok_or("nothing proves that its block is committed")?;

        // Start at the parent of the transfer's block: a position that is counted after `skip(1)`
        // is that of the parent. The recipient must know the membership, so start earlier if a
        // block before it changes that.
        let is_included =
            |block: &Block| block.height() == holder || block.body().membership.is_some();
        let shown = self.blocks.iter().skip(1).position(is_included);
        let first = shown.expect("one of them holds the transfer");

        // End at the highest block that the certificate names, which links it to the transfer.
        let last = commit.answers.values().map(|answer| answer.height).fold(holder, Index::max);
        let blocks = self.blocks[first..].iter().take_while(|block| block.height() <= last);

        // The election of this excerpt's first block is already in `self.elections`.
        let election = |block: &Block| block.proof()?.election.clone();
        let more = self.blocks[..=first].iter().skip(1).filter_map(election);
        Ok(Self {
            request: Some(request),
            elections: self.elections.iter().cloned().chain(more).collect(),
            blocks: blocks.cloned().collect(),
            bank: self.bank.clone(),
            members: self.members.clone(),
            commit: Some(commit.clone()),
        })
    }

    /// Returns every signed server statement in the excerpt, without verifying the signatures.
    pub fn signed(&self) -> Vec<(ServerId, Text, Signature)> {
        let mut signed = Vec::new();
        let proofs = || self.blocks.iter().filter_map(|block| Some((block, block.proof()?)));
        let elections = proofs().filter_map(|(_, proof)| proof.election.as_ref());
        for election in self.elections.iter().chain(elections) {
            let text = election.text();
            signed.extend(election.votes.iter().map(|(voter, vote)| (*voter, text, *vote)));
            let last = Text::Block(election.last);
            // `maker` is the leader that mined the candidate's last block, with its signature on
            // it.
            signed.extend(election.maker.map(|(maker, signature)| (maker, last, signature)));
        }
        let changes = proofs().filter_map(|(_, proof)| proof.change.as_ref());
        for commit in self.commit.iter().chain(changes) {
            let text = |answer: &Answer| Text::Answer(commit.block(answer));
            let answers = commit.answers.iter();
            signed
                .extend(answers.map(|(server, answer)| (*server, text(answer), answer.signature)));
        }
        signed.extend(proofs().map(|(block, proof)| {
            let text = Text::Block(block.id());
            (proof.leader, text, proof.signature)
        }));
        signed
    }

    /// Finds the block that contains a request's transfer. The first block is skipped, because it
    /// is not fully verified.
    pub fn find(&self, request: RequestId) -> Result<(&Block, &Transaction, Outcome), String> {
        Ok(self.find_transfer(request)?)
    }

    pub(super) fn find_transfer(
        &self,
        request: RequestId,
    ) -> Result<(&Block, &Transaction, Outcome), ExcerptError> {
        let found = self.blocks.iter().skip(1).find_map(|block| {
            let mut receipts = block.receipts();
            let (transaction, outcome) =
                receipts.find(|(transaction, _)| transaction.id == request)?;
            Some((block, transaction, outcome))
        });
        found.ok_or(ExcerptError::NoSuchTransfer(request))
    }
}
