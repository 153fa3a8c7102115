//! An action with its place in a run.

use crate::action::Action;
use crate::base::{Fields, Time};
use serde::{Deserialize, Serialize};

/// An action, and when it was taken.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Fields<'de>")]
pub struct Stamped {
    pub at: Time,
    /// How many steps the world had made. Several steps may share one time, so this says between
    /// which of them the action came.
    pub after_steps: u64,
    /// What was done.
    pub action: Action,
}

impl TryFrom<Fields<'_>> for Stamped {
    type Error = String;

    fn try_from(mut fields: Fields<'_>) -> Result<Self, String> {
        let read = Self {
            at: fields.take("at")?,
            after_steps: fields.take("after_steps")?,
            action: fields.take("action")?,
        };
        fields.end(read)
    }
}
