//! Raftbank's engine: a replicated bank and its simulation, without I/O.
//!
//! Read the modules in the order in which a transfer passes through them. A [`client`] sends a
//! request over the [`channel`] to a [`server`]. There the [`bank`] executes it, the [`chain`]
//! mines it into a block, Raft replicates the block and the [`disk`] stores it. Messages are signed
//! with [`sign`], and an [`audit`] proves which server lied.
//!
//! [`sim`] runs all of that in virtual time, and an [`action`] is the only outside input. The
//! [`trace`] records each event, [`check`] verifies invariants over the trace, and [`why`] explains
//! it. A [`scenario`] is a run written as text.

pub mod action;
pub mod audit;
pub mod bank;
pub mod base;
pub mod chain;
pub mod channel;
pub mod check;
pub mod client;

pub mod disk;
mod legacy;
pub mod scenario;
pub mod server;
pub mod sign;
pub mod sim;
pub mod trace;
pub mod why;

use raftbank_input as input;
use raftbank_raft as raft;
use raftbank_view as view;
