//! An action with its place in a run.

use crate::action::Action;
use crate::base::Time;
use serde::{Deserialize, Serialize};

/// An action, and when it was taken.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Stamped {
    pub at: Time,
    /// How many steps the world had made. Several steps may share one time, so this says between
    /// which of them the action came.
    pub after_steps: u64,
    /// What was done.
    pub action: Action,
}
