//! The full result for a log: the safety outcome, the violations and a diagnosis of each run.
//!
//! The *course* is MIT's 6.5840, whose Raft lab has a tester of its own.

use crate::course::{self, TesterFinding, TesterFindingKind};
use crate::diagnosis::{self, Diagnosis};
use crate::property::Finding;
use crate::read::tester::FAILURE_PREFIX;
use crate::{CauseKind, Context, Format, Log, Property, Report, Run, UnexplainedError, Verdict};
use serde::{Deserialize, Serialize};

/// A [`Report`] with the overall outcome, the unproven findings and a diagnosis of each run.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Analysis {
    pub report: Report,
    pub outcome: Outcome,
    /// The reason, if the outcome is [`Outcome::CannotTell`].
    pub doubt: Option<Doubt>,
    /// Apparent violations that the log does not prove.
    pub suspicions: Vec<Suspicion>,
    /// One diagnosis for each of [`Log::runs`](crate::Log::runs).
    pub diagnoses: Vec<Diagnosis>,
    /// Failures that `raftbank test` recorded in the log. They do not affect the outcome.
    pub test_failures: Vec<TestFailure>,
    /// Failures that `go test` or a course's tester reports, panics first. One of safety makes the
    /// outcome [`Outcome::Broken`], even if [`Report::findings`] is empty.
    pub tester_findings: Vec<TesterFinding>,
    /// Advice to record a failed test of the course with `raftbank test --go-test`.
    pub recording_advice: Option<String>,
    /// The errors that no diagnosis explains, gravest first.
    pub unexplained_errors: Vec<UnexplainedError>,
}

/// A failure that `raftbank test` recorded in the log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TestFailure {
    /// The test's position in [`Log::tests`].
    pub test: usize,
    pub text: String,
    /// The line numbers that show the failure. Empty if lines were added to the file or removed
    /// since, which invalidates the recorded numbers.
    pub proof: Vec<u32>,
}

impl TestFailure {
    /// Parses the test's last line, if `raftbank test` recorded a failure there.
    fn parse(log: &Log, test: usize) -> Option<Self> {
        let number = *log.tests()[test].lines.last()?;
        let line = log.plain_line(number)?;
        // The rest reads `12,40/57 A sentence.`: the proof's lines, this line's number, and the
        // text.
        let (numbers, text) = line.strip_prefix(FAILURE_PREFIX)?.split_once(' ')?;
        let (lines, stated) = numbers.split_once('/')?;

        // The proof counts lines within its file. That holds only if this line is still at the
        // number that it states for itself.
        let (file, own) = log.locate(number)?;
        let lines = lines.split(',').filter_map(|line| line.parse::<u32>().ok());
        let lines = lines.filter(|line| stated.parse() == Ok(own) && (2..own).contains(line));
        let kept = lines.filter_map(|line| (line - 1).checked_sub(file.lines_left_out));
        let proof = kept.map(|offset| file.lines.start + offset).collect();
        Some(Self { test, text: text.to_owned(), proof })
    }
}

/// The verdict on a log's safety.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outcome {
    /// At least one invariant could be checked, and none was violated. The cluster may still be
    /// stuck.
    Holds,
    Broken,
    CannotTell,
}

/// The reason why a log without a violation is not found to be safe. It is displayed as a clause.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum Doubt {
    /// Evidence was left out, which the clause names.
    #[error("{0}")]
    Gap(String),
    #[error("free text can prove a violation, but cannot rule one out")]
    FreeText,
    #[error("a violation is suspected, but not proven")]
    Suspicion,
    #[error("too little was recognised to check an invariant")]
    TooLittle,
}

/// An apparent violation that the log does not prove.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Suspicion {
    pub finding: Finding,
    /// The reason why the finding is unproven, as a clause: "lines are missing from the log".
    pub reason: String,
}

impl Outcome {
    /// Returns the identifier used in JSON output.
    pub fn name(self) -> &'static str {
        match self {
            Self::Holds => "holds",
            Self::Broken => "broken",
            Self::CannotTell => "cannot-tell",
        }
    }
}

impl Analysis {
    pub(crate) fn new(mut report: Report, suspicions: Vec<Suspicion>) -> Self {
        // A violation that the tester saw counts, even if no other line shows it.
        let tester_findings = course::findings(&report.log);
        let recording_advice = course::recording_advice(&report.log, &tester_findings);
        for property in tester_findings.iter().filter_map(|finding| finding.property) {
            // The checkers may have counted the same violation.
            let verdict = &mut report.verdicts[property as usize];
            verdict.checks = verdict.checks.max(1);
            verdict.broken = verdict.broken.max(1);
            verdict.missing.clear();
            verdict.is_open = false;
        }
        let is_unsafe =
            tester_findings.iter().any(|finding| finding.kind == TesterFindingKind::Safety);

        // Without a violation, safety holds only if there was something to check.
        let (diagnoses, unexplained_errors) = diagnosis::of_runs(&report);
        let is_checked = report.verdicts.iter().any(is_fully_checked);
        // In a cluster that never elects a leader, rising terms are almost all there is to check.
        let terms_rise = report.verdicts[Property::MonotonicTermsAndIndexes as usize].checks > 1;
        let is_failing = report.log.runs().iter().zip(&diagnoses).any(ends_in_failure);
        let log = &report.log;
        let is_free_text = !log.contexts.is_empty() && !log.contexts.iter().any(Context::is_exact);
        let is_broken = is_unsafe || !report.findings.is_empty();
        let doubt = match &log.gap {
            _ if is_broken => None,
            _ if is_free_text => Some(Doubt::FreeText),
            Some(gap) => Some(Doubt::Gap(gap.clone())),
            None if report.verdicts.iter().any(|verdict| verdict.is_open) => Some(Doubt::Suspicion),
            None if is_checked || (is_failing && terms_rise) => None,
            None if log.formats.contains(&Format::Prose) => Some(Doubt::FreeText),
            None => Some(Doubt::TooLittle),
        };
        let outcome = match doubt {
            Some(_) => Outcome::CannotTell,
            None if is_broken => Outcome::Broken,
            None => Outcome::Holds,
        };
        let tests = 0..report.log.tests().len();
        let test_failures =
            tests.filter_map(|test| TestFailure::parse(&report.log, test)).collect();
        Self {
            report,
            outcome,
            doubt,
            suspicions,
            diagnoses,
            test_failures,
            tester_findings,
            recording_advice,
            unexplained_errors,
        }
    }

    /// Whether an invariant counts as checked. If the outcome rests only on partial checks, as of
    /// terms without commit indexes, then those count.
    pub fn has_checked(&self, verdict: &Verdict) -> bool {
        let is_partial =
            self.outcome == Outcome::Holds && !self.report.verdicts.iter().any(is_fully_checked);
        verdict.broken > 0 || is_fully_checked(verdict) || (is_partial && verdict.checks > 0)
    }

    /// Returns the run to show first: the one with the first violation, else that of the
    /// tester's first finding, else a failed test, else the one in the worst health.
    pub fn main_run(&self) -> Option<usize> {
        let log = &self.report.log;
        let finding = self.report.findings.first();
        let broken = finding
            .and_then(|finding| log.events.iter().position(|event| event.line == finding.line));
        let reported_test = self.tester_findings.first().map(|finding| finding.test);
        let urgency = |run: &usize| {
            let details = &log.runs()[*run];
            let is_broken = broken.is_some_and(|event| details.events.contains(&event));
            let has_failed =
                details.test.is_some_and(|test| log.tests()[test].passed == Some(false));
            let is_reported = reported_test.is_some() && details.test == reported_test;
            (is_broken, is_reported, has_failed, self.diagnoses[*run].health)
        };
        // `max_by_key` takes the last of equals, so reversing makes the earliest run win a tie.
        (0..self.diagnoses.len()).rev().max_by_key(urgency)
    }
}

fn is_fully_checked(verdict: &Verdict) -> bool {
    verdict.is_checked() && verdict.checks > 0
}

/// Whether the run ends stuck, or with one of several speakers asking for votes in vain.
fn ends_in_failure((run, diagnosis): (&Run, &Diagnosis)) -> bool {
    let mut kinds = diagnosis.causes.iter().map(|cause| cause.kind);
    let lacks_votes =
        kinds.any(|kind| matches!(kind, CauseKind::Unanswered | CauseKind::VotesRefused));
    let is_ongoing = diagnosis.outages.last().is_some_and(|outage| outage.is_ongoing);
    diagnosis.is_failing || (is_ongoing && lacks_votes && run.speakers.len() > 1)
}
