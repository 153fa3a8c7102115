//! Checks that the manual's scenarios play, and that its tables and its example block are real.

use super::pages;
use raftbank::base::Index;
use raftbank::chain::Block;
use raftbank::scenario::{Scenario, play_exactly};

const MANUAL: &str = include_str!("../../../docs/scenarios.md");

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
    let pages = pages();
    let mut count = 0;
    for block in pages.iter().flat_map(|page| page.blocks()) {
        if block.language == "scenario"
            || block.text.lines().any(|line| line.starts_with("cluster "))
        {
            assert_eq!(play_exactly(&parse(block.text)).err(), None, "{}", block.text);
            count += 1;
        }
    }
    assert!(count >= 4, "only {count} scenarios were found");
}

#[test]
fn the_conditions_and_settings_parse() {
    for (heading, prefix) in [
        ("condition", "cluster\nexpect"),
        ("optional setting", "cluster"),
        ("setting, with its default", "cluster"),
    ] {
        let entries = first_column(heading);
        assert!(entries.len() > 5);
        for entry in entries {
            parse(&format!("{prefix} {entry}\n"));
        }
    }
}

#[test]
fn the_block_in_how_it_works_is_one_that_the_bank_mines() {
    let page = include_str!("../../../docs/how-it-works.md");
    let json = page.split("```json").nth(1).unwrap().split("```").next().unwrap();
    let text = "cluster servers=3 leader=S1\nAlice: transfer Bob 10\nrun until quiet\n";
    let (_, bank) = play_exactly(&parse(text)).unwrap();
    let mined = bank.checkers().committed().block(Index(2)).unwrap();
    assert_eq!(serde_json::from_str::<Block>(json).ok().as_ref(), Some(mined), "{}", mined.text());
}
