//! Parses single terms and plain lists of them, and encodes logs for links. Free-form text, such as
//! a table from an exam, is read by [`Table`].

use crate::logs::{Logs, MAX_ENTRIES, MAX_LOGS, MAX_TERM};
use crate::{Notation, ReadError, Table};
use raftbank_raft::base::Term;

/// The maximum number of characters of a bad word that an error quotes.
const QUOTED_MAX: usize = 20;

/// The code for an empty log in a link.
const EMPTY: &str = "0";

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum TermError {
    #[error("a log has no gaps; fill this entry, or remove it")]
    Gap,
    #[error("terms begin at 1")]
    Zero,
    #[error("the highest term here is {MAX_TERM}; put a space between two terms")]
    TooHigh,
    #[error("“{0}” is not a term; write a whole number, such as 2")]
    NotANumber(String),
    #[error("a log has at most {MAX_ENTRIES} entries here")]
    TooMany,
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ParseError {
    #[error("there is no log; write the terms of each server’s log on a line, such as 1 1 2")]
    NoLogs,
    #[error("there are too many logs; the lab takes at most {MAX_LOGS}")]
    TooManyLogs(usize),
    #[error(
        "the heading begins at index {0}, but the lab counts from 1; remove it to renumber the entries"
    )]
    FirstIndex(u64),
    /// `log` and `index` count from 1.
    #[error("S{log}, index {index}: {error}")]
    Entry { log: usize, index: usize, error: TermError },
}

/// Parses `3` or `t3`.
pub fn parse_term(word: &str) -> Result<Term, TermError> {
    let word = word.trim();
    let digits = word.strip_prefix(['t', 'T']).unwrap_or(word);
    if is_blank(word) {
        return Err(TermError::Gap);
    } else if digits.is_empty() || !digits.bytes().all(|byte| byte.is_ascii_digit()) {
        return Err(TermError::NotANumber(quote(word)));
    }
    match digits.parse() {
        Ok(0) => Err(TermError::Zero),
        Ok(term @ ..=MAX_TERM) => Ok(Term(term)),
        _ => Err(TermError::TooHigh),
    }
}

/// Returns the start of a text, for an error message.
pub(crate) fn quote(text: &str) -> String {
    text.chars().take(QUOTED_MAX).collect()
}

/// Splits one log into the words of its terms, without a label such as `S1:` or `(a)`.
pub fn parse_log(line: &str) -> Vec<&str> {
    match Table::read_rows(&[line], &[Notation::Terms]) {
        Ok(table) => table.rows.concat(),
        Err(_) => line.split_whitespace().collect(),
    }
}

/// Whether a word stands for an empty cell or an empty log.
pub(crate) fn is_blank(word: &str) -> bool {
    word.chars().all(|letter| "-–—_∅".contains(letter)) || word.eq_ignore_ascii_case("empty")
}

impl Logs {
    /// Parses logs that are already split into one word per entry.
    pub fn from_words<W: AsRef<str>>(logs: &[Vec<W>]) -> Result<Self, ParseError> {
        if logs.is_empty() {
            return Err(ParseError::NoLogs);
        } else if logs.len() > MAX_LOGS {
            return Err(ParseError::TooManyLogs(logs.len()));
        }
        let parse = |(words, log): (&Vec<W>, usize)| {
            let entry = |(word, index): (&W, usize)| {
                let fits = if index > MAX_ENTRIES { Err(TermError::TooMany) } else { Ok(()) };
                let term = fits.and_then(|()| parse_term(word.as_ref()));
                term.map_err(|error| ParseError::Entry { log, index, error })
            };
            words.iter().zip(1..).map(entry).collect()
        };
        logs.iter().zip(1..).map(parse).collect::<Result<_, _>>().map(Self::new)
    }

    /// Splits a text into the words of its logs' terms. Unlike [`Table::read`], it drops names and
    /// notes, takes doubtful numbers as terms, and needs the logs to begin at index 1.
    pub fn split(text: &str) -> Result<Vec<Vec<&str>>, ParseError> {
        let table = Table::read(text, &[]).or_else(|error| match error {
            ReadError::Ambiguous(_) => Table::read(text, &[Notation::Terms]),
            other => Err(other),
        });
        let entry = |log, error| ParseError::Entry { log, index: 1, error };
        match table {
            Ok(table) if table.layout.first_index() == 1 => Ok(table.rows),
            Ok(table) => Err(ParseError::FirstIndex(table.layout.first_index())),
            Err(ReadError::TooLong) => Err(entry(1, TermError::TooMany)),
            Err(ReadError::NotALog { row, text }) => Err(entry(row, TermError::NotANumber(text))),
            Err(_) => Err(entry(1, TermError::NotANumber(quote(text.trim())))),
        }
    }

    pub fn parse(text: &str) -> Result<Self, ParseError> {
        Self::from_words(&Self::split(text)?)
    }

    /// Encodes the logs for a link, as in `1.2.4-1.2-0`, where 0 is an empty log.
    pub fn to_code(&self) -> String {
        let code = |log: &Vec<Term>| {
            let terms: Vec<_> = log.iter().map(Term::to_string).collect();
            if terms.is_empty() { EMPTY.to_owned() } else { terms.join(".") }
        };
        self.terms.iter().map(code).collect::<Vec<_>>().join("-")
    }

    pub fn from_code(code: &str) -> Result<Self, ParseError> {
        Self::from_words(&Self::split_code(code))
    }

    pub fn split_code(code: &str) -> Vec<Vec<&str>> {
        let words = |log| if log == EMPTY { Vec::new() } else { str::split(log, '.').collect() };
        code.split('-').map(words).collect()
    }
}
