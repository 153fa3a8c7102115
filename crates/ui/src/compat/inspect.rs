//! The items of `ui::inspect` in release 0.1.1: the inspector, which shows the details of the
//! selection. They keep their old names here, so that code written for that release still compiles.

pub use super::kept::{Edit, EditedPayment};
pub use crate::features::inspector::{
    ActionButton as Deed, Cause, Cell, CellState, Chain, Contrast, Copies, Direction, Fact, File,
    Inspector, Item, Moment, TrickChoice, rejoin, remove_member as take_out,
};
#[cfg(target_arch = "wasm32")]
pub use crate::features::inspector::{InspectorView, facts_card};

#[cfg(target_arch = "wasm32")]
pub mod component {
    pub use crate::features::inspector::component::{InspectorView, Props, facts_card};
}

pub mod json {
    pub use crate::features::inspector::json::html;
}
