//! Reads an amount as a spreadsheet shows it: `10`, `10.00`, `$10` or `1.000,00 €`.
//!
//! A file does not say which language wrote it, so `1,000` may be one or a thousand, and is refused.

use super::error::Problem;
use raftbank_bank::bank::{AmountError, parse_amount};
use raftbank_bank::base::quote;

const CURRENCY_SIGNS: &str = "$€£¥￥₹₽₩₺₪₿";

const CURRENCY_NAMES: [&str; 22] = [
    "aud", "brl", "btc", "cad", "chf", "cny", "coin", "coins", "czk", "dkk", "eur", "gbp", "inr",
    "jpy", "kr", "kč", "nok", "pln", "sek", "usd", "zł", "r$",
];

const ENGLISH_ERRORS: [&str; 7] =
    ["#REF!", "#N/A", "#DIV/0!", "#VALUE!", "#NAME?", "#NUM!", "#NULL!"];

/// The spellings of "not available", the only error value without a final `!` or `?`.
const NOT_AVAILABLE: [&str; 5] = ["#N/A", "#NV", "#N/D", "#N/B", "#NB"];

/// Reads a cell as a whole amount.
pub(super) fn read(cell: &str) -> Result<u64, Problem> {
    let refuse = |error| Err(Problem::Amount(error));
    let unsigned = cell.trim_matches(['-', '−', '–', '(', ')']);
    let signed = without_currency(unsigned);
    let number = signed.trim_matches(['-', '−', '–', '(', ')', ' ']);
    let is_of_number = |letter: char| letter.is_ascii_digit() || is_mark(letter) || is_gap(letter);
    if !number.contains(|letter: char| letter.is_ascii_digit()) || !number.chars().all(is_of_number)
    {
        return refuse(AmountError::NotANumber);
    }
    if unsigned != cell || number != signed {
        return refuse(AmountError::Negative);
    }

    // The last mark is a decimal one, unless it occurs twice, as in `1,000,000`.
    let last_mark = number.chars().rfind(|letter| is_mark(*letter));
    let decimal_mark = last_mark.filter(|mark| number.matches(*mark).count() == 1);
    let (whole, fraction) =
        decimal_mark.and_then(|mark| number.split_once(mark)).unwrap_or((number, ""));
    let groups: Vec<_> = whole.split(|letter| is_mark(letter) || is_gap(letter)).collect();
    let may_be_grouped = (1..=3).contains(&groups[0].len()) && !whole.starts_with('0');
    if groups.len() == 1 && may_be_grouped && fraction.len() == 3 {
        return Err(Problem::AmbiguousAmount(quote(cell)));
    }
    if groups.len() > 1 && !(may_be_grouped && groups[1..].iter().all(|group| group.len() == 3)) {
        return refuse(AmountError::NotANumber);
    }
    if fraction.chars().any(|digit| digit != '0') {
        return Err(Problem::Fraction(quote(cell)));
    }
    parse_amount(&format!("0{}", groups.concat())).map_err(Problem::Amount)
}

/// Whether a cell is a number of any kind, such as `-3`, `$2.50` or a date, or a formula's error.
pub(super) fn is_numeric(cell: &str) -> bool {
    let number = without_currency(cell.trim_matches(['-', '(', ')']));
    // A spreadsheet shows a long number as `1.23E+11`, and so loses its digits.
    let number = number.replacen("E+", "", 1).replacen("e+", "", 1);
    is_error_value(cell)
        || (number.contains(char::is_numeric) && !number.contains(char::is_alphabetic))
}

pub(super) fn is_currency(word: &str) -> bool {
    let word = word.trim().trim_end_matches('.').to_lowercase();
    let sign = word.trim_start_matches("us");
    CURRENCY_NAMES.contains(&word.as_str())
        || (sign.chars().count() == 1 && CURRENCY_SIGNS.contains(sign))
}

/// Whether a cell is what a spreadsheet shows for a failed formula: `#REF!`, `#BEZUG!` or `Err:502`.
pub(super) fn is_error_value(cell: &str) -> bool {
    let name = cell.strip_prefix('#').and_then(|rest| rest.strip_suffix(['!', '?']));
    let is_of_name = |letter: char| letter.is_uppercase() || "/0¡¿_".contains(letter);
    let code = cell.strip_prefix("Err:").or(cell.strip_prefix("Fehler:"));
    name.is_some_and(|name| name.len() >= 3 && name.chars().all(is_of_name))
        || code.is_some_and(|code| code.parse::<u16>().is_ok())
        || NOT_AVAILABLE.contains(&cell)
}

/// Whether a text begins with an error value, and not with a comment such as `#NOTE! Rent is due`.
pub(super) fn begins_with_error_value(text: &str) -> bool {
    let cell = text.split([',', ';', '|', '\t', '"']).next().unwrap_or_default();
    is_error_value(cell.trim()) || ENGLISH_ERRORS.iter().any(|value| cell.starts_with(value))
}

/// Removes one currency, before or after the number.
fn without_currency(cell: &str) -> &str {
    let is_of_number = |letter: char| letter.is_ascii_digit() || "-−–()".contains(letter);
    let start = cell.find(is_of_number).unwrap_or(0);
    let end = cell.trim_end_matches(|letter| !is_of_number(letter)).len().max(start);
    match (&cell[..start], &cell[end..]) {
        // The point of `$.50` belongs to the number.
        (before, "") if is_currency(before) && !before.ends_with('.') => &cell[start..],
        ("", after) if is_currency(after) => &cell[..end],
        _ => cell,
    }
}

fn is_mark(letter: char) -> bool {
    matches!(letter, '.' | ',')
}

/// Whether a character can only group digits, as in `1 000` and `1'000`.
fn is_gap(letter: char) -> bool {
    letter.is_whitespace() || matches!(letter, '\'' | '’')
}
