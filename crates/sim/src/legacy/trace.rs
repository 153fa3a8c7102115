//! The names that earlier releases had in `trace`, which forward to the current ones.
//!
//! `frozen_text` keeps the wording that events had in those releases. A run saved by one of them
//! has a seal over that wording, which a replay must reproduce.

pub(crate) mod frozen_text;

use crate::trace::{Envelope, EventId, EventKind, Trace};

#[doc(hidden)]
#[deprecated(since = "0.3.0", note = "renamed to `DiskRecord`")]
pub use crate::trace::DiskRecord as Kept;
#[doc(hidden)]
#[deprecated(since = "0.3.0", note = "renamed to `Envelope`")]
pub use crate::trace::Envelope as Passage;
#[doc(hidden)]
#[deprecated(since = "0.3.0", note = "renamed to `EventKind`")]
pub use crate::trace::EventKind as What;

impl EventKind {
    #[doc(hidden)]
    #[deprecated(since = "0.3.0", note = "renamed to `envelope`")]
    pub fn passage(&self) -> Option<&Envelope> {
        self.envelope()
    }
}

impl Trace {
    #[doc(hidden)]
    #[deprecated(since = "0.3.0", note = "renamed to `starting_after`")]
    pub fn going_on(capacity: usize, last: EventId) -> Self {
        Self::starting_after(capacity, last)
    }
}
