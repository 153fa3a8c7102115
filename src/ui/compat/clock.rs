//! The items of `ui::clock` in release 0.1.1.

pub use crate::ui::features::timeline::{
    Clock, SPEED_DEFAULT, SPEEDS, branch_name, deed_name, gaps, in_rows, nearest_speed,
};

#[cfg(target_arch = "wasm32")]
pub mod component {
    pub use crate::ui::features::timeline::component::{FilmView, clock_bar, speeds};
}

pub mod interest {
    pub use crate::ui::features::timeline::interest::{Interest, Pace, QUICKER, words};
}
