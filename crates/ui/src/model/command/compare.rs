//! The commands of Compare, which shows the same payments under Raft and under Bitcoin's
//! longest-chain rule. Its *steps* are a guided walk through a prepared double spend.

use raftbank_nakamoto::{Example, Settings};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CompareCommand {
    /// Opens the steps of the double spend. If a shared run or a lesson is shown, compares that.
    Open,
    /// Opens the steps of the double spend.
    Steps,
    /// Goes to the step at this position.
    Step(usize),
    /// Compares a prepared run, or else the user's own bank.
    Run(Option<Example>),
    /// Compares the run of the lesson that is shown, and plays it from its start.
    Replay(Settings),
    /// Compares the imported run that is shown, with these settings.
    Settings(Settings),
    /// Reports the width of the picture, in pixels.
    Resize(u32),
}
