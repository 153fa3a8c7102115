//! `raftbank lab`.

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
        "S5 rejects 2 messages before it accepts one.",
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

#[test]
fn bad_input_is_named() {
    for (logs, flags, error) in [
        (&["1", "1 \u{1b}[2J"][..], &[][..], "S2, index 2: “\\u001b” is not a term"),
        (&["1"; 10], &[], "there are 10 logs"),
        (&FIGURE_8, &["--leader", "S4"], "S4 cannot win the next election"),
    ] {
        let output = lab(logs, flags);
        assert_eq!(output.status.code(), Some(2));
        assert!(text(&output.stderr).starts_with(error), "{}", text(&output.stderr));
    }
}
