//! Everything that exists only for earlier releases.
//!
//! Most modules here forward released names to their current ones. The public module of the same
//! name re-exports them, and the rest of the bank does not use them. [`server`] keeps those
//! releases' wording of disk errors, because the seals of their saved runs cover that text.
//! [`used_numbers`] keeps a behaviour that their runs replay, and [`payment_list`] their reading of
//! opening payments.

mod audit;
pub(crate) mod chain;
mod channel;
pub(crate) mod disk;
mod fields;
pub(crate) mod payment_list;
mod payment_table;
pub(crate) mod server;
pub mod sort;
pub(crate) mod used_numbers;
