//! The items of `ui::address` in release 0.1.1.

pub use crate::platform::address::{
    Display, EmbedParts as Beside, LinkTarget as Wanted, base, write,
};
