//! Code that Rhai accepts, but that doesn't do what its author meant, gets no verdict.

use super::{explain_cases, with_lines};
use crate::Property;
use crate::tests::failure;
use expect_test::expect_file;

#[test]
fn each_slip_is_a_mistake_on_its_line() {
    expect_file!["slips.txt"].assert_eq(&explain_cases(include_str!("slips.txt")));
}

#[test]
fn no_two_kinds_can_be_compared() {
    let kinds =
        ["this.log[0]", "[1]", "#{ a: 1 }", "this.log", "true", "\"text\"", "1", "this", "None"];
    let forms = [
        "a == b",
        "a != b",
        "a in [b]",
        "a < b",
        "a <= b",
        "a > b",
        "a >= b",
        "min(a, b)",
        "max(a, b)",
        "{ let both = [a, b]; both.sort(); both }",
    ];
    for form in forms {
        for (left, right) in kinds.iter().flat_map(|left| kinds.map(|right| (*left, right))) {
            let line = format!("let a = {left}; let b = {right}; let result = {form};");
            let result = super::time_out(&with_lines(&[(42, &line)]));
            let is_equality = forms[..3].contains(&form);
            if is_equality && (left == right || left == "None" || right == "None") {
                assert!(result.is_ok(), "{line}: {result:?}");
            } else if left != right {
                let mistake = result.expect_err(&line);
                let names_cause = ["This line compares", "“min”", "“max”"]
                    .iter()
                    .any(|cause| mistake.problem.starts_with(cause));
                assert!(names_cause, "{line}: {mistake}");
                assert_eq!(mistake.line, Some(42), "{line}");
            }
        }
    }
}

/// Each has a line that could be a slip, and a change that is harmful however that line is read.
#[test]
fn a_doubtful_line_hides_no_failure() {
    let forgets_vote = (15, r#"fn persistent() { return ["currentTerm", "log"]; }"#);
    for doubtful in [
        (
            71,
            "let all = this.votes; all.sort(); if this.is_majority(all.len()) { this.become_leader(); }",
        ),
        (92, r#"term: this.currentTerm, leaderId: this.id, sentBy: "leaders","#),
        (43, "let currentTerm = this.currentTerm; this.currentTerm = currentTerm + 1;"),
        (37, "fn is_majority(count) { count > (this.peers.len() + 1) / 2 // count\n}"),
    ] {
        let script = with_lines(&[forgets_vote, doubtful]);
        assert_eq!(failure(&script).property, Property::ElectionSafety, "{doubtful:?}");
    }
}
