//! Logs as they are typed: a text for each entry, which need not be a term yet.

use raftbank_lab::{Logs, MAX_ENTRIES, MAX_LOGS, ParseError, TermError, parse_log};
use std::rc::Rc;

/// A row and a column, both from 0.
pub type Cell = (usize, usize);

/// The text of every entry, row by row. Cheap to clone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cells(Rc<Vec<Vec<String>>>);

impl Cells {
    fn new(rows: impl Iterator<Item = Vec<String>>) -> Self {
        Self(Rc::new(rows.collect()))
    }

    pub fn of(logs: &Logs) -> Self {
        Self::new(logs.iter().map(|(_, log)| log.iter().map(ToString::to_string).collect()))
    }

    /// From a link. One row or entry too many is kept, so that the error can be shown.
    pub(super) fn from_code(code: &str) -> Self {
        let row =
            |words: Vec<&str>| words.into_iter().take(MAX_ENTRIES + 1).map(str::to_owned).collect();
        Self::new(Logs::split_code(code).into_iter().take(MAX_LOGS + 1).map(row))
    }

    /// Pasted logs. A bad term is kept, to be marked in its cell.
    pub fn paste(text: &str) -> Result<Self, ParseError> {
        let rows = Logs::split(text)?;
        let too_long = rows.iter().position(|row| row.len() > MAX_ENTRIES);
        match (Logs::from_words(&rows), too_long) {
            (Err(error @ (ParseError::NoLogs | ParseError::TooManyLogs(_))), _) => Err(error),
            (_, Some(row)) => {
                let (log, index) = (row + 1, MAX_ENTRIES + 1);
                Err(ParseError::Entry { log, index, error: TermError::TooMany })
            }
            _ => Ok(Self::new(rows.iter().map(|row| row.iter().map(|it| text_of(it)).collect()))),
        }
    }

    pub fn rows(&self) -> &[Vec<String>] {
        &self.0
    }

    /// Empty cells at the end of a row are not entries yet.
    pub fn logs(&self) -> Result<Logs, ParseError> {
        Logs::from_words(&self.0.iter().map(|row| filled(row).to_vec()).collect::<Vec<_>>())
    }

    pub fn is_bad(&self, (row, column): Cell) -> bool {
        let is_term =
            |text: &String| raftbank_lab::parse_term(text).is_ok() && column < MAX_ENTRIES;
        filled(&self.0[row]).get(column).is_some_and(|text| !is_term(text))
    }

    /// Puts what was typed into a cell. A space or a comma begins the next one. Returns the cell in
    /// which typing goes on.
    pub fn type_into(&mut self, (row, column): Cell, text: &str) -> Cell {
        let is_separator = |letter: char| letter.is_whitespace() || letter == ',';
        let entries = &mut Rc::make_mut(&mut self.0)[row];
        if !text.contains(is_separator) {
            entries[column] = text_of(text);
            return (row, column);
        }
        let mut words: Vec<String> = parse_log(text).into_iter().map(text_of).collect();
        let goes_on = !words.is_empty() && text.ends_with(is_separator);
        words.resize(words.len().max(1), String::new());
        let last = column + words.len() - 1;
        entries.splice(column..=column, words);
        entries.truncate(MAX_ENTRIES + 1);
        let last = last.min(entries.len() - 1);
        if goes_on { self.next((row, last)) } else { (row, last) }
    }

    /// The cell after this one, which is added if the row ends.
    pub fn next(&mut self, (row, column): Cell) -> Cell {
        let entries = &mut Rc::make_mut(&mut self.0)[row];
        if column + 1 == entries.len() && entries.len() < MAX_ENTRIES && !entries[column].is_empty()
        {
            entries.push(String::new());
        }
        (row, (column + 1).min(entries.len() - 1))
    }

    /// Adds an entry with the term of the one before it.
    pub fn append(&mut self, row: usize) -> Cell {
        let mut entries = filled(&self.0[row]).to_vec();
        entries.push(entries.last().map_or("1", String::as_str).to_owned());
        Rc::make_mut(&mut self.0)[row] = entries;
        (row, self.0[row].len() - 1)
    }

    pub fn remove(&mut self, (row, column): Cell) {
        Rc::make_mut(&mut self.0)[row].remove(column);
    }

    /// Adds a server with an empty log, or removes the last one.
    pub fn resize(&mut self, servers: usize) {
        Rc::make_mut(&mut self.0).resize(servers.clamp(1, MAX_LOGS), Vec::new());
    }
}

fn filled(row: &[String]) -> &[String] {
    &row[..row.iter().rposition(|text| !text.is_empty()).map_or(0, |last| last + 1)]
}

/// The box shows its own "t".
fn text_of(word: &str) -> String {
    let number =
        word.strip_prefix(['t', 'T']).filter(|it| it.bytes().all(|it| it.is_ascii_digit()));
    number.unwrap_or(word).to_owned()
}
