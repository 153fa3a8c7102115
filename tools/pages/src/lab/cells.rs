//! The lab's editable grid of logs. Each cell holds raw text, which may not be a valid term yet.

use percent_encoding::{NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};
use raftbank_lab::{Logs, MAX_ENTRIES, MAX_LOGS, ParseError, TermError, parse_log, parse_term};
use std::rc::Rc;

/// Zero-based row (server) and column (entry).
pub(crate) type Cell = (usize, usize);

/// The text of every entry, row by row. Cheap to clone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Cells(Rc<Vec<Vec<String>>>);

impl Cells {
    fn new(rows: impl Iterator<Item = Vec<String>>) -> Self {
        Self(Rc::new(rows.collect()))
    }

    pub(crate) fn of(logs: &Logs) -> Self {
        Self::new(logs.iter().map(|(_, log)| log.iter().map(ToString::to_string).collect()))
    }

    /// Parses logs from a link. Keeps one row or entry over the limit, so that the error can be
    /// shown.
    pub(super) fn from_code(code: &str) -> Self {
        let row =
            |words: Vec<&str>| words.into_iter().take(MAX_ENTRIES + 1).map(unescape).collect();
        Self::new(Logs::split_code(code).into_iter().take(MAX_LOGS + 1).map(row))
    }

    /// Encodes the cells for a link. For valid logs, this is [`Logs::to_code`].
    pub(super) fn to_code(&self) -> String {
        let word =
            |text: &String| parse_term(text).map_or_else(|_| escape(text), |term| term.to_string());
        let code = |row: &Vec<String>| match filled(row) {
            [] => "0".to_owned(),
            // A single 0 would be read as an empty log.
            [only] if only == "0" => "_30".to_owned(),
            entries => entries.iter().map(word).collect::<Vec<_>>().join("."),
        };
        self.0.iter().map(code).collect::<Vec<_>>().join("-")
    }

    /// Takes the words of pasted logs. An invalid term is kept, so that its cell can be highlighted.
    pub(super) fn from_words(rows: &[Vec<&str>]) -> Result<Self, ParseError> {
        let too_long = rows.iter().position(|row| row.len() > MAX_ENTRIES);
        match (Logs::from_words(rows), too_long) {
            (Err(error @ (ParseError::NoLogs | ParseError::TooManyLogs(_))), _) => Err(error),
            (_, Some(row)) => {
                let (log, index) = (row + 1, MAX_ENTRIES + 1);
                Err(ParseError::Entry { log, index, error: TermError::TooMany })
            }
            _ => {
                Ok(Self::new(rows.iter().map(|row| row.iter().map(|word| text_of(word)).collect())))
            }
        }
    }

    pub(crate) fn rows(&self) -> &[Vec<String>] {
        &self.0
    }

    /// Counts the cells, empty ones too.
    pub(crate) fn count(&self) -> usize {
        self.0.iter().map(Vec::len).sum()
    }

    pub(crate) fn filled_count(&self) -> usize {
        self.0.iter().flatten().filter(|text| !text.is_empty()).count()
    }

    /// Parses the cells as logs, ignoring empty cells at the end of a row.
    pub(crate) fn logs(&self) -> Result<Logs, ParseError> {
        Logs::from_words(&self.0.iter().map(|row| filled(row).to_vec()).collect::<Vec<_>>())
    }

    /// Whether a cell is not a valid term, or is beyond the limit. Empty cells at a row's end are
    /// fine.
    pub(crate) fn is_bad(&self, (row, column): Cell) -> bool {
        let is_term = |text: &String| parse_term(text).is_ok() && column < MAX_ENTRIES;
        filled(&self.0[row]).get(column).is_some_and(|text| !is_term(text))
    }

    /// Sets a cell's text, spilling into new cells at each space or comma. Returns the cell in
    /// which typing continues.
    pub(crate) fn type_into(&mut self, (row, column): Cell, text: &str) -> Cell {
        let is_separator = |letter: char| letter.is_whitespace() || letter == ',';
        let entries = &mut Rc::make_mut(&mut self.0)[row];
        if !text.contains(is_separator) {
            entries[column] = text_of(text);
            return (row, column);
        }

        // Several words replace this cell by one cell each. They must not push entries off the row,
        // which ends one cell over the limit.
        let mut words: Vec<String> = parse_log(text).into_iter().map(text_of).collect();
        let ends_with_separator = !words.is_empty() && text.ends_with(is_separator);
        let room = MAX_ENTRIES + 1 - (entries.len() - 1);
        words.resize(words.len().clamp(1, room), String::new());
        let last = column + words.len() - 1;
        entries.splice(column..=column, words);
        if ends_with_separator { self.next((row, last)) } else { (row, last) }
    }

    /// Returns the next cell in the row, appending one at the end if possible.
    pub(crate) fn next(&mut self, (row, column): Cell) -> Cell {
        let entries = &mut Rc::make_mut(&mut self.0)[row];
        if column + 1 == entries.len() && entries.len() < MAX_ENTRIES && !entries[column].is_empty()
        {
            entries.push(String::new());
        }
        (row, (column + 1).min(entries.len() - 1))
    }

    /// Adds an entry with the term of the one before it.
    pub(crate) fn append(&mut self, row: usize) -> Cell {
        let mut entries = filled(&self.0[row]).to_vec();
        entries.push(entries.last().map_or("1", String::as_str).to_owned());
        Rc::make_mut(&mut self.0)[row] = entries;
        (row, self.0[row].len() - 1)
    }

    pub(crate) fn remove(&mut self, (row, column): Cell) {
        Rc::make_mut(&mut self.0)[row].remove(column);
    }

    /// Sets the number of servers. New servers have empty logs.
    pub(crate) fn resize(&mut self, servers: usize) {
        Rc::make_mut(&mut self.0).resize(servers.clamp(1, MAX_LOGS), Vec::new());
    }
}

/// Returns a row without the empty cells at its end.
fn filled(row: &[String]) -> &[String] {
    &row[..row.iter().rposition(|text| !text.is_empty()).map_or(0, |last| last + 1)]
}

/// Percent-encodes a cell's text, but with `_` for `%`, because the page decodes a whole address
/// before it splits it.
fn escape(text: &str) -> String {
    utf8_percent_encode(text, NON_ALPHANUMERIC).to_string().replace('%', "_")
}

fn unescape(word: &str) -> String {
    percent_decode_str(&word.replace('_', "%")).decode_utf8_lossy().into_owned()
}

/// Strips the `t` from a term such as `t2`, because the cell displays its own.
fn text_of(word: &str) -> String {
    let number =
        word.strip_prefix(['t', 'T']).filter(|rest| rest.bytes().all(|byte| byte.is_ascii_digit()));
    number.unwrap_or(word).to_owned()
}
