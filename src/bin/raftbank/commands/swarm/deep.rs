//! `raftbank swarm --deep`: makes one [`DeepSearch`] from each seed.

use super::workers::Workers;
use super::{Arguments, PROGRESS_EVERY};
use crate::support::findings::{Found, Totals};
use crate::support::interrupt::{Interrupt, PARTIAL};
use crate::support::terminal::{errln, outln};
use raftbank::sim::swarm::deep::{DeepSearch, Finding, Work};
use serde_json::json;
use std::time::Instant;

/// A message from the thread of a search.
enum Report {
    Found(Finding),
    Progress { seed: u64, work: Work },
    Ended { seed: u64, work: Work, has_failed: bool },
}

/// Searches for `budget` steps from each seed, and prints the results. Returns true if nothing was
/// found. A search can take hours, so Ctrl-C, `--first` and `--minutes` also end those in progress.
pub(super) fn search(arguments: &Arguments, budget: u64, interrupt: &Interrupt) -> bool {
    let workers = Workers::new(arguments, interrupt);
    let search_from = |seed, report: &dyn Fn(Report)| {
        let mut search = DeepSearch::new(seed, arguments.rules());
        let mut has_failed = false;
        let mut progress_at = Instant::now();
        while search.work().steps < budget && !workers.must_stop() {
            if let Some(finding) = search.run_once() {
                has_failed = true;
                report(Report::Found(finding));
                if arguments.first {
                    workers.stop();
                }
            }
            if progress_at.elapsed() >= PROGRESS_EVERY {
                progress_at = Instant::now();
                report(Report::Progress { seed, work: search.work() });
            }
        }
        report(Report::Ended { seed, work: search.work(), has_failed });
    };

    let mut totals = Totals::default();
    workers.run(search_from, |report| match report {
        Report::Found(finding) => arguments.print(&Found::Deep(finding), interrupt),
        Report::Progress { seed, work } => errln!("seed {seed}: {} of {budget} steps", work.steps),
        Report::Ended { seed, work, has_failed } => {
            totals.passed += u64::from(!has_failed);
            totals.failed += u64::from(has_failed);
            totals.events += work.events;
            totals.virtual_us += work.time.0;
            print_work(seed, work, has_failed, arguments.json);
        }
    });
    totals.print(arguments.json, interrupt.has_come());
    if interrupt.has_come() && !arguments.json {
        outln!("{PARTIAL} It covers the steps that are listed above.");
    }
    totals.failed == 0
}

fn print_work(seed: u64, work: Work, has_failed: bool, as_json: bool) {
    let Work { runs, steps, events, time, states, .. } = work;
    if as_json {
        let line = json!({
            "seed": seed, "passed": !has_failed, "runs": runs, "steps": steps, "states": states,
            "events": events, "virtual_us": time.0,
        });
        outln!("{line}");
    } else {
        outln!("seed {seed}: {steps} steps in {runs} runs reached {states} kinds of state");
    }
}
