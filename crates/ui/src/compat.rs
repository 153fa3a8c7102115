//! Code for earlier releases: the readers of their data in `stored`, and the `ui` paths
//! that release 0.1.1 documented. Most of those are re-exports under their old names.

pub mod address;
pub mod branches;
pub mod clock;
pub mod command;
pub mod dock;
pub mod inspect;
pub(crate) mod kept;
pub mod keys;
pub mod kit;
pub mod learn;
pub mod look;
pub mod palette;
pub mod reading;
pub mod settings;
pub mod share;
pub mod stage;
pub mod state;
pub(crate) mod stored;
pub mod story;
pub mod tamper;
pub mod turn;
