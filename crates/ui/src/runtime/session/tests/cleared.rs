//! Tests of a `localStorage` that another page has cleared, while the bank was closed or open.

use super::browser::{START_AGAIN, Site, balance, names, pay, stored_balances, used_bank, wait};
use crate::features::banks::{BankList, SaveStatus};
use crate::features::sidebar::banner::Banner;
use crate::model::command::BanksCommand;
use crate::runtime::session::{ArchiveError, Output, Request, SessionError, rescue};
use raftbank_bank::disk::journal::Batch;
use raftbank_bank::disk::{Disk, Image, Write};
use std::pin::pin;
use std::task::{Context, Poll, Waker};

/// Empties `localStorage`, and returns the keys that the journal still has.
fn clear(site: &mut Site) -> Image {
    let journal = site.contents().local;
    site.clear();
    journal
}

/// Does what the page does before it opens, with a journal that holds these keys.
fn rescue_from(site: &Site, journal: &Image) -> Result<Option<String>, SessionError> {
    let writes = journal.iter().map(|(key, value)| Write::put(key.clone(), value.clone()));
    let batches = vec![Batch { whole: true, writes: writes.collect() }];
    let ask = async |request: Request| site.answer(&request);
    let rescuing = pin!(rescue(batches, site, 1, ask));
    match rescuing.poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(result) => result,
        Poll::Pending => panic!("the fake archive answers at once"),
    }
}

fn reported(name: &str) -> Result<Option<String>, SessionError> {
    Ok(Some(name.to_owned()))
}

fn sorted_balances(site: &Site) -> Vec<u64> {
    let mut balances = stored_balances(site);
    balances.sort_unstable();
    balances
}

#[test]
fn the_journals_copy_becomes_a_bank_each_time() {
    let (mut site, mut session) = used_bank();
    site.send(&mut session, START_AGAIN);
    pay(&mut session, 5);
    let journal = clear(&mut site);
    assert_eq!(rescue_from(&site, &journal), reported("Bank 2"));
    let mut session = site.open();
    assert_eq!(names(&session), ["Bank 3", "Bank 2", "Bank 1"]);
    assert_eq!(stored_balances(&site), [100, 95, 70]);

    pay(&mut session, 1);
    wait(&mut session);
    let journal = clear(&mut site);
    assert_eq!(rescue_from(&site, &journal), reported("Bank 3"));
    assert_eq!(names(&site.open()), ["Bank 4", "Bank 3", "Bank 2", "Bank 1"]);
    assert_eq!(stored_balances(&site), [100, 99, 95, 70]);
}

#[test]
fn a_rescue_that_is_repeated_after_a_kill_adds_nothing() {
    let (mut site, _) = used_bank();
    let journal = clear(&mut site);
    assert_eq!(rescue_from(&site, &journal), reported("Bank 1"));
    let rescued = site.contents();
    assert_eq!(rescue_from(&site, &journal), reported("Bank 1"));
    assert!(site.contents() == rescued);

    // The next bank has reached `localStorage`, but not the journal.
    site.open();
    assert_eq!(rescue_from(&site, &journal), Ok(None));
    assert_eq!(stored_balances(&site), [100, 70]);
}

#[test]
fn a_copy_that_the_archive_refuses_is_rescued_at_a_later_visit() {
    for error in [ArchiveError::Full, ArchiveError::Blocked("denied".into())] {
        let (mut site, _) = used_bank();
        let journal = clear(&mut site);
        site.break_archive(Some(error.clone()));
        assert_eq!(rescue_from(&site, &journal), Err(SessionError::Archive(error)));
        let mut session = site.open();
        pay(&mut session, 5);
        wait(&mut session);

        site.break_archive(None);
        assert_eq!(rescue_from(&site, &journal), reported("Bank 1"));
        assert_eq!(names(&site.open()), ["Bank 2", "Bank 1"]);
        assert_eq!(stored_balances(&site), [95, 70]);
    }
}

#[test]
fn the_copy_replaces_an_earlier_state_of_its_bank() {
    let (mut site, mut session) = used_bank();
    let first = session.listing().open;
    site.send(&mut session, START_AGAIN);
    site.send_to_banks(&mut session, BanksCommand::Open(first));
    pay(&mut session, 5);
    let journal = clear(&mut site);
    assert_eq!(rescue_from(&site, &journal), reported("Bank 1"));
    assert_eq!(stored_balances(&site), [100, 65]);
}

#[test]
fn a_copy_is_kept_beside_a_state_that_has_gone_its_own_way() {
    for is_left in [false, true] {
        let (site, mut session) = used_bank();
        let fork = site.contents();
        pay(&mut session, 5);
        let journal = site.contents().local;

        let site = site.with_contents(fork);
        let mut session = site.open();
        pay(&mut session, 1);
        let mut expected = vec![65, 69];
        if is_left {
            site.send(&mut session, START_AGAIN);
            expected.push(100);
        }
        assert_eq!(rescue_from(&site, &journal), reported("Bank 1 (copy)"));
        assert_eq!(rescue_from(&site, &journal), Ok(None));
        assert_eq!(sorted_balances(&site), expected);
    }
}

#[test]
fn an_unused_bank_and_an_earlier_state_of_the_open_one_are_not_rescued() {
    let (mut site, mut session) = used_bank();
    let earlier = site.contents().local;
    pay(&mut session, 5);
    assert_eq!(rescue_from(&site, &earlier), Ok(None));
    assert!(site.contents().archive.is_empty());

    site.send(&mut session, START_AGAIN);
    let unused = clear(&mut site);
    assert_eq!(rescue_from(&site, &unused), Ok(None));
    assert_eq!(site.contents().archive.len(), 1);
}

#[test]
fn an_unreadable_copy_replaces_nothing() {
    let (mut site, mut session) = used_bank();
    let first = session.listing().open;
    site.send(&mut session, START_AGAIN);
    site.send_to_banks(&mut session, BanksCommand::Open(first.clone()));
    let archived = site.contents().archive[&first].clone();
    site.write("raftbank/cluster", "{").unwrap();
    let journal = clear(&mut site);
    assert_eq!(rescue_from(&site, &journal), reported("Recovered bank"));
    assert!(site.contents().archive[&first] == archived);
}

#[test]
fn both_banks_in_the_journal_of_release_0_3_are_rescued() {
    let stored = include_str!("../../../../../../tests/released/610e3e1/localStorage.json");
    let journal: Image = serde_json::from_str(stored).unwrap();
    let site = Site::new(Image::new());
    assert_eq!(rescue_from(&site, &journal), reported("Recovered bank"));
    assert_eq!(sorted_balances(&site), [59, 82, 100]);
}

#[test]
fn a_bank_that_is_cleared_while_open_is_archived_with_what_the_journal_lacks() {
    let (mut site, mut session) = used_bank();
    let journal = site.contents().local;
    pay(&mut session, 5);
    site.clear();
    assert!(session.detect_deletion());

    // The bank goes on while the archive writes, which must not make it write for ever.
    let mut requests = 0;
    while let [Output::Request(request)] = &session.take_outputs()[..] {
        session.receive(site.answer(request));
        requests += 1;
        assert!(requests <= 2, "one request lists the banks, and one stores this one");
        pay(&mut session, 1);
    }
    assert_eq!(session.status(), SaveStatus::Storage(Banner::Emptied));
    assert_eq!(rescue_from(&site, &journal), reported("Bank 1"));
    assert_eq!(stored_balances(&site), [100, 65]);
}

#[test]
fn delete_warns_of_a_copy_that_it_cannot_reach() {
    let (site, _) = used_bank();
    let warns =
        || BankList::of(site.open().listing(), true, 0).rows[0].question.contains("may remain");
    assert!(!warns());
    site.break_archive(Some(ArchiveError::Blocked("denied".into())));
    assert!(warns());
}

#[test]
fn deleting_a_cleared_bank_saves_the_next_one_in_its_place() {
    let (mut site, mut session) = used_bank();
    site.clear();
    assert!(session.detect_deletion());
    let delete = BanksCommand::Delete(session.listing().open);
    assert_eq!(site.send_to_banks(&mut session, delete), []);
    assert_eq!((balance(&session), session.status()), (100, SaveStatus::Saved));
    assert_eq!(stored_balances(&site), [100]);
}
