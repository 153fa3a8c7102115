//! Repeats the actions of a failure at the same times, with all rules on.

use crate::base::Time;
use crate::sim::history::History;
use crate::sim::{ActError, Run, Simulation, Stamped};

/// The replay goes on for so many election timeouts after the time of the failure, which might
/// otherwise just come a little later.
const TIMEOUTS_AFTER: u64 = 2;

/// The most steps of a replay. Only extreme settings take as many.
const STEPS_MAX: u64 = 100_000;

pub struct Retry {
    pub(super) history: History,
    pub(super) actions: Vec<Stamped>,
    /// What came of each action so far.
    pub(super) results: Vec<Result<(), ActError>>,
    until: Time,
}

impl Retry {
    /// Nothing if no rule is off in this run.
    pub fn of(run: &Run) -> Option<Self> {
        let mut config = run.config.clone();
        config.rules = config.rules.off().fold(config.rules, |rules, rule| rules.with(rule));
        if config.rules == run.config.rules {
            return None;
        }
        let until = run.until + config.election_timeout_max.times(TIMEOUTS_AFTER);
        let history = History::new(Simulation::new(config, run.seed, run.disks.clone()).ok()?);
        Some(Self { history, actions: run.actions.clone(), results: Vec::new(), until })
    }

    /// Makes one step or takes one action; true at the end.
    pub fn advance(&mut self) -> bool {
        if self.history.tip().world().steps() >= STEPS_MAX {
            return true;
        }
        let next = self.actions.get(self.results.len());
        let at = next.map_or(self.until, |next| next.at);
        if self.history.step_by(at) {
            return false;
        }
        self.history.set_clock(at);
        let Some(next) = next else { return true };
        self.results.push(self.history.act(next.action.clone()));
        false
    }
}
