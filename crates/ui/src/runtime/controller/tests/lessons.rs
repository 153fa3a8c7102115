//! Tests of opening lessons, moving through their steps, and remembering the progress.

use super::browser::{Browser, act, open};
use crate::features::lesson::player::Phase;
use crate::features::sidebar::banner::Banner;
use crate::model::command::{Command, LessonCommand};
use crate::model::queries::labels;
use crate::platform::address::Display;
use crate::platform::screen_size::ScreenSize;
use crate::runtime::controller::{Effect, Start};
use raftbank_scenario::library::TOUR;
use std::assert_matches;

/// A lesson with four steps.
const TERMS: &str = "terms";

#[test]
fn next_plays_a_step_and_waits_at_the_following_one() {
    let mut controller = open();
    controller.open_lesson(TERMS, 0);
    assert!(!controller.is_playing());

    controller.send(Command::Lesson(LessonCommand::Next));
    controller.watch();
    assert_eq!(controller.player().step_index(), 1);
    assert_eq!(controller.player().phase(), Phase::Reading);
}

#[test]
fn back_replays_the_run_up_to_the_previous_step() {
    let mut controller = open();
    controller.open_lesson(TERMS, 0);
    let start = controller.now();
    controller.open_lesson(TERMS, 1);
    assert!(controller.now() > start);

    controller.send(Command::Lesson(LessonCommand::Back));
    assert_eq!(controller.player().step_index(), 0);
    assert_eq!(controller.now(), start);
}

#[test]
fn the_next_visit_resumes_a_lesson_unless_it_was_read_in_an_embed() {
    for (display, expected) in [(Display::Page, 1), (Display::Embed, 0)] {
        let browser = Browser::default();
        browser.open(display).open_lesson(TERMS, 1);
        let mut controller = browser.open(Display::Page);
        controller.send(Command::OpenLesson(TERMS));
        let Some(Effect::FetchLesson { step, .. }) = controller.effects.pop_back() else {
            panic!("the lesson is not fetched");
        };
        assert_eq!(step, expected, "{display:?}");
    }
}

#[test]
fn an_action_leaves_the_lesson_and_ends_its_pause() {
    let mut controller = open();
    controller.open_lesson(TERMS, 0);
    controller.send(act("crash S1"));
    assert!(controller.player().is_away());
    assert!(controller.session.run.script.steps.is_empty());
    assert!(controller.is_playing());
}

#[test]
fn a_slow_machine_shows_the_bank_until_the_lesson_has_loaded() {
    let mut controller = Browser::slow(100.0).open(Display::Page);
    controller.send(Command::Play(false));
    controller.open_lesson(TERMS, 0);
    assert!(controller.loading_progress().is_some());
    assert!(controller.session.run.kind.is_own());

    controller.watch();
    assert_eq!(controller.player().step_index(), 0);
}

#[test]
fn a_lesson_that_cannot_be_fetched_leaves_only_a_banner() {
    let mut controller = open();
    controller.receive_lesson(TERMS, None, Start::At(0));
    assert_matches!(controller.session.run.sticky_banners[..], [Banner::NoLesson { .. }]);
    assert!(controller.session.run.kind.is_own());
}

#[test]
fn taking_the_tour_again_keeps_the_visitors_bank() {
    let mut controller = open();
    controller.open_lesson(TOUR, 0);
    controller.effects.clear();
    controller.send(Command::OpenLesson(TOUR));
    assert!(controller.is_in_tour());
    assert!(controller.effects.is_empty(), "nothing is fetched");
}

#[test]
fn a_step_on_the_consistency_check_has_a_heartbeat_that_shows_it() {
    let mut controller = open();
    controller.open_lesson("repairing_a_chain", 3);
    let world = controller.simulation().world();
    let labelled = controller.labelled_messages(&[]).into_iter();
    let shown: Vec<String> =
        labelled.map(|id| labels::with_prev_log(world.flight(id).unwrap())).collect();
    assert!(controller.page_context().shows_prev_log);
    assert!(shown.contains(&"Block 2 is t2?".to_owned()), "{shown:?}");
}
