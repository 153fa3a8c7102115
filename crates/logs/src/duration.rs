//! Formats durations for people to read.

use std::fmt;

/// A duration in microseconds, displayed rounded: `340 ms`, `2.4 s`, `41 s`, `12 min`, `3.5 h`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span(pub u64);

impl fmt::Display for Span {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let seconds = self.0 as f64 / 1e6;
        let (number, unit) = match seconds {
            ..0.9995 => (seconds * 1e3, "ms"),
            ..120.0 => (seconds, "s"),
            ..7200.0 => (seconds / 60.0, "min"),
            ..172_800.0 => (seconds / 3600.0, "h"),
            _ => (seconds / 86_400.0, "days"),
        };
        let rounded = if number < 10.0 { (number * 10.0).round() / 10.0 } else { number.round() };
        write!(f, "{rounded} {unit}")
    }
}
