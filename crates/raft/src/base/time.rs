//! Instants and durations, in whole microseconds. The caller supplies the clock.

use serde::{Deserialize, Serialize};
use std::fmt;
use std::ops::{Add, AddAssign, Sub};
use std::str::FromStr;

/// An instant, in microseconds since an origin such as the start of a run.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
#[serde(transparent)]
pub struct Time(pub u64);

/// A duration, in microseconds.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
#[serde(transparent)]
pub struct Span(pub u64);

impl Time {
    /// The origin.
    pub const ZERO: Self = Self(0);

    /// Returns the time elapsed since `earlier`, or zero if `earlier` is later.
    pub fn since(self, earlier: Self) -> Span {
        Span(self.0.saturating_sub(earlier.0))
    }

    /// Converts to milliseconds, for display.
    pub fn as_ms(self) -> f64 {
        self.0 as f64 / 1000.0
    }
}

impl Span {
    pub const ZERO: Self = Self(0);

    pub const fn us(us: u64) -> Self {
        Self(us)
    }

    pub const fn ms(ms: u64) -> Self {
        Self(ms * 1000)
    }

    pub const fn secs(secs: u64) -> Self {
        Self(secs * 1_000_000)
    }

    /// Converts to milliseconds, for display.
    pub fn as_ms(self) -> f64 {
        self.0 as f64 / 1000.0
    }

    pub fn times(self, factor: u64) -> Self {
        Self(self.0.saturating_mul(factor))
    }

    /// Parses a duration like [`str::parse`], for a field or flag in which a number without a unit
    /// counts in `unit`.
    pub fn parse_in(text: &str, unit: Self) -> Result<Self, SpanError> {
        text.parse().or_else(|_| unit.times_number(text.trim()).ok_or(SpanError))
    }

    /// Multiplies by a decimal number such as `2`, `.5` or `1.5e3`, and rounds to whole microseconds.
    ///
    /// A float would round the largest numbers, and the float parser would add 1% to the download
    /// of Raftbank's web page.
    fn times_number(self, number: &str) -> Option<Self> {
        /// Further decimals are far below a microsecond, and would overflow.
        const DECIMALS_MAX: usize = 20;

        let (significand, exponent) = number.split_once(['e', 'E']).unwrap_or((number, "0"));
        let (whole, decimals) = significand.split_once('.').unwrap_or((significand, ""));
        if !decimals.bytes().all(|digit| digit.is_ascii_digit()) {
            return None;
        }
        let decimals = &decimals[..decimals.len().min(DECIMALS_MAX)];
        let digits: u128 = [whole, decimals].concat().parse().ok()?;
        let scaled = digits.checked_mul(self.0.into())?;

        // Put the decimal point back. Adding half the divisor rounds to the nearest microsecond.
        let shift = exponent.parse::<i32>().ok()?.checked_sub(decimals.len() as i32)?;
        let power = 10_u128.saturating_pow(shift.unsigned_abs());
        let us = if shift < 0 {
            scaled.checked_add(power / 2)? / power
        } else {
            scaled.checked_mul(power)?
        };
        us.try_into().ok().map(Self)
    }
}

/// The error for a text that is not a duration.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("expected a duration such as 150ms, 0.5s or 2min")]
#[non_exhaustive]
pub struct SpanError;

/// Parses a number and its unit: `75us`, `150ms`, `0.5s`, `2min` or `1h`.
impl FromStr for Span {
    type Err = SpanError;

    fn from_str(text: &str) -> Result<Self, SpanError> {
        // `s` comes after the units that end in it.
        const UNITS: [(&str, Span); 6] = [
            ("us", Span::us(1)),
            ("µs", Span::us(1)),
            ("ms", Span::ms(1)),
            ("s", Span::secs(1)),
            ("min", Span::secs(60)),
            ("h", Span::secs(3600)),
        ];
        let split = |(name, unit)| Some((text.trim().strip_suffix(name)?, unit));
        let (number, unit): (&str, Self) = UNITS.into_iter().find_map(split).ok_or(SpanError)?;
        unit.times_number(number.trim_end()).ok_or(SpanError)
    }
}

impl Add<Span> for Time {
    type Output = Self;

    fn add(self, span: Span) -> Self {
        Self(self.0.saturating_add(span.0))
    }
}

impl AddAssign<Span> for Time {
    fn add_assign(&mut self, span: Span) {
        *self = *self + span;
    }
}

impl Add for Span {
    type Output = Self;

    fn add(self, other: Self) -> Self {
        Self(self.0.saturating_add(other.0))
    }
}

impl Sub for Span {
    type Output = Self;

    fn sub(self, other: Self) -> Self {
        Self(self.0.saturating_sub(other.0))
    }
}

/// Formats as milliseconds with three decimals, so that times line up in a log.
impl fmt::Display for Time {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{:03}ms", self.0 / 1000, self.0 % 1000)
    }
}

/// Formats in the largest unit that leaves no remainder: `2s`, `150ms`, `75us`.
impl fmt::Display for Span {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            us if us % 1_000_000 == 0 => write!(f, "{}s", us / 1_000_000),
            us if us % 1000 == 0 => write!(f, "{}ms", us / 1000),
            us => write!(f, "{us}us"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arithmetic_saturates() {
        assert_eq!(Time(5).since(Time(7)), Span::ZERO);
        assert_eq!(Time(u64::MAX) + Span(1), Time(u64::MAX));
        assert_eq!(Span(1) - Span(2), Span::ZERO);
    }

    #[test]
    fn a_duration_is_a_number_and_a_unit() {
        for (text, us) in [
            ("0s", 0),
            ("75us", 75),
            ("75µs", 75),
            ("150ms", 150_000),
            ("0.5s", 500_000),
            (".5s", 500_000),
            ("+5.s", 5_000_000),
            ("1.5e3ms", 1_500_000),
            ("25E-1s", 2_500_000),
            ("1e-99s", 0),
            ("0e99s", 0),
            ("0.6666666666666666666666666666666666666666s", 666_667),
            ("1.001ms", 1001),
            ("0.3333333s", 333_333),
            (" 2 s ", 2_000_000),
            ("2min", 120_000_000),
            ("1.5min", 90_000_000),
            ("1h", 3_600_000_000),
            ("18446744073709551615us", u64::MAX),
        ] {
            assert_eq!(text.parse(), Ok(Span(us)), "{text}");
            assert_eq!(Span::parse_in(text, Span::secs(7)), Ok(Span(us)), "{text}");
            assert_eq!(Span(us).to_string().parse(), Ok(Span(us)), "{text}");
        }
        let too_long = ["18446744073709551615ms", "18446744073709551616us", "1e99s", "infs"];
        let overflowing = [
            "340282366920938463463374607431768211455s",
            "340282366920938463463374607431768211455e-1us",
            "0.1e-2147483648s",
        ];
        let malformed = ["", "s", ".s", "1es", ".+5s", "-2s", "-0s", "1,5s", "2m", "1s2", "NaNs"];
        for text in malformed.iter().chain(&too_long).chain(&overflowing) {
            assert_eq!(text.parse::<Span>(), Err(SpanError), "{text}");
            assert_eq!(Span::parse_in(text, Span::ms(1)), Err(SpanError), "{text}");
        }
    }

    #[test]
    fn a_bare_number_needs_a_default_unit() {
        assert_eq!("2.5".parse::<Span>(), Err(SpanError));
        assert_eq!(Span::parse_in(" 2.5 ", Span::ms(1)), Ok(Span::us(2500)));
    }

    #[test]
    fn shows_the_unit_that_fits() {
        assert_eq!(Span::secs(2).to_string(), "2s");
        assert_eq!(Span::ms(150).to_string(), "150ms");
        assert_eq!(Span::us(75).to_string(), "75us");
        assert_eq!(Time(1_234_567).to_string(), "1234.567ms");
    }
}
