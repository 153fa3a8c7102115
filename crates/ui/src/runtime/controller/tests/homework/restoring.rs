//! Tests that a student's own link merges with the work in a browser.

use super::*;

/// A lesson with questions at its first and its fourth step.
const TWO_QUESTIONS: &str = "who_may_lead";

fn device(unix_seconds: u64) -> Controller {
    Browser { unix_seconds, ..Browser::default() }.open(Display::Page)
}

fn link(controller: &mut Controller, name: &str) -> HandInCommand {
    HandInCommand::Restore(Homework::new(name, controller.handed_in()).to_json())
}

#[test]
fn two_devices_agree_on_the_earlier_answers_whichever_restores_the_others_link() {
    let (mut laptop, mut phone) = (device(100), device(200));
    laptop.open_lesson(TWO_QUESTIONS, 0);
    laptop.press(LessonCommand::Answer(1));
    laptop.open_lesson(CHALLENGE, 0);
    laptop.win_by("pause S1");
    phone.finish(TWO_QUESTIONS, 0);

    let (from_laptop, from_phone) = (link(&mut laptop, "ada "), link(&mut phone, "Ada"));
    laptop.edit(from_phone);
    phone.edit(from_laptop.clone());
    phone.edit(from_laptop);
    let lessons = phone.handed_in();
    assert_eq!(lessons, laptop.handed_in());
    assert_eq!(lessons[0].answers, [Some(1), Some(0)]);
    assert!(is_solved(text(CHALLENGE), &lessons[1]));
    assert!(phone.lessons.progress.is_done(library::find(CHALLENGE).unwrap()));
}

#[test]
fn an_empty_browser_gets_the_name_and_tells_a_skipped_question_from_an_open_one() {
    let (mut before, mut after) = (device(100), device(200));
    before.open_lesson(TWO_QUESTIONS, 0);
    before.press(LessonCommand::GiveUp);
    assert_eq!(after.edit(link(&mut before, "Zoë")).name, "Zoë");
    after.finish(TWO_QUESTIONS, 2);
    assert_eq!(after.handed_in()[0].answers, [None, Some(2)]);
}

#[test]
fn a_link_under_another_name_is_merged_only_if_that_is_confirmed() {
    let (mut bob, mut ada) = (device(100), device(200));
    bob.finish(TERMS, 1);
    ada.finish(TERMS, 0);
    for (is_own, expected) in [(false, 0), (true, 1)] {
        ada.handed_in();
        assert_eq!(ada.edit(link(&mut bob, "Bob")).offered.unwrap().name, "Bob");
        ada.edit(HandInCommand::Accept(is_own));
        assert_eq!(ada.handed_in()[0].answers, [Some(expected)]);
    }
}

#[test]
fn what_cannot_be_read_is_counted_in_a_link_and_left_alone_in_the_store() {
    let browser = Browser::default();
    browser.set("raftbank-work", "{\"newer\":1}");
    let lessons = [TERMS, "unknown"]
        .map(|name| LessonWork::new(course(name), &prepared(text(TERMS)), vec![Some(0)], None));
    let restore = HandInCommand::Restore(Homework::new("Ada", lessons.into()).to_json());
    let form = browser.open(Display::Page).edit(restore);
    assert!(form.rows.len() == 1 && form.restored.unwrap().contains("except for 1 lesson"));
    assert!(browser.get("raftbank-work").unwrap().ends_with("\n{\"newer\":1}"));
}
