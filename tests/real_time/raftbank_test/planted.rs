//! Tests that `raftbank test` finds the bugs planted in `tests/data/tester/raft.mjs`.
//!
//! `cargo test --profile bench --test integration planted -- --ignored --nocapture` searches for
//! all of them.

use super::{FAILED, Folder};

/// The tester finds a bug that needs a crash at one exact moment, which a shorter search would
/// miss.
#[test]
#[ignore = "needs Node.js; `cargo xtask test --all` runs it"]
fn a_crash_between_two_lines_finds_an_early_acknowledgement() {
    let search = "--lockstep --faults crash -- node raft.mjs acknowledges-before-saving";
    let failure = Folder::with_raft().test(search, FAILED)["failure"].take();
    super::assert_contains(&failure["items"], "crash");
}

#[test]
#[ignore = "takes several minutes; `cargo xtask test --explore` runs it"]
fn most_planted_bugs_are_found_and_shrunk() {
    let folder = Folder::with_raft();
    let source = folder.read("raft.mjs");
    let bugs = source.split("bug(\"").skip(1).filter_map(|rest| rest.split('"').next());
    let mut short = 0;
    println!("| bug | seeds | property | items |\n|---|---|---|---|");
    for bug in bugs.collect::<std::collections::BTreeSet<_>>() {
        let output =
            folder.run(&format!("test --json --lockstep --seeds 0..500 -- node raft.mjs {bug}"));
        let result: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
        let Some(items) = result["failure"]["items"].as_array() else {
            println!("| {bug} | missed | | |");
            continue;
        };
        let seeds = &result["seeds"][1];
        let property = result["failure"]["property"].as_str().unwrap();
        println!("| {bug} | {seeds} | {property} | {} |", items.len());
        short += u32::from(items.len() <= 15);
    }
    assert!(short >= 13, "{short} were found and shrunk to 15 items");
}
