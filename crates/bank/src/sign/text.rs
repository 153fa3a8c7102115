//! The statements that clients and servers sign, and their byte encoding.

use crate::base::{AccountId, ClientId, Hash, Index, ServerId, Term};
use serde::{Deserialize, Serialize};
use std::fmt;

/// A block's term, index and hash. Ids are ordered as in Raft: by term, then by index.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct BlockId {
    pub term: Term,
    pub height: Index,
    pub hash: Hash,
}

impl BlockId {
    /// Returns the term and index, which Raft compares to find the more up-to-date log (paper
    /// §5.4.1).
    pub fn place(&self) -> (Term, Index) {
        (self.term, self.height)
    }
}

/// A statement to be signed. It does not name its signer, because the key identifies that.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Text {
    /// A client requests a transfer from its account.
    Transfer {
        client: ClientId,
        /// The request's sequence number.
        number: u64,
        /// The lowest sequence number that the client has no reply for.
        lowest_unanswered: u64,
        to: AccountId,
        amount: u64,
    },
    /// A server votes for a candidate.
    Vote {
        term: Term,
        candidate: ServerId,
        /// The last block of the candidate's log.
        last: BlockId,
    },
    /// The leader of the block's term mined this block.
    Block(BlockId),
    /// An acknowledgement: the server received the block from the leader of the block's term, and
    /// has it on disk.
    Answer(BlockId),
}

impl Text {
    /// Returns the bytes that are signed: the statement's kind, the genesis hash, and the
    /// statement's fields in order. Numbers take eight bytes, little-endian.
    pub fn encode(&self, genesis: &Hash) -> Vec<u8> {
        let kind: &[u8] = match self {
            Self::Transfer { .. } => b"transfer",
            Self::Vote { .. } => b"vote",
            Self::Block(_) => b"block",
            Self::Answer(_) => b"answer",
        };
        let mut bytes = [kind, &genesis.0].concat();
        let mut numbers = |numbers: &[u64]| {
            numbers.iter().for_each(|number| bytes.extend(number.to_le_bytes()));
        };
        let block = match self {
            Self::Transfer { client, number, lowest_unanswered, to, amount } => {
                let (client, to) = (client.number().into(), to.number().into());
                numbers(&[client, *number, *lowest_unanswered, to, *amount]);
                return bytes;
            }
            Self::Vote { term, candidate, last } => {
                numbers(&[term.0, candidate.number().into()]);
                last
            }
            Self::Block(block) | Self::Answer(block) => block,
        };
        numbers(&[block.term.0, block.height.0]);
        bytes.extend(block.hash.0);
        bytes
    }
}

/// Formats as `block 7 of term 3, 00a1b2c3`.
impl fmt::Display for BlockId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "block {} of term {}, {}", self.height, self.term, self.hash.short())
    }
}

/// Formats as a phrase that follows the signer's name: `votes for S2 in term 4, …`.
impl fmt::Display for Text {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Transfer { number, to, amount, .. } => {
                write!(f, "pays {to} {amount} with request #{number}")
            }
            Self::Vote { term, candidate, last } => {
                write!(f, "votes for {candidate} in term {term}, whose log ends with {last}")
            }
            Self::Block(block) => write!(f, "made {block}"),
            Self::Answer(block) => write!(f, "has {block}"),
        }
    }
}
