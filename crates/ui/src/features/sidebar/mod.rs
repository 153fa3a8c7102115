//! The sidebar's texts about the bank and the page: the headline, notices, alarms and receipts.
//! The [`narrator`](super::narrator) chooses among them.

pub(crate) mod actions;
pub(crate) mod announce;
pub(crate) mod backup;
pub(crate) mod banner;
pub(crate) mod imported_run;
pub(super) mod lie;
pub(crate) mod receipt;
pub(crate) mod recovery;
pub(crate) mod rescue;
pub(crate) mod start;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
pub(crate) mod violation;
mod wording;

#[cfg(target_arch = "wasm32")]
pub(crate) mod component;

pub(crate) use actions::Actions;
