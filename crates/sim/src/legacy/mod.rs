//! Everything that exists only for earlier releases: their names, run formats and behaviour.
//!
//! The public module of the same name re-exports the names, and the rest of the simulation does not
//! use them.

pub(crate) mod check;
mod fields;
pub(crate) mod sim;
pub(crate) mod trace;
