//! Checks each finished test, and keeps the recording of the most telling failure.
//!
//! A test gets two verdicts: the course's own, and ours on the RPCs that were recorded while it
//! ran. Either can make it a [`Failure`].

use super::transcript::{Ending, Test};
use raftbank::logs::{Examination, FileSet, Options, Outcome, TesterFindingKind};
use raftbank_tester::excerpt;
use raftbank_tester::go_lab::{Activity, Recording, Statement};
use std::collections::{BTreeMap, BTreeSet};
use std::{fs, io};

/// The results of all tests so far.
#[derive(Default)]
pub(super) struct Summary {
    /// The number of runs of each test.
    runs: BTreeMap<String, usize>,
    pub failures: Vec<Failure>,
    pub kept: Option<Kept>,
    pub activity: Activity,
    /// The names of the invariants that had evidence.
    pub checked: BTreeSet<&'static str>,
    pub notices: BTreeSet<String>,
    pub largest_recording_bytes: usize,
    /// Whether the user has pressed Ctrl-C.
    pub is_interrupted: bool,
}

/// A run that the course failed, or that violated an invariant.
pub(super) struct Failure {
    pub test: String,
    /// The repetition of that test, from 1.
    pub run: usize,
    /// `None` if the course passed the run.
    pub complaint: Option<Complaint>,
    pub violation: Option<Statement>,
    pub observations: Vec<Statement>,
    /// Whether any invariant had something to compare.
    pub is_checked: bool,
    /// Whether Ctrl-C ended the run, which may have been healthy.
    pub is_interrupted: bool,
}

/// The reason that a failed test gives.
pub(super) struct Complaint {
    pub kind: TesterFindingKind,
    pub text: String,
    pub next: Option<String>,
}

/// The output and the recording of the failure that ranks highest. Those of others are dropped.
pub(super) struct Kept {
    /// A position in [`Summary::failures`].
    pub failure: usize,
    pub output: String,
    recording: Option<Recording>,
}

impl Summary {
    /// Checks a test and deletes its recordings. Returns a line of progress.
    pub(super) fn add(&mut self, mut test: Test) -> io::Result<String> {
        let run = *self.runs.entry(test.name.clone()).and_modify(|runs| *runs += 1).or_insert(1);

        // A test has a recording for each network that it made. They are checked up to the first
        // violation.
        let mut recording = None;
        let mut violation = None;
        let mut is_checked = false;
        for path in &test.recordings {
            let text = fs::read_to_string(path)?;
            fs::remove_file(path)?;
            if violation.is_none() {
                recording = self.parse(&text);
                let check = recording.as_ref().map_or_default(Recording::check);
                is_checked |= !check.checked.is_empty();
                self.checked.extend(check.checked);
                self.notices.extend(check.limits);
                violation = check.violation;
            }
        }

        // A test that has passed both verdicts leaves only its line of progress.
        let has_passed = test.ending == Ending::Passed;
        let violated =
            violation.as_ref().map(|violation| format!(" (violates {})", violation.name));
        let is_interrupted = self.is_interrupted && test.ending == Ending::Aborted;
        let failed = if is_interrupted { "INTERRUPTED" } else { "FAIL" };
        let verdict = if has_passed { "PASS" } else { failed };
        let progress = format!("{verdict} {}{}", test.name, violated.unwrap_or_default());
        if has_passed && violation.is_none() {
            return Ok(progress);
        }
        if test.ending == Ending::Aborted {
            let name = &test.name;
            self.notices
                .insert(format!("The test program ended during {name}, so no later test ran."));
        }

        // The course's reason for failing the test decides what to look for in the RPCs.
        let output = test.output();
        let complaint = (!has_passed).then(|| Complaint::find(&test.name, &output));
        let mut observations = match (&complaint, &recording) {
            (Some(complaint), Some(recording)) => complaint.explain(test.ending, recording),
            _ => Vec::new(),
        };
        // Their advice assumes that the invariants held, so a violation's advice replaces it.
        if violation.is_some() {
            observations.iter_mut().for_each(|observation| observation.next = None);
        }
        let failure = Failure {
            test: test.name,
            run,
            complaint,
            violation,
            observations,
            is_checked,
            is_interrupted,
        };
        if self.main_failure().is_none_or(|main| failure.rank() > main.rank()) {
            self.kept = Some(Kept { failure: self.failures.len(), output, recording });
        }
        self.failures.push(failure);
        Ok(progress)
    }

    pub(super) fn runs(&self) -> usize {
        self.runs.values().sum()
    }

    pub(super) fn failed_runs(&self) -> usize {
        self.failures.iter().filter(|run| run.complaint.is_some() && !run.is_interrupted).count()
    }

    pub(super) fn main_failure(&self) -> Option<&Failure> {
        self.kept.as_ref().map(|kept| &self.failures[kept.failure])
    }

    pub(super) fn outcome(&self) -> Outcome {
        match self.doubt() {
            Some(_) => Outcome::CannotTell,
            None if self.failures.is_empty() => Outcome::Holds,
            None => Outcome::Broken,
        }
    }

    /// Returns the reason why there is no verdict, as a clause.
    pub(super) fn doubt(&self) -> Option<&'static str> {
        if self.is_interrupted {
            let is_open =
                self.failures.iter().all(|run| run.is_interrupted && run.violation.is_none());
            return is_open.then_some("the tests were interrupted");
        }
        let reason = match (self.runs(), self.activity.rpcs) {
            (0, _) => "no test ran. 'go test -list .' shows the names that -run can match",
            (_, 0) => "the tests passed, but no RPC between servers was recorded",
            _ => "the tests passed, but none of their RPCs was recognised",
        };
        (self.failures.is_empty() && self.checked.is_empty()).then_some(reason)
    }

    /// Returns the log of the main failure, if that was recorded.
    pub(super) fn log(&self) -> Option<String> {
        let failure = self.main_failure()?;
        let recording = self.kept.as_ref()?.recording.as_ref()?;
        if let Some(violation) = &failure.violation {
            return Some(recording.log_of_violation(&failure.test, violation));
        }
        let complaint = &failure.complaint.as_ref()?.text;
        Some(recording.log_of_failure(&failure.test, complaint, &failure.observations))
    }

    fn parse(&mut self, text: &str) -> Option<Recording> {
        self.largest_recording_bytes = self.largest_recording_bytes.max(text.len());
        let recording = Recording::parse(text);
        match &recording {
            Ok(recording) => self.activity.count(recording),
            Err(error) => _ = self.notices.insert(format!("A test was not checked: {error}.")),
        }
        recording.ok()
    }
}

impl Failure {
    /// Ranks a panic first, then a failed run with a violation, then any failed run, and then a
    /// passed run with a violation. A run that Ctrl-C ended ranks below all others.
    fn rank(&self) -> (bool, Option<bool>, bool) {
        let is_panic =
            self.complaint.as_ref().map(|complaint| complaint.kind == TesterFindingKind::Panic);
        (!self.is_interrupted, is_panic, self.violation.is_some())
    }
}

impl Complaint {
    /// Finds the reason in a failed test's output, with the log reader.
    fn find(test: &str, output: &str) -> Self {
        let mut files = FileSet::new(&Options::default());
        files.begin_file(test);
        files.push(output.as_bytes());
        let findings = files.finish().map(|log| Examination::new(log).analyze().tester_findings);
        if let Some(finding) = findings.into_iter().flatten().next() {
            return Self { kind: finding.kind, text: finding.text, next: finding.next_step };
        }

        // The reader knows no message in it, so the last line that is not Go's own is quoted.
        let is_from_go = |line: &&str| {
            ["FAIL", "--- ", "=== ", "exit status"].iter().any(|start| line.starts_with(start))
        };
        let last =
            output.lines().map(str::trim).rfind(|line| !line.is_empty() && !is_from_go(line));
        let last = last.map_or_default(|line| format!(" Its last line: {}", excerpt(line)));
        Self { kind: TesterFindingKind::Other, text: format!("{test} failed.{last}"), next: None }
    }

    /// Returns what the RPCs show about a failure of this kind.
    fn explain(&self, ending: Ending, recording: &Recording) -> Vec<Statement> {
        match self.kind {
            TesterFindingKind::Timeout | TesterFindingKind::Liveness => recording.explain(),
            TesterFindingKind::Other if ending == Ending::Failed => recording.explain(),
            TesterFindingKind::Safety => recording.explain_disagreement(),
            _ => Vec::new(),
        }
    }
}
