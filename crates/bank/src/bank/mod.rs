//! The bank's state machine: accounts, transfers, and exactly-once execution.
//!
//! A client sends a [`Request`]. A balance check is a read and never enters the chain. A transfer
//! becomes a [`Transaction`] in a block, and the [`Ledger`] executes it at that position. The
//! ledger is deterministic: servers that execute the same transactions in the same order have the
//! same balances, the same recorded outcomes and the same [state root](Ledger::state_root).
//! Replication needs nothing else from it.
//!
//! # Validation and execution
//!
//! A transfer is checked in two stages:
//!
//! 1. [`Ledger::vet`] rejects a request that can never be valid, such as one with an unknown
//!    account, a zero amount, or the sender as receiver. The result depends only on the request and
//!    the opening balances, so every server agrees on it and any server may reply at once.
//! 2. [`Ledger::execute`] checks for sufficient funds, which depends on the position in the chain.
//!    A refusal is committed just like a payment. If one server refused from its own view of the
//!    balances, a retry of the same request could still succeed on another.
//!
//! # Exactly once
//!
//! Replies get lost, so clients retry, and the same transfer can reach the leader several times,
//! through different servers and in any order. The ledger therefore keeps a [`Session`] for each
//! client (Raft dissertation §6.3), which maps the sequence number of each executed request to its
//! outcome. A retry gets the recorded outcome and is not executed again.
//!
//! Each transaction carries its client's `lowest_unanswered` sequence number. This acknowledges all
//! earlier replies: the session drops their outcomes, and rejects those numbers from then on. A
//! client may run at most [`MAX_OUTSTANDING`] numbers ahead, which bounds the session's size.
//!
//! # Money
//!
//! An amount is a whole number of coins in a `u64`. The total of all balances is fixed when the
//! bank opens and must fit a `u64`. Transfers only move money, so no addition can overflow; the
//! code checks each one anyway.
//!
//! # Caveats
//!
//! - Any sender can claim to be any client, unless requests are signed (`Rule::Signatures`).
//! - The set of accounts is fixed at genesis.
//! - A balance check uses up a sequence number but is not recorded in the session. Answering it
//!   twice is harmless, and each answer is correct when it is given.

mod amount;
pub mod history;
mod ledger;
pub mod refusals;
mod request;
mod session;
mod transaction;

pub use amount::{AmountError, parse_amount};
pub use ledger::{Inadmissible, Ledger, OpenError};
pub(crate) use request::HIGHEST_SEQ;
pub use request::{
    Invalid, MAX_OUTSTANDING, Operation, Refusal, Reply, Request, RequestId, Verdict, in_window,
};
pub use session::{Recorded, Seen, Session};
pub use transaction::{Outcome, Transaction};
