//! Tests that a student's own link merges with their work in a browser, and with nobody else's.

use super::*;
use crate::features::hand_in::store::WorkbookStore;
use crate::features::hand_in::workbook::Workbook;

/// A lesson with questions at its first and its fourth step.
const TWO_QUESTIONS: &str = "who_may_lead";

fn device(unix_seconds: u64) -> Controller {
    Browser::at(unix_seconds).open(Display::Page)
}

fn link(controller: &mut Controller, name: &str) -> HandInCommand {
    HandInCommand::Restore(Homework::new(name, controller.handed_in()).to_json())
}

/// Returns a browser in which the owner has chosen option 1, and the link of Cleo, who has later
/// chosen option 0.
fn shared_computer(owner: &str) -> (Browser, HandInCommand) {
    let (shared, mut cleo) = (Browser::at(100), device(200));
    for lesson in [TERMS, "paid_twice"] {
        shared.come_back().finish(lesson, 1);
        cleo.finish(lesson, 0);
    }
    shared.come_back().workbook_store().set_name(owner);
    (shared, link(&mut cleo, "Cleo"))
}

/// Lists each workbook's name and answers, beginning with the one that was used last.
fn stored(browser: &Browser) -> Vec<(String, Vec<usize>)> {
    let answers = |store: &WorkbookStore| {
        let workbook = Workbook::load(store);
        workbook.records().iter().flat_map(|record| record.work.answers.clone()).flatten().collect()
    };
    let controller = browser.open(Display::Page);
    controller.workbooks().with_work().map(|store| (store.name(), answers(&store))).collect()
}

#[test]
fn work_that_may_be_the_same_students_is_merged_only_if_they_say_so() {
    for owner in ["", "cleo"] {
        let (shared, restore) = shared_computer(owner);
        let mut tab = shared.open(Display::Page);
        let before = shared.preferences.borrow().clone();
        tab.edit(restore);
        assert!(tab.asks_whose_work());
        assert!(tab.whose_work().explanation.contains("2 lessons, under the name “Cleo”"));
        assert_eq!(*shared.preferences.borrow(), before);

        tab.choose("Merge with");
        let form = tab.hand_in_form().unwrap().clone();
        assert!(form.restored.unwrap().contains("replaced 2 answers from the link"));
        assert_eq!(stored(&shared), [(form.name, vec![1, 1])]);
    }
}

#[test]
fn a_link_that_is_kept_apart_gets_a_workbook_and_finds_it_again() {
    let (shared, restore) = shared_computer("");
    let mut tab = shared.open(Display::Page);
    tab.edit(restore.clone());
    tab.choose("Restore only the link");
    assert_eq!(tab.edit(restore).name, "Cleo");
    assert!(!tab.asks_whose_work(), "the link holds all that is in that workbook");
    assert_eq!(stored(&shared), [("Cleo".to_owned(), vec![0, 0]), (String::new(), vec![1, 1])]);
}

#[test]
fn a_link_is_never_merged_with_work_under_another_name() {
    let (shared, restore) = shared_computer("Ben");
    let mut ben = shared.come_back();
    assert_eq!(ben.edit(restore).restored.unwrap(), "Your link is restored.");
    assert_eq!(stored(&shared), [("Cleo".to_owned(), vec![0, 0]), ("Ben".to_owned(), vec![1, 1])]);
}

#[test]
fn a_link_whose_question_was_closed_is_forgotten() {
    let (shared, restore) = shared_computer("");
    let mut tab = shared.open(Display::Page);
    tab.edit(restore);
    tab.choose("Close");
    tab.open_lesson(TERMS, QUESTION);
    tab.choose("Continue");
    assert_eq!(stored(&shared), [(String::new(), vec![1, 1])]);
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
    laptop.choose("Merge with the work of Ada");
    for _ in 0..2 {
        phone.edit(from_laptop.clone());
        phone.choose("Merge with the work of Ada");
    }
    let lessons = phone.handed_in();
    assert_eq!(lessons, laptop.handed_in());
    assert_eq!(lessons[0].answers, [Some(1), Some(0)]);
    assert!(is_solved(text(CHALLENGE), &lessons[1]));
    assert!(phone.homework.progress.is_done(library::find(CHALLENGE).unwrap()));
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
fn what_cannot_be_read_is_counted_in_a_link_and_left_alone_in_the_store() {
    let browser = Browser::default();
    browser.set("raftbank-work", "{\"newer\":1}");
    let lessons = [TERMS, "unknown"]
        .map(|name| LessonWork::new(course(name), &prepared(text(TERMS)), vec![Some(0)], None));
    let restore = HandInCommand::Restore(Homework::new("Ada", lessons.into()).to_json());
    let mut tab = browser.open(Display::Page);
    tab.edit(restore);
    tab.choose("Merge with");
    let form = tab.hand_in_form().unwrap().clone();
    assert!(form.rows.len() == 1 && form.restored.unwrap().contains("except for 1 lesson"));
    assert!(browser.get("raftbank-work").unwrap().ends_with("\n{\"newer\":1}"));
}
