//! Released names of `scenario`.

#[doc(hidden)]
#[deprecated(since = "0.3.0", note = "renamed to `ServerState`")]
pub use crate::scenario::ServerState as Standing;
