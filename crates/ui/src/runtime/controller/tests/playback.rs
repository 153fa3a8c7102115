//! Tests of the clock: speeds, pauses, holds and rest.

use super::browser::{Browser, open};
use crate::features::timeline::Speed;
use crate::model::command::Command;
use crate::model::selection::Panel;
use crate::model::shortcuts::Stride;
use crate::platform::address::Display;
use raftbank_bank::base::{Span, Time};
use raftbank_sim::sim::history::Moment;

/// The indexes of two speeds in the list.
const ONE_TENTH: usize = 6;
const REAL_TIME: usize = 9;

#[test]
fn a_frame_advances_by_its_real_time_but_never_jumps() {
    let mut controller = open();
    controller.send(Command::Speed(REAL_TIME));
    // The first frame after a stop counts for no time, and a late one for a short one.
    for (real_ms, virtual_ms) in [(16.0, 0), (16.0, 16), (5_000.0, 100)] {
        let before = controller.now();
        controller.frame(real_ms);
        assert_eq!(controller.now().since(before), Span::ms(virtual_ms), "{real_ms} ms");
    }
}

#[test]
fn a_paused_run_needs_no_frames() {
    let mut controller = open();
    assert!(controller.needs_frame());
    controller.send(Command::Play(false));
    assert!(!controller.needs_frame());
}

#[test]
fn each_step_shows_a_new_event_and_pauses() {
    let mut controller = open();
    for _ in 0..20 {
        let before = controller.simulation().trace().last_id();
        controller.send(Command::Step(Stride::Event));
        assert!(controller.simulation().trace().last_id() > before);
        assert!(!controller.is_playing());
    }
}

#[test]
fn the_next_visit_has_the_chosen_speed_but_an_embed_does_not() {
    let browser = Browser::default();
    browser.open(Display::Page).send(Command::Speed(REAL_TIME));
    browser.open(Display::Embed).send(Command::Speed(ONE_TENTH));
    assert_eq!(browser.open(Display::Page).session.run.speed, Speed::Fixed(REAL_TIME));
    assert_eq!(browser.open(Display::Embed).session.run.speed, Speed::Auto);
}

#[test]
fn closing_share_leaves_the_clock_as_the_user_chose_it() {
    for plays in [true, false] {
        let mut controller = open();
        controller.send(Command::Play(plays));
        controller.send(Command::Show(Some(Panel::Share)));
        assert!(!controller.is_playing());
        controller.send(Command::Show(None));
        assert_eq!(controller.is_playing(), plays);
    }
}

#[test]
fn a_calm_bank_rests_until_the_next_command() {
    let mut controller = open();
    controller.skip_ms(5_000);
    controller.send(Command::Speed(ONE_TENTH));
    for _ in 0..700 {
        controller.frame(100.0);
    }
    assert!(controller.is_playing());
    assert!(!controller.needs_frame());

    controller.send(Command::ShowWorkspace(true));
    assert!(controller.is_advancing());
}

#[test]
fn a_lesson_opens_at_auto_speed() {
    let mut controller = open();
    controller.send(Command::Speed(11));
    controller.open_lesson("who_may_lead", 0);
    assert_eq!(controller.session.run.speed, Speed::Auto);
    controller.send(Command::LeaveRun);
    assert_eq!(controller.session.run.speed, Speed::Fixed(11));
}

#[test]
fn the_bank_stands_still_while_payments_are_played_and_goes_on_after_cancel() {
    let mut controller = Browser::slow(10.0).open(Display::Page);
    controller.send(Command::Speed(REAL_TIME));
    controller.send(Command::Import("Alice Bob 1\nBob Alice 1\n".repeat(100)));
    let before = controller.now();
    for _ in 0..3 {
        controller.frame(50.0);
        let progress = controller.loading_progress().expect("the file is still being played");
        assert!(progress.starts_with("Playing the payments…"), "{progress}");
        assert_eq!(controller.now(), before);
    }

    controller.send(Command::CancelLoading);
    controller.frame(50.0);
    controller.frame(50.0);
    assert!(controller.session.run.kind.is_own() && controller.now() > before);
}

#[test]
fn a_file_of_payments_can_be_watched_from_its_start_to_the_same_end() {
    let mut controller = open();
    controller.send(Command::Import("Alice Bob 1\nBob Alice 1\n".repeat(100)));
    let (end, last_event) = (controller.now(), controller.simulation().trace().last_id());
    let history = controller.branches().viewed().history();
    assert!(history.checkpoints().iter().len() > 1 && history.marks().after(0).is_some());

    for time in [Time::ZERO, end] {
        controller.start_seek(Moment::Time(time));
        controller.finish_seek();
        assert_eq!(controller.now(), time);
    }
    assert_eq!(controller.simulation().trace().last_id(), last_event);
}
