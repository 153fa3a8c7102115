//! The rate of automatically generated client requests.

use raftbank_bank::base::Span;
use serde::{Deserialize, Serialize};
use std::fmt;

/// The combined request rate of all clients, in thousandths of a request per second of virtual
/// time. 0 switches load off.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(transparent)]
pub struct LoadRate(pub u32);

impl LoadRate {
    /// No load.
    pub const OFF: Self = Self(0);

    /// The lowest rate: one request in ten seconds.
    pub(crate) const LOWEST: Self = Self(100);

    /// The highest rate.
    pub(crate) const HIGHEST: Self = Self(200_000);

    /// Creates a rate from whole requests per second.
    pub const fn per_second(requests: u32) -> Self {
        Self(requests.saturating_mul(1_000))
    }

    pub fn is_on(self) -> bool {
        self > Self::OFF
    }

    pub fn is_valid(self) -> bool {
        !self.is_on() || (Self::LOWEST..=Self::HIGHEST).contains(&self)
    }

    /// Returns the mean time between two requests.
    pub fn mean(self) -> Span {
        // A second has a million microseconds, and the rate is in thousandths.
        Span::us(1_000_000_000 / u64::from(self.0.max(1)))
    }
}

/// Formats as scenario text: `20/s`, `0.5/s`, `off`.
impl fmt::Display for LoadRate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.0 / 1000, self.0 % 1000) {
            (0, 0) => f.write_str("off"),
            (whole, 0) => write!(f, "{whole}/s"),
            (whole, rest) => {
                let digits = format!("{rest:03}");
                write!(f, "{whole}.{}/s", digits.trim_end_matches('0'))
            }
        }
    }
}
