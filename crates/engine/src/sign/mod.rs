//! Signatures: who said what, so that others can prove it.
//!
//! Raft trusts its servers. With signatures it still does, but a server that lies leaves proof: it
//! has signed two texts that no honest server signs both. This module says which texts are signed,
//! and by whom; who signs them when is for clients and servers, and what convicts is for the audit.
//!
//! | signed by | text |
//! |---|---|
//! | a client | [`Text::Transfer`]: what it asks for |
//! | a voter | [`Text::Vote`]: for whom, and the last block of the candidate's log. The candidate votes for itself, and asks with that |
//! | a leader | [`Text::Block`]: a block that it made |
//! | who has a block of the leader's term on its disk, the leader too | [`Text::Answer`]: that block |
//!
//! A [`Signer`] signs, and a [`Verifier`] checks with the public keys of the chain's [`Keyring`].
//! Signatures of a majority are a certificate: an [`ElectionCertificate`] proves that somebody was
//! elected, and on which block; a [`CommitCertificate`] that a block is committed.
//!
//! The signatures are Ed25519 (RFC 8032). All keys come from the run's seed and the bank's identity, so
//! the same run has the same signatures everywhere.
//!
//! # Caveats
//!
//! - Whoever has a run knows all its keys. That suits a simulated bank, and no real one.
//! - A signature takes some 50 µs to make or to check, in a browser several times that. So what was
//!   signed or checked once is remembered: all servers live in one process, and would otherwise each
//!   do the same work again. Only correct signatures are, and nothing depends on how many.

mod certificate;
mod key;
mod memory;
#[cfg(test)]
mod tests;
mod text;

pub use certificate::{Answer, CertificateError, CommitCertificate, ElectionCertificate};
pub use key::{Keyring, PublicKey, Signature, Signer, Verifier};
pub use text::{BlockId, Text};
