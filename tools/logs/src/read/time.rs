//! Finds and parses the timestamps of log lines.

use jiff::civil::{Date, Time};
use jiff::fmt::strtime;
use jiff::tz::Offset;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::ops::Range;

pub(crate) const SECOND_US: u64 = 1_000_000;
pub(crate) const DAY_US: u64 = 86_400 * SECOND_US;

/// The year assumed for dates without one. It is a leap year, so that 29 February parses.
const DEFAULT_YEAR: i16 = 2000;

/// A timestamp must begin within this many bytes of the start of its line.
const SEARCH_BYTES: usize = 128;

/// Date formats, each with the length of its text.
const DATE_FORMATS: [(&str, usize); 10] = [
    ("%Y-%m-%d", 10),
    ("%Y/%m/%d", 10),
    ("%Y.%m.%d", 10),
    ("%b %d, %Y", 12),
    ("%d/%b/%Y", 11),
    ("%d %b %Y", 11),
    ("%y/%m/%d", 8),
    ("%b %e", 6),
    ("%m-%d", 5),
    ("%m%d", 4),
];

/// A time as a server printed it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Timestamp {
    pub(crate) us: u64,
    pub(crate) clock: Clock,
}

/// The origin of a [`Timestamp`]. Later variants carry more information.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum Clock {
    /// An arbitrary start, with a stated unit.
    Elapsed,
    /// An arbitrary start, with a unitless number that is assumed to be milliseconds.
    Unitless,
    /// Midnight.
    Day,
    /// The Unix epoch, for a date whose year is assumed to be [`DEFAULT_YEAR`].
    Year,
    /// The Unix epoch, in an unknown time zone.
    Local,
    /// The Unix epoch, in UTC.
    Utc,
}

impl Timestamp {
    pub(crate) fn elapsed(us: u64) -> Self {
        Self { us, clock: Clock::Elapsed }
    }

    /// Whether this is a time of day, rather than the time since an arbitrary start.
    pub(crate) fn is_wall_clock(self) -> bool {
        !matches!(self.clock, Clock::Elapsed | Clock::Unitless)
    }

    /// Whether the line gave its time zone, so that the time is shown in UTC.
    pub fn is_utc(self) -> bool {
        self.clock == Clock::Utc
    }

    /// Returns this time shifted by `us` microseconds.
    #[must_use]
    pub fn offset(self, us: i64) -> Self {
        Self { us: self.us.saturating_add_signed(us), ..self }
    }

    /// Picks the day or year, if that is not printed, that puts this time nearest to `previous`.
    /// This carries a log over midnight or New Year in either direction.
    pub(crate) fn nearest_to(self, previous: Option<Self>) -> Self {
        let period = match self.clock {
            Clock::Day => DAY_US,
            Clock::Year => 366 * DAY_US,
            _ => return self,
        };
        let Some(previous) = previous.filter(|previous| previous.clock == self.clock) else {
            // The first time is moved far ahead, so that later lines can lie before it without
            // going below 0.
            return Self { us: self.us + 1000 * period, ..self };
        };
        let periods = (previous.us.saturating_add(period / 2).saturating_sub(self.us)) / period;
        Self { us: self.us.saturating_add(periods * period), ..self }
    }
}

/// Formats as `14:03:05` or `3.412 s`. With `{:#}`, a time of day has milliseconds if it has a
/// fraction.
impl fmt::Display for Timestamp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (seconds, ms) = (self.us / SECOND_US, self.us / 1000 % 1000);
        if !self.is_wall_clock() {
            return f.write_str(&raftbank_text::time::seconds(self.us, 3));
        }
        write!(f, "{:02}:{:02}:{:02}", seconds / 3600 % 24, seconds / 60 % 60, seconds % 60)?;
        if f.alternate() && !self.us.is_multiple_of(SECOND_US) {
            write!(f, ".{ms:03}")
        } else {
            Ok(())
        }
    }
}

/// Finds dates and times of day in text. It caches the last date, which the next line usually
/// repeats.
#[derive(Clone, Debug, Default)]
pub(crate) struct TimeFinder {
    last_dates: [Option<(String, u64, Clock)>; 2],
    /// The offset from UTC of the last time that stated one.
    pub offset_s: i32,
}

impl TimeFinder {
    /// Returns the first time of day near the start of `text`, with its date and zone, and its byte
    /// range.
    pub(crate) fn find(&mut self, text: &str) -> Option<(Timestamp, Range<usize>)> {
        let bytes = text.as_bytes();
        let head = &bytes[..bytes.len().min(SEARCH_BYTES)];

        // Find the first `HH:MM:SS`, and include the fraction that follows it.
        let start = memchr::memchr_iter(b':', head).find_map(|colon| {
            let start = colon.checked_sub(2)?;
            let clock = bytes.get(start..start + 8)?;
            (clock[5] == b':'
                && [0, 1, 3, 4, 6, 7].iter().all(|offset| clock[*offset].is_ascii_digit()))
            .then_some(start)
        })?;
        let mut end = start + 8;
        if matches!(bytes.get(end), Some(b'.' | b',')) {
            let digits = bytes[end + 1..].iter().take_while(|byte| byte.is_ascii_digit()).count();
            end += if digits > 0 { digits + 1 } else { 0 };
        }
        // Eighteen bytes hold the time down to nanoseconds, which is all that the parser accepts.
        let time: Time = text[start..end.min(start + 18)].parse().ok()?;
        let us = time.duration_since(Time::midnight()).as_micros() as u64;

        // Add the date before it, and convert to UTC if a time zone follows.
        let Some((length, midnight_us, clock)) = self.date(&text[..start]) else {
            return Some((Timestamp { us, clock: Clock::Day }, start..end));
        };
        let mut timestamp = Timestamp { us: midnight_us + us, clock };
        if clock == Clock::Local
            && let Some((offset, zone_length)) = zone(&text[end..])
        {
            timestamp = timestamp.offset(-i64::from(offset.seconds()) * SECOND_US as i64);
            timestamp.clock = Clock::Utc;
            self.offset_s = offset.seconds();
            end += zone_length;
        }
        Some((timestamp, start - length..end))
    }

    /// Parses the date at the end of `before`. Returns its length with the separator, its midnight
    /// and its clock.
    fn date(&mut self, before: &str) -> Option<(usize, u64, Clock)> {
        let (before, separator) = match before.strip_suffix(" @ ") {
            Some(head) => (head, 3),
            None => (before.strip_suffix([' ', 'T', '_', ':', '-'])?, 1),
        };

        // Most lines repeat a cached date, which saves trying each format.
        let known = self.last_dates.iter().flatten().find(|(date, ..)| before.ends_with(date));
        if let Some((date, us, clock)) = known {
            return Some((date.len() + separator, *us, *clock));
        }
        let (date, us, clock) = DATE_FORMATS.iter().find_map(|(format, length)| {
            let (head, text) = before.split_at_checked(before.len().checked_sub(*length)?)?;
            if head.ends_with(|character: char| character.is_ascii_digit()) {
                return None;
            }
            let parsed = strtime::parse(format, text).ok()?;
            let year = parsed.year();
            let date = Date::new(year.unwrap_or(DEFAULT_YEAR), parsed.month()?, parsed.day()?);
            let midnight = Offset::UTC.to_timestamp(date.ok()?.into()).ok()?;
            let clock = if year.is_some() { Clock::Local } else { Clock::Year };
            Some((text, u64::try_from(midnight.as_microsecond()).ok()?, clock))
        })?;
        // Two cache slots: one for a collector's date without a year, one for the line's own date.
        self.last_dates[usize::from(clock == Clock::Year)] = Some((date.to_owned(), us, clock));
        Some((date.len() + separator, us, clock))
    }
}

/// Parses the time zone at the start of `text`, and returns it with its length.
fn zone(text: &str) -> Option<(Offset, usize)> {
    if let Some(name) = ["Z", " UTC"].into_iter().find(|name| text.starts_with(name)) {
        return Some((Offset::UTC, name.len()));
    }
    let offset = text.strip_prefix(' ').unwrap_or(text);
    if !offset.starts_with(['+', '-']) {
        return None;
    }
    [("%:z", 6), ("%z", 5)].into_iter().find_map(|(format, length)| {
        let parsed = strtime::parse(format, offset.get(..length)?).ok()?;
        Some((parsed.offset()?, text.len() - offset.len() + length))
    })
}

/// Parses a time counter: `000412`, `412ms`, `412us`, `0.412s`, or a Unix time.
pub(crate) fn counter(word: &str) -> Option<Timestamp> {
    let word = word.trim_matches(['[', ']', '(', ')', ',', '|']);
    if !word.starts_with(|character: char| character.is_ascii_digit()) {
        return None;
    }

    // The number of digits tells Unix time in nano-, micro- or milliseconds from a plain counter.
    if word.bytes().all(|byte| byte.is_ascii_digit()) {
        let number: u64 = word.parse().ok()?;
        let (us, clock) = match word.trim_start_matches('0').len() {
            18.. => (number / 1000, Clock::Utc),
            15..18 => (number, Clock::Utc),
            13 => (number * 1000, Clock::Utc),
            _ => (number * 1000, Clock::Unitless),
        };
        return Some(Timestamp { us, clock });
    }
    let units = [("ms", 1e3), ("us", 1.0), ("µs", 1.0), ("ns", 1e-3), ("s", 1e6)];
    let stated = units.into_iter().find_map(|(unit, us)| Some((word.strip_suffix(unit)?, us)));
    let (number, unit_us) = stated.unwrap_or((word, 1e3));
    if !number.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.') {
        return None;
    }
    // Ten digits before the point are Unix time in seconds.
    if stated.is_none() && number.find('.') == Some(10) {
        return unix_seconds(number);
    }
    Some(Timestamp::elapsed((number.parse::<f64>().ok()? * unit_us).round() as u64))
}

/// Parses Unix time in seconds, as the zap logger prints it.
pub(crate) fn unix_seconds(number: &str) -> Option<Timestamp> {
    let seconds: f64 = number.parse().ok()?;
    Some(Timestamp { us: (seconds * 1e6).round() as u64, clock: Clock::Utc })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn counters_are_parsed() {
        for (word, expected) in [
            ("000412", Some(412_000)),
            ("[412ms]", Some(412_000)),
            ("412us", Some(412)),
            ("0.412s", Some(412_000)),
            ("412.5", Some(412_500)),
            ("1.000001ms", Some(1_000)),
            ("99999999999999999999999999.9s", Some(u64::MAX)),
            ("1.2.3", None),
            ("1718271672.5", Some(1_718_271_672_500_000)),
            ("1718271672969", Some(1_718_271_672_969_000)),
            ("1718271672969499", Some(1_718_271_672_969_499)),
            ("1718271672969499800", Some(1_718_271_672_969_499)),
            ("99999999999999999999999", None),
            ("term=4", None),
            ("4x", None),
            ("1e9", None),
            ("", None),
        ] {
            assert_eq!(counter(word).map(|time| time.us), expected, "{word}");
        }
    }

    #[test]
    fn dates_and_time_zones_are_applied() {
        const MORNING_US: u64 = 1_738_569_601 * SECOND_US;
        let mut finder = TimeFinder::default();
        for (text, after_us, rest) in [
            ("2025-02-03T08:00:01Z a", 0, " a"),
            ("2025-02-03T09:30:01.25+01:30 a", 250_000, " a"),
            ("2025-02-02T23:00:01.000000001-0900 a", 0, " a"),
            ("[2025/02/03 16:00:01.100 +08:00] a", 100_000, "] a"),
            ("raft2025/02/03 08:00:01 INFO", 0, " INFO"),
            ("[2025-02-04 08:00:01,010] a", DAY_US + 10_000, "] a"),
            ("Feb 03, 2025 @ 08:00:01.5 a", 500_000, " a"),
        ] {
            let (time, range) = finder.find(text).expect(text);
            assert_eq!((time.us, &text[range.end..]), (MORNING_US + after_us, rest), "{text}");
        }
        for text in ["25:00:00", "1:2:3", "10.0.0.1:80:1", "é:00:00", ""] {
            assert_eq!(finder.find(text), None, "{text}");
        }
    }

    #[test]
    fn time_continues_over_midnight_and_new_year() {
        let mut finder = TimeFinder::default();
        for (first, second, step_s) in [
            ("23:59:59", "00:00:01", 2),
            ("00:00:01", "23:59:59", -2),
            ("Dec 31 23:59:59", "Jan  1 00:00:01", 2),
            ("I0228 23:59:59", "I0229 00:00:01", 2),
        ] {
            let first = finder.find(first).unwrap().0.nearest_to(None);
            let second = finder.find(second).unwrap().0.nearest_to(Some(first));
            assert_eq!(first.offset(step_s * SECOND_US as i64), second);
        }
    }
}
