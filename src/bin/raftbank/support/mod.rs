//! Code that several subcommands share.

pub mod columns;
// Only `raftbank test` has such flags.
#[cfg(unix)]
pub mod duration;
pub mod evidence;
pub mod files;
pub mod findings;
pub mod interrupt;
pub mod names;
pub mod open_run;
pub mod playable;
pub mod seed_thread;
pub mod solution;
pub mod source;
pub mod state;
pub mod terminal;
pub mod trace;
