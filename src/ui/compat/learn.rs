//! The items of `ui::learn` in release 0.1.1.

pub use crate::ui::features::learn::{Learn, chapters, found};

#[cfg(target_arch = "wasm32")]
pub mod component {
    pub use crate::ui::features::learn::component::Props;
}

pub mod editor {
    pub use crate::ui::features::learn::editor::{Problem, TEMPLATE};
}

pub mod progress {
    pub use crate::ui::features::learn::progress::{Begun, Progress};
}
