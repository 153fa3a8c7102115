//! Released names of `why`.

#[doc(hidden)]
#[deprecated(since = "0.3.0", note = "renamed to `BlockCopy`")]
pub use super::BlockCopy as Copy;
#[doc(hidden)]
#[deprecated(since = "0.3.0", note = "renamed to `LostAppend`")]
pub use super::LostAppend as Lost;
#[doc(hidden)]
#[deprecated(since = "0.3.0", note = "renamed to `RequestPath`")]
pub use super::RequestPath as Followed;
