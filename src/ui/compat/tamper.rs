//! The items of `ui::tamper` in release 0.1.1.

pub use crate::ui::model::tamper::{Link, TamperCommand, Tampering, execute};
