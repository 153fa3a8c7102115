//! The settings of the protocol that Raft is compared with.
//!
//! [`Settings`] is what a user chooses: the protocol, the block interval and the confirmations. It
//! is checked when it is made, so every value is valid. [`NodeConfig`] is what a node needs, and is
//! derived from such a choice.

use crate::mining::HashRate;
use raftbank_bank::base::{Span, quote};
use std::ops::RangeInclusive;

/// The protocol that Raft is compared with.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Protocol {
    /// Every server mines, and follows the chain with the most work.
    #[default]
    LongestChain,
    /// Every server executes payments as they arrive, answers at once, and passes them on.
    NoConsensus,
}

/// The valid settings of a [`Comparison`](crate::Comparison).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Settings {
    protocol: Protocol,
    interval: Span,
    confirmations: u32,
}

/// A setting that cannot be read, or is out of its range. The variants hold the wrong value.
#[derive(Clone, Debug, PartialEq, thiserror::Error)]
pub enum SettingsError {
    #[error(
        "the block interval must be a duration from {min} to {max}, not '{0}'",
        min = Settings::INTERVALS.start(), max = Settings::INTERVALS.end()
    )]
    Interval(String),
    #[error(
        "the confirmations must be a whole number from {min} to {max}, not '{0}'",
        min = Settings::CONFIRMATIONS.start(), max = Settings::CONFIRMATIONS.end()
    )]
    Confirmations(String),
    #[error(
        "the attacker's share must be a number from {min} to {max}, not '{0}'",
        min = crate::RaceSettings::SHARES.start(), max = crate::RaceSettings::SHARES.end()
    )]
    Share(String),
    #[error("the protocol must be longest-chain or no-consensus, not '{0}'")]
    Protocol(String),
}

impl Settings {
    /// The allowed block intervals. The longest is Bitcoin's.
    pub(crate) const INTERVALS: RangeInclusive<Span> = Span::ms(10)..=Span::secs(600);
    /// The allowed numbers of confirmations.
    pub(crate) const CONFIRMATIONS: RangeInclusive<u32> = 1..=30;

    /// Validates the settings. Under [`Protocol::NoConsensus`], the interval and the confirmations
    /// have no effect.
    pub fn new(
        protocol: Protocol,
        interval: Span,
        confirmations: u32,
    ) -> Result<Self, SettingsError> {
        if !Self::INTERVALS.contains(&interval) {
            return Err(SettingsError::Interval(interval.to_string()));
        }
        if !Self::CONFIRMATIONS.contains(&confirmations) {
            return Err(SettingsError::Confirmations(confirmations.to_string()));
        }
        Ok(Self { protocol, interval, confirmations })
    }

    /// Returns these settings with some replaced by text, as in a link or on the command line:
    /// `longest-chain` or `no-consensus`, a duration such as `500ms` or `0.5s`, and a number.
    pub fn with_text(
        self,
        protocol: Option<&str>,
        interval: Option<&str>,
        confirmations: Option<&str>,
    ) -> Result<Self, SettingsError> {
        Self::new(
            protocol.map_or(Ok(self.protocol), Protocol::parse)?,
            interval.map_or(Ok(self.interval), parse_interval)?,
            confirmations.map_or(Ok(self.confirmations), parse_confirmations)?,
        )
    }

    pub fn protocol(self) -> Protocol {
        self.protocol
    }

    /// Returns the mean time between two blocks while all servers mine.
    pub fn interval(self) -> Span {
        self.interval
    }

    /// Returns the depth at which a payment is confirmed, counting its own block.
    pub fn confirmations(self) -> u32 {
        self.confirmations
    }
}

impl Protocol {
    /// Returns the name in links and on the command line.
    pub fn name(self) -> &'static str {
        match self {
            Self::LongestChain => "longest-chain",
            Self::NoConsensus => "no-consensus",
        }
    }

    /// Returns the name for a heading.
    pub fn title(self) -> &'static str {
        match self {
            Self::LongestChain => "Longest chain",
            Self::NoConsensus => "No consensus",
        }
    }

    fn parse(text: &str) -> Result<Self, SettingsError> {
        let protocols = [Self::LongestChain, Self::NoConsensus];
        let found = protocols.into_iter().find(|protocol| protocol.name() == text);
        found.ok_or_else(|| SettingsError::Protocol(quote(text)))
    }
}

fn parse_interval(text: &str) -> Result<Span, SettingsError> {
    let interval = text.parse().ok().filter(|interval| Settings::INTERVALS.contains(interval));
    interval.ok_or_else(|| SettingsError::Interval(quote(text)))
}

pub(crate) fn parse_confirmations(text: &str) -> Result<u32, SettingsError> {
    text.trim().parse().map_err(|_| SettingsError::Confirmations(quote(text)))
}

impl Default for Settings {
    fn default() -> Self {
        Self { protocol: Protocol::LongestChain, interval: Span::ms(500), confirmations: 3 }
    }
}

/// The parameters of one node.
#[derive(Clone, Copy, Debug)]
pub(crate) struct NodeConfig {
    pub servers: u8,
    pub difficulty: u8,
    pub confirmations: u32,
    /// The time between two announcements of the tip, and between a client's two requests.
    pub retry: Span,
    /// The node's hash rate. `None` means no consensus: nothing is mined, and no block is sent.
    pub hash_rate: Option<HashRate>,
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftbank_bank::base::random::stream;
    use rand::RngExt;

    fn interval(text: &str) -> Result<Span, String> {
        let settings = Settings::default().with_text(None, Some(text), None);
        settings.map(Settings::interval).map_err(|error| error.to_string())
    }

    #[test]
    fn intervals_need_a_unit_and_errors_name_the_range() {
        for (text, ms) in [("250ms", 250), ("0.25s", 250), (" 2 s", 2000), ("10min", 600_000)] {
            assert_eq!(interval(text), Ok(Span::ms(ms)));
        }
        for text in ["", "500", "0ms", "-1s", "9ms", "601s", "NaNs", "infs", "1e99s", "1,5s"] {
            let expected =
                format!("the block interval must be a duration from 10ms to 600s, not '{text}'");
            assert_eq!(interval(text), Err(expected));
        }
    }

    #[test]
    fn printed_settings_are_read_back() {
        let rng = &mut stream(1, "settings");
        for _ in 0..2000 {
            let protocol =
                if rng.random() { Protocol::LongestChain } else { Protocol::NoConsensus };
            let interval = Span(rng.random_range(10_000..=600_000_000));
            let settings = Settings::new(protocol, interval, rng.random_range(1..=30)).unwrap();
            let (interval, confirmations) =
                (interval.to_string(), settings.confirmations.to_string());
            let read = Settings::default().with_text(
                Some(protocol.name()),
                Some(&interval),
                Some(&confirmations),
            );
            assert_eq!(read, Ok(settings));
        }
    }
}
