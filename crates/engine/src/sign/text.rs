//! What is signed.

use crate::base::{AccountId, ClientId, Hash, Index, ServerId, Term};
use serde::{Deserialize, Serialize};
use std::fmt;

/// A block by its place and its hash. The order is Raft's: by term, then by height.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct BlockId {
    pub term: Term,
    pub height: Index,
    pub hash: Hash,
}

impl BlockId {
    /// Its place: what Raft compares when it asks whose log is more up to date (paper §5.4.1).
    pub fn place(&self) -> (Term, Index) {
        (self.term, self.height)
    }
}

/// A text that somebody signs. Its signer is not part of it: the key says who that is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Text {
    /// A client asks to move money from its account.
    Transfer {
        client: ClientId,
        /// The request's number.
        number: u64,
        /// The lowest number that the client still waits for.
        lowest_unanswered: u64,
        to: AccountId,
        amount: u64,
    },
    /// A server votes.
    Vote {
        term: Term,
        candidate: ServerId,
        /// The last block of the candidate's log.
        last: BlockId,
    },
    /// The leader of the block's term made it.
    Block(BlockId),
    /// A server has the block on its disk, and heard of it from the leader of the block's term.
    Answer(BlockId),
}

impl Text {
    /// The bytes that are signed: the text's kind, the hash of the chain's genesis block, and the
    /// text's fields in order. Numbers take eight bytes, little-endian.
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

/// `block 7 of term 3, 00a1b2c3`.
impl fmt::Display for BlockId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "block {} of term {}, {}", self.height, self.term, self.hash.short())
    }
}

/// What the text says, after its signer's name: `votes for S2 in term 4, …`.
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
