//! The tests whose limits are in real time. Cargo runs one test program at a time, so these do not
//! run beside the tests that keep every core busy.

#![cfg(unix)]

mod raftbank_test;
