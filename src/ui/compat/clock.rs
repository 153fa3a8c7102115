//! The items of `ui::clock` in release 0.1.1.

pub use crate::ui::features::timeline::{
    Track as Film, LeaderSpan as Reign, SPEED_DEFAULT, SPEEDS, Seek, TrackMarker as Sign, Tab, TimelineBar as Clock,
    branch_name, action_name as deed_name, gaps, in_rows, nearest_speed,
};

#[cfg(target_arch = "wasm32")]
pub mod component {
    pub use crate::ui::features::timeline::component::{
        FilmView, speeds, timeline_bar as clock_bar,
    };
}

pub mod interest {
    pub use crate::ui::features::timeline::auto_speed::{
        Activity as Interest, SPEED_UP_MAX as QUICKER, SpeedUp as Pace, speed_label as words,
    };
}
