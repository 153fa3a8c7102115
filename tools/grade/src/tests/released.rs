//! Pins what links that were handed in depend on. A line may be added, but none may change.

use super::*;
use crate::Mark;
use raftbank_scenario::AnswerKey;
use raftbank_scenario::library::LIBRARY;

/// For each lesson as 0.4.0 has it: the fingerprint of its questions, the right answers and, for a
/// challenge, the time and the step at which it starts.
const KEYS: &str = include_str!("../../../../tests/data/grade/answer_keys.txt");

#[test]
fn every_lesson_keeps_the_marks_of_its_old_answers_and_its_start() {
    let keys = LIBRARY.iter().zip(KEYS.lines()).map(|(entry, line)| {
        let lesson = played(entry.text());
        let fingerprint = line.split(' ').nth(1).unwrap();
        let marks = |question: usize, option| {
            let mut answers = vec![None; lesson.questions().count()];
            answers[question] = Some(option);
            AnswerKey::of(&lesson).marks(fingerprint, &answers).expect(entry.name)
        };
        let right = lesson.questions().enumerate().flat_map(|(position, question)| {
            (0..question.answers.len())
                .filter(move |option| marks(position, *option).contains(&Mark::Right))
        });
        let start = lesson.challenge().map(|challenge| challenge.from);
        let start = start.map_or_default(|from| format!(" {} {}", from.at, from.steps));
        format!("{} {fingerprint} {:?}{start}", entry.name, Vec::from_iter(right))
    });
    assert_eq!(keys.collect::<Vec<_>>(), KEYS.lines().collect::<Vec<_>>());
    assert_eq!(LIBRARY.len(), KEYS.lines().count());
}

#[test]
fn a_link_with_the_text_that_a_lesson_had_in_0_4_0_gets_its_name() {
    let class = graded(include_str!("reloaded.link"));
    let row = &class.rows()[0];
    assert_eq!((&*row.name, &*row.lesson_cell()), ("Alice", "terms"));
    assert_eq!(row.lessons()[0].marks, [Mark::Right]);
}

#[test]
fn a_stored_homework_link_with_the_core_path_and_every_challenge_gets_full_marks() {
    let class = graded(include_str!("../../../../tests/data/grade/whole_course.txt"));
    assert_eq!(summaries(&class), ["21 of 21 right; 11 of 11 challenges solved"]);
}

#[test]
fn answers_to_the_text_that_a_lesson_had_in_0_6_0_count_for_the_course() {
    let work = of_text(include_str!("lesson_of_0_6_0.txt"));
    let class = graded(&homework_link("Alice", vec![work]));
    let row = &class.rows()[0];
    assert_eq!(row.lesson_cell(), "a_third_gets_lost");
    assert_eq!(row.lessons()[0].marks, [Mark::Right]);
}

#[test]
fn answers_to_the_figure_8_of_0_8_0_count_for_todays() {
    let work = of_text(include_str!("figure_8_of_0_8_0.txt"));
    let class = graded(&homework_link("Alice", vec![work]));
    let row = &class.rows()[0];
    assert_eq!(row.lesson_cell(), "old_blocks_do_not_count");
    assert_eq!(row.lessons()[0].marks, [Mark::Right; 2]);
}
