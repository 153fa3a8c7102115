//! *Your banks*: the list of the user's banks, and the status that says whether what is shown is
//! saved.
//!
//! The runtime's session decides what is stored. This feature only describes the result.

#[cfg(target_arch = "wasm32")]
pub(crate) mod component;
mod durability;
mod entry;
mod status;

pub(crate) use durability::Durability;
pub(crate) use entry::NAME_MAX;
pub(crate) use entry::{Entry, NameError, PaymentCount, checked_name};
pub(crate) use status::SaveStatus;

use crate::model::command::BankId;
use raftbank_bank::base::Map;
use raftbank_text::{count, thousands};
use serde_json::{Value, json};

/// The user's banks, as the session knows them.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Listing {
    /// The newest bank comes first. Opening a bank does not move it.
    pub entries: Vec<Entry>,
    /// The bank that is in use.
    pub open: BankId,
    /// The reason why the list may lack banks, or cannot take any.
    pub problem: Option<String>,
    /// Whether IndexedDB is blocked, so that Delete cannot reach the copies there.
    pub is_archive_blocked: bool,
}

/// The view model of the panel.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct BankList {
    pub rows: Vec<Row>,
    /// Whether a bank can be renamed or deleted in this tab.
    pub can_change: bool,
    /// The warning above the rows.
    pub problem: Option<String>,
}

/// One bank in the list.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Row {
    pub id: BankId,
    pub name: String,
    /// `Alice 90, Bob 110`, or a remark if the bank cannot be read.
    pub balances: String,
    /// The number of payments, the set-up and the last use.
    pub details: String,
    /// The question that Delete asks.
    pub question: String,
    /// Whether the page shows this bank now.
    pub is_shown: bool,
}

impl Listing {
    /// Returns the list as `raftbank.banks()` gives it to scripts.
    pub(crate) fn to_json(&self) -> Value {
        let describe = |entry: &Entry| {
            let is_open = entry.id == self.open;
            // In a ruined bank, no server can tell the balances.
            let balances = entry.balances.iter().filter(|_| !entry.is_ruined).cloned();
            json!({
                "id": entry.id,
                "name": entry.name,
                "open": is_open,
                "balances": balances.collect::<Map<_, _>>(),
                "payments": entry.payments.count,
                "payments_exact": !entry.payments.has_gap,
                // The Unix time at which the user left the bank, if it is closed and that is known.
                "left_ms": (!is_open && entry.used_ms > 0).then_some(entry.used_ms),
            })
        };
        self.entries.iter().map(describe).collect()
    }
}

impl BankList {
    /// Describes the banks at a time in Unix milliseconds. `shows_own` is false while a branch or
    /// an imported run is shown in place of the open bank.
    pub(crate) fn of(listing: Listing, shows_own: bool, now_ms: u64) -> Self {
        let row = |entry: &Entry| {
            let is_open = entry.id == listing.open;
            let last_use = match entry.used_ms {
                _ if is_open => "in use".to_owned(),
                0 => "last use unknown".to_owned(),
                used_ms => format!("used {}", time_ago(now_ms.saturating_sub(used_ms))),
            };
            let mut row = Row::of(entry, &last_use, is_open && shows_own);
            if listing.is_archive_blocked {
                row.question += " An older copy may remain in IndexedDB, and return once the \
                                 browser no longer blocks that.";
            }
            row
        };
        Self {
            rows: listing.entries.iter().map(row).collect(),
            problem: listing.problem,
            can_change: true,
        }
    }

    /// Warns that the browser may evict the banks, unless the list has a more pressing problem.
    pub(crate) fn warning_of_eviction(self) -> Self {
        let warning = "This browser may delete your banks, for example when it runs short of space. \
                       Download those that matter.";
        Self { problem: self.problem.or_else(|| Some(warning.to_owned())), ..self }
    }
}

impl Row {
    fn of(entry: &Entry, last_use: &str, is_shown: bool) -> Self {
        let (id, name) = (entry.id.clone(), entry.name.clone());
        if entry.balances.is_empty() {
            let balances = "This bank can’t be read.".to_owned();
            let question = format!("Delete “{name}”? You can’t undo that.");
            return Self { id, name, balances, details: String::new(), question, is_shown };
        }
        let balance =
            |(account, held): &(String, u64)| format!("{account}\u{a0}{}", thousands(*held));
        let balances = if entry.is_ruined {
            "Every disk is damaged.".to_owned()
        } else {
            entry.balances.iter().map(balance).collect::<Vec<_>>().join(", ")
        };
        let payments = entry.payments.to_string();
        let mut details = vec![payments.clone(), count(entry.servers.into(), "server")];
        if entry.is_as_in_paper {
            details.push("Raft as in the paper".to_owned());
        } else if entry.rules_off > 0 {
            details.push(count(entry.rules_off, "rule") + " off");
        }
        details.push(last_use.to_owned());
        let question = format!("Delete “{name}”, with {payments}? You can’t undo that.");
        Self { id, name, balances, details: details.join(" · "), question, is_shown }
    }
}

/// Says how long ago something was, in the largest whole unit.
pub(crate) fn time_ago(ms: u64) -> String {
    let minutes = usize::try_from(ms / 60_000).unwrap_or(usize::MAX);
    match minutes {
        0 => "just now".to_owned(),
        1..60 => count(minutes, "minute") + " ago",
        60..1440 => count(minutes / 60, "hour") + " ago",
        _ => count(minutes / 1440, "day") + " ago",
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use crate::testing::{act, fresh, new_simulation, run_ms};
    use raftbank_sim::sim::Config;

    const HOUR_MS: u64 = 3_600_000;

    fn row(entry: Entry) -> Row {
        let listing = Listing {
            entries: vec![entry],
            open: BankId("other".into()),
            problem: None,
            is_archive_blocked: false,
        };
        BankList::of(listing, true, 5 * HOUR_MS).rows.remove(0)
    }

    #[test]
    fn a_row_counts_only_the_payments_that_moved_money() {
        let mut bank = fresh(3);
        for request in ["transfer Bob 10", "balance", "transfer Bob 500"] {
            act(&mut bank, &format!("Alice: {request}"));
            run_ms(&mut bank, 2_000);
        }
        let mut entry = Entry { name: "Rent".into(), used_ms: 3 * HOUR_MS, ..Entry::default() };
        assert!(entry.update(&bank));
        assert!(!entry.update(&bank), "nothing has been committed since");
        let row = row(entry);
        assert_eq!(row.balances.replace('\u{a0}', " "), "Alice 90, Bob 110, Carol 100");
        assert_eq!(row.details, "1 payment · 3 servers · used 2 hours ago");
        assert_eq!(row.question, "Delete “Rent”, with 1 payment? You can’t undo that.");
    }

    #[test]
    fn a_count_survives_snapshots_or_says_that_it_is_a_minimum() {
        let config = Config { servers: 1, difficulty: 0, compact_after: 4, ..Config::default() };
        let mut bank = new_simulation(config.clone(), 1);
        let mut followed = Entry::default();
        for _ in 0..10 {
            act(&mut bank, "Alice: transfer Bob 1");
            run_ms(&mut bank, 1_500);
            followed.update(&bank);
        }
        let restarted =
            raftbank_sim::sim::Simulation::new(config, 1, bank.world().disks()).unwrap();
        let mut unfollowed = Entry::default();
        for entry in [&mut followed, &mut unfollowed] {
            entry.update(&restarted);
        }
        assert_eq!(followed.payments.to_string(), "10 payments");
        assert_eq!(unfollowed.payments.to_string(), "at least 3 payments");
    }

    #[test]
    fn times_are_rounded_down() {
        for (ms, expected) in [
            (59_999, "just now"),
            (60_000, "1 minute ago"),
            (HOUR_MS - 1, "59 minutes ago"),
            (47 * HOUR_MS, "1 day ago"),
        ] {
            assert_eq!(time_ago(ms), expected);
        }
    }
}
