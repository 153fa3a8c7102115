//! What a shared run shows when it is opened.

use super::RunError;
use crate::base::{ServerId, Time};
use serde::{Deserialize, Serialize};

/// The longest caption, in letters.
pub const MAX_CAPTION: usize = 400;

/// What to show first. It does not affect what happens.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct InitialView {
    /// Where to begin: the rest of the run is then replayed before the reader's eyes. `None` stands
    /// for the end.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub from: Option<Stamp>,
    /// The server to inspect.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub chosen: Option<ServerId>,
    /// How fast time passes, in virtual microseconds for each millisecond.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub speed: Option<u64>,
    /// A caption above it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub caption: Option<String>,
}

/// A moment of a run. Several steps may share one time, so their number is part of it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Stamp {
    pub at: Time,
    /// How many steps had been made.
    pub after_steps: u64,
}

impl Stamp {
    /// The beginning of a run.
    pub const BEGINNING: Self = Self { at: Time::ZERO, after_steps: 0 };
}

impl InitialView {
    /// True if nothing is set.
    pub fn is_plain(&self) -> bool {
        *self == Self::default()
    }

    pub(super) fn check(&self) -> Result<(), RunError> {
        let caption = self.caption.as_ref().map_or(0, |caption| caption.chars().count());
        if caption > MAX_CAPTION {
            return Err(RunError::Text("caption", MAX_CAPTION));
        }
        Ok(())
    }
}
