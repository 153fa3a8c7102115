//! The user's choices in Compare, and their form in an address.

use crate::base::quote;
use crate::input::Fragment;
use crate::nakamoto::{Example, Protocol, Settings, SettingsError};
use crate::scenario::{Preparation, Scenario};
use crate::sim::Run;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CompareOptions {
    pub settings: Settings,
    /// The prepared run that is shown, until the user acts in it.
    pub example: Option<Example>,
}

/// The reason why an address names no comparison.
#[derive(Clone, Debug, PartialEq, thiserror::Error)]
pub enum OptionsError {
    #[error(transparent)]
    Settings(#[from] SettingsError),
    #[error("there is no prepared run '{0}'")]
    Example(String),
}

impl CompareOptions {
    /// Reads the options from an address. Missing ones have their defaults.
    pub fn of(address: &str) -> Result<Self, OptionsError> {
        let value = |key| Fragment::of(address).get(key);
        let settings = Settings::default().with_text(
            value("compare"),
            value("interval"),
            value("confirmations"),
        )?;
        let find = |name| Example::find(name).ok_or_else(|| OptionsError::Example(quote(name)));
        Ok(Self { settings, example: value("example").map(find).transpose()? })
    }

    /// Writes the options as the pairs of an address.
    pub fn fragment(self) -> String {
        let mut text = format!("compare={}", self.settings.protocol().name());
        if self.settings.protocol() == Protocol::LongestChain {
            let (interval, confirmations) =
                (self.settings.interval(), self.settings.confirmations());
            text += &format!("&interval={interval}&confirmations={confirmations}");
        }
        text + &self.example.map_or(String::new(), |it| format!("&example={}", it.name))
    }

    /// Returns the Auto speed, in virtual microseconds per real millisecond. It is real time, unless
    /// that would show fewer than two blocks a second.
    pub fn auto_speed(self) -> u64 {
        match self.settings.protocol() {
            Protocol::LongestChain => (self.settings.interval().0 / 500).max(1000),
            _ => 1000,
        }
    }
}

/// Plays a prepared run's scenario, and returns the run.
pub fn example_run(example: Example) -> Run {
    let scenario = Scenario::parse(example.text).expect("a prepared run is a scenario");
    let mut preparation = Preparation::new(scenario, u64::MAX);
    while !preparation.advance(u64::MAX).expect("a prepared run plays to its end") {}
    preparation.into_players()[0].simulation().to_run()
}
