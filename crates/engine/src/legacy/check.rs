//! Released names of `check`.

#[doc(hidden)]
#[deprecated(since = "0.3.0", note = "renamed to `Accountability`")]
pub use crate::check::Accountability as Trial;
#[doc(hidden)]
#[deprecated(since = "0.3.0", note = "renamed to `Checkers`")]
pub use crate::check::Checkers as Judges;
#[doc(hidden)]
#[deprecated(since = "0.3.0", note = "renamed to `RuleEffect`")]
pub use crate::check::RuleEffect as Defence;
