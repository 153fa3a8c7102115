use super::{Open, Tab};

#[test]
fn each_tab_stands_at_its_place() {
    assert!(Tab::all().enumerate().all(|(place, tab)| tab as usize == place));
}

#[test]
fn one_or_two_views_are_open() {
    let mut open = Open::named("log ledger");
    assert_eq!(open.shown(), [Tab::Ledger, Tab::Log]);
    open.toggle(Tab::Charts);
    assert_eq!(open.shown(), [Tab::Ledger, Tab::Charts], "a third replaces the older");
    open.toggle(Tab::Charts);
    open.toggle(Tab::Ledger);
    assert_eq!(open.shown(), [Tab::Ledger], "an empty workspace helps nobody");
    assert_eq!(Open::named("what nobody knows"), Open::default());
}

#[test]
fn where_one_view_has_room_it_is_the_last_that_was_opened() {
    let mut open = Open { room: 1, ..Open::named("log ledger") };
    assert_eq!(open.shown(), [Tab::Ledger]);
    open.toggle(Tab::Log);
    assert_eq!(open.shown(), [Tab::Log]);
    open.room = 2;
    assert_eq!(open.shown(), [Tab::Ledger, Tab::Log], "the other is there again with room");
    assert_eq!(Open::named(&open.names()), open);
}
