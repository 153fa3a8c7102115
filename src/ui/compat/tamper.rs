//! The items of `ui::tamper` in release 0.1.1.

pub use crate::ui::model::tamper::{BlockStatus as Link, TamperCommand, Tampering, execute};
