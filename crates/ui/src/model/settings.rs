//! The values that one press chooses in Settings.

use raftbank_bank::base::Span;

/// A choice on the first panel. *Other* shows the fields for typing a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Choice {
    Servers(u8),
    Delay {
        min: Span,
        max: Span,
    },
    OtherDelay,
    /// The number of zero bits with which a block's hash begins.
    Difficulty(u8),
    OtherDifficulty,
}
