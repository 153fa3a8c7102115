//! The reasons for which a server rejects a block or a snapshot, from a leader or from its disk.
//!
//! These messages appear in trace events, so they must not change: the seals of runs that earlier
//! releases saved cover the events' text.

use crate::base::{Hash, Index, Membership, ServerId, Term};
use crate::chain::{BlockError, ProofError};
use crate::sign::CertificateError;
use std::str::Utf8Error;

/// A failed check of a block or a snapshot.
#[derive(Debug, thiserror::Error)]
pub(super) enum Rejection {
    // Blocks.
    #[error(transparent)]
    Block(#[from] BlockError),
    #[error(transparent)]
    Proof(#[from] ProofError),
    #[error("its difficulty is {found} bits, and the cluster's is {expected}")]
    Difficulty { found: u8, expected: u8 },
    #[error("it names {member} as a member, and there are but {servers} servers")]
    UnknownMember { member: ServerId, servers: u8 },
    #[error("the block before it is not what it says")]
    InvalidParent,
    #[error("another block of the same term stands here")]
    ConflictInTerm,
    #[error("a committed block stands here")]
    ReplacesCommitted,
    #[error("it says that its height is {0}")]
    BlockIndex(Index),

    // Blocks that change the membership.
    #[error("nothing proves that the change of members before it is committed")]
    NoChangeCertificate,
    #[error("its certificate: {0}")]
    InvalidChangeCertificate(CertificateError),
    #[error("its certificate does not reach the change at height {0}")]
    PreviousChangeUncommitted(Index),

    // Snapshots.
    #[error(transparent)]
    Encoding(#[from] Utf8Error),
    #[error(transparent)]
    Json(#[from] serde_json::Error),
    #[error("it is of height {0}")]
    SnapshotIndex(Index),
    #[error("its members are {0}")]
    SnapshotMembership(Membership),
    #[error("no snapshot can end at height {height} of term {term}")]
    ImpossiblePosition { height: Index, term: Term },
    #[error("its ledger is {}, but its block leads to {}", found.short(), expected.short())]
    StateRoot { found: Hash, expected: Hash },
    #[error("its accounts are not those of this bank")]
    ForeignAccounts,
    #[error("it holds {found} in all, and the bank opened with {expected}")]
    Total { found: u64, expected: u64 },
    #[error("nobody has signed it")]
    UnsignedSnapshot,
    #[error("nothing proves that its block is committed")]
    UncommittedSnapshot,
    #[error("votes of term {0} are forged")]
    ForgedVotes(Term),
    #[error("nothing proves who led term {0}")]
    UnprovenLeader(Term),
}
