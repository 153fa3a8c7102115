//! Draws the views along time.
//!
//! What the views look like is a [`Drawing`](drawing::Drawing), which is written as SVG. One component
//! shows them and handles pointers, fingers and keys.

#[cfg(target_arch = "wasm32")]
pub mod component;
pub mod drawing;
pub mod style;
pub mod svg;

pub use crate::ui::model::workspace::axis::*;
