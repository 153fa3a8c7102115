//! The items of `ui::palette` in release 0.1.1: the command palette. They keep their old names
//! here, so that code written for that release still compiles.

pub use crate::features::palette::{Entry, Found, Group, Search, rank};

#[cfg(target_arch = "wasm32")]
pub mod component {
    pub use crate::features::palette::component::{Palette, use_palette};

    impl Palette {
        pub fn open(&self, world: raftbank_sim::sim::World) {
            self.show(super::Search::new(world));
        }
    }
}
