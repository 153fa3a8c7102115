//! Parses and formats the delay and loss rate of a network link.

use crate::text::decimal::{decimal, parse_decimal};
use raftbank_bank::base::Span;
use raftbank_bank::base::random::Ppm;
use raftbank_bank::channel::LinkSettings;
use raftbank_text::sentence;

/// Parses two delays, in milliseconds unless they name a unit, and a loss rate in percent. The error
/// is a sentence for the user.
pub(crate) fn parse_settings(min: &str, max: &str, loss: &str) -> Result<LinkSettings, String> {
    let delay = |field: &str, text: &str| {
        Span::parse_in(text, Span::ms(1)).map_err(|_| {
            format!("{field} is a number of milliseconds, or a duration such as 0.5s.")
        })
    };
    let delay_min = delay("The shortest delay", min)?;
    let delay_max = delay("The longest delay", max)?;
    // A loss rate is in parts per million, of which one percent is 10,000.
    let loss = parse_decimal(loss.trim(), 10_000)
        .ok_or("The loss is a number in plain digits, such as 10 or 2.5.")?;
    let loss = u32::try_from(loss).unwrap_or(u32::MAX);
    let settings = LinkSettings { delay_min, delay_max, loss };
    settings.validate().map_err(|why| sentence(&why))?;
    Ok(settings)
}

/// Formats a loss rate in percent, without the sign.
pub(crate) fn loss(rate: Ppm) -> String {
    decimal(rate.into(), 10_000)
}

pub(crate) fn ms(span: Span) -> String {
    decimal(span.0, 1000)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn valid_settings_parse_and_invalid_ones_explain_why() {
        let read_ok = parse_settings(" 10 ", "30.5", "2.5");
        let expected =
            LinkSettings { delay_min: Span::ms(10), delay_max: Span::us(30_500), loss: 25_000 };
        assert_eq!(read_ok, Ok(expected));
        assert_eq!(parse_settings("10ms", "0.0305 s", "2.5"), Ok(expected));
        for (min, max, loss, expected) in [
            ("", "30", "0", "The shortest delay is a number"),
            ("10", "-1", "0", "The longest delay is a number"),
            ("10", "30", "ten", "The loss is a number"),
            ("10", "30", "0.00001", "The loss is a number"),
            ("40", "30", "0", "must not be above"),
            ("10", "30", "95", "0% to 90%"),
            ("0", "30", "0", "100us to 60s"),
            ("2min", "3min", "0", "100us to 60s"),
            ("99999999999999999999", "30", "0", "The shortest delay is a number"),
        ] {
            let message = parse_settings(min, max, loss).expect_err(loss);
            assert!(message.contains(expected), "{message}");
        }
    }
}
