//! Runs swarm seeds until one fails: `driver plain|signed FIRST END`. This file is not a module of
//! xtask. It is compiled inside the copy of the engine.

use raftbank_engine::base::{Rule, Rules};
use raftbank_engine::sim::swarm::{Options, run_with};

fn main() {
    let arguments: Vec<String> = std::env::args().collect();
    let [first, end] = [2, 3].map(|place| arguments[place].parse::<u64>().expect("a seed"));
    let rules = match arguments[1].as_str() {
        "signed" => Rules::ALL_ON.with(Rule::Signatures),
        _ => Rules::ALL_ON,
    };
    for seed in first..end {
        println!("{seed}");
        if let Err(failure) = run_with(seed, &Options { rules, digest: false, sought: None }) {
            println!("{}", failure.wrong);
            return;
        }
    }
}
