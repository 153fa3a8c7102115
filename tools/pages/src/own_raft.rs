//! Keeps the names that release 0.1.1 exported as `ui::own_raft`, which was its log viewer, so that
//! code written for that release still compiles.

pub use crate::log_viewer::{
    EXAMPLE, LoadedLog as OwnLog, PRINT_SNIPPETS as HELPERS, Row, SAMPLE_LINES as LINES, SHOWN_MAX,
    Search,
};

#[cfg(target_arch = "wasm32")]
pub mod component {
    pub use crate::log_viewer::component::{LogViewer as OwnRaft, Message, Props};
}

impl crate::log_viewer::LoadedLog {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `timeline`")]
    pub fn film(&self) -> raftbank_ui::features::timeline::Track {
        self.timeline()
    }
}
