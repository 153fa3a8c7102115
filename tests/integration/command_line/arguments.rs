//! Tests what all commands do with `-`, folders, missing files and misspelt names.

use super::files::{folder_with, released, result_in};
use super::{raftbank, text, with_input};

#[test]
fn a_dash_reads_standard_input() {
    let run = released("bef1916/payments.run.json");
    let folder = folder_with(&[("a.log", "1 won 3\n2 won 3\n")]);
    let log = folder.path().join("a.log").display().to_string();
    for (arguments, input, code, expected) in [
        (&["run", "-"][..], &*run, 0, "Alice 90, Bob 85, Carol 125"),
        (&["compare", "-"], &run, 0, "Raft"),
        (&["search", "-", "--seeds", "0..2"], &run, 0, "No failure in 2 runs"),
        (&["audit", "-"], &released("fa2ac1b/receipt.json"), 0, "Alice paid Bob 2"),
        (&["change", "-"], "#change=forget-vote", 1, "This Raft loses a payment"),
        (&["grade", "-"], &released("46b5c647/hand_in.link"), 0, "1 of 1 right"),
        (&["lab", "-"], "1 2\n1 2\n1\n", 0, "S1 and S2 can win"),
        (&["check", &log, "--patterns", "-"], "LEAD={server} won {term}", 1, "both led term 3"),
    ] {
        let output = with_input(arguments, input.as_bytes());
        assert!(text(&output.stdout).contains(expected), "{arguments:?}: {output:?}");
        assert_eq!(output.status.code(), Some(code), "{arguments:?}");
    }
}

#[test]
fn a_second_dash_is_an_error() {
    for (arguments, input, code) in [
        (&["check", "-", "-"][..], "1 LEAD S1 term=1\n", 2),
        (&["check", "-", "--patterns", "-"], "LEAD={server} won {term}", 2),
        (&["audit", "-", "-"], &released("fa2ac1b/receipt.json"), 2),
        (&["grade", "-", "-"], &released("46b5c647/hand_in.link"), 1),
    ] {
        let output = with_input(arguments, input.as_bytes());
        let printed = text(&output.stdout) + &text(&output.stderr);
        assert!(printed.contains("'-' is given twice"), "{arguments:?}: {printed}");
        assert_eq!(output.status.code(), Some(code), "{arguments:?}");
    }
}

#[test]
fn each_file_in_a_folder_is_graded_or_named() {
    let link = released("46b5c647/hand_in.link");
    let folder = folder_with(&[
        ("class/a.txt", &link),
        ("class/late/b.eml", &link),
        ("class/empty.txt", ""),
        ("class/.DS_Store", "x"),
        ("class/. Suharto/.txt", &link),
    ]);
    let (code, printed) = result_in(&folder, &["grade", "class"]);
    assert_eq!(printed.matches("1 of 1 right").count(), 3, "{printed}");
    assert!(printed.contains("empty.txt"), "{printed}");
    assert!(printed.ends_with("1 of 4 could not be read.\n"), "{printed}");
    assert_eq!(code, Some(1));
}

#[test]
fn a_missing_file_is_named_in_full_and_gets_no_hint() {
    let file = "a_long_name_".repeat(10) + ".json";
    for (command, code) in
        [("run", 1), ("compare", 2), ("search", 2), ("audit", 2), ("change", 2), ("check", 2)]
    {
        let output = raftbank(&[command, &file]);
        let error = text(&output.stderr);
        assert!(error.starts_with(&file), "{command}: {error}");
        assert!(error.ends_with(": there is no such file\n"), "{command}: {error}");
        assert_eq!(output.status.code(), Some(code), "{command}");
    }
    assert_eq!(text(&raftbank(&["search", "temrs"]).stderr), "temrs: there is no such file\n");
}

#[test]
fn a_misspelt_name_gets_a_suggestion() {
    for (arguments, code, meant) in [
        (&["run", "two_leaders_at_onec"][..], 1, "'two_leaders_at_once'"),
        (&["run", "Two-Leaders-At-Once"], 1, "'two_leaders_at_once'"),
        (&["run", "#lesson=temrs"], 1, "'terms'"),
        (&["compare", "double_spent"], 2, "'double_spend'"),
        (&["compare", "calm"], 2, "'calm_network'"),
        (&["change", "#change=forget_vot"], 2, "'forget-vote'"),
        (&["swarm", "--rule-off", "exactly_once"], 2, "'exactly-once'"),
        (&["search", "--rule-off", "verfication"], 2, "'verification'"),
    ] {
        let output = raftbank(arguments);
        assert!(text(&output.stderr).contains(meant), "{output:?}");
        assert_eq!(output.status.code(), Some(code), "{arguments:?}");
    }
}
