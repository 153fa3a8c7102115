//! Searches for a short run that violates an invariant under given settings.
//!
//! The swarm (randomized testing) draws a cluster for each seed. A [`search`] keeps the cluster
//! that it is given, and draws only the faults. A failing run is *shrunk* to as few actions as
//! possible without changing its settings, and ends at the violation. The result replays from an
//! empty bank.
//!
//! Switching a rule off may violate several invariants. The search looks for the one that the rule
//! protects, and reports another only if no seed violates that one.
//!
//! Only the hostile phase runs, in which faults are injected. Nothing is healed, so only safety is
//! checked. Finding nothing proves nothing.
//!
//! # Differences from the swarm
//!
//! - **Mining takes fewer hashes, but the same time.** Difficulty and hash rate are halved
//!   together.
//! - **Signatures are off during the search**, because signing costs most of a run's time. The
//!   shrunk run is then replayed with signatures, if the settings have them. If it still fails,
//!   that is the result. Otherwise the result is unsigned, which its settings show.
//! - **No action changes the network's settings or switches load or chaos on.** The first would
//!   replace the given settings, and the others would hide many faults behind one action.
//! - **No server lies, and no disk is damaged.** No rule that can be switched off defends against
//!   those.
//! - **One run in eight begins with a contested election** ([`votes`](super::votes)), whichever
//!   rules are off. The swarm gets those from the slow networks and short timeouts that it draws.
//!
//! # Bounds
//!
//! Slower settings get longer runs. Work is bounded in steps, not by a clock, so the same settings
//! and seeds give the same result on every machine.

use super::plan::FaultKind;
use super::{Failure, FailureKind, FailureReason, Options, Plan, Swarm, SwarmRun, guarded};
use crate::check::{Property, RuleEffect, Violation};
use crate::sim::shrink::{Limits, shrink_actions};
use crate::sim::{Config, ConfigError, Replay, Run};
use raftbank_bank::base::random::{CERTAIN, Rng, happens};
use raftbank_bank::base::{Rule, Rules, Span, Time};
use std::ops::Range;

/// The step limit of one run: about ten times what the default settings take.
const RUN_STEPS_MAX: u64 = 40_000;

/// The step budgets for quickly shrinking one failure, for finding and comparing failures in total,
/// and for shrinking the best of them.
const QUICK_STEPS: u64 = 80_000;
const COMPARE_STEPS: u64 = 600_000;
const FINAL_STEPS: u64 = 300_000;

/// A failure with at most this many actions is short enough, so no other is looked for.
const FEW_ACTIONS: usize = 4;

/// The lowest difficulty to scale down to. With fewer bits, mining times would have too few
/// distinct values.
const DIFFICULTY_MIN: u8 = 4;

/// The lowest hash rate that is valid.
const ATTEMPTS_PER_SECOND_MIN: u64 = 100;

/// The progress of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// This many runs have been tried without a failure.
    Searching { tried: u64 },
    /// A run has failed. It has `actions` left after `percent` of the allowed work.
    Shrinking { actions: usize, percent: u64 },
}

/// The result of a search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// The number of seeds tried.
    pub tried: u64,
    /// The number of those that reached the step limit before their end.
    pub cut_short: u64,
    pub found: Option<Found>,
}

/// A run that violates an invariant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Found {
    /// The seed that failed. The shrunk run may have another one.
    pub seed: u64,
    pub property: Property,
    /// The number of actions before shrinking.
    pub actions_before: usize,
    /// The shrunk run. Its last step or action causes the violation.
    pub run: Run,
}

/// The reason why a search was aborted.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SearchError {
    #[error(transparent)]
    Config(ConfigError),
    /// A run failed without violating an invariant, for instance on an assertion.
    #[error("seed {seed} met a bug in the engine: {wrong}")]
    Engine { seed: u64, wrong: FailureReason },
}

/// Tries the seeds in order until a run violates an invariant, and shrinks that run.
pub fn search(
    config: &Config,
    mut seeds: Range<u64>,
    progress: &mut dyn FnMut(Progress),
) -> Result<Outcome, SearchError> {
    if let Some(error) = config.validate().into_iter().next() {
        return Err(SearchError::Config(error));
    }
    let mut search = Search { config: cheaper(config), progress, steps: 0, tried: 0, cut_short: 0 };
    let found = match search.first_failure(&mut seeds)? {
        Some(failure) => Some(search.shortest(failure, seeds, config.rules)?),
        None => None,
    };
    Ok(Outcome { tried: search.tried, cut_short: search.cut_short, found })
}

struct Search<'a> {
    config: Config,
    progress: &'a mut dyn FnMut(Progress),
    /// The steps made since the first failure.
    steps: u64,
    tried: u64,
    cut_short: u64,
}

impl Search<'_> {
    /// Returns the first run that violates the target invariant, or else the first that violated
    /// any.
    fn first_failure(&mut self, seeds: &mut Range<u64>) -> Result<Option<Failure>, SearchError> {
        let mut other = None;
        for seed in seeds {
            (self.progress)(Progress::Searching { tried: self.tried });
            self.tried += 1;
            let (failure, driver) = self.run_seed(seed, self.sought(seed))?;
            if failure.is_some() {
                return Ok(failure);
            }
            self.cut_short += u64::from(driver.is_out_of_steps());
            other = other.or(driver.simulation.checkers().violations().next().map(|_| seed));
        }
        other.map_or(Ok(None), |seed| Ok(self.run_seed(seed, None)?.0))
    }

    /// Returns the invariant that a switched-off rule protects. With several such rules, the seeds
    /// rotate through them.
    fn sought(&self, seed: u64) -> Option<Property> {
        let defended = self.config.rules.off().filter_map(|rule| match RuleEffect::of(rule) {
            RuleEffect::Safety(property) => Some(property),
            RuleEffect::Liveness(_) | RuleEffect::Accountability => None,
        });
        let defended: Vec<Property> = defended.collect();
        seed.checked_rem(defended.len() as u64).map(|turn| defended[turn as usize])
    }

    /// Runs one seed's hostile phase, and returns its violation, if any. Reaching the step limit is
    /// no failure.
    fn run_seed(
        &self,
        seed: u64,
        sought: Option<Property>,
    ) -> Result<(Option<Failure>, SwarmRun), SearchError> {
        let options = Options { rules: self.config.rules, digest: false, sought };
        let mut swarm = Swarm::with_plan(seed, &options, |rng| draw_plan(rng, &self.config));
        swarm.driver.steps_max = RUN_STEPS_MAX;
        let outcome = guarded(|| {
            if happens(&mut swarm.rng, CERTAIN / 8) {
                swarm.contest_election()?;
            }
            swarm.inject_faults(|_| Ok(()))?;
            swarm.driver.verdict()
        });
        let driver = swarm.driver;
        let failure = match outcome {
            Err(wrong @ FailureReason { kind: FailureKind::Broken(_), .. }) => {
                let (run, events) = (Box::new(driver.simulation.to_run()), driver.events());
                Some(Failure { seed, wrong, run, healed_at: None, events, sought, before: None })
            }
            Err(wrong) if !driver.is_out_of_steps() => {
                return Err(SearchError::Engine { seed, wrong });
            }
            _ => None,
        };
        Ok((failure, driver))
    }

    /// Shrinks the first failure and some later ones briefly, and the shortest of them in full. The
    /// final length depends more on the run than on the work spent on it.
    fn shortest(
        &mut self,
        first: Failure,
        seeds: Range<u64>,
        rules: Rules,
    ) -> Result<Found, SearchError> {
        let mut actions_before = first.run.actions.len();
        let mut best = self.shrink(first, QUICK_STEPS, usize::MAX);
        for seed in seeds {
            let actions = best.run.actions.len();
            if actions <= FEW_ACTIONS || self.steps >= COMPARE_STEPS {
                break;
            }
            (self.progress)(shrinking(actions, self.steps));
            self.tried += 1;
            let (failure, driver) = self.run_seed(seed, self.sought(seed))?;
            self.steps += driver.simulation.world().steps();
            let Some(failure) = failure else { continue };
            let before = failure.run.actions.len();
            let shrunk = self.shrink(failure, QUICK_STEPS, actions);
            if shrunk.run.actions.len() < actions {
                best = shrunk;
                actions_before = before;
            }
        }

        // Shrink the winner in full. That budget can end just after a change of seed has made some
        // actions needless, so a brief pass follows. Then replay it with the rules that were asked for.
        let best = self.shrink(best, FINAL_STEPS, usize::MAX);
        let Failure { seed, wrong, run, .. } = self.shrink(best, QUICK_STEPS, usize::MAX);
        if let FailureKind::Broken(property) = wrong.kind
            && let Some(run) = with_rules(*run, rules, property)
        {
            return Ok(Found { seed, property, actions_before, run });
        }
        Err(SearchError::Engine { seed, wrong })
    }

    /// Shrinks a failure within a step budget. `best` is the fewest actions that another failure
    /// has, or `usize::MAX`, and only affects the progress reports.
    fn shrink(&mut self, failure: Failure, steps: u64, best: usize) -> Failure {
        let limits = Limits { executions: u32::MAX, steps, steps_per_run: RUN_STEPS_MAX };
        let before = self.steps;
        let shrunk = shrink_actions(&failure, limits, &mut |actions, steps| {
            self.steps = before + steps;
            (self.progress)(shrinking(actions.min(best), self.steps));
        });
        Failure { run: Box::new(shrunk.run), wrong: shrunk.wrong, ..failure }
    }
}

fn shrinking(actions: usize, steps: u64) -> Progress {
    let budget = COMPARE_STEPS + FINAL_STEPS + QUICK_STEPS;
    Progress::Shrinking { actions, percent: (steps * 100 / budget).min(100) }
}

/// Returns the settings with less hashing and no signatures.
fn cheaper(config: &Config) -> Config {
    let mut config = Config { rules: config.rules.without(Rule::Signatures), ..config.clone() };
    while config.difficulty > DIFFICULTY_MIN
        && config.attempts_per_second / 2 >= ATTEMPTS_PER_SECOND_MIN
    {
        config.difficulty -= 1;
        config.attempts_per_second /= 2;
    }
    config
}

/// Draws a plan for these settings. Its times grow with the time that an election or a block takes.
fn draw_plan(rng: &mut Rng, config: &Config) -> Plan {
    let block_us = (1_000_000 << config.difficulty) / config.attempts_per_second;
    let pace_us = config.election_timeout_max.0.max(block_us);
    let usual_us = Config::default().election_timeout_max.0;
    let scaled = |us: u64| us * pace_us / usual_us;
    let mut plan =
        Plan::draw(rng).without(&[FaultKind::Network, FaultKind::Load, FaultKind::Chaos]);
    plan.config = config.clone();
    plan.hostile_until = Time(scaled(plan.hostile_until.0));
    plan.pause_max = Span(scaled(plan.pause_max.0));
    plan
}

/// Returns the run up to its violation: with `rules` if it fails with them too, or else unchanged.
fn with_rules(run: Run, rules: Rules, property: Property) -> Option<Run> {
    let mut signed = run.clone();
    signed.config.rules = rules;
    // Signed servers repair logs differently, so the violation may come a little later.
    signed.until = run.until + run.config.election_timeout_max.times(2);
    up_to_violation(signed.replay().ok()?.by_times(), property)
        .or_else(|| up_to_violation(run.replay().ok()?, property))
}

/// Returns the run up to the turn that violates this invariant, if one does.
fn up_to_violation(mut replay: Replay, property: Property) -> Option<Run> {
    let mut has_ended = false;
    let is_sought = |violation: &Violation| violation.property == property;
    while !replay.simulation().checkers().violations().any(is_sought) {
        if has_ended {
            return None;
        }
        has_ended = replay.advance_once().ok()?;
    }
    Some(replay.simulation().to_run())
}

#[cfg(test)]
mod tests;
