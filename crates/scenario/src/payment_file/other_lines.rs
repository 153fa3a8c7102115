//! Tells titles, comments and totals from payments.
//!
//! A mistyped payment must not be skipped, an unknown header must not pass for a title, and
//! `Exercise set 3` must not pay anybody. A line that may be either is an error.

use super::accounts::{Accounts, is_number, of_bank};
use super::amount;
use super::cells::{self, Line, Row, Separator};
use super::error::{Problem, Result};
use super::header::{self, COLUMNS, Column};
use super::layout::{Cells, Layout};
use super::sentence::is_capitalised;
use crate::statement::statements;
use raftbank_bank::base::{ServerId, quote};

/// The words that begin a row of totals.
const TOTALS: &str = "total totals subtotal grand sum summe gesamt totale totaal итого 合计 合計";

/// The words that a comment has, and that head no column.
const PROSE: &str = "the my our some of for and in is are this payments transfers test example";

/// Whether a word is in a list, whatever its case and the marks around it are.
pub(super) fn is_among(list: &str, word: &str) -> bool {
    let word = word.trim_matches([':', '*']).to_lowercase();
    list.contains(&word) && list.split(' ').any(|known| known == word)
}

/// Fails if a line above the payments may be a payment itself, or a header that orders them.
pub(super) fn check_title(row: &Row, layout: &Layout, names: &Accounts) -> Result<()> {
    let (line, words) = (row.line(), row.line().words());
    let is_typed = words.len() > 2 && !is_number(words[1]) && !is_sentence(words[0], words[1]);
    if is_statement(line) {
        return Err(Problem::Statement);
    }
    if layout.header.is_some() {
        let is_known = |[from, to, _]: [&str; 3]| names.knows(from) && names.knows(to);
        let is_row = layout.payment(row).is_some() && (row.is_delimited() || is_typed);
        let is_payment = is_row || layout.typed_payment(row).is_some_and(is_known);
        return if is_payment && !line.has_hash { Err(Problem::AboveHeader) } else { Ok(()) };
    }

    // A letter or a number is also an ordinary word of a title, unless the line begins with it.
    let mut parts = line.content.split(|letter: char| !letter.is_alphabetic());
    let begins_with = |count| words.iter().take(count).all(|word| names.knows(word));
    let has_name = begins_with(1)
        || names.knows(row.filled()[0])
        || parts.any(|part| part.len() > 1 && names.knows(part));
    let has_digit = line.content.contains(char::is_numeric);
    let is_written_out = match layout.sentence(row) {
        Some(cells) => has_digit || cells.is_ok_and(|[_, to, _]| is_capitalised(to)),
        // As in `Dan gives Eve 12`.
        None => <[&str; 4]>::try_from(&words[..]).is_ok_and(|[from, verb, to, number]| {
            is_sentence(from, verb) && is_capitalised(to) && is_number(number) && !is_year(number)
        }),
    };
    let may_be_payment = (has_name && has_digit)
        || begins_with(2)
        || is_written_out
        || words.iter().all(|word| is_number(word))
        || (layout.typed_payment(row).is_some() && is_typed);
    if may_be_payment && !line.has_hash {
        amount::read(layout.cells(row)?[Column::Amount as usize])?;
        return Err(Problem::Doubtful);
    }
    match as_header(row) {
        Some(header) => Err(header::problem(&header.cells)),
        None if names_other_order(&words) => Err(Problem::UnclearHeader),
        None => Ok(()),
    }
}

/// Splits a line above the payments, if it has cells, as a header does.
fn as_header<'a>(row: &Row<'a>) -> Option<Row<'a>> {
    let (content, mut words) = (&row.line().content, row.line().words());
    words.retain(|word| *word != "#");
    let is_prose = |word: &&str| is_among(PROSE, word) || word.ends_with(['.', '!', ':']);
    if row.line().has_hash && (content.contains(char::is_numeric) || words.iter().any(is_prose)) {
        return None;
    }
    let is_header = |other: &Row| match other.filled().len() {
        // The comma of `Payments, March` is punctuation, and that of `Vendor,Customer` a separator.
        2 => other.is_delimited() && (other.cells.len() > 2 || !content.contains(", ")),
        // Single spaces make cells only in a table that has nothing else.
        3 if !row.is_delimited() => true,
        count => count > 2 && (other.is_delimited() || content.contains("  ")),
    };
    Separator::ALL.into_iter().flat_map(|other| cells::rows(row.lines, other)).find(is_header)
}

/// Whether some words of a line name columns, and may not mean the usual order. `to` and `from` alone
/// are in many titles.
fn names_other_order(words: &[&str]) -> bool {
    let columns: Vec<_> = words.iter().filter_map(|word| Column::named(word)).collect();
    let nouns = words.iter().filter(|word| word.len() > 4 && Column::named(word).is_some()).count();
    let last = words.last().and_then(|word| Column::named(word));
    columns != COLUMNS && (last == Some(Column::Amount) || (nouns > 0 && columns.len() > 1))
}

/// Whether a line is a comment. One that begins with a name of the file, such as `#1002`, is none.
pub(super) fn is_comment(row: &Row, layout: &Layout, names: &Accounts) -> Result<bool> {
    let text = row.line().text();
    if !row.line().has_hash {
        return Ok(false);
    }
    let cells = row.filled();
    let is_of_payment = |cell: &&str| amount::is_numeric(cell) || names.count(cell) > 0;
    let begins_with_amount = layout.positions[Column::Amount as usize] == 0;
    let may_be_row = row.cells.len() >= 3
        && cells.len() > 1
        && (row.is_delimited() || begins_with_amount || cells[1..].iter().any(is_of_payment));
    if cells[0].starts_with('#') && names.count(cells[0]) > 0 {
        Ok(false)
    } else if text.starts_with("# ") || !may_be_row {
        Ok(true)
    } else if amount::is_error_value(cells[0]) {
        Err(Problem::ErrorValue(quote(cells[0])))
    } else {
        Err(Problem::CommentOrRow)
    }
}

/// Whether a row with the shape of a payment may be something else: `Alice pays 10`, `Problem Set 3`,
/// `Updated March 2026`, or the `0,1,2` with which pandas numbers its columns. `rest` are the rows
/// below a first row.
pub(super) fn is_doubtful(
    row: &Row,
    [from, to, number]: Cells,
    rest: &[Row],
    layout: &Layout,
    names: &Accounts,
) -> bool {
    let mut payers = rest.iter().filter_map(|row| layout.payment(row)).map(|[from, ..]| from);
    let is_spaced = |row: &Row| row.line().content.contains(", ");
    if layout.sentence(row).is_some() {
        return is_year(number) && names.is_stranger(from) && names.is_stranger(to);
    }
    let (first, second) = (&row.cells[0], &row.cells[1]);
    if !row.is_delimited() && of_bank(second).is_none() && is_sentence(first, second) {
        true
    } else if row.filled() == ["0", "1", "2"] {
        payers.next().is_some_and(|payer| !is_number(payer))
    } else if !names.is_stranger(from) || !names.is_stranger(to) {
        false
    } else if row.is_delimited() {
        is_spaced(row) && rest.first().is_some_and(|next| !is_spaced(next))
    } else {
        is_year(number) || payers.any(|payer| !names.is_stranger(payer))
    }
}

fn is_sentence(first: &str, second: &str) -> bool {
    is_capitalised(first) && second.starts_with(char::is_lowercase)
}

fn is_year(number: &str) -> bool {
    number.parse().is_ok_and(|year: u16| (2000..2100).contains(&year))
}

/// Whether a row calls itself a total. `payment` has its cells, if it has a payment's shape.
pub(super) fn says_total(row: &Row, payment: Option<Cells>) -> bool {
    let is_label = |word: &str| is_among(TOTALS, word);
    match payment {
        Some([from, to, _]) => from.split(' ').take(1).any(is_label) || is_label(to),
        None => row.line().words().into_iter().any(is_label),
    }
}

/// Whether a row is a total of payments with this sum. Fails if it may be one, but is not sure to be.
pub(super) fn is_total(
    row: &Row,
    payment: Option<Cells>,
    sum: u64,
    names: &Accounts,
) -> Result<bool> {
    // Beside the sum, `1,000` is no longer ambiguous.
    let is_sum = |cell: &str| match amount::read(cell.trim_matches('*')) {
        Err(Problem::AmbiguousAmount(_)) => amount::read(&cell.replace(['.', ','], "")) == Ok(sum),
        amount => amount == Ok(sum),
    };
    let (cells, says_total) = (row.filled(), says_total(row, payment));
    let parties = payment.map_or(cells.clone(), |[from, to, _]| vec![from, to]);
    // The names of a row that says so were not counted.
    let own = usize::from(payment.is_some() && !says_total);
    let is_new = |cell: &&str| {
        if is_number(cell) { own == 0 } else { names.count(cell) <= own && of_bank(cell).is_none() }
    };
    let may_be_total = parties.iter().all(is_new)
        && cells.iter().chain(&row.line().words()).any(|cell| is_sum(cell));
    match says_total || (cells.len() == 1 && is_sum(cells[0])) {
        true if !may_be_total => Err(Problem::WrongTotal(sum)),
        false if may_be_total => Err(Problem::MayBeTotal),
        _ => Ok(may_be_total),
    }
}

/// Whether a line is a statement of a scenario or a setting, such as `crash S1` or `balance=10`.
pub(super) fn is_statement(line: &Line) -> bool {
    let (first, rest) = line.text().split_once(' ').unwrap_or((line.text(), ""));
    let first = first.to_lowercase();
    let is_setting =
        is_among("balance servers clients seed leader", first.split('=').next().unwrap_or(""));
    let is_command = match line.words()[..] {
        [_, value] if is_number(value) => is_setting,
        [_, value] => ServerId::of_bank(value).is_ok(),
        _ => false,
    };
    is_command
        || (is_setting && line.content.contains('='))
        || (first.ends_with(':') && (rest.starts_with("transfer ") || rest == "balance"))
        || statements(0, &format!("{first} {rest}")).is_ok()
}
