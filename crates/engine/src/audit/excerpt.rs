//! A part of a chain, with all that proves it: a receipt, or what a server has.

use crate::bank::{Outcome, RequestId, Transaction};
use crate::base::{Index, Membership, ServerId, json};
use crate::chain::{Block, founding};
use crate::input::{self, Kind};
use crate::sign::{
    Answer, CommitCertificate, ElectionCertificate, Keyring, Signature, Text, Verifier,
};
use serde::{Deserialize, Serialize};
use std::str::FromStr;
use std::sync::Arc;

/// Of how many terms a pruned chain keeps the votes: some 35 kB.
pub const ELECTIONS_KEPT: usize = 64;

/// The format of receipts and chains. A file that names none has this one.
const VERSION: u32 = 1;

/// What everybody knows of a bank. Its genesis block names the rest by hash.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Bank {
    pub genesis: Block,
    /// The public keys of its servers and clients.
    pub keys: Keyring,
    /// Its first members.
    pub members: Membership,
}

/// A part of a chain, with its signatures.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "ExcerptFile", into = "ExcerptFile")]
pub struct Excerpt {
    pub bank: Arc<Bank>,
    /// The request that it is a receipt for, if it is one.
    pub request: Option<RequestId>,
    /// The members at the first block, if they had changed by then. Nothing here proves them.
    pub members: Option<Membership>,
    /// The votes for the leader of the first block's term and for those before, in order: all of them, or
    /// at least [`ELECTIONS_KEPT`]. The other blocks bring their own.
    pub elections: Vec<Arc<ElectionCertificate>>,
    /// Consecutive blocks, each signed. The first is there for the next to follow, and no more.
    pub blocks: Vec<Block>,
    /// Proof of how much is committed.
    pub commit: Option<Arc<CommitCertificate>>,
}

/// An excerpt with the version of its format.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct ExcerptFile {
    bank: Arc<Bank>,
    version: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    request: Option<RequestId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    members: Option<Membership>,
    elections: Vec<Arc<ElectionCertificate>>,
    blocks: Vec<Block>,
    #[serde(skip_serializing_if = "Option::is_none")]
    commit: Option<Arc<CommitCertificate>>,
}

impl From<Excerpt> for ExcerptFile {
    fn from(Excerpt { bank, request, members, elections, blocks, commit }: Excerpt) -> Self {
        Self { bank, version: Some(VERSION), request, members, elections, blocks, commit }
    }
}

impl TryFrom<ExcerptFile> for Excerpt {
    type Error = ParseError;

    fn try_from(file: ExcerptFile) -> Result<Self, ParseError> {
        let ExcerptFile { bank, version, request, members, elections, blocks, commit } = file;
        check_version(version.unwrap_or(VERSION))?;
        Ok(Self { bank, request, members, elections, blocks, commit })
    }
}

#[derive(Debug, thiserror::Error)]
#[doc(hidden)]
pub enum ParseError {
    #[error(
        "it has format version {0}, and this Raftbank reads up to {VERSION}. Open it with a newer Raftbank"
    )]
    Newer(u32),
    #[error("it is neither receipt nor chain: {0}")]
    Malformed(#[from] serde_json::Error),
}

fn check_version(version: u32) -> Result<(), ParseError> {
    if version > VERSION { Err(ParseError::Newer(version)) } else { Ok(()) }
}

/// Reads it from its JSON.
impl FromStr for Excerpt {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        Self::parse(text).map_err(|error| error.to_string())
    }
}

impl Bank {
    /// Checks signatures on its chain, if its keys and members are those that genesis names.
    pub fn verifier(&self) -> Result<Verifier, String> {
        let named = self.genesis.header().parent;
        match self.genesis.height() == Index::ZERO && founding(&self.keys, &self.members) == named {
            true => Ok(Verifier::new(self.keys.clone(), self.genesis.hash())),
            false => Err("its keys and members are not those that its genesis block names".into()),
        }
    }
}

impl Excerpt {
    #[doc(hidden)]
    pub fn parse(text: &str) -> Result<Self, ParseError> {
        #[derive(Deserialize)]
        struct Versioned {
            version: Option<u32>,
        }
        let text = input::json(text);
        let Versioned { version } = serde_json::from_str(&text)?;
        check_version(version.unwrap_or(VERSION))?;
        Ok(json::parse(&text)?)
    }

    /// Whether a text wants to be an excerpt, and not another file of this bank.
    pub fn is_one(text: &str) -> bool {
        Kind::of(text) == Kind::Excerpt
    }

    /// The part of it that proves what became of a request. Whoever gets it checks it with
    /// [`verify_receipt`](Self::verify_receipt).
    pub fn receipt(&self, request: RequestId) -> Result<Self, String> {
        let holder = self.find(request)?.0.height();
        let commit = self.commit.as_ref().ok_or("nothing proves that its block is committed")?;
        // Whoever checks the receipt must know the members, so their changes come along.
        let is_shown =
            |block: &Block| block.height() == holder || block.body().membership.is_some();
        let shown = self.blocks.iter().skip(1).position(is_shown);
        let first = shown.expect("one of them holds the transfer");
        let last = commit.answers.values().map(|answer| answer.height).fold(holder, Index::max);
        let blocks = self.blocks[first..].iter().take_while(|block| block.height() <= last);
        // The election for the excerpt's own first block is among the others already.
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

    /// All that servers have signed in it, correct or not.
    pub fn signed(&self) -> Vec<(ServerId, Text, Signature)> {
        let mut signed = Vec::new();
        let proofs = || self.blocks.iter().filter_map(|block| Some((block, block.proof()?)));
        let elections = proofs().filter_map(|(_, proof)| proof.election.as_ref());
        for election in self.elections.iter().chain(elections) {
            let text = election.text();
            signed.extend(election.votes.iter().map(|(voter, vote)| (*voter, text, *vote)));
            let last = Text::Block(election.last);
            signed.extend(election.maker.map(|(maker, signature)| (maker, last, signature)));
        }
        let changes = proofs().filter_map(|(_, proof)| proof.change.as_ref());
        for commit in self.commit.iter().chain(changes) {
            let text = |answer: &Answer| Text::Answer(commit.block(answer));
            let answers = commit.answers.iter();
            signed.extend(answers.map(|(server, it)| (*server, text(it), it.signature)));
        }
        signed.extend(proofs().map(|(it, proof)| {
            let text = Text::Block(it.id());
            (proof.leader, text, proof.signature)
        }));
        signed
    }

    /// The block that holds a request's transfer. The first block does not count: it is not proved.
    #[doc(hidden)]
    pub fn find(&self, request: RequestId) -> Result<(&Block, &Transaction, Outcome), String> {
        let transfers = |block: &'_ Block| block.receipts().position(|(it, _)| it.id == request);
        let found = self.blocks.iter().skip(1).find_map(|it| Some((it, transfers(it)?)));
        let (block, place) = found.ok_or_else(|| format!("{request} is in none of its blocks"))?;
        let (transaction, outcome) = block.receipts().nth(place).expect("it was just found");
        Ok((block, transaction, outcome))
    }
}
