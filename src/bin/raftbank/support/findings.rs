//! Reports the results of swarm runs as text or JSON, and saves failing runs.
//!
//! The swarm makes one random run with faults for each seed. A run that fails is shrunk: actions
//! are removed for as long as it still fails.

use crate::support::interrupt::Interrupt;
use crate::support::seed_thread::{unless_interrupted, with_seed};
use crate::support::terminal::{errln, outln};
use raftbank::base::{Revision, Rule};
use raftbank::scenario::to_text;
use raftbank::sim::run::OPEN_END;
use raftbank::sim::shrink::{Shrunk, shrink};
use raftbank::sim::swarm::deep::Finding;
use raftbank::sim::swarm::{Failure, FailureKind, Report, Situation};
use serde_json::json;
use std::collections::BTreeMap;
use std::fs;
use std::panic::{self, AssertUnwindSafe};
use std::path::{Path, PathBuf};

/// The result of one seed.
#[derive(Clone)]
pub(crate) enum Outcome {
    Passed(Report),
    /// An invariant was violated, or an assertion in the engine failed.
    Failed(Failure),
}

impl Outcome {
    pub(crate) fn failed(&self) -> bool {
        !matches!(self, Self::Passed(_))
    }

    pub(crate) fn events(&self) -> u64 {
        match self {
            Self::Passed(report) => report.events,
            Self::Failed(failure) => failure.events,
        }
    }
}

/// Totals over all seeds. The totals of several ranges can be added.
#[derive(Default)]
pub(crate) struct Totals {
    pub passed: u64,
    pub failed: u64,
    pub events: u64,
    pub virtual_us: u64,
}

impl Totals {
    /// Adds a seed.
    pub(crate) fn add(&mut self, outcome: &Outcome) {
        self.events += outcome.events();
        match outcome {
            Outcome::Passed(report) => {
                self.passed += 1;
                self.virtual_us += report.time.0;
            }
            Outcome::Failed(failure) => {
                self.failed += 1;
                self.virtual_us += failure.run.until.0;
            }
        }
    }

    /// Prints the totals.
    pub(crate) fn print(&self, as_json: bool, is_interrupted: bool) {
        let Self { passed, failed, events, virtual_us } = self;
        if as_json {
            let mut line = json!({
                "summary": true, "passed": passed, "failed": failed, "events": events,
                "virtual_us": virtual_us,
            });
            if is_interrupted {
                line["interrupted"] = true.into();
            }
            outln!("{line}");
        } else {
            outln!("{events} events checked in {} s of virtual time", virtual_us / 1_000_000);
            outln!("{passed} passed, {failed} failed");
        }
    }
}

/// The number of seeds that have reached each situation.
#[derive(Default)]
pub(crate) struct SituationCounts {
    seeds: BTreeMap<Situation, u64>,
}

impl SituationCounts {
    /// Adds the situations of one seed.
    pub(crate) fn add(&mut self, reached: &[Situation]) {
        for situation in reached {
            *self.seeds.entry(*situation).or_default() += 1;
        }
    }

    /// Prints a line for each situation, even if no seed has reached it.
    pub(crate) fn print(&self, as_json: bool) {
        if !as_json {
            outln!("{:>8}  situation", "seeds");
        }
        for situation in Situation::ALL {
            let seeds = self.seeds.get(situation).copied().unwrap_or(0);
            let description = situation.description();
            if as_json {
                let name = format!("{situation:?}");
                let line = json!({ "situation": name, "description": description, "seeds": seeds });
                outln!("{line}");
            } else {
                outln!("{seeds:>8}  {description}");
            }
        }
    }
}

/// A failing run, and the kind of search that found it.
#[derive(Clone)]
pub(crate) enum Found {
    Swarm(Failure),
    Deep(Finding),
}

impl Found {
    fn failure(&self) -> &Failure {
        match self {
            Self::Swarm(failure) => failure,
            Self::Deep(finding) => &finding.failure,
        }
    }

    /// Returns the steps that a deep search needed.
    fn deep_steps(&self) -> Option<u64> {
        match self {
            Self::Swarm(_) => None,
            Self::Deep(finding) => Some(finding.steps),
        }
    }

    /// Shrinks the run with at most `executions` replays. Returns nothing after Ctrl-C.
    pub(crate) fn shrink(&self, executions: u32, interrupt: &Interrupt) -> Option<Shrunk> {
        let found = self.clone();
        unless_interrupted(self.failure().seed, interrupt, move || match found {
            Self::Swarm(failure) => shrink(&failure, executions),
            Self::Deep(finding) => finding.shrink(executions),
        })
    }

    /// Prints the failure, and shrinks and saves its run. The files go into the folder `out`.
    pub(crate) fn print(&self, as_json: bool, out: &Path, executions: u32, interrupt: &Interrupt) {
        // Shrinking can take minutes, so a reader learns of the failure before it.
        let failure = self.failure();
        if !as_json {
            outln!("seed {} failed: {}", failure.seed, failure.wrong);
        }
        let shrunk = self.shrink(executions, interrupt);
        let file = with_seed(failure.seed, || save(out, self, shrunk.as_ref()));
        if as_json {
            return outln!("{}", failed(self, shrunk.as_ref(), file.as_deref()));
        }
        let from = failure.run.actions.len();
        match shrunk {
            Some(Shrunk { run, events, .. }) => {
                outln!("  shrunk from {from} actions to {}, {events} events", run.actions.len());
            }
            None => outln!("  not shrunk: {from} actions, {} events", failure.events),
        }
        file.iter().for_each(|file| outln!("  the run: {}", file.display()));
        self.print_reproduction();
    }

    /// Prints the command that reproduces the failure.
    fn print_reproduction(&self) {
        let seed = self.failure().seed;
        let rules = self.failure().run.config.rules;
        let deep = self.deep_steps().map_or(String::new(), |steps| format!(" --deep {steps}"));
        let signs = if rules.is_on(Rule::Signatures) { " --signatures" } else { "" };
        let off: String = rules.off().map(|rule| format!(" --rule-off {rule}")).collect();
        let is_current = rules.revision == Revision::CURRENT;
        let older =
            if is_current { String::new() } else { format!(" --revision {}", rules.revision) };
        let end = seed.saturating_add(1);
        outln!("  again: raftbank swarm --seeds {seed}..{end}{deep}{signs}{off}{older}");
    }
}

/// Returns the JSON line of a seed that passed.
pub(crate) fn passed(report: &Report) -> serde_json::Value {
    let mut line = json!({
        "seed": report.seed, "passed": true, "servers": report.servers,
        "events": report.events, "virtual_us": report.time.0,
        "height": report.height.0, "requests": report.requests,
    });
    if let Some(digest) = report.digest {
        line["digest"] = digest.to_string().into();
    }
    line
}

fn failed(found: &Found, shrunk: Option<&Shrunk>, file: Option<&Path>) -> serde_json::Value {
    let failure = found.failure();
    let actions = failure.run.actions.len();
    let mut line = json!({
        "seed": failure.seed, "passed": false, "property": failure.wrong.kind.name(),
        "why": failure.wrong.why, "events": failure.events, "virtual_us": failure.run.until.0,
        "actions": actions,
        "shrunk_actions": shrunk.map_or(actions, |shrunk| shrunk.run.actions.len()),
        "shrunk_events": shrunk.map_or(failure.events, |shrunk| shrunk.events),
        "run": file,
    });
    if let Some(steps) = found.deep_steps() {
        line["steps"] = steps.into();
    }
    if shrunk.is_none() {
        line["interrupted"] = true.into();
    }
    line
}

/// Saves a failing run and, if it was shrunk, that form as a run and as scenario text. Returns the
/// path of the shorter run, which the page and `raftbank run` open.
fn save(folder: &Path, found: &Found, shrunk: Option<&Shrunk>) -> Option<PathBuf> {
    // One deep search can have several findings.
    let failure = found.failure();
    let deep = found.deep_steps().map_or(String::new(), |steps| format!("-deep-{steps}"));
    let name = |ending: &str| folder.join(format!("seed-{}{deep}{ending}", failure.seed));
    let file = name(if shrunk.is_some() { ".min.json" } else { ".json" });
    let written = fs::create_dir_all(folder).and_then(|()| {
        fs::write(name(".json"), failure.run.to_json())?;
        let Some(shrunk) = shrunk else { return Ok(()) };
        fs::write(name(".txt"), scenario_text(shrunk))?;
        fs::write(&file, shrunk.run.to_json())
    });
    match written {
        Ok(()) => Some(file),
        Err(error) => {
            errln!("The run could not be written to {}: {error}", file.display());
            None
        }
    }
}

/// Converts a run to scenario text. If the run trips an assertion, the text stops one step earlier,
/// because replaying that step would panic again.
fn scenario_text(shrunk: &Shrunk) -> String {
    let mut run = shrunk.run.clone();
    let claim = shrunk.wrong.to_string();
    if shrunk.wrong.kind == FailureKind::Assertion {
        run.steps = run.steps.saturating_sub(1);
        run.until = OPEN_END;
    }
    match panic::catch_unwind(AssertUnwindSafe(|| to_text(&run, &claim))) {
        Ok(Ok(text)) => text,
        Ok(Err(why)) => format!("# {claim}\n# {why}\n"),
        Err(_) => format!("# {claim}\n# To replay it breaks the assertion again.\n"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftbank::base::Rules;
    use raftbank::scenario::{Scenario, play_exactly};
    use raftbank::sim::swarm::{FailureReason, sample};

    fn shrunk(kind: FailureKind) -> Shrunk {
        let run = sample(3, Rules::ALL_ON);
        let wrong = FailureReason { kind, why: "this must not be".to_owned() };
        Shrunk { run, wrong, events: 0, executions: 0 }
    }

    /// The last step would break the assertion.
    #[test]
    fn scenario_text_stops_before_a_failed_assertion() {
        for (kind, missing) in [(FailureKind::Stuck, 0), (FailureKind::Assertion, 1)] {
            let shrunk = shrunk(kind);
            let scenario = Scenario::parse(&scenario_text(&shrunk)).expect("it is a scenario");
            assert!(scenario.claim.ends_with("this must not be"), "{}", scenario.claim);
            let (_, simulation) = play_exactly(&scenario).expect("it plays");
            assert_eq!(simulation.world().steps() + missing, shrunk.run.steps);
        }
    }
}
