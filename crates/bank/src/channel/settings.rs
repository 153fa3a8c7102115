//! The network's delay, loss, duplication and corruption settings, and their bounds.

use crate::base::Span;
use crate::base::random::{CERTAIN, Ppm, percent};
use serde::{Deserialize, Serialize};
use std::fmt;

/// The shortest allowed delay. It is above zero so that time advances with every message, and no
/// exchange can loop forever at one instant.
pub const DELAY_SHORTEST: Span = Span::us(100);

pub const DELAY_LONGEST: Span = Span::secs(60);

/// The highest allowed rate of loss, duplication or corruption. Use a partition to drop everything.
pub const RATE_HIGHEST: Ppm = CERTAIN / 10 * 9;

/// The delays and fault rates that apply to all links.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Settings {
    /// The minimum one-way delay.
    pub delay_min: Span,
    /// The maximum one-way delay. Each message's delay is uniform between the two.
    pub delay_max: Span,
    /// The probability that a message is lost.
    pub loss: Ppm,
    /// The probability that a message that is not lost arrives twice, with independent delays.
    pub duplication: Ppm,
    /// The probability that a message or duplicate is corrupted, and dropped by its checksum.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub corruption: Ppm,
}

/// An override for one directed link, such as a congested line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LinkSettings {
    /// The minimum delay.
    pub delay_min: Span,
    /// The maximum delay.
    pub delay_max: Span,
    /// The probability that a message is lost.
    pub loss: Ppm,
}

/// Omits a zero corruption rate, so that files keep the form that they had before the field
/// existed.
fn is_zero(rate: &Ppm) -> bool {
    *rate == 0
}

impl Settings {
    /// The delays of the Python program that Raftbank began as, slow enough to watch.
    pub const ORIGINAL: Self = Self {
        delay_min: Span::secs(1),
        delay_max: Span::secs(5),
        loss: 0,
        duplication: 0,
        corruption: 0,
    };

    /// Checks the settings against their bounds. The error names the field and its allowed range.
    pub fn validate(&self) -> Result<(), String> {
        self.check_bounds().map_err(|error| error.to_string())
    }

    fn check_bounds(&self) -> Result<(), SettingsError> {
        validate_delays(self.delay_min, self.delay_max)?;
        validate_rate("the loss", self.loss)?;
        validate_rate("the duplication", self.duplication)?;
        validate_rate("the corruption", self.corruption)
    }
}

impl LinkSettings {
    /// Checks the settings against their bounds. The error names the field and its allowed range.
    pub fn validate(&self) -> Result<(), String> {
        validate_delays(self.delay_min, self.delay_max)
            .and(validate_rate("the loss", self.loss))
            .map_err(|error| error.to_string())
    }
}

/// Formats as scenario text: `delay=10ms-30ms loss=0% duplication=0%`. Corruption is included only
/// if it is not zero.
impl fmt::Display for Settings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { delay_min, delay_max, loss, duplication, corruption } = self;
        let (loss, duplication) = (percent(*loss), percent(*duplication));
        write!(f, "delay={delay_min}-{delay_max} loss={loss} duplication={duplication}")?;
        if *corruption > 0 { write!(f, " corruption={}", percent(*corruption)) } else { Ok(()) }
    }
}

/// Formats as scenario text: `delay=200ms-500ms loss=10%`.
impl fmt::Display for LinkSettings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "delay={}-{} loss={}", self.delay_min, self.delay_max, percent(self.loss))
    }
}

/// Typical delays between two cities in one country, without faults.
impl Default for Settings {
    fn default() -> Self {
        let (delay_min, delay_max) = (Span::ms(10), Span::ms(30));
        Self { delay_min, delay_max, loss: 0, duplication: 0, corruption: 0 }
    }
}

/// A setting that is out of bounds.
#[derive(Debug, thiserror::Error)]
enum SettingsError {
    #[error("the minimum delay ({min}) must not be above the maximum delay ({max})")]
    Order { min: Span, max: Span },
    #[error("{field} must be {DELAY_SHORTEST} to {DELAY_LONGEST}; it is {delay}")]
    Delay { field: &'static str, delay: Span },
    #[error("{field} must be 0% to {}; it is {}", percent(RATE_HIGHEST), percent(*rate))]
    Rate { field: &'static str, rate: Ppm },
}

fn validate_delays(min: Span, max: Span) -> Result<(), SettingsError> {
    validate_delay("the minimum delay", min)?;
    validate_delay("the maximum delay", max)?;
    if min > max {
        return Err(SettingsError::Order { min, max });
    }
    Ok(())
}

fn validate_delay(field: &'static str, delay: Span) -> Result<(), SettingsError> {
    if (DELAY_SHORTEST..=DELAY_LONGEST).contains(&delay) {
        return Ok(());
    }
    Err(SettingsError::Delay { field, delay })
}

fn validate_rate(field: &'static str, rate: Ppm) -> Result<(), SettingsError> {
    if rate <= RATE_HIGHEST {
        return Ok(());
    }
    Err(SettingsError::Rate { field, rate })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn settings_are_checked_against_their_bounds() {
        let good = Settings::default();
        for settings in [
            good,
            Settings::ORIGINAL,
            Settings { delay_min: DELAY_SHORTEST, delay_max: DELAY_LONGEST, ..good },
            Settings { delay_min: good.delay_max, ..good },
            Settings { loss: RATE_HIGHEST, duplication: RATE_HIGHEST, ..good },
            Settings { corruption: RATE_HIGHEST, ..good },
        ] {
            assert_eq!(settings.validate(), Ok(()), "{settings:?}");
        }
    }

    #[test]
    fn errors_name_the_bounds() {
        let good = Settings::default();
        for (settings, expected) in [
            (
                Settings { delay_min: Span::us(99), ..good },
                "the minimum delay must be 100us to 60s; it is 99us",
            ),
            (
                Settings { delay_max: Span::us(60_000_001), ..good },
                "the maximum delay must be 100us to 60s; it is 60000001us",
            ),
            (
                Settings { delay_min: Span::ms(31), ..good },
                "the minimum delay (31ms) must not be above the maximum delay (30ms)",
            ),
            (
                Settings { loss: RATE_HIGHEST + 1, ..good },
                "the loss must be 0% to 90%; it is 90.0001%",
            ),
            (
                Settings { duplication: u32::MAX, ..good },
                "the duplication must be 0% to 90%; it is 429496.7295%",
            ),
            (
                Settings { corruption: RATE_HIGHEST + 1, ..good },
                "the corruption must be 0% to 90%; it is 90.0001%",
            ),
        ] {
            assert_eq!(settings.validate(), Err(expected.to_owned()));
            let Settings { delay_min, delay_max, loss, duplication, corruption } = settings;
            if duplication == 0 && corruption == 0 {
                let link = LinkSettings { delay_min, delay_max, loss };
                assert_eq!(link.validate(), Err(expected.to_owned()));
            }
        }
    }

    #[test]
    fn settings_round_trip_through_json() {
        let text = r#"{"delay_min":1000000,"delay_max":5000000,"loss":0,"duplication":0}"#;
        assert_eq!(serde_json::to_string(&Settings::ORIGINAL).unwrap(), text);
        assert_eq!(serde_json::from_str::<Settings>(text).unwrap(), Settings::ORIGINAL);
    }
}
