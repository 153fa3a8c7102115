//! Gives each bank a name that no other bank in the list has.
//!
//! A first visit names its bank before the archive (the other banks, in IndexedDB) has answered, so
//! that name is checked again once the list is known. Names that an earlier release has archived
//! stay as they are.

use super::Session;
use crate::features::banks::NAME_MAX;
use crate::model::command::BankId;

impl Session {
    /// Lists the names that the bank `id` cannot have. The open bank's name is among them only if
    /// that bank stays in the list.
    pub(super) fn taken_names(&self, id: &BankId, keeps_own: bool) -> Vec<&str> {
        let own = &self.own_run().entry.id;
        self.listed_entries()
            .filter(|entry| entry.id != *id && (keeps_own || entry.id != *own))
            .map(|entry| entry.name.as_str())
            .collect()
    }

    /// Renames the user's own bank if it has never been archived, and another bank has its name.
    pub(super) fn settle_own_name(&mut self) {
        let own = &self.own_run().entry;
        let taken = self.taken_names(&own.id, true);
        if self.archive.get(&own.id).is_some() || !taken.contains(&own.name.as_str()) {
            return;
        }
        let name = match number_of(&own.name) {
            Some(_) => next_numbered(&taken),
            None => free(&own.name, &taken),
        };
        let own = self.own_bank();
        own.entry.name = name;
        // Without room for this, the next visit renames the bank again.
        let _ = own.write_entry();
    }
}

/// Returns `wanted` if it is not taken, and otherwise adds the first number that makes it free.
pub(super) fn free(wanted: &str, taken: &[&str]) -> String {
    let mut name = wanted.to_owned();
    let mut number = 1;
    while taken.contains(&name.as_str()) {
        number += 1;
        name = with_suffix(wanted, &format!(" ({number})"));
    }
    name
}

/// Returns a free name for another state of the bank `original`.
pub(super) fn of_copy(original: &str, taken: &[&str]) -> String {
    free(&with_suffix(original, " (copy)"), taken)
}

/// Returns "Bank" with a number above all that are taken.
pub(super) fn next_numbered(taken: &[&str]) -> String {
    let highest = taken.iter().copied().filter_map(number_of).max().unwrap_or(0);
    free(&format!("Bank {}", u64::from(highest) + 1), taken)
}

fn number_of(name: &str) -> Option<u32> {
    name.strip_prefix("Bank ")?.parse().ok()
}

/// Appends a suffix, and shortens the name where both would be too long.
pub(super) fn with_suffix(name: &str, suffix: &str) -> String {
    let room = NAME_MAX - suffix.chars().count();
    name.chars().take(room).chain(suffix.chars()).collect()
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use crate::features::banks::checked_name;

    #[test]
    fn a_taken_name_gets_the_first_free_number() {
        let taken = ["Rent", "Rent (2)", "Rent (copy)", "Bank 7"];
        assert_eq!(free("Food", &taken), "Food");
        assert_eq!(free("Rent", &taken), "Rent (3)");
        assert_eq!(of_copy("Rent", &taken), "Rent (copy) (2)");
        assert_eq!(next_numbered(&taken), "Bank 8");
    }

    #[test]
    fn the_longest_name_stays_valid() {
        let longest = "é".repeat(NAME_MAX);
        let taken = [longest.as_str()];
        for name in [free(&longest, &taken), of_copy(&longest, &taken)] {
            assert_ne!(name, longest);
            assert_eq!(checked_name(&name), Ok(name.as_str()));
        }
    }
}
