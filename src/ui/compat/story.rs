//! The items of `ui::story` in release 0.1.1.

pub use crate::ui::features::sidebar::{
    Bet, BetState, Claim, Foot, NarrationInput as Scene, Narrator as Teller, Tempo, Voice, Way,
    WayLook, claims,
};

pub mod announce {
    pub use crate::ui::features::sidebar::announce::since;
}

pub mod banner {
    pub use crate::ui::features::sidebar::banner::{Banner, news, refused};
}

pub mod deeds {
    pub use crate::ui::features::sidebar::suggestions::{DEEDS_MAX, of};
}

pub mod guest {
    pub use crate::ui::features::sidebar::imported_run::ImportedRun as Guest;
}

pub mod promise {
    pub use crate::ui::features::sidebar::violation::{first, says, voice};
}

pub mod reader {
    pub use crate::ui::features::sidebar::reader::Course;
}

pub mod receipt {
    pub use crate::ui::features::sidebar::receipt::voice;
}

pub mod trial {
    pub use crate::ui::features::sidebar::trial::Trial;
}

pub mod words {
    pub use crate::ui::text::prose::{NBSP, by, count, more_copies, number};
}

#[cfg(target_arch = "wasm32")]
pub mod component {
    pub use crate::ui::features::sidebar::component::Props;
}
