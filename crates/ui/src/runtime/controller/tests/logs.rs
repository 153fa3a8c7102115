//! Tests of where the logs are shown, and of the paper's figures in them.

use super::browser::{Browser, act, open};
use crate::features::logs::{CellState, LogRows, Place};
use crate::model::command::{Command, LessonCommand};
use crate::model::strip::StripCommand;
use crate::model::tamper::TamperCommand;
use crate::platform::address::Display;
use crate::runtime::controller::Controller;
use expect_test::expect;
use raftbank_bank::base::{Index, ServerId};
use raftbank_scenario::library::LIBRARY;

const FIGURE_8: &str = "old_blocks_do_not_count";

fn show_logs(are_shown: bool) -> Command {
    Command::Strip(StripCommand::ShowLogs(are_shown))
}

/// Returns the place of the logs, and whether the blockchain is shown.
fn picture(controller: &Controller) -> (Option<Place>, bool) {
    let details = controller.page().details;
    (details.logs.map(|logs| logs.place), details.strip.is_some())
}

/// Writes each log as the terms of its blocks.
fn terms(logs: &LogRows) -> String {
    let rows = logs.rows.iter().map(|row| {
        let terms = row.cells.iter().filter_map(|cell| Some(cell.term.as_ref()?.0.to_string()));
        row.label.clone().unwrap_or_default() + &terms.collect::<String>()
    });
    rows.collect::<Vec<_>>().join(" ")
}

#[test]
fn the_strip_changes_only_when_it_is_switched_or_a_block_is_tampered_with() {
    let mut controller = open();
    controller.skip_ms(2_000);
    assert_eq!(picture(&controller), (None, true));
    for are_shown in [true, false, true] {
        controller.send(show_logs(are_shown));
        for action in
            ["Alice: transfer Bob 1", "isolate S1", "Alice: transfer Bob 1 via S1", "heal"]
        {
            controller.send(act(action));
            controller.skip_ms(1_500);
            controller.refresh();
            assert_eq!(picture(&controller), (are_shown.then_some(Place::Strip), !are_shown));
        }
    }
    controller.send(Command::Tamper(TamperCommand::Begin(ServerId::new(2).unwrap(), Index(2))));
    assert_eq!(picture(&controller), (None, true));
    controller.send(Command::Tamper(TamperCommand::Close));
    assert_eq!(picture(&controller), (Some(Place::Strip), false));

    controller.open_lesson("nonce_and_difficulty", 0);
    assert_eq!(picture(&controller), (None, true), "a lesson begins with its own picture");
}

#[test]
fn a_lesson_keeps_the_picture_that_its_reader_has_chosen() {
    let mut controller = open();
    controller.open_lesson(FIGURE_8, 1);
    assert_eq!(picture(&controller), (Some(Place::Main), false));
    assert!(!controller.screen.state.shows_workspace);
    controller.send(act("crash S3"));
    assert_eq!(picture(&controller), (Some(Place::Main), false));
    controller.send(show_logs(false));
    controller.send(Command::Lesson(LessonCommand::Back));
    controller.watch();
    assert_eq!(picture(&controller), (None, false));
    controller.open_lesson("who_may_lead", 0);
    assert_eq!(picture(&controller), (Some(Place::Main), false));
}

#[test]
fn a_teachers_lesson_shows_the_logs_in_the_steps_that_ask_for_them() {
    let mut controller = open();
    let text = "cluster servers=3 leader=S1\nstep \"One [two].\"\nrun 10ms\n\
                step \"Two.\"\nshow ledger\nspotlight S2\nrun 10ms\n";
    controller.send(Command::Scenario(text.into()));
    controller.watch();
    let said = controller.step().explanation;
    assert_eq!(
        (said.headline.as_str(), said.reason.as_str(), said.pointer),
        ("One [two].", "", None)
    );
    assert_eq!(picture(&controller), (None, true));
    controller.send(Command::Lesson(LessonCommand::Next));
    controller.watch();
    let dimmed: Vec<bool> =
        controller.logs().unwrap().rows.iter().map(|row| row.is_dimmed).collect();
    assert_eq!(dimmed, [true, false, true]);
}

#[test]
fn no_lessons_logs_move_between_steps_or_give_an_answer_away() {
    let mut questions = 0;
    for entry in LIBRARY.iter().filter(|entry| entry.text().contains("show ledger")) {
        let mut controller = open();
        controller.open_lesson(entry.name, 0);
        let first = controller.logs().unwrap().shape;
        for step in 1..=controller.player().prepared().step_count() {
            controller.open_lesson(entry.name, step);
            let logs = controller.logs().unwrap();
            assert_eq!((logs.shape, logs.indexes.first), (first, 1), "{}, step {step}", entry.name);
            if controller.is_asking() {
                questions += 1;
                assert!(logs.headings.iter().all(|heading| !heading.is_committed));
                for cell in logs.cells() {
                    let has_state =
                        matches!(cell.state, CellState::Committed | CellState::Uncommitted);
                    assert!(!(has_state || cell.is_known_committed || cell.conflicts), "{cell:?}");
                }
                assert!(logs.rows.iter().all(|row| !row.description.contains("refuses")));
            }
        }
    }
    assert!(questions > 10);
}

#[test]
fn figures_7_and_8_have_the_papers_terms_and_letters() {
    let mut controller = Browser::default().open(Display::Lecture);
    controller.open_lesson("logs_that_differ", 0);
    let figure_7 =
        "1114455666 (a)111445566 (b)1114 (c)11144556666 (d)111445566677 (e)1114444 (f)11122233333";
    assert_eq!(terms(&controller.logs().unwrap()), figure_7);

    controller.open_lesson(FIGURE_8, 0);
    let panel = |step| {
        controller.open_lesson(FIGURE_8, step);
        let letter: String = controller.step().explanation.headline.chars().take(3).collect();
        format!("{letter} {}\n", terms(&controller.logs().unwrap()))
    };
    expect![[r#"
        (a) 12 12 1 1 1
        (b) 12 12 1 1 13
        (c) 124 12 12 1 13
        (d) 124 12 12 1 13
        (d) 13 13 13 13 13
        (d) 135 135 135 135 135
        (e) 124 124 124 1 13
        (e) 124 124 124 1 13
    "#]]
    .assert_eq(&(0..8).map(panel).collect::<String>());
}
