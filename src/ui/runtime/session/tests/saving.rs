//! Tests of saving, replacing and restoring banks, one case each.

use super::browser::{Bank, QUOTA, Site, banks, pay, show_imported};
use crate::base::Identity;
use crate::disk::{Disk, Image, format};
use crate::scenario::parse_action;
use crate::sim::Action;
use crate::ui::features::sidebar::banner::Banner;
use crate::ui::runtime::session::{
    Access, OpenError, OpenRun, STEP_KEY, Session, SessionError, Storage,
};

/// Opens a saved bank, and makes a payment in it.
fn used_bank() -> (Site, Session, Option<Bank>) {
    let site = Site::with_bank();
    let mut session = site.open(0);
    pay(&mut session);
    let bank = Bank::of(&session.run);
    (site, session, bank)
}

fn start_again(session: &mut Session, identity: u64) -> Option<Bank> {
    session.start_again(7, Identity(identity)).unwrap();
    Bank::of(&session.run)
}

#[test]
fn the_previous_bank_survives_a_lesson_and_a_reload() {
    let (site, mut session, old) = used_bank();
    assert!(!session.has_previous());
    let new = start_again(&mut session, 2);
    assert_eq!(session.undo_message(), Some("The bank has started again. Your old bank is kept."));
    show_imported(&mut session, 3);
    assert!(!session.is_saved());

    let mut session = site.open(4);
    assert_eq!(Bank::of(&session.run), new);
    for expected in [&old, &new, &old] {
        session.restore_previous().unwrap();
        assert_eq!(Bank::of(&session.run), *expected);
        assert!(session.is_saved());
    }
    assert_eq!(site.banks(), [old, new]);
}

#[test]
fn other_data_in_a_full_storage_costs_no_bank() {
    let (site, mut session, _) = used_bank();
    site.leave_free(0);
    pay(&mut session);
    let old = Bank::of(&session.run);
    assert!(session.banners().contains(&Banner::FullOfOtherData), "{:?}", session.banners());

    start_again(&mut session, 2);
    assert_eq!(session.banners(), [Banner::NoRoomToReplace { can_delete: false }]);
    assert_eq!(site.banks(), [old.clone(), None]);
    session.dismiss(0);
    assert_eq!(session.banners(), [Banner::NotSaved]);

    session.undo().unwrap();
    assert!(session.is_saved());
    assert_eq!(Bank::of(&session.run), old);
}

#[test]
fn a_bank_that_takes_most_of_the_storage_is_kept_and_restored() {
    let (site, mut session, old) = used_bank();
    site.grow_bank(QUOTA as usize * 2 / 3);
    let new = start_again(&mut session, 2);
    assert_eq!(site.banks(), [new.clone(), old.clone()]);
    session.restore_previous().unwrap();
    assert_eq!(site.banks(), [old, new]);
}

#[test]
fn a_bank_that_fills_the_storage_is_deleted_only_on_request() {
    let (site, mut session, old) = used_bank();
    site.grow_bank(QUOTA as usize);
    let new = start_again(&mut session, 2);
    assert_eq!(session.banners(), [Banner::NoRoomToReplace { can_delete: true }]);
    assert_eq!(site.banks(), [old, None]);

    session.save_over_current().unwrap();
    assert_eq!(site.banks(), [new, None]);
    assert_eq!(session.banners(), []);
    assert_eq!(
        session.undo_message(),
        Some("The bank has started again. The old one is not saved.")
    );
}

#[test]
fn a_large_previous_bank_can_be_deleted_to_make_room() {
    let (site, mut session, _) = used_bank();
    site.grow_bank(QUOTA as usize / 2);
    start_again(&mut session, 2);
    site.grow_bank(QUOTA as usize);
    pay(&mut session);
    assert!(session.banners().contains(&Banner::FullWithPrevious), "{:?}", session.banners());
    session.delete_previous().unwrap();
    assert!(!session.has_previous());
    assert_eq!(session.banners(), []);
}

#[test]
fn a_simulated_full_disk_is_not_blamed_on_the_browser() {
    let (_, mut session, _) = used_bank();
    let OpenRun { branches, mirror, .. } = &mut session.run;
    let fill = Action::FillDisk { server: "S1".parse().unwrap() };
    branches.act(fill, mirror).unwrap();
    pay(&mut session);
    assert_eq!(session.banners(), []);
}

#[test]
fn a_replacement_survives_a_crash_or_a_full_storage_at_every_write() {
    let (site, mut session, first) = used_bank();
    start_again(&mut session, 2);
    pay(&mut session);
    let before = [Bank::of(&session.run), first];
    let mut unfinished = 0;
    for writes in 0.. {
        let site = site.copy();
        let mut session = site.open(0);
        site.fill_after(Some(writes));
        let after = [start_again(&mut session, 3), before[0].clone()];
        for snapshot in site.take_snapshots() {
            let found = banks(snapshot);
            let lacks_previous = [before[0].clone(), None];
            assert!([&before, &after, &lacks_previous].contains(&&found), "{writes}: {found:?}");
        }
        if session.banners() == [Banner::Unfinished] {
            unfinished += 1;
            assert_eq!(Bank::of(&site.open(0).run), after[0], "it opens without room");
            site.leave_free(QUOTA);
            assert!(site.open(0).is_saved());
            assert_eq!((site.banks(), site.read(STEP_KEY)), (after, Ok(None)));
        }
        if writes > 100 {
            assert!(session.is_saved(), "a replacement of small banks has fewer writes");
            break;
        }
    }
    assert!(unfinished > 0);
}

#[test]
fn a_second_tab_and_a_superseded_one_write_nothing() {
    let (site, mut first, _) = used_bank();
    start_again(&mut first, 2);
    site.take_snapshots();
    let second = Session::open(Access::Read(Storage::new(site.clone())), Identity(3));
    assert_eq!(Bank::of(&second.run), Bank::of(&first.run));
    assert!(first.supersede());
    for (mut session, warning) in [(second, Banner::Elsewhere), (first, Banner::Superseded)] {
        session.undo().unwrap();
        pay(&mut session);
        start_again(&mut session, 4);
        assert_eq!(session.save_over_current(), Err(SessionError::StillUnsaved));
        assert_eq!(session.restore_previous(), Err(SessionError::NoPrevious));
        assert_eq!(session.undo_message(), Some("The bank has started again. It is not saved."));
        assert_eq!(session.banners(), [warning]);
    }
    assert_eq!(site.take_snapshots().len(), 0);
}

#[test]
fn a_newer_format_is_left_untouched() {
    for (key, value) in [(format::KEY, "99"), (STEP_KEY, "9")] {
        let (mut site, ..) = used_bank();
        site.write(key, value).unwrap();
        site.take_snapshots();
        let mut session = site.open(2);
        start_again(&mut session, 3);
        assert_eq!(session.save_over_current(), Err(SessionError::StillUnsaved));
        session.replace_unreadable(Identity(4)).unwrap();
        assert_eq!(session.banners(), [Banner::NewerFormat]);
        assert_eq!(site.take_snapshots().len(), 0);
    }
}

#[test]
fn a_previous_bank_that_cannot_be_opened_is_not_restored() {
    let (mut site, mut session, _) = used_bank();
    let new = start_again(&mut session, 2);
    site.write("raftbank/previous/format", "99").unwrap();
    assert_eq!(session.restore_previous(), Err(SessionError::Unreadable(OpenError::NewerFormat)));
    assert_eq!((Bank::of(&session.run), session.is_saved()), (new, true));
}

#[test]
fn an_unreadable_bank_is_replaced_only_on_request() {
    let (mut site, mut session, old) = used_bank();
    start_again(&mut session, 2);
    site.write("raftbank/cluster", "{").unwrap();
    let damaged = site.image();
    let mut session = site.open(3);
    start_again(&mut session, 4);
    assert!(matches!(session.banners()[..], [Banner::Unreadable { .. }]));
    assert!(site.image() == damaged);

    session.replace_unreadable(Identity(5)).unwrap();
    assert_eq!(site.banks(), [Bank::of(&session.run), old]);
}

#[test]
fn a_deleted_bank_is_not_called_saved_or_kept() {
    let (mut site, mut session, _) = used_bank();
    let new = start_again(&mut session, 2);
    site.keys().unwrap().iter().for_each(|key| site.remove(key).unwrap());
    assert!(session.detect_deletion());
    assert_eq!((session.banners(), session.has_previous()), (vec![Banner::Emptied], false));
    assert_eq!(session.undo_message(), Some("The bank has started again. It is not saved."));
    session.save_again().unwrap();
    assert_eq!(site.banks(), [new, None]);
}

#[test]
fn a_first_visit_without_room_is_saved_later() {
    let site = Site::new(Image::new());
    site.leave_free(10_000);
    let mut session = site.open(1);
    assert_eq!((session.banners(), site.image().len()), (vec![Banner::NoRoom], 0));
    site.leave_free(QUOTA);
    session.save_again().unwrap();
    assert_eq!((session.banners(), site.banks()), (vec![], [Bank::of(&session.run), None]));
}

#[test]
fn a_restored_bank_has_its_load_again() {
    let (_, mut session, _) = used_bank();
    let OpenRun { branches, mirror, .. } = &mut session.run;
    branches.act(parse_action("load 5/s").unwrap(), mirror).unwrap();
    session.save_settings().unwrap();
    start_again(&mut session, 2);
    assert!(!session.run.live_world().load().is_on());
    session.restore_previous().unwrap();
    assert!(session.run.live_world().load().is_on());
}
