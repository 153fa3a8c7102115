//! The race: a page that plays one double-spend attack, and compares the success rate of many with
//! the exact probability.
//!
//! Under Bitcoin's rule, Alice pays Bob and secretly mines a branch without that payment. She wins
//! if her branch is longer than the public one once Bob has the confirmations that he waits for
//! (Bitcoin paper §11). The user chooses her share of the hash rate and that number of
//! confirmations.

pub(crate) mod branches;
#[cfg(target_arch = "wasm32")]
pub(crate) mod component;
pub(crate) mod count;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
pub(crate) mod watch;

use crate::platform::address::RACE;
use crate::text::decimal::{tenths, whole};
use raftbank_bank::base::quote;
use raftbank_input::Fragment;
use raftbank_nakamoto::RaceSettings;
use raftbank_scenario::{LessonStep, View};
use std::ops::RangeInclusive;

/// The ranges of the two sliders.
const PERCENTS: RangeInclusive<u32> = 5..=50;
const CONFIRMATIONS: RangeInclusive<u32> = 1..=10;

/// The user's choices, which are kept in the page's address (its URL).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct RaceOptions {
    /// The attacker's share of the hash rate.
    percent: u32,
    confirmations: u32,
}

/// A value of an address that is not on its slider.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{name} must be a whole number from {} to {}, not '{value}'", range.start(), range.end())]
pub(crate) struct OutOfRange {
    name: &'static str,
    range: RangeInclusive<u32>,
    value: String,
}

impl Default for RaceOptions {
    fn default() -> Self {
        Self { percent: 30, confirmations: 5 }
    }
}

impl RaceOptions {
    /// Returns the options of a lesson's step, if it shows the race.
    pub(crate) fn of_step(step: &LessonStep) -> Option<Self> {
        let Some(View::Race(race)) = step.step.view else { return None };
        Some(Self {
            percent: (100.0 * race.share()).round() as u32,
            confirmations: race.confirmations(),
        })
    }

    /// Reads the pairs of an address, such as `race=30&confirmations=5`.
    pub(crate) fn parse(fragment: &str) -> Result<Self, OutOfRange> {
        let read = |key, name, range: RangeInclusive<u32>, default| {
            let Some(text) = Fragment::new(fragment).get(key) else { return Ok(default) };
            let number = text.parse().ok().filter(|number| range.contains(number));
            number.ok_or_else(|| OutOfRange { name, range, value: quote(text) })
        };
        let Self { percent, confirmations } = Self::default();
        let percent = read(RACE, "the attacker’s percentage", PERCENTS, percent)?;
        let confirmations =
            read("confirmations", "the confirmations", CONFIRMATIONS, confirmations)?;
        Ok(Self { percent, confirmations })
    }

    pub(crate) fn fragment(self) -> String {
        format!("{RACE}={}&confirmations={}", self.percent, self.confirmations)
    }

    fn settings(self) -> RaceSettings {
        let share = f64::from(self.percent) / 100.0;
        RaceSettings::new(share, self.confirmations).expect("the sliders are within the ranges")
    }
}

/// Formats a probability, and never rounds a possible outcome to an impossible one.
pub(crate) fn percent(fraction: f64) -> String {
    match fraction * 100.0 {
        percent if percent > 0.0 && percent < 0.05 => "below 0.1%".to_owned(),
        percent if percent == 0.0 || percent == 100.0 => format!("{}%", whole(percent)),
        percent => format!("{}%", tenths(percent)),
    }
}
