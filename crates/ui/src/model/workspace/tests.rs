//! Tests of opening and closing workspace views.

use super::{OpenViews, Tab};

#[test]
fn entries_are_in_the_order_of_the_variants() {
    assert!(Tab::all().enumerate().all(|(index, tab)| tab as usize == index));
}

#[test]
fn one_or_two_views_are_open() {
    let mut open = OpenViews::named("log ledger");
    assert_eq!(open.shown(), [Tab::Logs, Tab::Events]);
    open.toggle(Tab::Charts);
    assert_eq!(open.shown(), [Tab::Logs, Tab::Charts], "a third replaces the older");
    open.toggle(Tab::Charts);
    open.toggle(Tab::Logs);
    assert_eq!(open.shown(), [Tab::Logs], "the last view cannot be closed");
    assert_eq!(OpenViews::named("unknown names"), OpenViews::default());
}

#[test]
fn a_narrow_workspace_shows_the_view_opened_last() {
    let mut open = OpenViews { room: 1, ..OpenViews::named("log ledger") };
    assert_eq!(open.shown(), [Tab::Logs]);
    open.toggle(Tab::Events);
    assert_eq!(open.shown(), [Tab::Events]);
    open.room = 2;
    assert_eq!(open.shown(), [Tab::Logs, Tab::Events], "the other view returns when it fits");
    assert_eq!(OpenViews::named(&open.names()), open);
}
