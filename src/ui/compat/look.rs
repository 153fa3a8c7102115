//! The items of `ui::look` in release 0.1.1.

pub use crate::ui::model::selection::{Selection, ViewState as Look};
