//! Tests the rows and columns that homework links give.

use super::*;
use crate::State;
use expect_test::expect;

const OWN: &str = "# A claim.\ntitle \"=Own\"\ncluster servers=3 leader=S1\nstep \"A.\"\n\
    predict \"Who?\"\nanswer \"S1\" if S1 leads\nanswer \"Nobody\" if no leader\nrun 10ms\n\
    goal \"Depose S1.\" reach not S1 leads within 3s\nsolution\nisolate S1\nrun 3s\n";

#[test]
fn a_student_has_one_row_with_totals_and_a_column_for_each_lesson() {
    let mut partly = of_course("who_may_lead");
    partly.answers[0] = None;
    let mut idle = of_course("unseat_the_leader");
    idle.solution = Some(Submission::new(Vec::new()));
    let links = [
        homework_link("Ada", vec![of_text(OWN), of_course("wake_the_bank"), of_course("terms")]),
        homework_link("Bob", vec![idle, partly, of_course("tour")]),
        single_link("Carol", "terms"),
        homework_link("Dave", Vec::new()),
    ];
    let class = graded(&links.join("\n"));
    expect![[r#"
        "link","name","lesson","result","right","questions","answers","detail","solved","challenges","tour","terms","who_may_lead","wake_the_bank","unseat_the_leader","[aa239008b178882a] =Own","[aa239008b178882a] =Own (challenge)"
        "f:1","Ada","3 lessons, 1 from outside the course","graded",2,2,"right right","",2,2,"",1,"","solved","",1,"solved"
        "f:2","Bob","3 lessons","graded",1,2,"skipped right","unseat_the_leader: Time's up. S1 still leads.",0,1,"finished","",1,"","not solved","",""
        "f:3","Carol","terms","answered",1,1,"right","",0,0,"",1,"","","","",""
        "f:4","Dave","","unreadable","","","","it holds no finished lesson","","","","","","","","",""
    "#]].assert_eq(&class.csv());
    expect![[r#"
        [
            "2 of 2 right; 2 of 2 challenges solved",
            "1 of 2 right; 0 of 1 challenge solved",
            "1 of 1 right",
            "cannot be read: it holds no finished lesson",
        ]
    "#]]
    .assert_debug_eq(&summaries(&class));
}

#[test]
fn an_unreadable_lesson_counts_for_nothing_and_spoils_no_other() {
    let json = |work: LessonWork| {
        let whole = Homework::new("", vec![work]).to_json();
        whole[whole.find('[').unwrap() + 1..whole.len() - 2].to_owned()
    };
    let terms = json(of_course("terms"));
    let quiz = json(of_course("who_may_lead"));
    let challenge = json(of_course("wake_the_bank"));
    let mut long = of_course("wake_the_bank");
    long.solution = long.solution.map(|own| Submission::new(vec![own.actions()[0].clone(); 5001]));
    for (bad, why) in [
        (terms.replace("terms", "nothing"), "there is no lesson 'nothing'"),
        (terms.replace("terms", "paid_twice"), "another version of the lesson"),
        (quiz.replace("\"answers\":[", "\"answers\":[0,"), "it was altered"),
        (quiz.replace("\"answers\":[", "\"answers\":[-1,"), "answers[0]: invalid value"),
        (terms.clone(), "more than once"),
        (json(of_text(text_of("terms"))), "more than once"),
        (challenge.replace("\"version\":1", "\"version\":2"), "its solution has version 2"),
        (challenge.replace("\"version\":1", "\"version\":2,\"new\":0"), "has version 2"),
        (json(long), "more than 5000 actions"),
        (json(of_text(OWN)).replace("servers=3", "servers=0"), "its lesson fails"),
        ("7".to_owned(), "malformed"),
    ] {
        let text = format!(r#"{{"version":1,"name":"Ada","lessons":[{terms},{bad}]}}"#);
        let row = graded(&link_of_json(&text)).rows().remove(0);
        let summary = row.summary();
        assert!(summary.starts_with("1 of 1 right; ") && summary.contains(why), "{summary}");
        assert!(!row.is_fully_read() && row.lesson_cell() == "1 lesson", "{row:?}");
    }
}

#[test]
fn a_text_has_the_courses_name_only_if_it_is_the_courses_lesson() {
    let name = |text: &str| {
        let row = graded(&homework_link("Ada", vec![of_text(text)])).rows().remove(0);
        (row.lesson_cell(), row.summary())
    };
    assert_eq!(name(&text_of("terms").replace('\n', "\r\n\r\n")).0, "terms");
    assert!(name(&text_of("terms").replace("Who steps down?", "Choose A.")).0.ends_with("] Terms"));
    let easier = name(&text_of("wake_the_bank").replace("forbid members", ""));
    assert!(easier.0.starts_with('[') && easier.1.contains("forbids different"), "{easier:?}");
}

#[test]
fn repeats_name_the_other_row() {
    let first = single_link("Ada  King", "terms");
    let links = [
        first.clone(),
        single_link("Ada King", "who_may_lead"),
        homework_link("adaking", vec![of_course("terms"), of_course("paid_twice")]),
        first.replace(BASE, "file:///index.html"),
        single_link("Bob", "terms"),
        single_link("", "terms"),
        homework_link("", vec![of_course("terms")]),
    ];
    let rows = graded(&links.join("\n")).rows();
    let notes: Vec<String> = rows.iter().map(|row| row.notes.join("; ")).collect();
    let same_name = |others: &str| {
        format!("same name as {others} (each counts alone, since they may be two students)")
    };
    let expected = [
        &format!("same link as f:4; {}", same_name("f:2 and f:3")),
        &same_name("f:1 and f:3"),
        &same_name("f:1 and f:2"),
        &format!("same link as f:1; {}", same_name("f:2 and f:3")),
        "",
        "",
        "",
    ];
    assert_eq!(notes, expected);
}

#[test]
fn rows_wait_for_their_texts_and_report_one_that_cannot_be_loaded() {
    let mut class = Class::default();
    class.add("f", &homework_link("Ada", vec![of_course("terms"), of_course("paid_twice")]));
    assert!(!class.advance(u64::MAX));
    assert_eq!((class.progress(), &class.rows()[0].state), ((0, 1), &State::Waiting));
    let [terms, paid_twice] = class.wanted()[..] else { panic!("{:?}", class.wanted()) };
    class.supply(terms, Ok(terms.text()));
    class.supply(paid_twice, Err("offline"));
    assert!(class.advance(u64::MAX));
    let expected = "1 of 1 right; paid_twice cannot be read: the text of its lesson could not be \
                    loaded: offline";
    assert_eq!(summaries(&class), [expected]);
}
