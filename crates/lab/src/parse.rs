//! Parses logs from typed or pasted text, and encodes them for links.

use crate::logs::{Logs, MAX_ENTRIES, MAX_LOGS, MAX_TERM};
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
    #[error("there are {0} logs; the lab takes at most {MAX_LOGS}")]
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
        return Err(TermError::NotANumber(word.chars().take(QUOTED_MAX).collect()));
    }
    match digits.parse() {
        Ok(0) => Err(TermError::Zero),
        Ok(term @ ..=MAX_TERM) => Ok(Term(term)),
        _ => Err(TermError::TooHigh),
    }
}

/// Splits one log into the words of its entries, without a label such as `S1:` or `(a)`.
pub fn parse_log(line: &str) -> Vec<&str> {
    let mut words: Vec<&str> = words(without_label(line)).collect();
    if words.first().is_some_and(|word| is_name(word)) {
        words.remove(0);
    }
    words.drain(..words.iter().take_while(|word| word.is_empty()).count());
    // Tables pad short rows with dashes.
    while words.pop_if(|word| is_blank(word)).is_some() {}
    words
}

/// Splits a line into words. An empty table cell gives an empty word, so that a gap in a log is
/// reported.
fn words(line: &str) -> impl Iterator<Item = &str> {
    let is_space = |letter: char| letter.is_whitespace() || "[]{}\"\u{feff}".contains(letter);
    let cells = line.split([',', ';', '|', '\t']).flat_map(move |cell| {
        let gap = cell.chars().all(is_space).then_some("");
        cell.split(is_space).filter(|word| !word.is_empty()).chain(gap)
    });
    cells.skip_while(|word| word.is_empty())
}

fn is_blank(word: &str) -> bool {
    word.chars().all(|letter| "-–—_∅".contains(letter)) || word.eq_ignore_ascii_case("empty")
}

/// Strips a leading label. `S1:` and `1: ` are labels, but `1:1` may be an index with a term.
fn without_label(line: &str) -> &str {
    match line.split_once([':', '=']) {
        Some((label, rest)) if label.contains(char::is_alphabetic) || rest.starts_with(' ') => rest,
        _ => line,
    }
}

/// Whether a word names a server, like `S1`, `a`, `(a)`, `a)` or `leader`.
fn is_name(word: &str) -> bool {
    let name = word.trim_matches(['(', ')', '.']).to_ascii_lowercase();
    let number = name.trim_start_matches(|letter: char| letter.is_ascii_alphabetic());
    let letters = &name[..name.len() - number.len()];
    match number {
        "" => matches!(letters, "a" | "b" | "c" | "d" | "e" | "f" | "g" | "h" | "i" | "leader"),
        _ => matches!(letters, "s" | "n" | "f") && number.bytes().all(|it| it.is_ascii_digit()),
    }
}

/// Whether a line is the separator below a table's heading.
fn is_rule(line: &str) -> bool {
    line.contains("---") && line.chars().all(|letter| "-|+: \t".contains(letter))
}

fn has_label(line: &str) -> bool {
    without_label(line) != line || words(line).next().is_some_and(is_name)
}

fn numbers(line: &str) -> Vec<u64> {
    words(line).filter_map(|word| word.parse().ok()).collect()
}

/// Whether a line is a heading of indexes: it contains "index", or counts upwards above a labelled
/// row.
fn is_heading(line: &str, next: Option<&str>) -> bool {
    let numbers = numbers(line);
    let counts =
        numbers.len() > 1 && numbers.windows(2).all(|it| it[1].checked_sub(it[0]) == Some(1));
    line.to_ascii_lowercase().contains("index")
        || (counts && !has_label(line) && next.is_some_and(has_label))
}

impl Logs {
    /// Parses logs that are already split into one word per entry.
    pub fn from_words<W: AsRef<str>>(logs: &[Vec<W>]) -> Result<Self, ParseError> {
        match logs.len() {
            0 => return Err(ParseError::NoLogs),
            count if count > MAX_LOGS => return Err(ParseError::TooManyLogs(count)),
            _ => {}
        }
        let parse = |(words, log): (&Vec<W>, usize)| {
            let entry = |(word, index): (&W, usize)| {
                let fits = if index > MAX_ENTRIES { Err(TermError::TooMany) } else { Ok(()) };
                let term = fits.and_then(|()| parse_term(word.as_ref()));
                term.map_err(|error| ParseError::Entry { log, index, error })
            };
            words.iter().zip(1..).map(entry).collect()
        };
        logs.iter().zip(1..).map(parse).collect::<Result<_, _>>().map(Self)
    }

    /// Splits a text into logs: one on each line, or in each pair of brackets. On a single line,
    /// semicolons separate logs.
    pub fn split(text: &str) -> Result<Vec<Vec<&str>>, ParseError> {
        let is_filler = |letter: char| letter.is_whitespace() || "],\u{feff}".contains(letter);
        let is_row = |row: &&str| row.trim() != "[" && !row.chars().all(is_filler) && !is_rule(row);
        // In multi-line text, semicolons separate spreadsheet cells.
        let is_table = text.trim().contains(['\n', '\r']);
        let ends = |letter| matches!(letter, '\n' | '\r') || (letter == ';' && !is_table);
        let lines = text.split(ends).flat_map(|line| line.split_inclusive(']'));
        let mut rows: Vec<&str> = lines.filter(is_row).collect();
        if rows.first().is_some_and(|first| is_heading(first, rows.get(1).copied()))
            && let [first @ (0 | 2..), ..] = numbers(rows.remove(0))[..]
        {
            return Err(ParseError::FirstIndex(first));
        }
        Ok(rows.into_iter().map(parse_log).collect())
    }

    pub fn parse(text: &str) -> Result<Self, ParseError> {
        Self::from_words(&Self::split(text)?)
    }

    /// Encodes the logs for a link, as in `1.2.4-1.2-0`, where 0 is an empty log.
    pub fn to_code(&self) -> String {
        let code = |log: &Vec<Term>| match log.is_empty() {
            true => EMPTY.to_owned(),
            false => log.iter().map(Term::to_string).collect::<Vec<_>>().join("."),
        };
        self.0.iter().map(code).collect::<Vec<_>>().join("-")
    }

    pub fn from_code(code: &str) -> Result<Self, ParseError> {
        Self::from_words(&Self::split_code(code))
    }

    pub fn split_code(code: &str) -> Vec<Vec<&str>> {
        let words = |log| if log == EMPTY { Vec::new() } else { str::split(log, '.').collect() };
        code.split('-').map(words).collect()
    }
}
