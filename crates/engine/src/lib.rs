//! Raftbank's engine: a replicated bank and its simulation, without I/O.
//!
//! This crate holds [`scenario`], which is a run written as text, and gathers the crates below it:
//!
//! | crate | modules |
//! |---|---|
//! | `raftbank-bank` | a [`client`] sends a request over the [`channel`] to a [`server`], where the [`bank`] executes it, the [`chain`] mines it and the [`disk`] stores it; [`sign`] and [`audit`] prove which server lied |
//! | `raftbank-sim` | [`sim`] runs the bank in virtual time, an [`action`] is its only input, the [`trace`] records each event, and [`check`] verifies invariants |
//! | `raftbank-why` | [`why`] explains the present state |

mod legacy;
#[doc(hidden)]
pub mod payment_file;
#[doc(hidden)]
pub mod saved_state;
pub mod scenario;

pub use raftbank_bank::{audit, bank, base, chain, channel, client, disk, server, sign};
pub use raftbank_sim::{action, check, sim, trace};
pub use raftbank_why as why;
