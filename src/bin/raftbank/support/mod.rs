//! Code that several subcommands share.

pub(crate) mod columns;
// Only `raftbank test` has such flags.
#[cfg(unix)]
pub(crate) mod duration;
pub(crate) mod evidence;
pub(crate) mod files;
pub(crate) mod findings;
pub(crate) mod interrupt;
pub(crate) mod names;
pub(crate) mod open_run;
pub(crate) mod playable;
pub(crate) mod seed_thread;
pub(crate) mod solution;
pub(crate) mod source;
pub(crate) mod state;
pub(crate) mod terminal;
pub(crate) mod trace;
