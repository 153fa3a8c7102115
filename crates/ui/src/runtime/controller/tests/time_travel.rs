//! Tests of seeking into the past, and of the branches that begin there.

use super::browser::{act, open};
use crate::model::command::{Command, Travel};
use crate::model::shortcuts::Stride;
use crate::runtime::controller::Controller;
use crate::testing::at;

/// Opens a bank that has run for two seconds, and shows the moment after one.
fn in_the_past() -> Controller {
    let mut controller = open();
    controller.skip_ms(2_000);
    controller.send(Command::Travel(Travel::To(at(1_000))));
    controller
}

#[test]
fn the_past_holds_the_clock_until_the_user_returns() {
    let mut controller = in_the_past();
    assert_eq!(controller.now(), at(1_000));
    assert!(!controller.is_playing());

    controller.send(Command::Travel(Travel::Now));
    assert_eq!(controller.now(), at(2_000));
    assert!(controller.is_playing());
}

#[test]
fn play_overrules_the_hold_until_the_next_seek() {
    let mut controller = in_the_past();
    controller.send(Command::Play(true));
    assert!(controller.is_playing());
    controller.send(Command::Travel(Travel::StepBack(Stride::Event)));
    assert!(!controller.is_playing());
}

#[test]
fn an_action_in_the_past_starts_a_branch_and_leaves_the_live_one_alone() {
    let mut controller = in_the_past();
    let live = controller.branches().live().id();
    controller.send(act("crash S1"));
    assert_ne!(controller.branches().viewed().id(), live);
    assert_eq!(controller.simulation().world().actions().len(), 1);

    controller.send(Command::Travel(Travel::View(live)));
    assert_eq!(controller.now(), at(2_000));
    assert!(controller.simulation().world().actions().is_empty());
}
