//! Released names of `trace`.

#[doc(hidden)]
#[deprecated(since = "0.3.0", note = "renamed to `DiskRecord`")]
pub use crate::trace::DiskRecord as Kept;
#[doc(hidden)]
#[deprecated(since = "0.3.0", note = "renamed to `Envelope`")]
pub use crate::trace::Envelope as Passage;
#[doc(hidden)]
#[deprecated(since = "0.3.0", note = "renamed to `EventKind`")]
pub use crate::trace::EventKind as What;
