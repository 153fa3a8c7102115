//! The items of `ui::palette` in release 0.1.1.

pub use crate::features::palette::{Entry, Found, Group, Search, rank};

#[cfg(target_arch = "wasm32")]
pub mod component {
    pub use crate::features::palette::component::{Palette, use_palette};
}
