//! Tests that what is recorded, shared or offered is what was on the screen.

use super::super::tab::{Tab, signed};
use super::*;
use crate::runtime::controller::{OpenPanel, Sidebar};
use std::assert_matches;

const WITHOUT_QUESTION: &str =
    "# Mine.\ntitle \"Watch\"\ncluster servers=3 leader=S1\nstep \"Watch.\"\nrun 100ms\n";

#[test]
fn a_lesson_that_was_presented_to_its_end_is_neither_done_nor_handed_in() {
    for open in [
        Command::OpenLesson(TERMS),
        Command::OpenLesson(TOUR),
        Command::Scenario(WITHOUT_QUESTION.into()),
    ] {
        let mut tab = Tab::open(signed(3), 7);
        tab.send(Command::Display(Display::Lecture));
        tab.send(open.clone());
        while tab.controller.player().step().is_some() {
            tab.send(Command::Lesson(LessonCommand::Next));
        }
        tab.send(Command::Display(Display::Page));
        tab.reload();
        assert!(tab.controller.player().is_done(), "{open:?}");
        assert_eq!(tab.controller.handed_in(), [], "{open:?}");
        assert_eq!(tab.controller.homework.progress.latest(), None, "{open:?}");
    }
}

#[test]
fn a_lesson_is_done_only_once_each_question_is_decided() {
    let mut controller = open();
    controller.open_lesson(TERMS, QUESTION + 1);
    controller.take_steps(0);
    assert!(!controller.has_homework());

    controller.begin_scenario(WITHOUT_QUESTION, 0);
    controller.take_steps(0);
    assert_eq!(controller.open_panel().rows, [("Watch".to_owned(), "finished".to_owned())]);
}

#[test]
fn share_in_the_editor_shares_its_text_or_leaves_the_error_in_view() {
    let share = |text: &str| {
        let browser = Browser { editor_text: Some(text.into()), ..Browser::default() };
        let mut controller = browser.open(Display::Page);
        controller.begin_scenario(OWN, 0);
        controller.send(Command::Learn);
        controller.send(Command::Show(Some(Panel::Share)));
        controller
    };
    let corrected = OWN.replace("Who leads?", "Who leads now?");
    let sharing = share(&corrected);
    assert_matches!(sharing.page().sidebar, Sidebar::Panel(OpenPanel::Share));
    assert_eq!(*sharing.player().text, corrected);

    for wrong in [OWN.replace("predict", "predikt"), OWN.replace("if S1 leads", "if S2 leads")] {
        assert!(share(&wrong).learn().unwrap().problem.is_some(), "{wrong}");
    }
}

#[test]
fn the_key_to_an_open_question_is_offered_only_to_its_author() {
    let offers_key = |controller: &mut Controller| {
        let printout = controller.printout(&controller.page(), Some(true));
        let is_printed = format!("{printout:?}").contains("solution: Some");
        controller.send(Command::Learn);
        controller.send(Command::EditLesson);
        let learn = controller.learn().unwrap();
        controller.send(Command::Learn);
        assert_eq!([learn.can_edit_lesson, learn.run_text.is_some()], [is_printed; 2]);
        is_printed
    };
    let (lesson, _) = OWN.split_once("goal").unwrap();
    let mut student = open();
    student.open_copy(lesson, TextOrigin::SharedUnnamed, None, Start::At(0));
    assert!(!offers_key(&mut student));
    student.press(LessonCommand::GiveUp);
    assert!(offers_key(&mut student));

    let mut author = open();
    author.send(Command::Scenario(lesson.into()));
    assert!(offers_key(&mut author));
}

#[test]
fn the_moves_of_a_challenge_outlast_a_reload_and_still_solve_it() {
    let mut tab = Tab::open(signed(3), 7);
    tab.send(Command::OpenLesson(CHALLENGE));
    tab.controller.skip_ms(30);
    tab.send(act("pause S1"));
    tab.controller.skip_ms(20);
    let before = tab.controller.tip().to_run();
    tab.reload();
    assert_eq!(tab.controller.tip().to_run(), before);

    tab.controller.skip_ms(3_000);
    assert!(is_solved(text(CHALLENGE), &tab.controller.handed_in()[0]));
}
