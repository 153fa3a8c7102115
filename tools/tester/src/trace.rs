//! The log of a run, in the lines that `raftbank check` and the page read.
//!
//! The simulated world, the inference of Raft's events from messages, and the nodes' standard error
//! all add lines to one [`Trace`], each with its [`Source`]. [`Trace::render`] makes a log from
//! some of the sources, so that inferred and printed lines are checked apart.

use crate::protocol::{Node, excerpt};
use raftbank_logs::KINDS;
use std::fmt::{self, Write};
use std::ops::Range;

/// The most bytes of standard error that a run keeps.
const MAX_NOTE_BYTES: usize = 8 << 20;

/// The words with which Python, Java, Rust and Go begin to report the death of a thread.
const TRACEBACKS: [&str; 4] =
    ["Traceback (most recent call last)", "Exception in thread \"", " panicked at ", "panic: "];

/// The most lines of a traceback that a report shows. Python's last ones name the error.
const TRACEBACK_LINES: usize = 12;

/// A line's position in the trace. Later lines have higher ones.
pub(crate) type LineId = usize;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Source {
    /// Faults and clients.
    Tester,
    /// A node's `START` line, for a log that has Raft's events. It makes the node a follower.
    Start,
    /// The same start as a `BOOT` line, for a log without Raft's events.
    Boot,
    /// Derived from the nodes' messages.
    Inferred,
    /// A line of `docs/log-viewer.md` that a node printed on its standard error.
    Printed,
    /// Such a line as a note, for a log that is made of other lines.
    PrintedNote,
    /// Anything else that it printed there.
    Note,
    /// An inferred line that turned out to be unreliable.
    Retracted,
}

#[derive(Debug, Default)]
pub(crate) struct Trace {
    pub now_ms: u64,
    text: String,
    lines: Vec<Line>,
    note_bytes: usize,
    /// A node has printed a line of its own.
    pub has_printed: bool,
}

#[derive(Debug)]
struct Line {
    source: Source,
    at_ms: u64,
    range: Range<usize>,
}

/// The lines of some sources, under a title.
pub(crate) struct Rendered {
    pub text: String,
    /// The ids of all lines but the title.
    ids: Vec<LineId>,
}

impl Trace {
    pub(crate) fn add(&mut self, source: Source, line: fmt::Arguments) -> LineId {
        let start = self.text.len();
        writeln!(self.text, "{:06}ms {line}", self.now_ms).expect("a string takes any text");
        self.lines.push(Line { source, at_ms: self.now_ms, range: start..self.text.len() });
        self.lines.len() - 1
    }

    /// Adds the line which says that a message of Raft's never arrived.
    pub(crate) fn add_loss(&mut self, (from, to): (Node, Node), packet: u64) {
        self.add(Source::Inferred, format_args!("LOST {from} -> {to} packet={packet}"));
    }

    /// Adds a line of a node's standard error, with the tester's time.
    ///
    /// If a crash interrupted the step (`is_torn`), it is unknown how much of it took effect. The
    /// checkers tolerate entries lost in a crash, but not lost votes. So only `STORE` and
    /// `TRUNCATE` then count as events, and other lines become notes.
    pub(crate) fn add_note(&mut self, node: Node, line: &str, is_torn: bool) {
        let line = excerpt(line).replace(char::is_control, " ");
        match parse_event(node, &line) {
            Some((kind, event)) if !is_torn || matches!(kind, "STORE" | "TRUNCATE") => {
                self.has_printed |= kind != "START";
                self.add(Source::Printed, format_args!("{event}"));
                self.add_text(Source::PrintedNote, node, &line);
            }
            _ => self.add_text(Source::Note, node, &line),
        }
    }

    fn add_text(&mut self, source: Source, node: Node, text: &str) {
        if self.note_bytes > MAX_NOTE_BYTES {
            return;
        }
        self.note_bytes += text.len() + size_of::<Line>();
        if self.note_bytes > MAX_NOTE_BYTES {
            self.add(Source::Note, format_args!("NOTE {node} (further notes are left out)"));
        } else {
            self.add(source, format_args!("NOTE {node} {text}"));
        }
    }

    /// Withdraws the lines of these kinds that have been inferred so far.
    pub(crate) fn retract(&mut self, kinds: &[&str]) {
        for line in self.lines.iter_mut().filter(|line| line.source == Source::Inferred) {
            let kind = self.text[line.range.clone()].split(' ').nth(1);
            if kind.is_some_and(|kind| kinds.contains(&kind)) {
                line.source = Source::Retracted;
            }
        }
    }

    /// Returns the last traceback up to this time. Each line begins with its node.
    pub(crate) fn last_traceback(&self, until_ms: u64) -> Vec<String> {
        let is_note =
            |id: &LineId| self.lines[*id].source == Source::Note && self.time_ms(*id) <= until_ms;
        let notes = (0..self.lines.len()).filter(is_note);
        let notes: Vec<_> =
            notes.filter_map(|id| self.text(id).split_once("NOTE ")?.1.split_once(' ')).collect();
        let begins = |(_, text): &(&str, &str)| TRACEBACKS.iter().any(|words| text.contains(words));
        let Some(start) = notes.iter().rposition(begins) else { return Vec::new() };

        // Take that node's lines from there on, and keep the first and the last ones.
        let mut lines = Vec::new();
        for (node, text) in notes[start..].iter().filter(|(node, _)| *node == notes[start].0) {
            lines.push(format!("{node}: {text}"));
            // The frames are indented, and the error follows them.
            if lines.len() > 1 && !text.starts_with(' ') {
                break;
            }
        }
        let skipped = 1..lines.len().saturating_sub(TRACEBACK_LINES - 1).max(1);
        lines.drain(skipped);
        lines
    }

    pub(crate) fn bytes(&self) -> usize {
        self.text.len() + self.lines.len() * size_of::<Line>()
    }

    pub(crate) fn last(&self) -> LineId {
        self.lines.len() - 1
    }

    pub(crate) fn text(&self, id: LineId) -> &str {
        self.text[self.lines[id].range.clone()].trim_end()
    }

    pub(crate) fn time_ms(&self, id: LineId) -> u64 {
        self.lines[id].at_ms
    }

    pub(crate) fn render(&self, title: &str, sources: &[Source], until_ms: u64) -> Rendered {
        let title: String = title.chars().filter(|letter| !letter.is_control()).collect();
        let mut rendered = Rendered { text: format!("RAFTBANK TEST {title}\n"), ids: Vec::new() };
        let lines = self.lines.iter().take_while(|line| line.at_ms <= until_ms);
        for (id, line) in lines.enumerate().filter(|(_, line)| sources.contains(&line.source)) {
            rendered.text += &self.text[line.range.clone()];
            rendered.ids.push(id);
        }
        rendered
    }
}

/// The kind of a line of `docs/log-viewer.md` about this node, and the line without its time.
fn parse_event(node: Node, line: &str) -> Option<(&str, &str)> {
    let line = line
        .trim_start_matches(|letter: char| letter.is_ascii_digit() || " .:-+[]".contains(letter));
    let mut words = line.split_whitespace();
    let kind = words.next().filter(|word| KINDS.iter().any(|(kind, _)| kind == word))?;
    let is_own = words.next().and_then(Node::parse) == Some(node);
    let has_fields =
        words.next().is_some_and(|word| word.contains('=') || word == "->" || word == "<-");
    (is_own && has_fields && !matches!(kind, "NOTE" | "CRASH")).then_some((kind, line))
}

impl Rendered {
    /// Line numbers count from 1, and the title takes the first.
    const FIRST_NUMBER: u32 = 2;

    pub(crate) fn id(&self, number: u32) -> Option<LineId> {
        self.ids.get(number.checked_sub(Self::FIRST_NUMBER)? as usize).copied()
    }

    /// Ends the log with the line that tells the log reader and the page what failed, and which
    /// lines prove it.
    pub(crate) fn conclude(self, proof: &[LineId], text: &str) -> String {
        let numbers = proof.iter().filter_map(|id| Some(self.number(*id)?.to_string()));
        let numbers = numbers.collect::<Vec<_>>().join(",");
        let own_number = self.ids.len() as u32 + Self::FIRST_NUMBER;
        self.text + &format!("RAFTBANK FAILED proof={numbers}/{own_number} {text}\n")
    }

    pub(crate) fn number(&self, id: LineId) -> Option<u32> {
        self.ids.binary_search(&id).ok().map(|position| position as u32 + Self::FIRST_NUMBER)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_traceback_is_found_among_other_notes() {
        let mut trace = Trace::default();
        trace.add_note(Node(1), "Traceback (most recent call last):", false);
        for _ in 0..20 {
            trace.add_note(Node(1), "  File raft.py", false);
            trace.add_note(Node(2), "became leader", false);
        }
        ["KeyError: 7", "tick"].iter().for_each(|line| trace.add_note(Node(1), line, false));
        let lines = trace.last_traceback(0);
        assert_eq!((lines.len(), &*lines[11]), (12, "n1: KeyError: 7"));
        assert!(lines[0].starts_with("n1: Traceback"));
    }

    #[test]
    fn only_a_nodes_own_lines_are_taken_from_its_notes() {
        for (line, is_torn, expected) in [
            ("LEAD n1 term=4", false, Some("000007ms LEAD n1 term=4")),
            ("12:00:01.5 GRANT n1 -> n0 term=4", false, Some("000007ms GRANT n1 -> n0 term=4")),
            ("GRANT n1 -> n0 term=4", true, None),
            ("STORE n1 index=1 term=4", true, Some("000007ms STORE n1 index=1 term=4")),
            ("LEAD n2 term=4", false, None),
            ("VOTE n1 has been received", false, None),
            ("became leader", false, None),
            ("CUT n1 -> n2", false, None),
        ] {
            let mut trace = Trace { now_ms: 7, ..Trace::default() };
            trace.add_note(Node(1), line, is_torn);
            assert_eq!(trace.has_printed.then(|| trace.text(0)), expected, "{line}");
        }
    }
}
