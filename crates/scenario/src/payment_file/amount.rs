//! Reads an amount as a spreadsheet shows it: `10`, `10.00`, `$10`, `10,- €` or `1.000,00 €`.
//!
//! A file does not say which language wrote it, so `1,000` may be one or a thousand, and is refused.

use super::currency::Currencies;
use super::error::Problem;
use raftbank_bank::bank::{AmountError, parse_amount};
use raftbank_bank::base::quote;

const DASHES: [char; 4] = ['-', '−', '–', '—'];

/// The marks before a fraction, or between groups of digits.
const MARKS: [char; 2] = ['.', ','];

/// A cell that has a number, taken apart.
struct Parts<'a> {
    /// The digits, with their marks and gaps.
    number: &'a str,
    currency: Option<&'a str>,
    is_negative: bool,
}

/// Reads a cell as a whole amount.
pub(super) fn read(cell: &str) -> Result<u64, Problem> {
    let refuse = |error| Err(Problem::Amount(error));
    let number = match Parts::of(cell) {
        None if cell.to_lowercase().contains("e+") => return Err(Problem::Rounded(quote(cell))),
        None => return refuse(AmountError::NotANumber),
        Some(Parts { is_negative: true, .. }) => return refuse(AmountError::Negative),
        Some(Parts { number, .. }) => number,
    };

    // The last mark is a decimal one, unless it occurs twice, as in `1,000,000`.
    let last_mark = number.chars().rfind(|letter| MARKS.contains(letter));
    let decimal_mark = last_mark.filter(|mark| number.matches(*mark).count() == 1);
    let (whole, fraction) =
        decimal_mark.and_then(|mark| number.split_once(mark)).unwrap_or((number, ""));
    let groups: Vec<_> = whole.split(|letter: char| !letter.is_ascii_digit()).collect();
    let may_be_grouped = (1..=3).contains(&groups[0].len()) && !whole.starts_with('0');
    match &groups[1..] {
        [] if may_be_grouped && fraction.len() == 3 => {
            return Err(Problem::AmbiguousAmount(quote(cell)));
        }
        [] => {}
        // India has groups of two above the thousands: `1,00,000`.
        [middle @ .., last] => {
            let all_have = |digits| middle.iter().all(|group| group.len() == digits);
            if !(may_be_grouped && last.len() == 3 && (all_have(3) || all_have(2))) {
                return refuse(AmountError::NotANumber);
            }
        }
    }
    if fraction.chars().any(|digit| digit != '0') {
        return Err(Problem::Fraction(quote(cell)));
    }
    parse_amount(&format!("0{}", groups.concat())).map_err(Problem::Amount)
}

/// Whether a cell is a number of any kind, such as `-3` or `$2.50`.
pub(super) fn is_numeric(cell: &str) -> bool {
    Parts::of(cell).is_some()
}

/// Returns the currency of an amount, as it is written.
pub(super) fn currency(cell: &str) -> Option<&str> {
    Parts::of(cell)?.currency
}

/// Whether a cell is what a spreadsheet shows for a failed formula, in any language: `#REF!`, `#I/T`
/// or `Err:502`. `###` stands for a number that is too wide.
pub(super) fn is_error_value(cell: &str) -> bool {
    let is_of_error = |letter: char| !letter.is_lowercase() && !letter.is_whitespace();
    let name = cell.strip_prefix('#').filter(|name| !name.starts_with(char::is_numeric));
    name.is_some_and(|name| name.chars().count() > 1 && name.chars().all(is_of_error))
        || cell.strip_prefix("Err:").is_some_and(|code| code.parse::<u16>().is_ok())
}

impl<'a> Parts<'a> {
    fn of(cell: &'a str) -> Option<Self> {
        let start = cell.find(|letter: char| letter.is_ascii_digit())?;
        let end = cell.rfind(|letter: char| letter.is_ascii_digit())? + 1;
        let (before, number, after) = (&cell[..start], &cell[start..end], &cell[end..]);
        let is_of_number = |letter: char| letter.is_ascii_digit() || ".,' ".contains(letter);
        // The dash of `10,-` stands for no cents.
        let after = after.strip_prefix(MARKS).map_or(after, |rest| rest.trim_start_matches(DASHES));

        let is_minus = |letter: char| DASHES.contains(&letter) || letter == '(';
        let is_sign = |letter: char| is_minus(letter) || "+) ".contains(letter);
        let currency = match (before.trim_matches(is_sign), after.trim_matches(is_sign)) {
            ("", "") => None,
            (word, "") | ("", word) if Currencies::of(word).is_some() => Some(word),
            _ => return None,
        };
        // The point of `$.50` belongs to the number, and that of `Rs.50` to the currency.
        let is_fraction = before.strip_suffix('.').is_some_and(|rest| !rest.ends_with(['s', 'r']));
        let is_negative = before.contains(is_minus) || after.contains(is_minus);
        (number.chars().all(is_of_number) && !is_fraction).then_some(Self {
            number,
            currency,
            is_negative,
        })
    }
}
