//! Tests that students who take turns in one browser each keep exactly their own work.

use super::*;
use crate::features::hand_in::workbook::Workbook;
use crate::model::hand_in::Delivery;
use crate::model::shortcuts::Stride;
use crate::runtime::controller::Sidebar;

impl Controller {
    fn is_asked(&self) -> bool {
        matches!(self.page().sidebar, Sidebar::WhoseWork(_))
    }

    fn begin_as(&mut self, name: &str) {
        assert!(self.is_asked());
        self.send(Command::Workbook(WorkbookCommand::Begin(name.to_owned())));
    }

    fn type_name(&mut self, name: &str) -> HandInForm {
        self.edit(HandInCommand::Name(name.to_owned()));
        self.edit(HandInCommand::NameTyped)
    }

    fn copy_link(&mut self) {
        let json = self.hand_in_form().unwrap().json.clone().unwrap();
        self.receive_homework_link(&json, "link".to_owned());
        self.send(Command::Deliver(Delivery::Copy));
    }

    fn answers(&mut self) -> Vec<Vec<Option<usize>>> {
        self.handed_in().into_iter().map(|work| work.answers).collect()
    }
}

/// Returns a browser in which Ada has chosen option 1 in `TERMS`, and her tab with the hand-in open.
fn after_ada() -> (Browser, Controller) {
    let browser = Browser::at(1_000);
    let mut ada = browser.open(Display::Page);
    ada.finish(TERMS, 1);
    ada.open_panel();
    ada.type_name("Ada");
    (browser, ada)
}

fn answers_of(browser: &Browser, name: &str) -> Vec<Vec<Option<usize>>> {
    let mut tab = browser.open(Display::Page);
    tab.open_panel();
    tab.choose(&format!("Continue as {name}"));
    tab.answers()
}

#[test]
fn each_of_three_students_is_asked_once_and_the_lesson_goes_on() {
    let (browser, _) = after_ada();
    for (name, option) in [("Ben", 0), ("Cleo", 2)] {
        let mut tab = browser.open(Display::Page);
        tab.open_lesson(TERMS, QUESTION);
        tab.begin_as(name);
        assert!(!tab.homework.progress.is_done(library::find(TERMS).unwrap()));
        tab.choose(&format!("Answer {option}"));
        tab.open_lesson(CHALLENGE, 0);
        assert!(!tab.is_asked());
    }
    for (name, option) in [("Ada", 1), ("Ben", 0), ("Cleo", 2)] {
        assert_eq!(answers_of(&browser, name), [[Some(option)]]);
    }
}

#[test]
fn nothing_counts_and_no_time_passes_before_the_question_is_answered() {
    let next = Command::Lesson(LessonCommand::Next);
    let answer = Command::Lesson(LessonCommand::Answer(0));
    let skip = Command::Lesson(LessonCommand::GiveUp);
    for (lesson, step) in [("who_may_lead", 0), (CHALLENGE, 0), (LOSE_MONEY, 0)] {
        let (browser, _) = after_ada();
        let before = browser.preferences.borrow().clone();
        let mut ben = browser.open(Display::Page);
        ben.open_lesson(lesson, step);
        let turn = ben.simulation().world().turn();
        for command in [
            &answer,
            &skip,
            &next,
            &Command::Play(true),
            &Command::Step(Stride::Event),
            &act("pause S1"),
        ] {
            ben.send(command.clone());
            ben.frame(50.0);
            assert!(ben.is_asked() && ben.screen.notice.is_some(), "{lesson}: {command:?}");
        }
        assert_eq!(ben.simulation().world().turn(), turn, "{lesson}");
        assert_eq!(*browser.preferences.borrow(), before, "{lesson}");
    }
}

#[test]
fn a_visit_that_only_read_leaves_no_question_behind_and_keeps_its_place() {
    let browser = Browser::default();
    browser.open(Display::Page).open_lesson("paid_twice", 1);
    let mut later = browser.open(Display::Page);
    later.finish(TERMS, 0);
    assert_eq!(browser.come_back().saved_step("paid_twice"), 1);
}

#[test]
fn two_tabs_that_were_opened_before_any_answer_do_not_mix() {
    let browser = Browser::default();
    let [mut ada, mut ben] = [(); 2].map(|()| browser.open(Display::Page));
    for tab in [&mut ada, &mut ben] {
        tab.open_lesson(TERMS, QUESTION);
    }
    ada.choose("Answer 1");
    ben.choose("Answer 0");
    ben.begin_as("Ben");
    ben.choose("Answer 0");
    ada.finish("paid_twice", 0);
    assert_eq!(ben.answers(), [[Some(0)]]);
    assert_eq!(ada.answers(), [[Some(1)], [Some(0)]]);
}

#[test]
fn a_turn_lasts_through_a_reload_but_not_until_the_tab_is_restored() {
    for (seconds, is_asked) in [(5, false), (300, true)] {
        let (browser, ada) = after_ada();
        let note = ada.turn_note().unwrap();
        browser.unix_seconds.set(1_000 + seconds);
        let mut tab = browser.open(Display::Page);
        tab.resume_turn(&note);
        tab.open_lesson(TERMS, QUESTION);
        assert_eq!(tab.is_asked(), is_asked);
    }
}

#[test]
fn whoever_finds_the_tab_after_a_hand_in_or_an_absence_is_asked() {
    let leave: [fn(&Browser, &mut Controller); 3] = [
        |_, ada| ada.copy_link(),
        |_, ada| {
            let json = ada.hand_in_form().unwrap().json.clone().unwrap();
            ada.receive_homework_link(&json, "link".to_owned());
            ada.edit(HandInCommand::Copied);
        },
        |browser, _| browser.unix_seconds.set(5_000),
    ];
    for leave in leave {
        let (browser, mut tab) = after_ada();
        leave(&browser, &mut tab);
        assert!(!tab.is_asked() && tab.turn_note().is_none());
        tab.choose("Close");
        assert!(!tab.is_asked(), "nothing counts in the summary");
        tab.choose("Back");
        tab.begin_as("Ben");
        tab.choose("Back");
        tab.choose("Answer 0");
        assert_eq!(tab.answers(), [[Some(0)]]);
        assert_eq!(answers_of(&browser, "Ada"), [[Some(1)]]);
    }
}

#[test]
fn the_last_students_win_on_screen_is_not_the_next_ones() {
    let (_, mut tab) = after_ada();
    tab.open_lesson(CHALLENGE, 0);
    tab.win_by("pause S1");
    tab.open_panel();
    tab.send(Command::Workbook(WorkbookCommand::Ask));
    tab.begin_as("Ben");
    tab.choose("Close");
    assert!(!tab.player().is_done());
    assert_eq!(tab.handed_in(), []);
}

/// Returns a tab in which Ben has just begun, with Ada's answered question behind the panel.
fn ben_over_adas_lesson() -> Controller {
    let mut tab = open();
    tab.open_lesson(TERMS, QUESTION);
    tab.choose("Answer 1");
    tab.open_panel();
    tab.send(Command::Workbook(WorkbookCommand::Ask));
    tab.begin_as("Ben");
    tab
}

#[test]
fn the_last_students_lesson_cancels_nothing_that_the_next_one_opens() {
    for address in ["#lesson=who_may_lead", "#run=1.abc"] {
        let mut tab = ben_over_adas_lesson();
        tab.follow_address(address, None);
        let ticket = tab.cancel_loading();
        tab.refresh();
        assert!(tab.session.is_wanted(ticket), "{address}");
        assert!(tab.lesson().is_none(), "nothing can be answered in Ada's lesson meanwhile");
    }
}

#[test]
fn the_last_students_lesson_comes_back_without_their_answer() {
    let mut tab = ben_over_adas_lesson();
    tab.follow_address("", None);
    tab.refresh();
    tab.send(Command::Undo);
    assert!(tab.player().is_asking());
}

#[test]
fn a_lesson_from_learn_opens_at_the_chosen_students_step() {
    let (browser, mut ada) = after_ada();
    ada.open_lesson("paid_twice", 2);
    for (choice, step) in [("Continue as Ada", 2), ("Begin my own", 0)] {
        let mut tab = browser.open(Display::Page);
        tab.send(Command::OpenLesson("paid_twice"));
        tab.open_lesson("paid_twice", tab.saved_step("paid_twice"));
        tab.choose(choice);
        assert_eq!(tab.player().step_index(), step);
    }
}

#[test]
fn another_name_changes_nothing_until_it_is_called_a_correction() {
    let (browser, mut tab) = after_ada();
    assert!(tab.type_name("ADA ").json.is_some());
    for typed in ["", "B", "Ben"] {
        assert_eq!(tab.type_name(typed).json, None, "{typed}");
        assert_eq!(browser.come_back().homework.name, "ADA");
    }
    tab.type_name("Ada King");
    assert!(tab.edit(HandInCommand::CorrectName).json.unwrap().contains("Ada King"));
    assert_eq!(answers_of(&browser, "Ada King"), [[Some(1)]]);
}

#[test]
fn a_second_press_begins_no_second_workbook() {
    let (browser, _) = after_ada();
    let mut tab = browser.open(Display::Page);
    tab.open_lesson(TERMS, QUESTION);
    tab.begin_as("Ben");
    tab.send(Command::Workbook(WorkbookCommand::Begin("Ben".to_owned())));
    assert_eq!(tab.workbooks().with_work().count(), 2);
}

#[test]
fn deleting_takes_only_the_open_workbook_and_the_lesson_goes_on() {
    let (browser, _) = after_ada();
    let mut ben = browser.open(Display::Page);
    ben.begin_scenario(OWN, 0);
    ben.begin_as("Ben");
    ben.choose("Answer 0");
    ben.open_learn();
    assert!(ben.learn().unwrap().can_delete, "a teacher's lesson is work too");
    ben.open_panel();
    ben.edit(HandInCommand::Confirm(true));
    ben.edit(HandInCommand::Delete);
    assert!(!browser.preferences.borrow().values().any(|text| text.contains("Ben")));
    ben.choose("Close");
    ben.choose("Continue as Ada");
    assert!(ben.player().is_asking());
    assert_eq!(ben.answers(), [[Some(1)]]);
}

#[test]
fn students_take_turns_even_if_the_storage_refuses_their_work() {
    let mut tab = Browser { is_full: true, ..Browser::default() }.open(Display::Page);
    tab.open_lesson(TERMS, QUESTION);
    tab.choose("Answer 1");
    tab.choose("Not your work?");
    tab.begin_as("Ben");
    tab.choose("Answer 0");
    tab.choose("Not Ben?");
    tab.choose("Continue the unnamed work");
    assert_eq!(tab.answers(), [[Some(1)]]);
}

#[test]
fn the_work_of_a_release_is_the_first_workbook_and_stays_as_it_is() {
    let (released, mut ada) = (Browser::default(), open());
    ada.finish(TERMS, 1);
    Workbook::load(&ada.workbook_store()).save(&released);
    released.set("raftbank-student", "Ada");
    released.set("raftbank-lessons", "terms 0 4 done\n");
    let before = released.preferences.borrow().clone();

    let mut ben = released.open(Display::Page);
    ben.open_lesson(TERMS, QUESTION);
    ben.begin_as("Ben");
    ben.take_steps(0);
    assert_eq!(answers_of(&released, "Ada"), [[Some(1)]]);
    assert!(before.iter().all(|(key, text)| released.get(key).as_ref() == Some(text)));
}

#[test]
fn an_embed_neither_asks_nor_shows_anybodys_work() {
    let (browser, _) = after_ada();
    let mut embed = browser.open(Display::Embed);
    embed.finish(TERMS, 0);
    assert_eq!(embed.answers(), [[Some(0)]]);
}
