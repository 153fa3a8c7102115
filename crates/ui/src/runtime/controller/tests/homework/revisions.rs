//! Tests that work keeps its engine revision when the page opens it, stores it and hands it in.

use super::*;
use raftbank_bank::base::Revision;
use raftbank_scenario::{Mark, Submission};

/// A solution of `CHALLENGE` that names no revision, and does not fit revision 5.
const OF_REVISION_4: &str =
    include_str!("../../../../../../../tests/data/grade/revision_4.solution.json");

/// A teacher's lesson whose right answer and whose challenge's start changed with revision 5.
const CHANGED: &str =
    include_str!("../../../../../../../tests/data/grade/changed_by_revision_5.txt");

/// The key under which release 0.5.0 stored finished lessons.
const FINISHED: &str = "raftbank-homework";

fn on_revision_4(text: &str) -> String {
    text.replace("\ncluster ", "\ncluster revision=4 ")
}

fn opened(text: &str, start: Start) -> Controller {
    let mut controller = Browser::default().open(Display::Page);
    controller.open_scenario(text, TextOrigin::SharedUnnamed, None, start);
    controller.continue_loading(f64::INFINITY);
    controller
}

#[test]
fn an_old_solution_is_solved_and_shared_unchanged_and_a_new_attempt_is_current() {
    let old = Submission::from_json(OF_REVISION_4).unwrap();
    let mut controller = opened(text(CHALLENGE), Start::Solution(old, None));
    assert!(controller.player().grade().unwrap().result.is_ok());
    assert_eq!(controller.tip().world().config().rules.revision, Revision(4));
    assert_eq!(controller.player().submission().unwrap().to_json(), OF_REVISION_4.trim());

    controller.press(LessonCommand::Again);
    controller.win_by("pause S1");
    assert_eq!(controller.tip().world().config().rules.revision, Revision::CURRENT);
    assert!(controller.player().submission().unwrap().revisions().eq([Revision::CURRENT]));
}

#[test]
fn old_work_on_a_teachers_lesson_has_its_own_answers_and_its_own_start() {
    let then = prepared(&on_revision_4(CHANGED));
    let answers = then.questions().map(|question| Some(question.right)).collect();
    let work = HandIn::new("Ada", &then, answers);
    let controller = opened(CHANGED, Start::Answers(work.clone()));
    assert_eq!(work.marks(controller.player().prepared()), Ok(vec![Mark::Right]));

    let from = then.challenge().unwrap().from;
    assert_ne!(from, prepared(CHANGED).challenge().unwrap().from);
    let solution = Submission::new(then.last_run().run.actions[from.actions..].to_vec());
    let mut controller =
        opened(CHANGED, Start::Solution(solution.with_revision(Revision(4)), None));
    assert!(controller.player().grade().unwrap().result.is_ok());
    controller.press(LessonCommand::Back);
    assert_eq!(controller.simulation().world().steps(), from.steps);
}

#[test]
fn a_bug_of_an_engine_that_the_link_has_chosen_solves_nothing() {
    let text = include_str!("../../../../../../../tests/data/grade/repair_bug_of_revision_2.txt");
    let heal = r#"{"version":1,"revision":2,"actions":[{"at":5301801,"after_steps":400,"action":"heal"}]}"#;
    let controller = opened(text, Start::Solution(Submission::from_json(heal).unwrap(), None));
    let why = controller.player().grade().unwrap().result.clone().unwrap_err();
    assert!(why.contains("only on the older engine revision 2"), "{why}");
}

#[test]
fn a_stored_solution_is_handed_in_with_the_revision_that_it_has() {
    let unnamed = Submission::from_json(OF_REVISION_4).unwrap();
    for solution in [unnamed.clone().with_revision(Revision(999)), unnamed] {
        let mut controller = Browser::default().open(Display::Page);
        let line = format!("{CHALLENGE}\te3b0c442\t\t{}\n", solution.to_json());
        controller.platform.storage_set(FINISHED, &line);
        controller.continue_last_work();
        assert_eq!(controller.handed_in()[0].solution, Some(solution));
    }
}

#[test]
fn first_answers_keep_their_revision_when_the_challenge_is_solved_on_another() {
    let id = Scenario::parse(OWN).unwrap().fingerprint();
    let questions = prepared(OWN).questions_fingerprint();
    for (field, expected) in [("\t4", 4), ("", 5)] {
        let store = Browser::default();
        store.set(FINISHED, &format!("{id}\t{questions}\t0\tunsolved\tMine\t{OWN:?}{field}\n"));
        store.set("raftbank-answers", &format!("{questions} 0 1\n"));
        let mut controller = store.come_back();
        controller.begin_scenario(OWN, 1);
        controller.win_by("crash S1");
        let work = controller.handed_in().remove(0);
        assert_eq!((work.revision(), work.answers), (Revision(expected), vec![Some(1)]));
        assert!(work.solution.unwrap().revisions().eq([Revision::CURRENT]));
    }
}

#[test]
fn a_teachers_lesson_with_an_open_question_goes_on_on_the_revision_that_grades_it() {
    let source = LessonSource::Text(CHANGED.to_owned());
    let mut begun = LessonWork::new(source, &prepared(&on_revision_4(CHANGED)), Vec::new(), None);
    begun.set_first_answers(&[None]);
    let mut controller = open();
    controller.edit(HandInCommand::Restore(Homework::new("Ada", vec![begun]).to_json()));
    controller.begin_scenario(CHANGED, 0);
    assert_eq!(controller.player().prepared().revision(), Revision(4));
}
