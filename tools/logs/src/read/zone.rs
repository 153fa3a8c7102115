//! [`TimeZone`]: the time zone of the times that a report shows.

use super::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::fmt;

/// The time zone of a log's times. Those that state a zone are shown in UTC, others as printed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum TimeZone {
    Utc,
    /// The log's times are this many seconds ahead of UTC.
    Converted {
        offset_s: i32,
    },
    /// The log states different zones.
    Several,
    Unstated,
    /// Only some lines state their zone.
    PartlyStated,
}

impl TimeZone {
    /// Returns the zone of one time that was printed with this offset, if it is a time of day.
    pub(super) fn of(time: Timestamp, offset_s: i32) -> Option<Self> {
        time.is_wall_clock().then_some(match offset_s {
            _ if !time.is_utc() => Self::Unstated,
            0 => Self::Utc,
            _ => Self::Converted { offset_s },
        })
    }

    /// Returns the zone of a log that has times of both zones.
    pub(super) fn merge(self, other: Self) -> Self {
        let is_stated = |zone| !matches!(zone, Self::Unstated | Self::PartlyStated);
        if self == other {
            self
        } else if is_stated(self) && is_stated(other) {
            Self::Several
        } else {
            Self::PartlyStated
        }
    }
}

/// Formats as a sentence: `Times are in UTC.`
impl fmt::Display for TimeZone {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Utc => f.write_str("Times are in UTC."),
            Self::Converted { offset_s } => {
                let sign = if *offset_s < 0 { '-' } else { '+' };
                let minutes = offset_s.unsigned_abs() / 60;
                let (hours, minutes) = (minutes / 60, minutes % 60);
                write!(f, "Times are in UTC; the log's own are UTC{sign}{hours:02}:{minutes:02}.")
            }
            Self::Several => f.write_str("Times are in UTC; the log has several time zones."),
            Self::Unstated => f.write_str("Times are as printed; no time zone was recognised."),
            Self::PartlyStated => f.write_str(
                "Times are in UTC where a line states its time zone, and otherwise as printed.",
            ),
        }
    }
}
