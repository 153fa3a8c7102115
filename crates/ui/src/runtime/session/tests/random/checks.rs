//! The random test's checks, which compare what the page says with the stored keys.
//!
//! Each payment has an amount of its own, and each bank a time of creation of its own, by which both
//! are found again.

use super::super::browser::{Contents, QUOTA};
use super::Tab;
use crate::features::banks::Entry;
use crate::model::command::BanksCommand;
use crate::runtime::session::bank::ENTRY_KEY;
use raftbank_bank::base::{Index, Map, Set};
use raftbank_bank::disk::Image;
use raftbank_sim::sim::Simulation;

/// A payment: its bank's time of creation, and its amount.
pub(super) type Payment = (u64, u64);

impl Tab {
    pub(super) fn check_promises(&self, contents: &Contents) {
        let stored = stored_payments(contents);
        let is_lost =
            |payment: &&Payment| !stored.contains(payment) && !self.deleted.contains(&payment.0);
        assert_eq!(self.promised.iter().find(is_lost), None, "a payment is lost");
    }

    /// Checks *Saved* against a reload, which gets no more room than there is.
    pub(super) fn check_status(&mut self) {
        let status = self.session.status();
        assert_eq!(status.is_saved(), status.advice().is_none());
        if !status.is_saved() {
            return;
        }
        let (bank, shown) = (self.session.run.entry.created_ms, self.session.run.branches.viewed());
        let shown = committed_amounts(shown.history().tip());
        let reloaded = self.site.copy().open();
        assert_eq!(reloaded.run.entry.created_ms, bank, "a reload opens another bank");
        // A forged bank has lost its payments on purpose.
        if !self.session.run.breaches().is_empty() {
            return;
        }
        let saved = amounts_on_a_majority(&reloaded.run.image().unwrap());
        assert!(shown.iter().all(|amount| saved.contains(amount)), "{shown:?} is not in {saved:?}");
        self.promised.extend(shown.into_iter().map(|amount| (bank, amount)));
    }

    /// Checks that the list leads to every payment, once the storage and the archive work again.
    pub(super) fn check_every_bank_opens(&mut self) {
        let site = self.site.copy();
        site.leave_free(QUOTA);
        let mut session = site.open();
        let mut found = Set::new();
        for entry in session.listing().entries {
            let outputs = site.send_to_banks(&mut session, BanksCommand::Open(entry.id.clone()));
            if entry.balances.is_empty() {
                // An unreadable bank is in the archive, or still in its old place.
                let Contents { local, archive } = site.contents();
                let keys = archive.get(&entry.id).map_or(local, |(_, keys)| parse(keys));
                found.extend(payments_of(&keys, None));
            } else if entry.is_used {
                assert_eq!(outputs, [], "{entry:?}");
                found.extend(payments_of(&site.contents().local, None));
            }
        }
        let is_lost =
            |payment: &&Payment| !found.contains(payment) && !self.deleted.contains(&payment.0);
        assert_eq!(self.promised.iter().find(is_lost), None, "no listed bank has a payment");
    }
}

fn parse<T: serde::de::DeserializeOwned>(json: &str) -> T {
    serde_json::from_str(json).unwrap()
}

/// Lists the payments in all banks, without the session's help.
pub(super) fn stored_payments(contents: &Contents) -> Set<Payment> {
    let archived = contents.archive.values();
    let archived = archived.flat_map(|(entry, keys)| payments_of(&parse(keys), Some(entry)));
    archived.chain(payments_of(&contents.local, None)).collect()
}

/// Lists the payments of one bank, whose entry is among its keys or else beside them.
fn payments_of(keys: &Image, entry: Option<&str>) -> Vec<Payment> {
    let Some(entry) = keys.get(ENTRY_KEY).map(|entry| &**entry).or(entry) else {
        return Vec::new();
    };
    let bank = parse::<Entry>(entry).created_ms;
    amounts_on_a_majority(keys).into_iter().map(|amount| (bank, amount)).collect()
}

/// Lists the amounts that are in a block on at least two disks, a majority of the smallest cluster.
pub(super) fn amounts_on_a_majority(keys: &Image) -> Vec<u64> {
    let mut copies: Map<u64, usize> = Map::new();
    for (_, block) in keys.iter().filter(|(key, _)| key.contains("/block/")) {
        for rest in block.split("\"amount\":").skip(1) {
            let digits = rest.split(|letter: char| !letter.is_ascii_digit()).next().unwrap();
            *copies.entry(digits.parse().unwrap()).or_insert(0) += 1;
        }
    }
    copies.into_iter().filter(|(_, copies)| *copies >= 2).map(|(amount, _)| amount).collect()
}

pub(super) fn committed_amounts(simulation: &Simulation) -> Vec<u64> {
    let committed = simulation.checkers().committed();
    let blocks = (0..=committed.height().0).filter_map(|index| committed.block(Index(index)));
    blocks.flat_map(|block| &block.body().transactions).map(|payment| payment.amount).collect()
}
