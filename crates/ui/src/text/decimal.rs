//! Fixed-point decimal numbers, for SVG coordinates, styles and form fields.
//!
//! Each frame writes thousands of coordinates, and integers format faster than floats.

use std::fmt::{self, Display, Formatter, Write};

/// A fixed-point number that is displayed without trailing zeros: `12`, `-0.5`, `33.33`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Decimal {
    scaled: i64,
    digits: u8,
}

pub fn whole(value: f64) -> Decimal {
    Decimal::of(value, 0)
}

pub fn tenths(value: f64) -> Decimal {
    Decimal::of(value * 10.0, 1)
}

pub(crate) fn hundredths(value: f64) -> Decimal {
    Decimal::of(value * 100.0, 2)
}

/// Formats `number / scale` without trailing zeros. `scale` is a power of ten.
pub(crate) fn decimal(number: u64, scale: u64) -> String {
    if number.is_multiple_of(scale) {
        return (number / scale).to_string();
    }
    let digits = scale.ilog10() as usize;
    let text = format!("{}.{:0digits$}", number / scale, number % scale);
    text.trim_end_matches('0').to_owned()
}

/// Parses the output of [`decimal`]. Returns `None` for malformed text or too many decimal places,
/// and saturates on overflow.
pub(crate) fn parse_decimal(text: &str, scale: u64) -> Option<u64> {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    let all_digits = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    if whole.is_empty() || !all_digits(whole) || !all_digits(fraction) {
        return None;
    }
    let digits = scale.ilog10() as usize;
    if fraction.len() > digits || (text.contains('.') && scale == 1) {
        return None;
    }
    // The fraction is padded to all its places. One more zero, divided away again, lets an empty
    // one parse.
    let fraction: u64 = format!("{fraction:0<digits$}0").parse::<u64>().ok()? / 10;
    Some(whole.parse::<u64>().unwrap_or(u64::MAX).saturating_mul(scale).saturating_add(fraction))
}

impl Decimal {
    fn of(scaled: f64, digits: u8) -> Self {
        Self { scaled: scaled.round() as i64, digits }
    }

    /// Writes the number without allocating.
    pub(crate) fn put(self, text: &mut dyn Write) -> fmt::Result {
        // The text is built from its end: the fraction, the whole part, and then the sign.
        let mut written = [0_u8; 24];
        let mut start = written.len();
        let mut rest = self.scaled.unsigned_abs();
        for digits_left in (0..self.digits).rev() {
            let digit = (rest % 10) as u8;
            rest /= 10;
            // Skip trailing zeros.
            if digit > 0 || start < written.len() {
                start -= 1;
                written[start] = b'0' + digit;
                if digits_left == 0 {
                    start -= 1;
                    written[start] = b'.';
                }
            }
        }
        loop {
            start -= 1;
            written[start] = b'0' + (rest % 10) as u8;
            rest /= 10;
            if rest == 0 {
                break;
            }
        }
        if self.scaled < 0 {
            start -= 1;
            written[start] = b'-';
        }
        written[start..].iter().try_for_each(|byte| text.write_char(char::from(*byte)))
    }
}

impl Display for Decimal {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        self.put(f)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn trailing_zeros_are_omitted() {
        let values = [0.0, 1.0, -1.5, 12.04, 12.06, 1234.96, -0.04, -0.3, 100.0];
        let expected = ["0", "1", "-1.5", "12", "12.1", "1235", "0", "-0.3", "100"];
        assert_eq!(values.map(|value| tenths(value).to_string()), expected);
    }

    #[test]
    fn values_are_rounded_to_the_requested_places() {
        let written = [12.3456, 0.05, -7.996, 40.1].map(|value| hundredths(value).to_string());
        assert_eq!(written, ["12.35", "0.05", "-8", "40.1"]);
        assert_eq!(
            [99.5, -0.4, 1e9].map(|value| whole(value).to_string()),
            ["100", "0", "1000000000"]
        );
    }

    #[test]
    fn nan_and_extreme_values_do_not_panic() {
        assert_eq!(whole(f64::NAN).to_string(), "0");
        assert_eq!(tenths(f64::MIN).to_string(), "-922337203685477580.8");
    }
}
