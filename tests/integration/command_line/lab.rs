//! Tests `raftbank lab`, which answers exam questions about a few Raft logs, such as who can win
//! the next election. Each log is written as the terms of its entries.

use super::{lines, raftbank, text};
use serde_json::json;

const FIGURE_8: [&str; 5] = ["1 2 4", "1 2", "1 2", "1", "1 3"];

fn lab(logs: &[&str], flags: &[&str]) -> std::process::Output {
    raftbank(&[&["lab"], flags, logs].concat())
}

#[test]
fn figure_8_is_answered_in_every_form() {
    let link = ["https://example.org/#lab=1.2.4-1.2-1.2-1-1.3&ask=safe"];
    for logs in [&FIGURE_8[..], &["1 2 4; 1 2; 1 2; 1; 1 3"], &link] {
        let answer = &lines(&lab(logs, &["--json"]))[0];
        assert_eq!(answer["electable"], json!(["S1", "S2", "S3", "S5"]));
        assert_eq!((&answer["safe_index"], &answer["can_occur"]), (&json!(1), &json!("yes")));
        assert_eq!(answer["overwritable"][0]["future"][0]["leader"], "S5");
    }
    let printed = text(&lab(&FIGURE_8, &["--leader", "S1", "--follower", "S5"]).stdout);
    for sentence in [
        "All servers have just restarted in term 4",
        "t2 at index 2 is in 3 of 5 logs. But S5 can win without it",
        "S5 rejects 2 messages",
        "prevLogIndex 1, prevLogTerm 1, entries [t2 t4]",
    ] {
        assert!(printed.contains(sentence), "{printed}");
    }
}

#[test]
fn an_empty_argument_is_an_empty_log_and_broken_logs_have_no_safe_index() {
    assert_eq!(lines(&lab(&["1", "", "-"], &["--json"]))[0]["logs"], json!([[1], [], []]));
    let answer = &lines(&lab(&["1 2 3", "1 1 3", "1"], &["--json"]))[0];
    assert_eq!(answer["violation"]["property"], "Log Matching");
    assert!(answer["safe_index"].is_null());
}

fn answer(logs: &[&str], flags: &[&str]) -> serde_json::Value {
    let output = lab(logs, &[flags, &["--json"]].concat());
    assert!(output.status.success(), "{}", text(&output.stderr));
    lines(&output).remove(0)
}

#[test]
fn an_answer_about_a_part_of_a_cluster_depends_on_its_size() {
    for (logs, size) in [(["1 4 4 6", "1 7 7"], "5"), (["1 4 4", "1 1 1 1"], "3")] {
        assert_eq!(answer(&logs, &["--servers", size])["can_occur"], "yes");
        let alone = answer(&logs, &[]);
        assert_eq!((&alone["can_occur"], &alone["servers_assumed"]), (&json!("no"), &json!(true)));
        assert!(alone["can_occur_with_servers"].is_u64());
        assert!(text(&lab(&logs, &[]).stdout).contains("Give the size with --servers."));
    }
}

#[test]
fn typed_names_are_used_in_text_and_flags_while_json_counts_from_s1() {
    let logs = ["S0: 1 1", "S1: 3 (follower)", "S2: 3 commitIndex=1"];
    let printed = text(&lab(&logs, &["--leader", "S1", "--follower", "S0"]).stdout);
    for sentence in ["Read as 3 logs", "S1 and S2 can win.", "How does S1 repair S0?", "Not used"] {
        assert!(printed.contains(sentence), "{printed}");
    }
    let answer = answer(&logs, &[]);
    assert_eq!(answer["electable"], json!(["S2", "S3"]));
    assert_eq!(answer["names"], json!({ "S1": "S0", "S2": "S1", "S3": "S2" }));
}

#[test]
fn an_ambiguous_text_is_refused_with_both_readings() {
    let logs = ["7 8 9; 2; 2 2 3; 2 2 6"];
    let output = lab(&logs, &[]);
    let error = text(&output.stderr);
    assert_eq!(output.status.code(), Some(2));
    assert!(error.contains("--read-as heading") && error.contains("--read-as terms"), "{error}");
    let answer = answer(&logs, &["--read-as", "heading"]);
    assert_eq!((&answer["electable"], &answer["safe_index"]), (&json!(["S2", "S3"]), &json!(8)));
}

#[test]
fn flags_ask_the_further_questions() {
    let down = answer(&["1 3 3; 1 3 3; 1 3; 1; 1"], &["--down", "S1,S2"]);
    assert_eq!(down["electable"], json!(["S3"]));

    let commit = |term| answer(&["1 3 3"; 3], &["--leader", "S1", "--term", term])["commit"].take();
    assert_eq!((&commit("3")["index"], &commit("6")["index"]), (&json!(3), &json!(null)));

    let message = "prevLogIndex 1, prevLogTerm 1, entries [3], leaderCommit 4";
    assert_eq!(
        answer(&["1 3 3 3"], &["--append", message])["append"],
        json!([{ "follower": "S1", "success": true, "log": [1, 3, 3, 3], "commit_index": 2 }])
    );

    let repair = answer(&["1 3 3 3", "1 2 2 2 2"], &["--leader", "S1", "--fast-backup"]);
    let messages = repair["repairs"][0]["messages"].as_array().unwrap();
    assert_eq!(messages.iter().map(|sent| &sent["prev_log_index"]).collect::<Vec<_>>(), [4, 1]);

    let broken = answer(&["1 3 3 5", "1 2 3", "1 3 2"], &[]);
    assert_eq!(broken["violations"][0], broken["violation"]);
    let reasons = broken["violations"].to_string();
    assert!(reasons.contains("S3 has t2") && reasons.contains("S1 and S2 both"), "{reasons}");
}

#[test]
fn the_question_that_was_asked_comes_first() {
    let logs = "1 3 3; 1 2; 1 3";
    let message = "prevLogIndex=1 prevLogTerm=1 entries=[3] leaderCommit=4";
    for (logs, flags, question) in [
        (logs, &[][..], "Who can win"),
        ("1 3 3 3", &["--append", message], "What does S1 do"),
        (logs, &["--leader", "S1", "--term", "3", "--append", message], "What does S2 do"),
        (logs, &["--leader", "S1"], "How far may S1"),
        (logs, &["--leader", "S1", "--follower", "S3"], "How does S1 repair S3"),
        (logs, &["--leader", "S1", "--fast-backup"], "How does S1 repair S2"),
        ("#lab=1.3-1.2-1&ask=safe", &[], "Which entries are safe"),
        ("#lab=1.3-1.2-1&ask=safe", &["--down", "S1"], "Who can win"),
        ("#lab=1.3-1.2-1&ask=repair&leader=S1&follower=S2", &[], "How does S1 repair S2"),
    ] {
        let printed = text(&lab(&[logs], flags).stdout);
        let first = printed.lines().find(|line| line.contains('?'));
        assert!(first.is_some_and(|line| line.starts_with(question)), "{flags:?}: {printed}");
    }
}

#[test]
fn bad_input_is_named() {
    for (logs, flags, error) in [
        (&["1", "1 \u{1b}[2J"][..], &[][..], "S2, index 2: “\\u001b” is not a term"),
        (&["1"; 10], &[], "there are too many logs"),
        (&FIGURE_8, &["--leader", "S4"], "S4 cannot win the next election"),
        (&FIGURE_8, &["--servers", "3"], "there are 5 logs, more than"),
        (&FIGURE_8, &["--down", "S6"], "there is no log for S6"),
        (&FIGURE_8, &["--fast-backup"], "--fast-backup needs --leader"),
        (&["Question 3:", "1 1"], &[], "row 1: “Question 3:” is not a log"),
        (&["exam 2.txt"], &[], "exam 2.txt: there is no such file"),
        (&["exams/final"], &[], "exams/final: there is no such file"),
        (&["S1: 1 x"], &[], "S1, index 2"),
    ] {
        let output = lab(logs, flags);
        assert_eq!(output.status.code(), Some(2));
        assert!(text(&output.stderr).starts_with(error), "{}", text(&output.stderr));
    }
}
