//! Chooses the runs in which to try a user's changed Raft script, within a budget of *work*: a
//! count that stands for time and memory, and is the same on every machine.
//!
//! No one method finds every failure. Trying all short runs finds the simple ones, a breadth-first
//! search by `shape` (a coarse summary of the cluster's state) finds long ones that need just the
//! right logs, a search by `repair` finds those in which `nextIndex` must first go back, and random
//! runs find those that depend on what the others leave out. Three servers come first, because
//! their runs are easiest to read. Some mistakes need five servers, and some an even number.

mod breadth;
mod choices;
mod random;
mod repair;
mod shape;
mod shrink;

use crate::model::{Servers, Step, UNLIMITED_ROOM, Violation, World};
use crate::report::{self, Report, Searched};
use crate::script::{Mistake, Script};
use rand::SeedableRng;
use rand::rngs::ChaCha8Rng;
use serde::{Deserialize, Serialize};

/// The work that a search may spend on finding a failure: about three seconds. Memory counts as
/// work too, at two units a byte.
pub(crate) const FULL_BUDGET: u64 = 300_000_000;

/// The work that may be spent on each of the jobs that follow a failure.
const FOLLOW_UP_BUDGET: u64 = 40_000_000;

/// The cost of computing and looking up a world's key.
const KEY_WORK: u64 = 30;

/// The length up to which every run is tried.
const EXHAUSTIVE_STEPS: usize = 3;

#[derive(Clone, Copy)]
enum Method {
    EveryShortRun,
    ShortElections,
    ByShape,
    ByRepairs,
    Random,
}

/// The number of servers, the method, and its percentage of the budget. What a method leaves unused
/// goes to the next.
const PLAN: [(u8, Method, u64); 12] = [
    (3, Method::EveryShortRun, 8),
    (3, Method::ByShape, 22),
    (3, Method::Random, 4),
    (5, Method::Random, 4),
    (4, Method::Random, 2),
    (5, Method::ShortElections, 2),
    (3, Method::ByRepairs, 12),
    (5, Method::ByRepairs, 10),
    (3, Method::Random, 14),
    (5, Method::ByShape, 10),
    (5, Method::Random, 8),
    (4, Method::Random, 4),
];

/// How far a search has come.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Progress {
    /// The share of the budget that is spent, from 0 to 1.
    pub done: f64,
    /// The size of the cluster that is being searched.
    pub servers: u8,
    pub runs: u64,
    /// Whether a failure has been found, and its run is being shortened.
    pub has_failure: bool,
}

/// Searches for a run in which the Raft of this script fails. `on_progress` is called about a
/// hundred times.
pub fn search(
    text: &str,
    seed: u64,
    mut on_progress: impl FnMut(Progress),
) -> Result<Report, Mistake> {
    search_within(text, seed, FULL_BUDGET, &mut on_progress)
}

pub(crate) fn search_within(
    text: &str,
    seed: u64,
    budget: u64,
    on_progress: &mut dyn FnMut(Progress),
) -> Result<Report, Mistake> {
    let mut search = Search::new(text, seed, budget, on_progress)?;
    let found = match search.try_all_methods() {
        // The script may count on that comparison being false. It is no mistake if nothing fails then.
        Err(mistake) if search.script.strictness.has_refused.get() => {
            search = Search::new(text, seed, budget, search.on_progress)?;
            search.script.strictness.is_lenient.set(true);
            let Ok(None) = search.try_all_methods() else { return Err(mistake) };
            None
        }
        found => found?,
    };
    // The report counts the runs up to here, and not those that only shorten the failure.
    let searched = search.searched.clone();
    let failure = match found {
        Some(found) => {
            search.has_failure = true;
            let (failing, is_shortest) = search.shorten(found)?;
            search.rule_out_slips(&failing)?;
            let run = search.lose_money(&failing).unwrap_or(failing);
            Some(report::tell(text, run.size(), &run.steps, is_shortest)?)
        }
        None => None,
    };
    Ok(Report { seed, searched, failure })
}

struct Search<'a> {
    script: Script,
    random: ChaCha8Rng,
    goal: Goal,
    searched: Searched,
    /// The total work at which the present method stops.
    work_limit: u64,
    budget: u64,
    /// The total work at which progress is reported next.
    next_progress: u64,
    has_failure: bool,
    on_progress: &'a mut dyn FnMut(Progress),
}

/// The goal of the search: first a violated property, and then money that is lost through it.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Goal {
    Violation,
    Loss,
}

/// The reason why a method ended before it had tried all that it could.
enum Stop {
    Found(Box<World>),
    OutOfWork,
    Mistake(Mistake),
}

impl From<Mistake> for Stop {
    fn from(mistake: Mistake) -> Self {
        Self::Mistake(mistake)
    }
}

type Outcome = Result<(), Stop>;

/// Returns the world that a method has found, if any.
fn found(outcome: Outcome) -> Result<Option<World>, Mistake> {
    match outcome {
        Ok(()) | Err(Stop::OutOfWork) => Ok(None),
        Err(Stop::Found(world)) => Ok(Some(*world)),
        Err(Stop::Mistake(mistake)) => Err(mistake),
    }
}

impl<'a> Search<'a> {
    fn new(
        text: &str,
        seed: u64,
        budget: u64,
        on_progress: &'a mut dyn FnMut(Progress),
    ) -> Result<Self, Mistake> {
        Ok(Self {
            script: Script::compile(text)?,
            random: ChaCha8Rng::seed_from_u64(seed),
            goal: Goal::Violation,
            searched: Searched::default(),
            work_limit: 0,
            budget,
            next_progress: 0,
            has_failure: false,
            on_progress,
        })
    }

    fn find_violation(&mut self, plan: &[(u8, Method, u64)]) -> Result<Option<World>, Mistake> {
        for &(size, method, percent) in plan {
            let start = World::new(&mut self.script, size)?;
            self.work_limit += self.budget / 100 * percent;
            self.searched.add_cluster(size);
            let outcome = match method {
                Method::EveryShortRun => self.every_run(&start, EXHAUSTIVE_STEPS),
                Method::ShortElections => self.short_elections(&start, EXHAUSTIVE_STEPS),
                Method::ByShape => self.by_shape(&start),
                Method::ByRepairs => self.by_repairs(&start),
                Method::Random => self.at_random(&start),
            };
            if matches!((method, &outcome), (Method::EveryShortRun, Ok(()))) {
                self.searched.exhaustive_steps = EXHAUSTIVE_STEPS;
            }
            if let Some(world) = found(outcome)? {
                return Ok(Some(world));
            }
        }
        Ok(None)
    }

    /// Returns a short run that fails, and whether no shorter one does on as many servers.
    fn shorten(&mut self, mut best: World) -> Result<(World, bool), Mistake> {
        let start = World::new(&mut self.script, best.size())?;
        self.allow_follow_up();
        found(self.shrink(&start, &mut best))?;

        // If the run is short enough, trying every shorter one finds a better run or proves it
        // best.
        let mut is_shortest = false;
        let shorter = best.steps.len().saturating_sub(1);
        if shorter <= EXHAUSTIVE_STEPS {
            self.allow_follow_up();
            let outcome = self.every_run(&start, shorter);
            is_shortest = outcome.is_ok();
            if let Some(world) =
                found(outcome)?.filter(|world| world.steps.len() < best.steps.len())
            {
                return self.shorten(world);
            }
        }

        // Rename the servers in the order in which they act, which is easier to read. A script may
        // treat its servers differently, so the renamed run must be seen to fail too.
        self.allow_follow_up();
        let renamed = self.replay(&start, &shrink::in_order_of_appearance(&best)).ok().flatten();
        let renamed = renamed.filter(|renamed| renamed.steps.len() == best.steps.len());
        Ok((renamed.unwrap_or(best), is_shortest))
    }

    fn try_all_methods(&mut self) -> Result<Option<World>, Mistake> {
        // A run without faults calls most lines. A mistake in them must not hide behind a failure.
        let mut world = World::new(&mut self.script, 3)?;
        world.heal(&mut self.script, Servers::default(), UNLIMITED_ROOM)?;
        self.find_violation(&PLAN)
    }

    /// Returns a mistake if another reading of a doubtful line avoids the failure. That is a slip,
    /// and no verdict on Raft.
    fn rule_out_slips(&mut self, failing: &World) -> Result<(), Mistake> {
        self.script.rule_out_slips(|reading| {
            let mut world = World::new(reading, failing.size())?;
            let heal = Step::Heal { down: Servers::default(), room: UNLIMITED_ROOM };
            for &step in failing.steps.iter().chain([&heal]) {
                world.take(reading, step)?;
            }
            Ok(world.history.violation.is_none())
        })
    }

    /// Continues a failing run until money is lost. The failure stands whatever happens here, so a
    /// mistake only ends the attempt.
    fn lose_money(&mut self, failing: &World) -> Option<World> {
        if failing.history.loss.is_some()
            || matches!(failing.history.violation, Some(Violation::Stalled(_)))
        {
            return None;
        }

        // The search by shape gets half a budget. If it finds no loss, random runs get a whole one.
        self.goal = Goal::Loss;
        self.allow_follow_up();
        self.work_limit -= FOLLOW_UP_BUDGET / 2;
        let mut best = found(self.by_shape(failing)).ok()?;
        if best.is_none() {
            self.allow_follow_up();
            best = found(self.at_random(failing)).ok()?;
        }
        let mut best = best?;
        self.allow_follow_up();
        found(self.shrink(failing, &mut best)).ok()?;
        Some(best)
    }

    /// Gives the next job a budget of its own, whatever has been spent so far.
    fn allow_follow_up(&mut self) {
        self.work_limit = self.script.work() + FOLLOW_UP_BUDGET;
    }

    fn checks_progress(&self) -> bool {
        self.goal == Goal::Violation
    }

    /// Copies a world, and counts the work that this takes.
    fn copy(&mut self, world: &World) -> World {
        self.script.charge(world.bytes() as u64 / 32);
        world.clone()
    }

    /// Returns a copy of a world after one more step. That is a run of its own.
    fn try_step(&mut self, world: &World, step: Step) -> Result<World, Stop> {
        self.searched.runs += 1;
        let mut next = self.copy(world);
        self.take(&mut next, step)?;
        Ok(next)
    }

    /// Takes a step, and stops the method at the goal or at the end of its work.
    fn take(&mut self, world: &mut World, step: Step) -> Outcome {
        world.take(&mut self.script, step)?;
        self.searched.steps += 1;
        let is_at_goal = match self.goal {
            Goal::Violation => world.history.violation.is_some(),
            Goal::Loss => world.history.loss.is_some(),
        };
        if is_at_goal {
            return Err(Stop::Found(Box::new(world.clone())));
        }
        let work = self.script.work();
        if work >= self.next_progress {
            self.next_progress = work + FULL_BUDGET / 100;
            let done = (work as f64 / self.budget as f64).min(1.0);
            let Self { has_failure, searched: Searched { runs, .. }, .. } = *self;
            (self.on_progress)(Progress { done, servers: world.size(), runs, has_failure });
        }
        if work >= self.work_limit { Err(Stop::OutOfWork) } else { Ok(()) }
    }
}
