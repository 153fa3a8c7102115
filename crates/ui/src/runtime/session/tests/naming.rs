//! Tests that every way to add a bank gives it a name of its own.

use super::browser::{START_AGAIN, names, pay, show_imported, used_bank};
use crate::model::command::BanksCommand;
use crate::runtime::session::SessionCommand;
use crate::runtime::session::{ArchiveError, Output, SessionError};
use raftbank_bank::disk::Disk;

#[test]
fn a_file_of_a_listed_bank_gets_another_name() {
    let (site, mut session) = used_bank();
    let download = BanksCommand::Download(session.listing().open);
    let Some(Output::Download { text, .. }) = site.send_to_banks(&mut session, download).pop()
    else {
        panic!("nothing was downloaded");
    };
    pay(&mut session, 5);
    for _ in 0..2 {
        site.send_to_banks(&mut session, BanksCommand::Import(text.clone()));
    }
    assert_eq!(names(&site.open()), ["Bank 1 (3)", "Bank 1 (2)", "Bank 1"]);
}

#[test]
fn a_run_that_is_kept_twice_gets_two_names() {
    let (site, mut session) = used_bank();
    for _ in 0..2 {
        show_imported(&mut session, 2);
        site.send(&mut session, SessionCommand::Adopt);
    }
    assert_eq!(names(&session), ["Run 2 (2)", "Run 2", "Bank 1"]);
}

#[test]
fn a_first_bank_is_numbered_after_the_archived_ones() {
    let (mut site, mut session) = used_bank();
    site.send(&mut session, START_AGAIN);
    site.clear();
    assert_eq!(names(&site.open()), ["Bank 2", "Bank 1"]);
}

#[test]
fn a_bank_that_was_named_without_the_archive_is_renamed_when_it_is_left() {
    let (mut site, mut session) = used_bank();
    site.send(&mut session, START_AGAIN);
    site.clear();
    site.break_archive(Some(ArchiveError::Blocked("denied".into())));
    let mut session = site.open();
    pay(&mut session, 5);
    site.break_archive(None);
    site.send(&mut session, START_AGAIN);
    assert_eq!(names(&session), ["Bank 3", "Bank 2", "Bank 1"]);
}

#[test]
fn a_dropped_bank_that_undo_brings_back_does_not_share_its_name() {
    let (site, mut session) = used_bank();
    site.send(&mut session, START_AGAIN);
    // After a reload, Undo no longer prefers the used bank to the empty one.
    let mut session = site.open();
    site.send(&mut session, START_AGAIN);
    pay(&mut session, 5);
    site.send(&mut session, SessionCommand::Undo);
    assert_eq!(names(&session), ["Bank 2", "Bank 2 (2)", "Bank 1"]);
}

#[test]
fn two_unreadable_banks_get_two_names() {
    let (mut site, _) = used_bank();
    for damage in ["{", "["] {
        site.write("raftbank/cluster", damage).unwrap();
        site.send(&mut site.open(), SessionCommand::StartFirstBank);
    }
    let mut listed = names(&site.open());
    listed.sort_unstable();
    assert_eq!(listed, ["Bank 1", "Unreadable bank", "Unreadable bank (2)"]);
}

#[test]
fn a_bank_cannot_be_renamed_to_the_name_of_another() {
    let (site, mut session) = used_bank();
    let first = session.listing().open;
    site.send(&mut session, START_AGAIN);
    for (id, name) in [(first.clone(), "Bank 2"), (session.listing().open, "Bank 1")] {
        let outputs = site.send_to_banks(&mut session, BanksCommand::Rename(id, name.into()));
        assert_eq!(outputs, [Output::Failed(SessionError::NameTaken)]);
    }
    assert_eq!(site.send_to_banks(&mut session, BanksCommand::Rename(first, "Bank 1".into())), []);
}
