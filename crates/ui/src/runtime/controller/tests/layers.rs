//! Tests of what is open, and of what closes it.

use super::browser::act;
use super::tab::{Tab, signed};
use crate::features::attacks::Kind;
use crate::features::narrator::Narration;
use crate::model::command::{Command, SearchCommand, Travel};
use crate::model::layers::Level;
use crate::model::render_schedule::BLOCKING_MS;
use crate::model::selection::{Panel, Selection};
use crate::model::shortcuts::Shortcut;
use crate::model::tamper::TamperCommand;
use crate::runtime::controller::subject::Subject;
use raftbank_bank::base::{Index, ServerId, Time};
use raftbank_why::Question;
use std::assert_matches;

/// Opens a bank that has committed one payment, in block 2.
fn paid() -> Tab {
    let mut tab = Tab::open(signed(3), 7);
    tab.settle();
    tab.press("Pay Bob");
    tab.settle();
    tab.wait(1);
    tab
}

fn subject(tab: &Tab) -> Subject {
    tab.controller.subject(&tab.controller.narration())
}

fn press_key(tab: &mut Tab, shortcut: Shortcut) -> Subject {
    tab.send(Command::Shortcut(shortcut, None));
    subject(tab)
}

fn s2() -> ServerId {
    ServerId::new(2).unwrap()
}

#[test]
fn escape_closes_the_layers_from_the_top() {
    let mut tab = paid();
    tab.send(Command::Explain(true));
    tab.send(Command::Import("{}".to_owned()));
    tab.send(Command::Select(Some(Selection::Server(s2()))));
    tab.send(Command::Why(Some(Question::NoLeader)));
    tab.send(Command::Learn);
    tab.send(Command::Show(Some(Panel::Menu)));
    let top = |tab: &Tab| tab.controller.layers().top_down().next().map(|layer| layer.level());
    for level in [
        Level::Menu,
        Level::Panel,
        Level::Why,
        Level::Selection,
        Level::Receipt,
        Level::ShortAnswer,
    ] {
        assert_eq!(top(&tab), Some(level));
        press_key(&mut tab, Shortcut::Back);
    }
    assert_eq!(top(&tab), None);
    assert_eq!(tab.controller.escape_command(), None);
}

#[test]
fn an_answer_takes_the_place_of_the_list_of_keys() {
    let mut tab = paid();
    tab.press("Crash the leader");
    assert_eq!(press_key(&mut tab, Shortcut::Keys), Subject::Panel(Panel::Keys));
    assert_eq!(press_key(&mut tab, Shortcut::Why), Subject::Narration);
    assert_matches!(tab.controller.narration(), Narration::Bank(bank) if bank.why.is_open);
    assert_eq!(press_key(&mut tab, Shortcut::Why), Subject::Inspector);
}

#[test]
fn escape_closes_what_is_in_view_before_a_short_answer_that_waits_below_it() {
    let side_by_side = |tab: &mut Tab| {
        tab.send(Command::Travel(Travel::To(Time(tab.world().now().0 / 2))));
        tab.send(act("crash S2"));
        tab.send(Command::Travel(Travel::Compare(Some(tab.controller.branches().live().id()))));
        assert_eq!(subject(tab), Subject::Branches);
    };
    let search = |tab: &mut Tab| {
        tab.send(Command::Search(SearchCommand::Start));
        assert_eq!(subject(tab), Subject::Search);
    };
    let slow_payments = |tab: &mut Tab| {
        tab.browser.tick_ms.set(BLOCKING_MS);
        tab.send(Command::Import("A B 5".to_owned()));
        assert!(tab.controller.narration().headline().starts_with("Playing the payments"));
    };
    for cover in [side_by_side, search, slow_payments] {
        let mut tab = paid();
        tab.send(Command::Explain(true));
        cover(&mut tab);
        assert_eq!(press_key(&mut tab, Shortcut::Back), Subject::Narration);
        tab.wait(1);
        assert!(tab.controller.session.run.kind.is_own());
        assert_matches!(tab.controller.narration(), Narration::Bank(bank) if bank.why.is_open);
    }
}

#[test]
fn escape_leads_from_the_check_of_a_lie_to_its_alarm_and_then_to_the_guide() {
    let mut tab = Tab::open(signed(3), 7);
    tab.follow(Kind::Lie.number() as u32);
    tab.press("Show the proved lie");
    tab.press("Check the signatures");
    assert_eq!(press_key(&mut tab, Shortcut::Back), Subject::Narration);
    assert_matches!(tab.controller.narration(), Narration::Alarm(_));
    assert_eq!(press_key(&mut tab, Shortcut::Back), Subject::Guide);
}

#[test]
fn the_tamper_panel_closes_before_the_moment_of_its_write() {
    let mut tab = paid();
    let before = tab.world().turn();
    tab.send(Command::Tamper(TamperCommand::Begin(s2(), Index(2))));
    tab.send(Command::Tamper(TamperCommand::Amount(0, "50".to_owned())));
    tab.press("Write to disk");
    let written = tab.world().turn();
    tab.press("Restart");
    tab.send(Command::Travel(Travel::ToTurn(written)));
    assert_eq!(subject(&tab), Subject::Tamper);
    tab.send(Command::Travel(Travel::ToTurn(before)));
    assert_eq!(subject(&tab), Subject::Narration);
}

#[test]
fn the_guides_tamper_panel_closes_before_its_write_too() {
    let mut tab = Tab::open(signed(3), 7);
    tab.follow(Kind::Forgery.number() as u32);
    assert!(tab.controller.layers().tampering().is_some());
    tab.send(Command::Travel(Travel::ToTurn(1)));
    assert_eq!(subject(&tab), Subject::Narration);
}
