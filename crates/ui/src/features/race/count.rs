//! Counting attacks in a Web Worker: the request, the work, and the reports.
//!
//! A request is the options' fragment with a seed. A report is three numbers: the confirmations, the
//! attacks so far, and their successes.

use super::{CONFIRMATIONS, RaceOptions};
use crate::base::Map;
use crate::input::Fragment;
use crate::nakamoto::{Race, Tally};

/// The number of attacks for each number of confirmations.
pub const TRIALS: u64 = 1000;

const TRIALS_PER_REPORT: u64 = 50;

/// The attacks that were counted at one share of the hash rate, by their confirmations.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Counts(Map<u32, Tally>);

impl Counts {
    /// Takes in a worker's report. Returns `None` if it is not one.
    pub fn receive(&mut self, report: &str) -> Option<()> {
        let mut numbers = report.split(' ').map(|number| number.parse::<u32>().ok());
        let (confirmations, trials, successes) =
            (numbers.next()??, numbers.next()??, numbers.next()??);
        self.0.insert(confirmations, Tally::new(trials.into(), successes.into())?);
        Some(())
    }

    pub fn get(&self, confirmations: u32) -> Option<Tally> {
        self.0.get(&confirmations).copied()
    }

    /// Returns the number of attacks that have ended, and the number of all.
    pub fn progress(&self) -> (u64, u64) {
        (self.0.values().map(|tally| tally.trials()).sum(), TRIALS * CONFIRMATIONS.count() as u64)
    }
}

pub fn request(options: RaceOptions, seed: u64) -> String {
    format!("{}&seed={seed}", options.fragment())
}

/// Runs the attacks of a request, the chosen confirmations first. Returns `None` if it is not one.
pub fn work(request: &str, trials: u64, mut report: impl FnMut(&str)) -> Option<()> {
    let chosen = RaceOptions::parse(request).ok()?;
    let seed = Fragment::new(request).get("seed")?.parse().ok()?;
    let others = CONFIRMATIONS.filter(|it| *it != chosen.confirmations);
    for confirmations in [chosen.confirmations].into_iter().chain(others) {
        let mut race = Race::new(RaceOptions { confirmations, ..chosen }.settings(), seed);
        for trial in 1..=trials {
            race.run_attack();
            if trial.is_multiple_of(TRIALS_PER_REPORT) || trial == trials {
                report(&format!("{confirmations} {trial} {}", race.tally().successes()));
            }
        }
    }
    Some(())
}
