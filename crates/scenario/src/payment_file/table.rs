//! Reads the payments of a table, and notes how it was read.

use super::accounts::{Accounts, is_number, key, of_bank};
use super::cells::{self, Row, Separator};
use super::columns::{Content, Further};
use super::currency::Currencies;
use super::dates::{self, DateOrder};
use super::error::{PaymentFileError, Problem, Result};
use super::header::{self, COLUMNS, Column};
use super::layout::{Cells, Layout, header_positions, settle_hashes};
use super::other_lines as other;
use super::{Reading, amount, sentence};
use raftbank_bank::bank::history::{MAX_LINES, Payment};
use raftbank_bank::base::quote;
use raftbank_text::{list, plural};
use std::collections::BTreeSet;

/// The number of lines that tell a list of payments from another file.
const LINES_SAMPLED: usize = 300;

/// The rows below a table's title, as far as they have been read.
struct Body<'a> {
    layout: &'a Layout<'a>,
    /// The names in the rows that have the shape of a payment.
    names: &'a Accounts,
    payments: Vec<(&'a Row<'a>, Cells<'a>, u64)>,
    payers: BTreeSet<&'a str>,
    sum: u64,
    /// The line of the last total.
    total: Option<usize>,
    /// The currencies so far, as they were written.
    currencies: Vec<&'a str>,
}

/// Reads the payments of a text whose line endings are normalized.
pub(super) fn read(text: &str) -> Result<Reading, PaymentFileError> {
    let mut lines: Vec<_> = cells::lines(text).take(MAX_LINES + 1).collect::<Result<_, _>>()?;
    if let Some(extra) = lines.get(MAX_LINES) {
        return Err(PaymentFileError::TooMany { line: extra.number });
    }
    settle_hashes(&mut lines);
    let layout = &Layout::of(&lines);
    let rows = cells::rows(&lines, layout.separator);
    let shapes: Vec<_> = rows.iter().map(|row| layout.payment(row)).collect();
    let plain = rows.iter().zip(&shapes).filter_map(|(row, &shape)| {
        shape.filter(|_| !row.line().has_hash && !other::says_total(row, shape))
    });
    let names = &Accounts::of(plain);

    // Of the titles, the one next to the payments comes first, since it is the likeliest header.
    let (payments, payers, currencies) = Default::default();
    let mut body = Body { layout, names, payments, payers, sum: 0, total: None, currencies };
    let (titles, rows) = body.split(&rows);
    for title in titles.iter().rev() {
        let checked = body.check_quotes(title).and(other::check_title(title, layout, names));
        checked.map_err(|problem| problem.at(title.line()))?;
    }
    let shapes = &shapes[shapes.len() - rows.len()..];
    for (position, (row, shape)) in rows.iter().zip(shapes).enumerate() {
        body.add(row, *shape, &rows[position + 1..]).map_err(|problem| problem.at(row.line()))?;
    }

    let date_orders = body.check_further_columns()?;

    // Every row's names are needed to decide what any of them means. A comment can vouch for one.
    let accounts = Accounts::of(body.payments.iter().map(|(_, cells, _)| *cells));
    let comments = lines.iter().filter_map(|line| line.text().strip_prefix('#'));
    let slip = accounts.slip(&Vec::from_iter(comments.map(|name| key(name.trim()))));
    let account = |name: &str| match &slip {
        Some((slipped, problem)) if key(name) == *slipped => Err(problem.clone()),
        _ => accounts.find(name),
    };
    let mut payments = Vec::new();
    for &(row, [from, to, _], amount) in &body.payments {
        let at = |problem: Problem| problem.at(row.line());
        let (from, to) = (account(from).map_err(at)?, account(to).map_err(at)?);
        if from == to {
            return Err(at(Problem::ToOneself));
        }
        payments.push(Payment { line: row.line().number, from, to, amount });
    }
    let notes = accounts.note().into_iter().chain(body.notes(titles)).collect();
    Ok(Reading { payments, notes, date_orders })
}

/// Whether a text begins like a table of payments. It may still have wrong lines.
pub(super) fn resembles_payments(text: &str) -> bool {
    let mut lines: Vec<_> = cells::lines(text).take(LINES_SAMPLED).flatten().collect();
    settle_hashes(&mut lines);
    let layout = Layout::of(&lines);
    let mut rows = cells::rows(&lines, layout.separator);
    rows.retain(|row| !row.line().has_hash);
    // A table with other columns, or with sentences such as `Ann owes Ben 3`, gets an error that says so.
    let is_tabular = |row: &&Row| match &row.line().words()[..] {
        _ if row.is_delimited() => row.cells.len() >= 3,
        words if words.len() > 5 => false,
        [payer, ..] if of_bank(payer).is_some() => true,
        words => words.iter().any(|word| amount::is_numeric(word)),
    };
    layout.header.is_some()
        || rows.iter().any(|row| layout.payment(row).is_some())
        || 2 * rows.iter().filter(is_tabular).count() >= rows.len().max(1)
}

impl<'a> Body<'a> {
    /// Splits the rows into the title and the rest. The header is in neither.
    fn split(&self, rows: &'a [Row<'a>]) -> (&'a [Row<'a>], &'a [Row<'a>]) {
        if let Some(header) = &self.layout.header {
            let above = rows.partition_point(|row| row.line().number < header.line().number);
            let below = rows.partition_point(|row| row.line().number <= header.line().number);
            return (&rows[..above], &rows[below..]);
        }
        // Without any payment, the error is for the first row that has a digit.
        let first = |is_row: &dyn Fn(&Row) -> bool| {
            let is_comment = |row| other::is_comment(row, self.layout, self.names) == Ok(true);
            rows.iter().position(|row| !is_comment(row) && is_row(row))
        };
        let payment = first(&|row| self.layout.payment(row).or(self.typed(row)).is_some());
        let has_digit =
            |row: &Row| row.cells.len() > 2 && row.line().content.contains(char::is_numeric);
        rows.split_at(payment.or_else(|| first(&has_digit)).unwrap_or(0))
    }

    /// Returns a typed payment. Only names that are known tell it from a remark such as `Printed on 5`.
    fn typed<'r>(&self, row: &'r Row) -> Option<Cells<'r>> {
        let is_known = |name: &str| self.names.knows(name) || (is_number(name) && name.len() == 1);
        self.layout.typed_payment(row).filter(|[from, to, _]| is_known(from) && is_known(to))
    }

    /// Reads a row, which has these rows below it. `payment` has its cells, if it has a payment's shape.
    fn add(&mut self, row: &'a Row<'a>, payment: Option<Cells<'a>>, below: &[Row]) -> Result<()> {
        let Self { layout, names, .. } = *self;
        let typed = self.typed(row);
        if payment.is_none()
            && let Some(positions) = header_positions(row)
        {
            // Two files that were joined repeat their header.
            return if positions == layout.positions { Ok(()) } else { Err(Problem::SecondHeader) };
        }
        self.check_quotes(row)?;
        if other::is_comment(row, layout, names)? || payment.is_none() && layout.is_unused(row) {
            return Ok(());
        }
        // Parsing a statement is slow, and a row of somebody who has paid already is none.
        let has_paid = payment.is_some_and(|[from, ..]| self.payers.contains(from));
        if !has_paid && other::is_statement(row.line()) {
            return Err(Problem::Statement);
        }
        // Two payments may have one amount, so an unlabelled total needs more above it.
        let may_be_total = self.payments.len() > 1 || other::says_total(row, payment);
        if may_be_total && typed.is_none() && other::is_total(row, payment, self.sum, names)? {
            self.total = Some(row.line().number);
            return Ok(());
        }
        let may_be_title = layout.header.is_none() && self.payments.is_empty();
        let rest = if may_be_title { below } else { &[] };
        if payment.is_some_and(|payment| other::is_doubtful(row, payment, rest, layout, names)) {
            return Err(Problem::Doubtful);
        }

        let cells @ [from, _, written] = typed.or(payment).map_or_else(|| layout.cells(row), Ok)?;
        let amount = amount::read(written)?;
        if let Some(header) = layout.header.as_ref().filter(|_| self.payments.is_empty()) {
            let heading = &header.cells[layout.positions[Column::Amount as usize]];
            self.add_currency(header::currency(heading))?;
        }
        self.add_currency(amount::currency(written))?;
        self.check_split_amount(row, below.first())?;
        self.sum = self.sum.saturating_add(amount);
        self.payers.insert(from);
        self.payments.push((row, cells, amount));
        Ok(())
    }

    /// Fails if a stray quote has made one cell of several lines. Only a memo may run over them.
    fn check_quotes(&self, row: &Row) -> Result<()> {
        if row.lines.len() == 1 {
            return Ok(());
        }
        let is_cut = |cell: &str| !row.lines.iter().any(|line| line.content.contains(cell));
        let payment = self.layout.payment(row).filter(|_| !row.line().has_hash);
        // One of a payment's lines may be a payment by itself, if the memo comes first or last.
        let alone = row.lines.chunks(1).flat_map(|line| cells::rows(line, row.separator));
        let count = alone.filter(|row| self.layout.payment(row).is_some()).take(2).count();
        let is_open = payment.map_or(count > 0, |cells| count > 1 || cells.into_iter().any(is_cut));
        if is_open { Err(Problem::OpenQuote) } else { Ok(()) }
    }

    /// Fails unless each further column can be skipped. Returns the other orders that their dates may
    /// mean.
    fn check_further_columns(&mut self) -> Result<Vec<DateOrder>, PaymentFileError> {
        let layout = self.layout;
        let Some(header) = &layout.header else { return Ok(Vec::new()) };
        let (positions, width) = layout.columns();
        let rows = self.payments.iter().map(|(row, ..)| *row).filter(|_| width > COLUMNS.len());
        let rows: Vec<_> = rows.map(|row| (row.line(), layout.aligned(row))).collect();
        let mut dated = Vec::new();
        for (position, heading) in layout.aligned(header).into_iter().enumerate() {
            if positions.contains(&position) || sentence::is_verb(heading) || rows.is_empty() {
                continue;
            }
            let cells =
                rows.iter().map(|(_, cells)| cells.get(position).copied().unwrap_or_default());
            let further = Further { heading, cells: cells.collect() };
            let column = match heading {
                "" => (position + 1).to_string(),
                _ => format!("'{}'", quote(heading)),
            };
            match further.content() {
                Content::Harmless => {}
                Content::Dates => dated.push((column, further.cells)),
                Content::Currencies => {
                    for ((line, _), cell) in rows.iter().zip(further.cells) {
                        let currency = Some(cell).filter(|cell| !cell.is_empty());
                        self.add_currency(currency).map_err(|problem| problem.at(line))?;
                    }
                }
                Content::Unknown(row) => {
                    let cell = quote(further.cells[row]);
                    return Err(Problem::UnknownColumn { column, cell }.at(rows[row].0));
                }
            }
        }
        Ok(dates::other_orders(dated))
    }

    /// Fails if the column after the amount may have the rest of it. `Ann,Ben,1,500` has its cells if
    /// a memo may be left out.
    fn check_split_amount(&self, row: &Row, next_row: Option<&Row>) -> Result<()> {
        let Layout { header: Some(header), positions, .. } = self.layout else { return Ok(()) };
        let of_amount = positions[Column::Amount as usize];
        let next = |row: &Row| row.cells.get(of_amount + 1).cloned().unwrap_or_default();
        let lacks_number =
            |row| self.layout.payment(row).is_some() && !amount::is_numeric(&next(row));
        let mut neighbours = self.payments.last().map(|(row, ..)| *row).into_iter().chain(next_row);
        let rest = next(row);
        let may_be_rest = row.separator == Separator::COMMA && is_number(&rest) && rest.len() > 1;
        let mut is_odd =
            || rest.starts_with('0') || next(header).is_empty() || neighbours.any(lacks_number);
        let is_split =
            may_be_rest && rest.len() < 4 && !positions.contains(&(of_amount + 1)) && is_odd();
        if is_split { Err(Problem::SplitAmount) } else { Ok(()) }
    }

    fn add_currency(&mut self, currency: Option<&'a str>) -> Result<()> {
        if let Some(new) = currency.filter(|new| !self.currencies.contains(new)) {
            let other = self.currencies.iter().find(|known| !Currencies::agree(known, new));
            other.map_or(Ok(()), |known| Err(Problem::TwoCurrencies(quote(known), quote(new))))?;
            self.currencies.push(new);
        }
        Ok(())
    }

    /// Returns the sentences about the columns and the skipped lines, unless all is plain.
    fn notes(&self, titles: &[Row]) -> Vec<String> {
        let mut order = COLUMNS;
        order.sort_by_key(|column| self.layout.positions[*column as usize]);
        let mut notes =
            Vec::from_iter((order != COLUMNS).then(|| format!("The columns are {}.", list(order))));
        let headings = self.layout.header.iter().flat_map(Row::filled);
        let skipped = headings.filter(|cell| Column::named(cell).is_none());
        let skipped: Vec<_> = skipped.map(|cell| format!("'{}'", quote(cell))).collect();
        if !skipped.is_empty() {
            let verb = plural(skipped.len(), "column is", "columns are");
            notes.push(format!("{} {verb} skipped: {}.", skipped.len(), list(&skipped)));
        }
        let mut titles = titles.iter().map(Row::line).filter(|line| !line.has_hash);
        let (first, last) = (titles.next(), titles.next_back());
        notes.extend(
            first.map(|line| format!("Line {} is skipped: '{}'.", line.number, quote(line.text()))),
        );
        notes.extend(
            last.map(|line| format!("So is the title below it, up to line {}.", line.number)),
        );
        notes.extend(self.total.map(|line| format!("Line {line} is skipped: it is the total.")));
        notes
    }
}
