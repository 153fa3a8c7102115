//! Gives each name in a file an account of the bank.
//!
//! The bank's own accounts are written `Alice`, `A` or `1`, and keep their meaning beside other
//! names. Those get the accounts that are left.

use super::amount;
use super::error::Problem;
use super::slips;
use raftbank_bank::base::{AccountId, MAX_CLIENTS, quote};
use raftbank_text::list;

/// The number of distinct names that are told apart. A file with more has too many anyway.
const NAMES_MAX: usize = 64;

/// The words that programs write for a missing value, and the kinds of a bank's transactions.
const NO_NAMES: &str =
    "NaN nan NA n/a N/A NULL null None TBD tbd unknown deposit withdraw withdrawal";

/// The names of a file, in the order in which they appear.
#[derive(Default)]
pub(super) struct Accounts(Vec<Name>);

#[derive(Default)]
pub(super) struct Name {
    /// The first spelling in the file.
    pub written: String,
    pub key: String,
    /// The key of the other party in each of its payments.
    pub parties: Vec<String>,
    /// Whether it is its account's own name, letter or number.
    pub is_of_bank: bool,
    /// `None` if no account was left.
    account: Option<AccountId>,
}

impl Accounts {
    /// Decides what the payers and receivers of a file mean.
    pub(super) fn of<'a>(payments: impl Iterator<Item = [&'a str; 3]>) -> Self {
        let mut names: Vec<Name> = Vec::new();
        for [from, to, _] in payments {
            let (payer, receiver) = (key(from), key(to));
            for (cell, own, other) in [(from, &payer, &receiver), (to, &receiver, &payer)] {
                if let Some(name) = names.iter_mut().find(|name| name.key == *own) {
                    name.parties.push(other.clone());
                } else if names.len() < NAMES_MAX && is_name(cell) {
                    let (written, parties) = (cell.to_owned(), vec![other.clone()]);
                    names.push(Name { written, key: own.clone(), parties, ..Name::default() });
                }
            }
        }

        // A digit is the bank's only if every name is. Beside `1700`, it is a number like any other.
        let offset = u8::from(names.iter().any(|name| name.key == "0"));
        let numbered = |key: &str| all().find(|id| key.parse() == Ok(id.number() - offset));
        let are_of_bank =
            names.iter().all(|name| of_bank(&name.key).or(numbered(&name.key)).is_some());
        for name in &mut names {
            name.account = of_bank(&name.key).or(numbered(&name.key).filter(|_| are_of_bank));
            name.is_of_bank = name.account.is_some();
        }

        if names.iter().all(|name| is_number(&name.key)) && names.len() <= MAX_CLIENTS.into() {
            names.sort_by_key(|name| (name.key.len(), name.key.clone()));
        }
        let taken: Vec<_> = names.iter().filter_map(|name| name.account).collect();
        let free = all().filter(|account| !taken.contains(account));
        for (name, account) in names.iter_mut().filter(|name| !name.is_of_bank).zip(free) {
            name.account = Some(account);
        }
        Self(names)
    }

    /// Returns the number of times that a name pays or is paid.
    pub(super) fn count(&self, cell: &str) -> usize {
        self.name(cell).map_or(0, |name| name.parties.len())
    }

    /// Whether a cell is one of the bank's names or letters, or a name that occurs in the file.
    pub(super) fn knows(&self, cell: &str) -> bool {
        self.count(cell) > 0 || of_bank(cell).is_some()
    }

    /// Whether a word occurs as a name only once, and is not the bank's.
    pub(super) fn is_stranger(&self, cell: &str) -> bool {
        self.count(cell) <= 1 && of_bank(cell).is_none() && !is_number(cell)
    }

    /// Returns the key of the first name that may be a slip, and the error for it. `kept` has the keys
    /// of the names that the file vouches for.
    pub(super) fn slip(&self, kept: &[String]) -> Option<(&str, Problem)> {
        let mut doubted = self.0.iter().filter(|name| !kept.contains(&name.key));
        doubted.find_map(|name| {
            let meant = slips::meant(name, &self.0).find(|meant| !kept.contains(&key(meant)))?;
            Some((&*name.key, Problem::Slip { name: quote(&name.written), meant: quote(meant) }))
        })
    }

    pub(super) fn find(&self, cell: &str) -> Result<AccountId, Problem> {
        // A spreadsheet shows 0 for a missing value, and `Ann,2,50` may lack its receiver.
        let is_stray_number = |name: &Name| {
            let has_words = self.0.iter().any(|name| name.key.contains(char::is_alphabetic));
            !name.is_of_bank && is_number(cell) && cell.len() <= 2 && has_words
        };
        let problem = match self.name(cell) {
            Some(name) if is_stray_number(name) => Problem::NumberAmongNames,
            Some(Name { account: Some(account), .. }) => return Ok(*account),
            _ if is_name(cell) => Problem::TooManyAccounts,
            _ if cell.len() > 1 && cell.contains(['?', '\u{fffd}']) => Problem::LostLetters,
            _ => Problem::NoName,
        };
        Err(problem(quote(cell)))
    }

    fn name(&self, cell: &str) -> Option<&Name> {
        let key = key(cell);
        self.0.iter().find(|name| name.key == key)
    }

    /// Returns a sentence that says who is who, unless that is plain.
    pub(super) fn note(&self) -> Option<String> {
        if self.0.iter().all(|name| name.is_of_bank) {
            return self.name("0").map(|_| "The numbers count from 0, so 0 is Alice.".to_owned());
        }
        let own = self.0.iter().filter(|name| !name.is_of_bank);
        let pair = |name: &Name| Some(format!("{} is {}", quote(&name.written), name.account?));
        Some(format!("In this bank, {}.", list(own.filter_map(pair))))
    }
}

/// Returns the form in which two spellings of a name are equal: `Ann` and `ANN`, or `07` and `7.00`.
pub(super) fn key(name: &str) -> String {
    // A number format may have been applied to the accounts too.
    let whole = name.split_once(['.', ',']).filter(|(_, fraction)| matches!(*fraction, "0" | "00"));
    match whole.map_or(name, |(whole, _)| whole) {
        digits if is_number(digits) => format!("{:0>1}", digits.trim_start_matches('0')),
        _ => name.to_lowercase(),
    }
}

pub(super) fn all() -> impl Iterator<Item = AccountId> {
    AccountId::first(MAX_CLIENTS)
}

/// Returns the bank's account that has this name or first letter.
pub(super) fn of_bank(cell: &str) -> Option<AccountId> {
    all().find(|id| [id.name(), &id.name()[..1]].iter().any(|name| cell.eq_ignore_ascii_case(name)))
}

pub(super) fn is_number(cell: &str) -> bool {
    !cell.is_empty() && cell.bytes().all(|byte| byte.is_ascii_digit())
}

/// Whether a cell can name an account. An amount, a date or `from:A` is in the wrong place.
pub(super) fn is_name(cell: &str) -> bool {
    let name = cell.strip_prefix(['#', '@']).unwrap_or(cell);
    // A spreadsheet shows a long number as `1.23E+11`, and so loses its digits.
    if !name.replacen("E+", "", 1).contains(char::is_alphabetic) || amount::is_numeric(name) {
        // `12-3456-78` is an account's number, and `2026-05-01` a date.
        let key = key(name);
        let lengths: Vec<_> = key.split(['-', ' ']).map(str::len).collect();
        return key.split(['-', ' ']).all(is_number)
            && !matches!(lengths[..], [4, 2, 2] | [2, 2, 4]);
    }
    // After a name, a `#` may begin a comment. A comma without a space may be a separator.
    // `1. Ann` and `(Ann` have kept a part of a list.
    let numbering = name.trim_start_matches(char::is_numeric);
    !numbering.starts_with(". ")
        && name.matches('(').count() == name.matches(')').count()
        && name.split_once('#').is_none_or(|(_, rest)| is_number(rest.trim()))
        && name.matches(',').count() == name.matches(", ").count()
        && !name.starts_with(|first: char| first.is_ascii_punctuation())
        && !NO_NAMES.split(' ').any(|word| word == cell)
        && !amount::is_error_value(cell)
        && !name.contains(char::is_control)
        && !name.contains([':', '=', '>', '<', '→', '←', ';', '|', '?', '\u{fffd}'])
}
