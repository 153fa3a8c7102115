//! Tests of a storage or an archive that is full, blocked, damaged or another tab's.

use super::browser::{
    QUOTA, START_AGAIN, Site, balance, pay, show_imported, step_back, stored_balances, used_bank,
    wait,
};
use crate::features::banks::SaveStatus;
use crate::features::sidebar::banner::Banner;
use crate::model::command::BanksCommand;
use crate::runtime::session::SessionCommand;
use crate::runtime::session::{Access, ArchiveError, Output, STEP_KEY, SessionError, Storage};
use raftbank_bank::disk::{Disk, DiskError, Image, format};
use raftbank_scenario::parse_action;
use raftbank_sim::sim::Action;
use std::assert_matches;

#[test]
fn a_refused_switch_changes_nothing_and_offers_a_bank_in_memory() {
    let blocked = ArchiveError::Blocked("denied".into());
    for archive_error in [Some(ArchiveError::Full), Some(blocked), None] {
        let (site, mut session) = used_bank();
        if archive_error.is_none() {
            site.leave_free(0);
        }
        site.break_archive(archive_error);
        assert_eq!(site.send(&mut session, START_AGAIN), [Output::Refused]);
        assert_matches!(
            session.banners()[..],
            [Banner::NotSwitched { can_run_in_memory: true, .. }]
        );
        assert_eq!((balance(&session), session.status()), (70, SaveStatus::Saved));

        site.send_to_banks(&mut session, BanksCommand::RunInMemory);
        pay(&mut session, 5);
        assert_eq!((session.status(), session.banners()), (SaveStatus::Imported, vec![]));
        assert_eq!(stored_balances(&site), [70]);

        site.break_archive(None);
        site.leave_free(QUOTA);
        site.send(&mut session, SessionCommand::Adopt);
        assert_eq!((session.status(), stored_balances(&site)), (SaveStatus::Saved, vec![95, 70]));
    }
}

#[test]
fn without_an_archive_a_bank_can_still_be_deleted_and_an_unused_one_left() {
    let (site, mut session) = used_bank();
    site.break_archive(Some(ArchiveError::Blocked("denied".into())));
    let open = session.listing().open;
    assert_eq!(site.send_to_banks(&mut session, BanksCommand::Delete(open)), []);
    assert_eq!(site.send(&mut session, SessionCommand::StartAgain { seed: 9 }), []);
    let reloaded = site.open();
    assert_eq!(reloaded.run.live_world().seed(), 9);
    assert!(reloaded.listing().problem.unwrap().starts_with("This browser blocks IndexedDB"));
}

#[test]
fn a_bank_that_fills_the_storage_is_left_and_opened_again() {
    let (site, mut session) = used_bank();
    let full = session.listing().open;
    site.grow_bank(QUOTA as usize);
    assert_eq!(site.send(&mut session, START_AGAIN), []);
    pay(&mut session, 5);
    assert_eq!(site.send_to_banks(&mut session, BanksCommand::Open(full)), []);
    assert_eq!((balance(&session), session.status()), (70, SaveStatus::Saved));
}

#[test]
fn a_setting_that_the_storage_refuses_is_reported() {
    let (site, mut session) = used_bank();
    let mut set_load = |text| session.act(parse_action(text).unwrap()).unwrap().settings_saved;
    assert_eq!(set_load("load 5/s"), Ok(()));
    site.leave_free(0);
    assert_matches!(set_load("load 100/s"), Err(DiskError::Full { .. }));
}

#[test]
fn only_the_browsers_storage_is_blamed_for_being_full() {
    let (site, mut session) = used_bank();
    session.act(Action::FillDisk { server: "S1".parse().unwrap() }).unwrap();
    pay(&mut session, 1);
    assert_eq!(session.banners(), []);
    site.leave_free(0);
    pay(&mut session, 1);
    assert!(session.banners().contains(&Banner::FullOfOtherData), "{:?}", session.banners());
}

#[test]
fn a_switch_survives_a_crash_or_a_full_storage_at_every_write() {
    let (site, mut session) = used_bank();
    let first = session.listing().open;
    site.send(&mut session, START_AGAIN);
    pay(&mut session, 5);
    let mut refusals = 0;
    for writes in (0..60).map(Some).chain([None]) {
        let site = site.copy();
        let mut session = site.open();
        site.take_snapshots();
        site.fill_after(writes);
        let outputs = site.send_to_banks(&mut session, BanksCommand::Open(first.clone()));
        refusals += usize::from(!outputs.is_empty());
        assert_eq!(balance(&session), if outputs.is_empty() { 70 } else { 95 }, "{writes:?}");
        assert_eq!(stored_balances(&site), [95, 70], "{writes:?}");
        for snapshot in site.take_snapshots().into_iter().filter(|_| writes.is_none()) {
            let crashed = site.with_contents(snapshot);
            let reloaded = crashed.open();
            assert!([70, 95].contains(&balance(&reloaded)) && reloaded.status().is_saved());
            assert_eq!(stored_balances(&crashed), [95, 70]);
        }
    }
    assert!(refusals > 10, "{refusals}");
}

#[test]
fn a_second_tab_and_a_superseded_one_write_nothing() {
    let (site, mut first) = used_bank();
    site.take_snapshots();
    let second = site.open_with(Access::Read(Storage::new(site.clone())));
    assert_eq!(balance(&second), 70);
    assert!(first.supersede());
    for (mut session, reason) in [(second, Banner::Elsewhere), (first, Banner::Superseded)] {
        pay(&mut session, 1);
        let delete = BanksCommand::Delete(session.listing().open);
        for command in [SessionCommand::Banks(delete), SessionCommand::Save] {
            assert_eq!(site.send(&mut session, command), [Output::Failed(SessionError::NoAccess)]);
        }
        site.send(&mut session, START_AGAIN);
        let message = "A new bank has started. This tab doesn’t save it, and leaves your saved banks as they are.";
        assert_eq!(session.undo_message().as_deref(), Some(message));
        site.send(&mut session, SessionCommand::Undo);
        assert_eq!((balance(&session), session.status()), (69, SaveStatus::Storage(reason)));
    }
    assert_eq!(site.take_snapshots().len(), 0);
}

#[test]
fn a_second_tab_keeps_no_run_and_calls_no_branch_your_bank() {
    let (site, _) = used_bank();
    let mut second = site.open_with(Access::Read(Storage::new(site.clone())));
    show_imported(&mut second, 2);
    assert_eq!(
        site.send(&mut second, SessionCommand::Adopt),
        [Output::Failed(SessionError::NoAccess)]
    );
    assert!(!second.run.kind.is_own());
    assert_eq!(second.undo_message(), None);

    site.send(&mut second, SessionCommand::Return);
    wait(&mut second);
    step_back(&mut second, 1);
    pay(&mut second, 5);
    let branch = second.run.branches.viewed().id();
    site.send(&mut second, SessionCommand::MakeLive(branch));
    let message = second.undo_message().unwrap();
    assert!(message.starts_with("You go on with this run. This tab doesn’t save it"), "{message}");
    assert_eq!(stored_balances(&site), [70]);
}

#[test]
fn a_newer_format_is_left_untouched() {
    for (key, value) in [(format::KEY, "99"), (STEP_KEY, "9")] {
        let (mut site, _) = used_bank();
        site.write(key, value).unwrap();
        site.take_snapshots();
        let mut session = site.open();
        for command in [START_AGAIN, SessionCommand::Save, SessionCommand::StartFirstBank] {
            site.send(&mut session, command);
        }
        assert_eq!(session.status(), SaveStatus::Storage(Banner::NewerFormat));
        assert_eq!(site.take_snapshots().len(), 0);
    }
}

#[test]
fn an_unreadable_bank_stays_in_the_list_with_all_its_keys() {
    let (mut site, _) = used_bank();
    site.write("raftbank/cluster", "{").unwrap();
    let damaged = site.contents();
    let mut session = site.open();
    assert_matches!(session.status(), SaveStatus::Storage(Banner::Unreadable { .. }));
    assert!(site.contents() == damaged);

    site.send(&mut session, SessionCommand::StartFirstBank);
    assert_eq!(session.status(), SaveStatus::Saved);
    let entry = session.listing().entries.pop().unwrap();
    assert_eq!((entry.name.as_str(), entry.balances.len()), ("Unreadable bank", 0));
    let keys: Image = serde_json::from_str(&site.contents().archive[&entry.id].1).unwrap();
    assert!(keys == damaged.local);
    let outputs = site.send_to_banks(&mut session, BanksCommand::Open(entry.id));
    assert_matches!(outputs[..], [Output::Failed(SessionError::Unreadable(_))], "{outputs:?}");
}

#[test]
fn a_deleted_storage_is_not_called_saved() {
    let (mut site, mut session) = used_bank();
    site.clear();
    assert!(session.detect_deletion());
    assert_eq!(session.status(), SaveStatus::Storage(Banner::Emptied));
    session.dismiss(0);
    assert_eq!((session.banners(), session.status().is_saved()), (vec![], false));
    site.send(&mut session, SessionCommand::Save);
    assert_eq!((session.status(), stored_balances(&site)), (SaveStatus::Saved, vec![70]));
}

#[test]
fn a_second_failure_shows_its_banner_after_the_first_was_dismissed() {
    let (mut site, mut session) = used_bank();
    for failure in 1..=2 {
        site.clear();
        assert!(session.detect_deletion());
        assert_eq!(session.banners(), [Banner::Emptied], "failure {failure}");
        session.dismiss(0);
        site.send(&mut session, SessionCommand::Save);
    }
    assert!(session.supersede());
    assert_eq!(session.banners(), [Banner::Superseded]);
}

#[test]
fn a_first_visit_without_room_is_saved_later() {
    for free in [0, 100, 10_000] {
        let site = Site::new(Image::new());
        site.leave_free(free);
        let mut session = site.open();
        assert_eq!((session.banners(), site.contents().local.len()), (vec![Banner::NoRoom], 0));
        pay(&mut session, 5);
        wait(&mut session);
        let outputs = site.send(&mut session, SessionCommand::Save);
        assert_eq!(outputs, [Output::Failed(SessionError::NoRoom)]);
        site.leave_free(QUOTA);
        site.send(&mut session, SessionCommand::Save);
        assert_eq!((session.banners(), stored_balances(&site)), (vec![], vec![95]));
    }
}
