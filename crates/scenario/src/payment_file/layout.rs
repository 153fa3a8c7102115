//! Finds a table's header and its separator, and takes the cells of a payment from a row.

use super::accounts::{is_name, is_number};
use super::amount::{self, is_numeric};
use super::cells::{self, Line, Row, Separator};
use super::error::Problem;
use super::header::{self, COLUMNS};
use raftbank_bank::base::quote;

/// The number of lines in which the header is sought, and the number that choose the separator.
/// Comments do not count.
const LEADING_LINES: usize = 50;

/// The cells of a payer, a receiver and an amount.
pub(super) type Cells<'a> = [&'a str; 3];

/// The form of a table.
pub(super) struct Layout<'a> {
    pub separator: Separator,
    pub header: Option<Row<'a>>,
    /// The positions of the payer, the receiver and the amount among the header's cells.
    pub positions: [usize; 3],
}

/// Returns the positions of the three columns, if a row is a header.
pub(super) fn header_positions(row: &Row) -> Option<[usize; 3]> {
    // In `from Alice to Bob amount 5`, and in a comment's sentence, the names head no columns.
    let is_prose = !row.is_delimited() && row.line().has_hash() && row.cells.len() > 3;
    if is_prose || row.filled().into_iter().any(is_numeric) {
        return None;
    }
    header::positions(&row.cells)
}

/// Whether a row was split into more words than its own line or the next one has cells. Those words
/// head no columns, although a sentence may have the three names too.
fn is_sentence(row: &Row, lines: &[Line]) -> bool {
    let width = |line: &[Line]| {
        let rows = Separator::ALL.into_iter().flat_map(|separator| cells::rows(line, separator));
        rows.map(|row| row.cells.len()).find(|width| *width >= 3).unwrap_or(3)
    };
    let next = lines.chunks(1).find(|next| next[0].number > row.line().number);
    !row.is_delimited() && row.cells.len() > width(row.lines).min(width(next.unwrap_or_default()))
}

/// Returns the rows of the first [`LEADING_LINES`].
fn leading<'a>(lines: &'a [Line<'a>], separator: Separator) -> Vec<Row<'a>> {
    let mut counted = (0..lines.len()).filter(|position| !lines[*position].has_hash());
    cells::rows(&lines[..counted.nth(LEADING_LINES).unwrap_or(lines.len())], separator)
}

fn find_header<'a>(lines: &'a [Line<'a>]) -> Option<Row<'a>> {
    let rows = Separator::ALL.into_iter().flat_map(|separator| leading(lines, separator));
    let headers = rows.filter(|row| header_positions(row).is_some() && !is_sentence(row, lines));
    headers.min_by_key(|row| {
        (!row.is_delimited() && row.cells.len() > 3, row.line().has_hash(), row.line().number)
    })
}

/// Whether tabs, semicolons or bars split half of the lines. A comma then belongs to its cell.
fn has_other_delimiter(lines: &[Line]) -> bool {
    let mut others = Separator::ALL.into_iter().take_while(|other| *other != Separator::COMMA);
    others.any(|separator| {
        let mut rows = leading(lines, separator);
        rows.retain(|row| !row.line().has_hash());
        let is_split = |row: &&Row| row.cells.len() >= 3 && row.filled().len() > 1;
        2 * rows.iter().filter(is_split).count() >= rows.len().max(1)
    })
}

impl<'a> Layout<'a> {
    pub(super) fn of(lines: &'a [Line<'a>]) -> Self {
        let header = find_header(lines);
        let positions = header.as_ref().and_then(header_positions).unwrap_or([0, 1, 2]);

        // The separator is the one that makes most lines payments, or else most lines rows. The
        // header's wins a tie.
        let start = header.as_ref().map_or(0, |header| header.line().number);
        let below = &lines[lines.partition_point(|line| line.number < start)..];
        let fit = |layout: &Self| {
            let mut rows = leading(below, layout.separator);
            rows.retain(|row| !row.line().has_hash() && row.cells.len() >= 3);
            let has_paired_quotes = |cell: &&str| cell.matches('"').count().is_multiple_of(2);
            let payments = rows.iter().filter_map(|row| layout.payment(row));
            let payments = payments.filter(|cells| cells.iter().all(has_paired_quotes)).count();
            let is_of_header = header.as_ref().is_some_and(|row| row.separator == layout.separator);
            let rows = if layout.separator == Separator::Spaces { 1 } else { 2 * rows.len() };
            (payments, payments > 0 && is_of_header, rows)
        };
        let may_be_comma = header.as_ref().is_some_and(|row| row.separator == Separator::COMMA)
            || !has_other_delimiter(below);
        let separators = Separator::ALL
            .into_iter()
            .rev()
            .filter(|separator| may_be_comma || *separator != Separator::COMMA);
        let with = |separator| Self { separator, header: header.clone(), positions };
        separators.map(with).max_by_key(fit).expect("there are separators")
    }

    /// Returns a row's cells if it has the shape of a payment: two names and a number.
    pub(super) fn payment<'r>(&self, row: &'r Row) -> Option<Cells<'r>> {
        self.cells(row).ok().filter(is_payment)
    }

    /// Like [`Self::payment`], for a line such as `3 1 2` that was typed into a table with commas.
    pub(super) fn typed_payment<'r>(&self, row: &'r Row) -> Option<Cells<'r>> {
        // A title fills one cell of a spreadsheet's row, and `Alice 2,50` has no receiver.
        if row.cells.len() >= 3 {
            return None;
        }
        let words = row.line().words();
        let has_three = self.header.as_ref().is_none_or(|header| header.cells.len() == 3);
        let is_cut =
            |pair: &[&str]| is_number(pair[0]) && row.line().content.contains(&pair.join(","));
        let is_whole = words.len() == 3 && (is_number(words[0]) || !is_cut(&words[1..]));
        let cells = (has_three && is_whole).then(|| self.positions.map(|at| words[at]));
        cells.filter(is_payment)
    }

    /// Returns the payer, the receiver and the amount of a row.
    pub(super) fn cells<'r>(&self, row: &'r Row) -> Result<Cells<'r>, Problem> {
        let mut cells: Vec<_> = row.cells.iter().map(String::as_str).collect();
        let (mut width, mut positions) = (3, self.positions);
        match &self.header {
            Some(header) if header.separator == self.separator => width = header.cells.len(),
            // Unless the cells stand under their headings, only their order counts.
            Some(header) => {
                width = header.filled().len();
                positions = header::positions(&header.filled()).unwrap_or(positions);
                cells = row.filled();
            }
            None if row.filled().len() >= 3 && !self.may_be_shifted(row) => cells = row.filled(),
            None => {}
        }

        // A comment may follow the last column, as in `(B, C, 5), # rent`.
        let further = cells.iter().skip(width).take_while(|cell| !cell.starts_with('#'));
        let further: Vec<_> = further.filter(|cell| !cell.is_empty()).collect();
        let payment = positions.map(|position| cells.get(position).copied().unwrap_or_default());
        if row.filled().len() == 1 || (self.separator == Separator::Spaces && cells.len() < width) {
            Err(Problem::TooFewCells)
        } else if let Some(missing) = payment.iter().position(|cell| cell.is_empty()) {
            Err(Problem::EmptyCell(COLUMNS[missing]))
        } else if let Some(error) = payment.into_iter().find(|cell| amount::is_error_value(cell)) {
            Err(Problem::ErrorValue(quote(error)))
        } else if self.has_cut_amount(payment, &further) {
            Err(Problem::SplitAmount)
        } else if !further.is_empty() {
            Err(Problem::TooManyCells { cells: width + further.len(), width })
        } else {
            Ok(payment)
        }
    }

    /// Whether an empty cell may matter: `Alice,,2,50` may be a payment of 2,50 to nobody.
    fn may_be_shifted(&self, row: &Row) -> bool {
        let filled = row.filled();
        self.separator == Separator::COMMA && is_number(filled[1]) && !is_number(filled[0])
    }

    /// Whether commas may have cut an amount, as in `Ann,Ben,10,50` or `A B 1,234,567`.
    fn has_cut_amount(&self, [from, to, amount]: Cells, further: &[&&str]) -> bool {
        let is_in_groups = from.matches(' ').count() > 1 && is_number(to) && amount.len() == 3;
        let goes_on = is_numeric(amount) && matches!(further, [rest] if is_number(rest));
        self.separator == Separator::COMMA && (is_in_groups || goes_on)
    }
}

fn is_payment([from, to, amount]: &Cells) -> bool {
    is_name(from) && is_name(to) && is_numeric(amount)
}
