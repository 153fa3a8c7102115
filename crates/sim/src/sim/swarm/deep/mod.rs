//! The deep search: random runs that continue from rare states, instead of from an empty bank.
//!
//! Some bugs need five or more faults, each at its own moment. A run of the swarm would have to
//! draw them all at once. This search gets there in stages:
//!
//! - It injects short *bursts* of faults at *milestones*, such as a vote or a truncation, and aims
//!   them at the server that reached the milestone (`burst`).
//! - At each milestone it classifies that server's state, and saves one run for each class
//!   (`corpus`). Nine runs in ten continue from a class that was rarely visited.
//! - It checks the swarm's invariants throughout. Some runs end with as little healing as a quorum
//!   needs, and the bank must then work (`ending`).
//!
//! A search depends on its seed and its rules alone, and counts its work in steps. So it repeats
//! exactly, on any machine.
//!
//! # Caveats
//!
//! Clusters have three to five servers, and the default timeouts. No server lies, and the page is
//! never reloaded. The swarm covers those.

mod burst;
mod corpus;
mod ending;
#[cfg(test)]
mod tests;

use super::super::shrink::{Shrunk, shrink_with_ending};
use super::super::{Action, Config, LoadRate};
use super::liars::Liars;
use super::progress::Breach;
use super::{Failure, FailureKind, FailureReason, Options, Plan, Swarm, guarded};
use corpus::Corpus;
use ending::Ending;
use raftbank_bank::base::random::{CERTAIN, Rng, happens, stream};
use raftbank_bank::base::{Rules, Set, Span};
use raftbank_bank::channel::Settings;
use rand::RngExt;
use rand::seq::IndexedRandom;

/// The number of saved states from which on runs continue them.
const STATES_MIN: usize = 100;

/// A search in progress. Call [`DeepSearch::run_once`] until it has made enough steps.
pub struct DeepSearch {
    seed: u64,
    rules: Rules,
    rng: Rng,
    corpus: Corpus,
    /// The kinds of failure that were reported. Each is reported once.
    reported: Set<(FailureKind, Option<Breach>)>,
    work: Work,
}

/// The work that a search has done.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Work {
    pub runs: u64,
    /// The steps of the simulation, with each action counted as one.
    pub steps: u64,
    pub events: u64,
    /// The virtual time that passed.
    pub time: Span,
    /// The number of classes of states that were reached.
    pub states: usize,
}

/// A failing run of a deep search.
#[derive(Clone, Debug)]
pub struct Finding {
    /// The failure, whose `seed` is that of the search. Its run starts from an empty bank.
    pub failure: Failure,
    /// The steps that the search had made by the end of this run.
    pub steps: u64,
    ending: Ending,
    tolerated: Set<Breach>,
}

impl DeepSearch {
    pub fn new(seed: u64, rules: Rules) -> Self {
        Self {
            seed,
            rules,
            rng: stream(seed, "deep search"),
            corpus: Corpus::new(seed),
            reported: Set::new(),
            work: Work::default(),
        }
    }

    pub fn work(&self) -> Work {
        self.work
    }

    /// Makes one run. Returns its failure, unless the search has reported one of that kind before.
    pub fn run_once(&mut self) -> Option<Finding> {
        let continues = self.corpus.len() >= STATES_MIN && happens(&mut self.rng, CERTAIN / 10 * 9);
        let seed = self.rng.random::<u32>().into();
        let mut swarm =
            if continues { self.corpus.choose().fork(seed) } else { new_swarm(seed, self.rules) };
        swarm.driver.progress.tolerated = self.tolerated();

        // An ending costs more than a few bursts, so most continued runs go without.
        let bursts = self.rng.random_range(if continues { 1..=4 } else { 4..=19 });
        let has_ending = !continues || happens(&mut self.rng, CERTAIN / 4);
        let ending = Ending::draw(&mut swarm);
        let turns_before = swarm.driver.world().turn();
        let (events_before, time_before) = swarm.driver.totals();
        let outcome = guarded(|| {
            if !continues {
                swarm.start_bank()?;
            }
            swarm.inject_bursts(bursts, &mut self.corpus)?;
            if has_ending { ending.check(&mut swarm.driver) } else { Ok(()) }
        });

        let (events, time) = swarm.driver.totals();
        self.work.runs += 1;
        self.work.steps += swarm.driver.world().turn() - turns_before;
        self.work.events += events - events_before;
        self.work.time.0 += time.0 - time_before.0;
        self.work.states = self.corpus.len();

        let wrong = outcome.err()?;
        let is_new = self.reported.insert((wrong.kind, swarm.driver.breach()));
        is_new.then(|| Finding {
            failure: Failure { seed: self.seed, ..swarm.failure(wrong, None) },
            steps: self.work.steps,
            ending,
            tolerated: swarm.driver.progress.tolerated.clone(),
        })
    }

    /// Returns the reported breaches that do not stall a bank by themselves. Later runs go past
    /// them, and find out what they lead to.
    fn tolerated(&self) -> Set<Breach> {
        let breaches = self.reported.iter().filter_map(|(_, breach)| *breach);
        breaches.filter(|breach| matches!(breach, Breach::UnprovedCommit(_))).collect()
    }
}

impl Finding {
    /// Shrinks the run as far as `executions` candidates allow.
    pub fn shrink(&self, executions: u32) -> Shrunk {
        let Self { failure, ending, tolerated, .. } = self;
        shrink_with_ending(failure, executions, tolerated, &|driver| ending.check(driver))
    }
}

/// Creates a small bank on a reliable network, so that the bursts decide what happens.
fn new_swarm(seed: u64, rules: Rules) -> Swarm {
    let draw_plan = |rng: &mut Rng| {
        let [delay_min, delay_max] =
            pick(rng, &[[10, 10], [10, 10], [10, 30], [1, 40]]).map(Span::ms);
        let mut plan = Plan::draw(rng);
        plan.config = Config {
            servers: pick(rng, &[3, 3, 4, 5, 5]),
            spares: pick(rng, &[0, 0, 1]),
            difficulty: pick(rng, &[0, 0, 3]),
            attempts_per_second: pick(rng, &[1_000, 100_000]),
            block_capacity: pick(rng, &[1, 3]),
            compact_after: pick(rng, &[2, 4, 64]),
            network: Settings { delay_min, delay_max, ..Settings::default() },
            ..Config::default()
        };
        plan
    };
    let swarm = Swarm::with_plan(seed, &Options { rules, digest: false, sought: None }, draw_plan);
    Swarm { liars: Liars::none(seed), ..swarm }
}

impl Swarm {
    /// Begins with an election. Some runs then get slow disks or load.
    fn start_bank(&mut self) -> Result<(), FailureReason> {
        self.nudge();
        self.driver.run_until(self.driver.now() + Span::ms(150))?;
        if happens(&mut self.rng, CERTAIN / 3) {
            self.plan.config.server_ids().for_each(|server| self.draw_disk_speed(server));
        }
        if happens(&mut self.rng, CERTAIN / 16) {
            self.act(Action::Load { rate: LoadRate::per_second(100) });
        }
        Ok(())
    }

    /// Returns a copy of this run that draws its further faults from another seed.
    fn fork(&self, seed: u64) -> Self {
        Self {
            driver: self.driver.fork(),
            rng: stream(seed, "swarm"),
            plan: self.plan.clone(),
            requests: self.requests,
            liars: self.liars.clone(),
            damage: self.damage.with_seed(seed),
            slow_disks: None,
            before: None,
            target: self.target,
        }
    }
}

fn pick<T: Copy>(rng: &mut Rng, choices: &[T]) -> T {
    *choices.choose(rng).expect("there are choices")
}
