//! The items of `ui::turn` in release 0.1.1.

pub use crate::ui::model::render_schedule::{Part, REFRESH_MS};
