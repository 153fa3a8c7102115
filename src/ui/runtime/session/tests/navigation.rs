//! Tests of the session's handling of Back and Forward.

use super::browser::{Bank, Site, show_guest};
use crate::ui::platform::address::Display;
use crate::ui::runtime::session::{Place, Route, Session, Visit};

const BANK: &str = "https://example.org/";
const GUEST: &str = "https://example.org/#guest";
const LESSON: &str = "https://example.org/#lesson=terms";

fn record(session: &mut Session, address: &str) -> Option<Visit> {
    session.record_place(session.scene_place(), || address.to_owned(), Display::Page)
}

#[test]
fn back_cancels_a_lesson_that_is_loading() {
    let mut session = Site::with_bank().open(0);
    assert_eq!(session.follow_address(LESSON, false), Route::Load);
    let ticket = session.begin_load();
    assert!(session.is_wanted(ticket));
    assert_eq!(session.follow_address(BANK, true), Route::Scene);
    assert!(!session.is_wanted(ticket));
}

#[test]
fn forward_loads_a_cancelled_lesson_instead_of_resuming_another_guest() {
    let mut session = Site::with_bank().open(0);
    show_guest(&mut session, 2);
    assert_eq!(record(&mut session, BANK), Some(Visit { address: GUEST.into(), replaces: false }));
    assert_eq!(session.follow_address(LESSON, false), Route::Load);
    assert_eq!(session.follow_address(GUEST, true), Route::Scene);
    assert_eq!(session.scene_place(), Place::Guest(Some("Run 2".into())));
    assert_eq!(session.follow_address(LESSON, true), Route::Load);
}

#[test]
fn forward_resumes_the_guest_that_back_left() {
    let mut session = Site::with_bank().open(0);
    assert_eq!(session.follow_address(LESSON, false), Route::Load);
    show_guest(&mut session, 2);
    let guest = Bank::of(&session.scene);
    assert_eq!(
        record(&mut session, LESSON),
        Some(Visit { address: LESSON.into(), replaces: true })
    );

    session.follow_address(BANK, true);
    assert!(session.is_saved());
    assert_eq!(record(&mut session, BANK), None);
    assert_eq!(session.follow_address(LESSON, true), Route::Scene);
    assert_eq!(Bank::of(&session.scene), guest);
}

#[test]
fn a_guest_without_a_link_expires_once_it_was_adopted() {
    let mut session = Site::with_bank().open(0);
    show_guest(&mut session, 2);
    record(&mut session, BANK);
    session.adopt_guest();
    assert_eq!(record(&mut session, GUEST), Some(Visit { address: BANK.into(), replaces: false }));
    assert_eq!(session.follow_address(GUEST, true), Route::Expired);
    assert!(session.is_saved());
}
