//! Tests of opening and closing workspace views.

use super::{OpenViews, Tab};

#[test]
fn entries_are_in_the_order_of_the_variants() {
    assert!(Tab::all().enumerate().all(|(index, tab)| tab as usize == index));
}

#[test]
fn one_or_two_views_are_open() {
    let mut open = OpenViews::named("log ledger");
    assert_eq!(open.shown(), [Tab::Ledger, Tab::Log]);
    open.toggle(Tab::Charts);
    assert_eq!(open.shown(), [Tab::Ledger, Tab::Charts], "a third replaces the older");
    open.toggle(Tab::Charts);
    open.toggle(Tab::Ledger);
    assert_eq!(open.shown(), [Tab::Ledger], "the last view cannot be closed");
    assert_eq!(OpenViews::named("unknown names"), OpenViews::default());
}

#[test]
fn a_narrow_workspace_shows_the_view_opened_last() {
    let mut open = OpenViews { room: 1, ..OpenViews::named("log ledger") };
    assert_eq!(open.shown(), [Tab::Ledger]);
    open.toggle(Tab::Log);
    assert_eq!(open.shown(), [Tab::Log]);
    open.room = 2;
    assert_eq!(open.shown(), [Tab::Ledger, Tab::Log], "the other view returns when it fits");
    assert_eq!(OpenViews::named(&open.names()), open);
}
