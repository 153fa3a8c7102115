//! Programs written against release 0.6.0. It added no library crate, so there is only a module for
//! the paths that `raftbank` gained.
//!
//! The programs of the earlier releases cover the older paths.

// A released name may be deprecated, but must keep working.
#![allow(deprecated)]

mod root;
