//! The items of `ui::branches` in release 0.1.1.

pub use crate::ui::features::branches::{ComparisonRow as ContrastRow, Comparison as Contrast, short};

#[cfg(target_arch = "wasm32")]
pub mod component {
    pub use crate::ui::features::branches::component::{differences, diagrams as pictures};
}
