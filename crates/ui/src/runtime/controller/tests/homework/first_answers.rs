//! Tests that a question gets the answer that the student gave to it, and no other.

use super::*;
use crate::features::banks::Durability;
use crate::model::shortcuts::Stride;
use raftbank_scenario::library;

fn standing(controller: &mut Controller) -> String {
    controller.page().marking.unwrap().standing
}

#[test]
fn nothing_but_an_option_or_skip_passes_a_new_question() {
    let next = Command::Lesson(LessonCommand::Next);
    for command in
        [next, Command::Play(true), Command::Step(Stride::Event), Command::PlayToNextMark]
    {
        let mut controller = open();
        controller.open_lesson(TERMS, QUESTION);
        assert_eq!(standing(&mut controller), "Your first answer counts, and is saved.");
        controller.send(command.clone());
        assert_eq!(standing(&mut controller), "Choose an answer first.", "{command:?}");
        assert_eq!(controller.handed_in(), []);

        // The answer is in the link before its step has played.
        controller.press(LessonCommand::Answer(1));
        assert_eq!(controller.handed_in()[0].answers, [Some(1)]);
        controller.press(LessonCommand::Back);
        assert!(standing(&mut controller).starts_with("Your first answer counts: “S3, from term"));
        controller.send(command);
        assert!(!controller.is_asking(), "an answered question can be passed");
    }
}

#[test]
fn an_answer_is_called_saved_only_once_it_is_flushed() {
    let browser = Browser::default();
    let mut controller = browser.open(Display::Page);
    controller.open_lesson(TERMS, QUESTION);
    browser.durability.set(Durability::Flushing);
    controller.press(LessonCommand::Answer(0));
    assert_eq!(standing(&mut controller), "Your first answer counts.");
    browser.durability.set(Durability::Flushed);
    assert_eq!(standing(&mut controller), "Your answer is saved in this browser.");
}

#[test]
fn what_was_presented_is_said_to_be_missing_from_the_workbook() {
    type Presenting = fn(&mut Controller);
    let cases: [(&str, usize, Presenting, &str); 4] = [
        (TERMS, QUESTION, |tab| tab.press(LessonCommand::Answer(0)), "This answer was not kept."),
        (TERMS, QUESTION, |tab| tab.press(LessonCommand::Next), "You have not answered this"),
        (TERMS, QUESTION, |tab| tab.take_steps(0), "You have not answered every question."),
        (CHALLENGE, 0, |tab| tab.win_by("pause S1"), "This solution was not kept."),
    ];
    for (lesson, step, present, said) in cases {
        let mut tab = open();
        tab.open_lesson(lesson, step);
        tab.send(Command::Display(Display::Lecture));
        present(&mut tab);
        tab.send(Command::Display(Display::Page));
        assert!(standing(&mut tab).starts_with(said), "{said}: {}", standing(&mut tab));
        assert_eq!(tab.handed_in(), [], "{said}");
    }
}

#[test]
fn own_work_is_not_said_to_be_missing() {
    let mut tab = open();
    tab.finish(TERMS, 0);
    assert!(tab.page().marking.is_none());
    tab.open_lesson(CHALLENGE, 0);
    tab.win_by("pause S1");
    assert!(tab.page().marking.is_none());
}

#[test]
fn a_skipped_question_stays_skipped_and_says_so() {
    let mut controller = open();
    controller.open_lesson(TERMS, QUESTION);
    controller.press(LessonCommand::GiveUp);
    controller.press(LessonCommand::Back);
    controller.press(LessonCommand::Answer(0));
    assert!(standing(&mut controller).starts_with("You skipped this question"));
    assert_eq!(controller.open_panel().rows[0].1, "0 of 1 answered, 1 skipped");
}

#[test]
fn a_question_does_not_wait_where_it_has_no_buttons() {
    for (display, hides_sidebar) in [(Display::Lecture, false), (Display::Embed, true)] {
        let mut controller = Browser { hides_sidebar, ..Browser::default() }.open(display);
        controller.open_lesson(TERMS, QUESTION);
        controller.send(Command::Play(true));
        assert!(!controller.is_asking(), "{display:?}");
    }
}

#[test]
fn a_frame_warns_before_the_first_answer_and_offers_a_tab() {
    for display in [Display::Page, Display::Embed] {
        let mut controller =
            Browser { is_in_foreign_frame: true, ..Browser::default() }.open(display);
        controller.open_lesson(TERMS, QUESTION);
        let marking = controller.marking().unwrap();
        assert_eq!(marking.standing, "Your first answer counts.");
        assert!(marking.warning.is_some() && marking.remedy.is_some(), "{marking:?}");
    }
}

#[test]
fn lessons_with_the_same_questions_share_no_answer_and_an_old_one_goes_to_the_first() {
    let browser = Browser::default();
    browser.set("raftbank-answers", &format!("{} 0 0\n", prepared(OWN).questions_fingerprint()));
    let mut controller = browser.come_back();
    let shifted = OWN.replace("My\t", "A ").replace("step", "step \"Wait.\"\nstep");
    for text in [OWN, &OWN.replace("My\t", "Your "), &shifted] {
        controller.begin_scenario(text, 0);
        controller.take_steps(1);
    }
    let answers: Vec<_> = controller.handed_in().iter().map(|work| work.answers[0]).collect();
    assert_eq!(answers, [Some(1), Some(0), Some(1)]);
}

#[test]
fn the_right_answers_that_a_release_stored_are_right_in_every_lesson() {
    let released = include_str!("../../../../../../../tests/data/grade/answer_keys.txt");
    let (mut answers, mut progress, mut expected) = (String::new(), String::new(), Vec::new());
    // Those releases did not have the lesson on Figure 7.
    for line in released
        .lines()
        .filter(|line| !line.contains("[]") && !line.starts_with("logs_that_differ"))
    {
        let (name, key) = line.split_once(' ').unwrap();
        let (entry, (questions, right)) =
            (library::find(name).unwrap(), key.split_once(' ').unwrap());
        let lesson = prepared(entry.text());
        let asking = lesson.steps().enumerate().filter(|(_, shown)| shown.step.question.is_some());
        // Their Figure 8 had one more step between its questions.
        let steps: Vec<usize> = if name == "old_blocks_do_not_count" {
            vec![2, 4]
        } else {
            asking.map(|(step, _)| step).collect()
        };
        for (step, option) in steps.into_iter().zip(right.matches(char::is_numeric)) {
            answers += &format!("{questions} {step} {option}\n");
        }
        progress += &format!("{} 1 8\n", entry.name);
        let right = lesson.questions().map(|question| Some(question.right)).collect();
        expected.push(LessonWork::new(course(entry.name), &lesson, right, None));
    }
    let browser = Browser::default();
    browser.set("raftbank-answers", &answers);
    browser.set("raftbank-lessons", &progress);
    assert_eq!(browser.come_back().handed_in(), expected);
}
