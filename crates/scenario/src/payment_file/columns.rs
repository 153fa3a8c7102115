//! Decides whether a table's further columns can be skipped.
//!
//! **A column is skipped only if it cannot change what a row means.** The lists here name what is
//! harmless, so a word that they lack costs an error, and never a wrong payment.

use super::accounts::is_number;
use super::currency::Currencies;
use super::dates;
use super::header::is_listed;

const MEMOS: &str = "note, notes, memo, comment, comments, remark, remarks, description, details, \
    purpose, reason, for, what for, item, category, message, reference, ref, \
    notiz, kommentar, bemerkung, beschreibung, verwendungszweck, zweck, kategorie, referenz, \
    libellé, motif, commentaire, concepto, descripción, nota, notas, \
    uwagi, tytuł, poznámka, zpráva, açıklama, 备注";

const NUMBERS: &str = "no, nr, number, id, row, index, unnamed 0, transaction id, payment id, \
    txid, txn id, invoice, invoice no, nummer, numéro, número, 序号";

const DATES: &str = "date, day, week, month, time, timestamp, datetime, when, created, created at, \
    datum, buchungstag, zeit, uhrzeit, heure, fecha, hora, data, tarih, 日期, 时间";

/// The headings under which a tick means that a payment was made.
const PAID: &str = "paid, done, completed, settled, cleared, sent, bezahlt, erledigt, payé, pagado";

/// The words in the heading of a status.
const STATUSES: &str = "status, state, result, outcome, stage, progress, type, kind, zahlungsstatus, zustand, typ, art, \
    statut, état, estado, estatus, tipo, stato, stan, stav, durum, статус, 状态";

/// The other words that such a heading may have, as in `Payment status`.
const SUBJECTS: &str = "payment, transfer, transaction";

/// The statuses of a payment that was made, besides those in [`PAID`].
const DONE: &str = "complete, success, successful, succeeded, ok, posted, booked, confirmed, \
    committed, payment, transfer, gebucht, ausgeführt, abgeschlossen, effectué, completado, 成功, 已完成";

/// The values of a checkbox. They mean nothing without their heading, which may be `Cancelled`.
const TICKED: &str = "true, yes, y, x, ✓, ✔, ✅, wahr, ja, oui, sí";
const UNTICKED: &str = "false, no, n, falsch, nein, faux, falso";

/// A column besides those of the payer, the receiver and the amount.
pub(super) struct Further<'a> {
    pub heading: &'a str,
    /// Its cell in each payment.
    pub cells: Vec<&'a str>,
}

/// The content of a further column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Content {
    Dates,
    Currencies,
    /// Anything else that can be skipped.
    Harmless,
    /// Something that may change the payment at this position.
    Unknown(usize),
}

impl Further<'_> {
    pub(super) fn content(&self) -> Content {
        let Self { heading, cells } = self;
        let all = |test: &dyn Fn(&str) -> bool| cells.iter().all(|cell| test(cell));
        // A mark can turn a word round, as in `paid?`, so a cell must be the word alone.
        let is_done = |cell: &str| {
            is_one_of(DONE, cell)
                || is_one_of(PAID, cell)
                || is_one_of(TICKED, cell) && is_listed(PAID, heading)
        };
        let words = || heading.split([' ', '_']);
        // `Refund status` may be a status too, but `completed` there is no payment.
        let is_status = is_listed(PAID, heading)
            || words().all(|word| is_listed(STATUSES, word) || is_listed(SUBJECTS, word));
        let may_be_status = is_status
            || heading.ends_with('?')
            || heading.to_lowercase().contains("status")
            || words().any(|word| is_listed(STATUSES, word))
            || cells.first().is_some_and(|cell| is_one_of(TICKED, cell) || is_unticked(cell));
        let is_constant = all(&|cell| cell == cells[0]) && (cells.len() > 1 || all(&str::is_empty));

        if is_memo(heading) || is_listed(NUMBERS, heading) || *heading == "#" {
            Content::Harmless
        } else if is_listed(DATES, heading) || !may_be_status && all(&dates::is_date) {
            Content::Dates
        } else if is_listed("currency", heading)
            || all(&|cell| Currencies::of(cell).is_some() && !cell.is_empty())
        {
            Content::Currencies
        } else if !may_be_status && (is_constant || self.is_running_number())
            || is_status && all(&is_done)
        {
            Content::Harmless
        } else {
            // A word shows the reason better than an empty cell, and that better than `paid`.
            let rows = 0..cells.len();
            Content::Unknown(
                rows.min_by_key(|row| (is_done(cells[*row]), cells[*row].is_empty())).unwrap_or(0),
            )
        }
    }

    /// Whether each cell is one more than the cell above. One row shows that only without a heading.
    fn is_running_number(&self) -> bool {
        let number = |cell: &str| cell.parse::<u64>().ok().filter(|_| is_number(cell));
        let follows = |[above, cell]: &[&str; 2]| {
            number(above).is_some_and(|above| number(cell) == above.checked_add(1))
        };
        match self.cells[..] {
            [only] => self.heading.is_empty() && matches!(only, "0" | "1"),
            _ => self.cells.array_windows().all(follows),
        }
    }
}

pub(super) fn is_memo(heading: &str) -> bool {
    is_listed(MEMOS, heading)
}

pub(super) fn is_unticked(cell: &str) -> bool {
    is_one_of(UNTICKED, cell)
}

fn is_one_of(list: &str, cell: &str) -> bool {
    let cell = cell.to_lowercase();
    list.split(", ").any(|word| word == cell)
}
