//! The blockchain: hash-linked blocks with proof of work, used as Raft's log entries.
//!
//! # Block format
//!
//! A [`Block`] is one log entry, and its `height` is its Raft index. It has two parts:
//!
//! | part | fields |
//! |---|---|
//! | [`Header`] | parent hash, body root, index, term, difficulty, nonce |
//! | [`Body`] | transactions, their outcomes, state root, and any membership change |
//!
//! The *block hash* is the SHA-256 hash of the header. The *body root* is the hash of the body. The
//! *state root* is the hash of the ledger after the block's transactions. Through these and the
//! parent hash, a block hash commits to the whole chain so far: two servers with the same hash at
//! some index have the same history and the same balances up to there. [`genesis()`] is block 0,
//! and its state root fixes the opening balances.
//!
//! # Life of a block
//!
//! 1. The leader executes pending transactions on its ledger, which gives a [`Candidate`].
//! 2. A [`Miner`] does the proof of work: it tries nonces until the block hash has at least
//!    *difficulty* leading zero bits. It works in slices, so that the page stays responsive.
//! 3. Raft replicates the mined block.
//! 4. Before appending it, each follower runs [`verify()`] against its own copy of the parent and
//!    the ledger. This checks the index, parent hash, term, proof of work and body root, then
//!    re-executes the transactions to check their outcomes and the state root.
//!
//! # Header layout
//!
//! SHA-256 consumes its input in 64-byte blocks. The header's first 64 bytes are the parent hash
//! and the body root. They do not depend on the nonce, so the miner compresses them once (the
//! *midstate*). The other fields and the padding fit in the second block, so each attempt costs one
//! compression instead of two. The processor's vectors run 4 to 16 attempts at once. The result is
//! still plain SHA-256 of [`Header::encode`], which any tool can check.
//!
//! # Caveats
//!
//! - Proof of work plays no part in consensus: Raft chooses the chain, not the most work. Nor does it
//!   protect the chain: at the default difficulty, a forger mines a block again in milliseconds.
//!   The other servers' copies expose a forgery.
//! - [`verify()`] checks the proof of work against the difficulty in the block's own header, up to
//!   [`MAX_DIFFICULTY`]. It does not know the cluster's configured difficulty.
//! - A pruned chain can be verified only from its snapshot's block and ledger onwards; see
//!   [`Checkpoint`](crate::server::Checkpoint).
//! - Terms never decrease along a chain, but this module cannot tell who led a term unless blocks
//!   are signed ([`BlockProof`]).

mod block;
mod candidate;
mod compress;
pub mod forge;
mod genesis;
mod header;
mod midstate;
mod miner;
mod proof;
mod tamper;
#[cfg(test)]
pub(crate) mod testing;
mod verify;

pub use block::{Block, Body, MAX_TRANSACTIONS};
pub use candidate::Candidate;
pub use genesis::{founding, genesis, genesis_with_keys};
pub use header::{DEFAULT_DIFFICULTY, Header, MAX_DIFFICULTY};
pub use miner::{Found, Miner};
pub use proof::{BlockProof, verify_proof};
pub(crate) use proof::{ProofError, check_proof};
pub use tamper::tamper;
pub use verify::{BlockError, verify};
