//! The core path: the lessons that a newcomer should take first.

use super::{Entry, LIBRARY};

/// The path's lessons. They are in the library's order, so a reader who leaves the path and goes on
/// through the course meets its next lesson again.
const NAMES: [&str; 13] = [
    "one_bank_five_servers",
    "when_is_a_payment_final",
    "nobody_is_in_charge",
    "terms",
    "who_may_lead",
    "a_payments_journey",
    "repairing_a_chain",
    "paid_twice",
    "old_blocks_do_not_count",
    "what_a_hash_holds_together",
    "nonce_and_difficulty",
    "forks_and_the_longest_chain",
    "confirmations_and_the_double_spend",
];

/// Iterates over the core path: a short course on Raft, the bank and its blockchain.
pub fn core_path() -> impl Iterator<Item = &'static Entry> {
    LIBRARY.iter().filter(|entry| NAMES.contains(&entry.name))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_name_is_a_lesson_in_the_librarys_order() {
        assert_eq!(core_path().map(|entry| entry.name).collect::<Vec<_>>(), NAMES);
    }
}
