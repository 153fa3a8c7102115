//! Tests of opening and leaving Compare, and of the steps of its double spend.

use super::browser::{act, open};
use super::tab::{Tab, signed};
use crate::features::compare::Content;
use crate::features::compare::steps::STEPS;
use crate::features::sidebar::imported_run::Origin;
use crate::model::command::{Command, CompareCommand};
use crate::model::selection::Panel;
use crate::platform::address::Tool;
use crate::runtime::controller::Controller;
use crate::testing::at;
use std::assert_matches;

fn in_steps() -> Controller {
    let mut controller = open();
    controller.send(Command::Compare(CompareCommand::Open));
    controller
}

#[test]
fn compare_opens_paused_at_the_end_of_its_first_step() {
    let controller = in_steps();
    assert_eq!(controller.now(), STEPS[0].stop);
    assert!(!controller.is_playing());
    let view = controller.compare_view().unwrap();
    assert_eq!(view.options.step, Some(0));
    assert_matches!(view.content, Content::Ready(_));
}

#[test]
fn the_next_step_plays_and_any_other_is_jumped_to() {
    let mut controller = in_steps();
    controller.send(Command::Compare(CompareCommand::Step(1)));
    assert!(controller.is_playing());
    controller.watch();
    assert_eq!(controller.now(), STEPS[1].stop);

    for step in [3, 0] {
        controller.send(Command::Compare(CompareCommand::Step(step)));
        assert_eq!(controller.now(), STEPS[step].stop);
        assert!(!controller.is_playing());
    }
}

#[test]
fn an_action_ends_the_steps_but_not_the_comparison() {
    let mut controller = in_steps();
    controller.send(act("crash S1"));
    let options = controller.compare_options().unwrap();
    assert_eq!((options.example, options.step), (None, None));
}

#[test]
fn the_workspace_ends_compare_and_keeps_its_run() {
    let mut controller = in_steps();
    controller.send(Command::ShowWorkspace(true));
    assert_eq!(controller.compare_options(), None);
    assert_eq!(controller.now(), STEPS[0].stop);
}

#[test]
fn comparing_the_own_bank_works_on_a_copy() {
    let mut controller = open();
    controller.skip_ms(1_000);
    controller.send(Command::Compare(CompareCommand::Run(None)));
    controller.send(act("crash S1"));
    controller.skip_ms(500);
    assert_eq!(controller.now(), at(1_500));

    controller.send(Command::LeaveRun);
    assert_eq!(controller.now(), at(1_000));
    assert!(controller.simulation().world().actions().is_empty());
}

#[test]
fn the_own_run_is_known_by_its_origin_and_not_by_its_name() {
    let other_run = |tab: &mut Tab| {
        tab.send(Command::Compare(CompareCommand::Open));
        tab.controller.compare_view().unwrap().other_run
    };
    let tab = &mut Tab::open(signed(3), 7);
    tab.send(Command::Compare(CompareCommand::Run(None)));
    tab.send(Command::ShowWorkspace(true));
    assert_eq!(other_run(tab), None);
    tab.reload();
    assert_eq!(other_run(tab), None);

    tab.import(&tab.controller.run_for_export().to_json(), Origin::Link);
    assert_eq!(other_run(tab).as_deref(), Some("Your run"));
}

#[test]
fn the_return_button_leads_to_the_place_that_it_names() {
    for cover in [Command::Change(None), Command::Race(None), Command::Learn] {
        let mut in_lesson = open();
        in_lesson.open_lesson("terms", 1);
        for (mut controller, place) in
            [(open(), "Bank"), (in_steps(), "Bank"), (in_lesson, "Lesson")]
        {
            controller.send(cover.clone());
            let (label, back) = controller.page().return_button;
            assert_eq!(label, place, "{cover:?}");
            controller.send(back);
            let page = controller.page();
            assert!(page.tool.is_none() && page.learn.is_none(), "{cover:?} over {place}");
            assert_eq!(controller.session.run.kind.is_own(), place == "Bank", "{cover:?}");
            assert_eq!(page.narration.is_lesson(), place == "Lesson", "{cover:?}");
        }
    }
}

#[test]
fn the_race_stays_open_while_it_is_shared() {
    let mut controller = in_steps();
    controller.send(Command::Race(None));
    controller.send(Command::Show(Some(Panel::Share)));
    let page = controller.page();
    assert_matches!(page.tool, Some(Tool::Race(_)));
    assert_eq!(page.state.layers.panel(), Some(Panel::Share));
}
