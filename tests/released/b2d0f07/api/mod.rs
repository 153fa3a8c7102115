//! Programs written against the library crates of release 0.2.0, one module for each crate.
//!
//! Struct literals and exhaustive matches stop compiling if a released type gains a field or variant.

// A released name may be deprecated, but must keep working.
#![allow(deprecated)]

mod engine;
mod host;
mod input;
mod lab;
mod log_worker;
mod logs;
mod raft;
mod root;
#[cfg(unix)]
mod tester;
mod view;
