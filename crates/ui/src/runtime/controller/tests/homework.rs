//! Tests of what a student's link holds, across reloads, tabs, releases and a failing storage.

mod first_answers;
mod restoring;
mod revisions;
mod screen;
mod turns;

use super::browser::{Browser, act, open};
use super::sight::View;
use crate::features::hand_in::LAST_ROUND_ONLY;
use crate::features::hand_in::marking::Keeping;
use crate::features::lesson::player::Source;
use crate::model::command::{Command, LessonCommand, Travel};
use crate::model::hand_in::{HandInCommand, HandInForm, WorkbookCommand};
use crate::model::selection::Panel;
use crate::platform::address::Display;
use crate::platform::work::WorkStore;
use crate::runtime::controller::presence::StudentPresence;
use crate::runtime::controller::{Controller, Start};
use raftbank_bank::base::Span;
use raftbank_scenario::library::{self, LOSE_MONEY, TOUR};
use raftbank_scenario::{
    Grading, HandIn, Homework, LessonSource, LessonWork, PreparedLesson, Scenario, TextOrigin,
    prepare_lesson_exactly,
};

/// A lesson with one question, at `QUESTION`.
const TERMS: &str = "terms";
const QUESTION: usize = 2;
const CHALLENGE: &str = "two_leaders";

/// A teacher's lesson: a question, and then a challenge.
const OWN: &str = "# Mine.\ntitle \"My\tlesson\"\ncluster servers=3 leader=S1\nstep \"Watch.\"\n\
    predict \"Who leads?\"\nanswer \"Nobody\" if no leader\nanswer \"S1\" if S1 leads\nrun 100ms\n\
    goal \"Stop S1.\" reach not S1 leads within 5s\nsolution\ncrash S1\nrun 1ms\n";

fn text(name: &str) -> &'static str {
    library::find(name).unwrap().text()
}

fn prepared(text: &str) -> PreparedLesson {
    prepare_lesson_exactly(&Scenario::parse(text).unwrap()).unwrap()
}

fn course(name: &str) -> LessonSource {
    LessonSource::Course(name.to_owned())
}

fn is_solved(text: &str, work: &LessonWork) -> bool {
    let solution = work.solution.as_ref().expect("there is a solution");
    let mut grading = Grading::new(prepared(text).last_run(), solution).unwrap();
    grading.advance(u64::MAX).unwrap().unwrap().result.is_ok()
}

impl Browser {
    /// Opens the page as the student who used it last.
    pub(super) fn come_back(&self) -> Controller {
        let mut controller = self.open(Display::Page);
        controller.continue_last_work();
        controller
    }

    fn at(unix_seconds: u64) -> Self {
        let browser = Self::default();
        browser.unix_seconds.set(unix_seconds);
        browser
    }
}

impl Controller {
    fn continue_last_work(&mut self) {
        self.sync_homework();
        if self.homework.presence == StudentPresence::Unknown {
            self.begin_turn(self.homework.open.clone());
        }
    }

    /// Presses the button in the sidebar whose label begins with these words.
    #[track_caller]
    fn choose(&mut self, words: &str) {
        let view = View::of(self);
        let command = view.button(words).and_then(|button| button.command.clone());
        self.send(command.unwrap_or_else(|| panic!("“{words}” can’t be pressed: {view:#?}")));
    }

    fn press(&mut self, command: LessonCommand) {
        self.send(Command::Lesson(command));
    }

    /// Goes through the remaining steps, and gives this answer to every question.
    fn take_steps(&mut self, answer: usize) {
        while self.player().step().is_some() {
            assert!(!self.waits_for_student());
            let is_asking = self.player().is_asking();
            self.press(if is_asking { LessonCommand::Answer(answer) } else { LessonCommand::Next });
        }
    }

    fn finish(&mut self, name: &str, answer: usize) {
        self.open_lesson(name, 0);
        self.take_steps(answer);
    }

    fn win_by(&mut self, action: &str) {
        self.send(act(action));
        self.skip_ms(3_000);
        assert!(self.player().is_done());
    }

    fn open_panel(&mut self) -> HandInForm {
        self.send(Command::Show(Some(Panel::HandIn)));
        self.hand_in_form().unwrap().clone()
    }

    fn edit(&mut self, command: HandInCommand) -> HandInForm {
        self.send(Command::HandIn(command));
        self.hand_in_form().unwrap().clone()
    }

    /// Returns the lessons in the link.
    pub(super) fn handed_in(&mut self) -> Vec<LessonWork> {
        let form = self.open_panel();
        assert!(!self.asks_whose_work());
        let is_named = form.has_name() || form.rows.is_empty();
        let json =
            if is_named { form } else { self.edit(HandInCommand::Name("Ada".to_owned())) }.json;
        json.map_or(Vec::new(), |json| Homework::from_json(&json).unwrap().lessons().to_vec())
    }

    fn has_homework(&mut self) -> bool {
        self.open_learn();
        let learn = self.learn().unwrap();
        self.send(Command::Learn);
        learn.has_homework
    }

    fn offers_hand_in(&mut self) -> bool {
        View::of(self).button("Hand in your answers").is_some()
    }
}

#[test]
fn one_link_holds_the_first_answers_and_solutions_of_all_tabs_in_the_courses_order() {
    let browser = Browser::default();
    let mut first = browser.come_back();
    let mut second = browser.come_back();
    first.open_lesson(CHALLENGE, 0);
    first.win_by("pause S1");
    assert!(first.offers_hand_in());
    second.continue_last_work();
    second.finish(TERMS, 1);
    assert!(second.offers_hand_in());

    // Later attempts change nothing.
    first.press(LessonCommand::Again);
    first.send(act("crash S2"));
    first.finish(TERMS, 0);
    let lessons = browser.come_back().handed_in();
    let [terms, challenge] = &lessons[..] else { panic!("{lessons:?}") };
    assert_eq!(*terms, LessonWork::new(course(TERMS), &prepared(text(TERMS)), vec![Some(1)], None));
    assert_eq!(challenge.lesson, course(CHALLENGE));
    assert!(is_solved(text(CHALLENGE), challenge));
}

#[test]
fn lessons_that_ask_at_the_same_step_keep_their_own_first_answers() {
    let browser = Browser::default();
    let taken = [("who_may_lead", 1), ("two_leaders_at_once", 0)];
    for (name, answer) in taken {
        let mut controller = browser.come_back();
        controller.open_lesson(name, 0);
        assert!(controller.player().is_asking(), "{name} begins with a question");
        controller.take_steps(answer);
    }
    let expected = taken.map(|(name, answer)| {
        let lesson = prepared(text(name));
        let questions = lesson.steps().filter(|shown| shown.step.question.is_some());
        LessonWork::new(course(name), &lesson, questions.map(|_| Some(answer)).collect(), None)
    });
    assert_eq!(browser.come_back().handed_in(), expected);
}

#[test]
fn the_link_waits_for_a_name_which_is_remembered() {
    let browser = Browser::default();
    let mut controller = browser.come_back();
    controller.finish(TERMS, 0);
    assert_eq!(controller.open_panel().json, None);
    assert_eq!(controller.edit(HandInCommand::Name(" ".to_owned())).json, None);

    let outdated = controller.edit(HandInCommand::Name("A".to_owned())).json.unwrap();
    let json = controller.edit(HandInCommand::Name("Ada".to_owned())).json.unwrap();
    controller.receive_homework_link(&outdated, "outdated".to_owned());
    assert_eq!(controller.hand_in_form().unwrap().link, None);
    assert_eq!(browser.come_back().open_panel().json, Some(json));
}

#[test]
fn a_teachers_lesson_survives_reloads_and_keeps_its_solution() {
    let browser = Browser::default();
    let mut controller = browser.come_back();
    controller.begin_scenario(OWN, 0);
    controller.press(LessonCommand::Answer(0));

    let mut controller = browser.come_back();
    controller.reopen_lesson("", OWN, 0);
    controller.take_steps(1);
    let source = LessonSource::Text(OWN.to_owned());
    let unsolved = LessonWork::new(source, &prepared(OWN), vec![Some(0)], None);
    assert_eq!(controller.handed_in(), [unsolved]);
    controller.win_by("crash S1");

    let mut controller = browser.come_back();
    assert!(controller.has_homework());
    controller.reopen_lesson("", OWN, 1);
    let lessons = controller.handed_in();
    assert!(lessons.len() == 1 && is_solved(OWN, &lessons[0]));
}

#[test]
fn a_reworded_lesson_keeps_its_first_answer_and_is_listed_once() {
    let browser = Browser::default();
    let reworded = OWN.replace("predict \"", "predict \"Think. ");
    for (text, option) in [(OWN, 1), (&reworded, 0)] {
        let mut controller = browser.come_back();
        controller.begin_scenario(text, 0);
        controller.press(LessonCommand::Answer(option));
        let answers = controller.handed_in().into_iter().map(|work| work.answers);
        assert_eq!(Vec::from_iter(answers), [[Some(1)]]);
    }
}

#[test]
fn a_lesson_is_the_courses_after_a_reload_or_as_a_copy_but_not_as_a_variant() {
    let terms = Source::Course(library::find(TERMS).unwrap());
    let mut controller = open();
    controller.reopen_lesson(TERMS, text(TERMS), QUESTION);
    assert_eq!(*controller.player().source(), terms);
    controller.open_copy(
        text(TERMS),
        TextOrigin::SharedUnnamed,
        Some(text(TERMS).to_owned()),
        Start::At(0),
    );
    assert_eq!(*controller.player().source(), terms);

    let variant = text(TERMS).replace("predict \"", "predict \"Quick: ");
    controller.open_copy(
        &variant,
        TextOrigin::SharedUnnamed,
        Some(text(TERMS).to_owned()),
        Start::At(0),
    );
    controller.take_steps(0);
    let sources: Vec<_> = controller.handed_in().into_iter().map(|work| work.lesson).collect();
    assert_eq!(sources, [LessonSource::Text(variant)]);
}

#[test]
fn the_tour_the_projector_a_shown_solution_and_the_work_in_a_link_do_not_count() {
    let mut author = open();
    author.open_lesson(CHALLENGE, 0);
    author.win_by("pause S1");
    let solution = author.player().submission().unwrap();
    let answers = HandIn::new("Bob", &prepared(text(TERMS)), vec![Some(0)]);

    let browser = Browser::default();
    let mut projector = browser.open(Display::Lecture);
    projector.finish(TERMS, 0);
    projector.open_lesson(CHALLENGE, 0);
    projector.win_by("pause S1");
    let mut controller = browser.come_back();
    controller.open_lesson(TOUR, usize::MAX);
    for (name, start) in
        [(TERMS, Start::Answers(answers)), (CHALLENGE, Start::Solution(solution, None))]
    {
        controller.receive_lesson(name, Some(text(name).to_owned()), start);
        assert!(!controller.offers_hand_in());
    }
    controller.press(LessonCommand::Again);
    controller.press(LessonCommand::Solve);
    controller.watch();
    assert!(!controller.offers_hand_in() && !controller.has_homework());
    assert_eq!(controller.handed_in(), []);

    // The projector has not used up the first answer either.
    controller.finish(TERMS, 1);
    assert_eq!(controller.handed_in()[0].answers, [Some(1)]);
}

#[test]
fn a_solution_after_time_travel_holds_no_move_from_another_branch() {
    let mut controller = open();
    controller.open_lesson(CHALLENGE, 0);
    let (start, graded) = (controller.now(), controller.branches().viewed().id());
    controller.skip_ms(200);
    controller.send(Command::Travel(Travel::To(start + Span::ms(100))));
    controller.send(act("pause S1"));
    controller.skip_ms(3_000);
    assert_eq!(controller.handed_in(), [], "the page says that this branch is not graded");

    controller.send(Command::Travel(Travel::View(graded)));
    controller.send(Command::Travel(Travel::Now));
    controller.win_by("pause S1");
    let lessons = controller.handed_in();
    assert_eq!(lessons[0].solution.as_ref().unwrap().actions().len(), 1);
    assert!(is_solved(text(CHALLENGE), &lessons[0]));
}

#[test]
fn of_the_rounds_only_the_last_is_handed_in_and_the_panel_says_so() {
    let lesson = prepared(text(LOSE_MONEY));
    assert_eq!(lesson.challenge().unwrap().goal.within, Span::ms(10_000), "{LAST_ROUND_ONLY}");
    let mut controller = open();
    controller.open_lesson(LOSE_MONEY, 0);
    for (round, is_included) in [(1, false), (lesson.step_count(), true)] {
        controller.press(LessonCommand::Round(round));
        // The student repeats the round's own solution, and plays on at every pause.
        let made = controller.simulation().world().actions().len();
        let run = &lesson.runs()[round].run;
        let actions = run.actions[made..].iter().map(|done| (done.at, Some(done.action.clone())));
        for (at, action) in actions.chain([(run.until, None)]) {
            while controller.now() < at && !controller.player().is_done() {
                controller.resume_lesson();
                controller.run_until(at, f64::INFINITY);
            }
            action.into_iter().for_each(|action| controller.send(Command::Act(action)));
        }
        assert!(controller.offers_hand_in(), "round {round}");
        let lessons = controller.handed_in();
        assert_eq!(lessons.iter().any(|work| is_solved(text(LOSE_MONEY), work)), is_included);
        let warnings = controller.open_panel().warnings;
        assert_eq!(warnings.concat().contains(LAST_ROUND_ONLY), !is_included);
        controller.send(Command::Show(None));
    }
}

#[test]
fn work_from_release_0_4_0_is_included_or_named_as_missing() {
    let browser = Browser::default();
    for (key, value) in [
        ("raftbank-answers", "5b5f991b 2 0\n"),
        (
            "raftbank-lessons",
            "two_leaders 0 0 done\nterms 0 4 done\ntour 0 8 done\npaid_twice 1 4\n",
        ),
    ] {
        browser.preferences.borrow_mut().insert(key.to_owned(), value.to_owned());
    }
    let mut controller = browser.come_back();
    assert!(controller.has_homework());
    let terms = LessonWork::new(course(TERMS), &prepared(text(TERMS)), vec![Some(0)], None);
    assert_eq!(controller.handed_in(), [terms]);
    let warnings = controller.open_panel().warnings;
    assert!(warnings.len() == 1 && warnings[0].contains("solve it again"), "{warnings:?}");
}

#[test]
fn without_storage_the_link_works_for_this_visit_and_says_so() {
    for (display, keeping) in [(Display::Page, Keeping::Tab), (Display::Embed, Keeping::Embed)] {
        let is_full = keeping == Keeping::Tab;
        let browser = Browser { is_full, ..Browser::default() };
        let mut controller = browser.open(display);
        controller.finish(TERMS, 1);
        assert_eq!(controller.marking().unwrap().warning, keeping.warning());
        controller.finish(TERMS, 0);
        assert_eq!(controller.handed_in()[0].answers, [Some(1)]);
        assert_eq!(controller.open_panel().warnings, [keeping.warning().unwrap()]);
        assert!(browser.preferences.borrow().is_empty());
    }
}

#[test]
fn only_a_confirmed_delete_clears_the_work_and_no_tab_brings_it_back() {
    let browser = Browser::default();
    let mut other = browser.come_back();
    other.finish(TERMS, 1);
    let mut controller = browser.come_back();
    controller.send(Command::Reset { seed: 1 });
    assert_eq!(controller.handed_in().len(), 1);
    assert_eq!(controller.edit(HandInCommand::Delete).rows.len(), 1);

    controller.edit(HandInCommand::Confirm(true));
    let form = controller.edit(HandInCommand::Delete);
    assert!(form.rows.is_empty() && form.name.is_empty() && form.json.is_none());
    assert!(!controller.has_homework());
    assert_eq!(other.handed_in(), []);
    other.finish(TERMS, 0);
    assert_eq!(browser.come_back().handed_in()[0].answers, [Some(0)]);
}

#[test]
fn progress_without_an_answer_can_be_deleted() {
    let browser = Browser::default();
    browser.come_back().open_lesson(TERMS, 1);
    let mut controller = browser.come_back();
    assert!(controller.open_panel().can_delete);
    controller.edit(HandInCommand::Confirm(true));
    assert!(!controller.edit(HandInCommand::Delete).can_delete);
    assert_eq!(browser.come_back().homework.progress.latest(), None);
}

#[test]
fn a_lesson_stays_done_when_the_store_has_merged_two_lines_about_it() {
    let browser = Browser::default();
    browser.set("raftbank-lessons", "terms 1 4\nterms 0 4 done");
    assert_eq!(browser.come_back().homework.progress.to_text(), "terms 1 4 done\n");
}
