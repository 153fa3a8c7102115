//! Reads opening payments as releases up to 0.7.0 did, mistakes included.
//!
//! A stored bank must open with the balances that it had, so this reading is frozen. An account is a
//! name, its first letter or its number. Numbers count from 0 if an account in the list is 0.

use super::payment_table::{Row, Table};
use crate::bank::history::{HistoryError, Payment, Problem};
use crate::bank::parse_amount;
use crate::base::{AccountId, MAX_CLIENTS, quote};

/// Reads the first `count` payments of a text whose line endings are normalized.
pub(crate) fn read(text: &str, count: usize) -> Result<Vec<Payment>, HistoryError> {
    let table = Table::of(text);
    let counts_from_zero = table.rows().take(count).any(|row| {
        table
            .columns(&row)
            .is_some_and(|[from, to, _]| [from, to].map(str::parse).contains(&Ok(0_u8)))
    });
    let payments = table.rows().take(count).map(|row| {
        payment(&table, &row, counts_from_zero).map_err(|problem| HistoryError::Line {
            number: row.line,
            text: quote(row.text.trim()),
            problem,
        })
    });
    payments.collect()
}

fn payment(table: &Table, row: &Row, counts_from_zero: bool) -> Result<Payment, Problem> {
    let [from, to, amount] = table.columns(row).ok_or(match row.words.len() {
        ..3 => Problem::MissingWords,
        _ => Problem::ExtraWords,
    })?;
    let from = account(from, counts_from_zero)?;
    let to = account(to, counts_from_zero)?;
    if from == to {
        return Err(Problem::ToOneself);
    }
    let amount = parse_amount(amount).map_err(Problem::Amount)?;
    Ok(Payment { line: row.line, from, to, amount })
}

fn account(word: &str, counts_from_zero: bool) -> Result<AccountId, Problem> {
    let is_meant = |account: &AccountId| match word.parse::<u8>() {
        Ok(number) => number == account.number() - u8::from(counts_from_zero),
        Err(_) => {
            let name = account.name();
            word.eq_ignore_ascii_case(name) || word.eq_ignore_ascii_case(&name[..1])
        }
    };
    AccountId::first(MAX_CLIENTS).find(is_meant).ok_or_else(|| Problem::NoAccount(quote(word)))
}
