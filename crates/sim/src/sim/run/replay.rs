//! Replays a saved run, optionally computes its seal (replay checksum), and compares that with the
//! recorded one.
//!
//! A replay is *exact* if it has the same events as the original. Some old runs do not show which
//! of the two oldest revisions made them, so a replay that is not exact may be tried again on the
//! older one.

use super::budget::Budget;
use super::{
    Finding, InitialView, OPEN_END, Recording, ReplayChecksum, Run, RunError, Sealer, TurnResult,
};
use crate::sim::Simulation;
use crate::sim::history::{History, Recorder};
use raftbank_bank::base::verdict::Verdict;
use raftbank_bank::base::{Revision, Rules, Time};

/// The number of extra steps allowed when a replay follows only the times of the actions.
const EXTRA_STEPS: u64 = 100_000;

/// An incremental replay, which runs in slices so that the page stays responsive.
#[derive(Clone, Debug)]
pub struct Replay<O = ()> {
    simulation: Simulation,
    run: Run,
    sealer: Option<Sealer>,
    observer: O,
    by_times: Option<ByTimes>,
    /// `None` for a run that has been played here already.
    budget: Option<Budget>,
    retry: Option<Retry<O>>,
}

/// Something that sees each turn of a [`Replay`]: a [`Recorder`], or `()` for nobody.
pub trait Observer: Clone {
    /// Starts to observe a simulation that has not made a turn yet.
    fn new(simulation: &Simulation) -> Self;

    fn observe(&mut self, simulation: &Simulation);
}

impl Observer for () {
    fn new(_: &Simulation) {}

    fn observe(&mut self, _: &Simulation) {}
}

/// The second attempt of [`Run::open`], on the oldest engine revision.
#[derive(Clone, Debug)]
enum Retry<O> {
    /// The attempt has not started, and would use these rules.
    Possible(Rules),
    /// The attempt is running. If it is not exact either, the first attempt counts.
    Running { first: Box<Replay<O>>, result: Result<bool, RunError> },
}

/// The state of a replay that follows only the times of the actions.
#[derive(Clone, Copy, Debug, Default)]
struct ByTimes {
    /// The number of actions tried so far.
    taken: usize,
    /// The number of those that were not possible.
    skipped: u64,
}

impl Replay<Recorder> {
    /// Returns the history as far as it has been replayed.
    pub fn into_history(self) -> History {
        self.observer.into_history(self.simulation)
    }
}

impl Replay {
    /// Makes a new replay record the run's history too.
    pub fn recording(self) -> Replay<Recorder> {
        self.observed_by(Recorder::new)
    }

    /// Gives a new replay the observer that `create` returns.
    pub(crate) fn observed_by<O>(self, create: impl FnOnce(&Simulation) -> O) -> Replay<O> {
        let Self { simulation, run, sealer, observer: (), by_times, budget, retry } = self;
        let retry = retry.map(|retry| match retry {
            Retry::Possible(rules) => Retry::Possible(rules),
            Retry::Running { .. } => panic!("the replay has begun"),
        });
        Replay { observer: create(&simulation), simulation, run, sealer, by_times, budget, retry }
    }
}

impl<O: Observer> Replay<O> {
    pub(super) fn begin(run: Run, sealing: bool) -> Result<Self, RunError> {
        let run = run.migrated();
        run.check()?;
        let simulation = run.begin()?;
        let mut replay = Self {
            observer: O::new(&simulation),
            simulation,
            run,
            sealer: sealing.then(Sealer::default),
            by_times: None,
            budget: Some(Budget::default()),
            retry: None,
        };
        replay.update_seal();
        Ok(replay)
    }

    /// Allows a second attempt on the oldest revision, if that revision could have made the run.
    pub(super) fn with_retry(self) -> Self {
        Self { retry: self.run.config.rules.for_oldest_engine().map(Retry::Possible), ..self }
    }

    /// Lifts the limits that guard against a stranger's run.
    pub(crate) fn trusted(self) -> Self {
        Self { budget: None, ..self }
    }

    /// Makes the replay follow only the times of the actions: it executes each after everything
    /// that is due by its time, and skips those that are not possible. This is for runs that this
    /// engine cannot replay exactly.
    pub fn by_times(mut self) -> Self {
        self.by_times = Some(ByTimes::default());
        self
    }

    /// Returns a copy that goes on with another run, which must equal this one up to here. It
    /// stays on this engine revision.
    pub fn continued_with(&self, run: Run) -> Result<Self, RunError> {
        let run = run.migrated();
        run.check()?;
        Ok(Self { run, retry: None, ..self.clone() })
    }

    /// Replays at most `turns` turns (steps and actions). It stops early after an action, which may
    /// cost as much as many steps. Returns true at the end of the run.
    pub fn advance(&mut self, turns: u64) -> Result<bool, RunError> {
        let acted = self.simulation.world().actions().len();
        for _ in 0..turns {
            if self.advance_once()? {
                return Ok(true);
            }
            if self.simulation.world().actions().len() > acted {
                break;
            }
        }
        Ok(false)
    }

    /// Replays one step or one action. Returns true at the end of the run.
    pub fn advance_once(&mut self) -> Result<bool, RunError> {
        let result = self.turn();
        if result == Ok(false) {
            return result;
        }

        // The replay has ended or failed. If it was not exact, an imported run may be tried once
        // more on the oldest engine. If that is not exact either, the first attempt counts.
        let is_exact = result.is_ok() && !matches!(self.finding(), Finding::Differs { .. });
        match self.retry.take() {
            _ if is_exact => result,
            Some(Retry::Possible(rules)) if result != Err(RunError::TooCostly) => {
                let mut run = self.run.clone();
                run.config.rules = rules;
                let first = Box::new(std::mem::replace(self, Self::begin(run, true)?));
                self.retry = Some(Retry::Running { first, result });
                Ok(false)
            }
            Some(Retry::Running { first, result }) => {
                *self = *first;
                result
            }
            _ => result,
        }
    }

    fn turn(&mut self) -> Result<bool, RunError> {
        let ended =
            if self.by_times.is_some() { self.follow_times() } else { self.follow_steps()? };
        self.update_seal();
        self.observer.observe(&self.simulation);
        if let Some(budget) = &mut self.budget {
            budget.charge(self.simulation.world())?;
        }
        Ok(ended)
    }

    /// Replays a turn exactly as it was recorded. Returns true at the end of the run.
    fn follow_steps(&mut self) -> Result<bool, RunError> {
        let result = Recording::of_run(&self.run).turn(&mut self.simulation, Time(u64::MAX));
        let ended = result.map(|result| result == TurnResult::End);

        // A run from before the first release may diverge. Its remaining actions are then repeated
        // by their times.
        let world = self.simulation.world();
        let is_early = self.run.until != OPEN_END && world.now() < self.run.until;
        let has_diverged = ended.as_ref().map_or(true, |ended| *ended && is_early);
        if has_diverged && self.may_predate_revisions() {
            self.by_times = Some(ByTimes { taken: world.actions().len(), skipped: 0 });
            return Ok(false);
        }
        ended
    }

    /// Whether the run may come from an engine before the first release. Such runs have the same
    /// revision as that release, but cannot be replayed exactly.
    fn may_predate_revisions(&self) -> bool {
        self.run.config.rules.revision == Revision::OLDEST
    }

    /// Replays a turn by the action times alone. Returns true at the end of the run.
    fn follow_times(&mut self) -> bool {
        let Some(by_times) = &mut self.by_times else { return true };
        if self.simulation.world().steps() > self.run.steps.saturating_add(EXTRA_STEPS) {
            return true;
        }
        let next = self.run.actions.get(by_times.taken);
        let at = next.map_or(self.run.until, |next| next.at);
        // Everything that is due by an action's time comes before it.
        if self.simulation.step_by(at) {
            return false;
        }
        if at != OPEN_END {
            self.simulation.set_clock(at);
        }
        let Some(next) = next else { return true };
        by_times.taken += 1;
        if self.simulation.act(next.action.clone()).is_err() {
            by_times.skipped += 1;
        }
        false
    }

    fn update_seal(&mut self) {
        if let Some(sealer) = &mut self.sealer {
            sealer.update(&self.simulation);
        }
    }

    /// Returns the seal of the events so far, or `None` if this replay does not compute one.
    pub fn seal(&self) -> Option<ReplayChecksum> {
        self.sealer.as_ref().map(Sealer::seal)
    }

    /// Compares the run's recorded seal with the computed one. Call this at the end.
    pub fn finding(&self) -> Finding {
        let skipped = self.by_times.map(|by_times| by_times.skipped);
        self.seal().map_or(Finding::Unsealed, |seen| Finding::of(self.run.seal, seen, skipped))
    }

    /// Whether the run played as it was recorded. Call this at the end.
    pub fn verdict(&self) -> Verdict {
        match self.finding() {
            Finding::Same(_) => Verdict::Holds,
            Finding::Differs { .. } if !self.may_predate_revisions() => Verdict::Broken,
            Finding::Differs { .. } | Finding::Unsealed => Verdict::CannotTell,
        }
    }

    /// Returns a note for the user if an older engine wrote the run. Call this at the end.
    pub fn engine_note(&self) -> Option<String> {
        let how = match self.finding() {
            _ if self.run.config.rules.revision == Revision::CURRENT => return None,
            Finding::Unsealed => "It has no seal to check the replay against.".to_owned(),
            Finding::Same(_) => "It plays as it did on that engine.".to_owned(),
            Finding::Differs { skipped, .. } => {
                let all = self.run.actions.len() as u64;
                format!(
                    "It cannot be repeated exactly, so the result may differ. {} of {all} actions \
                     were repeated at their times.",
                    all - skipped
                )
            }
        };
        Some(format!("An older engine wrote this run. {how}"))
    }

    /// Returns the view to show when the run is opened.
    pub fn look_at(&self) -> &InitialView {
        &self.run.initial_view
    }

    /// Returns the simulation as far as it has been replayed.
    pub fn simulation(&self) -> &Simulation {
        &self.simulation
    }

    /// Returns the simulation, to be continued after the end of the replay.
    pub fn simulation_mut(&mut self) -> &mut Simulation {
        &mut self.simulation
    }

    /// Returns the fraction of the run that has been replayed, from 0 to 1.
    pub fn progress(&self) -> f64 {
        self.run.fraction_replayed(&self.simulation)
    }

    /// Returns the simulation as far as it has been replayed.
    pub fn into_simulation(self) -> Simulation {
        self.simulation
    }
}
