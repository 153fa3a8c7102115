//! Building blocks that all features share: icons, buttons, log entries and geometry.

pub mod entry;
pub mod geometry;
pub(crate) mod markup;
#[cfg(target_arch = "wasm32")]
pub mod press;
#[cfg(target_arch = "wasm32")]
pub mod size;

mod glyph;
mod icon;
#[cfg(target_arch = "wasm32")]
mod parts;

pub use glyph::Glyph;
pub use icon::Icon;
#[cfg(target_arch = "wasm32")]
pub use parts::{choices, close_button, icon_button, key_button, suggestion_button};
