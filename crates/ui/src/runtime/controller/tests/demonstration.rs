//! Tests of a course's demonstration: a file of payments, and each server's balances.

use super::browser::{Browser, act};
use super::tab::{Tab, signed};
use crate::features::balances::Balance::{self, Absent, Differs, Same};
use crate::features::balances::ClientBalances;
use crate::model::command::{Command, ServerMenuCommand};
use crate::model::selection::{Panel, Selection};
use crate::platform::address::Display;
use crate::runtime::controller::Sidebar;
use raftbank_bank::base::{AccountId, ServerId};
use raftbank_scenario::parse_action;
use raftbank_sim::sim::Config;

fn third() -> ServerId {
    ServerId::new(3).unwrap()
}

fn with_file(text: &str) -> Tab {
    let mut tab = Tab::open(Config { opening_balance: 50, ..signed(3) }, 1);
    tab.send(Command::Show(Some(Panel::Banks)));
    tab.send(Command::Import(text.to_owned()));
    tab
}

fn amounts<T>(rows: Vec<(T, Balance)>) -> Vec<Balance> {
    rows.into_iter().map(|(_, balance)| balance).collect()
}

#[track_caller]
fn assert_menu(tab: &Tab, note: &str, expected: &[Balance]) {
    let balances = tab.controller.server_menu(third()).balances.unwrap();
    assert_eq!(balances.note(), note);
    assert_eq!(amounts(balances.rows), expected);
}

#[test]
fn a_server_that_is_cut_off_keeps_the_files_balances_until_the_heal() {
    let mut tab = with_file("0 1 20\n0 2 40\n1 2 5");
    assert!(tab.view().sidebar.contains("count from 0"));
    assert_menu(&tab, "as of block 4", &[Same(30), Same(65), Same(55)]);

    tab.send(act("partition S3 | S1 S2"));
    tab.press("Pay Bob 10");
    tab.settle();
    tab.wait(2);
    assert!(tab.view().sidebar.contains("You cut off S3"));
    let old = [Differs { own: 30, bank: 20 }, Differs { own: 65, bank: 75 }, Same(55)];
    assert_menu(&tab, "as of block 4; the bank is at 5", &old);
    let servers = tab.world().config().server_ids();
    let card = ClientBalances::of(tab.controller.simulation(), AccountId::new(1).unwrap(), servers);
    assert_eq!(amounts(card.rows), [Same(20), Same(20), old[0]]);
    tab.send(Command::Select(Some(Selection::Server(third()))));
    let Sidebar::Inspector { balances, .. } = tab.controller.page().sidebar else { panic!() };
    assert_eq!(amounts(balances.unwrap().rows), old);

    tab.press("Heal");
    tab.wait(10);
    assert_menu(&tab, "as of block 5", &[Same(20), Same(75), Same(55)]);
    tab.reload();
    assert_menu(&tab, "as of block 5", &[Same(20), Same(75), Same(55)]);
}

#[test]
fn a_files_result_names_the_refused_lines_and_can_be_watched_from_its_start() {
    let mut tab = with_file("Rent,,\nAnn,Ben,10\nAnn,Cy,500\nAnn,Ben,5");
    for _ in 0..2 {
        let sidebar = tab.view().sidebar;
        assert!(sidebar.contains("3 payments: 2 paid, 1 refused (line 3)."), "{sidebar}");
        assert!(sidebar.contains("Ann is Alice") && sidebar.contains("Line 1 is skipped"));
        tab.reload();
    }
    let paid_by_alice =
        |tab: &Tab| 50 - tab.controller.simulation().checkers().committed().balances()[0].1;
    tab.press("Watch it from the start");
    assert_eq!(paid_by_alice(&tab), 0);
    tab.wait(30);
    assert_eq!(paid_by_alice(&tab), 15);
}

#[test]
fn a_file_with_a_long_result_survives_a_reload() {
    let name = |number: usize| format!("{}{number}", "Savings account ".repeat(3));
    let rows: String = (0..7).map(|number| format!("{},{},1\n", name(number), name(7))).collect();
    let mut tab = with_file(&rows);
    tab.reload();
    assert!(tab.view().sidebar.contains("7 payments: 7 paid"));
}

#[test]
fn a_server_that_is_down_has_no_balances_and_its_open_menu_keeps_its_rows() {
    let mut tab = with_file("A B 1");
    tab.send(Command::ServerMenu(ServerMenuCommand::Open(third())));
    tab.controller.session.act(parse_action("crash S3").unwrap()).unwrap();
    let open = tab.controller.shown_server_menu().unwrap().balances.unwrap();
    assert_eq!(amounts(open.rows), [Absent, Absent]);
    assert_eq!(tab.controller.server_menu(third()).balances, None);
}

#[test]
fn a_wrong_file_names_its_line_until_the_corrected_one_is_opened() {
    let mut tab = with_file("A B 1\nA H one");
    assert!(tab.controller.session.run.kind.is_own());
    assert!(tab.view().sidebar.contains("Line 2"), "{:?}", tab.view());
    tab.send(Command::Import("A B 1\nA H 1".to_owned()));
    assert_eq!(tab.world().clients().count(), 8);
    tab.press("Leave");
    assert!(!tab.view().sidebar.contains("Line 2"));
}

#[test]
fn a_long_file_shows_its_progress_and_can_be_stopped() {
    let mut controller = Browser::slow(10.0).open(Display::Page);
    controller.send(Command::Import("A B 1\nB A 1\n".repeat(100)));
    let first = controller.page().narration.headline().to_owned();
    assert!(first.starts_with("Playing the payments…"), "{first}");
    (0..5).for_each(|_| controller.frame(16.0));
    assert_ne!(controller.page().narration.headline(), first);

    controller.send(Command::CancelLoading);
    controller.frame(16.0);
    assert_eq!(controller.loading_progress(), None);
    assert!(controller.session.run.kind.is_own());
}
