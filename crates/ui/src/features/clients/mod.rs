//! A client's view of the bank: its balance, the lines on its card, and its statement.
//!
//! Payments are read from the committed chain, so they survive a reload and follow time travel.
//! Only what no block records comes from the client itself: pending requests, answers to balance
//! checks, and requests that a server rejected outright.
//!
//! A payment counts as paid once it is committed, even while the reply is still on its way. The
//! card's lines therefore always agree with its balance.
//!
//! The [`diagram`](super::diagram) draws the cards and holds the payment form.

mod account;
#[cfg(target_arch = "wasm32")]
pub mod component;
mod line;
mod statement;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

pub use account::{Account, Activity, Payment};
pub use line::Line;
pub use statement::{Opening, Row, Statement};
