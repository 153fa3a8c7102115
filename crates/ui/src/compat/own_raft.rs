//! The items of `ui::own_raft` in release 0.1.1.

pub use crate::features::log_viewer::{
    EXAMPLE, LoadedLog as OwnLog, PRINT_SNIPPETS as HELPERS, Row, SAMPLE_LINES as LINES, SHOWN_MAX,
    Search,
};

#[cfg(target_arch = "wasm32")]
pub mod component {
    pub use crate::features::log_viewer::component::{LogViewer as OwnRaft, Message, Props};
}

impl crate::features::log_viewer::LoadedLog {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `timeline`")]
    pub fn film(&self) -> crate::features::timeline::Track {
        self.timeline()
    }
}
