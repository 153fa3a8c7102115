//! The log reader: parses the logs of any Raft implementation, checks them and diagnoses failures.
//!
//! It turns log lines into [`Event`]s, checks [eight safety invariants](Property), and reports each
//! violation with the lines that prove it. `raftbank check` and the page's log viewer are built on
//! it.
//!
//! ```
//! use raftbank_logs::{Examination, Reader};
//!
//! let mut reader = Reader::new();
//! reader.push(b"000425 LEAD S1 term=4\n")?;
//! reader.push(b"000431 LEAD S3 term=4\n")?; // chunks may have any size
//! let mut examination = Examination::new(reader.finish()?);
//! while !examination.advance(10_000) {} // the caller can do other work between calls
//! let report = examination.finish();
//! assert_eq!(report.findings[0].text, "S1 and S3 both led term 4.");
//! assert_eq!(report.findings[0].proof, [1, 2]);
//! # Ok::<(), raftbank_logs::Unusable>(())
//! ```
//!
//! # Stages
//!
//! 1. `read` decodes files, strips the prefixes of log collectors, and finds each line's timestamp.
//! 2. `format` parses a line into events. `docs/log-viewer.md` lists the formats.
//! 3. `assemble` determines each line's [speaker](Context), and splits the log
//!    into [`Run`]s, one for each test or Raft group.
//! 4. `checker` checks the invariants in each run. It relies on terms and on the order of each
//!    server's own lines, and never compares two servers' clocks.
//! 5. `diagnosis` reports who led when, and why the cluster had no leader.
//!
//! [`FileSet`] and [`Examination::analyze`] run all stages on several files.
//!
//! # Caveats
//!
//! - A log shows only part of a server's state. An apparent violation that depends on a guessed
//!   interpretation, or on lines that may be missing, is a [`Suspicion`] and not a [`Finding`].
//! - Free text can prove a violation, but never that an invariant holds. Nor can a log of which
//!   evidence was left out: `assemble::gaps` says what counts as that.

mod analysis;
mod assemble;
mod checker;
mod context;
mod course;
mod diagnosis;
mod diagram;
mod duration;
mod errors;
mod event;
mod format;
mod log;
mod long_lists;
mod property;
mod read;
mod reading;
#[cfg(test)]
mod tests;
mod view;

pub use analysis::{Analysis, Doubt, Outcome, Suspicion, TestFailure};
pub use checker::FINDINGS_KEPT;
pub use checker::replica::Role;
pub use context::{Context, Detail, Format, Refusal, Servers};
pub use course::{TesterFinding, TesterFindingKind};
pub use diagnosis::{
    Cause, CauseKind, ClusterState, Diagnosis, Health, Interval, Outage, Period, ServerState,
    ServerTimeline, Statement,
};
pub use diagram::{Diagram, LeaderSpan, Message, Point, Stretch};
pub use duration::Span;
pub use errors::UnexplainedError;
pub use event::{Content, Event, EventKind, Message as EventMessage, Position, Server, Value};
pub use format::{KINDS, Pattern, PatternError};
pub use log::{Fault, Log, Run, SourceFile, Test, UnknownWords, Unusable};
pub use long_lists::ListVisitor;
pub use property::{Finding, Need, Property, Verdict};
pub use read::names::MAX_SERVERS;
pub use read::time::Timestamp;
pub use read::{FAULTS_KEPT, FileSet, MAX_BYTES, Options, Reader, Shape, TimeZone};
pub use view::{Moment, Replay, ServerFacts};

use checker::Checkers;
use diagram::DiagramBuilder;
use serde::{Deserialize, Serialize};

/// An incremental pass over a log that checks the invariants and builds the space-time diagram.
#[derive(Clone, Debug)]
pub struct Examination {
    log: Log,
    checkers: Checkers,
    diagram: DiagramBuilder,
    /// The numbers of events processed and of runs begun so far.
    processed: usize,
    runs: usize,
}

/// The result of checking a log.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Report {
    pub log: Log,
    /// The invariant violations in time order, at most [`FINDINGS_KEPT`].
    pub findings: Vec<Finding>,
    /// The verdict on each invariant, in the order of [`Property::ALL`].
    pub verdicts: [Verdict; Property::ALL.len()],
    pub diagram: Diagram,
}

impl Examination {
    /// Starts a pass over `log`.
    pub fn new(log: Log) -> Self {
        let checkers = Checkers::default();
        let diagram = DiagramBuilder::new(log.servers.len());
        Self { log, checkers, diagram, processed: 0, runs: 0 }
    }

    /// Processes up to `events` more events. Returns true when none are left.
    pub fn advance(&mut self, events: usize) -> bool {
        let until = self.processed.saturating_add(events).min(self.log.events.len());
        for position in self.processed..until {
            if let Some(run) =
                self.log.runs.get(self.runs).filter(|run| run.events.start == position)
            {
                self.runs += 1;
                self.checkers.begin_run(&self.log, run);
                self.diagram.begin_run();
            }
            self.checkers.step(&self.log);
            self.diagram.observe(&self.log.events[position]);
            if self.log.contexts[position].detail == Some(Detail::Boot) {
                self.diagram.boot(&self.log.events[position]);
            }
        }
        self.processed = until;
        until == self.log.events.len()
    }

    /// Returns the fraction of events processed, from 0 to 1.
    pub fn progress(&self) -> f64 {
        self.processed as f64 / self.log.events.len().max(1) as f64
    }

    /// Processes the remaining events and returns the report.
    pub fn finish(self) -> Report {
        self.finish_checks().0
    }

    /// Like [`Self::finish`], but adds the overall outcome and a diagnosis of each run.
    pub fn analyze(self) -> Analysis {
        let (report, suspicions) = self.finish_checks();
        Analysis::new(report, suspicions)
    }

    fn finish_checks(mut self) -> (Report, Vec<Suspicion>) {
        self.advance(usize::MAX);
        let (findings, suspicions, verdicts) = self.checkers.finish(&self.log);
        (Report { log: self.log, findings, verdicts, diagram: self.diagram.finish() }, suspicions)
    }
}

/// Reads and checks a complete log in one call.
///
/// # Errors
/// If the input is empty, is not text, or contains no events.
pub fn examine(text: &[u8]) -> Result<Report, Unusable> {
    let mut reader = Reader::new();
    reader.push(text)?;
    Ok(Examination::new(reader.finish()?).finish())
}
