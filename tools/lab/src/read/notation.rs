//! Decides which number of each entry is its term. One notation applies to the whole text.
//!
//! An exam may write an entry as `3`, as `(2, 3)` with its index, or as `3:add` with its command.
//! If two notations are plausible, reading fails with both, and `choices` holds the user's answer
//! on the next attempt. A *body* is a row without its name and remarks.

use super::entries::{self, Entry, Shape};
use super::token::{Token, value};
use super::{Notation, ReadError};
use crate::parse::quote;

/// The highest term that `1:5 2:7` is taken to have. Higher numbers may well be commands.
const LIKELY_TERM_MAX: u64 = 20;

pub(super) struct Terms<'a> {
    pub rows: Vec<Vec<&'a str>>,
    /// The command of each entry, or an empty one.
    pub commands: Vec<Vec<String>>,
    pub first_index: u64,
    pub notation: Notation,
}

type Rows<'a> = Vec<Vec<Entry<'a>>>;

/// Reads the terms of all logs. `heading` is the first index of the table's heading, if any.
pub(super) fn read<'a>(
    bodies: &[&[Token<'a>]],
    heading: Option<u64>,
    choices: &[Notation],
) -> Result<Terms<'a>, ReadError> {
    let rows = comma_pairs(bodies, choices).unwrap_or_else(|| split(bodies, heading.is_some()));
    let all = || rows.iter().flatten().filter(|entry| !entry.numbers.is_empty());
    // Spreadsheets write whole numbers as `1.0`.
    let is_single = |entry: &Entry| entry.numbers.len() == 1 || entry.text.ends_with(".0");
    let has_commands = all().count() > 1 && all().all(|entry| entry.has_command);

    // Choose the notation. Only entries with two numbers leave a real choice.
    let (notation, first_index) = if all().all(is_single) {
        let has_marked = all().any(|entry| entry.has_command && entry.bare_command.is_none());
        (if has_commands || has_marked { Notation::TermCommand } else { Notation::Terms }, None)
    } else {
        pair_notation(&rows, heading, choices)?
    };

    // Reduce each entry to the word of its term. An entry that does not fit the notation keeps its
    // text, so that validating the terms reports it.
    let words = |entry: &Entry<'a>| {
        let term = match (notation, entry.numbers.as_slice()) {
            (Notation::IndexTerm, [_, term, ..]) | (Notation::TermIndex, [term, _, ..]) => *term,
            (Notation::TermCommand | Notation::TermCount, [term, ..]) => term,
            (Notation::Terms, [term, ..]) if is_single(entry) => term,
            // The text of `2:5` is only its first number.
            _ if entry.shape == Shape::Colon => ":",
            _ => entry.text,
        };
        // Unless every entry has a command, a word is more likely a mistake.
        [term].into_iter().chain(if has_commands { None } else { entry.bare_command })
    };
    let command = |entry: &Entry| {
        let numbers =
            entry.numbers.iter().skip(if notation == Notation::TermCommand { 1 } else { 2 });
        numbers.fold(entry.command.clone(), |command, number| command + number)
    };
    let commands = rows.iter().map(|row| row.iter().map(command).collect()).collect();
    let rows = rows.iter().map(|row| row.iter().flat_map(words).collect()).collect();
    let first_index = first_index.or(heading).unwrap_or(1);
    let terms = Terms { rows, commands, first_index, notation }.without_placeholder();
    if notation == Notation::Terms { terms.with_digits(choices) } else { Ok(terms) }
}

/// Reads rows such as `1,1 3,2 3,3` as pairs, if one of their numbers counts the indexes.
fn comma_pairs<'a>(bodies: &[&[Token<'a>]], choices: &[Notation]) -> Option<Rows<'a>> {
    let rows: Rows = bodies.iter().map(|body| entries::comma_pairs(body)).collect::<Option<_>>()?;
    let counts = [0, 1].into_iter().any(|column| first_of_count(&rows, column).is_some());
    let is_clear = counts && rows.iter().any(|row| row.len() > 1);
    (is_clear && !choices.contains(&Notation::Terms)).then_some(rows)
}

/// Splits the bodies into entries, without the blank cells that pad a table.
fn split<'a>(bodies: &[&[Token<'a>]], has_heading: bool) -> Rows<'a> {
    let among_tuples = bodies.iter().any(|body| entries::has_tuples(body));
    let mut rows: Rows = bodies.iter().map(|body| entries::split(body, among_tuples)).collect();
    rows.iter_mut().for_each(|row| while row.pop_if(|entry| entry.is_blank()).is_some() {});
    // Empty cells before every log are indentation. Before some, or below a heading, they are gaps.
    let leading = |row: &Vec<Entry>| row.iter().position(|entry| !entry.text.is_empty());
    let indent = if has_heading { 0 } else { rows.iter().filter_map(leading).min().unwrap_or(0) };
    rows.iter_mut().for_each(|row| drop(row.drain(..indent.min(row.len()))));
    rows
}

/// Returns the number at which a column starts, if it counts up from there in every row.
fn first_of_count(rows: &Rows, column: usize) -> Option<u64> {
    let number = |entry: &Entry| value(entry.numbers.get(column)?);
    let first = rows.iter().find_map(|row| row.first()).and_then(number)?;
    let fits = |(at, entry): (usize, &Entry)| {
        entry.numbers.is_empty() || number(entry) == first.checked_add(at as u64)
    };
    rows.iter().all(|row| row.iter().enumerate().all(fits)).then_some(first)
}

/// Whether the entries look like `2.1 2.2 3.1`, where the second number counts within each term.
fn counts_within_terms(rows: &Rows) -> bool {
    let counts = |term: &[Entry]| {
        let is_nth = |(entry, count): (&Entry, u64)| {
            entry.shape == Shape::Dot
                && entry.numbers.get(1).and_then(|number| value(number)) == Some(count)
        };
        term.iter().zip(1..).all(is_nth)
    };
    let same_term = |one: &Entry, next: &Entry| one.numbers.first() == next.numbers.first();
    rows.iter().all(|row| row.chunk_by(same_term).all(counts))
}

/// Chooses the notation of entries with two numbers, and returns it with the first index.
fn pair_notation(
    rows: &Rows,
    heading: Option<u64>,
    choices: &[Notation],
) -> Result<(Notation, Option<u64>), ReadError> {
    let all = || rows.iter().flatten().filter(|entry| !entry.numbers.is_empty());
    let has_shape = |shape| all().all(|entry| entry.shape == shape);
    let with_command = (Notation::TermCommand, None);
    if choices.contains(&Notation::TermCommand) {
        return Ok(with_command);
    } else if all().any(|entry| entry.numbers.len() < 2) {
        // With `Terms`, the entry of two numbers is reported as not being a term.
        let has_commands = all().all(|entry| entry.numbers.len() > 1 || entry.has_command);
        return Ok(if has_commands { with_command } else { (Notation::Terms, None) });
    }

    // A column that counts up by one in every row may hold the indexes. Keep the readings that
    // agree with the heading, and with any named fields.
    let counting = |(column, notation)| Some((notation, Some(first_of_count(rows, column)?)));
    let columns = [(0, Notation::IndexTerm), (1, Notation::TermIndex)];
    let mut readings: Vec<_> = columns.into_iter().filter_map(counting).collect();
    readings.retain(|(notation, first)| {
        let fits_heading = heading.is_none() || *first == heading;
        fits_heading && (*notation == Notation::TermIndex || !has_shape(Shape::Named))
    });
    // `from_one` is the reading whose indexes start where expected: at the heading's first index,
    // or at 1. `are_terms` says that the second numbers are small enough to be terms.
    let from_one = readings.iter().find(|(_, first)| *first == heading.or(Some(1))).copied();
    let are_terms =
        all().all(|entry| value(entry.numbers[1]).is_some_and(|second| second <= LIKELY_TERM_MAX));
    let is_colon = has_shape(Shape::Colon);
    // The second number may count within each term. If it is the index too, both readings give the
    // same logs, and there is nothing to ask.
    let with_count = (Notation::TermCount, None);
    let is_count = counts_within_terms(rows) && !readings.contains(&(Notation::TermIndex, Some(1)));

    // Take the reading that was chosen, or the only plausible one. Otherwise two remain. After a
    // colon, the second number may be a command even if the first counts up, unless that count
    // starts as expected and the second numbers look like terms.
    let readings = match (readings.as_slice(), from_one) {
        _ if readings.iter().any(|reading| choices.contains(&reading.0)) => {
            readings.retain(|reading| choices.contains(&reading.0));
            return Ok(readings[0]);
        }
        ([reading, ..], _) if is_count && !choices.contains(&with_count.0) => {
            [*reading, with_count]
        }
        _ if is_count => return Ok(with_count),
        (_, Some(reading @ (Notation::IndexTerm, _))) if is_colon && !are_terms => {
            [reading, with_command]
        }
        (_, Some(reading)) => return Ok(reading),
        ([reading @ (Notation::IndexTerm, _), ..], _) if is_colon => [*reading, with_command],
        _ if is_colon => return Ok(with_command),
        ([reading], _) => return Ok(*reading),
        ([one, other], _) => [*one, *other],
        _ => return Err(ReadError::Indexes),
    };

    // Ask the user, and explain both readings by the first entry.
    let numbers = all().next().map_or_default(|entry| entry.numbers.clone());
    let (one, other) = (quote(numbers[0]), quote(numbers[1]));
    Err(ReadError::ambiguous(readings.map(|(notation, _)| {
        let meaning = match notation {
            Notation::IndexTerm => format!("index {one} and term {other}"),
            Notation::TermIndex => format!("term {one} and index {other}"),
            Notation::TermCount => format!("term {one} and number {other} within that term"),
            _ => format!("term {one} and command {other}"),
        };
        (notation, format!("with {meaning} in the first entry"))
    })))
}

impl Terms<'_> {
    /// Drops the entry of term 0 that many implementations keep at index 0.
    fn without_placeholder(mut self) -> Self {
        if self.first_index == 0 && self.rows.iter().all(|row| row.first() == Some(&"0")) {
            self.rows.iter_mut().for_each(|row| drop(row.drain(..1)));
            self.commands.iter_mut().for_each(|row| drop(row.drain(..1)));
            self.first_index = 1;
        }
        self
    }

    /// Asks about logs such as `133`, whose spaces may be missing, or splits them if so chosen.
    fn with_digits(mut self, choices: &[Notation]) -> Result<Self, ReadError> {
        let words = self.rows.concat();
        let is_log = |word: &&str| {
            word.bytes().all(|digit| matches!(digit, b'1'..=b'9')) && word.bytes().is_sorted()
        };
        let is_one_each = self.rows.iter().all(|row| row.len() <= 1);
        // Terms do not decrease, so `133 13 1` in one row is more likely three logs.
        let is_row_of_logs =
            self.rows.len() == 1 && !words.iter().map(|word| value(word)).is_sorted();
        let longest = words.iter().copied().max_by_key(|word| word.len()).unwrap_or_default();
        let is_suspect =
            (is_one_each && longest.len() > 1) || (is_row_of_logs && longest.len() > 2);
        if choices.contains(&Notation::Digits) {
            if is_row_of_logs {
                self.rows = words.iter().map(|word| vec![*word]).collect();
            }
            // Each character becomes a word of its own.
            for row in &mut self.rows {
                *row = row.iter().flat_map(|word| word.split_inclusive(|_: char| true)).collect();
            }
            self.notation = Notation::Digits;
        } else if is_suspect && words.iter().all(is_log) && !choices.contains(&Notation::Terms) {
            let text = quote(longest);
            let spaced = text.chars().map(String::from).collect::<Vec<_>>().join(" ");
            let digits = format!("with spaces missing, so that “{text}” is the log {spaced}");
            return Err(ReadError::ambiguous([
                (Notation::Digits, digits),
                (Notation::Terms, format!("with “{text}” as one term")),
            ]));
        }
        Ok(self)
    }
}
