//! Tests `raftbank grade` on the links that students hand in.

use super::{program, raftbank, text};
use expect_test::expect;
use raftbank::scenario::{HandIn, Homework, Scenario, Submission, library, prepare_lesson_exactly};
use raftbank::sim::run::link;
use std::fs;
use tempfile::NamedTempFile;

/// Returns the link of a course's lesson with these answers, or of its challenge with the solution.
fn handed_in(lesson: &str, name: &str, answers: &[Option<usize>]) -> String {
    let scenario = Scenario::parse(library::find(lesson).unwrap().text()).unwrap();
    let prepared = prepare_lesson_exactly(&scenario).unwrap();
    let work = link::write_text(&HandIn::new(name, &prepared, answers.to_vec()).to_json());
    let solution = prepared.challenge().map(|challenge| {
        let actions = prepared.last_run().run.actions[challenge.from.actions..].to_vec();
        format!("&solution={}", link::write_text(&Submission::new(actions).to_json()))
    });
    format!("https://example.org/#lesson={lesson}&work={work}{}", solution.unwrap_or_default())
}

#[test]
fn each_link_gets_a_row_and_an_unreadable_one_is_named() {
    let solved = handed_in("unseat_the_leader", "Carol", &[]);
    let (start, _) = solved.split_once("&solution").unwrap();
    let idle = link::write_text(&Submission::new(Vec::new()).to_json());
    let links = [
        handed_in("who_may_lead", "Alice", &[Some(0), Some(0)]),
        handed_in("who_may_lead", "Bob\n\u{1b}[2J", &[None, Some(2)]),
        solved.clone(),
        format!("{start}&solution={idle}"),
        solved[..solved.len() - 9].to_owned(),
        "https://example.org/#lesson=terms".to_owned(),
        handed_in("terms", "Dave", &[Some(0)]).replace("=terms", "=paid_twice"),
    ];
    let arguments: Vec<&str> =
        ["grade"].into_iter().chain(links.iter().map(|link| &**link)).collect();
    let output = raftbank(&arguments);
    expect![[r#"
        name       lesson             result                                  core path                 link    notes
        Alice      who_may_lead       1 of 2 right: right, wrong              12 of 13 lessons missing  link 1
        Bob  [2J   who_may_lead       1 of 2 right: skipped, right            12 of 13 lessons missing  link 2
        Carol      unseat_the_leader  solved at 0.773 s                       13 of 13 lessons missing  link 3  same name as link 4 (each counts alone, since they may be two students)
        Carol      unseat_the_leader  not solved: Time's up. S1 still leads.  13 of 13 lessons missing  link 4  same name as link 3 (each counts alone, since they may be two students)
        (no name)                     cannot be read: a part of it is missing or altered. Some programs cut long addresses. Ask for the whole link again                            link 5
        (no name)                     cannot be read: it is a lesson's address, with neither answers nor a solution. Ask for the whole link from 'Hand in your answers'                            link 6
        Dave                          cannot be read: it answers the questions of another version of the lesson                            link 7

        Missed by 1 of 2: Who may lead, step 1
          S3, which missed block 2, starts term 2 and asks for votes. S1, the leader, has crashed. A new leader needs two of the three votes, so everything depends on S2. Does S2 vote for S3?
             1 #####      right No, S3 is behind
             0                  No, S2 ignores S3 and stays in term 1
             0                  Yes, S2 has not voted in term 2 yet
             1 #####            (skipped)
          #lesson=who_may_lead&step=1&view=lecture

        Missed by 1 of 2: Who may lead, step 4
          S1 starts term 3 and asks S3 for its vote. S2 has crashed, and S1 is connected again. Only two servers are running, so S1 can't win without S3. Does S3 vote for S1?
             1 #####            Yes, S1's chain is longer
             0                  Yes, S1's term 3 is the highest
             1 #####      right No, S3's last block is newer
          #lesson=who_may_lead&step=4&view=lecture

        A link proves a solution, not who found it. Names and first answers are what the link says they are.
    "#]].assert_eq(&text(&output.stdout));
    assert_eq!(text(&output.stderr), "3 of 7 could not be read.\n");
    assert_eq!(output.status.code(), Some(1));
    assert_eq!(raftbank(&arguments[..5]).status.code(), Some(0), "a bad grade is no error");
}

#[test]
fn a_file_of_links_becomes_csv_without_formulas() {
    let names = ["=HYPERLINK(\"x\")", " @a", "x;-1+2", "Alice \"Al\", B"];
    let mut lines = names.map(|name| handed_in("terms", name, &[Some(0)]));
    lines[3].insert_str(60, "\r\n> ");
    let file = NamedTempFile::new().unwrap();
    fs::write(&file, lines.join("\r\n") + "\r\n\r\nforgot it").unwrap();
    let path = file.path().to_str().unwrap();
    let printed = text(&raftbank(&["grade", "--csv", path]).stdout).replace(path, "FILE");
    expect![[r#"
        "link","name","lesson","result","right","questions","answers","detail"
        "FILE:1","'=HYPERLINK(""x"")","terms","answered",1,1,"right",""
        "FILE:2","'@a","terms","answered",1,1,"right",""
        "FILE:3","x;'-1+2","terms","answered",1,1,"right",""
        "FILE:4","Alice ""Al"", B","terms","answered",1,1,"right",""
    "#]]
    .assert_eq(&printed);
}

#[test]
fn only_a_new_file_with_an_accent_gets_a_byte_order_mark() {
    let marks_in_file = |name: &str, runs: usize| {
        let link = handed_in("terms", name, &[Some(0)]);
        let file = NamedTempFile::new().unwrap();
        for _ in 0..runs {
            let output = file.as_file().try_clone().unwrap();
            program(&["grade", "--csv", &link]).stdout(output).output().unwrap();
        }
        let csv = fs::read_to_string(&file).unwrap();
        Vec::from_iter(csv.match_indices('\u{feff}').map(|(at, _)| at))
    };
    assert_eq!(marks_in_file("José", 2), [0]);
    assert!(marks_in_file("Ada", 1).is_empty());
    let piped = raftbank(&["grade", "--csv", &handed_in("terms", "José", &[Some(0)])]);
    assert!(piped.stdout.starts_with(b"\"link\""));
}

#[test]
fn a_lesson_in_the_link_cannot_pass_for_the_courses() {
    let easier = library::find("terms").unwrap().text().replace("Who steps down?", "Choose A.");
    let scenario = Scenario::parse(&easier).unwrap();
    let work =
        HandIn::new("Alice", &prepare_lesson_exactly(&scenario).unwrap(), vec![Some(0)]).to_json();
    let address = format!("#run={}&work={}", link::write_text(&easier), link::write_text(&work));
    let printed = text(&raftbank(&["grade", &address]).stdout);
    let row = format!("Alice  [{}] Terms  1 of 1 right", scenario.fingerprint());
    assert!(printed.contains(&row), "{printed}");
}

#[test]
fn a_forms_export_from_excel_keeps_its_columns_and_names_the_guessed_encoding() {
    let link = include_str!("../../data/grade/whole_course.txt").trim();
    let file = NamedTempFile::new().unwrap();
    let export = [b"Student;Link\r\nZo\xeb;", link.as_bytes(), b"\r\nBob;\r\n"].concat();
    fs::write(&file, export).unwrap();
    let output = raftbank(&["grade", file.path().to_str().unwrap()]);
    let words = text(&output.stdout).split_whitespace().collect::<Vec<_>>().join(" ");
    let row = "Ada 24 lessons 21 of 21 right; 11 of 11 challenges solved Zoë";
    assert!(words.contains(row), "{words}");
    let error = "it has no link. The file is not in UTF-8, and was read as windows-1252.";
    assert!(words.contains(error) && words.contains("UTF-8. Bob"), "{words}");
    let notes = text(&output.stderr);
    assert!(notes.contains("line 1 has no link"), "{notes}");
    assert_eq!(output.status.code(), Some(1));
}

#[test]
fn other_commands_send_homework_to_grade() {
    let address = format!("#homework={}", link::write_text(&Homework::new("", vec![]).to_json()));
    for command in ["run", "compare", "search", "change", "lab"] {
        let printed = text(&raftbank(&[command, &address]).stderr);
        assert!(printed.contains("grade it with 'raftbank grade'"), "{command}: {printed}");
    }
}
