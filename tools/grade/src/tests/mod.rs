//! Tests through [`Class`], as the terminal and the page use it.

mod archives;
mod classes;
mod cost;
mod encodings;
mod folders;
mod forms;
mod homework;
mod mail;
mod marks;
mod names;
mod questions;
mod released;
mod revisions;
mod students;
mod submissions;
mod wordings;

use crate::{Class, Row};
use raftbank_scenario::{
    FirstAnswer, HandIn, Homework, LessonSource, LessonWork, PreparedLesson, Scenario, Submission,
    library, prepare_lesson_exactly,
};
use raftbank_sim::sim::run::link::write_text;

const BASE: &str = "https://cs.example.org/~course/raftbank/";

const PICTURE: &[u8] = b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR and the pixels of a screenshot";

fn played(text: &str) -> PreparedLesson {
    prepare_lesson_exactly(&Scenario::parse(text).unwrap()).unwrap()
}

fn text_of(lesson: &str) -> &'static str {
    library::find(lesson).unwrap().text()
}

/// Returns the right answers, and the lesson's own solution.
fn perfect(source: LessonSource, text: &str) -> LessonWork {
    let lesson = played(text);
    let answers = lesson.questions().map(|question| Some(question.right)).collect();
    let solution = lesson.challenge().map(|challenge| {
        Submission::new(lesson.last_run().run.actions[challenge.from.actions..].to_vec())
    });
    LessonWork::new(source, &lesson, answers, solution)
}

fn of_course(lesson: &str) -> LessonWork {
    perfect(LessonSource::Course(lesson.to_owned()), text_of(lesson))
}

fn of_text(text: &str) -> LessonWork {
    perfect(LessonSource::Text(text.to_owned()), text)
}

fn homework_link(name: &str, lessons: Vec<LessonWork>) -> String {
    link_of_json(&Homework::new(name, lessons).to_json())
}

fn link_of_json(json: &str) -> String {
    format!("{BASE}#homework={}", write_text(json))
}

/// Returns the link that 0.4.0 makes for perfect work on one lesson of the course.
fn single_link(name: &str, lesson: &str) -> String {
    let LessonWork { answers, solution, .. } = of_course(lesson);
    let work = write_text(&HandIn::new(name, &played(text_of(lesson)), answers).to_json());
    let solution =
        solution.map(|solution| format!("&solution={}", write_text(&solution.to_json())));
    format!("{BASE}#lesson={lesson}&work={work}{}", solution.unwrap_or_default())
}

fn finish(class: &mut Class, slice: u64) {
    while !class.advance(slice) {
        class.supply_built_in();
    }
}

fn graded(text: &str) -> Class {
    let mut class = Class::default();
    class.add("f", text);
    finish(&mut class, u64::MAX);
    class
}

fn summaries(class: &Class) -> Vec<String> {
    class.rows().iter().map(Row::summary).collect()
}

fn graded_file(bytes: &[u8]) -> Class {
    let mut class = Class::default();
    for file in crate::unpack("f", bytes) {
        match file.text {
            Ok(text) => class.add_file(&file.path, &text, file.code_page),
            Err(why) => class.add_unreadable(&file.path, &why.to_string()),
        }
    }
    finish(&mut class, u64::MAX);
    class
}

/// Answers a lesson's only question.
fn with_answer(mut work: LessonWork, option: usize, unix_seconds: u64) -> LessonWork {
    work.set_first_answers(&[Some(FirstAnswer { chosen: Some(option), unix_seconds })]);
    work
}
