//! Finds the columns that a header names.
//!
//! A column is named by a whole cell, from a short list. `Pays to` and `Debit account` name nothing:
//! a longer list would only move the point at which the reader is wrong.

use super::currency::Currencies;
use std::fmt;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Column {
    Payer,
    Receiver,
    Amount,
}
use Column::{Amount, Payer, Receiver};

pub(super) const COLUMNS: [Column; 3] = [Payer, Receiver, Amount];

/// The names of the [`COLUMNS`] in English, German, French, Spanish and Chinese.
const NAMES: [&str; 3] = [
    "from, sender, payer, payor, source, src, origin, paid by, sent by, \
     von, absender, zahler, auftraggeber, zahlungspflichtiger, quellkonto, \
     de, payeur, expéditeur, émetteur, origen, remitente, emisor, pagador, ordenante, 付款人, 付款方",
    "to, receiver, recipient, payee, beneficiary, destination, dest, dst, target, paid to, sent to, \
     received by, an, nach, empfänger, zahlungsempfänger, zielkonto, \
     à, vers, destinataire, bénéficiaire, a, para, destino, destinatario, receptor, beneficiario, 收款人, 收款方",
    "amount, amt, value, sum, coins, amount paid, amount to pay, payment amount, \
     betrag, montant, importe, monto, cantidad, valor, 金额",
];

/// The words that may follow a name, as in `From account` and `payer_id`.
const SUFFIXES: [&str; 6] = ["account", "name", "id", "number", "no", "konto"];

/// Returns the positions of the payer, the receiver and the amount, if one cell names each.
pub(super) fn positions(cells: &[impl AsRef<str>]) -> Option<[usize; 3]> {
    let named: Vec<_> = cells.iter().map(|cell| Column::named(cell.as_ref())).collect();
    let only = |column| {
        let mut positions = (0..named.len()).filter(|position| named[*position] == Some(column));
        positions.next().filter(|_| positions.next().is_none())
    };
    Some([only(Payer)?, only(Receiver)?, only(Amount)?])
}

/// Returns the currency in a heading such as `Amount (USD)`.
pub(super) fn currency(cell: &str) -> Option<&str> {
    let mut words = cell.rsplit([' ', '_', '(', ')', '[', ']']).filter(|word| !word.is_empty());
    words.next().filter(|word| Currencies::of(word).is_some())
}

impl Column {
    /// Returns the column that a cell names, whatever its case and punctuation are.
    pub(super) fn named(cell: &str) -> Option<Self> {
        let named = |name: &str| {
            let is_named = |column: &Self| {
                NAMES[*column as usize].split(", ").any(|known| letters(known).eq(name.chars()))
            };
            COLUMNS.into_iter().find(is_named)
        };
        let cell = cell.split(" # ").next().filter(|cell| cell.len() < 40)?;
        let unit = currency(cell).and_then(|currency| cell.rsplit_once(currency));
        if let Some((name, _)) = unit.filter(|(name, _)| !name.is_empty()) {
            let name: String = letters(name.trim_end_matches(" in ")).collect();
            return named(&name).filter(|named| *named == Amount);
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
