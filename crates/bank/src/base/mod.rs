//! Basic types that all modules share: the Raft core's ids, time, randomness and memberships, plus
//! the bank's own ids and encodings.

pub mod base64url;
pub mod exact;
mod id;
pub mod json;
mod quote;
pub mod verdict;

pub use id::{AccountId, ClientId, Endpoint, MAX_CLIENTS, MessageId};
pub use quote::quote;
pub use raftbank_raft::base::*;
