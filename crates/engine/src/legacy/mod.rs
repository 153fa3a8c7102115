//! Everything that exists only for earlier releases.
//!
//! Each public module of the engine re-exports its namesake here, which keeps released names at
//! their released paths. The rest of the engine uses none of these names.

pub(crate) mod check;
pub(crate) mod disk;
mod fields;
pub(crate) mod scenario;
pub(crate) mod sim;
pub(crate) mod trace;
