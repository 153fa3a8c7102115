//! Tests that a teacher's lesson counts once, however it is reworded.

use super::*;
use std::assert_matches;

const LESSON: &str = "title \"Week 3\"\ncluster servers=3 leader=S1\ncrash S2\nstep \"S2 has crashd.\"\n\
    predict \"Who leads?\"\nanswer \"S1\" if S1 leads\nanswer \"Nobody\" if no leader\nrun 10ms\n";

/// Ada is wrong in the original and then right in the edited lesson. Bob takes only that.
fn class_after_edit(old: &str, new: &str) -> Class {
    let original = with_answer(of_text(LESSON), 1, 10);
    let edited = with_answer(of_text(&LESSON.replace(old, new)), 0, 20);
    graded(
        &[homework_link("Bob", vec![edited.clone()]), homework_link("Ada", vec![original, edited])]
            .join("\n"),
    )
}

#[test]
fn a_new_wording_gives_no_second_try_and_no_second_column() {
    for (old, new) in [
        ("crashd", "crashed"),
        ("Who leads", "Who"),
        ("Nobody", "None"),
        ("run", "because \"Why.\"\n# A comment.\nrun"),
    ] {
        let class = class_after_edit(old, new);
        assert_eq!(summaries(&class), ["1 of 1 right", "0 of 1 right"], "{new}");
        let csv = class.csv();
        let lines: Vec<&str> = csv.lines().collect();
        assert!(lines[0].matches('[').count() == 1 && lines[2].ends_with(",0"), "{csv}");
        assert_matches!(&class.questions()[..], [only] if only.students() == 2);
        assert!(class.remarks()[0].contains("count as one lesson"));
    }
}

#[test]
fn the_same_question_about_another_run_or_under_another_title_counts_again() {
    for (old, new) in [
        ("crash S2", "crash S3"),
        ("=3", "=3 seed=9"),
        ("=3", "=3 off=pre-vote"),
        ("10ms", "20ms"),
        ("Week 3", "Week 4"),
        ("if S1 leads", "if a leader"),
    ] {
        assert_eq!(summaries(&class_after_edit(old, new))[1], "1 of 2 right", "{new}");
    }
}
