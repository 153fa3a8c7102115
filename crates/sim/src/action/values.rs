//! Parsers for the values in scenario text: durations, ranges of durations, rates and integers.

use super::TextError;
use super::cursor::Cursor;
use raftbank_bank::base::random::{CERTAIN, Ppm};
use raftbank_bank::base::{Span, quote};

/// A word of the form `key=value`, with the byte offset of each half in its line.
#[derive(Clone, Copy, Debug)]
pub struct Setting<'a> {
    pub key: &'a str,
    pub value: &'a str,
    key_at: usize,
    value_at: usize,
}

impl<'a> Setting<'a> {
    /// Consumes the next word of a line as a setting.
    pub fn take(cursor: &mut Cursor<'a>) -> Result<Self, TextError> {
        let expected = "a setting such as delay=10ms-30ms";
        let Some((key, value)) = cursor.peek().and_then(|word| word.text.split_once('=')) else {
            return Err(cursor.unexpected(expected));
        };
        let at = cursor.word(expected)?.at;
        Ok(Self { key, value, key_at: at, value_at: at + key.len() + 1 })
    }

    /// Parses the value with `reader`. `expected` describes it for the error.
    pub fn read<T>(
        &self,
        cursor: &Cursor<'_>,
        expected: &str,
        reader: impl Fn(&str) -> Option<T>,
    ) -> Result<T, TextError> {
        let what = || format!("{expected}, found '{}'", quote(self.value));
        reader(self.value).ok_or_else(|| cursor.expected(self.value_at, &what()))
    }

    /// Builds the error for a key that is none of those `expected`.
    pub fn unknown(&self, cursor: &Cursor<'_>, expected: &str) -> TextError {
        cursor.expected(self.key_at, &format!("{expected}, found '{}='", self.key))
    }

    /// Builds an error that points at the key.
    pub fn error(&self, cursor: &Cursor<'_>, message: impl Into<String>) -> TextError {
        cursor.error(self.key_at, message)
    }
}

/// The description of a duration, for error messages.
pub const A_SPAN: &str = "a time such as 150ms, 0.5s or 2min";

/// The description of a range of durations, for error messages.
pub const A_RANGE: &str = "a range of times such as 10ms-30ms";

/// The description of a rate, for error messages.
pub(crate) const A_RATE: &str = "a rate such as 5%, 0.25% or 2500ppm";

/// Parses a duration. The unit is required.
pub fn span(text: &str) -> Option<Span> {
    text.parse().ok()
}

/// Parses a range, `10ms-30ms`, or one duration that is both bounds.
pub fn span_range(text: &str) -> Option<(Span, Span)> {
    let (least, most) = text.split_once('-').unwrap_or((text, text));
    Some((span(least)?, span(most)?))
}

/// Parses a probability: `5%`, `0.25%` or `2500ppm`, up to 100% and no finer than a millionth.
pub fn rate(text: &str) -> Option<Ppm> {
    factor(text).filter(|ppm| *ppm <= CERTAIN)
}

/// Parses a factor, written like a [`rate`] but allowed above 100%.
pub fn factor(text: &str) -> Option<Ppm> {
    let ppm = match text.strip_suffix('%') {
        Some(percent) => {
            let (whole, fraction) = percent.split_once('.').unwrap_or((percent, "0"));
            // The fourth decimal of a percentage is one part per million.
            if fraction.is_empty() || fraction.len() > 4 {
                return None;
            }
            let fraction = number(&format!("{fraction:0<4}"))?;
            number(whole)?.checked_mul(u64::from(CERTAIN / 100))?.checked_add(fraction)?
        }
        None => number(text.strip_suffix("ppm")?)?,
    };
    Ppm::try_from(ppm).ok()
}

/// Parses a number with up to three decimals, such as `20` or `0.5`, into thousandths.
pub(crate) fn thousandths(text: &str) -> Option<u32> {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, "0"));
    if fraction.is_empty() || fraction.len() > 3 {
        return None;
    }
    let fraction = number(&format!("{fraction:0<3}"))?;
    u32::try_from(number(whole)?.checked_mul(1000)?.checked_add(fraction)?).ok()
}

/// Parses an integer of plain digits.
pub fn number(text: &str) -> Option<u64> {
    let plain = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    if plain { text.parse().ok() } else { None }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ranges() {
        assert_eq!(span_range("0.5s-2min"), Some((Span::ms(500), Span::secs(120))));
        assert_eq!(span_range("20ms"), Some((Span::ms(20), Span::ms(20))));
        assert_eq!(span_range("1s-"), None);
    }

    #[test]
    fn rates() {
        for (text, expected) in [
            ("0%", Some(0)),
            ("5%", Some(50_000)),
            ("0.25%", Some(2500)),
            ("0.0001%", Some(1)),
            ("100%", Some(1_000_000)),
            ("2500ppm", Some(2500)),
            ("100.1%", None),
            ("0.00001%", None),
            ("5", None),
            ("0.05", None),
            ("-5%", None),
            (".5%", None),
            ("5.%", None),
            ("%", None),
            ("1000001ppm", None),
        ] {
            assert_eq!(rate(text), expected, "{text}");
        }
    }
}
