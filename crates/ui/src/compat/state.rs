//! The items of `ui::state` in release 0.1.1.

pub use crate::model::script_state::state;
