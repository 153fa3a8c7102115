//! Released names of `why`.

#[doc(hidden)]
#[deprecated(since = "0.3.0", note = "renamed to `BlockCopy`")]
pub use crate::why::BlockCopy as Copy;
#[doc(hidden)]
#[deprecated(since = "0.3.0", note = "renamed to `LostAppend`")]
pub use crate::why::LostAppend as Lost;
#[doc(hidden)]
#[deprecated(since = "0.3.0", note = "renamed to `RequestPath`")]
pub use crate::why::RequestPath as Followed;
