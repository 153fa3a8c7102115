//! Tests of the session's handling of Back and Forward.

use super::browser::{Site, balance, show_imported};
use crate::platform::address::Display;
use crate::runtime::session::SessionCommand;
use crate::runtime::session::navigation::Visit;
use crate::runtime::session::{Place, Route, Session};

const BANK: &str = "https://example.org/";
const IMPORTED: &str = "https://example.org/#guest";
const LESSON: &str = "https://example.org/#lesson=terms";

fn record(session: &mut Session, address: &str) -> Option<Visit> {
    session.record_place(session.run_place(), || address.to_owned(), Display::Page)
}

#[test]
fn back_cancels_a_lesson_that_is_loading() {
    let mut session = Site::with_bank().open();
    assert_eq!(session.follow_address(LESSON, None), Route::Load);
    let ticket = session.begin_load();
    assert!(session.is_wanted(ticket));
    assert_eq!(session.follow_address(BANK, None), Route::Run);
    assert!(!session.is_wanted(ticket));
}

#[test]
fn forward_loads_a_cancelled_lesson_instead_of_resuming_another_run() {
    let mut session = Site::with_bank().open();
    show_imported(&mut session, 2);
    let run = session.run.id;
    assert_eq!(
        record(&mut session, BANK),
        Some(Visit { address: IMPORTED.into(), replaces: false, run })
    );
    assert_eq!(session.follow_address(LESSON, None), Route::Load);
    assert_eq!(session.follow_address(IMPORTED, run), Route::Run);
    assert_eq!(session.run_place(), Place::Imported(Some("Run 2".into())));
    assert_eq!(session.follow_address(LESSON, None), Route::Load);
}

#[test]
fn forward_resumes_the_imported_run_that_back_left() {
    let mut session = Site::with_bank().open();
    assert_eq!(session.follow_address(LESSON, None), Route::Load);
    show_imported(&mut session, 2);
    let run = session.run.id;
    assert_eq!(
        record(&mut session, LESSON),
        Some(Visit { address: LESSON.into(), replaces: true, run })
    );

    session.follow_address(BANK, None);
    assert!(session.status().is_saved());
    assert_eq!(record(&mut session, BANK), None);
    assert_eq!(session.follow_address(LESSON, run), Route::Run);
    assert_eq!(balance(&session), 99);
}

#[test]
fn an_imported_run_without_a_link_expires_once_it_was_adopted() {
    let site = Site::with_bank();
    let mut session = site.open();
    show_imported(&mut session, 2);
    let run = record(&mut session, BANK).unwrap().run;
    site.send(&mut session, SessionCommand::Adopt);
    assert_eq!(
        record(&mut session, IMPORTED),
        Some(Visit { address: BANK.into(), replaces: false, run: None })
    );
    assert_eq!(session.follow_address(IMPORTED, run), Route::Expired);
    assert!(session.status().is_saved());
}
