//! The items of `ui::branches` in release 0.1.1.

pub use crate::features::branches::{Comparison as Contrast, ComparisonRow as ContrastRow, short};

#[cfg(target_arch = "wasm32")]
pub mod component {
    pub use crate::features::branches::component::{diagrams as pictures, differences};
}
