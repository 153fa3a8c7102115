//! Formats durations for people to read.

use std::fmt;

/// A duration in microseconds, displayed rounded: `340 ms`, `2.4 s`, `41 s`, `12 min`, `3.5 h`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span(pub u64);

impl fmt::Display for Span {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (seconds, unit) = self.unit();
        let number = self.0 as f64 / (seconds * 1e6);
        let rounded = if number < 10.0 { (number * 10.0).round() / 10.0 } else { number.round() };
        write!(f, "{rounded} {unit}")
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

    fn step_us(self) -> u64 {
        let unit_us = (self.unit().0 * 1e6) as u64;
        if self.0 < 10 * unit_us { unit_us / 10 } else { unit_us }.max(1000)
    }

    /// Returns the displayed unit's length in seconds, and its name.
    fn unit(self) -> (f64, &'static str) {
        match self.0 as f64 / 1e6 {
            ..0.9995 => (0.001, "ms"),
            ..120.0 => (1.0, "s"),
            ..7200.0 => (60.0, "min"),
            ..172_800.0 => (3600.0, "h"),
            _ => (86_400.0, "days"),
        }
    }
}
