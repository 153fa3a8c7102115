//! The rows of the log viewer's text view: the lines around the current event, or the matches of an
//! incremental search.

use super::{LoadedLog, cite};
use raftbank_logs::Log;
use raftbank_ui::text::word_search::SearchTerms;
use std::collections::BTreeSet;

/// Maximum number of matching lines shown.
pub(crate) const SHOWN_MAX: usize = 200;

/// An incremental search through the log's lines.
#[derive(Default)]
pub(crate) struct Search {
    pub text: String,
    /// The number of lines that have been searched.
    seen: u32,
    /// The first [`SHOWN_MAX`] matching lines.
    pub found: Vec<u32>,
    pub count: usize,
}

impl Search {
    pub(crate) fn new(text: String) -> Self {
        Self { text, ..Self::default() }
    }

    pub(crate) fn is_on(&self) -> bool {
        !self.text.trim().is_empty()
    }

    /// Searches up to `lines` more lines. Returns true when the search is complete.
    pub(crate) fn advance(&mut self, log: &Log, lines: u32) -> bool {
        let (wanted, last) = (SearchTerms::new(&self.text), log.line_count() as u32);
        let until = if self.is_on() { self.seen.saturating_add(lines).min(last) } else { 0 };
        for line in self.seen + 1..=until {
            if wanted.is_in(&log.line(line).unwrap_or_default()) {
                self.count += 1;
                if self.found.len() < SHOWN_MAX {
                    self.found.push(line);
                }
            }
        }
        self.seen = until;
        !self.is_on() || until == last
    }
}

/// Number of lines shown before and after the current one.
const CONTEXT_LINES: u32 = 40;

/// A row of the text view.
pub(crate) struct Row {
    pub line: u32,
    /// The timestamp, if `text` is only the line's message. Otherwise empty.
    pub time: String,
    pub location: String,
    pub text: String,
    /// CSS class: `breaks` for the line of the violation, `cited` for evidence in the sidebar.
    pub role: Option<&'static str>,
    pub is_current: bool,
    pub ends_file: bool,
}

impl LoadedLog {
    /// Selects the next match, wrapping around after the last.
    pub(crate) fn next_found(&mut self) {
        let (found, at) = (&self.search.found, self.line.unwrap_or_default());
        let next = found.iter().find(|line| **line > at).or(found.first()).copied();
        next.into_iter().for_each(|line| self.choose(line));
    }

    /// Returns the rows to show: the matches of a search, or else the events or all the lines
    /// around the current one.
    pub(crate) fn rows(&self) -> Vec<Row> {
        let (log, current) = (self.log(), self.current_line());

        // Choose the lines. A key line is one that was parsed as an event. It comes with that
        // event, and is shown once even if it has several.
        let lines: Vec<(u32, Option<usize>)> = if self.search.is_on() {
            self.search.found.iter().map(|line| (*line, None)).collect()
        } else if self.key_lines_only {
            let run = &self.run().events;
            let mut seen = BTreeSet::new();
            let first = self.at.saturating_sub(CONTEXT_LINES as usize).max(run.start);
            let events = first..(self.at + 1 + CONTEXT_LINES as usize).min(run.end);
            let lines = events.map(|event| (log.events[event].line, Some(event)));
            lines.filter(|(line, _)| seen.insert(*line)).collect()
        } else {
            let last = (current + CONTEXT_LINES).min(log.line_count() as u32);
            (current.saturating_sub(CONTEXT_LINES).max(1)..=last).map(|line| (line, None)).collect()
        };

        // The lines that the sidebar cites are highlighted.
        let evidence = self.sidebar.sections.iter().flat_map(|section| &section.evidence);
        let sources = evidence.filter_map(|evidence| evidence.source.as_ref());
        let cited: BTreeSet<u32> = sources.map(|source| log.events[source.event].line).collect();
        let row = |(line, event): (u32, Option<usize>)| Row {
            line,
            time: event.map_or_default(|event| cite::exact_time(log, event)),
            location: cite::location(log, line),
            text: cite::message_or_line(log, line, event),
            role: match self.proof() {
                Some((last, _)) if last == line => Some("breaks"),
                _ => cited.contains(&line).then_some("cited"),
            },
            is_current: line == current,
            ends_file: log.files().len() > 1
                && log.locate(line).is_some_and(|(file, _)| file.lines.end == line + 1),
        };
        lines.into_iter().map(row).collect()
    }
}
