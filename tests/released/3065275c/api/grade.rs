//! A caller of `raftbank-grade`.

use raftbank_engine::scenario::{Scenario, Submission, library, prepare_lesson};
use raftbank_grade::{
    CAVEAT, Class, DecodeError, Entry, GradeError, GradedLesson, Mark, Review, Row, State, Table,
    Verdict, decode, encoding_note, review,
};

fn link() -> String {
    format!("https://example.org/{}", include_str!("../homework.link").trim())
}

fn lessons(row: &Row) -> &[GradedLesson] {
    match &row.state {
        State::Graded(lessons) => lessons,
        State::Waiting => panic!("{} is not graded yet", row.source),
        State::Unreadable(why) => panic!("{}: {why}", row.source),
    }
}

#[test]
fn a_link_is_graded_in_slices_with_the_callers_texts() {
    let mut class = Class::default();
    class.add_link("mail", &link());
    assert_eq!(class.progress(), (0, 1));
    assert_eq!(class.rows()[0].state, State::Waiting);
    while !class.advance(1_000) {
        let wanted: Vec<&'static Entry> = class.wanted();
        for entry in wanted {
            class.supply(entry, Ok(entry.text()));
        }
    }
    assert_eq!(class.progress(), (1, 1));

    let row: Row = class.rows().remove(0);
    assert_eq!(row.source, "mail");
    assert_eq!(row.name, "Zoë O’Neil");
    assert!(row.is_fully_read(), "{}", row.summary());

    let lesson =
        |name: &str| lessons(&row).iter().find(|lesson| lesson.name.contains(name)).unwrap();
    assert_eq!(lesson("terms").marks, [Mark::Wrong]);
    assert_eq!(lesson("b8f44a622da8c4e9").marks, [Mark::Right]);
    assert_eq!(lesson("b8f44a622da8c4e9").title, "Zoë's majority");
    for lesson in lessons(&row) {
        let is_solved = match &lesson.verdict {
            Verdict::Answered => false,
            Verdict::Solved(_) => true,
            Verdict::NotSolved(why) | Verdict::Unreadable(why) => panic!("{why}"),
        };
        assert_eq!(is_solved, lesson.name == "wake_the_bank", "{}", lesson.summary());
    }
}

#[test]
fn a_forms_export_becomes_a_table_and_csv() {
    let link = link();
    let mut class = Class::default();
    class.add("form.csv", &format!("Student number,Link\n1001,{link}\n1002,{link}\n"));
    class.add_unreadable("late.txt", "it is locked");
    while !class.advance(u64::MAX) {
        class.supply_built_in();
    }

    let rows = class.rows();
    assert_eq!(rows[0].cells, [("Student number".to_owned(), "1001".to_owned())]);
    assert!(rows[1].notes[0].contains("form.csv:2"), "the repeated link is noted");
    assert_eq!(rows[2].state, State::Unreadable("it is locked".to_owned()));
    assert!(class.remarks().iter().all(|remark| remark.contains("form.csv")));

    let Table { heading, cells, .. } = class.table();
    assert_eq!(cells.len(), 3);
    assert!(cells.iter().all(|line| line.len() == heading.len()));
    assert_eq!(class.csv().lines().count(), 4);
    assert!(CAVEAT.contains("link"));
}

#[test]
fn a_lesson_without_its_text_is_unreadable() {
    let mut class = Class::default();
    class.add_link("mail", &link());
    while !class.advance(u64::MAX) {
        for entry in class.wanted() {
            class.supply(entry, Err("offline"));
        }
    }
    let row = class.rows().remove(0);
    assert!(!row.is_fully_read());
    let verdict = Verdict::Unreadable(GradeError::Unavailable("offline".to_owned()).to_string());
    assert!(lessons(&row).iter().any(|lesson| lesson.verdict == verdict), "{row:?}");
}

#[test]
fn files_are_decoded_or_refused() {
    assert_eq!(decode("Zoë Smith".as_bytes()).unwrap().trim(), "Zoë Smith");
    assert_eq!(encoding_note("Zoë Smith".as_bytes()), None);
    assert_eq!(decode(b"Zo\xeb Smith").unwrap().trim(), "Zoë Smith");
    assert!(encoding_note(b"Zo\xeb Smith").is_some());
    assert_eq!(decode(b"PK\x03\x04"), Err(DecodeError::Zip));
    assert_eq!(decode(b"\xd0\xcf\x11\xe0"), Err(DecodeError::Office));
}

#[test]
fn a_solution_is_reviewed() -> Result<(), GradeError> {
    let entry = library::find("wake_the_bank").unwrap();
    let lesson = prepare_lesson(&Scenario::parse(entry.text())?).unwrap();
    let start = lesson.challenge().unwrap().from.actions;
    let solution = Submission::new(lesson.last_run().run.actions[start..].to_vec());

    let Review { title, fingerprint, grade, .. } = review(entry.text(), &solution)?;
    assert_eq!(title, entry.title);
    assert_eq!(fingerprint, None);
    assert!(grade.result.is_ok(), "{:?}", grade.result);
    assert!(matches!(review("no such statement", &solution), Err(GradeError::Lesson(_))));
    Ok(())
}
