//! Reads logs as exams, lecture notes and spreadsheets print them.
//!
//! The text passes through these stages:
//!
//! 1. [`token`] splits it into words, marks and bracketed groups.
//! 2. [`rows`] finds the rows, and [`heading`] the indexes and the extra columns of a table.
//! 3. [`label`] and [`notes`] separate each row's name and remarks from its entries.
//! 4. [`entries`] finds the numbers of each entry, and [`notation`] decides which one is the term.
//! 5. [`commands`] compares the entries' commands, which the questions otherwise ignore.
//!
//! Two rules hold throughout. A row that is not clearly a log is an error, never a server. And if
//! two readings are plausible, the reader names both and takes neither.

mod commands;
mod entries;
mod heading;
mod label;
mod notation;
mod notes;
mod rows;
mod servers;
mod token;

use crate::{Givens, Layout, Logs, MAX_FIRST_INDEX, ParseError, TermError};
use raftbank_raft::base::{Index, ServerId};
use rows::Row;

/// The maximum length of a text in bytes. The largest exercise needs less than half of it.
const TEXT_MAX: usize = 30_000;

/// Logs as they were read from a text. Their terms have not been validated.
#[derive(Clone, Debug)]
pub struct Table<'a> {
    /// The word of each entry's term, log by log.
    pub rows: Vec<Vec<&'a str>>,
    pub layout: Layout,
    /// The leader, the current terms and the servers that are down, as far as notes give them.
    pub givens: Givens,
    pub notation: Notation,
    /// The notes and comments that no question uses.
    pub unused: Vec<String>,
}

/// A way to read the numbers of a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Notation {
    /// Every number is a term.
    Terms,
    /// Every digit is a term, as in `133`.
    Digits,
    /// The first row holds the indexes.
    Heading,
    /// Only the rows that have a name are logs.
    Named,
    IndexTerm,
    TermIndex,
    TermCommand,
    /// `3.2` is the second entry of term 3.
    TermCount,
    /// The last row is no log, but a total or the like.
    Footer,
}

impl Notation {
    pub const ALL: &[Self] = &[
        Self::Terms,
        Self::Digits,
        Self::Heading,
        Self::Named,
        Self::IndexTerm,
        Self::TermIndex,
        Self::TermCommand,
        Self::TermCount,
        Self::Footer,
    ];

    /// Returns the notation's name on the command line and in JSON.
    pub fn key(self) -> &'static str {
        match self {
            Self::Terms => "terms",
            Self::Digits => "digits",
            Self::Heading => "heading",
            Self::Named => "named",
            Self::IndexTerm => "index-term",
            Self::TermIndex => "term-index",
            Self::TermCommand => "term-command",
            Self::TermCount => "term-count",
            Self::Footer => "footer",
        }
    }
}

/// One of the two readings of an ambiguous text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reading {
    /// The notation to pass to [`Table::read`] for this reading.
    pub notation: Notation,
    pub description: String,
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ReadError {
    #[error("this can be read in two ways: {}, or {}", .0[0].description, .0[1].description)]
    Ambiguous(Box<[Reading; 2]>),
    /// `row` counts from 1.
    #[error(
        "row {row}: “{text}” is not a log; remove it, or write a name and terms, such as S1: 1 1 2, \
         or S1: - for an empty log"
    )]
    NotALog { row: usize, text: String },
    #[error("two logs are named {0}; give each server one log")]
    SameName(String),
    #[error("the indexes must count up by one, and begin at the same index in every log")]
    Indexes,
    #[error("the first index is at most {MAX_FIRST_INDEX} here")]
    FirstIndex,
    #[error("the text is longer than {} KB; paste only the logs", TEXT_MAX / 1000)]
    TooLong,
    /// A bad entry, with the server's name and the index as they were typed.
    #[error("{server}, index {index}: {error}")]
    Entry { server: String, index: i64, error: TermError },
    #[error(transparent)]
    Logs(ParseError),
}

impl ReadError {
    /// Restates a parse error with a layout's names and indexes.
    pub fn in_layout(error: ParseError, layout: &Layout) -> Self {
        let ParseError::Entry { log, index, error } = error else { return Self::Logs(error) };
        let server =
            ServerId::new(log as u8).map_or(format!("S{log}"), |server| layout.name(server));
        Self::Entry { server, index: layout.index(Index(index as u64)), error }
    }

    fn ambiguous(readings: [(Notation, String); 2]) -> Self {
        let reading = |(notation, description)| Reading { notation, description };
        Self::Ambiguous(Box::new(readings.map(reading)))
    }
}

impl<'a> Table<'a> {
    /// Reads a text with one log on each line. On a single line, semicolons separate logs.
    ///
    /// `choices` answer the questions of earlier [`ReadError::Ambiguous`] errors.
    pub fn read(text: &'a str, choices: &[Notation]) -> Result<Self, ReadError> {
        if text.len() > TEXT_MAX {
            return Err(ReadError::TooLong);
        }
        Self::of_rows(rows::of_text(text, choices)?, choices)
    }

    /// Reads rows that are already separate. An empty row is an empty log.
    pub fn read_rows(rows: &[&'a str], choices: &[Notation]) -> Result<Self, ReadError> {
        if rows.iter().map(|row| row.len() + 1).sum::<usize>() > TEXT_MAX {
            return Err(ReadError::TooLong);
        }
        Self::of_rows(rows::of_list(rows), choices)
    }

    /// Validates the terms.
    pub fn logs(&self) -> Result<Logs, ReadError> {
        match Logs::from_words(&self.rows) {
            Ok(logs) => Ok(logs.with_layout(self.layout.clone())),
            Err(error) => Err(ReadError::in_layout(error, &self.layout)),
        }
    }

    /// Runs the stages that follow the splitting into rows.
    fn of_rows(mut rows: Vec<Row<'a>>, choices: &[Notation]) -> Result<Self, ReadError> {
        let mut unused = rows::take_comments(&mut rows);
        let heading = heading::take(&mut rows, choices)?;
        unused.extend(heading::take_footer(&mut rows, choices)?);
        let (servers, general) = servers::collect(rows, choices)?;
        let bodies: Vec<_> = servers.iter().map(|server| server.body.as_slice()).collect();
        let terms = notation::read(&bodies, heading, choices)?;
        if terms.first_index > MAX_FIRST_INDEX {
            return Err(ReadError::FirstIndex);
        }

        // Gather what the text says besides the terms: names, indexes, size and notes.
        let mut layout = Layout::default();
        layout.set_names(servers::names(&servers)?);
        layout.set_first_index(terms.first_index);
        layout.set_clash(commands::find_clash(&terms, &servers, &mut unused));
        let all_notes = || [&general].into_iter().chain(servers.iter().map(|server| &server.notes));
        layout.set_cluster_size(all_notes().find_map(|notes| notes.cluster_size));
        for note in all_notes().flat_map(|notes| &notes.unused) {
            if !unused.contains(note) {
                unused.push(note.clone());
            }
        }
        let givens = servers::givens(&servers);
        Ok(Self { rows: terms.rows, layout, givens, notation: terms.notation, unused })
    }
}
