//! Reads a payment as Raftbank itself writes one: `Alice pays Bob 10`, or `Alice -> Bob: 10`.

use super::amount::is_numeric;
use super::error::{Problem, Result};
use super::layout::Cells;

/// The arrows and words between the payer and the receiver. A longer arrow comes before its end.
const VERBS: [&str; 6] = ["-->", "->", "=>", "→", " pays ", " paid "];

/// Returns the parts of a line that has one of the [`VERBS`], of which any may be empty or invalid.
/// Fails if it has further words.
pub(super) fn cells(line: &str) -> Option<Result<Cells<'_>>> {
    let (from, rest) = VERBS.iter().find_map(|verb| line.split_once(verb))?;
    // In a table's row, the verb is part of a cell.
    if from.contains([',', ';', '|', '\t', '"']) {
        return None;
    }
    let rest = rest.trim().trim_end_matches('.');
    // Without a colon, the amount is the last word, or the last two if one is its currency.
    let with_currency = rest.match_indices(' ').rev().nth(1).map(|(gap, _)| rest.split_at(gap));
    let has_currency = |(_, amount): &(&str, &str)| {
        is_numeric(amount) && !amount.split_whitespace().all(is_numeric)
    };
    let (to, amount) = (rest.split_once(':'))
        .or(with_currency.filter(has_currency))
        .or(rest.rsplit_once(' '))
        .unwrap_or(if is_numeric(rest) && !is_numeric(from.trim()) {
            ("", rest)
        } else {
            (rest, "")
        });

    // The further words of `Alice never pays Bob 10` and `Alice pays Bob 1 000` are part of no name.
    let is_plain = |name: &str| {
        !name.contains([',', ';', '|', '\t', '"'])
            && (!name.contains(' ') || name.split(' ').all(is_capitalised))
    };
    let (from, to) = (from.trim(), to.trim().trim_end_matches(','));
    Some(if is_plain(from) && is_plain(to) {
        Ok([from, to, amount.trim()])
    } else {
        Err(Problem::Sentence)
    })
}

pub(super) fn is_capitalised(word: &str) -> bool {
    word.starts_with(char::is_uppercase)
}

pub(super) fn is_verb(word: &str) -> bool {
    VERBS.contains(&word)
}
