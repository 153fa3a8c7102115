//! The parts of the log viewer's sidebar about the *tester*, the test framework whose output is in
//! the log: its verdict, and the failures that it reports (its *findings*).

use super::{NEXT_STEP, Sidebar, Tester, cite, proof};
use raftbank_logs::{Analysis, Log, Outcome, Test, TesterFinding, TesterFindingKind};
use raftbank_text::count;

const TESTER_LINES_MAX: usize = 4;

/// Maximum number of findings shown, besides the first one about safety.
const FINDINGS_MAX: usize = 3;

/// Returns the tester's findings to show with a run (the events of one cluster). The run that opens
/// first has those of all tests, because a test without events has no run of its own.
pub(super) fn findings(analysis: &Analysis, run: Option<usize>) -> Vec<&TesterFinding> {
    let test = run.and_then(|run| analysis.report.log.runs()[run].test);
    let is_main = run == analysis.main_run();
    let mut all =
        analysis.tester_findings.iter().filter(|finding| is_main || Some(finding.test) == test);
    let mut shown: Vec<_> = all.by_ref().take(FINDINGS_MAX).collect();
    let is_safety = |finding: &&TesterFinding| finding.kind == TesterFindingKind::Safety;
    if !shown.iter().any(is_safety) {
        shown.extend(all.find(is_safety));
    }
    shown
}

impl Sidebar {
    /// Adds the tester's findings. The first one becomes the headline. If a violation already is
    /// the headline, the finding goes into the tester's box above it.
    pub(super) fn add_tester_findings(
        &mut self,
        analysis: &Analysis,
        findings: &[&TesterFinding],
        has_violation: bool,
    ) {
        let log = &analysis.report.log;
        if let [first, others @ ..] = findings {
            self.tester = verdict(log, Some(first.test)).map(|tester| Tester {
                verdict: if has_violation { first.text.clone() } else { tester.verdict },
                has_failed: true,
                lines: first.lines.iter().map(|line| cite::line(log, *line)).collect(),
            });
            if !has_violation {
                self.headline.clone_from(&first.text);
                self.add(NEXT_STEP, first.next_step.clone(), Vec::new());
                if findings.iter().any(|finding| finding.kind == TesterFindingKind::Safety) {
                    let label = "The tester found a violation".to_owned();
                    self.outcome = Some((Outcome::Broken, label));
                }
            }
            for other in others {
                self.add("Also reported", Some(other.text.clone()), proof(log, &other.lines));
            }
        }
        if self.run == analysis.main_run() {
            self.add("Record the test", analysis.recording_advice.clone(), Vec::new());
        }
    }
}

/// Returns the verdict of the first failed test, preferring the displayed run's own test.
pub(super) fn verdict(log: &Log, own: Option<usize>) -> Option<Tester> {
    let has_failed = |test: &&Test| test.passed == Some(false);
    let failures = log.tests().iter().filter(has_failed).count();
    let own = own.map(|test| &log.tests()[test]);
    let failed = own.filter(has_failed).or_else(|| log.tests().iter().find(has_failed));
    let test = failed.or(own).or(log.tests().last())?;
    let name = if test.name.is_empty() { "the test".to_owned() } else { cite::excerpt(&test.name) };
    let verdict = match (test.passed, failures) {
        (Some(false), 1) => format!("Failed: {name}"),
        (Some(false), _) => format!("Failed: {name}, and {}", count(failures - 1, "other test")),
        (Some(true), _) => format!("Passed: {name}"),
        (None, _) => format!("No verdict: {name}"),
    };
    let lines = failed.into_iter().flat_map(|test| test.lines.iter().take(TESTER_LINES_MAX));
    let lines = lines.map(|line| cite::line(log, *line)).collect();
    Some(Tester { verdict, has_failed: failed.is_some(), lines })
}
