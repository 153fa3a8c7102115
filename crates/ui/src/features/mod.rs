//! The parts of the page, each with its view models and its components.

#[cfg(any(target_arch = "wasm32", test))]
pub(crate) mod attacks;
pub mod banks;
pub mod branches;
pub mod chain_strip;
pub mod clients;
pub mod compare;
pub mod diagram;
pub mod inspector;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod invariants;
pub mod learn;
pub mod lesson;
pub mod narrator;
pub mod palette;
pub mod race;
pub mod search;
pub mod settings;
pub mod share;
pub mod sidebar;
pub mod tamper;
pub mod timeline;
pub mod tracker;
pub mod workspace;
