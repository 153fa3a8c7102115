//! Tests of lessons on a projector, driven by the key that goes on.

use super::browser::Browser;
use crate::model::command::{Command, LessonCommand};
use crate::platform::address::Display;
use crate::runtime::controller::Controller;
use raftbank_engine::scenario::library::TOUR;

/// Lets a slide play, and returns its caption and result once it has stayed at rest for a while.
fn resting_slide(controller: &mut Controller) -> String {
    assert_eq!(controller.step().tour.feedback, None, "the result is not told in advance");
    controller.watch();
    let rested_at = controller.now();
    for _ in 0..20 {
        controller.frame(500.0);
    }
    assert_eq!(controller.now(), rested_at);
    let narration = controller.step();
    let result = narration.tour.feedback.as_deref().expect("the bank shows the slide's subject");
    format!("{} {result}", narration.headline).replace('\u{a0}', " ")
}

#[test]
fn each_slide_of_the_tour_rests_on_its_result_in_one_run() {
    let expected = [
        "One server. Alice’s payment is committed in block 2, on one server.",
        "A crash. S1 is down, and the bank has stopped.",
        "Copies. Alice’s payment is committed in block 6, on five servers.",
        "A majority. Alice’s payment is committed in block 7, on three servers.",
        "An election. S2 is elected for term 3.",
        "A partition. S2 is cut off, and cannot commit. The majority has elected S3.",
        "Repair. All five servers have the same chain again.",
        "A forgery. S5 finds that its block 7 does not match its hash, and refuses to start.",
    ];
    let mut controller = Browser::default().open(Display::Lecture);
    controller.open_lesson(TOUR, 0);
    let mut earlier_actions = Vec::new();
    for slide in expected {
        assert_eq!(resting_slide(&mut controller), slide);
        assert_eq!(controller.screen.state.tampering.is_some(), slide.starts_with("A forgery"));
        let actions = controller.simulation().world().actions().to_vec();
        assert!(actions.starts_with(&earlier_actions), "{slide} is in another run");
        earlier_actions = actions;
        controller.send(Command::Beat);
    }
    assert!(controller.player().is_done());

    controller.send(Command::Story(LessonCommand::Back));
    assert_eq!(resting_slide(&mut controller), expected[7]);
}
