//! Tests of comments after statements, and of scenarios without a first comment.

use super::strip;
use crate::library::LIBRARY;
use crate::{Scenario, prepare_lesson_exactly, to_text};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use raftbank_input::Kind;

#[test]
fn a_hash_sign_within_a_statement_is_no_comment() {
    for line in [
        "expect Alice #1 committed",
        "why S1 block #7",
        "partition 1;2-3",
        "forbid edit",
        "cluster history=Alice,Bob,4#rent",
        r#"step "Bob's \" # is at https://example.org/#lesson=terms""#,
        "step “A “quoted” # sign”",
        "step ‘Bob’s # sign’",
        "change S1 block/2 ' # ' to '#'",
    ] {
        assert_eq!(strip(line), line);
        assert_eq!(strip(&format!("{line}  # Bob's \"reason\" | #2")), line);
    }
    for line in ["edit S1 #key removed", "edit S1 # 'value'", "step \"never # closed"] {
        assert_eq!(strip(line), line);
    }
}

#[test]
fn printing_keeps_comments_and_a_transcript_has_none() {
    let text = "cluster servers=1  # alone\ncheck #now\n---\nout # put\n";
    let scenario = Scenario::parse(text).unwrap();
    assert_eq!(scenario.claim, "");
    assert_eq!(scenario.print(&[scenario.blocks[0].expected.clone().unwrap()]), text);
}

#[test]
fn a_comment_changes_no_error() {
    for line in ["  crash S0", "run", "show nothing"] {
        let error = |comment| Scenario::parse(&format!("cluster\n{line}{comment}")).unwrap_err();
        assert_eq!(error(" # why"), error(""));
    }
}

#[test]
fn a_scenario_without_a_first_comment_has_a_title_and_a_sentence() {
    let question = "cluster\nstep \"A.\"\npredict \"B?\"\nanswer \"C\" if S1 up\n\
                    answer \"D\" if S1 down\nrun 1ms";
    for (text, title) in [
        ("cluster\nrun 1ms", "Untitled scenario"),
        ("#\ncluster\n# Later.\nrun 1ms", "Untitled scenario"),
        ("title \"A name\"\ncluster\nrun 1ms", "A name"),
        (question, "Untitled lesson"),
    ] {
        let scenario = Scenario::parse(text).unwrap();
        let lesson = prepare_lesson_exactly(&scenario).unwrap();
        assert!(scenario.namesake().is_none());
        assert_eq!((lesson.title(), lesson.conclusion()), (title, None));
        assert!(lesson.steps().all(|shown| !shown.step.sentence.is_empty()));
        assert!(to_text(&lesson.last_run().run, lesson.claim()).unwrap().starts_with("cluster "));
    }
}

/// Returns all that a text means, apart from its first comment.
fn meaning(text: &str) -> String {
    let scenario = Scenario::parse(text).unwrap_or_else(|error| panic!("{error}\n{text}"));
    let statements: Vec<_> = scenario.statements().collect();
    format!("{:?}", (Kind::of(text), statements))
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 24,
        rng_seed: RngSeed::Fixed(1),
        ..ProptestConfig::default()
    })]

    #[test]
    fn a_comment_after_any_statement_changes_nothing(
        comment in "[ \t]{1,2}#( |why)([ \"'“”’#|;=é\\\\-]| S2| #1| #lesson=terms){0,6}( intended)?",
    ) {
        for entry in LIBRARY {
            let blocks = Scenario::parse(entry.text()).unwrap().blocks;
            let lines = blocks.iter().flat_map(|block| &block.source).map(|line| strip(line));
            let lines: Vec<_> = lines.filter(|line| !line.is_empty()).chain([""]).collect();
            let commented = lines.join(&format!("{comment}\n"));
            prop_assert_eq!(meaning(&commented), meaning(&lines.join("\n")));
        }
    }
}
