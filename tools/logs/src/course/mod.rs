//! Reads the evidence in the output of `go test` and of the testers of MIT's 6.824 and 6.5840.
//!
//! The tester sees every applied command and asks each server for its role, so its report of a
//! safety failure is proof, even if no other line can be read. [`messages`] classifies its
//! messages, and [`runtime`] describes panics, timeouts and data races from their [`stack`] traces.

pub(crate) mod messages;
mod runtime;
mod stack;

use crate::read::tester;
use crate::{FINDINGS_KEPT, Log, Property, Test};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::ops::Range;

/// The most characters of a name or message that a sentence repeats.
const EXCERPT_CHARS: usize = 120;

/// A failure that `go test` or a course's tester reports in the log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TesterFinding {
    pub kind: TesterFindingKind,
    /// The test's position in [`Log::tests`].
    pub test: usize,
    /// A description that includes the test's name and `source`.
    pub text: String,
    /// The source line from the stack trace, such as `raft.go:412`.
    pub source: Option<String>,
    /// The log lines that show the failure.
    pub lines: Vec<u32>,
    /// The violated invariant, if it is one of the log reader's.
    pub property: Option<Property>,
    /// Advice on what to investigate next.
    pub next_step: Option<String>,
}

/// The category of a [`TesterFinding`], in the order in which findings are reported.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum TesterFindingKind {
    /// A panic, or a fatal error of Go's runtime.
    Panic,
    /// `go test` ended the process at its time limit.
    Timeout,
    DataRace,
    /// The tester saw a wrong result. This makes the outcome [`Broken`](crate::Outcome::Broken).
    Safety,
    /// The tester waited in vain for a leader, a commit or a reply.
    Liveness,
    /// Another requirement of the course, such as a limit on RPCs.
    Other,
}

impl TesterFindingKind {
    /// Returns the identifier used in JSON output.
    pub fn name(self) -> &'static str {
        match self {
            Self::Panic => "panic",
            Self::Timeout => "timeout",
            Self::DataRace => "data-race",
            Self::Safety => "safety",
            Self::Liveness => "liveness",
            Self::Other => "other",
        }
    }
}

/// The facts that a harness states about a test, besides its verdict.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct TestFacts {
    /// Whether `go test` ran the test. Unlike `raftbank test`, it does not log the crashes and
    /// partitions that it causes.
    pub is_go: bool,
    /// The number of titles, such as `Test (3A): …`, that the course's tester printed. It is 0 for
    /// other tests.
    pub parts: usize,
    /// Whether the test drops and delays messages between connected servers.
    pub is_unreliable: bool,
    /// Whether the process died before the test could end.
    pub is_aborted: bool,
    pub servers: Option<usize>,
    /// An upper bound on the test's duration.
    pub duration_us: Option<u64>,
    /// The lines from each report of a failure up to the harness's next line.
    pub reports: Vec<Range<u32>>,
}

/// Returns the distinct findings, sorted by kind, and at most [`FINDINGS_KEPT`] of each kind.
pub(crate) fn findings(log: &Log) -> Vec<TesterFinding> {
    let mut by_kind: BTreeMap<_, Vec<TesterFinding>> = BTreeMap::new();
    for (position, test) in log.tests().iter().enumerate().filter(|(_, test)| test.facts.is_go) {
        for lines in &test.facts.reports {
            let finding = runtime::finding(log, position, lines.clone())
                .or_else(|| from_message(log, position, lines.clone()));
            let Some(mut finding) = finding else { continue };
            finding.text = format!("{} {}", excerpt(&test.name), finding.text);
            let known = by_kind.entry(finding.kind).or_default();
            let is_repeat = |earlier: &TesterFinding| earlier.text == finding.text;
            if known.len() < FINDINGS_KEPT && !known.iter().any(is_repeat) {
                known.push(finding);
            }
        }
    }
    by_kind.into_values().flatten().collect()
}

fn from_message(log: &Log, test: usize, lines: Range<u32>) -> Option<TesterFinding> {
    if log.tests()[test].passed == Some(true) {
        return None;
    }
    let message = tester::message(log, lines.start);
    let rule = messages::rule(&message)?;
    let verb = match rule.kind {
        TesterFindingKind::Safety => "failed on a safety violation",
        _ => "failed",
    };
    // The expected value, a label and the actual value follow on lines of their own.
    let length = if message.ends_with(':') { 4 } else { 1 };
    Some(TesterFinding {
        kind: rule.kind,
        test,
        text: format!("{verb}, says the tester: {}.", rule.describe(&message)),
        source: None,
        lines: lines.take(length).collect(),
        property: rule.property,
        next_step: rule.advice.map(str::to_owned),
    })
}

/// Recommends recording the first failed test of the course whose failure RPCs could explain.
pub(crate) fn recording_advice(log: &Log, findings: &[TesterFinding]) -> Option<String> {
    let can_help = |(position, test): &(usize, &Test)| {
        let own = findings.iter().filter(|finding| finding.test == *position);
        match own.map(|finding| finding.kind).max() {
            // The kinds before `Safety` are panics, timeouts and data races, which Go's own report
            // explains.
            Some(kind) => kind >= TesterFindingKind::Safety,
            None => test.facts.parts > 0 && test.passed == Some(false),
        }
    };
    let (_, test) = log.tests().iter().enumerate().find(can_help)?;
    // A title such as `Test (3B): …` gives only the part of the lab.
    let part = test.name.strip_prefix("Test (").and_then(|rest| rest.split(')').next());
    let filter = part.unwrap_or(&test.name);
    let is_safe_in_shell = (1..EXCERPT_CHARS).contains(&filter.len())
        && filter.chars().all(|character| character.is_ascii_alphanumeric() || character == '_');
    let arguments = if is_safe_in_shell { format!(" -- -run {filter}") } else { String::new() };
    Some(format!(
        "To find the cause, record the test's RPCs. In the lab's folder, run: raftbank test \
         --go-test{arguments}"
    ))
}

/// Shortens untrusted text, and removes its control characters.
fn excerpt(text: &str) -> String {
    let mut characters =
        text.chars().map(|character| if character.is_control() { ' ' } else { character });
    let mut excerpt: String = characters.by_ref().take(EXCERPT_CHARS).collect();
    excerpt.extend(characters.next().map(|_| '…'));
    excerpt
}
