//! Tests of the commands that change only what is selected, open or laid out.

mod server_menu;

use super::browser::{Browser, open};
use crate::features::narrator::Narration;
use crate::features::sidebar::imported_run::Origin;
use crate::features::workspace::ViewModel;
use crate::model::command::{Command, LessonCommand};
use crate::model::selection::{Panel, Selection};
use crate::model::shortcuts::Shortcut;
use crate::model::workspace::{Tab, WorkspaceCommand};
use crate::platform::address::{Display, Tool};
use crate::platform::screen_size::ScreenSize;
use crate::runtime::controller::Effect;
use raftbank_scenario::library::TOUR;
use std::assert_matches;

fn select_server() -> Command {
    Command::Select(Some(Selection::Server("S1".parse().unwrap())))
}

fn open_payment_form() -> Command {
    Command::ShowPaymentForm(Some("Alice".parse().unwrap()))
}

#[test]
fn the_workspace_closes_only_the_panels_that_would_cover_it() {
    for (panel, stays) in [(Panel::Learn, false), (Panel::Menu, false), (Panel::Rules, true)] {
        let mut controller = open();
        controller.send(Command::Show(Some(panel)));
        controller.send(Command::ShowWorkspace(true));
        assert!(controller.screen.state.shows_workspace);
        assert_eq!(controller.layers().panel().is_some(), stays, "{panel:?}");
    }
}

#[test]
fn escape_closes_one_thing_at_a_time() {
    let mut controller = open();
    controller.send(Command::All(vec![
        Command::ShowWorkspace(true),
        select_server(),
        open_payment_form(),
    ]));
    for expected in [[false, true, true], [false, false, true], [false, false, false]] {
        controller.send(Command::Shortcut(Shortcut::Back, None));
        let state = &controller.screen.state;
        assert_eq!(
            [state.paying.is_some(), state.layers.selection().is_some(), state.shows_workspace],
            expected
        );
    }
}

#[test]
fn a_selection_closes_the_payment_form_only_on_a_phone() {
    for (size, stays) in [(ScreenSize::Wide, true), (ScreenSize::Narrow, false)] {
        let mut controller = Browser { size, ..Browser::default() }.open(Display::Page);
        controller.send(open_payment_form());
        controller.send(select_server());
        assert_eq!(controller.screen.state.paying.is_some(), stays, "{size:?}");
    }
}

#[test]
fn the_next_visit_has_the_same_view_in_the_workspace() {
    let browser = Browser::default();
    browser.open(Display::Page).send(Command::Workspace(WorkspaceCommand::Open(Tab::Safety)));
    assert_eq!(browser.open(Display::Page).screen.state.workspace.open.shown(), [Tab::Safety]);
}

#[test]
fn a_notice_outlasts_a_resize_but_not_the_next_command() {
    let mut controller = open();
    controller.send(Command::Scenario("nonsense".into()));
    controller.send(Command::Resized);
    assert!(controller.screen.notice.is_some());
    controller.send(Command::ShowWorkspace(true));
    assert_eq!(controller.screen.notice, None);
}

#[test]
fn a_tool_holds_the_clock_until_a_command_concerns_the_bank() {
    let mut controller = open();
    controller.send(Command::LogViewer);
    controller.send(Command::Resized);
    assert_eq!(controller.navigation.tool, Some(Tool::LogViewer));
    assert!(!controller.is_playing());

    controller.send(select_server());
    assert_eq!(controller.navigation.tool, None);
    assert!(controller.is_playing());
}

#[test]
fn closing_the_menu_returns_to_learn() {
    let mut controller = open();
    controller.send(Command::Learn);
    controller.send(Command::Show(Some(Panel::Menu)));
    controller.send(Command::Show(None));
    assert_eq!(controller.layers().panel(), Some(Panel::Learn));
}

#[test]
fn presentation_mode_clears_the_selection_and_goes_into_the_address() {
    let mut controller = open();
    controller.send(select_server());
    controller.send(Command::Display(Display::Lecture));
    assert_eq!(controller.screen.display, Display::Lecture);
    assert_eq!(controller.layers().selection(), None);
    assert!(matches!(controller.effects.back(), Some(Effect::ShowDisplay)));
}

#[test]
fn a_lesson_on_raft_alone_has_its_layout_on_the_page_and_on_a_projector() {
    for display in [Display::Page, Display::Lecture] {
        for (name, is_about_raft) in [("terms", true), ("stop_the_bank", true), (TOUR, false)] {
            let mut controller = Browser::default().open(display);
            controller.open_lesson(name, 0);
            for step in 0..=controller.player().prepared().step_count() {
                controller.open_lesson(name, step);
                let shown = controller.page().state.emphasis.is_about_raft;
                assert_eq!(shown, is_about_raft, "{name}, step {step}, {display:?}");
            }
        }
    }
}

#[test]
fn the_senders_words_come_before_the_alarm_of_a_shared_failure() {
    let failure = crate::testing::play_to_end(
        "cluster leader=S2 off=exactly-once\nrun until quiet\nAlice: transfer Bob 10 via S2\n\
         cut S2 -> Alice\nrun until Bob 120",
    );
    let mut tab = super::tab::Tab::open(super::tab::signed(3), 7);
    let mut run = failure.to_run();
    tab.import(&run.to_json(), Origin::Link);
    assert_matches!(*tab.controller.page().narration, Narration::Alarm(_));

    run.name = Some("Paid twice".to_owned());
    run.initial_view.caption = Some("Watch Bob’s balance".to_owned());
    tab.import(&run.to_json(), Origin::Link);
    let sidebar = tab.view().sidebar;
    assert!(sidebar.contains("Paid twice") && sidebar.contains("Watch Bob’s balance"), "{sidebar}");
    tab.press("Watch");
    tab.wait(200);
    assert_matches!(*tab.controller.page().narration, Narration::Alarm(_));
}
