//! Tests of lessons on a projector, driven by the key that goes on.

use super::browser::Browser;
use super::browser::act;
use crate::features::diagram::{ClusterDiagram, Tone};
use crate::model::command::{Command, LessonCommand, ServerMenuCommand};
use crate::model::queries::Condition;
use crate::model::selection::{Panel, Selection};
use crate::model::shortcuts::{self, Focus, GROUPS, Press};
use crate::platform::address::Display;
use crate::runtime::controller::{Controller, Slide};
use crate::text::typeset::typeset;
use raftbank_bank::base::{MessageId, ServerId};
use raftbank_scenario::library::{LIBRARY, TOUR};
use std::rc::Rc;
use test_effort::effort;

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
    format!("{} {result}", narration.explanation.headline).replace('\u{a0}', " ")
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
        assert_eq!(controller.layers().tampering().is_some(), slide.starts_with("A forgery"));
        let actions = controller.simulation().world().actions().to_vec();
        assert!(actions.starts_with(&earlier_actions), "{slide} is in another run");
        earlier_actions = actions;
        controller.send(Command::PlayToNextMark);
    }
    assert!(controller.player().is_done());

    controller.send(Command::Lesson(LessonCommand::Back));
    assert_eq!(resting_slide(&mut controller), expected[7]);
}

/// Opens the question "Who steps down?", which has three options.
fn question() -> Controller {
    let mut controller = Browser::default().open(Display::Lecture);
    controller.open_lesson("terms", 2);
    controller
}

/// Presses a key, as the page's listener does.
fn press_key(controller: &mut Controller, key: &str) {
    let press = Press { key, ctrl: false, alt: false, meta: false, held: false };
    let shortcut = shortcuts::find(press, Focus::Nothing, true);
    let shortcut = shortcut.map(|(shortcut, server)| Command::Shortcut(shortcut, server));
    if let Some(command) = controller.command_for_any_focus(press).or(shortcut) {
        controller.send(command);
    }
}

#[test]
fn an_options_number_chooses_it_once() {
    for (key, option) in [("1", 0), ("2", 1), ("3", 2)] {
        let mut controller = question();
        press_key(&mut controller, key);
        controller.watch();
        for later in ["1", "2", "3"] {
            press_key(&mut controller, later);
        }
        assert_eq!(controller.player().chosen(), Some(option));
        assert!(controller.step().verdict.is_some());
    }
}

#[test]
fn no_other_key_takes_a_question_away() {
    let presenting = ["1", " ", "k", "ArrowRight", "ArrowLeft", "PageDown", "PageUp", "Escape"];
    let mut controller = question();
    let (slide, turn) = (controller.step(), controller.simulation().world().turn());
    let keys = GROUPS
        .iter()
        .flat_map(|group| group.rows)
        .flat_map(|row| row.keys)
        .chain(&["b", ".", "0", "4"]);
    for key in keys.filter(|key| !presenting.contains(key)) {
        press_key(&mut controller, key);
        controller.frame(50.0);
        assert_eq!(
            (&controller.step(), controller.simulation().world().turn()),
            (&slide, turn),
            "{key}"
        );
        assert_eq!(controller.layers().selection(), None, "{key}");
    }
}

#[test]
fn after_an_action_the_remote_leads_back_to_the_slide() {
    let mut controller = Browser::default().open(Display::Lecture);
    controller.open_lesson("terms", 1);
    let slide = controller.step();
    controller.send(act("crash S3"));
    assert!(controller.player().is_away());
    press_key(&mut controller, "PageUp");
    controller.watch();
    assert_eq!(controller.step(), slide);
}

#[test]
fn the_picture_of_a_question_passes_no_verdict() {
    let mut questions = 0;
    for entry in LIBRARY.iter().filter(|entry| effort(entry.name == "terms", true)) {
        let mut controller = Browser::default().open(Display::Lecture);
        controller.open_lesson(entry.name, 0);
        let steps =
            controller.player().prepared().steps().map(|shown| shown.step.question.is_some());
        let asking: Vec<usize> =
            steps.enumerate().filter_map(|(step, asks)| asks.then_some(step)).collect();
        for step in asking {
            controller.open_lesson(entry.name, step);
            let (diagram_state, emphasis) =
                (controller.diagram_state(), &controller.screen.state.emphasis);
            let diagram = ClusterDiagram::on_page(
                controller.simulation(),
                &diagram_state,
                emphasis,
                controller.page_context(),
                None,
            );
            let leaders =
                diagram.servers.iter().filter(|server| server.condition == Condition::Leader);
            let mut captions = leaders.filter_map(|server| server.caption.as_ref());
            assert!(
                captions.all(|caption| caption.tone != Tone::Open || caption.words == "paused"),
                "{}",
                entry.name
            );
            assert_eq!(diagram.tinted, [0; 0], "{}", entry.name);
            questions += 1;
        }
    }
    assert!(questions > 0);
}

fn slide(controller: &Controller) -> Rc<Slide> {
    controller.page().slide.expect("the projector has a slide")
}

#[test]
fn a_revealed_answer_has_its_reason_and_a_wrong_choice_has_its_own() {
    let lesson = question();
    let asked = lesson.player().step().unwrap().question.clone().unwrap();
    let wrong = (asked.right + 1) % asked.answers.len();
    let reason = |option: usize| typeset(asked.answers[option].because.as_ref().unwrap());
    assert_eq!(slide(&lesson).verdicts, []);
    for (key, options) in [
        ("ArrowRight".to_owned(), vec![asked.right]),
        ((asked.right + 1).to_string(), vec![asked.right]),
        ((wrong + 1).to_string(), vec![asked.right, wrong]),
    ] {
        let mut controller = question();
        press_key(&mut controller, &key);
        controller.watch();
        let shown: Vec<String> =
            slide(&controller).verdicts.iter().map(|(_, text)| text.clone()).collect();
        assert_eq!(shown, Vec::from_iter(options.into_iter().map(reason)), "{key}");
    }
}

#[test]
fn one_key_returns_from_whatever_was_pressed_to_the_same_slide() {
    let server = ServerId::new(2).unwrap();
    let presses: [fn(&Controller, ServerId) -> Command; 5] = [
        |_, server| Command::ServerMenu(ServerMenuCommand::Open(server)),
        |_, server| Command::Select(Some(Selection::Server(server))),
        |controller, _| {
            Command::Select(Some(Selection::Message(controller.labelled_messages(&[])[0])))
        },
        |_, server| {
            Command::All(vec![act("crash S3"), Command::Select(Some(Selection::Server(server)))])
        },
        |_, _| Command::Learn,
    ];
    for (number, press) in presses.into_iter().enumerate() {
        let mut controller = Browser::default().open(Display::Lecture);
        controller.open_lesson("who_may_lead", 0);
        let before = slide(&controller);
        controller.send(press(&controller, server));
        assert_eq!(slide(&controller).back.as_ref().unwrap().0, "back to the slide");
        press_key(&mut controller, "ArrowLeft");
        controller.watch();
        assert_eq!(slide(&controller), before, "press {number}");
    }
}

#[test]
fn a_pressed_message_says_what_its_receiver_decides() {
    let mut controller = Browser::default().open(Display::Lecture);
    controller.open_lesson("who_may_lead", 0);
    let world = controller.simulation().world();
    let is_for_s2 = |id: &MessageId| world.flight(*id).unwrap().to.to_string() == "S2";
    let request = controller.labelled_messages(&[]).into_iter().find(is_for_s2).unwrap();
    controller.send(Command::Select(Some(Selection::Message(request))));
    let shown = slide(&controller);
    assert_eq!(shown.explanation.headline, "S3 asks S2 for its vote.");
    assert!(shown.explanation.reason.contains("refuse"), "{shown:?}");
    assert!(shown.buttons.iter().any(|button| button.name == "Drop it"));
}

#[test]
fn a_lessons_last_slide_leads_to_the_next_lesson() {
    let mut controller = Browser::default().open(Display::Lecture);
    controller.open_lesson("terms", usize::MAX);
    let expected = ("Next: Who may lead".to_owned(), Command::OpenLesson("who_may_lead"));
    assert_eq!(slide(&controller).next, Some(expected));
}

#[test]
fn only_the_lab_stays_open_in_presentation_mode() {
    let mut controller = Browser::default().open(Display::Page);
    controller.send(Command::Lab(None));
    for display in [Display::Lecture, Display::Page, Display::Lecture] {
        controller.send(Command::Display(display));
        assert!(controller.navigation.tool.is_some());
    }
    controller.send(Command::Grade);
    assert_eq!(controller.screen.display, Display::Page);
    controller.send(Command::Display(Display::Lecture));
    assert_eq!(controller.navigation.tool, None);
}

#[test]
fn a_panel_that_learn_offers_is_shown_on_the_page() {
    for panel in [Panel::Glossary, Panel::HandIn] {
        let mut controller = Browser::default().open(Display::Lecture);
        controller.send(Command::Learn);
        controller.send(Command::Show(Some(panel)));
        assert_eq!(controller.screen.display, Display::Page);
        assert_eq!(controller.layers().panel(), Some(panel));
    }
}
