//! Runs a user's Raft implementation as a cluster under faults, and checks it.
//!
//! The program under test is a node for Maelstrom's `lin-kv` workload: it reads and writes one JSON
//! message a line. `docs/test-your-raft.md` describes the protocol. This crate starts no process
//! and reads no clock.
//!
//! 1. [`Settings::plan`] turns a seed into a [`Plan`]: a list of requests and faults.
//! 2. A [`World`] carries the plan out. It yields the nodes' input lines and takes their output,
//!    and keeps the network, the disks, the clients and the log. [`lockstep::run`] drives it in
//!    virtual time; a caller with a clock can drive it in real time.
//! 3. `infer` derives the lines of a Raft log from the messages.
//! 4. `checker` checks the answers, Raft's invariants and progress, and makes the [`Report`].
//! 5. [`shrink()`] removes items from a plan while the same property breaks.
//!
//! [`go_lab`] checks a Go lab instead, from a recording of its own tests.
//!
//! # Caveats
//!
//! - Inference knows the messages of the paper's Figure 2, pre-votes and snapshots. If another
//!   message may carry entries, only the invariants of elections are checked.
//! - A rule that is broken without any consequence in the run goes unnoticed.

mod checker;
mod generate;
pub mod go_lab;
mod infer;
pub mod lockstep;
mod plan;
mod protocol;
mod shrink;
mod trace;
mod world;

pub use checker::{Coverage, Failure, Property, Report};
pub use generate::{FaultKind, Settings};
pub use plan::{Plan, PlanError};
pub use protocol::{Node, ProtocolError, excerpt};
pub use shrink::shrink;
pub use world::{Input, NodeFailure, RunError, World};

/// The longest line that a node may write.
pub const MAX_LINE_BYTES: usize = 4 << 20;

/// A skeleton of a node, with Raft left out.
#[derive(Clone, Copy, Debug)]
pub struct Starter {
    pub language: &'static str,
    pub file: &'static str,
    pub source: &'static str,
    /// The command that compiles it, if one is needed.
    pub build: Option<&'static str>,
    pub command: &'static str,
}

pub const STARTERS: &[Starter] = &[
    Starter {
        language: "python",
        file: "node.py",
        source: include_str!("../starters/node.py"),
        build: None,
        command: "python3 node.py",
    },
    Starter {
        language: "javascript",
        file: "node.mjs",
        source: include_str!("../starters/node.mjs"),
        build: None,
        command: "node node.mjs",
    },
    Starter {
        language: "go",
        file: "node.go",
        source: include_str!("../starters/node.go"),
        build: Some("go build -o node node.go"),
        command: "./node",
    },
];
