//! Deprecated names from earlier releases. The rest of the crate uses none of them.

#[doc(hidden)]
#[deprecated(since = "0.3.0", note = "renamed to `EventKind`")]
pub use crate::EventKind as What;
#[doc(hidden)]
#[deprecated(since = "0.3.0", note = "renamed to `EventMessage`")]
pub use crate::EventMessage as Said;
#[doc(hidden)]
#[deprecated(since = "0.3.0", note = "renamed to `LeaderSpan`")]
pub use crate::LeaderSpan as Reign;
#[doc(hidden)]
#[deprecated(since = "0.3.0", note = "renamed to `Position`")]
pub use crate::Position as Place;
#[doc(hidden)]
#[deprecated(since = "0.3.0", note = "renamed to `Property`")]
pub use crate::Property as Promise;

impl crate::Diagram {
    #[doc(hidden)]
    #[deprecated(since = "0.3.0", note = "renamed to `leader_spans`")]
    pub fn reigns(&self) -> Vec<crate::LeaderSpan> {
        self.leader_spans()
    }
}

impl crate::Server {
    #[doc(hidden)]
    #[deprecated(since = "0.3.0", note = "renamed to `index`")]
    pub fn place(self) -> usize {
        self.index()
    }
}
