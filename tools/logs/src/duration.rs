//! Formats durations for people to read.

use raftbank_text::time::{duration, resolution};
use std::fmt;

/// The number of significant digits shown. A log's times are too imprecise for more.
const DIGITS: u32 = 2;

/// A duration in microseconds, displayed rounded: `340 ms`, `2.4 s`, `41 s`, `12 min`, `3.5 h`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span(pub u64);

impl fmt::Display for Span {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&duration(self.0, DIGITS))
    }
}

impl Span {
    /// Rounds down to the displayed precision, so that a lower bound stays one.
    #[must_use]
    pub fn floor(self) -> Self {
        Self(self.0 - self.0 % self.step_us())
    }

    /// Rounds up to the displayed precision, so that an upper bound stays one.
    pub(crate) fn ceil(self) -> Self {
        Self(self.0.checked_next_multiple_of(self.step_us()).unwrap_or(self.0))
    }

    /// Returns the value of the last displayed digit, which is at least a millisecond.
    fn step_us(self) -> u64 {
        resolution(self.0, DIGITS).max(1000)
    }
}
