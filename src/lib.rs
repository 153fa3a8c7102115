//! Raftbank: a bank on a proof-of-work blockchain that servers replicate with Raft.
//!
//! This crate holds the command line, and re-exports the libraries behind it. Start with [`sim`] to
//! run a bank, [`scenario`] to script one, [`raft`] for consensus alone, or [`logs`] to check the
//! logs of another Raft implementation. `docs/library.md` has examples.

pub use raftbank_bank::{audit, bank, base, chain, channel, client, disk, server, sign};
pub use raftbank_input as input;
pub use raftbank_logs as logs;
pub use raftbank_nakamoto as nakamoto;
pub use raftbank_raft as raft;
pub use raftbank_scenario as scenario;
pub use raftbank_sim::{action, check, sim, trace};
pub use raftbank_view as view;
pub use raftbank_why as why;

#[cfg(doctest)]
#[doc = include_str!("../docs/library.md")]
struct LibraryExamples;
