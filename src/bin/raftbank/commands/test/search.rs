//! The search of `raftbank test`: calibrate, run seeds until one fails, confirm the failure with
//! new processes, and shrink it.
//!
//! A seed gives a *plan* of requests and faults. In *lockstep*, the tester supplies time and
//! randomness, so a plan should give the same output every time. Starting a process is slow, so
//! lockstep runs reuse the nodes' processes, and reset them with another `init`. A node that keeps
//! state across that would fail for the wrong reason. So a failure counts only once it is seen in
//! new ("fresh") processes.

#![expect(clippy::disallowed_types, reason = "time limits and progress use real time")]

use super::lockstep::Pool;
use super::program::Program;
use super::shrink_limit::ShrinkLimit;
use super::summary::{Found, Summary};
use super::{Error, real_time};
use crate::support::interrupt::Interrupt;
use crate::support::terminal::{Progress, errln};
use raftbank_tester::lockstep::{self, Difference, Transcript};
use raftbank_tester::{FaultKind, Plan, Property, Report, RunError, Settings};
use std::collections::BTreeMap;
use std::ffi::OsString;
use std::ops::Range;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::sync::mpsc;
use std::thread;
use std::time::{Duration, Instant};

/// The extent of a search.
pub(super) struct Scope {
    pub seeds: Range<u64>,
    /// No seed begins after this time.
    pub time_limit: Option<Duration>,
    pub jobs: usize,
    /// The user named no faults, so those apply that suit the cluster.
    pub has_default_faults: bool,
}

/// The result of one run: its report, and everything that the nodes wrote in lockstep.
type Run = Result<(Report, Transcript), RunError>;

pub(super) struct Tester<'a> {
    program: Program<'a>,
    summary: Summary,
    /// Whether the node keeps state across an `init`, so that each start needs a new process.
    needs_fresh: bool,
}

impl<'a> Tester<'a> {
    pub(super) fn new(
        command: &'a [OsString],
        logs_stderr: bool,
        interrupt: &'a Interrupt,
    ) -> Self {
        let program = Program { command, logs_stderr, interrupt: Some(interrupt) };
        Self { program, summary: Summary::default(), needs_fresh: false }
    }

    /// Runs one saved plan in new processes, without shrinking it.
    pub(super) fn replay(mut self, plan: &Plan) -> Result<Summary, Error> {
        let result = self.run_replay(plan);
        self.finish(result)
    }

    /// Runs seeds until a failure is confirmed, or the seeds or the time are used up.
    pub(super) fn search(mut self, settings: Settings, scope: &Scope) -> Result<Summary, Error> {
        let result = self.run_search(settings, scope);
        self.finish(result)
    }

    /// Returns the summary. After Ctrl-C it is no pass, and the abandoned run's error is dropped.
    fn finish(mut self, result: Result<(), Error>) -> Result<Summary, Error> {
        if !self.program.is_interrupted() {
            return result.map(|()| self.summary);
        }
        self.summary.doubt = Some("the test was interrupted, with no confirmed failure".into());
        Ok(self.summary)
    }

    fn run_replay(&mut self, plan: &Plan) -> Result<(), Error> {
        self.summary.is_lockstep = plan.is_lockstep();
        self.summary.election_timeout_ms = plan.election_timeout_ms();
        let began = Instant::now();
        let (report, transcript) = self.run_fresh(plan)?;
        self.summary.elapsed = began.elapsed();
        self.summary.add(plan, &report);
        if let Some(failure) = report.failure {
            let repeats = plan.is_lockstep() && self.repeats(plan, &transcript)?;
            let items_before = plan.items().len();
            let plan = plan.clone();
            self.summary.found = Some(Found { failure, plan, seed: None, items_before, repeats });
        }
        Ok(())
    }

    fn run_search(&mut self, mut settings: Settings, scope: &Scope) -> Result<(), Error> {
        self.summary.is_lockstep = settings.lockstep;
        self.summary.seeds = Some(scope.seeds.start..scope.seeds.start);
        self.calibrate(&mut settings, scope)?;
        self.summary.election_timeout_ms = settings.calm_plan().election_timeout_ms();
        self.summary.faults.clone_from(&settings.faults);

        // If new processes do not confirm a failure, the search goes on with the next seed.
        let began = Instant::now();
        let mut first = scope.seeds.start;
        while self.summary.found.is_none()
            && let Some((seed, run)) = self.run_seeds(&settings, scope, first, began)
        {
            self.conclude(&settings.plan(seed), Some(seed), run, self.needs_fresh)?;
            first = seed + 1;
        }

        // A pass means little if no fault took effect. Only a single node is excused, unless the
        // user asked for faults.
        let is_single_node = settings.node_count == Some(1);
        if !(is_single_node && scope.has_default_faults) {
            self.summary.require_effect(is_single_node);
        }
        Ok(())
    }

    /// Measures the election timeout, and detects whether the node saves to disk, is deterministic,
    /// and resets on `init`.
    fn calibrate(&mut self, settings: &mut Settings, scope: &Scope) -> Result<(), Error> {
        // The first run has no faults. In lockstep, a second one forces a change of leader.
        let plans = [Settings::calm_plan, Settings::failover_plan];
        for make_plan in &plans[..if settings.lockstep { 2 } else { 1 }] {
            let plan = make_plan(settings);
            let mut pool = Pool::new(self.program, false);
            let (report, transcript) = in_run(&plan, execute(&plan, self.program, &mut pool))?;
            // The same plan in the same processes must give the same output.
            let may_reuse = settings.lockstep && !self.needs_fresh && report.failure.is_none();
            let again = may_reuse.then(|| execute(&plan, self.program, &mut pool));
            // The limit of open files may leave no room for a second cluster beside this one.
            drop(pool);

            if report.failure.is_some() {
                return self.conclude(&plan, None, Ok((report, transcript)), true);
            }
            if settings.election_timeout_ms.is_none() {
                self.measure_election_timeout(settings, &report);
            }
            // A message that is not understood makes the logs that are inferred from messages
            // unreliable. Not every run has such a message, so all later runs are limited to
            // checking elections.
            if report.has_unknown_messages && !settings.elections_only {
                settings.elections_only = true;
                self.summary.elections_only.reason = report.elections_only;
            }
            // Only a node that saves its state can be expected to survive a crash.
            if report.has_saved
                && scope.has_default_faults
                && !settings.faults.contains(&FaultKind::Crash)
            {
                settings.faults.push(FaultKind::Crash);
            }
            if let Some(again) = again {
                let difference = again.map(|(_, again)| transcript.difference(&again));
                self.judge_reuse(&plan, &transcript, difference)?;
            }
        }
        Ok(())
    }

    /// Measures the election timeout in a run that cuts all links. The user may not have asked for
    /// that fault, so a failure of this run is not reported as one, and only rules out a pass.
    fn measure_election_timeout(&mut self, settings: &mut Settings, calm: &Report) {
        let plan = settings.probe_plan();
        let run = (plan.node_count() > 1).then(|| self.run_fresh(&plan));
        let (report, obstacle) = match &run {
            Some(Ok((report, _))) => {
                (report, report.failure.as_ref().map(|failure| failure.text.clone()))
            }
            Some(Err(error)) => (calm, Some(error.to_string())),
            None => (calm, None),
        };
        if let Some(obstacle) = obstacle
            && !self.program.is_interrupted()
        {
            let run = "the run that measures the election timeout";
            self.summary.doubt = Some(format!("{run} failed"));
            self.summary.notices.push(format!("In {run}: {obstacle}"));
        }
        self.summary.is_timeout_assumed = report.election_timeout_ms.is_none();
        settings.measure_election_timeout(report);
    }

    /// Judges the `difference` between a run in new processes and the same run in reused ones.
    /// `difference` is `Err` if the run in reused processes ended in an error. Unless the two are
    /// equal, no process is reused again. Returns whether runs repeat.
    fn judge_reuse(
        &mut self,
        plan: &Plan,
        fresh: &Transcript,
        difference: Result<Option<Difference>, RunError>,
    ) -> Result<bool, Error> {
        let difference = match difference {
            Ok(None) => return Ok(true),
            Ok(Some(difference)) => format!(" {difference}"),
            Err(_) => String::new(),
        };
        self.needs_fresh = true;

        // If two runs in new processes agree, the difference came from state that the node kept.
        let repeats = self.repeats(plan, fresh)?;
        if repeats {
            self.summary.notices.push(format!(
                "The node does not forget everything when it gets another init, so it needs a new \
                 process for each restart, which is slow.{difference}"
            ));
        }
        Ok(repeats)
    }

    /// Runs a plan again in new processes, and returns whether the nodes write the same. If not, it
    /// adds a notice, once.
    fn repeats(&mut self, plan: &Plan, transcript: &Transcript) -> Result<bool, Error> {
        const START: &str = "Runs do not repeat, so a failure is not shrunk.";
        let again = self.run_fresh(plan);
        // Ctrl-C leaves the question open, but must not lose the failure.
        if self.program.is_interrupted() {
            return Ok(false);
        }
        let Some(difference) = transcript.difference(&again?.1) else {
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
        // The workers share a counter of seeds. One that fails lowers `end`, so that no higher seed
        // begins, while the lower ones still finish.
        let next = AtomicU64::new(first);
        let end = AtomicU64::new(scope.seeds.end);
        let program = self.program;
        let is_fresh = self.needs_fresh;
        let take_seed = || {
            let has_time = scope.time_limit.is_none_or(|limit| began.elapsed() < limit);
            let step = |seed| (has_time && seed < end.load(Relaxed)).then(|| seed + 1);
            next.try_update(Relaxed, Relaxed, step).ok()
        };
        let (sender, results) = mpsc::sync_channel(scope.jobs);
        let work = |sender: mpsc::SyncSender<_>| {
            let mut pool = Pool::new(program, is_fresh);
            while let Some(seed) = take_seed()
                && !program.is_interrupted()
            {
                let plan = settings.plan(seed);
                let mut run = execute(&plan, program, &mut pool);
                // A run that passed gives up its transcript, which is large and is not compared.
                match &mut run {
                    Ok((report, transcript)) if report.failure.is_none() => {
                        *transcript = Transcript::default()
                    }
                    Err(_) if program.is_interrupted() => break,
                    _ => _ = end.fetch_min(seed, Relaxed),
                }
                let _ = sender.send((seed, plan, run));
            }
        };
        thread::scope(|threads| {
            for sender in vec![sender; scope.jobs] {
                threads.spawn(|| work(sender));
            }

            // Results arrive in any order, and are counted in the order of their seeds: `due` is
            // the next one to count, and later ones wait.
            let mut progress = Progress::start("searching");
            let mut waiting = BTreeMap::new();
            let mut due = first;
            let mut failed = None;
            for (seed, plan, run) in results {
                waiting.insert(seed, (plan, run));
                while failed.is_none()
                    && let Some((plan, run)) = waiting.remove(&due)
                {
                    match run {
                        Ok((report, _)) if report.failure.is_none() => {
                            self.summary.add(&plan, &report)
                        }
                        run => failed = Some((due, run)),
                    }
                    due += 1;
                }
                let of_time = |limit| began.elapsed().div_duration_f64(limit);
                let Range { start, end } = scope.seeds;
                let of_seeds = (due - start) as f64 / (end - start) as f64;
                let done = of_seeds.max(scope.time_limit.map_or(0.0, of_time));
                if done < 1.0 && failed.is_none() {
                    progress.update(done);
                }
            }
            self.summary.seeds = Some(scope.seeds.start..due);
            self.summary.elapsed = began.elapsed();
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
        // A run in reused processes is made again. In real time, the processes are always new.
        let (reused, (report, transcript)) = if was_fresh || !plan.is_lockstep() {
            (None, in_run(plan, run)?)
        } else {
            let fresh = self.run_fresh(plan).inspect_err(|_| {
                // After Ctrl-C the summary is printed, and should name this seed.
                let notice = format!("A failure in {} had yet to be confirmed.", plan.name());
                self.summary.notices.push(notice);
            });
            (Some(run), fresh?)
        };
        self.summary.add(plan, &report);

        // Only a run that repeats can be shrunk.
        let hangs = |report: &Report| report.broken_at_ms(Property::NoHang).is_some();
        let is_hang = hangs(&report);
        // A hang that does not recur was caused by this computer, not by state that the node kept.
        let reused = reused.filter(|run| !run.as_ref().is_ok_and(|(report, _)| hangs(report)));
        let repeats = match reused.map(|run| run.map(|(_, old)| old.difference(&transcript))) {
            Some(difference) => self.judge_reuse(plan, &transcript, difference)?,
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

    /// Removes items from the plan for as long as the same property is violated.
    fn shrink(&mut self, found: &mut Found) -> Result<(), Error> {
        errln!("{} fails; shrinking its {} items", found.plan.name(), found.items_before);
        let property = found.failure.property;
        let mut limit = ShrinkLimit::new(self.needs_fresh);
        let mut pool = Pool::new(self.program, self.needs_fresh);
        let plan = raftbank_tester::shrink(&found.plan, found.failure.at_ms, |plan| {
            if self.program.is_interrupted() || !limit.begin_attempt() {
                return None;
            }
            let (report, _) = execute(plan, self.program, &mut pool).ok()?;
            if report.broken_at_ms(Property::NoHang).is_some() {
                limit.count_hang();
            }
            report.broken_at_ms(property)
        });
        // The limit of open files may leave no room for a second cluster beside this one.
        drop(pool);
        if let Some(attempts) = limit.stopped_after() {
            self.summary.notices.push(format!(
                "Shrinking stopped after {attempts} attempts, so a shorter plan may fail too."
            ));
        } else if self.program.is_interrupted() {
            let notice = "Shrinking was interrupted, so a shorter plan may fail too.";
            self.summary.notices.push(notice.to_owned());
        }

        // The attempts may have reused processes, so the result is confirmed in new ones. That one
        // run is made even after Ctrl-C, which would otherwise lose all that shrinking has gained.
        let program = Program { interrupt: None, ..self.program };
        let (report, _) = in_run(&plan, execute(&plan, program, &mut Pool::new(program, true)))?;
        match report.failure.filter(|failure| failure.property == property) {
            Some(failure) => {
                found.failure = failure;
                found.plan = plan;
            }
            None => {
                let notice =
                    "The shrunk plan does not fail in new processes, so this is the whole plan.";
                self.summary.notices.push(notice.to_owned());
            }
        }
        Ok(())
    }

    fn run_fresh(&self, plan: &Plan) -> Result<(Report, Transcript), Error> {
        in_run(plan, execute(plan, self.program, &mut Pool::new(self.program, true)))
    }
}

/// Runs a plan once. A lockstep run that stops early may leave a node in the middle of a step, so
/// its processes are not reused.
fn execute(plan: &Plan, program: Program, pool: &mut Pool) -> Run {
    if !plan.is_lockstep() {
        let report = real_time::run(plan, program).map_err(|error| program.explain(error))?;
        return Ok((report, Transcript::default()));
    }
    let run = lockstep::run(plan, pool).map_err(|error| program.explain(error));
    if !run.as_ref().is_ok_and(|(report, _)| report.is_complete) {
        pool.clear();
    }
    run
}

/// Adds the name of the plan to a run's error.
fn in_run(plan: &Plan, run: Run) -> Result<(Report, Transcript), Error> {
    run.map_err(|cause| Error::Run { run: plan.name().to_owned(), cause })
}
