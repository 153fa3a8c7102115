//! Reads the payments of a table, and notes how it was read.

use super::accounts::{Accounts, is_name, is_number};
use super::cells::{self, Row, Separator};
use super::error::{PaymentFileError, Problem};
use super::header::{Header, Order, USUAL};
use super::titles::{self, LEADING_ROWS_MAX, Leading, Names};
use super::{Reading, amount};
use raftbank_bank::bank::history::Payment;
use raftbank_bank::base::quote;
use raftbank_text::list;

/// Where the three columns are.
struct Layout {
    order: Order,
    /// Their positions among a row's cells. A table may have empty columns between them.
    positions: [usize; 3],
    /// The number of cells of the header that gave the positions.
    header_width: Option<usize>,
}

/// Reads at least the first `count` payments of a text whose line endings are normalized.
pub(super) fn read(text: &str, count: usize) -> Result<Reading, PaymentFileError> {
    let rows = cells::rows(text, LEADING_ROWS_MAX + count);
    let names = Names::of(&rows);
    let leading = names.leading(&rows);
    let (above, rows) = rows.split_at(leading.count);
    if let Some(statement) = above.iter().find(|row| titles::is_statement(row)) {
        return Err(Problem::Statement.at(statement, false));
    }
    let layout = Layout::of(above.last().zip(leading.header.as_ref()), rows)?;

    // Every row's names are needed to decide what any of them means.
    let columns = |row| match layout.columns(row) {
        _ if titles::is_statement(row) => Err(Problem::Statement),
        _ if names.numbers_columns(row)
            || Header::of(row).is_some_and(|header| header.names_all) =>
        {
            Err(Problem::MisplacedHeader)
        }
        Err(Problem::EmptyCell(_) | Problem::TooFewCells) if titles::is_total(row) => {
            Err(Problem::Total)
        }
        columns => columns,
    };
    let cells: Vec<_> = rows.iter().map(columns).collect();
    let accounts = Accounts::of(cells.iter().flatten().flat_map(|[from, to, _]| [*from, *to]));

    let mut payments = Vec::new();
    for (row, cells) in rows.iter().zip(cells) {
        let payment = match cells.and_then(|cells| payment(row.line, cells, &accounts)) {
            Ok(_) | Err(Problem::DigitAmongNames(_))
                if matches!(accounts, Accounts::Own(_)) && names.is_doubtful(row) =>
            {
                Err(Problem::Doubtful)
            }
            payment => payment,
        };
        let is_first = payments.is_empty() && leading.header.is_none();
        payments.push(payment.map_err(|problem| problem.at(row, is_first))?);
    }
    let notes = accounts.note().into_iter().chain(notes(above, &leading, layout.order)).collect();
    Ok(Reading { payments, notes })
}

/// Whether a text begins like a table of payments. It may still have wrong lines.
pub(super) fn resembles_payments(text: &str) -> bool {
    let rows = cells::rows(text, LEADING_ROWS_MAX);
    let names = Names::of(&rows);
    let is_payment = |row: &Row| {
        titles::parties(row).is_some_and(|parties| parties.into_iter().all(is_name))
            || names.is_plainly_payment(row)
    };
    // A missing column, or a further one such as a serial number, gets an error that says so.
    let has_other_columns = |row: &&Row| {
        let cells = row.filled();
        let has_columns = cells.len() == 4 || (row.cells.len() >= 3 && row.is_delimited());
        has_columns && cells.iter().any(|cell| amount::is_numeric(cell))
    };
    rows.iter().any(is_payment)
        || 2 * rows.iter().filter(has_other_columns).count() >= rows.len().max(1)
        || names.leading(&rows).header.is_some_and(|header| header.names_all)
}

fn payment(
    line: usize,
    [from, to, amount]: [&str; 3],
    accounts: &Accounts,
) -> Result<Payment, Problem> {
    let from = accounts.find(from)?;
    let to = accounts.find(to)?;
    if from == to {
        return Err(Problem::ToOneself);
    }
    Ok(Payment { line, from, to, amount: amount::read(amount)? })
}

/// Returns the sentences about the skipped lines and the columns, unless all is plain.
fn notes(above: &[Row], leading: &Leading, order: Order) -> Vec<String> {
    let titles = &above[..above.len() - usize::from(leading.header.is_some())];
    let mut notes = Vec::new();
    let columns = list(order);
    match above.last().zip(leading.header.as_ref()) {
        Some((_, header)) if header.names_all && order == USUAL => {}
        Some((_, header)) if header.names_all => notes.push(format!("The columns are {columns}.")),
        Some((row, _)) => notes.push(format!(
            "Line {} does not name every column, so they are taken to be {columns}.",
            row.line
        )),
        None if above.is_empty() => {}
        None => notes.push(format!("The columns are taken to be {columns}.")),
    }
    let text = |row: &Row| quote(row.content.trim().trim_end_matches([',', ';', '\t']));
    match titles {
        [first, _, _, .., last] => {
            notes.push(format!("Lines {} to {} are skipped.", first.line, last.line))
        }
        _ => notes.extend(
            titles.iter().map(|row| format!("Line {} is skipped: '{}'.", row.line, text(row))),
        ),
    }
    notes
}

impl Layout {
    fn of(header: Option<(&Row, &Header)>, rows: &[Row]) -> Result<Self, PaymentFileError> {
        let order = match header {
            Some((row, header)) => {
                header.order.ok_or_else(|| Problem::UnclearHeader.at(row, false))?
            }
            None => USUAL,
        };
        if let Some((row, Header { positions: Some(positions), .. })) = header {
            return Ok(Self { order, positions: *positions, header_width: Some(row.cells.len()) });
        }

        // Otherwise the most compact row shows the columns. `Alice,,2,50` cannot, since it may be a
        // payment of 2,50 to nobody.
        let is_model = |row: &&Row| match row.filled()[..] {
            [first, second, _] => is_number(first) || !is_number(second),
            _ => false,
        };
        let models = rows.iter().filter(|row| !row.is_irregular).filter(is_model);
        let positions = models.filter_map(|row| <[usize; 3]>::try_from(row.positions()).ok());
        let positions = positions.min_by_key(|[.., last]| *last).unwrap_or([0, 1, 2]);
        Ok(Self { order, positions, header_width: None })
    }

    /// Returns a row's payer, receiver and amount.
    fn columns<'a>(&self, row: &'a Row) -> Result<[&'a str; 3], Problem> {
        let cells = row.filled();
        if let Some(error) = cells.iter().find(|cell| amount::is_error_value(cell)) {
            return Err(Problem::ErrorValue(quote(error)));
        }

        // A doubled separator is harmless, unless another value may have slipped into the gap.
        let may_be_shifted = match cells[..] {
            [_, second, _] => {
                self.header_width == Some(row.cells.len())
                    || (row.separator == Separator::Comma && is_number(second))
            }
            _ => cells.len() < 3,
        };
        let is_empty = |position: usize| row.cells.get(position).is_some_and(String::is_empty);
        let positions = if row.is_irregular { [0, 1, 2] } else { self.positions };
        let mut columns = positions.into_iter().zip(self.order);
        if may_be_shifted
            && let Some((_, column)) = columns.find(|(position, _)| is_empty(*position))
        {
            return Err(Problem::EmptyCell(column));
        }

        match cells[..] {
            [_, _, _] => {
                let mut sorted = [""; 3];
                self.order
                    .into_iter()
                    .zip(cells)
                    .for_each(|(column, cell)| sorted[column as usize] = cell);
                Ok(sorted)
            }
            [_] if row.words().len() > 3 => Err(Problem::TooManyCells(row.words().len())),
            [] | [_] | [_, _] => Err(Problem::TooFewCells),
            [first, _, whole, rest]
                if row.separator == Separator::Comma
                    && !is_number(first)
                    && is_number(whole)
                    && is_number(rest) =>
            {
                Err(Problem::SplitAmount)
            }
            _ => Err(Problem::TooManyCells(cells.len())),
        }
    }
}
