//! Recognizes a table's heading, which gives the first index and may name extra columns, and asks
//! about a first or last row that may be a log or not.
//!
//! The rows are those of a pasted table of Raft logs. A heading is a row of log indexes, such as `1
//! 2 3`, which can look just like a log of terms. To *ask* is to fail with both readings, and
//! `choices` holds the user's answers to earlier such questions.

use super::label::{self, SERVER_WORDS, is_server_name};
use super::notes::{self, LOG_WORDS};
use super::rows::Row;
use super::token::{self, Kind, Token};
use super::{Notation, ReadError};
use crate::layout::key;
use crate::parse::quote;

const INDEX_WORDS: [&str; 8] =
    ["index", "indexes", "indices", "idx", "logindex", "slot", "position", "entry"];

const TOTAL_WORDS: [&str; 6] = ["total", "totals", "sum", "count", "copies", "majority"];

/// Removes the headings from the rows, and returns the first index that they give.
pub(super) fn take(rows: &mut Vec<Row>, choices: &[Notation]) -> Result<Option<u64>, ReadError> {
    // A table with a column for each server is first turned into one with a row for each.
    let has_heading = match transpose(rows) {
        Some(has_heading) => has_heading,
        None => !rows.is_empty() && is_first_row_heading(rows, choices)?,
    };
    let mut firsts = Vec::new();
    if has_heading {
        let heading = rows.remove(0);
        if has_bad_index(&heading, rows) {
            return Err(ReadError::Indexes);
        }
        firsts.push(first_index(&indexes(&heading))?);
        rows.iter_mut().for_each(|row| columns_to_notes(&heading, row));
    }
    // Some exams repeat the heading above each log.
    for heading in rows.extract_if(.., |row| names_index(row)) {
        firsts.push(first_index(&indexes(&heading))?);
    }

    // All headings must agree on the first index.
    firsts.retain(Option::is_some);
    firsts.dedup();
    if firsts.len() > 1 { Err(ReadError::Indexes) } else { Ok(firsts.pop().flatten()) }
}

/// Removes a last row such as `Total`, if so chosen, and returns its text. If such a row follows
/// rows with names like `S1`, nothing is asked here, and `servers` refuses it as not being a log.
pub(super) fn take_footer(
    rows: &mut Vec<Row>,
    choices: &[Notation],
) -> Result<Option<String>, ReadError> {
    let [others @ .., last] = &rows[..] else { return Ok(None) };
    let text = quote(&token::join(&last.tokens));
    if choices.contains(&Notation::Footer) {
        return Ok(rows.pop().map(|_| text));
    }

    // A last row is doubtful if it has a word such as `Total`, or if it is as wide as any other row
    // and begins unlike all of them.
    let (numbers, others) = (indexes(last), others.iter().map(indexes));
    let is_unlike = others.len() > 1
        && others.clone().all(|row| row.len() <= numbers.len() && row.first() != numbers.first());
    let is_total = last.tokens.iter().any(|token| token.is_one_of(&TOTAL_WORDS));
    let has_free_names = has_free_name(&rows[0]) && has_free_name(last);
    if (is_total || is_unlike) && has_free_names && !choices.contains(&Notation::Terms) {
        return Err(ReadError::ambiguous([
            (Notation::Footer, format!("without the row “{text}”")),
            (Notation::Terms, format!("with “{text}” as a log")),
        ]));
    }
    Ok(None)
}

/// Whether a row of a text begins with a word such as `Ann`, which may name a server or anything.
fn has_free_name(row: &Row) -> bool {
    let name = label::split(&row.tokens).0.map(|label| label.name);
    !row.is_separate && name.is_some_and(|name| !name.is_empty() && !is_server_name(&name))
}

fn counts_up(numbers: &[u64]) -> bool {
    numbers.array_windows().all(|[one, next]| next.checked_sub(*one) == Some(1))
}

fn first_index(indexes: &[u64]) -> Result<Option<u64>, ReadError> {
    if counts_up(indexes) { Ok(indexes.first().copied()) } else { Err(ReadError::Indexes) }
}

/// Returns the number in a heading's cell, such as `3`, `#3` or `i3`.
fn index(token: &Token) -> Option<u64> {
    let digits = token.text.trim_start_matches(['#', 'i']).trim_end_matches(".0");
    if token.is(Kind::Word) { digits.parse().ok() } else { None }
}

fn indexes(row: &Row) -> Vec<u64> {
    row.tokens.iter().filter_map(index).collect()
}

/// Whether a column of entries has a malformed index or none, and would pass for a column of notes.
fn has_bad_index(heading: &Row, rows: &[Row]) -> bool {
    let is_malformed =
        |token: &Token| token.text.starts_with(char::is_numeric) && index(token).is_none();
    let titles = heading.cells();
    let is_index = |title: &[Token]| title.iter().any(|token| index(token).is_some());
    let starts_late = indexes(heading).first().is_some_and(|first| *first > 1);
    let is_unknown = |title: &[Token]| !is_index(title) && !is_variable(title);
    // A column before the last index is suspect if it has no title, or if it has an unknown one and
    // the indexes start above 1, so that it may be a missing index.
    let is_suspect =
        |at: &usize| titles[*at].is_empty() || (starts_late && is_unknown(titles[*at]));
    let has_number = |at: usize| {
        rows.iter().any(|row| matches!(row.cells().get(at), Some([token]) if token.is_number()))
    };
    let last = titles.iter().rposition(|title| is_index(title)).unwrap_or_default();
    heading.tokens.iter().any(is_malformed) || (1..last).filter(is_suspect).any(has_number)
}

/// Whether a column's title names one of a server's variables.
fn is_variable(title: &[Token]) -> bool {
    notes::is_note_key(&token::join(title)) || matches!(title, [word] if word.is_one_of(&["term"]))
}

/// Whether a row calls its numbers indexes, as in `log index: 1 2 3` or `1 2 3 <- index`.
fn names_index(row: &Row) -> bool {
    let at = row.tokens.iter().position(|token| token.is_one_of(&INDEX_WORDS));
    let is_note = |at: usize| at > 0 && notes::is_key(&token::join(&row.tokens[at - 1..=at]));
    let is_named = row.tokens.first().is_some_and(|first| is_server_name(first.text));
    let has_terms = row.tokens.iter().any(|token| token.is_one_of(&["term"]));
    let holds_entries = has_terms && !indexes(row).is_empty();
    at.is_some_and(|at| !is_note(at)) && !is_named && !holds_entries
}

/// Whether the first row holds the indexes. Fails if it could as well be a log, and `choices` does
/// not settle that.
fn is_first_row_heading(rows: &[Row], choices: &[Notation]) -> Result<bool, ReadError> {
    let (first, numbers) = (&rows[0], indexes(&rows[0]));

    // The corner of a table is a first cell such as `server`, `Server/Index` or `#`.
    let titles = [&SERVER_WORDS[..], &INDEX_WORDS, &["name", "id", "host"]].concat();
    let is_title = |word: &str| titles.contains(&key(word).as_str());
    let is_corner =
        |token: &Token| token.text == "#" || token.text.split(['/', '\\']).all(is_title);
    let has_corner = match first.tokens.as_slice() {
        [corner, next, ..] => is_corner(corner) && (next.is_separator() || corner.text == "#"),
        _ => false,
    };

    // Settle the clear cases: a row that calls itself a heading, one that cannot be indexes, one
    // above a Markdown rule, and bare numbers above a named row.
    let is_named = |row: &Row| label::split(&row.tokens).0.is_some();
    let is_bare = first.tokens.iter().all(|token| token.is_separator() || index(token).is_some());
    if names_index(first) || has_corner || choices.contains(&Notation::Heading) {
        return Ok(true);
    } else if rows.len() == 1 || !counts_up(&numbers) {
        return Ok(false);
    } else if first.is_above_rule {
        let name = first.cells().first().map_or_default(|cell| token::join(cell));
        return Ok(!is_server_name(&name));
    } else if numbers.is_empty() || choices.contains(&Notation::Terms) {
        return Ok(false);
    } else if is_bare && is_named(&rows[1]) {
        return Ok(numbers.len() > 1 || first.tokens[0].is_separator());
    }
    // Consecutive numbers that span the table may be its indexes, whatever word comes before them.
    // Ask if the row has a name unlike a server's. Ask too if it has only numbers, and either
    // starts above all other logs, or is a table's row whose first two numbers no other log shares.
    let others: Vec<_> = rows[1..].iter().map(indexes).collect();
    let is_widest = numbers.len() > 1 && others.iter().all(|row| row.len() <= numbers.len());
    let compared = if numbers.len() > 2 { 1 } else { 2 };
    let mut starts = others.iter().flat_map(|row| row.iter().take(compared)).peekable();
    let is_too_high = starts.peek().is_some() && starts.all(|start| *start < numbers[0]);
    let is_table = !first.is_separate && numbers.len() > 2 && first.cells().len() > 1;
    let is_shared = others.iter().any(|row| row.get(..2) == numbers.get(..2));
    if is_widest && (has_free_name(first) || is_bare && (is_too_high || is_table && !is_shared)) {
        let text = token::join(&first.tokens);
        return Err(ReadError::ambiguous([
            (Notation::Heading, format!("with “{text}” as the indexes")),
            (Notation::Terms, format!("with “{text}” as a log")),
        ]));
    }
    Ok(false)
}

/// Turns the cells of columns such as `commitIndex` or `role` into notes at the end of a row.
fn columns_to_notes<'a>(heading: &Row<'a>, row: &mut Row<'a>) {
    let (titles, cells) = (heading.cells(), row.cells());
    let holds_log = |token: &Token| index(token).is_some() || token.is_one_of(&LOG_WORDS);
    let has_log_column = titles.iter().skip(1).any(|title| title.iter().any(holds_log));
    let is_extra = |at: usize| match titles.get(at).filter(|title| at > 0 && !title.is_empty()) {
        Some(title) if has_log_column => !title.iter().any(holds_log),
        Some(title) => notes::is_note_key(&token::join(title)),
        None => false,
    };
    if !(0..cells.len()).any(is_extra) {
        return;
    }
    let mut tokens = Vec::new();
    let mut notes = Vec::new();
    for (at, cell) in cells.iter().enumerate() {
        if !is_extra(at) {
            tokens.extend(cell.iter().copied().chain([Token::new(Kind::Cell, "|")]));
        } else if let [first, rest @ ..] = cell {
            notes.extend(titles[at]);
            notes.push(Token { is_attached: false, ..*first });
            notes.extend(rest.iter().copied().chain([Token::new(Kind::Comma, ",")]));
        }
    }
    // The arrow marks the rest of a row as a note.
    row.tokens = [tokens, vec![Token::new(Kind::Mark, "<--")], notes].concat();
}

/// Turns the columns of a table into rows, if it has a column for each server. Returns whether the
/// first of them is a heading.
fn transpose<'a>(rows: &mut Vec<Row<'a>>) -> Option<bool> {
    let (number, titles) = rows.first().map(|row| (row.number, row.cells()))?;

    // The titles must be an optional corner, at least two servers' names, and then only words.
    let is_short = |title: &[Token]| title.len() == 1 || (title.len() == 2 && title[0].is_text());
    let is_name = |title: &&[Token]| is_short(title) && is_server_name(&token::join(title));
    let has_heading = !is_name(titles.first()?);
    let start = usize::from(has_heading);
    let end = start + titles[start..].iter().take_while(|title| is_name(title)).count();
    let remarks = titles[end..].concat();
    let has_entry = has_heading && titles[0].iter().any(Token::is_number);
    if end < start + 2 || has_entry || !remarks.iter().all(Token::is_text) {
        return None;
    }
    let cell =
        |row: &Row<'a>, at: usize| row.cells().get(at).map_or(Vec::new(), |cell| cell.to_vec());
    let column = |at: usize| {
        let cells: Vec<_> = rows.iter().map(|row| cell(row, at)).collect();
        Row::new(number, cells.join(&Token::new(Kind::Cell, "|")))
    };
    // Columns after the servers' are not used, and only their titles are reported.
    let unused = |title: &Token<'a>| Row::new(number, vec![Token::new(Kind::Comment, title.text)]);
    *rows = (0..end).map(column).chain(remarks.iter().map(unused)).collect();
    Some(has_heading)
}
