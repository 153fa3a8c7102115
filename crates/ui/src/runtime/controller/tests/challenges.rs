//! Tests of what a challenge refuses, of what it offers to press, and of its grading.

use super::browser::{act, open};
use crate::features::diagram::ClusterDiagram;
use crate::features::diagram::controls::Controls;
use crate::model::command::{Command, DiagramCommand, LessonCommand};
use crate::model::selection::{DiagramState, Pane};
use crate::runtime::controller::Controller;
use raftbank_scenario::library::Chapter;
use raftbank_scenario::parse_action;

const FORBIDDEN: &str = "That is switched off in this challenge.";

fn challenge(name: &str) -> Controller {
    let mut controller = open();
    controller.open_lesson(name, 0);
    controller
}

#[test]
fn a_forbidden_action_changes_nothing_and_says_why() {
    let mut controller = challenge("make_s3_the_leader");
    let actions = controller.simulation().world().actions().len();
    controller.send(act("crash S2"));
    assert_eq!(controller.simulation().world().actions().len(), actions);
    assert_eq!(controller.screen.notice.as_deref(), Some(FORBIDDEN));
}

#[test]
fn a_refused_drag_says_why_until_the_next_gesture() {
    let mut controller = challenge("stop_the_bank");
    controller.regroup(vec![parse_action("partition S1 | S2 S3 S4").unwrap()]);
    controller.send(Command::Diagram(DiagramCommand::Drop));
    assert_eq!(controller.screen.notice.as_deref(), Some(FORBIDDEN));

    controller.press_in_diagram(None);
    assert_eq!(controller.screen.notice, None);
}

#[test]
fn a_challenge_pauses_when_it_is_won_and_can_be_tried_again() {
    let mut controller = challenge("two_leaders");
    let start = controller.now();
    controller.send(act("pause S1"));
    controller.send(Command::Play(true));
    controller.watch();
    assert!(controller.player().is_done());

    controller.send(Command::Lesson(LessonCommand::Again));
    assert!(!controller.player().is_done());
    assert_eq!(controller.now(), start);
}

#[test]
fn every_challenge_offers_the_gestures_that_it_names_and_no_forbidden_one() {
    let (mut with_links, mut without_drag) = (0, 0);
    for entry in Chapter::Challenges.lessons() {
        let controller = challenge(entry.name);
        let narration = controller.narration();
        let suggestions = &narration.challenge().unwrap().suggestions;
        let names_links = suggestions.iter().any(|suggestion| suggestion.about.contains(" link"));
        let may_drag = controller.allows(&[parse_action("partition S1 | S2 S3").unwrap()]);
        let (simulation, emphasis) = (controller.simulation(), &controller.screen.state.emphasis);
        for pane in [Pane::new(928, 596), Pane::new(928, 424), Pane::new(390, 430)] {
            let (diagram_state, page) =
                (DiagramState { pane, ..DiagramState::default() }, controller.page_context());
            let diagram = ClusterDiagram::on_page(simulation, &diagram_state, emphasis, page, None);
            let controls = Controls::of(simulation, &diagram);
            let context = format!("{} in {pane:?}", entry.name);
            assert!(may_drag || controls.drag_hint.is_none(), "{context}");
            if names_links {
                let all = diagram.servers.len() * (diagram.servers.len() - 1) / 2;
                assert_eq!(diagram.wires().len() + diagram.links.len(), all, "{context}");
                let up = diagram.servers.iter().filter(|server| server.condition.is_up()).count();
                assert_eq!(controls.link_buttons.len(), up * (up - 1) / 2, "{context}");
            }
        }
        with_links += usize::from(names_links);
        without_drag += usize::from(!may_drag);
    }
    assert!(with_links >= 8 && without_drag >= 2, "{with_links}, {without_drag}");
}
