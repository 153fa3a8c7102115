//! Rendering shared by the views with a time axis: Space-time, History and Charts.
//!
//! Each view produces a [`Drawing`](drawing::Drawing), which [`svg`] serializes. One component
//! displays the result and handles mouse, touch and keyboard input.

#[cfg(target_arch = "wasm32")]
pub mod component;
pub mod drawing;
pub(crate) mod style;
pub mod svg;

use crate::model::workspace::axis::{Axis, AxisCommand, View, Window};
