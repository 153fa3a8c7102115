//! Lessons and challenges as they are played. The [`player`] follows a scenario's steps and grades
//! its goals, and [`narration`] and `challenge` put its state into words for the sidebar.

pub(crate) mod challenge;
pub(crate) mod challenge_progress;
mod change;
mod comparison;
#[cfg(target_arch = "wasm32")]
pub(crate) mod component;
pub(crate) mod moves;
pub(crate) mod narration;
mod onward;
pub(crate) mod page;
pub(crate) mod player;
mod review;
pub(crate) mod step_view;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
mod topic;
pub(crate) mod tour;

pub use change::CHANGES;
