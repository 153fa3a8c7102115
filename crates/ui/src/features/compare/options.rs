//! The user's choices in Compare, which shows one run under Raft and under another rule, and their
//! form in the page's address (its URL).

use super::steps::STEPS;
use raftbank_bank::base::quote;
use raftbank_input::Fragment;
use raftbank_nakamoto::{Example, Protocol, Settings, SettingsError};
use raftbank_scenario::{Preparation, Scenario};
use raftbank_sim::sim::Run;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct CompareOptions {
    pub settings: Settings,
    /// The prepared run that is shown, until the user acts in it.
    pub example: Option<Example>,
    /// The current one of the guided [`STEPS`], if they are shown.
    pub step: Option<usize>,
}

/// The reason why an address names no comparison.
#[derive(Clone, Debug, PartialEq, thiserror::Error)]
pub(crate) enum OptionsError {
    #[error(transparent)]
    Settings(#[from] SettingsError),
    #[error("there is no prepared run '{0}'")]
    Example(String),
    #[error("the step must be a whole number from 1 to {last}, not '{0}'", last = STEPS.len())]
    Step(String),
}

impl CompareOptions {
    /// Returns the options for the start of a run. The guided steps describe one prepared run with
    /// the default settings, and are shown only for that.
    pub(crate) fn new(settings: Settings, example: Option<Example>) -> Self {
        let has_steps =
            example == Some(Example::SHORT_DOUBLE_SPEND) && settings == Settings::default();
        Self { settings, example, step: has_steps.then_some(0) }
    }

    /// Reads the options from an address. Missing ones have their defaults.
    pub(crate) fn of(address: &str) -> Result<Self, OptionsError> {
        let value = |key| Fragment::of(address).get(key);
        let settings = Settings::default().with_text(
            value("compare"),
            value("interval"),
            value("confirmations"),
        )?;
        let find = |name| Example::find(name).ok_or_else(|| OptionsError::Example(quote(name)));
        let options = Self::new(settings, value("example").map(find).transpose()?);
        let Some(text) = value("step").filter(|_| options.step.is_some()) else {
            return Ok(options);
        };
        let step = text.parse().ok().filter(|number| (1..=STEPS.len()).contains(number));
        let step = step.ok_or_else(|| OptionsError::Step(quote(text)))?;
        Ok(Self { step: Some(step - 1), ..options })
    }

    /// Writes the options as the pairs of an address.
    pub(crate) fn fragment(self) -> String {
        let mut text = format!("compare={}", self.settings.protocol().name());
        if self.settings.protocol() == Protocol::LongestChain {
            let interval = self.settings.interval();
            let confirmations = self.settings.confirmations();
            text += &format!("&interval={interval}&confirmations={confirmations}");
        }
        text += &self.example.map_or(String::new(), |example| format!("&example={}", example.name));
        text + &self.step.map_or(String::new(), |step| format!("&step={}", step + 1))
    }

    /// Returns the Auto speed, in virtual microseconds per real millisecond. It is real time, unless
    /// that would show fewer than two blocks a second.
    pub(crate) fn auto_speed(self) -> u64 {
        match self.settings.protocol() {
            Protocol::LongestChain => (self.settings.interval().0 / 500).max(1000),
            _ => 1000,
        }
    }
}

/// Plays a prepared run's scenario, and returns the run.
pub(crate) fn example_run(example: Example) -> Run {
    let scenario = Scenario::parse(example.text).expect("a prepared run is a scenario");
    let mut preparation = Preparation::new(scenario, u64::MAX);
    while !preparation.advance(u64::MAX).expect("a prepared run plays to its end") {}
    preparation.into_players()[0].simulation().to_run()
}
