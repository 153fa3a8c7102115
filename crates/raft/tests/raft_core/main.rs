//! Tests of the Raft core, on a cluster in which the test controls every delivery, sync and crash.
//!
//! - `golden` runs the scripts in this folder. Each states a claim, then the commands that show it
//!   and their output. `UPDATE_GOLDENFILES=1` regenerates the output; review the diff. `script`
//!   defines the commands, and `runner` executes them.
//! - `properties` runs hundreds of random steps at a time, some with forged messages. The steps are
//!   in `run`, and the forgeries in `forgeries`.
//! - `serialization` round-trips messages and stored state.
//! - `known_bugs` has one test for each bug that other implementations have had.
//! - `reused_read_ids` gives a read the id of an earlier one.
//! - `validation` gives bad input to the checked API.
//!
//! `checker` verifies the invariants of the paper's figure 3 after every step of a cluster.

mod checker;
mod cluster;
mod disk;
mod forgeries;
mod golden;
mod known_bugs;
mod properties;
mod reused_read_ids;
mod run;
mod runner;
mod script;
mod serialization;
mod show;
mod validation;
