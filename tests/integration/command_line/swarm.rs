//! Tests the text that `raftbank swarm` prints.

use super::files::{folder_with, result_in};
use super::{raftbank, text};

#[test]
fn a_failure_names_its_invariant_once() {
    let arguments = ["swarm", "--rule-off", "exactly-once", "--seeds", "206..207", "--shrink", "0"];
    let (code, printed) = result_in(&folder_with(&[]), &arguments);
    let first = printed.lines().next().unwrap();
    assert_eq!(first.matches("Exactly Once").count(), 1, "{printed}");
    assert_eq!(code, Some(1));
}

#[test]
fn prove_aligns_its_columns_and_counts_only_the_seeds_that_ran() {
    let arguments = ["swarm", "--prove", "--shrink", "0", "--jobs", "1", "--minutes", "0"];
    let printed = text(&raftbank(&arguments).stdout);
    let starts = |line: &str| -> Vec<usize> {
        (2..line.len())
            .filter(|at| line[..*at].ends_with("  ") && !line[*at..].starts_with(' '))
            .collect()
    };
    let heading = starts(printed.lines().next().unwrap());
    assert_eq!(heading.len(), 5, "{printed}");
    assert!(printed.lines().all(|line| heading.starts_with(&starts(line))), "{printed}");
    assert!(printed.contains("none of "), "{printed}");
    assert!(!printed.contains("none of 1000"), "{printed}");
}
