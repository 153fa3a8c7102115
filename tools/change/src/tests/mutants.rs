//! Changes Figure 2 mechanically, one operator or line at a time. The search must accuse each
//! mutant, unless `mutants.txt` says why it does no harm.

use super::{search, search_briefly};
use crate::FIGURE_2;
use std::collections::BTreeMap;
use test_effort::on_all_cores;

/// Text and its replacement.
const MUTATIONS: [(&str, &str); 21] = [
    (" == ", " != "),
    (" != ", " == "),
    (" < ", " <= "),
    (" < ", " > "),
    (" <= ", " < "),
    (" > ", " >= "),
    (" > ", " < "),
    (" >= ", " > "),
    (" && ", " || "),
    (" !in ", " in "),
    (" + ", " - "),
    (" - ", " + "),
    (" += ", " -= "),
    (" / ", " * "),
    ("true", "false"),
    ("false", "true"),
    ("min(", "max("),
    ("max(", "min("),
    ("0", "1"),
    ("1", "0"),
    ("1", "2"),
];

/// Returns the name and the script of each mutant.
fn mutants() -> Vec<(String, String)> {
    let lines: Vec<_> = FIGURE_2.lines().collect();
    let mut mutants = Vec::new();
    for (position, line) in lines.iter().enumerate() {
        let code = line.split("//").next().unwrap().trim_end();
        let mut add = |what: String, mutated: &str| {
            let script = [&lines[..position], &[mutated], &lines[position + 1..]].concat();
            mutants.push((format!("{}: {what}", position + 1), script.join("\n")));
        };
        for (old, new) in MUTATIONS {
            for (nth, (at, _)) in code.match_indices(old).enumerate() {
                let which = if nth == 0 { String::new() } else { format!(" ({})", nth + 1) };
                let mutated = [&code[..at], new, &code[at + old.len()..]].concat();
                add(format!("{}{which} to {}", old.trim(), new.trim()), &mutated);
            }
        }
        let is_whole = code.matches(['{', '(']).count() == code.matches(['}', ')']).count();
        if is_whole && code.starts_with(' ') && code.ends_with([';', '}']) {
            add("deleted".to_owned(), "");
        }
    }
    mutants
}

/// The search must find each harmful one of over 140 edits, so a sample would not do. It replays a
/// run with a fresh interpreter before it reports it.
#[test]
#[ignore = "slow; `cargo xtask test --all` runs it"]
fn every_mutant_is_accused_or_listed() {
    let rows = include_str!("mutants.txt")
        .lines()
        .filter(|line| !line.is_empty() && !line.starts_with('#'));
    let mut listed: BTreeMap<_, _> = rows.map(|row| row.split_once(" | ").unwrap()).collect();
    let mutants = mutants();
    let cases = mutants.iter().map(|(name, script)| (name, script, listed.remove(name.as_str())));
    let complaints = on_all_cores(cases, |(name, script, reason)| {
        let result = if reason.is_some() { search_briefly(script) } else { search(script) };
        let is_mistake = reason.is_some_and(|reason| reason.starts_with("Mistake:"));
        match (result.map(|report| report.failure), reason) {
            (Ok(Some(_)), None) => None,
            (Ok(None), Some(_)) if !is_mistake => None,
            (Err(_), _) if is_mistake => None,
            (result, _) => {
                let evidence = result.map(|found| found.map(|failure| failure.evidence));
                Some(format!("{name}: {evidence:?}"))
            }
        }
    });
    let wrong: Vec<String> = complaints.into_iter().flatten().collect();
    assert!(mutants.len() > 140, "only {} mutants", mutants.len());
    assert!(wrong.is_empty() && listed.is_empty(), "{wrong:#?}, and no such mutants: {listed:?}");
}
