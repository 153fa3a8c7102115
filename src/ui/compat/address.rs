//! The items of `ui::address` in release 0.1.1.

pub use crate::ui::platform::address::{EmbedParts as Beside, Display, LinkTarget as Wanted, base, write};
