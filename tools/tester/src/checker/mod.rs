//! Checks a finished run, and reports its first violated property with the log lines that prove it.
//!
//! There are three kinds of check: Raft's invariants (`invariants`), the linearizability of the
//! answers (`history`), and how the run ended: with a dead node, or without progress (`stall`).

mod history;
mod invariants;
mod register;
mod stall;

use crate::generate::FaultKind;
use crate::infer::Inference;
use crate::plan::Plan;
use crate::protocol::Node;
use crate::trace::{LineId, Source, Trace};
use crate::world::{NodeFailure, Request};
use history::{Linearizability, PREFIXES_MAX};
use raftbank_logs::{self as logs, Span};
use std::collections::{BTreeMap, BTreeSet};

/// A lag of the computer below this is usual, and never excuses a stall.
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
    pub has_joined_lines: bool,
    /// The longest time for which the computer fell behind the clock after the faults had healed.
    pub lag_ms: u64,
    /// The time and the wording of each node's last error.
    pub last_errors: BTreeMap<Node, (u64, String)>,
    pub effects: BTreeMap<FaultKind, usize>,
    pub election_timeout_ms: Option<u64>,
}

#[derive(Debug)]
pub(crate) enum Ending {
    Completed,
    Stalled { since_ms: u64 },
    NodeFailed { failure: NodeFailure, last_input: String },
}

#[derive(Clone, Debug)]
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
    /// A node wrote several messages into one line.
    pub has_joined_lines: bool,
    /// A message showed that logs cannot be inferred for this program.
    pub has_unknown_messages: bool,
    /// No node died or hung.
    pub is_complete: bool,
    /// The faults that took effect, with the number of crashes or of affected messages.
    pub effects: BTreeMap<FaultKind, usize>,
    /// The number of times that another node became leader. `None` if no leader was seen.
    pub leader_changes: Option<usize>,
    /// The part of `checked` that the messages exercised. The rest comes from printed lines.
    pub inferred: BTreeSet<Property>,
    /// The reason why only elections were inferred from messages, as a clause.
    pub elections_only: Option<String>,
    /// A clause that quotes the first message that has a term and is not recognised.
    pub unknown_message: Option<String>,
    /// The election timeout, as measured by a run of a
    /// [`Settings::probe_plan`](crate::Settings::probe_plan).
    pub election_timeout_ms: Option<u64>,
    pub(crate) first_success_ms: Option<u64>,
}

/// The main source of the evidence for Raft's invariants.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Coverage {
    /// The tester derives Raft's events from the messages between the nodes.
    Inferred,
    /// The nodes print the lines of `docs/log-viewer.md`.
    Printed,
    /// Only answers and progress were checked, for this reason.
    AnswersOnly(String),
}

#[derive(Clone, Debug)]
pub struct Failure {
    pub property: Property,
    /// One sentence, and sometimes more with the cause.
    pub text: String,
    pub at_ms: u64,
    /// Lines of the log, with their numbers.
    pub evidence: Vec<(u32, String)>,
    /// Of a node that died or hangs: its last input, and the last lines of its standard error.
    pub last_input: Option<String>,
    /// After any other failure, these are the last traceback that a node printed, with its name.
    pub notes: Vec<String>,
    /// The run up to the failure, for `raftbank check` and the page.
    pub log: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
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
        let failure = self.failure.as_ref()?;
        (failure.property == property).then_some(failure.at_ms)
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

/// A violated property, with the lines of the run's trace that prove it.
#[derive(Clone, Debug)]
pub(crate) struct Finding {
    pub property: Property,
    pub text: String,
    /// In order, and not empty.
    pub proof: Vec<LineId>,
}

/// Runs all checks, and reports the violation whose proof ends earliest.
pub(crate) fn check(record: &Record) -> Report {
    let Record { history, inference, trace, .. } = record;
    let (printed, inferred) = (record.examine_printed(), record.examine_inferred());
    let coverage = record.coverage(&printed, &inferred);
    let source = match coverage {
        Coverage::Inferred => Some(Source::Inferred),
        Coverage::Printed => Some(Source::Printed),
        Coverage::AnswersOnly(_) => None,
    };

    // Collect one finding at most from each check. A check that cannot decide leaves a doubt.
    let mut findings = Vec::from_iter(printed.finding.or(inferred.finding));
    let mut doubt = None;
    match history::check(history, PREFIXES_MAX) {
        Linearizability::Holds => {}
        Linearizability::Broken { text, proof } => {
            findings.push(Finding { property: Property::Linearizable, text, proof });
        }
        Linearizability::Unknown(key) => {
            doubt = Some(format!("the answers about key {key} have too many orders to check"));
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
    let successes = history.iter().filter_map(Request::success);
    let has_inferred = !inferred.checked.is_empty();
    Report {
        failure: first.map(|finding| record.failure(finding, source)),
        doubt,
        coverage,
        checked: &printed.checked | &inferred.checked,
        steps: record.steps,
        requests: history.len(),
        successes: successes.clone().count(),
        has_saved: record.has_saved,
        has_joined_lines: record.has_joined_lines,
        has_unknown_messages: inference.log_doubt.is_some(),
        is_complete: !matches!(record.ending, Ending::NodeFailed { .. }),
        effects: record.effects.clone(),
        leader_changes: inference.leader_changes(),
        elections_only: if has_inferred { inference.log_doubt.clone() } else { None },
        unknown_message: if has_inferred { inference.first_unknown.clone() } else { None },
        inferred: inferred.checked,
        election_timeout_ms: record.election_timeout_ms,
        first_success_ms: successes.map(|answered| trace.time_ms(answered.line)).min(),
    }
}

impl Record {
    /// Whether the computer stalled for so long that it, and not the nodes, may be to blame.
    fn has_lagged(&self) -> bool {
        self.lag_ms > (self.plan.election_timeout_ms / 4).max(MIN_LAG_MS)
    }

    fn node_finding(&self, failure: &NodeFailure) -> Finding {
        let (node, what) = (failure.node, failure.what());
        let (property, text) = match failure.status {
            Some(_) => (Property::NoDeath, format!("{node} {what}.")),
            None if failure.waited_seconds == 0 => {
                (Property::NoHang, format!("{node} {what} without an init_ok when it restarted."))
            }
            None => {
                // A node that hangs on its very first input probably does not know `done`, which
                // only lockstep (runs in virtual time) requires.
                let hint =
                    if self.steps == 1 { " Run a Maelstrom node without --lockstep." } else { "" };
                let text = format!("{node} {what} without writing and flushing done.{hint}");
                (Property::NoHang, text)
            }
        };
        Finding { property, text, proof: vec![self.trace.last()] }
    }

    /// Turns a finding into a failure with its own log, in which the proof's lines are numbered.
    /// `source` is where the log's Raft lines come from, if it has any.
    fn failure(&self, finding: Finding, source: Option<Source>) -> Failure {
        let Finding { property, text, proof } = finding;
        let at_ms = proof.last().map_or(self.trace.now_ms, |line| self.trace.time_ms(*line));
        // Faults, clients and notes are always shown. Raft lines that the nodes printed appear as
        // mere notes, unless they are the log's source.
        let mut sources = vec![Source::Tester, Source::Note];
        sources.extend(source.map_or(vec![Source::Boot], |source| vec![Source::Start, source]));
        sources.extend((source != Some(Source::Printed)).then_some(Source::PrintedNote));
        let log = self.trace.render(&self.plan.name, &sources, at_ms);
        let cite = |id: &LineId| Some((log.number(*id)?, self.trace.text(*id).to_owned()));
        let evidence: Vec<_> = proof.iter().filter_map(cite).collect();
        let log = log.conclude(&proof, &text);
        let (last_input, notes) = match (&self.ending, property) {
            (Ending::NodeFailed { failure, last_input }, Property::NoDeath | Property::NoHang) => {
                (Some(last_input.clone()), failure.notes.clone())
            }
            _ => (None, self.trace.last_traceback(at_ms)),
        };
        Failure { property, text, at_ms, evidence, last_input, notes, log }
    }
}
