//! Lessons and challenges as they are played. The [`player`] follows a scenario's steps and grades
//! its goals, and [`narration`] and `challenge` put its state into words for the sidebar.

mod challenge;
pub mod challenge_progress;
mod change;
mod comparison;
pub mod first_answers;
pub mod moves;
pub mod narration;
mod onward;
pub mod player;
mod review;
pub mod step_view;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
mod topic;
pub mod tour;

pub use change::CHANGES;
