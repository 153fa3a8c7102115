//! The search: calibrate, run seeds until one fails, confirm the failure with new processes, and shrink it.

#![expect(clippy::disallowed_types, reason = "time limits and progress use real time")]

use super::lockstep::Pool;
use super::{Error, real_time};
use crate::support::terminal::{Progress, errln};
use raftbank_tester::lockstep::{self, Difference, Transcript};
use raftbank_tester::{Coverage, Failure, FaultKind, Plan, Property, Report, RunError, Settings};
use std::collections::{BTreeMap, BTreeSet};
use std::ffi::OsString;
use std::ops::Range;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::sync::mpsc;
use std::thread;
use std::time::{Duration, Instant};

const SHRINK_TIMEOUT: Duration = Duration::from_secs(30);

pub struct Scope {
    pub seeds: Range<u64>,
    /// No seed begins after this time.
    pub time_limit: Option<Duration>,
    pub jobs: usize,
    pub crashes_if_saved: bool,
}

#[derive(Default)]
pub struct Summary {
    pub found: Option<Found>,
    /// The reason why there is no verdict, if no failure was found.
    pub doubt: Option<String>,
    pub notices: Vec<String>,
    pub is_lockstep: bool,
    pub election_timeout_ms: u64,
    /// `None` for a replay.
    pub seeds: Option<Range<u64>>,
    pub faults: Vec<FaultKind>,
    pub checked: BTreeSet<Property>,
    /// The number of runs checked by the nodes' own log lines. `answers_only` counts those checked
    /// by their answers alone, and holds the first reason.
    pub printed: usize,
    pub answers_only: Option<(usize, String)>,
    pub runs: usize,
    pub steps: u64,
    pub requests: usize,
    pub successes: usize,
    /// Time spent on the seeds, without calibrating and shrinking.
    pub elapsed: Duration,
}

pub struct Found {
    pub failure: Failure,
    pub plan: Plan,
    pub seed: Option<u64>,
    pub items_before: usize,
    /// The plan gave the same output twice.
    pub repeats: bool,
}

type Run = Result<(Report, Transcript), RunError>;

pub struct Tester<'a> {
    command: &'a [OsString],
    summary: Summary,
    /// Whether the node keeps state across an `init`, so that each start needs a new process.
    needs_fresh: bool,
}

impl<'a> Tester<'a> {
    pub fn new(command: &'a [OsString]) -> Self {
        Self { command, summary: Summary::default(), needs_fresh: false }
    }

    pub fn replay(mut self, plan: &Plan) -> Result<Summary, Error> {
        self.summary.is_lockstep = plan.is_lockstep();
        self.summary.election_timeout_ms = plan.election_timeout_ms();
        let began = Instant::now();
        let (report, transcript) = self.run_fresh(plan)?;
        self.summary.elapsed = began.elapsed();
        self.summary.add(plan, &report);
        if let Some(failure) = report.failure {
            let repeats = plan.is_lockstep() && self.repeats(plan, &transcript)?;
            let (plan, items_before) = (plan.clone(), plan.items().len());
            self.summary.found = Some(Found { failure, plan, seed: None, items_before, repeats });
        }
        Ok(self.summary)
    }

    pub fn search(mut self, mut settings: Settings, scope: &Scope) -> Result<Summary, Error> {
        self.summary.is_lockstep = settings.lockstep;
        self.summary.seeds = Some(scope.seeds.start..scope.seeds.start);
        self.calibrate(&mut settings, scope)?;
        self.summary.election_timeout_ms = settings.calm_plan().election_timeout_ms();
        self.summary.faults.clone_from(&settings.faults);
        let (mut first, began) = (scope.seeds.start, Instant::now());
        while self.summary.found.is_none()
            && let Some((seed, run)) = self.run_seeds(&settings, scope, first, began)
        {
            self.conclude(&settings.plan(seed), Some(seed), run, self.needs_fresh)?;
            first = seed + 1;
        }
        Ok(self.summary)
    }

    /// Measures the election timeout, and detects whether the node saves to disk, is deterministic,
    /// and resets on `init`.
    fn calibrate(&mut self, settings: &mut Settings, scope: &Scope) -> Result<(), Error> {
        let is_measured = settings.election_timeout_ms.is_none();
        let mut pool = Pool::new(self.command, false);
        let plans = [Settings::calm_plan, Settings::failover_plan];
        for make_plan in &plans[..if settings.lockstep { 2 } else { 1 }] {
            let plan = make_plan(settings);
            pool.clear();
            let (report, transcript) = in_run(&plan, execute(&plan, self.command, &mut pool))?;
            if report.failure.is_some() {
                return self.conclude(&plan, None, Ok((report, transcript)), true);
            }
            if is_measured {
                settings.measure_election_timeout(&report);
            }
            if let Coverage::AnswersOnly(reason) = report.coverage
                && report.has_unknown_messages
            {
                settings.answers_only = true;
                self.summary.answers_only.get_or_insert((0, reason));
            }
            if report.has_saved
                && scope.crashes_if_saved
                && !settings.faults.contains(&FaultKind::Crash)
            {
                settings.faults.push(FaultKind::Crash);
            }
            if settings.lockstep && !self.needs_fresh {
                let again = execute(&plan, self.command, &mut pool).ok();
                let difference = again.map(|(_, again)| transcript.difference(&again));
                if difference.as_ref().is_none_or(Option::is_some) {
                    self.explain_difference(&plan, &transcript, difference.flatten())?;
                }
            }
        }
        Ok(())
    }

    /// Handles a run that differed between reused and new processes. Returns whether new processes
    /// are deterministic.
    fn explain_difference(
        &mut self,
        plan: &Plan,
        fresh: &Transcript,
        difference: Option<Difference>,
    ) -> Result<bool, Error> {
        self.needs_fresh = true;
        let repeats = self.repeats(plan, fresh)?;
        if repeats {
            let difference = difference.map(|it| format!(" {it}")).unwrap_or_default();
            self.summary.notices.push(format!(
                "The node does not forget everything when it gets another init, so it needs a new \
                 process for each restart, which is slow.{difference}"
            ));
        }
        Ok(repeats)
    }

    fn repeats(&mut self, plan: &Plan, transcript: &Transcript) -> Result<bool, Error> {
        const START: &str = "Runs do not repeat, so a failure is not shrunk.";
        let Some(difference) = transcript.difference(&self.run_fresh(plan)?.1) else {
            return Ok(true);
        };
        if !self.summary.notices.iter().any(|notice| notice.starts_with(START)) {
            let advice = "Take time from \"now\", and randomness from \"seed\".";
            self.summary.notices.push(format!("{START} {advice} {difference}"));
        }
        Ok(false)
    }

    /// Returns the lowest seed that does not pass, so the result does not depend on the number of jobs.
    fn run_seeds(
        &mut self,
        settings: &Settings,
        scope: &Scope,
        first: u64,
        began: Instant,
    ) -> Option<(u64, Run)> {
        let (next, end) = (AtomicU64::new(first), AtomicU64::new(scope.seeds.end));
        let (command, is_fresh) = (self.command, self.needs_fresh);
        let take_seed = || {
            let has_time = scope.time_limit.is_none_or(|limit| began.elapsed() < limit);
            let step = |seed| (has_time && seed < end.load(Relaxed)).then(|| seed + 1);
            next.fetch_update(Relaxed, Relaxed, step).ok()
        };
        let (sender, results) = mpsc::sync_channel(scope.jobs);
        let work = |sender: mpsc::SyncSender<_>| {
            let mut pool = Pool::new(command, is_fresh);
            while let Some(seed) = take_seed() {
                let plan = settings.plan(seed);
                let mut run = execute(&plan, command, &mut pool);
                match &mut run {
                    Ok((report, transcript)) if report.failure.is_none() => {
                        *transcript = Transcript::default()
                    }
                    _ => _ = end.fetch_min(seed, Relaxed),
                }
                let _ = sender.send((seed, plan, run));
            }
        };
        thread::scope(|threads| {
            for sender in vec![sender; scope.jobs] {
                threads.spawn(|| work(sender));
            }
            let (mut progress, mut waiting) = (Progress::start("searching"), BTreeMap::new());
            let (mut due, mut failed) = (first, None);
            for (seed, plan, run) in results {
                waiting.insert(seed, (plan, run));
                while let Some((plan, run)) = waiting.remove(&due).filter(|_| failed.is_none()) {
                    match run {
                        Ok((report, _)) if report.failure.is_none() => {
                            self.summary.add(&plan, &report)
                        }
                        run => failed = Some((due, run)),
                    }
                    due += 1;
                }
                let of_time =
                    scope.time_limit.map_or(0.0, |it| began.elapsed().div_duration_f64(it));
                let of_seeds =
                    (due - scope.seeds.start) as f64 / (scope.seeds.end - scope.seeds.start) as f64;
                let done = of_seeds.max(of_time);
                if done < 1.0 && failed.is_none() {
                    progress.update(done);
                }
            }
            (self.summary.seeds, self.summary.elapsed) =
                (Some(scope.seeds.start..due), began.elapsed());
            failed
        })
    }

    /// Confirms and shrinks a run that did not pass. Only results from new processes count.
    fn conclude(
        &mut self,
        plan: &Plan,
        seed: Option<u64>,
        run: Run,
        was_fresh: bool,
    ) -> Result<(), Error> {
        let is_final = was_fresh || !plan.is_lockstep();
        let (earlier, (report, transcript)) = match is_final {
            true => (None, in_run(plan, run)?),
            false => (Some(run), self.run_fresh(plan)?),
        };
        self.summary.add(plan, &report);
        let hangs = |report: &Report| report.broken_at_ms(Property::NoHang).is_some();
        let is_hang = hangs(&report);
        // A hang that does not recur was caused by this computer, not by state that the node kept.
        let earlier = earlier.filter(|run| !run.as_ref().is_ok_and(|(report, _)| hangs(report)));
        let repeats = match earlier.map(|run| run.ok().map(|(_, it)| it.difference(&transcript))) {
            Some(Some(None)) => true,
            Some(difference) => self.explain_difference(plan, &transcript, difference.flatten())?,
            // Waiting for a hang once more would tell nothing new.
            None => plan.is_lockstep() && (is_hang || self.repeats(plan, &transcript)?),
        };
        let Some(failure) = report.failure else {
            // New processes that pass twice in the same way outweigh the old ones.
            if !repeats {
                let doubt = format!("{} failed, but not again in new processes", plan.name());
                self.summary.doubt.get_or_insert(doubt);
            }
            return Ok(());
        };
        let mut found =
            Found { failure, plan: plan.clone(), seed, items_before: plan.items().len(), repeats };
        if repeats && !is_hang && found.items_before > 0 {
            self.shrink(&mut found)?;
        }
        self.summary.found = Some(found);
        Ok(())
    }

    fn shrink(&mut self, found: &mut Found) -> Result<(), Error> {
        errln!("{} fails; shrinking its {} items", found.plan.name(), found.items_before);
        let (property, began) = (found.failure.property, Instant::now());
        let mut pool = Pool::new(self.command, self.needs_fresh);
        let plan = raftbank_tester::shrink(&found.plan, found.failure.at_ms, |plan| {
            let run =
                (began.elapsed() < SHRINK_TIMEOUT).then(|| execute(plan, self.command, &mut pool));
            run?.ok()?.0.broken_at_ms(property)
        });
        match self.run_fresh(&plan)?.0.failure.filter(|it| it.property == property) {
            Some(failure) => (found.failure, found.plan) = (failure, plan),
            None => self.summary.notices.push(
                "The shrunk plan does not fail in new processes, so this is the whole plan."
                    .to_owned(),
            ),
        }
        Ok(())
    }

    fn run_fresh(&self, plan: &Plan) -> Result<(Report, Transcript), Error> {
        in_run(plan, execute(plan, self.command, &mut Pool::new(self.command, true)))
    }
}

fn execute(plan: &Plan, command: &[OsString], pool: &mut Pool) -> Run {
    if !plan.is_lockstep() {
        return Ok((real_time::run(plan, command)?, Transcript::default()));
    }
    let run = lockstep::run(plan, pool);
    if !run.as_ref().is_ok_and(|(report, _)| report.is_complete) {
        pool.clear();
    }
    run
}

fn in_run(plan: &Plan, run: Run) -> Result<(Report, Transcript), Error> {
    run.map_err(|cause| Error::Run { run: plan.name().to_owned(), cause })
}

impl Summary {
    fn add(&mut self, plan: &Plan, report: &Report) {
        self.runs += 1;
        self.steps += report.steps;
        self.requests += report.requests;
        self.successes += report.successes;
        self.checked.extend(&report.checked);
        self.printed += usize::from(report.coverage == Coverage::Printed);
        if let Coverage::AnswersOnly(reason) = &report.coverage {
            self.answers_only.get_or_insert_with(|| (0, reason.clone())).0 += 1;
        }
        if let Some(doubt) = &report.doubt {
            self.doubt.get_or_insert_with(|| format!("in {}, {doubt}", plan.name()));
        }
    }
}
