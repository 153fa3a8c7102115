//! The lab's tests, and the helpers that they share.

mod examples;
mod exhaustive;
mod model;
mod parse;
mod partial;
mod read;
mod roles;

use crate::Logs;
use raftbank_raft::base::ServerId;

fn logs(text: &str) -> Logs {
    Logs::parse(text).unwrap()
}

fn server(number: u8) -> ServerId {
    ServerId::new(number).unwrap()
}
