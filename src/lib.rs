//! Raftbank: a bank on a proof-of-work blockchain that servers replicate with Raft.
//!
//! This crate holds the command line, and re-exports the libraries behind it and the page. Start
//! with [`sim`] to run a bank, [`scenario`] to script one, [`raft`] for consensus alone, or
//! [`logs`] to check the logs of another Raft implementation. `docs/library.md` has examples.

pub use raftbank_engine::{
    action, audit, bank, base, chain, channel, check, client, disk, scenario, server, sign, sim,
    trace, why,
};
pub use raftbank_input as input;
pub use raftbank_logs as logs;
pub use raftbank_nakamoto as nakamoto;
pub use raftbank_raft as raft;
pub use raftbank_view as view;

// The page's own code, under the paths of earlier releases. It is not part of the library's API.
#[cfg(has_ui)]
#[doc(hidden)]
pub mod ui {
    pub use raftbank_tools::own_raft;
    pub use raftbank_ui::compat::*;
    pub use raftbank_ui::*;

    pub mod features {
        pub use raftbank_tools::{lab, log_viewer};
        pub use raftbank_ui::features::*;
    }
}

#[doc(hidden)]
#[deprecated(since = "0.3.0", note = "renamed to `logs`")]
pub use raftbank_logs as foreign;

#[cfg(doctest)]
#[doc = include_str!("../docs/library.md")]
struct LibraryExamples;
