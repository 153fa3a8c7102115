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

fn forecast(form: HandInForm) -> String {
    form.offered.expect("the panel asks").forecast.join(" ")
}

/// Returns a browser in which Ben has chosen option 1 and typed no name, and the link of Cleo, who
/// has later chosen option 0.
fn shared_computer() -> (Browser, HandInCommand) {
    let shared = Browser { unix_seconds: 100, ..Browser::default() };
    let mut cleo = device(200);
    for lesson in [TERMS, "paid_twice"] {
        shared.open(Display::Page).finish(lesson, 1);
        cleo.finish(lesson, 0);
    }
    (shared, link(&mut cleo, "Cleo"))
}

fn stored_answers(browser: &Browser) -> Vec<usize> {
    let lessons = browser.open(Display::Page).handed_in();
    lessons.into_iter().flat_map(|work| work.answers).flatten().collect()
}

#[test]
fn other_work_is_described_before_it_is_merged_whatever_its_name() {
    for (name, owner) in [("", "without a name"), ("Cleo", "under the name “Cleo”")] {
        let (shared, restore) = shared_computer();
        shared.set("raftbank-student", name);
        let mut tab = shared.open(Display::Page);
        let before = shared.preferences.borrow().clone();
        let forecast = forecast(tab.edit(restore));
        assert!(
            forecast.contains(&format!("already has work on 2 lessons, {owner}")),
            "{forecast}"
        );
        assert!(forecast.contains("replaces 2 answers from the link."), "{forecast}");
        assert_eq!(*shared.preferences.borrow(), before);

        let outcome = tab.edit(HandInCommand::Accept(true)).restored.unwrap();
        assert!(outcome.contains("replaced 2 answers from the link"), "{outcome}");
        assert_eq!(stored_answers(&shared), [1, 1]);
    }
}

#[test]
fn other_work_is_described_even_if_the_links_answers_are_all_earlier() {
    for (option, effect) in [(1, "replaces 1 answer from this browser"), (0, "replaces no answer")]
    {
        let mut cleo = device(100);
        cleo.finish(TERMS, 0);
        cleo.finish("paid_twice", 0);
        let shared = Browser { unix_seconds: 200, ..Browser::default() };
        shared.open(Display::Page).finish(TERMS, option);

        let forecast = forecast(shared.open(Display::Page).edit(link(&mut cleo, "Cleo")));
        assert!(forecast.contains(effect), "{forecast}");
        assert_eq!(stored_answers(&shared), [option]);
    }
}

#[test]
fn only_the_link_is_used_once_the_deletion_of_the_other_work_is_confirmed() {
    let (shared, restore) = shared_computer();
    let mut tab = shared.open(Display::Page);
    tab.edit(restore.clone());
    tab.edit(HandInCommand::Confirm(true));
    assert_eq!(stored_answers(&shared), [1, 1]);
    assert_eq!(tab.edit(HandInCommand::Delete).name, "Cleo");
    tab.edit(HandInCommand::Delete);
    assert_eq!(tab.edit(restore).offered, None, "the link holds all that is here");
    assert_eq!(stored_answers(&shared), [0, 0]);
}

#[test]
fn a_link_is_not_merged_with_work_that_could_not_be_deleted() {
    let (shared, restore) = shared_computer();
    let mut tab = Browser { is_full: true, ..shared }.open(Display::Page);
    let asking = tab.edit(restore);
    tab.edit(HandInCommand::Confirm(true));
    assert_eq!(tab.edit(HandInCommand::Delete), asking);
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
    laptop.edit(HandInCommand::Accept(true));
    for _ in 0..2 {
        phone.edit(from_laptop.clone());
        phone.edit(HandInCommand::Accept(true));
    }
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
        assert!(forecast(ada.edit(link(&mut bob, "Bob"))).contains("1 answer from this browser"));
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
