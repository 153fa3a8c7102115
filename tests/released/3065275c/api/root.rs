//! A caller of `raftbank`. cargo-semver-checks does not follow its re-exports of other crates.
//!
//! `610e3e1/paths.rs` and `46b5c647/api/root.rs` have the older paths.

use raftbank::scenario::{
    HandInError, Homework, LessonSource, LessonWork, Scenario, library, prepare_lesson,
};
use raftbank::sim::swarm;
use std::any::{Any, TypeId};

#[test]
fn every_new_name_leads_to_the_item_of_its_crate() {
    use raftbank_sim::sim::swarm::{Situation, run_with_situations};

    assert_eq!(TypeId::of::<swarm::Situation>(), TypeId::of::<Situation>());
    assert_eq!(TypeId::of::<raftbank_engine::sim::swarm::Situation>(), TypeId::of::<Situation>());
    // Every function has a type of its own.
    assert_eq!(swarm::run_with_situations.type_id(), run_with_situations.type_id());
}

#[test]
fn homework_is_written_and_read() -> Result<(), HandInError> {
    let text = library::find("terms").unwrap().text();
    let lesson = prepare_lesson(&Scenario::parse(text).unwrap()).unwrap();
    let answers: Vec<_> = lesson.questions().map(|question| Some(question.right)).collect();
    for source in [LessonSource::Course("terms".to_owned()), LessonSource::Text(text.to_owned())] {
        let work = LessonWork::new(source.clone(), &lesson, answers.clone(), None);
        let homework = Homework::from_json(&Homework::new("Alice", vec![work]).to_json())?;
        assert_eq!(homework.name(), "Alice");

        let work: &LessonWork = &homework.lessons()[0];
        assert_eq!(work.lesson, source);
        assert_eq!(work.answers, answers);
        assert_eq!(work.solution, None);
        assert!(!work.questions.is_empty());
    }
    Ok(())
}
