//! Tests that a script survives the trip through a link, and that a damaged link says why it fails.

use crate::{FIGURE_2, LinkError, SUGGESTIONS, link_code, script_of_link};
use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

fn code_of(json: &str) -> String {
    format!("1.{}", BASE64_URL_SAFE_NO_PAD.encode(json))
}

/// Links that teachers have handed out name these lines by number.
#[test]
fn figure_2_keeps_its_lines() {
    let checksum =
        FIGURE_2.bytes().fold(0u32, |sum, byte| sum.wrapping_mul(31).wrapping_add(byte.into()));
    assert_eq!(checksum, 247_617_711, "another Figure 2 needs another prefix in links");
    let script = script_of_link(&code_of(r#"[[42,1,["    this.currentTerm += 2;"]]]"#)).unwrap();
    assert_eq!(script, FIGURE_2.replace("this.currentTerm += 1;", "this.currentTerm += 2;"));
}

#[test]
fn a_suggestions_link_is_its_name() {
    for suggestion in SUGGESTIONS {
        assert_eq!(link_code(&suggestion.script()), suggestion.name);
    }
}

#[test]
fn a_bad_link_names_its_cause() {
    for (code, error) in [
        ("forget-votes".to_owned(), LinkError::UnknownName),
        ("2.W10".to_owned(), LinkError::UnknownFormat),
        ("1.".to_owned(), LinkError::Damaged),
        ("1.a b".to_owned(), LinkError::Damaged),
        (code_of("[[900,0,[]]]"), LinkError::Damaged),
        (code_of("[[5,18446744073709551615,[]]]"), LinkError::Damaged),
        (code_of("[[9,1,[]],[3,1,[]]]"), LinkError::Damaged),
        (format!("1.{}", "A".repeat(1 << 20)), LinkError::TooLong),
    ] {
        assert_eq!(script_of_link(&code), Err(error), "{code:.40}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..Default::default() })]

    #[test]
    fn a_link_gives_its_script_and_a_cut_one_gives_none(
        changes in prop::collection::vec((0usize..200, 0usize..150, "(\\}|    \\}|[a\n\r\"→]){0,5}"), 0..5),
        cut in 1usize..20,
    ) {
        let mut lines: Vec<&str> = FIGURE_2.split('\n').collect();
        for (start, removed, added) in &changes {
            let start = lines.len().min(*start);
            let removed = if *removed > 140 { *removed } else { removed % 3 };
            lines.splice(start..lines.len().min(start + removed), [added.as_str()]);
        }
        let script = lines.join("\n");
        let code = link_code(&script);
        prop_assert_eq!(script_of_link(&code), Ok(script));
        prop_assert!(script_of_link(&code[..code.len().saturating_sub(cut)]).is_err());
    }
}
