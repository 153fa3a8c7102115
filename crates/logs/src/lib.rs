//! Logs of other people's Rafts: reads them, judges them, and makes them fit to be drawn.
//!
//! Whoever writes a Raft spends much of the time reading its logs. This module reads them instead.
//! It knows [four kinds of lines](#lines), keeps what they say as [`Event`]s, checks [eight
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
//! # Lines
//!
//! What a line is written in is found out by looking at it, so one log may mix them:
//! - `000412 VOTE S1 -> S2 term=4`, which anybody's Raft can print (`line`); they are described in
//!   `docs/own_raft.md`;
//! - the JSON that `raftbank run --trace` prints, and the state trace of etcd's Raft (`json`);
//! - the debug lines that the guides to MIT's 6.5840 recommend (`guide`).
//!
//! A log may have other words for the same ([`Reader::with_words`]). Other lines are counted. One that
//! almost fits is a [`Fault`], which says what it lacks.
//!
//! # Caveats
//!
//! - Lines of the same time are taken in the order in which they stand. A log that was put together
//!   from servers with different clocks may show an effect before its cause.
//! - A log may contain several runs, as those of Go's tests do. They are told apart by the lines that
//!   Go prints between them, or by all servers starting with nothing.

mod diagram;
mod event;
mod guide;
mod json;
mod judge;
mod line;
mod log;
mod names;
mod promise;
mod reader;
#[cfg(test)]
mod tests;
mod time;
mod view;

pub use diagram::{Diagram, Message, Point, Reign, Stretch};
pub use event::{Content, Event, Message as Said, Place, Server, Value, What};
pub use judge::FINDINGS_KEPT;
pub use judge::replica::Role;
pub use line::KINDS;
pub use log::{Fault, Log, UnknownWords, Unusable};
pub use names::MAX_SERVERS;
pub use promise::{Finding, Need, Promise, Verdict};
pub use reader::{FAULTS_KEPT, MAX_BYTES, Reader};

use diagram::Draft;
use judge::Judges;

/// A log that is being judged and drawn.
#[derive(Clone, Debug)]
pub struct Examination {
    log: Log,
    judges: Judges,
    draft: Draft,
    /// How many events were looked at, and how many runs have begun.
    seen: usize,
    runs: usize,
}

/// What a log shows.
#[derive(Clone, Debug)]
pub struct Report {
    pub log: Log,
    /// The broken promises, the first first, at most [`FINDINGS_KEPT`].
    pub findings: Vec<Finding>,
    /// What became of each promise, in the order of [`Promise::ALL`].
    pub verdicts: [Verdict; Promise::ALL.len()],
    pub diagram: Diagram,
}

impl Examination {
    /// Begins with a log.
    pub fn new(log: Log) -> Self {
        let judges = Judges::new(log.servers.clone());
        let draft = Draft::new(log.servers.len());
        Self { log, judges, draft, seen: 0, runs: 0 }
    }

    /// Looks at this many more events. True if that was all.
    pub fn advance(&mut self, events: usize) -> bool {
        let until = self.seen.saturating_add(events).min(self.log.events.len());
        for place in self.seen..until {
            if self.log.runs.get(self.runs) == Some(&place) {
                self.runs += 1;
                self.judges.begin_run();
                self.draft.begin_run();
            }
            let event = &self.log.events[place];
            self.judges.observe(event);
            self.draft.observe(event);
        }
        self.seen = until;
        until == self.log.events.len()
    }

    /// How much of the log was looked at, from 0 to 1.
    pub fn progress(&self) -> f64 {
        self.seen as f64 / self.log.events.len().max(1) as f64
    }

    /// Looks at the rest, and says what the log shows.
    pub fn finish(mut self) -> Report {
        self.advance(usize::MAX);
        let (findings, verdicts) = self.judges.finish();
        Report { log: self.log, findings, verdicts, diagram: self.draft.finish() }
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
