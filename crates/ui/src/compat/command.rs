//! The items of `ui::command` in release 0.1.1.

pub use crate::model::command::{Command, Download, LessonCommand as Wish, Travel};
