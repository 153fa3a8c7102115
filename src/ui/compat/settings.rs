//! The items of `ui::settings` in release 0.1.1.

pub use crate::ui::features::settings::ThisRun;

#[cfg(target_arch = "wasm32")]
pub mod component {
    pub use crate::ui::features::settings::component::Props;
}

pub mod form {
    pub use crate::ui::features::settings::form::{Errors, Field, Form, decimal, in_parts};
}
