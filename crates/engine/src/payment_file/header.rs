//! Reads the order of the columns from a header.
//!
//! Each cell is classified whole: `Amount to pay` is the amount. The usual order holds unless the
//! header contradicts it. Another order is taken only if it is the one possibility left.

use super::cells::Row;
use super::{accounts, amount};
use std::fmt;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Column {
    Payer,
    Receiver,
    Amount,
}
use Column::{Amount, Payer, Receiver};

/// The columns from left to right.
pub(super) type Order = [Column; 3];

pub(super) const USUAL: Order = [Payer, Receiver, Amount];

const ORDERS: [Order; 6] = [
    USUAL,
    [Payer, Amount, Receiver],
    [Receiver, Payer, Amount],
    [Receiver, Amount, Payer],
    [Amount, Payer, Receiver],
    [Amount, Receiver, Payer],
];

/// The words that name a column wherever they stand in its cell.
const NOUNS: [(Column, &str); 3] = [
    (
        Payer,
        "sender payer payor source src origin originator debit debited debtor sending paying \
         pays sends gives giver buyer absender zahler auftraggeber expéditeur émetteur payeur origen remitente pagador",
    ),
    (
        Receiver,
        "receiver reciever recipient payee destination dest dst target beneficiary credited creditor \
         receiving receives gets taker seller merchant recv rcv \
         empfänger destinataire bénéficiaire destino destinatario beneficiario",
    ),
    (Amount, "amount amt value dollars euros betrag montant importe monto cantidad valor"),
];

/// The words that name a column only in a cell without a noun. Titles have them too.
const HINTS: [(Column, &str); 3] = [
    (Payer, "from by von"),
    (Receiver, "to credit an nach para à"),
    (Amount, "sum total price quantity qty coins usd eur"),
];

/// The words beside which a hint keeps its meaning, as in `To account` and `Paid by`.
const FILLERS: &str = "account acc acct id no nr number name client customer user person bank node \
    wallet address addr whom the paid sent received transfer transferred payment money in konto";

/// The words of a column that no payment has.
const OTHER_COLUMNS: &str = "date time timestamp description memo note comment balance reference";

/// The words that make a line of words a sentence.
const LINKS: &str = "and or of for on between with";

/// A row that names a column.
pub(super) struct Header {
    /// `None` if the header leaves the order open, or contradicts itself.
    pub order: Option<Order>,
    /// Whether it names each of the three columns.
    pub names_all: bool,
    /// The positions of the three columns among the row's cells, if it has them.
    pub positions: Option<[usize; 3]>,
}

/// What a cell says about its column.
#[derive(Default)]
struct Meaning {
    /// The columns that it may be. `None` if the cell says nothing.
    columns: Option<Vec<Column>>,
    /// Whether it only has a hint, in a phrase such as `Account to charge`.
    is_doubtful: bool,
}

impl Header {
    pub(super) fn of(row: &Row) -> Option<Self> {
        // `from:A to:B amount:5` has the names, but is meant as a payment.
        let has_data = row.filled().iter().any(|cell| {
            let value = cell.rsplit([':', '=']).next().unwrap_or(cell);
            amount::is_numeric(value) || accounts::named(cell).is_some()
        });
        if has_data {
            return None;
        }
        if row.is_delimited() && row.filled().len() >= 2 {
            return Self::of_cells(row);
        }
        // A title fills one cell of a spreadsheet's row.
        if row.is_delimited() && row.cells.len() >= 3 && !row.content.starts_with('"') {
            return None;
        }
        Self::of_words(row)
    }

    fn of_cells(row: &Row) -> Option<Self> {
        let meanings: Vec<_> = row.filled().into_iter().map(Meaning::of).collect();
        if let Ok(three) = <&[Meaning; 3]>::try_from(&meanings[..]) {
            let positions = row.positions().try_into().ok();
            let names_any =
                three.iter().any(|meaning| !meaning.allows_only(&[]) && meaning.columns.is_some());
            return names_any.then(|| Self { positions, ..Self::of_three(three) });
        }
        let named = row.positions().into_iter().zip(&meanings);
        let (positions, columns): (Vec<_>, Vec<_>) =
            named.filter_map(|(position, meaning)| Some((position, meaning.column()?))).unzip();
        Some(Self { positions: positions.try_into().ok(), ..Self::of_named(&columns)? })
    }

    /// Reads a line without separators, which is a header only if it cannot be a sentence.
    fn of_words(row: &Row) -> Option<Self> {
        // Wide gaps separate the columns of a table that was aligned by hand.
        let aligned: Vec<_> =
            row.content.split("  ").filter(|cell| !cell.trim().is_empty()).collect();
        let cells = [row.filled(), aligned].into_iter().find(|cells| cells.len() == 3);
        let cells = cells.unwrap_or_else(|| row.words());
        let meanings: Vec<_> = cells.iter().map(|cell| Meaning::of(cell)).collect();
        let mut columns: Vec<_> = meanings.iter().filter_map(Meaning::column).collect();
        columns.dedup();
        if columns.len() < 2 || cells.iter().any(|cell| is_among(LINKS, &cell.to_lowercase())) {
            return None;
        }
        if let Ok(three) = <&[Meaning; 3]>::try_from(&meanings[..]) {
            return Some(Self::of_three(three));
        }
        let words = words(&row.content);
        let is_known = |word: &String| {
            named_by(&NOUNS, word).or(named_by(&HINTS, word)).is_some() || is_among(FILLERS, word)
        };
        let begins_with_nouns = words.iter().filter(|word| !is_among(FILLERS, word)).take(2);
        let nouns = begins_with_nouns.filter(|word| named_by(&NOUNS, word).is_some()).count();
        if words.iter().all(is_known) || nouns == 2 { Self::of_named(&columns) } else { None }
    }

    fn of_three(meanings: &[Meaning; 3]) -> Self {
        let fits = |order: &Order, with_doubts: bool| {
            let mut cells = meanings.iter().zip(order);
            cells.all(|(meaning, column)| {
                meaning.allows(*column) || (meaning.is_doubtful && !with_doubts)
            })
        };
        let possible: Vec<_> = ORDERS.into_iter().filter(|order| fits(order, false)).collect();
        let order = match possible[..] {
            [only] => Some(only),
            _ => fits(&USUAL, true).then_some(USUAL),
        };
        let is_named = |column| meanings.iter().any(|meaning| meaning.allows_only(&[column]));
        Self { order, names_all: USUAL.into_iter().all(is_named), positions: None }
    }

    /// Reads a header that does not have three cells from the columns that it names.
    fn of_named(columns: &[Column]) -> Option<Self> {
        let named = ORDERS.into_iter().find(|order| order == columns);
        let order = named.or_else(|| (columns == [Payer, Receiver]).then_some(USUAL));
        (columns.len() >= 2).then_some(Self { order, names_all: named.is_some(), positions: None })
    }
}

impl Meaning {
    fn of(cell: &str) -> Self {
        let words = words(cell);
        let named = |table: &[(Column, &str)]| -> Vec<Column> {
            let is_named =
                |column: &Column| words.iter().any(|word| named_by(table, word) == Some(*column));
            USUAL.into_iter().filter(is_named).collect()
        };
        let (nouns, mut hints) = (named(&NOUNS), named(&HINTS));
        if !nouns.is_empty() {
            return Self { columns: Some(nouns), is_doubtful: false };
        }
        if words.iter().any(|word| is_among(OTHER_COLUMNS, word)) {
            return Self { columns: Some(Vec::new()), is_doubtful: false };
        }
        // `Paid by` is the payer, but `Received by` is not.
        if words.windows(2).any(|pair| pair == ["received", "by"]) {
            hints = vec![Receiver];
        }
        if hints.is_empty() && cell.split([' ', '(', ')']).any(amount::is_currency) {
            hints = vec![Amount];
        }
        let is_clear = |word: &String| is_among(FILLERS, word) || named_by(&HINTS, word).is_some();
        let is_doubtful = !words.iter().all(is_clear);
        if hints.is_empty() { Self::default() } else { Self { columns: Some(hints), is_doubtful } }
    }

    fn allows(&self, column: Column) -> bool {
        self.columns.as_ref().is_none_or(|columns| columns.contains(&column))
    }

    fn allows_only(&self, columns: &[Column]) -> bool {
        self.columns.as_deref() == Some(columns)
    }

    /// Returns the column, if the cell leaves no doubt about it.
    fn column(&self) -> Option<Column> {
        USUAL.into_iter().find(|column| self.allows_only(&[*column]) && !self.is_doubtful)
    }
}

/// Splits a text into words in lower case, also within `from_id`, `ToAccount` and `toaccount`.
pub(super) fn words(text: &str) -> Vec<String> {
    let mut spaced = String::new();
    for letter in text.chars() {
        if letter.is_uppercase() && spaced.ends_with(char::is_lowercase) {
            spaced.push(' ');
        }
        spaced.push(letter);
    }
    let spaced = spaced.to_lowercase();
    let words =
        spaced.split(|letter: char| !letter.is_alphabetic()).filter(|word| !word.is_empty());
    let parts = |word: &str| {
        let mut splits = ["account", "konto", "id"].into_iter().filter_map(|filler| {
            let name = word.strip_suffix(filler)?;
            named_by(&NOUNS, name).or(named_by(&HINTS, name)).map(|_| name)
        });
        splits.next().unwrap_or(word).to_owned()
    };
    words.map(parts).collect()
}

fn named_by(table: &[(Column, &str)], word: &str) -> Option<Column> {
    table.iter().find(|(_, words)| is_among(words, word)).map(|(column, _)| *column)
}

pub(super) fn is_among(words: &str, word: &str) -> bool {
    words.split(' ').any(|known| known == word)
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
