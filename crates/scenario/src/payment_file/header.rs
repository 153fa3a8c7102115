//! Finds the columns that a header names.
//!
//! A column is named by a whole cell, from a short list. `Pays to` and `Debit account` name nothing:
//! a longer list would only move the point at which the reader is wrong.

use super::currency::Currencies;
use super::error::Problem;
use std::fmt;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Column {
    Payer,
    Receiver,
    Amount,
}
use Column::{Amount, Payer, Receiver};

pub(super) const COLUMNS: [Column; 3] = [Payer, Receiver, Amount];

/// The names of the [`COLUMNS`] in English, German, French, Spanish, Polish, Czech, Turkish and Chinese.
const NAMES: [&str; 3] = [
    "from, sender, payer, payor, source, src, origin, paid by, sent by, \
     von, absender, zahler, auftraggeber, zahlungspflichtiger, quellkonto, \
     de, payeur, expéditeur, émetteur, origen, remitente, emisor, pagador, ordenante, \
     nadawca, plátce, gönderen, 付款人, 付款方",
    "to, receiver, recipient, payee, beneficiary, destination, dest, dst, target, paid to, sent to, \
     received by, an, nach, empfänger, zahlungsempfänger, zielkonto, \
     à, vers, destinataire, bénéficiaire, a, para, destino, destinatario, receptor, beneficiario, \
     odbiorca, příjemce, alıcı, 收款人, 收款方",
    "amount, amt, value, sum, coins, amount paid, amount to pay, payment amount, total, \
     total amount, amount total, \
     betrag, montant, importe, monto, cantidad, valor, kwota, částka, tutar, 金额",
];

/// The words that may follow a name, as in `From account` and `payer_id`.
const SUFFIXES: [&str; 7] = ["account", "name", "user", "id", "number", "no", "konto"];

/// Returns the positions of the payer, the receiver and the amount, if one cell names each.
pub(super) fn positions(cells: &[impl AsRef<str>]) -> Option<[usize; 3]> {
    let named: Vec<_> = cells.iter().map(|cell| Column::named(cell.as_ref())).collect();
    let only = |column| {
        let mut positions = (0..named.len()).filter(|position| named[*position] == Some(column));
        positions.next().filter(|_| positions.next().is_none())
    };
    Some([only(Payer)?, only(Receiver)?, only(Amount)?])
}

/// Returns what keeps some cells from being a header.
pub(super) fn problem(cells: &[String]) -> Problem {
    let headings = |column| cells.iter().filter(move |cell| Column::named(cell) == Some(column));
    let missing =
        Vec::from_iter(COLUMNS.into_iter().filter(|column| headings(*column).count() == 0));
    match COLUMNS.into_iter().find(|column| headings(*column).count() > 1) {
        Some(column) => Problem::NamedTwice(column),
        None if missing.is_empty() => Problem::Misaligned,
        None if missing == COLUMNS => Problem::UnclearHeader,
        None => Problem::NotNamed(missing),
    }
}

/// Returns the currency in a heading such as `Amount (USD)`.
pub(super) fn currency(cell: &str) -> Option<&str> {
    let mut words = cell.rsplit([' ', '_', '(', ')', '[', ']']).filter(|word| !word.is_empty());
    words.next().filter(|word| Currencies::of(word).is_some())
}

impl Column {
    /// Returns its usual heading.
    pub(super) fn heading(self) -> &'static str {
        NAMES[self as usize].split(',').next().unwrap_or_default()
    }

    /// Returns the column that a cell names, whatever its case and punctuation are.
    pub(super) fn named(cell: &str) -> Option<Self> {
        let named = |name: &str| {
            COLUMNS.into_iter().find(|column| is_listed(NAMES[*column as usize], name))
        };
        let cell = cell.split(" # ").next().filter(|cell| cell.len() < 40)?;
        let unit = currency(cell).and_then(|currency| cell.rsplit_once(currency));
        if let Some((name, _)) = unit.filter(|(name, _)| !name.is_empty()) {
            return named(name.trim_end_matches(" in ")).filter(|named| *named == Amount);
        }
        let whole: String = letters(cell).collect();
        let mut name = whole.as_str();
        while let Some(rest) = SUFFIXES.iter().find_map(|suffix| name.strip_suffix(suffix)) {
            name = rest;
        }
        // Without this, `Aid` would be the Spanish `a`.
        let name = Some(name).filter(|name| name.len() > 1);
        named(&whole).or_else(|| named(name?).filter(|named| *named != Amount))
    }
}

/// Whether a cell is in a list such as `paid by, sent by`, whatever its case and punctuation are.
pub(super) fn is_listed(list: &str, cell: &str) -> bool {
    list.split(", ").any(|known| letters(known).eq(letters(cell)))
}

fn letters(text: &str) -> impl Iterator<Item = char> {
    text.chars().filter(|letter| letter.is_alphanumeric()).flat_map(char::to_lowercase)
}

impl fmt::Display for Column {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Payer => "payer",
            Receiver => "receiver",
            Amount => "amount",
        })
    }
}
