//! Tests `raftbank run` on lessons with several runs, and on links to solved challenges.

use super::{raftbank, text};
use raftbank::scenario::{Scenario, Submission, library, prepare_exactly};
use raftbank::sim::run::link;
use std::fs;
use tempfile::NamedTempFile;

#[test]
fn every_run_of_a_lesson_is_played() {
    let lesson = "# A claim.\ncluster servers=3\nstep \"A.\"\nshow ledger\nrun 1s\n\
                  cluster servers=4\nstep \"B.\"\nrun 2s\n";
    let address = format!("#run={}&step=2", link::write_text(lesson));
    let all = text(&raftbank(&["run", &address]).stdout);
    assert!(all.starts_with("run 1 of 2\n") && all.contains("\nrun 2 of 2\n"), "{all}");
    let second = text(&raftbank(&["run", &address, "--part", "2", "--text"]).stdout);
    assert!(second.contains("cluster servers=4"), "{second}");
    let third = raftbank(&["run", &address, "--part", "3"]);
    assert_eq!(text(&third.stderr), "the link: there is no run 3: the last is run 2\n");
}

#[test]
fn homework_is_graded_by_the_courses_rules() {
    let challenge = library::find("unseat_the_leader").unwrap().text();
    let playback = prepare_exactly(&Scenario::parse(challenge).unwrap()).unwrap();
    let from = playback.challenge.unwrap().from.actions;
    let honest = Submission::new(playback.run.actions[from..].to_vec()).to_json();
    let crash = honest.replace("isolate", "crash");
    let by_name = "lesson=unseat_the_leader".to_owned();
    let by_text = |text: &str| format!("run={}", link::write_text(text));
    for (challenge, solution, code, expected_text) in [
        (by_name.clone(), &honest, 0, "\nsolved at "),
        (by_text(challenge), &honest, 0, "challenge of the course: "),
        (by_name, &crash, 1, "not solved: 'crash S1' isn't allowed here."),
        (
            by_text(&challenge.replace("forbid crash S1", "")),
            &crash,
            1,
            "it forbids different actions",
        ),
    ] {
        let address =
            format!("https://example.org/#{challenge}&solution={}", link::write_text(solution));
        let mail = NamedTempFile::new().unwrap();
        let (start, end) = address.split_at(address.len() / 2);
        fs::write(&mail, format!("Hello,\r\n\r\n> {start}\r\n> {end}\r\n\r\nBye")).unwrap();
        for argument in [&address, mail.path().to_str().unwrap()] {
            let output = raftbank(&["run", argument]);
            let printed = text(&output.stdout) + &text(&output.stderr);
            assert!(
                output.status.code() == Some(code) && printed.contains(expected_text),
                "{printed}"
            );
        }
    }
}
