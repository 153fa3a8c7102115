//! Tests that a file is played on today's engine, and a link on the one that it names.

use super::files::released;
use super::{raftbank, text};
use raftbank::sim::run::link;

/// A lesson whose expectations hold only on the oldest engine.
const FIGURE_7: &str = "tests/released/bef1916/figure_7.txt";

#[test]
fn a_file_that_passes_only_on_an_older_engine_fails_with_advice() {
    let output = raftbank(&["run", FIGURE_7]);
    let error = text(&output.stderr);
    assert!(error.contains("line 34") && error.contains("add revision=0"), "{error}");
    assert_eq!(output.status.code(), Some(1));
}

#[test]
fn a_link_is_played_on_the_revision_that_it_names() {
    let old_link = format!("#run={}", link::write_text(&released("bef1916/figure_7.txt")));
    for (pair, code) in [("", 0), ("&revision=0", 0), ("&revision=8", 1), ("&revision=x", 1)] {
        let output = raftbank(&["run", &format!("{old_link}{pair}")]);
        assert_eq!(output.status.code(), Some(code), "{pair}: {}", text(&output.stderr));
    }
}
