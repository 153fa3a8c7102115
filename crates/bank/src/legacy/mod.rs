//! The code that only data from earlier releases needs.
//!
//! `server` keeps those releases' wording of disk errors, because the seals of their saved runs
//! cover that text. `used_numbers` keeps a behaviour that their runs replay, and `payment_list`
//! their reading of opening payments.

mod fields;
pub(crate) mod payment_list;
mod payment_table;
pub(crate) mod server;
pub(crate) mod used_numbers;

pub use fields::Fields;
