//! Compatibility with earlier releases: their names, run formats, behaviour and `Action` enum.
//!
//! The old names in `check`, `sim` and `trace` here are re-exported by the crate's public modules
//! of the same names. The rest of the simulation does not use them.

pub(crate) mod action;
pub(crate) mod check;
mod fields;
pub(crate) mod sim;
pub(crate) mod trace;
