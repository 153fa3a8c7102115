//! A log that was read: its text, its servers and its events.

use super::event::{Event, Server, What};
use std::borrow::Cow;
use std::fmt;

/// A log from elsewhere.
#[derive(Clone, Debug)]
pub struct Log {
    pub(super) text: Vec<u8>,
    /// Where each line begins.
    pub(super) lines: Vec<u32>,
    /// The servers' names, in order.
    pub servers: Vec<String>,
    /// What happened, in the order of time.
    pub events: Vec<Event>,
    /// Where runs begin among the events. A log of several tests has several; they have nothing to
    /// do with each other.
    pub runs: Vec<usize>,
    /// How many lines are about something else.
    pub skipped: usize,
    /// Words of its own. [`Reader::with_words`](super::Reader::with_words) gives them a meaning.
    pub unknown_words: UnknownWords,
    /// Lines that almost say something: the first [`FAULTS_KEPT`](super::reader::FAULTS_KEPT).
    pub faults: Vec<Fault>,
    /// How many of those there are.
    pub fault_count: usize,
    /// True if the log goes on where reading had to stop.
    pub is_cut: bool,
}

/// Words that stand where a kind of line should, with how often they do, the most frequent first.
pub type UnknownWords = Vec<(String, usize)>;

/// A line that almost says something.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    /// Which, from 1 on.
    pub line: u32,
    /// What it lacks.
    pub why: String,
}

impl fmt::Display for Fault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}: {}", self.line, self.why)
    }
}

/// Why nothing can be said about a log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Unusable {
    /// There is no text in it.
    Empty,
    /// It is no text.
    Binary,
    /// No line says what a server did.
    NoEvent { lines: usize, nearest: Option<Fault>, unknown_words: UnknownWords },
}

impl fmt::Display for Unusable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Empty => f.write_str("The log is empty."),
            Self::Binary => f.write_str("This is no text. If it is packed, unpack it first."),
            Self::NoEvent { nearest: Some(fault), .. } => {
                write!(f, "No line says what a server did. The nearest is {fault}.")
            }
            Self::NoEvent { nearest: None, unknown_words, .. } if !unknown_words.is_empty() => {
                write!(
                    f,
                    "No line says what a server did in a word that is known here, such as VOTE or \
                     LEAD. The log has '{}' instead.",
                    unknown_words[0].0
                )
            }
            Self::NoEvent { lines, nearest: None, .. } => write!(
                f,
                "None of its lines ({lines}) says what a server did. Print lines such as \
                 '000412 VOTE S1 -> S2 term=4'."
            ),
        }
    }
}

impl std::error::Error for Unusable {}

impl Log {
    /// The name of a server.
    pub fn name(&self, server: Server) -> &str {
        &self.servers[server.place()]
    }

    /// How many lines it has.
    pub fn line_count(&self) -> usize {
        self.lines.len()
    }

    /// The text of a line, from 1 on, without its end.
    pub fn line(&self, number: u32) -> Option<Cow<'_, str>> {
        self.line_bytes(number).map(String::from_utf8_lossy)
    }

    /// The same as it was read.
    pub fn line_bytes(&self, number: u32) -> Option<&[u8]> {
        let place = (number as usize).checked_sub(1)?;
        let from = *self.lines.get(place)? as usize;
        let until = self.lines.get(place + 1).map_or(self.text.len(), |next| *next as usize);
        Some(self.text[from..until].trim_ascii_end())
    }

    /// Brings the events into the order of time within each run, and the runs one behind the other.
    /// What happened at the same time stays in the order of the lines.
    pub(super) fn put_in_order(&mut self) {
        let mut end = 0;
        for (place, from) in self.runs.iter().enumerate() {
            let until = self.runs.get(place + 1).copied().unwrap_or(self.events.len());
            let run = &mut self.events[*from..until];
            run.sort_by_key(|event| event.at_us);
            let begins = run.first().map_or(end, |event| event.at_us);
            if begins < end {
                run.iter_mut().for_each(|event| {
                    event.at_us = event.at_us.saturating_add(end - begins);
                });
            }
            end = run.last().map_or(end, |event| event.at_us);
        }
    }

    /// Lets the log begin at 0 if its times are a clock's: then nobody wants to read their hours.
    pub(super) fn begin_at_zero(&mut self) {
        const HOUR_US: u64 = 3_600_000_000;
        let begin = self.events.first().map_or(0, |event| event.at_us);
        if begin >= HOUR_US {
            self.events.iter_mut().for_each(|event| event.at_us -= begin);
        }
    }

    /// Gives each server the number at its old one's place.
    pub(super) fn renumber(&mut self, new: &[Server]) {
        for event in &mut self.events {
            event.server = new[event.server.place()];
            if let What::Sent(message) | What::Received(message) = &mut event.what {
                message.peer = new[message.peer.place()];
            }
        }
    }
}
