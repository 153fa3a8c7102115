//! A block: sealed, immutable, and shared.

use super::{BlockProof, Header};
use crate::bank::{Outcome, Transaction};
use crate::base::{Digest, Hash, Index, Membership, Term};
use crate::sign::BlockId;
use serde::{Deserialize, Serialize};
use std::cell::RefCell;
use std::fmt;
use std::sync::Arc;

/// The most transactions that a block may hold, whatever capacity the leader is set to.
pub const MAX_TRANSACTIONS: usize = 256;

/// What a block says: transactions, what became of each, and the ledger after them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Body {
    /// In the order of their execution. None in genesis and in the opening block of a term.
    pub transactions: Vec<Transaction>,
    /// Each transaction's receipt, at the same position.
    pub outcomes: Vec<Outcome>,
    /// The ledger's [state root](crate::bank::Ledger::state_root) after them.
    pub state_root: Hash,
    /// Who belongs to the cluster from this block on, if it changes that (Raft paper §6).
    pub membership: Option<Membership>,
}

impl Body {
    /// The hash that the header holds. Both lists enter with their lengths, and a membership
    /// comes last, so that no two bodies are fed in as the same bytes.
    pub fn root(&self) -> Hash {
        let mut digest = Digest::new();
        digest.number(self.transactions.len() as u64);
        self.transactions.iter().for_each(|transaction| transaction.digest_into(&mut digest));
        digest.number(self.outcomes.len() as u64);
        self.outcomes.iter().for_each(|outcome| outcome.digest_into(&mut digest));
        digest.hash(&self.state_root);
        if let Some(membership) = &self.membership {
            membership.digest_into(&mut digest);
        }
        digest.finish()
    }
}

/// A block with its hash. A clone is a copied pointer: a block exists once in memory, however
/// many servers, checkpoints and views hold it.
///
/// Two blocks are equal if their hashes are. As JSON, its fields lie side by side under readable
/// names; reading it back checks hash, body and work, so a block is its own checksum.
#[derive(Clone, Serialize, Deserialize)]
#[serde(try_from = "Written", into = "Written")]
pub struct Block(Arc<Sealed>);

struct Sealed {
    header: Header,
    body: Body,
    hash: Hash,
    proof: Option<BlockProof>,
}

/// How many blocks' texts a thread remembers.
const TEXTS_KEPT: usize = 256;

thread_local! {
    /// The texts that were written lately, by height. A block does not point to its own text: the
    /// judges keep blocks much longer than disks do, and even a weak pointer would keep the bytes.
    static TEXTS: RefCell<Vec<Option<BlockText>>> = RefCell::new(vec![None; TEXTS_KEPT]);
}

type BlockText = (Block, Arc<str>);

impl Block {
    /// Puts header and body together and computes the hash. It judges nothing: whether they fit
    /// each other, and the chain, is for [`verify`](super::verify()) to say.
    pub fn seal(header: Header, body: Body) -> Self {
        Self(Arc::new(Sealed { header, body, hash: header.hash(), proof: None }))
    }

    /// The same block with these signatures.
    pub fn with_proof(&self, mut proof: BlockProof) -> Self {
        let Sealed { header, body, hash, .. } = &*self.0;
        let body = body.clone();
        proof.transfers.shrink_to_fit();
        Self(Arc::new(Sealed { header: *header, body, hash: *hash, proof: Some(proof) }))
    }

    /// The signatures that came with it, where servers sign.
    pub fn proof(&self) -> Option<&BlockProof> {
        self.0.proof.as_ref()
    }

    pub fn header(&self) -> &Header {
        &self.0.header
    }

    pub fn body(&self) -> &Body {
        &self.0.body
    }

    /// The block in JSON. Disks that write it at about the same time share one text.
    pub fn text(&self) -> Arc<str> {
        let write = || serde_json::to_string(self).expect("a block can be written as JSON").into();
        TEXTS.with_borrow_mut(|texts| {
            let kept = &mut texts[self.height().0 as usize % TEXTS_KEPT];
            // Equal hashes are not enough: a hash says nothing of signatures.
            kept.take_if(|(block, _)| !Arc::ptr_eq(&block.0, &self.0));
            kept.get_or_insert_with(|| (self.clone(), write())).1.clone()
        })
    }

    /// The hash of its header.
    pub fn hash(&self) -> Hash {
        self.0.hash
    }

    /// As signatures name it.
    pub fn id(&self) -> BlockId {
        BlockId { term: self.term(), height: self.height(), hash: self.hash() }
    }

    /// Its place in the chain.
    pub fn height(&self) -> Index {
        self.0.header.height
    }

    /// The term whose leader mined it.
    pub fn term(&self) -> Term {
        self.0.header.term
    }

    /// The work that its hash proves, in leading zero bits; chance may give it more than its
    /// difficulty asks for.
    pub fn work_bits(&self) -> u32 {
        self.hash().leading_zero_bits()
    }

    /// Its transactions, each with its receipt.
    pub fn receipts(&self) -> impl Iterator<Item = (&Transaction, Outcome)> {
        self.body().transactions.iter().zip(self.body().outcomes.iter().copied())
    }

    /// True if its hash has the leading zero bits that its header asks for.
    pub(super) fn has_work(&self) -> bool {
        self.work_bits() >= u32::from(self.header().difficulty)
    }
}

impl PartialEq for Block {
    fn eq(&self, other: &Self) -> bool {
        self.hash() == other.hash()
    }
}

impl Eq for Block {}

/// As people tell blocks apart: `block 7 of term 3, 00a1b2c3`.
impl fmt::Display for Block {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "block {} of term {}, {}", self.height(), self.term(), self.hash().short())
    }
}

impl fmt::Debug for Block {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Block")
            .field("hash", &self.0.hash)
            .field("header", &self.0.header)
            .field("body", &self.0.body)
            .finish()
    }
}

/// A block as it is written down.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Written {
    height: Index,
    term: Term,
    hash: Hash,
    parent: Hash,
    difficulty: u8,
    nonce: u64,
    body_root: Hash,
    transactions: Vec<Transaction>,
    outcomes: Vec<Outcome>,
    state_root: Hash,
    #[serde(skip_serializing_if = "Option::is_none")]
    membership: Option<Membership>,
    #[serde(skip_serializing_if = "Option::is_none")]
    proof: Option<BlockProof>,
}

impl From<Block> for Written {
    fn from(block: Block) -> Self {
        let Header { parent, body_root, height, term, difficulty, nonce } = *block.header();
        let Body { transactions, outcomes, state_root, membership } = block.body().clone();
        let (hash, proof) = (block.hash(), block.proof().cloned());
        #[rustfmt::skip]
        let written = Self {
            height, term, hash, parent, difficulty, nonce, body_root,
            transactions, outcomes, state_root, membership, proof,
        };
        written
    }
}

impl TryFrom<Written> for Block {
    type Error = String;

    fn try_from(written: Written) -> Result<Self, String> {
        #[rustfmt::skip]
        let Written {
            height, term, hash, parent, difficulty, nonce, body_root,
            transactions, outcomes, state_root, membership, proof,
        } = written;
        let header = Header { parent, body_root, height, term, difficulty, nonce };
        let block = Self::seal(header, Body { transactions, outcomes, state_root, membership });

        if block.hash() != hash {
            let computed = block.hash();
            return Err(format!(
                "the block at height {height} was changed: it names itself {hash}, \
                 but its header hashes to {computed}"
            ));
        }
        let computed = block.body().root();
        if computed != body_root {
            return Err(format!(
                "the body of the block at height {height} was changed: its header asks for \
                 {body_root}, but its content hashes to {computed}"
            ));
        }
        if !block.has_work() {
            let bits = block.work_bits();
            return Err(format!(
                "the block at height {height} lacks work: its hash has {bits} leading zero bits \
                 where its difficulty asks for {difficulty}"
            ));
        }
        Ok(proof.map_or(block.clone(), |proof| block.with_proof(proof)))
    }
}

#[cfg(test)]
#[path = "block_tests.rs"]
mod tests;
