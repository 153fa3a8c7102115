//! Gives each name in a file an account of the bank.
//!
//! A file either uses the bank's own accounts (`Alice`, `A` or `1`), or has up to eight of its own
//! (`Ann` or `1700`). Among the bank's names, a stranger is a likely typing error, and is refused.

use super::amount;
use super::error::Problem;
use raftbank_bank::base::{AccountId, MAX_CLIENTS, quote};
use raftbank_text::list;

/// The number of distinct names that are told apart. A file with more has too many anyway.
const NAMES_MAX: usize = 64;

/// The accounts of a file.
pub(super) enum Accounts {
    OfBank {
        counts_from_zero: bool,
    },
    /// The file's names as it first spells them, each with its account if one was left.
    Own(Vec<(String, Option<AccountId>)>),
}

impl Accounts {
    /// Decides what the payers and receivers of a file mean.
    pub(super) fn of<'a>(cells: impl Iterator<Item = &'a str>) -> Self {
        let (mut names, mut keys) = (Vec::new(), Vec::new());
        for cell in cells.filter(|cell| is_name(cell)) {
            if keys.len() < NAMES_MAX && !keys.contains(&key(cell)) {
                keys.push(key(cell));
                names.push(cell);
            }
        }

        let counts_from_zero = keys.iter().any(|key| key == "0");
        let known = names.iter().filter(|name| of_bank(name, counts_from_zero).is_some()).count();
        // Nothing tells the account 9 from a typing error, so numbers are never strangers.
        let are_numbers = names.iter().all(|name| is_number(name));
        if known == names.len() || (2 * known >= names.len() && !are_numbers) {
            return Self::OfBank { counts_from_zero };
        }
        if are_numbers && names.len() <= MAX_CLIENTS.into() {
            names.sort_by_key(|name| (key(name).len(), key(name)));
        }

        // Somebody who is called Bob stays Bob.
        let taken: Vec<_> = names.iter().filter_map(|name| named(name)).collect();
        let mut free = AccountId::first(MAX_CLIENTS).filter(|account| !taken.contains(account));
        let assign = |name: &str| (name.to_owned(), named(name).or_else(|| free.next()));
        Self::Own(names.into_iter().map(assign).collect())
    }

    pub(super) fn find(&self, cell: &str) -> Result<AccountId, Problem> {
        if !is_name(cell) {
            return Err(Problem::NoName(quote(cell)));
        }
        match self {
            Self::OfBank { counts_from_zero } => {
                of_bank(cell, *counts_from_zero).ok_or_else(|| Problem::Stranger(quote(cell)))
            }
            // A spreadsheet shows 0 for a missing value, and `Ann,2,50` may lack its receiver.
            Self::Own(names) if cell.len() == 1 && is_number(cell) && are_mostly_words(names) => {
                Err(Problem::DigitAmongNames(quote(cell)))
            }
            Self::Own(names) => {
                let wanted = key(cell);
                let account = names.iter().find(|(name, _)| key(name) == wanted);
                account.and_then(|(_, id)| *id).ok_or_else(|| Problem::TooManyAccounts(quote(cell)))
            }
        }
    }

    /// Returns a sentence that says who is who, unless that is plain.
    pub(super) fn note(&self) -> Option<String> {
        match self {
            Self::OfBank { counts_from_zero } => {
                counts_from_zero.then(|| "The numbers count from 0, so 0 is Alice.".to_owned())
            }
            Self::Own(names) => {
                let renamed = names.iter().filter(|(name, _)| named(name).is_none());
                let pairs =
                    renamed.filter_map(|(name, id)| Some(format!("{} is {}", quote(name), (*id)?)));
                Some(format!("In this bank, {}.", list(pairs)))
            }
        }
    }
}

fn are_mostly_words(names: &[(String, Option<AccountId>)]) -> bool {
    2 * names.iter().filter(|(name, _)| is_number(name)).count() <= names.len()
}

/// Returns the form in which two spellings of a name are equal: `Ann  Lee` and `ann lee`, or `07` and `7`.
pub(super) fn key(name: &str) -> String {
    match name.trim_start_matches('0') {
        "" if is_number(name) => "0".to_owned(),
        digits if is_number(name) => digits.to_owned(),
        _ => name.split_whitespace().collect::<Vec<_>>().join(" ").to_lowercase(),
    }
}

/// Whether a cell can mean one of the bank's own accounts.
pub(super) fn is_of_bank(cell: &str) -> bool {
    of_bank(cell, false).or(of_bank(cell, true)).is_some()
}

/// Returns the bank's account that has this full name.
pub(super) fn named(cell: &str) -> Option<AccountId> {
    AccountId::first(MAX_CLIENTS).find(|account| cell.eq_ignore_ascii_case(account.name()))
}

pub(super) fn is_number(cell: &str) -> bool {
    !cell.is_empty() && cell.bytes().all(|byte| byte.is_ascii_digit())
}

fn of_bank(cell: &str, counts_from_zero: bool) -> Option<AccountId> {
    let is_meant = |account: &AccountId| match cell.parse::<u8>() {
        Ok(number) => number == account.number() - u8::from(counts_from_zero),
        Err(_) => cell.eq_ignore_ascii_case(&account.name()[..1]),
    };
    named(cell).or_else(|| AccountId::first(MAX_CLIENTS).find(is_meant))
}

/// Whether a cell can name an account. An amount, a date or `from:A` is in the wrong place.
pub(super) fn is_name(cell: &str) -> bool {
    let digits = cell.trim_start_matches('#');
    // `12-3456-78` is an account's number, and `2026-05-01` a date.
    let parts: Vec<_> = digits.split(['-', ' ']).collect();
    let lengths: Vec<_> = parts.iter().map(|part| part.len()).collect();
    let is_date = matches!(lengths[..], [4, 2, 2] | [2, 2, 4]);
    if amount::is_numeric(cell) {
        return parts.iter().all(|part| is_number(part)) && !is_date;
    }
    let is_missing = matches!(cell, "NaN" | "nan" | "n/a" | "N/A" | "NULL" | "null");
    !is_missing
        && digits.starts_with(char::is_alphanumeric)
        && !cell.contains(['"', ':', '=', '>', '<', '→', '←'])
}
