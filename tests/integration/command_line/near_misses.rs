//! Tests the arguments that people try before they have read the help.

use super::{program, raftbank, text, with_input};
use std::fs;

/// Returns the error of a command that must print nothing else.
fn refusal(arguments: &[&str]) -> String {
    let output = raftbank(arguments);
    assert_eq!((output.status.code(), text(&output.stdout).as_str()), (Some(2), ""));
    text(&output.stderr)
}

#[test]
fn a_guessed_command_or_flag_gets_the_real_one() {
    for (line, tip) in [
        ("pay Alice Bob 10", "'raftbank serve'"),
        ("crash S1", "'raftbank run --help'"),
        ("run", "--list"),
        ("run terms --json", "--trace"),
        ("run terms --trcae", "--trace"),
        ("run terms --nodes 3", "a scenario"),
        ("grade links.txt --json", "--csv"),
        ("search --json", "--out"),
    ] {
        let error = refusal(&line.split(' ').collect::<Vec<_>>());
        assert!(error.contains(tip) && !error.contains("'-- --"), "{line}: {error}");
    }
    assert!(text(&raftbank(&["run", "cluster servers=3"]).stderr).contains("in a file"));
}

#[test]
fn an_audit_names_each_missing_file_once() {
    let expected = "one: there is no such file\ntwo: there is no such file\n";
    assert_eq!(refusal(&["audit", "one", "two"]), expected);
}

#[test]
fn a_lesson_after_the_link_flag_gets_the_right_order() {
    assert!(refusal(&["run", "--link", "terms"]).ends_with("raftbank run terms --link\n"));
    assert!(refusal(&["run", "--link"]).ends_with("raftbank run FILE --link\n"));
}

#[test]
fn a_suggested_change_is_searched_by_its_name() {
    let by_name = raftbank(&["change", "forget-vote"]);
    assert_eq!(by_name.status.code(), Some(1));
    assert_eq!(by_name.stdout, raftbank(&["change", "#change=forget-vote"]).stdout);
    assert!(refusal(&["change", "forget_vote"]).contains("Did you mean 'forget-vote'?"));
    assert!(refusal(&["change", "forget-vote.rhai"]).contains("there is no such file"));
}

#[test]
fn the_lab_reads_a_file_unless_its_name_is_a_log() {
    let table = "S1: 1 1 2\nS2: 1 1\nS3: 1\n";
    let folder = tempfile::tempdir().unwrap();
    let with_file = |name| {
        fs::write(folder.path().join(name), table).unwrap();
        program(&["lab", name]).current_dir(&folder).output().unwrap()
    };
    let from_file = with_file("exam1.txt");
    assert!(from_file.status.success(), "{from_file:?}");
    assert_eq!(from_file, with_input(&["lab", "-"], table.as_bytes()));
    assert_eq!(with_file("1"), raftbank(&["lab", "1"]));
}
