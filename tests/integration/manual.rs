//! Checks that the engine accepts the examples in `docs/scenarios.md`.

use raftbank::scenario::{Scenario, play_exactly};

const MANUAL: &str = include_str!("../../docs/scenarios.md");

/// The code spans in the first column of the table with this heading.
fn first_column(heading: &str) -> Vec<&'static str> {
    let (_, table) = MANUAL.split_once(&format!("\n| {heading} |")).unwrap();
    let rows = table.lines().skip(2).take_while(|line| line.starts_with('|'));
    rows.flat_map(|row| row.split('|').nth(1).unwrap().split('`').skip(1).step_by(2)).collect()
}

fn parse(text: &str) -> Scenario {
    Scenario::parse(text).unwrap_or_else(|error| panic!("{text}: {error}"))
}

#[test]
fn the_examples_play() {
    let examples: Vec<_> = MANUAL.split("```scenario").skip(1).collect();
    assert_eq!(examples.len(), 4);
    for example in examples {
        let text = example.split("```").next().unwrap().trim_start();
        assert_eq!(play_exactly(&parse(text)).err(), None, "{text}");
    }
}

#[test]
fn the_conditions_and_optional_settings_parse() {
    for (heading, prefix) in [("condition", "cluster\nexpect"), ("optional setting", "cluster")] {
        let entries = first_column(heading);
        assert!(entries.len() > 5);
        for entry in entries {
            parse(&format!("# A claim.\n{prefix} {entry}\n"));
        }
    }
}
