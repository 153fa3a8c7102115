//! Tests that the banks of release 0.3.0 become entries, also from an interrupted replacement.

use super::browser::{Site, balance, pay, stored_balances};
use crate::legacy::replacement::{NEXT, SLOTS};
use crate::model::command::BanksCommand;
use crate::runtime::session::slots::Slot;
use crate::runtime::session::{ArchiveError, STEP_KEY};
use raftbank_bank::disk::Image;

fn released() -> Site {
    let stored = include_str!("../../../../../../tests/released/610e3e1/localStorage.json");
    Site::new(serde_json::from_str(stored).unwrap())
}

fn has_old_keys(site: &Site) -> bool {
    let is_old =
        |key: &str| key == STEP_KEY || Slot::of(key).is_some_and(|slot| slot != Slot::OPEN);
    site.contents().local.keys().any(|key| is_old(key))
}

#[test]
fn the_previous_bank_becomes_one_entry_wherever_the_page_ends() {
    let site = released();
    let entries = site.open().listing().entries;
    let described = entries.iter().map(|entry| (entry.name.as_str(), entry.balances[0].1));
    assert_eq!(Vec::from_iter(described), [("Bank 1", 82), ("Previous bank", 59)]);
    assert!(!has_old_keys(&site));
    let snapshots = site.take_snapshots();
    // Most snapshots differ only in how many of the old keys are left.
    for snapshot in snapshots.iter().take(5).chain(snapshots.last()) {
        assert_eq!(stored_balances(&site.with_contents(snapshot.clone())), [82, 59]);
    }
}

#[test]
fn without_an_archive_the_previous_bank_stays_and_can_be_opened() {
    let site = released();
    site.break_archive(Some(ArchiveError::Blocked("denied".into())));
    let mut session = site.open();
    let [own, previous] = &session.listing().entries[..] else { panic!("two banks are listed") };
    assert!(has_old_keys(&site));
    site.send_to_banks(&mut session, BanksCommand::Delete(own.id.clone()));
    assert_eq!(site.send_to_banks(&mut session, BanksCommand::Open(previous.id.clone())), []);
    assert_eq!((balance(&session), has_old_keys(&site)), (59, false));
    assert_eq!(stored_balances(&site), [59]);
}

/// Returns the keys of a bank in which Alice has paid this amount, as 0.3.0 stored them.
fn bank_after(amount: u64) -> Image {
    let mut session = Site::with_bank().open();
    pay(&mut session, amount);
    session.run.image().unwrap()
}

#[test]
fn an_interrupted_replacement_loses_no_whole_bank() {
    let ([previous, next, _], open) = (SLOTS, Slot::OPEN);
    let banks = [bank_after(1), bank_after(2), bank_after(3)];
    // The step, each bank's slot with the slot that its keys are moving to, and Alice's balances.
    for (step, places, expected) in [
        ("1", [(next, next), (open, open), (previous, previous)], [99, 98, 97].as_slice()),
        ("2", [(previous, next), (open, open), (next, next)], &[99, 98]),
        ("3", [(next, next), (open, previous), (next, next)], &[99, 98]),
        ("4", [(next, next), (open, open), (previous, previous)], &[99, 98, 97]),
        ("5", [(next, open), (previous, previous), (next, next)], &[99, 98]),
    ] {
        for moved in [0, 4, usize::MAX] {
            let mut image = Image::from([(STEP_KEY.into(), step.into())]);
            for (bank, (from, to)) in banks.iter().zip(places).take(expected.len()) {
                for (position, (key, value)) in bank.iter().enumerate() {
                    let slot = if position < moved { to } else { from };
                    image.insert(slot.key(key).into(), value.clone());
                }
            }
            let site = Site::new(image);
            assert_eq!(balance(&site.open()), 99, "step {step}");
            assert!(!has_old_keys(&site), "step {step}");

            // The page may end again while it completes the replacement.
            let snapshots = site.take_snapshots().into_iter().step_by(7);
            for crashed in snapshots.map(|snapshot| site.with_contents(snapshot)) {
                let mut balances = stored_balances(&crashed);
                balances.sort_unstable_by(|one, other| other.cmp(one));
                assert_eq!(balances, expected, "step {step}");
            }
        }
    }
}

#[test]
fn a_replacement_that_was_not_committed_is_discarded() {
    let mut image = bank_after(2);
    image.extend(bank_after(1).into_iter().map(|(key, value)| (NEXT.key(&key).into(), value)));
    let site = Site::new(image);
    site.open();
    assert_eq!((stored_balances(&site), has_old_keys(&site)), (vec![98], false));
}
