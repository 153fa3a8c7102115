//! Searches until a run fails: `driver plain|signed seeds|steps BUDGET`. It prints each seed of the
//! swarm, or the steps of a deep search so far, before each run, and at last the failure.
//!
//! Each seed runs with the extensions and without them. A deep search that finds nothing with them
//! starts again without.
//!
//! This file is not a module of xtask. It is compiled inside the copy of the engine.

use raftbank_bank::base::{Rule, Rules};
use raftbank_sim::sim::swarm::deep::DeepSearch;
use raftbank_sim::sim::swarm::{Failure, Options, run_with};

fn main() {
    let arguments: Vec<String> = std::env::args().collect();
    let budget = arguments[3].parse().expect("a number");
    let rules = match arguments[1].as_str() {
        "signed" => Rules::ALL_ON.with(Rule::Signatures),
        _ => Rules::ALL_ON,
    };
    let search = if arguments[2] == "steps" { deep_search } else { swarm };
    if let Some(failure) = search([rules, rules.without_extensions()], budget) {
        println!("{}", failure.wrong);
    }
}

fn swarm(rule_sets: [Rules; 2], seeds: u64) -> Option<Failure> {
    (0..seeds).find_map(|seed| {
        println!("{seed}");
        let fails = |rules| run_with(seed, &Options { rules, digest: false, sought: None }).err();
        rule_sets.into_iter().find_map(fails)
    })
}

fn deep_search(rule_sets: [Rules; 2], steps: u64) -> Option<Failure> {
    rule_sets.into_iter().find_map(|rules| {
        let mut search = DeepSearch::new(0, rules);
        while search.work().steps < steps {
            println!("{}", search.work().steps);
            if let Some(finding) = search.run_once() {
                return Some(finding.failure);
            }
        }
        None
    })
}
