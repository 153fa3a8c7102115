//! Shrinking: reduces a failing run to a short one that violates the same invariant.
//!
//! A failing run of the swarm (randomized testing) has hundreds of actions, most of which do not
//! matter. [`shrink`] first removes the large parts: the disks from a previous run, then load
//! (automatic requests), chaos (random faults), and every other kind of action, one kind at a time.
//! It simplifies the configuration (fewer servers and clients, a better network, difficulty 0,
//! default timeouts), removes actions in chunks ([`ddmin()`]), shortens the pauses between them,
//! and repeats until nothing more can be removed. Then it rounds the remaining times. The result
//! violates the *same* invariant; a candidate that violates another one is rejected, since that may
//! be another bug.
//!
//! All randomness follows from the seed, so removing an action changes the delays drawn after it,
//! which alone often hides the failure. So the process is repeated: first with the run's own seed,
//! then with more and more other seeds for each candidate that passes with that one. Those rounds
//! also remove actions in pairs, since a crash without its restart rarely leads anywhere.
//!
//! # Running a candidate
//!
//! A run's actions are stamped with a time and a step count. Removing one changes the later step
//! counts, so candidates are run by time alone: an action comes after everything that was due by
//! its time, unless it directly followed another action. One that is no longer possible is skipped.
//! The actions that were executed are stamped anew, so the resulting [`Run`] is an ordinary one,
//! which replays exactly.
//!
//! If the failure was an assertion of the engine, a candidate may fail any assertion.
//!
//! If it was a liveness failure after healing, the actions that healed the world must stay, or
//! every candidate would be stuck. So only the actions before the healing are shrunk, and then the
//! world is healed as it was in the original run.
//!
//! # Caveats
//!
//! - With a seed other than the run's own, a different bug may cause the violation.
//! - An action between several events of one instant moves after all of them. If the run does not
//!   fail that way, it is returned unchanged.

mod ddmin;
mod settings;
mod timed;

pub use ddmin::ddmin;

use super::swarm::{Breach, Failure, FailureKind, FailureReason, SwarmRun, guarded};
use super::{Action, Config, Disks, Run, Simulation};
use raftbank_bank::base::{Set, Span, Time};
use raftbank_bank::server::Setup;
use settings::{SIMPLER, Simplify};
use std::mem::discriminant;
use timed::{TimedAction, actions_of, execute};

/// The default maximum number of candidates to run.
pub const EXECUTIONS: u32 = 50_000;

/// The number of other seeds that a candidate gets in each round.
const OTHER_SEEDS: [u64; 4] = [0, 4, 32, 256];

/// The limit on other seeds when removing pairs, because there are many pairs.
const OTHER_SEEDS_OF_PAIRS: u64 = 4;

/// A candidate: a run whose actions have times but no step counts.
#[derive(Clone, Debug)]
struct Case {
    config: Config,
    seed: u64,
    disks: Disks,
    actions: Vec<TimedAction>,
    until: Time,
}

/// The result of shrinking.
#[derive(Clone, Debug)]
pub struct Shrunk {
    pub run: Run,
    /// The failure of the shrunk run.
    pub wrong: FailureReason,
    pub events: u64,
    /// The number of candidates that were run.
    pub executions: u32,
}

/// Shrinks a failing run as far as `executions` candidates allow.
pub fn shrink(failure: &Failure, executions: u32) -> Shrunk {
    shrink_with_ending(failure, executions, &Set::new(), &SwarmRun::heal_and_check_liveness)
}

/// Like [`shrink`], for a run that tolerated some breaches, and was healed by `heal` if at all.
pub(super) fn shrink_with_ending(
    failure: &Failure,
    executions: u32,
    tolerated: &Set<Breach>,
    heal: Check,
) -> Shrunk {
    let limits = Limits { executions, steps: u64::MAX, steps_per_run: u64::MAX };
    let needs_audit = failure.wrong.kind == FailureKind::Unjust;
    let needs_healing = failure.wrong.kind.is_liveness() && failure.healed_at.is_some();
    let audit: Check = &|driver| driver.audit();
    let checks = Checks {
        tolerated: tolerated.clone(),
        audit: needs_audit.then_some(audit),
        heal: needs_healing.then_some(heal),
    };
    shrink_with(failure, limits, &SIMPLER, checks, &mut |_, _| {})
}

/// Shrinks an unsigned run that violates a safety invariant, and keeps its settings. After each
/// candidate, `progress` gets the number of actions that are left and the steps made so far.
pub(super) fn shrink_actions(
    failure: &Failure,
    limits: Limits,
    progress: &mut dyn FnMut(usize, u64),
) -> Shrunk {
    shrink_with(failure, limits, &[], Checks::default(), progress)
}

/// Limits on the work that shrinking may take.
#[derive(Clone, Copy, Debug)]
pub(super) struct Limits {
    /// The number of candidates.
    pub executions: u32,
    /// The steps of all candidates together.
    pub steps: u64,
    pub steps_per_run: u64,
}

/// A check at the end of a candidate.
type Check<'a> = &'a dyn Fn(&mut SwarmRun) -> Result<(), FailureReason>;

/// The way in which candidates are checked. The functions are passed in so that the page, which
/// needs neither, is built without them.
#[derive(Default)]
struct Checks<'a> {
    tolerated: Set<Breach>,
    /// The audit of signed evidence.
    audit: Option<Check<'a>>,
    /// Healing, followed by the liveness checks.
    heal: Option<Check<'a>>,
}

/// Turns a failure into the first candidate, and shrinks that.
fn shrink_with(
    failure: &Failure,
    limits: Limits,
    simpler: &[Simplify],
    checks: Checks,
    progress: &mut dyn FnMut(usize, u64),
) -> Shrunk {
    // Every candidate of a liveness failure is healed anew, so the original healing, which began at
    // `healed_at`, is left out.
    let run = &failure.run;
    let healed = checks.heal.is_some();
    let end = failure.healed_at.filter(|_| healed).unwrap_or(run.until);
    let mut actions: Vec<_> = actions_of(run).filter(|timed| timed.at <= end).collect();
    if healed
        && let Some(healing) =
            actions.iter().rposition(|timed| timed.at == end && timed.action == Action::Heal)
    {
        actions.truncate(healing);
    }
    let (config, disks) = (run.config.clone(), run.disks.clone());
    let case = Case { config, seed: run.seed, disks, actions, until: end };

    // The original run is the result unless the candidate, which runs by times alone, fails too.
    let unshrunk = Shrunk {
        run: (**run).clone(),
        wrong: failure.wrong.clone(),
        events: failure.events,
        executions: 0,
    };
    let mut shrinker = Shrinker {
        failure,
        limits,
        simpler,
        checks,
        breach: None,
        progress,
        end,
        best: unshrunk,
        executions: 0,
        steps: 0,
        other_seeds: 0,
    };
    if let Some(case) = shrinker.try_case(case) {
        shrinker.minimize(case);
    }
    Shrunk { executions: shrinker.executions, ..shrinker.best }
}

struct Shrinker<'a> {
    failure: &'a Failure,
    limits: Limits,
    /// The simplifications of the settings to try.
    simpler: &'a [Simplify],
    checks: Checks<'a>,
    /// The invariant of progress that the first candidate, which is the original run, violated.
    breach: Option<Breach>,
    progress: &'a mut dyn FnMut(usize, u64),
    /// The time at which the original run failed, which bounds candidates with another seed.
    end: Time,
    /// The shortest run so far.
    best: Shrunk,
    /// The work done so far.
    executions: u32,
    steps: u64,
    /// The number of other seeds that a candidate gets in the current round.
    other_seeds: u64,
}

impl Shrinker<'_> {
    /// Applies all reductions until none helps, in rounds with more and more other seeds.
    fn minimize(&mut self, mut case: Case) {
        case = self.no_disks(case);
        for other_seeds in OTHER_SEEDS {
            loop {
                let before = (case.actions.len(), case.config.clone());
                self.other_seeds = other_seeds;
                case = self.fewer_kinds(case);
                case = self.simpler_config(case);
                case = self.fewer_actions(case);
                case = self.shorter_pauses(case);
                if other_seeds > 0 {
                    self.other_seeds = other_seeds.min(OTHER_SEEDS_OF_PAIRS);
                    case = self.fewer_pairs(case);
                }
                let same = (case.actions.len(), &case.config) == (before.0, &before.1);
                if same || self.is_out_of_budget() {
                    break;
                }
            }
        }
        self.other_seeds = 0;
        self.rounder_times(case);
    }

    fn is_out_of_budget(&self) -> bool {
        self.executions >= self.limits.executions || self.steps >= self.limits.steps
    }

    /// Tries starting from empty disks.
    fn no_disks(&mut self, case: Case) -> Case {
        if case.disks.is_empty() {
            return case;
        }
        let candidate = Case { disks: Disks::default(), ..case.clone() };
        self.try_case(candidate).unwrap_or(case)
    }

    /// Tries removing all actions of each kind, starting with load and chaos.
    fn fewer_kinds(&mut self, mut case: Case) -> Case {
        // One action of each kind.
        let mut kinds: Vec<Action> = Vec::new();
        let is_alike = |one: &Action, other: &Action| discriminant(one) == discriminant(other);
        let is_automatic =
            |action: &Action| matches!(*action, Action::Load { .. } | Action::Chaos { .. });
        for first in [true, false] {
            let some = case.actions.iter().filter(|timed| is_automatic(&timed.action) == first);
            for TimedAction { action, .. } in some {
                if !kinds.iter().any(|kind| is_alike(kind, action)) {
                    kinds.push(action.clone());
                }
            }
        }
        for kind in kinds {
            let mut candidate = case.clone();
            candidate.actions.retain(|timed| !is_alike(&timed.action, &kind));
            if candidate.actions.len() < case.actions.len() {
                case = self.try_case(candidate).unwrap_or(case);
            }
        }
        case
    }

    fn fewer_actions(&mut self, case: Case) -> Case {
        let mut best = case.clone();
        ddmin(case.actions, |actions| {
            let candidate = Case { actions: actions.to_vec(), ..best.clone() };
            let Some(found) = self.try_case(candidate) else { return false };
            // Keep the result here, since `ddmin` must go on dividing its own list.
            best = found;
            true
        });
        best
    }

    /// Tries removing each pair of actions.
    fn fewer_pairs(&mut self, mut case: Case) -> Case {
        let (mut first, mut second) = (0, 1);
        while first + 1 < case.actions.len() && !self.is_out_of_budget() {
            if second >= case.actions.len() {
                first += 1;
                second = first + 1;
                continue;
            }
            let mut candidate = case.clone();
            candidate.actions.remove(second);
            candidate.actions.remove(first);
            if let Some(found) = self.try_case(candidate) {
                case = found;
                second = first + 1;
            } else {
                second += 1;
            }
        }
        case
    }

    fn simpler_config(&mut self, mut case: Case) -> Case {
        for simplify in self.simpler {
            let config = simplify(&case.config);
            if config == case.config || !config.validate().is_empty() {
                continue;
            }
            case = self.try_case(Case { config, ..case.clone() }).unwrap_or(case);
        }
        case
    }

    /// Halves each long pause for as long as the run still fails. Shorter runs are quicker to
    /// watch, and to run as candidates.
    fn shorter_pauses(&mut self, mut case: Case) -> Case {
        let mut position = 0;
        while let Some(TimedAction { at, .. }) = case.actions.get(position) {
            let before =
                position.checked_sub(1).map_or(Time::ZERO, |previous| case.actions[previous].at);
            let cut = at.since(before).0 / 2;
            let mut candidate = Case { until: Time(case.until.0 - cut), ..case.clone() };
            candidate.actions[position..].iter_mut().for_each(|timed| timed.at.0 -= cut);
            // A pause is long if it is at least the shortest election timeout.
            let is_long = cut >= case.config.election_timeout_min.0 / 2;
            if is_long && let Some(found) = self.run_candidate(candidate) {
                case = found;
            } else {
                position += 1;
            }
        }
        case
    }

    /// Rounds each action's time down as far as the failure allows, so that the run is easy to
    /// read.
    fn rounder_times(&mut self, mut case: Case) {
        for unit in [Span::ms(100), Span::ms(10), Span::ms(1)] {
            for position in 0..case.actions.len() {
                let mut candidate = case.clone();
                let Some(TimedAction { at, .. }) = candidate.actions.get_mut(position) else {
                    break;
                };
                *at = Time(at.0 / unit.0 * unit.0);
                let ordered = candidate.actions.is_sorted_by_key(|timed| timed.at);
                if ordered && candidate.actions != case.actions {
                    case = self.try_case(candidate).unwrap_or(case);
                }
            }
        }
    }

    /// Runs a candidate with its own seed and then with others. If it fails in the same way,
    /// returns it with only the actions that were executed.
    fn try_case(&mut self, case: Case) -> Option<Case> {
        let mut seeds = 1..=self.other_seeds;
        let later = Case { until: self.end, ..case.clone() };
        self.run_candidate(case)
            .or_else(|| seeds.find_map(|seed| self.run_candidate(Case { seed, ..later.clone() })))
    }

    /// Runs a candidate with its own seed.
    fn run_candidate(&mut self, case: Case) -> Option<Case> {
        if self.is_out_of_budget() {
            return None;
        }
        self.executions += 1;
        let Case { config, seed, disks, actions, until } = case;
        let Failure { run, before, sought, .. } = self.failure;
        // If the run began with a page reload, the checkers from before it (the *witness*) check it
        // too. They apply only to a candidate that starts from the same bank's disks.
        let witness = before.clone().filter(|_| !disks.is_empty());
        if witness.is_some() && !is_same_bank((&config, seed), (&run.config, run.seed)) {
            return None;
        }

        // Play the actions, and heal afterwards if the failure is one of liveness.
        let simulation = Simulation::new(config, seed, disks.clone()).ok()?;
        let mut driver = SwarmRun::new(simulation, false, *sought).with_witness(witness);
        driver.steps_max = self.limits.steps_per_run;
        driver.progress.tolerated = self.checks.tolerated.clone();
        let outcome = guarded(|| {
            execute(&mut driver, &actions, until)?;
            self.checks.audit.map_or(Ok(()), |audit| audit(&mut driver))
        });
        let before_healing = driver.simulation.world().actions().len();
        let outcome = match (outcome, self.checks.heal) {
            (Ok(()), Some(heal)) => guarded(|| heal(&mut driver)),
            (outcome, _) => outcome,
        };
        self.steps += driver.simulation.world().steps();
        (self.progress)(self.best.run.actions.len(), self.steps);

        // Only the same kind of failure counts. The candidate then keeps the actions that were
        // possible, without those of the healing.
        let wrong = outcome.err().filter(|wrong| wrong.kind == self.failure.wrong.kind)?;
        if self.executions > 1 && driver.breach() != self.breach {
            return None;
        }
        self.breach = driver.breach();
        let run = driver.simulation.to_run();
        let done = actions_of(&run).take(before_healing);
        let until = if self.checks.heal.is_some() { until } else { run.until };
        let config = run.config.clone();
        let found = Case { config, seed, disks, actions: done.collect(), until };
        self.best = Shrunk { run, wrong, events: driver.events(), executions: 0 };
        Some(found)
    }
}

/// Whether two configurations describe the same bank, so that one can start from the other's disks.
fn is_same_bank(one: (&Config, u64), other: (&Config, u64)) -> bool {
    let [one, other] = [one, other].map(|(config, seed)| config.setup(seed));
    let of =
        |setup: &Setup| (setup.genesis.hash(), setup.membership.clone(), setup.work.difficulty);
    of(&one) == of(&other)
}

#[cfg(test)]
mod tests;
