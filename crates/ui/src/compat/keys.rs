//! The items of `ui::keys` in release 0.1.1.

pub use crate::model::shortcuts::{
    Focus, GROUPS, Group, KeyBinding as Shortcut, Press, Shortcut as Deed, find, label,
};
