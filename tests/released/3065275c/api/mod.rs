//! Programs written against release 0.5.0: one module for the library crate that it added, and one
//! for the paths that `raftbank` gained.
//!
//! The programs of the earlier releases cover the older crates.

// A released name may be deprecated, but must keep working.
#![allow(deprecated)]

mod grade;
mod root;
