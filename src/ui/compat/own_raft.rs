//! The items of `ui::own_raft` in release 0.1.1.

pub use crate::ui::features::log_viewer::{
    EXAMPLE, HELPERS, LINES, OwnLog, Row, SHOWN_MAX, Search,
};

#[cfg(target_arch = "wasm32")]
pub mod component {
    pub use crate::ui::features::log_viewer::component::Props;
}
