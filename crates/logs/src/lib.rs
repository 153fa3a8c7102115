//! Logs of other people's Rafts: reads them, judges them, and makes them fit to be drawn.
//!
//! Whoever writes a Raft spends much of the time reading its logs. This module reads them instead.
//! It keeps what their lines say as [`Event`]s, checks [eight
//! promises](Promise) that every Raft makes, and names the first that was broken with the lines that
//! prove it.
//!
//! ```
//! use raftbank_logs::{Examination, Reader};
//!
//! let mut reader = Reader::new();
//! reader.push(b"000425 LEAD S1 term=4\n")?;
//! reader.push(b"000431 LEAD S3 term=4\n")?; // pieces as they come, of any size
//! let mut examination = Examination::new(reader.finish()?);
//! while !examination.advance(10_000) {} // between two calls, there is time for other things
//! let report = examination.finish();
//! assert_eq!(report.findings[0].text, "S1 and S3 both led term 4.");
//! assert_eq!(report.findings[0].proof, [1, 2]);
//! # Ok::<(), raftbank_logs::Unusable>(())
//! ```
//!
//! # Stages
//!
//! 1. `read` decodes files, removes the prefixes of collectors, and finds each line's time.
//! 2. `format` parses a line into events. `docs/log-viewer.md` lists the formats.
//! 3. `assemble` finds out who printed each line, and splits the log into runs: tests or Raft groups.
//! 4. `judge` checks the promises in each run. It uses each server's own order and the terms, and
//!    never compares two servers' clocks.
//! 5. `diagnosis` says who led when, and why nobody did.
//!
//! [`FileSet`] and [`Examination::analyze`] give all of it for several files.
//!
//! # Caveats
//!
//! - A log says less than a server knows. What rests on a guess, or on lines that may be missing, is
//!   a [`Suspicion`] and no [`Finding`].

mod analysis;
mod assemble;
mod context;
mod diagnosis;
mod diagram;
mod duration;
mod event;
mod format;
mod judge;
mod legacy;
mod log;
mod property;
mod read;
mod reading;
#[cfg(test)]
mod tests;
mod view;

pub use analysis::{Analysis, Outcome, Suspicion, TestFailure};
pub use context::{Context, Detail, Format, Refusal, Servers};
pub use diagnosis::{Cause, CauseKind, Diagnosis, Health, Period, Statement};
pub use diagram::{Diagram, LeaderSpan, Message, Point, Stretch};
pub use duration::Span;
pub use event::{Content, Event, EventKind, Message as Said, Position, Server, Value};
pub use format::{KINDS, Pattern, PatternError};
pub use judge::FINDINGS_KEPT;
pub use judge::replica::Role;
pub use log::{Fault, Log, Run, SourceFile, Test, UnknownWords, Unusable};
pub use property::{Finding, Need, Property, Verdict};
pub use read::names::MAX_SERVERS;
pub use read::time::Timestamp;
pub use read::{FAULTS_KEPT, FileSet, MAX_BYTES, Options, Reader, Shape};
pub use view::{Moment, Replay, ServerFacts};

pub use crate::legacy::*;

use diagram::Draft;
use judge::Checkers;
use serde::{Deserialize, Serialize};

/// A log that is being judged and drawn.
#[derive(Clone, Debug)]
pub struct Examination {
    log: Log,
    checkers: Checkers,
    draft: Draft,
    /// How many events were looked at, and how many runs have begun.
    seen: usize,
    runs: usize,
}

/// What a log shows.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Report {
    pub log: Log,
    /// The broken promises, the first first, at most [`FINDINGS_KEPT`].
    pub findings: Vec<Finding>,
    /// What became of each promise, in the order of [`Property::ALL`].
    pub verdicts: [Verdict; Property::ALL.len()],
    pub diagram: Diagram,
}

impl Examination {
    /// Begins with a log.
    pub fn new(log: Log) -> Self {
        let checkers = Checkers::default();
        let draft = Draft::new(log.servers.len());
        Self { log, checkers, draft, seen: 0, runs: 0 }
    }

    /// Looks at this many more events. True if that was all.
    pub fn advance(&mut self, events: usize) -> bool {
        let until = self.seen.saturating_add(events).min(self.log.events.len());
        for place in self.seen..until {
            if let Some(run) =
                self.log.run_details.get(self.runs).filter(|it| it.events.start == place)
            {
                self.runs += 1;
                self.checkers.begin_run(&self.log, run);
                self.draft.begin_run();
            }
            self.checkers.step(&self.log);
            self.draft.observe(&self.log.events[place]);
            if self.log.contexts[place].detail == Some(Detail::Boot) {
                self.draft.boot(&self.log.events[place]);
            }
        }
        self.seen = until;
        until == self.log.events.len()
    }

    /// How much of the log was looked at, from 0 to 1.
    pub fn progress(&self) -> f64 {
        self.seen as f64 / self.log.events.len().max(1) as f64
    }

    /// Looks at the rest, and says what the log shows.
    pub fn finish(self) -> Report {
        self.conclude().0
    }

    /// The same, with the verdict and a diagnosis of each run.
    pub fn analyze(self) -> Analysis {
        let (report, suspicions) = self.conclude();
        Analysis::new(report, suspicions)
    }

    fn conclude(mut self) -> (Report, Vec<Suspicion>) {
        self.advance(usize::MAX);
        let (findings, suspicions, verdicts) = self.checkers.finish();
        (Report { log: self.log, findings, verdicts, diagram: self.draft.finish() }, suspicions)
    }
}

/// Reads and judges a log that is there as a whole.
///
/// # Errors
/// If nothing can be said about it.
pub fn examine(text: &[u8]) -> Result<Report, Unusable> {
    let mut reader = Reader::new();
    reader.push(text)?;
    Ok(Examination::new(reader.finish()?).finish())
}
