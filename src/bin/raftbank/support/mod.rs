//! Code that several subcommands share.

// Only `raftbank test` has such flags.
#[cfg(unix)]
pub mod duration;
pub mod evidence;
pub mod files;
pub mod findings;
pub mod interrupt;
pub mod open_run;
pub mod seed_thread;
pub mod solution;
pub mod source;
pub mod terminal;
pub mod trace;
