//! The items of `ui::clock` in release 0.1.1.

pub use crate::ui::features::timeline::{
    LeaderSpan as Reign, SPEED_DEFAULT, SPEEDS, Seek, Tab, TimelineBar as Clock, Track as Film,
    TrackMarker as Sign, action_name as deed_name, branch_name, gaps, in_rows, nearest_speed,
};

#[cfg(target_arch = "wasm32")]
pub mod component {
    pub use crate::ui::features::timeline::component::{
        TrackView as FilmView, speeds, timeline_bar as clock_bar,
    };
}

pub mod interest {
    pub use crate::ui::features::timeline::auto_speed::{
        Activity as Interest, SPEED_UP_MAX as QUICKER, SpeedUp as Pace, speed_label as words,
    };
}
