//! Tests that the links and scripts of Change Raft from release 0.4.0 on still open the same edited
//! Raft, and that the search finds the same kind of failure in it.

use super::command_line::{assert_has_fields, folder, run_in};
use super::{PROFILE_RELEASES, read, read_json};
use raftbank_change::{FIGURE_2, script_of_link};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

/// Each release, with the script that its `change.link` opens.
const LINKED_SCRIPTS: [(&str, &str); 4] = [
    ("46b5c647", "change.rhai"),
    ("3065275c", "change_earlier_1.rhai"),
    ("3a1f8f4d", "change_earlier_1.rhai"),
    ("21ce56d3", "change_earlier_1.rhai"),
];

/// Searches a script or a link in which a failure must be found, and returns the JSON report.
#[track_caller]
fn report(release: &str, source: &str) -> Value {
    serde_json::from_str(&run_in(&folder(release), &["change", "--json", source], 1)).unwrap()
}

/// Checks the verdict of a report. A later search may find a shorter run than the release did.
#[track_caller]
fn assert_loses_a_payment(report: &Value, property: &str, steps_max: usize) {
    let steps = report["failure"]["steps"].as_array().unwrap().len();
    assert!(steps <= steps_max, "the run has {steps} steps");
    assert_eq!(report["headline"], format!("This Raft loses a payment, in {steps} steps."));
    assert_eq!(report["failure"]["property"], property);
}

/// A link holds its edits by line number, so any other text would alter what released links open.
#[test]
fn figure_2_keeps_its_lines() {
    for release in PROFILE_RELEASES {
        assert_eq!(FIGURE_2, read(&format!("{release}/figure2.rhai")));
    }
}

#[test]
fn the_link_opens_exactly_its_script() {
    for (release, script) in LINKED_SCRIPTS {
        let link = read(&format!("{release}/change.link"));
        let code = link.trim().strip_prefix("#change=").unwrap();
        assert_eq!(script_of_link(code).unwrap(), read(&format!("{release}/{script}")));
    }
}

#[test]
fn the_script_and_its_link_get_a_report_with_the_released_fields() {
    // Releases that have the same link share one report.
    let mut reports = BTreeMap::new();
    for (release, script) in LINKED_SCRIPTS {
        let link = read(&format!("{release}/change.link")).trim().to_owned();
        let actual = reports.entry(link).or_insert_with_key(|link| {
            let actual = report(release, script);
            assert_loses_a_payment(&actual, "election_safety", 5);
            assert_eq!(report(release, link), actual);
            actual
        });

        // The run itself depends on the search, so its values are not compared.
        assert_has_fields(actual, &read_json(&format!("{release}/change.expected.json")), release);
    }
}

#[test]
fn the_stored_draft_violates_leader_completeness() {
    let mut searched = BTreeSet::new();
    for release in PROFILE_RELEASES {
        let storage = read_json(&format!("{release}/localStorage.json"));
        let draft = read(&format!("{release}/change_draft.rhai"));
        assert_eq!(storage["raftbank-change-draft"], draft);
        if searched.insert(draft) {
            assert_loses_a_payment(&report(release, "change_draft.rhai"), "leader_completeness", 6);
        }
    }
}

#[test]
fn the_stored_earlier_edits_open_exactly_their_scripts() {
    for release in ["3065275c", "3a1f8f4d", "21ce56d3"] {
        let storage = read_json(&format!("{release}/localStorage.json"));
        let codes = storage["raftbank-change-earlier"].as_str().unwrap().lines();
        let scripts: Vec<_> = codes.map(|code| script_of_link(code).unwrap()).collect();
        let expected =
            [1, 2].map(|number| read(&format!("{release}/change_earlier_{number}.rhai")));
        assert_eq!(scripts, expected, "{release}");
    }
}

#[test]
#[ignore = "slow; `cargo xtask test --all` runs it"]
fn a_harmless_edit_has_no_failure() {
    let output = run_in(&folder("3065275c"), &["change", "change_earlier_2.rhai"], 0);
    assert!(output.contains("No failure found"), "{output}");
}
