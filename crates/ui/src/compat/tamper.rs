//! The items of `ui::tamper` in release 0.1.1.

pub use crate::model::tamper::{BlockStatus as Link, TamperCommand, Tampering, execute};
