//! Checks a finished run, and reports its first violated property with the log lines that prove it.

mod history;

use crate::infer::Inference;
use crate::plan::Plan;
use crate::trace::{LineId, Source, Trace};
use crate::world::{NodeFailure, Request};
use history::{Linearizability, TIME_BOUND};
use raftbank_logs::{self as logs, Span};
use std::collections::BTreeSet;

/// The number of last requests to show for a cluster that makes no progress.
const STALLED_REQUESTS_SHOWN: usize = 3;

/// A smaller lag is usual, whatever the election timeout.
const MIN_LAG_MS: u64 = 20;

/// The data of a finished run.
pub(crate) struct Record {
    pub plan: Plan,
    pub trace: Trace,
    pub history: Vec<Request>,
    pub inference: Inference,
    pub ending: Ending,
    pub steps: u64,
    pub has_saved: bool,
    pub lag_ms: u64,
}

#[derive(Debug)]
pub(crate) enum Ending {
    Completed,
    Stalled { since_ms: u64 },
    NodeFailed { failure: NodeFailure, last_input: String },
}

#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Report {
    pub failure: Option<Failure>,
    /// The reason why the run has no verdict, as a clause.
    pub doubt: Option<String>,
    pub coverage: Coverage,
    /// The Raft invariants that the run exercised.
    pub checked: BTreeSet<Property>,
    pub steps: u64,
    pub requests: usize,
    pub successes: usize,
    /// A node has saved something.
    pub has_saved: bool,
    /// A message showed that inference cannot be relied on for this program.
    pub has_unknown_messages: bool,
    /// No node died or hung.
    pub is_complete: bool,
    pub(crate) election_waits_ms: Vec<u64>,
    pub(crate) first_success_ms: Option<u64>,
}

/// The source of the evidence for Raft's invariants.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Coverage {
    Inferred,
    /// The nodes print the lines of `docs/log-viewer.md`.
    Printed,
    /// Only answers and progress were checked, for this reason.
    AnswersOnly(String),
}

#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Failure {
    pub property: Property,
    /// One sentence, and sometimes a second with the cause.
    pub text: String,
    pub at_ms: u64,
    /// Lines of the log, with their numbers.
    pub evidence: Vec<(u32, String)>,
    /// Of a node that died or hangs: its last input, and the last lines of its standard error.
    pub last_input: Option<String>,
    pub notes: Vec<String>,
    /// The run up to the failure, for `raftbank check` and the page.
    pub log: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Property {
    Linearizable,
    Raft(logs::Property),
    /// A leader had a majority's votes.
    MajorityElects,
    /// A follower accepts an append only if it has the entry before it.
    PreviousEntry,
    Progress,
    NoDeath,
    /// Every input gets its `done`.
    NoHang,
}

impl Report {
    /// Returns the time at which this property was violated, if it was the first violation.
    pub fn broken_at_ms(&self, property: Property) -> Option<u64> {
        self.failure.as_ref().filter(|it| it.property == property).map(|it| it.at_ms)
    }
}

impl Property {
    /// Returns the name used in JSON output.
    pub fn name(self) -> &'static str {
        match self {
            Self::Linearizable => "linearizable",
            Self::Raft(property) => property.name(),
            Self::MajorityElects => "majority-elects",
            Self::PreviousEntry => "previous-entry",
            Self::Progress => "progress",
            Self::NoDeath => "no-death",
            Self::NoHang => "no-hang",
        }
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Finding {
    pub property: Property,
    pub text: String,
    /// In order, and not empty.
    pub proof: Vec<LineId>,
}

pub(crate) fn check(record: &Record) -> Report {
    let Record { history, inference, trace, .. } = record;
    let coverage = record.coverage();
    let source = match coverage {
        Coverage::Inferred => Some(Source::Inferred),
        Coverage::Printed => Some(Source::Printed),
        Coverage::AnswersOnly(_) => None,
    };
    let (mut findings, mut checked, mut doubt) = (Vec::new(), BTreeSet::new(), None);
    findings.extend(source.and_then(|source| record.check_invariants(source, &mut checked)));
    if coverage == Coverage::Inferred {
        checked.extend(&inference.checked);
        findings.extend(inference.finding.clone());
    }
    match history::check(history, TIME_BOUND) {
        Linearizability::Holds => {}
        Linearizability::Broken { text, proof } => {
            findings.push(Finding { property: Property::Linearizable, text, proof });
        }
        Linearizability::Unknown(key) => {
            let seconds = TIME_BOUND.as_secs();
            doubt = Some(format!(
                "{seconds} seconds were not enough to check the answers about key {key}"
            ));
        }
    }
    match &record.ending {
        Ending::Completed => {}
        Ending::Stalled { .. } if record.has_lagged() => {
            let lag = Span(record.lag_ms * 1000);
            doubt = Some(format!("no request succeeded, but this computer stalled for {lag}"));
        }
        Ending::Stalled { since_ms } => findings.push(record.stall_finding(*since_ms)),
        Ending::NodeFailed { failure, .. } => findings.push(record.node_finding(failure)),
    }
    let first = findings.into_iter().min_by_key(|finding| finding.proof.last().copied());
    let successes = history.iter().filter_map(|it| it.answer.filter(|it| it.answer.is_success()));
    Report {
        failure: first.map(|finding| record.failure(finding, source)),
        doubt,
        coverage,
        checked,
        steps: record.steps,
        requests: history.len(),
        successes: successes.clone().count(),
        has_saved: record.has_saved,
        has_unknown_messages: inference.stopped.is_some(),
        is_complete: !matches!(record.ending, Ending::NodeFailed { .. }),
        election_waits_ms: inference.election_waits_ms.clone(),
        first_success_ms: successes.map(|answered| trace.time_ms(answered.line)).min(),
    }
}

impl Record {
    fn coverage(&self) -> Coverage {
        Coverage::AnswersOnly(match &self.inference.stopped {
            _ if self.trace.has_printed => return Coverage::Printed,
            Some(reason) => reason.clone(),
            None if !self.inference.has_recognised => "no Raft message was recognised".to_owned(),
            None if !self.plan.infer => "inference is switched off".to_owned(),
            None => return Coverage::Inferred,
        })
    }

    fn has_lagged(&self) -> bool {
        self.lag_ms > (self.plan.election_timeout_ms / 4).max(MIN_LAG_MS)
    }

    fn check_invariants(
        &self,
        source: Source,
        checked: &mut BTreeSet<Property>,
    ) -> Option<Finding> {
        let log =
            self.trace.render(&self.plan.name, &[Source::Tester, Source::Start, source], u64::MAX);
        let report = raftbank_logs::examine(log.text.as_bytes()).ok()?;
        let verdicts = report.verdicts.iter().filter(|it| it.checks > 0 && it.is_checked());
        // Inferred terms and commit indexes rise by construction.
        let is_observed = |it: &logs::Property| {
            source == Source::Printed || *it != logs::Property::NothingGoesBack
        };
        checked.extend(verdicts.map(|it| it.promise).filter(is_observed).map(Property::Raft));
        let first = report.findings.into_iter().min_by_key(|it| it.proof.last().copied())?;
        let proof = first.proof.iter().filter_map(|number| log.id(*number)).collect();
        Some(Finding { property: Property::Raft(first.promise), text: first.text, proof })
    }

    fn stall_finding(&self, since_ms: u64) -> Finding {
        let last = &self.history[self.history.len().saturating_sub(STALLED_REQUESTS_SHOWN)..];
        let lines =
            last.iter().flat_map(|it| [Some(it.line), it.answer.map(|answered| answered.line)]);
        let mut proof: Vec<LineId> = lines.flatten().collect();
        proof.sort_unstable();
        let waited = Span((self.trace.now_ms - since_ms) * 1000);
        let text =
            format!("No request succeeded for {waited}, although all nodes and links were up.");
        Finding { property: Property::Progress, text, proof }
    }

    fn node_finding(&self, failure: &NodeFailure) -> Finding {
        let (node, what) = (failure.node, failure.what());
        let (property, text) = match failure.status {
            Some(_) => (Property::NoDeath, format!("{node} {what}.")),
            None if failure.waited_seconds == 0 => {
                (Property::NoHang, format!("{node} {what} without an init_ok when it restarted."))
            }
            None => {
                let hint =
                    if self.steps == 1 { " Run a Maelstrom node without --lockstep." } else { "" };
                (
                    Property::NoHang,
                    format!("{node} {what} without writing and flushing done.{hint}"),
                )
            }
        };
        Finding { property, text, proof: vec![self.trace.last()] }
    }

    fn failure(
        &self,
        Finding { property, text, proof }: Finding,
        source: Option<Source>,
    ) -> Failure {
        let at_ms = proof.last().map_or(self.trace.now_ms, |line| self.trace.time_ms(*line));
        let mut sources = vec![Source::Tester, Source::Note];
        sources.extend(source.map_or(vec![Source::Boot], |source| vec![Source::Start, source]));
        let mut log = self.trace.render(&self.plan.name, &sources, at_ms);
        let cite = |id: &LineId| Some((log.number(*id)?, self.trace.text(*id).to_owned()));
        let evidence: Vec<_> = proof.iter().filter_map(cite).collect();
        let numbers: Vec<_> = evidence.iter().map(|(number, _)| number.to_string()).collect();
        log.text +=
            &format!("RAFTBANK FAILED proof={}/{} {text}\n", numbers.join(","), log.next_number());
        let (last_input, notes) = match (&self.ending, property) {
            (Ending::NodeFailed { failure, last_input }, Property::NoDeath | Property::NoHang) => {
                (Some(last_input.clone()), failure.notes.clone())
            }
            _ => (None, Vec::new()),
        };
        Failure { property, text, at_ms, evidence, last_input, notes, log: log.text }
    }
}
