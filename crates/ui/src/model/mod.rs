//! State and vocabulary that all features share: commands, the selection and queries about a bank.

pub mod command;
#[cfg(any(target_arch = "wasm32", test))]
pub(crate) mod holds;
pub mod queries;
pub mod render_schedule;
pub mod script_state;
pub mod selection;
pub mod share_options;
pub mod shortcuts;
pub mod strip;
pub mod tamper;
pub mod tool;
pub mod workspace;
