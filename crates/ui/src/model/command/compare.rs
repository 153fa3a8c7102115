//! The commands of Compare.

use crate::base::ServerId;
use crate::nakamoto::{Example, Settings};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CompareCommand {
    /// Compares the run that is shown.
    Open,
    /// Compares a prepared run, or else the user's own bank.
    Run(Option<Example>),
    /// Compares the run of the lesson that is shown, and plays it from its start.
    Replay(Settings),
    /// Compares the imported run that is shown, with these settings.
    Settings(Settings),
    /// Moves a server to the group at this position, or else isolates it.
    Move { server: ServerId, group: Option<usize> },
    /// Reports the width of the lanes, in pixels.
    Resize(u32),
}
