//! [`Log`], the result of reading log files: their text, servers, events and runs.

use crate::context::{Context, Format, Servers};
use crate::event::{Event, Server};
use crate::read::{Shape, SizeLimit, TimeZone, is_summary, plain_text, trim};
use serde::{Deserialize, Serialize};
use std::borrow::Cow;
use std::collections::BTreeSet;
use std::fmt;
use std::ops::Range;

const NO_EVENT: &str = "No line was recognised as a Raft event.";

/// The sentences for a log in none of the formats.
pub(crate) const FORMATS: &str = "Raftbank reads the elections of etcd, HashiCorp Raft (Consul, \
    Nomad, Vault), raft-rs and KRaft, and the debug output of a student's Raft. Other lines need a \
    pattern.";

/// The parsed log of a Raft cluster, read from one or more files.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Log {
    #[serde(with = "serde_bytes")]
    pub(crate) text: Vec<u8>,
    /// The byte offset at which each line begins.
    pub(crate) lines: Vec<u32>,
    /// The servers' names, in order. See [`Log::name_in`] for logs of many Raft groups.
    pub servers: Vec<String>,
    /// The events: each server's in its own order, merged by time within each run.
    pub events: Vec<Event>,
    /// The number of lines without a Raft event.
    pub skipped: usize,
    /// Unrecognised keywords. [`Options::words`](crate::Options::words) maps them to kinds.
    pub unknown_words: UnknownWords,
    /// The first [`FAULTS_KEPT`](crate::FAULTS_KEPT) malformed lines.
    pub faults: Vec<Fault>,
    /// The total number of malformed lines.
    pub fault_count: usize,
    /// Whether a part of the input was left out for its size.
    pub is_cut: bool,
    pub(crate) size_limit: Option<SizeLimit>,
    pub(crate) files: Vec<SourceFile>,
    pub(crate) contexts: Vec<Context>,
    pub(crate) formats: BTreeSet<Format>,
    pub(crate) runs: Vec<Run>,
    pub(crate) tests: Vec<Test>,
    pub(crate) shapes: Vec<Shape>,
    pub(crate) notices: Vec<String>,
    /// The IDs of [`Self::servers`], if they differ from the names.
    pub(crate) ids: Option<Vec<String>>,
    pub(crate) zone: Option<TimeZone>,
    /// The first line of a program whose format is not supported.
    pub(crate) unsupported: Option<Fault>,
    /// The first piece of evidence that was left out, as a clause such as `line 12 is malformed`.
    pub(crate) gap: Option<String>,
}

/// One of the files that a log was read from.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SourceFile {
    /// The file's name, or empty. It is untrusted text, so escape it.
    pub name: String,
    /// The file's lines, numbered from 1 across all files. [`Log::locate`] gives the number within
    /// the file.
    pub lines: Range<u32>,
    /// The number of lines at the file's start that were left out for the log's size.
    pub lines_left_out: u32,
    /// Whether the file was too long to read to its end.
    pub(crate) is_unfinished: bool,
    pub(crate) is_newest_first: bool,
    /// The name of the encoding that was guessed, unless the file is in Unicode.
    pub(crate) code_page: Option<String>,
}

/// The events of one cluster: a test, a TiKV region, or the whole log. Each run is checked
/// separately.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Run {
    /// The run's positions in [`Log::events`]. Never empty.
    pub events: Range<usize>,
    /// The name of the test, Raft group or file, if one distinguishes this run from the others.
    pub name: Option<String>,
    /// The position of the run's test in [`Log::tests`].
    pub test: Option<usize>,
    /// All servers that the run mentions.
    pub servers: Servers,
    /// The servers that printed lines in the run.
    pub speakers: Servers,
    /// Whether the first entry has index 0. Events keep the log's own indexes.
    pub is_zero_based: bool,
    /// The servers' names, if they are not those of [`Log::servers`].
    pub(crate) names: Option<Vec<String>>,
    /// The reason, if any, why the run may really be several clusters.
    pub(crate) ambiguity: Option<String>,
}

/// A test, as its test harness reported it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Test {
    pub name: String,
    /// `None` if the log ends before the verdict.
    pub passed: Option<bool>,
    /// The harness's lines that give the verdict and its reasons.
    pub lines: Vec<u32>,
    pub(crate) facts: crate::course::TestFacts,
}

/// Unrecognised words found in the position of a line kind, with their counts, most frequent first.
pub type UnknownWords = Vec<(String, usize)>;

/// A malformed line: one that nearly matches a format.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Fault {
    /// The line number, starting at 1.
    pub line: u32,
    /// A description of the problem.
    pub why: String,
}

impl fmt::Display for Fault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}: {}", self.line, self.why)
    }
}

/// The reason why a log cannot be analysed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Unusable {
    /// The input is empty or only whitespace.
    Empty,
    /// The input is not text.
    Binary,
    /// No line was recognised as a Raft event.
    NoEvent { nearest: Option<Fault>, unknown_words: UnknownWords },
    /// The log has no event, and these sentences say why, or whose log it is.
    Explained(String),
}

impl fmt::Display for Unusable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Empty => f.write_str("The log is empty."),
            Self::Binary => {
                f.write_str("This is not a text file. If it is compressed, unpack it first.")
            }
            Self::Explained(why) => f.write_str(why),
            Self::NoEvent { nearest, unknown_words } => {
                write!(f, "{NO_EVENT} ")?;
                match (nearest, unknown_words.first()) {
                    (Some(fault), _) => write!(f, "The closest is {fault}."),
                    (_, Some((word, _))) => write!(f, "'{word}' is no keyword like VOTE or LEAD."),
                    _ => f.write_str(FORMATS),
                }
            }
        }
    }
}

impl std::error::Error for Unusable {}

impl Log {
    /// Returns the name of a server.
    pub fn name(&self, server: Server) -> &str {
        &self.servers[server.index()]
    }

    /// Returns the number of lines.
    pub fn line_count(&self) -> usize {
        self.lines.len()
    }

    /// Returns the text of a line, numbered from 1, without its line ending.
    pub fn line(&self, number: u32) -> Option<Cow<'_, str>> {
        self.line_bytes(number).map(String::from_utf8_lossy)
    }

    /// Like [`Self::line`], but returns the raw bytes.
    pub(crate) fn line_bytes(&self, number: u32) -> Option<&[u8]> {
        let position = (number as usize).checked_sub(1)?;
        let from = *self.lines.get(position)? as usize;
        let until = self.lines.get(position + 1).map_or(self.text.len(), |next| *next as usize);
        Some(self.text[from..until].trim_ascii_end())
    }

    /// Returns the text of a line without colour codes, and with straight quotes.
    pub fn plain_line(&self, number: u32) -> Option<String> {
        let line = String::from_utf8_lossy(trim(self.line_bytes(number)?));
        Some(plain_text(line.trim_start_matches('\u{feff}')).trim_ascii().to_owned())
    }

    /// Returns the line of the event at this position, if possible without prefixes, timestamp and
    /// JSON.
    pub fn message(&self, event: usize) -> String {
        self.message_at(self.events[event].line, &self.contexts[event])
    }

    /// Like [`Self::message`], for an event that is not in the log.
    pub(crate) fn message_at(&self, line: u32, context: &Context) -> String {
        let line = self.plain_line(line).unwrap_or_default();
        let (start, end) = context.message;
        match line.get(start.into()..end.into()) {
            Some(message) if !message.is_empty() => message.to_owned(),
            _ => line,
        }
    }

    pub fn files(&self) -> &[SourceFile] {
        &self.files
    }

    /// Returns the file of a line, and the line's number in that file.
    pub fn locate(&self, line: u32) -> Option<(&SourceFile, u32)> {
        let file = self.files.get(self.files.partition_point(|file| file.lines.end <= line))?;
        Some((file, file.lines_left_out.saturating_add(line.checked_sub(file.lines.start)? + 1)))
    }

    /// Returns the metadata for each of [`Self::events`].
    pub fn contexts(&self) -> &[Context] {
        &self.contexts
    }

    /// Returns the runs, in the order of their events. Runs, such as separate tests, are independent.
    pub fn runs(&self) -> &[Run] {
        &self.runs
    }

    /// Returns the run of the event at this position.
    pub fn run_of(&self, event: usize) -> &Run {
        &self.runs[self.runs.partition_point(|run| run.events.end <= event)]
    }

    /// Returns the names of a run's servers, by number. If the Raft groups of a log have more than
    /// [`MAX_SERVERS`](crate::MAX_SERVERS) servers together, each group numbers its own, and
    /// [`Self::servers`] only has placeholders.
    pub(crate) fn names_in<'a>(&'a self, run: &'a Run) -> &'a [String] {
        run.names.as_deref().unwrap_or(&self.servers)
    }

    pub fn name_in<'a>(&'a self, run: &'a Run, server: Server) -> &'a str {
        &self.names_in(run)[server.index()]
    }

    /// Returns the ID or address by which Raft's own lines refer to each of [`Self::servers`].
    pub fn ids(&self) -> &[String] {
        self.ids.as_deref().unwrap_or(&self.servers)
    }

    /// Like [`Self::name_in`], but returns the server's ID or address.
    pub fn id_in<'a>(&'a self, run: &'a Run, server: Server) -> &'a str {
        &run.names.as_deref().unwrap_or(self.ids())[server.index()]
    }

    /// Returns the time zone of the events' times, unless none is a time of day.
    pub fn time_zone(&self) -> Option<TimeZone> {
        self.zone
    }

    /// Returns an explanation if the log has no events because its format is not supported.
    pub fn unsupported(&self) -> Option<&str> {
        let fault = self.unsupported.as_ref()?;
        self.formats.is_empty().then_some(&*fault.why)
    }

    /// Returns the number of distinct servers over all runs, or more if a tester says so.
    pub fn server_count(&self) -> usize {
        let names = self.runs.iter().flat_map(|run| self.names_in(run));
        let stated = self.tests.iter().filter_map(|test| test.facts.servers);
        stated.fold(names.collect::<BTreeSet<_>>().len(), usize::max)
    }

    /// Returns the formats in which events were found. Without events, it returns those of the
    /// supported products whose loggers were recognised.
    pub fn formats(&self) -> BTreeSet<Format> {
        self.formats.clone()
    }

    /// Returns the tests in the order of the log, including those without events.
    pub fn tests(&self) -> &[Test] {
        &self.tests
    }

    /// Returns the lines that need a pattern, grouped by their text without numbers: the wins in free
    /// text, and then the lines that were not understood, most frequent first.
    pub fn unread_shapes(&self) -> &[Shape] {
        &self.shapes
    }

    /// Returns sentences on how the log was read: first the limits that were hit, then skipped
    /// files, reversed order, clocks that disagree.
    pub fn notices(&self) -> &[String] {
        &self.notices
    }

    /// Returns the error to report if the log has no events.
    pub fn unusable(&self) -> Option<Unusable> {
        self.events.is_empty().then(|| match self.why_no_event() {
            Some(why) => Unusable::Explained(why),
            None => Unusable::NoEvent {
                nearest: self.faults.first().cloned(),
                unknown_words: self.unknown_words.clone(),
            },
        })
    }

    /// Says why a log has no events, if that is more than a malformed line or an unknown keyword.
    fn why_no_event(&self) -> Option<String> {
        // The part that was left out may have events, so nothing follows about the format.
        if let Some(headline) = self.size_headline() {
            return Some(format!("{headline} No line of the rest was recognised as a Raft event."));
        }
        if let Some(advice) = self.indented_json_advice() {
            return Some(advice);
        }
        if let Some(format) = self.formats.first() {
            return Some(format!(
                "This looks like a log of {}, but no election was recognised. To have its \
                 elections checked, give the log reader whole logs, of all servers.",
                format.name()
            ));
        }
        if let Some(unsupported) = &self.unsupported {
            return Some(unsupported.why.clone());
        }
        // Only the author of a Raft can change what it prints, and a test is the sign of one.
        let advice =
            format!("{NO_EVENT} A Raft of your own can print '000412 VOTE S1 -> S2 term=4'.");
        let mut lines = (1..=self.line_count() as u32).filter_map(|number| self.line(number));
        let is_tested = !self.tests.is_empty() || lines.any(|line| is_summary(&line));
        (is_tested && self.faults.is_empty() && self.unknown_words.is_empty()).then_some(advice)
    }

    /// Asks for one record on each line, if some are spread over several, as `jq` prints them.
    pub(crate) fn indented_json_advice(&self) -> Option<String> {
        let text = |number: u32| self.line_bytes(number).map(trim);
        let is_field = |line: &[u8]| line.starts_with(b"\"") && line.ends_with(b",");
        let first = (1..self.line_count() as u32).find(|number| {
            text(*number).is_some_and(|line| line == b"{") && text(number + 1).is_some_and(is_field)
        })?;
        Some(format!(
            "A JSON record on several lines, as at {}, cannot be read. Put each record on one \
             line, for example with `jq -c . FILE`.",
            self.place(first)
        ))
    }

    /// Returns `a.log:12`, or `line 12` if there is one file.
    pub(crate) fn place(&self, line: u32) -> String {
        match self.locate(line) {
            Some((file, line)) if self.files.len() > 1 => format!("{}:{line}", file.name),
            located => format!("line {}", located.map_or(line, |(_, line)| line)),
        }
    }

    pub(crate) fn empty() -> Self {
        Self {
            text: Vec::new(),
            lines: Vec::new(),
            servers: Vec::new(),
            events: Vec::new(),
            skipped: 0,
            unknown_words: Vec::new(),
            faults: Vec::new(),
            fault_count: 0,
            is_cut: false,
            size_limit: None,
            files: Vec::new(),
            contexts: Vec::new(),
            formats: BTreeSet::new(),
            runs: Vec::new(),
            tests: Vec::new(),
            shapes: Vec::new(),
            notices: Vec::new(),
            ids: None,
            zone: None,
            unsupported: None,
            gap: None,
        }
    }
}
