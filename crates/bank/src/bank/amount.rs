//! Parses amounts of money from user input.

/// Parses an amount: a whole number from 1 to `u64::MAX`, digits only. Surrounding whitespace is
/// ignored.
pub fn parse_amount(text: &str) -> Result<u64, AmountError> {
    let text = text.trim();
    if text.is_empty() {
        return Err(AmountError::Empty);
    }
    if is_digits(text) {
        return match text.parse() {
            Ok(0) => Err(AmountError::Zero),
            Ok(amount) => Ok(amount),
            Err(_) => Err(AmountError::TooLarge),
        };
    }

    // The text is no amount. Find out what it is instead, so that the error can say what to change.
    Err(match text.strip_prefix(['-', '−']) {
        Some(rest) if is_digits(rest) || is_fraction(rest) => AmountError::Negative,
        None if is_fraction(text) => AmountError::Fractional,
        _ => AmountError::NotANumber,
    })
}

/// An error from [`parse_amount`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum AmountError {
    /// The text is empty or blank.
    #[error("the amount is missing: write a whole number, at least 1")]
    Empty,
    /// The text is not a number.
    #[error("the amount is not a number: write a whole number, digits only")]
    NotANumber,
    /// The number is negative.
    #[error("the amount is negative: it must be at least 1")]
    Negative,
    /// The number has a decimal point or a comma.
    #[error("enter a whole number using digits only, such as 1000")]
    Fractional,
    /// The number is zero.
    #[error("the amount is zero: it must be at least 1")]
    Zero,
    /// The number does not fit a `u64`.
    #[error("that amount is too large")]
    TooLarge,
}

fn is_digits(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

fn is_fraction(text: &str) -> bool {
    let Some((whole, part)) = text.split_once(['.', ',']) else {
        return false;
    };
    (whole.is_empty() || is_digits(whole)) && is_digits(part)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amounts_are_positive_whole_numbers() {
        use AmountError::*;
        for (text, amount) in [
            ("1", Ok(1)),
            ("007", Ok(7)),
            (" 42 ", Ok(42)),
            ("18446744073709551615", Ok(u64::MAX)),
            ("18446744073709551616", Err(TooLarge)),
            ("", Err(Empty)),
            (" \t", Err(Empty)),
            ("0", Err(Zero)),
            ("000", Err(Zero)),
            ("-3", Err(Negative)),
            ("−3", Err(Negative)),
            ("-0.5", Err(Negative)),
            ("1.5", Err(Fractional)),
            (".5", Err(Fractional)),
            ("1,5", Err(Fractional)),
            ("1.", Err(NotANumber)),
            ("-", Err(NotANumber)),
            ("--1", Err(NotANumber)),
            ("+1", Err(NotANumber)),
            ("1e3", Err(NotANumber)),
            ("x.5", Err(NotANumber)),
            ("1.2.3", Err(NotANumber)),
            ("0x10", Err(NotANumber)),
            ("NaN", Err(NotANumber)),
            ("٣", Err(NotANumber)),
            ("1 000", Err(NotANumber)),
        ] {
            assert_eq!(parse_amount(text), amount, "'{text}'");
        }
    }

    #[test]
    fn every_error_suggests_a_fix() {
        for (text, fix) in [
            ("", "write a whole number"),
            ("x", "digits only"),
            ("-1", "at least 1"),
            ("1.5", "such as 1000"),
            ("0", "at least 1"),
            ("99999999999999999999", "too large"),
        ] {
            let message = parse_amount(text).expect_err("no amount").to_string();
            assert!(message.contains(fix), "{message}");
        }
    }
}
