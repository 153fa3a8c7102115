//! The items of `ui::command` in release 0.1.1.

pub use crate::ui::model::command::{Command, Download, LessonCommand as Wish, Travel};
