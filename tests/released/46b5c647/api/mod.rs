//! Programs written against release 0.4.0: one module for each library crate that it added, and one
//! for the paths that `raftbank` gained.
//!
//! The programs in `b2d0f07/api` and `610e3e1/api` cover the older crates.

// A released name may be deprecated, but must keep working.
#![allow(deprecated)]

mod bank;
mod change;
mod root;
mod sim;
mod why;
