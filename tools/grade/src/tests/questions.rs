//! Tests the class's answers to each question, and what a row lacks of the core path.

use super::*;

/// Returns a link with answers to the first questions of a lesson whose right ones are 0 and 2.
fn answered(name: &str, unix_seconds: u64, chosen: &[Option<usize>]) -> String {
    let mut work = of_course("who_may_lead");
    work.set_first_answers(
        &[0, 1].map(|question| Some(FirstAnswer { chosen: *chosen.get(question)?, unix_seconds })),
    );
    homework_link(name, vec![work])
}

#[test]
fn a_student_counts_once_and_only_where_they_got_to() {
    let links = [
        answered("Ada", 200, &[Some(0), Some(1)]),
        answered("ada", 200, &[Some(0)]),
        answered("Bob", 100, &[Some(0), None]),
        answered("Bob", 100, &[Some(0), None]),
        answered("Cy", 100, &[Some(2)]),
    ];
    let class = graded(&links.join("\n"));
    let questions = class.questions();
    let counts = questions.iter().map(|tally| {
        let chosen = Vec::from_iter(tally.options.iter().map(|(_, students)| students));
        format!("{} {chosen:?} {}", tally.summary(), tally.skipped)
    });
    let expected = [
        "Missed by 2 of 2: Who may lead, step 4 [0, 1, 0] 1",
        "Missed by 1 of 3: Who may lead, step 1 [2, 0, 1] 0",
    ];
    assert_eq!(Vec::from_iter(counts), expected);
    assert_eq!(questions[0].link(), "#lesson=who_may_lead&step=4&view=lecture");

    let unfinished = &class.rows()[4];
    assert_eq!(unfinished.summary(), "0 of 2 right: wrong, unanswered");
    assert_eq!(unfinished.core_path_summary(), "12 of 13 lessons missing, 1 unfinished");
}

#[test]
fn an_old_answer_counts_for_its_option_although_that_has_moved() {
    let line = include_str!("../../../../tests/data/grade/answer_keys.txt")
        .lines()
        .find(|line| line.starts_with("snapshots"))
        .unwrap();
    let mut work = of_course("snapshots");
    work.questions = line.split(' ').nth(1).unwrap().to_owned();
    work.answers = vec![Some(0)];
    let questions = graded(&homework_link("Ada", vec![work])).questions();
    assert_eq!(questions[0].options[1], ("No, the blocks are gone".to_owned(), 1));
}

#[test]
fn a_teachers_question_links_to_its_text_and_cannot_reorder_a_line() {
    let text = text_of("terms").replace("predict \"", "predict \"\u{202e}");
    let tally = graded(&homework_link("Ada", vec![of_text(&text)])).questions().remove(0);
    assert!(tally.lesson.starts_with('[') && tally.text == "Who steps down?", "{tally:?}");
    let link = tally.link();
    let rest = format!("&revision={}&step=3&view=lecture", raftbank_bank::base::Revision::CURRENT);
    let code = link.strip_circumfix("#run=", &rest).unwrap();
    assert_eq!(crate::code::read(code), Ok(text));
}
