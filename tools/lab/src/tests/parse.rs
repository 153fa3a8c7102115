//! Tests of the accepted log formats and of the parse errors.

use crate::{Logs, Occurrence, Safety};
use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed};

#[test]
fn logs_are_parsed_as_people_write_them() {
    for text in [
        "1 2 4\n1 2\n-",
        "\u{feff}1,2,4\r\n1, 2\r\n\r\n[]\r\n",
        "S1: 1 2 4\nS2: 1 2\nS3:",
        "S0 t1 t2 t4; S1 T1 T2; S2 empty",
        "log index\t1\t2\t3\n(a)\t1\t2\t4\n(b)\t1\t2\t\n(c)\t\t\t",
        "| index | 1 | 2 | 3 |\n|---|---|---|---|\n| S1 | 1 | 2 | 4 |\n| S2 | 1 | 2 | – |\n| S3 | | | |",
        "    1 2 3  <- entry\nS1: 1 2 4\nS2: 1 2\nS3:",
        "S1;1;2;4\nS2;1;2;\nS3;;;",
        "[[1,2,4],[1,2],[]]",
        "[\n  [1, 2, 4],\n  [1, 2],\n  []\n]",
        "Server 1 = [1, 2, 4]\nServer 2 = [1, 2]\nServer 3 = []",
        "1: 1\u{a0}2\u{a0}4\n2: 1 2\n3: ",
    ] {
        assert_eq!(
            Logs::parse(text).map(|logs| logs.to_code()).as_deref(),
            Ok("1.2.4-1.2-0"),
            "{text}"
        );
    }
}

#[test]
fn errors_name_the_cell_and_the_cause() {
    let long = "1 ".repeat(31);
    for (text, error) in [
        ("1 1; 1 x", "S2, index 2: “x” is not a term"),
        ("1 - 2", "S1, index 2: a log has no gaps"),
        ("0 1", "S1, index 1: terms begin at 1"),
        ("1 -2", "S1, index 2: “-2” is not a term"),
        ("1 1.2", "S1, index 2: “1.2” is not a term"),
        ("11123", "S1, index 1: the highest term here is 999"),
        ("99999999999999999999999", "S1, index 1: the highest term"),
        (&long, "S1, index 31: a log has at most 30 entries"),
        ("1;1;1;1;1;1;1;1;1;1", "there are too many logs"),
        ("    10 11\nS1: 3\nS2: 3 4", "the heading begins at index 10"),
        ("S1\t1\t\t2", "S1, index 2: a log has no gaps"),
        (" \n", "there is no log"),
    ] {
        let found = Logs::parse(text).unwrap_err().to_string();
        assert!(found.starts_with(error), "{text}: {found}");
    }
}

proptest! {
    #![proptest_config(Config { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..Config::default() })]

    #[test]
    fn any_text_is_answered_or_refused(text in "[0-9 tS:;,\\[\\]\\n|é().=-]{0,40}|[1-4 ;]{0,40}") {
        let _ = Logs::from_code(&text);
        if let Ok(logs) = Logs::parse(&text) {
            prop_assert_eq!(Logs::from_code(&logs.to_code()), Ok(logs.clone()));
            let is_possible = Occurrence::of(&logs).history().is_some();
            prop_assert!(!is_possible || Safety::of(&logs).is_ok());
        }
    }
}
