//! Finds a table's header and its separator, and takes the cells of a payment from a row.

use super::accounts::{is_name, is_number};
use super::amount::{self, is_numeric};
use super::cells::{self, Line, Row, Separator};
use super::columns::{is_memo, is_unticked};
use super::error::Problem;
use super::header::{self, COLUMNS};
use super::sentence;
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
    let is_prose = !row.is_delimited() && row.line().has_hash && row.cells.len() > 3;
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
    let mut counted = (0..lines.len()).filter(|position| !lines[*position].has_hash);
    cells::rows(&lines[..counted.nth(LEADING_LINES).unwrap_or(lines.len())], separator)
}

fn find_header<'a>(lines: &'a [Line<'a>]) -> Option<Row<'a>> {
    let rows = Separator::ALL.into_iter().flat_map(|separator| leading(lines, separator));
    let headers = rows.filter(|row| header_positions(row).is_some() && !is_sentence(row, lines));
    let header = headers.min_by_key(|row| {
        (!row.is_delimited() && row.cells.len() > 3, row.line().has_hash, row.line().number)
    });
    header_of_pandas(lines).or(header)
}

/// Returns the header of a table that pandas has printed. It has no heading above its index, which
/// begins at the margin, and single spaces may separate its headings.
fn header_of_pandas<'a>(lines: &'a [Line<'a>]) -> Option<Row<'a>> {
    let [first, second] = lines.first_chunk()?;
    let cells =
        [""].into_iter().chain(first.written.split_whitespace()).map(str::to_owned).collect();
    let header = Row { lines: &lines[..1], separator: Separator::Spaces, cells };
    let has_index = first.written.starts_with(' ') && second.written.starts_with("0 ");
    let row = cells::rows(&lines[1..2], Separator::Spaces).pop().filter(|_| has_index)?;
    (row.cells.len() == header.cells.len() && header_positions(&header).is_some()).then_some(header)
}

/// Decides what each `#` is. In a list of three columns it may begin a comment. In a wider table it
/// is text, also at the start of a row, if that is a memo, or all rows begin as `#1001` does.
pub(super) fn settle_hashes(lines: &mut [Line]) {
    if !lines.iter().any(|line| line.content.contains('#')) {
        return;
    }
    let Some(header) = find_header(lines).filter(|header| header.cells.len() > COLUMNS.len())
    else {
        return lines.iter_mut().for_each(Line::remove_comment);
    };
    let (separator, has_memo) = (header.separator, is_memo(&header.cells[0]));
    let positions = header_positions(&header).unwrap_or([0, 1, 2]);
    let start = lines.partition_point(|line| line.number <= header.line().number);
    let layout = Layout { separator, header: Some(header), positions };
    let is_row = |position: &usize| {
        let rows = cells::rows(&lines[*position..=*position], separator);
        rows.first().and_then(|row| layout.payment(row)).is_some()
    };
    let below = || start..lines.len();
    let is_numbered = |line: &Line| line.has_hash && !line.text().starts_with("# ");
    let is_text = !positions.contains(&0)
        && (has_memo || below().filter(is_row).all(|position| is_numbered(&lines[position])));
    let hashed = below().filter(|position| is_text && lines[*position].has_hash);
    for position in Vec::from_iter(hashed.filter(is_row)) {
        lines[position].has_hash = false;
    }
}

/// Whether tabs, semicolons or bars split half of the lines. A comma then belongs to its cell.
fn has_other_delimiter(lines: &[Line]) -> bool {
    let mut others = Separator::ALL.into_iter().take_while(|other| *other != Separator::COMMA);
    others.any(|separator| {
        let mut rows = leading(lines, separator);
        rows.retain(|row| !row.line().has_hash);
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
            rows.retain(|row| !row.line().has_hash && row.cells.len() >= 3);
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

    /// Returns the parts of a row such as `Alice pays Bob 10`. In a wider table, that is a memo.
    pub(super) fn sentence<'r>(&self, row: &'r Row) -> Option<Result<Cells<'r>, Problem>> {
        // The arrow in `from -> to: amount` heads no column.
        let is_wide = |header: &Row| {
            header.cells.iter().filter(|cell| !sentence::is_verb(cell)).count() > COLUMNS.len()
        };
        let may_be_one = row.lines.len() == 1 && !self.header.as_ref().is_some_and(is_wide);
        may_be_one.then(|| sentence::cells(row.line().text()))?
    }

    /// Returns the cells of a row or the header, such that each stands under its heading.
    pub(super) fn aligned<'r>(&self, row: &'r Row) -> Vec<&'r str> {
        // Unless the cells stand under their headings, only their order counts.
        let is_by_order = match &self.header {
            Some(header) => header.separator != self.separator,
            None => row.filled().len() >= 3 && !self.may_be_shifted(row),
        };
        if is_by_order { row.filled() } else { row.cells.iter().map(String::as_str).collect() }
    }

    /// Whether a row has no payment, but only what a spreadsheet fills in: a number, or a checkbox.
    pub(super) fn is_unused(&self, row: &Row) -> bool {
        let mut cells = self.aligned(row).into_iter().enumerate();
        cells.all(|(position, cell)| {
            let is_filling = is_unticked(cell) || position == 0 && is_number(cell);
            cell.is_empty() || is_filling && !self.columns().0.contains(&position)
        })
    }

    /// Returns the positions of the three columns among the [aligned](Self::aligned) cells, and the
    /// number of all columns.
    pub(super) fn columns(&self) -> ([usize; 3], usize) {
        match &self.header {
            Some(header) if header.separator == self.separator => {
                (self.positions, header.cells.len())
            }
            Some(header) => (
                header::positions(&header.filled()).unwrap_or(self.positions),
                header.filled().len(),
            ),
            None => (self.positions, COLUMNS.len()),
        }
    }

    /// Returns the payer, the receiver and the amount of a row.
    pub(super) fn cells<'r>(&self, row: &'r Row) -> Result<Cells<'r>, Problem> {
        if let Some(cells) = self.sentence(row) {
            let cells = cells?;
            let missing = cells.iter().position(|cell| cell.is_empty());
            return missing.map_or(Ok(cells), |missing| Err(Problem::EmptyCell(COLUMNS[missing])));
        }
        let (cells, (positions, width)) = (self.aligned(row), self.columns());

        // A comment may follow the last of three columns, as in `(B, C, 5), # rent`.
        let is_comment = |cell: &str| width == COLUMNS.len() && cell.starts_with('#');
        let further = cells.iter().skip(width).take_while(|cell| !is_comment(cell));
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
