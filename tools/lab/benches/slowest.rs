//! Benchmark of the Log lab's slowest answers, compared with the duration of one frame.
//!
//! `cargo bench -p raftbank-lab` answers all questions about 20,000 sets of nine logs of up to 30
//! entries. The logs are branches of a random tree, so they satisfy Log Matching, but many of them
//! cannot occur.

#![expect(clippy::disallowed_types, reason = "a benchmark reads the clock")]

use raftbank_lab::{Logs, MAX_ENTRIES, MAX_LOGS, Occurrence, Safety};
use raftbank_raft::base::random::stream;
use rand::RngExt;
use std::hint::black_box;
use std::time::{Duration, Instant};

const SETS: usize = 20_000;
const FRAME: Duration = Duration::from_micros(16_667);

fn main() {
    let mut rng = stream(1, "bench");
    let mut times = Vec::new();
    let mut unknown = 0;
    for set in 0..SETS {
        let mut tree = vec![Vec::new()];
        let mut term = 0;
        for _ in 0..3 + set % 28 {
            term += rng.random_range(1..=1 + set % 3);
            let parent: &Vec<String> = &tree[tree.len() - rng.random_range(1..=tree.len().min(4))];
            let mut log = parent[..parent.len().saturating_sub(rng.random_range(0..2))].to_vec();
            log.resize((log.len() + rng.random_range(1..=4)).min(MAX_ENTRIES), term.to_string());
            tree.push(log);
        }
        let logs: Vec<_> =
            (0..MAX_LOGS).map(|_| tree[rng.random_range(0..tree.len())].clone()).collect();
        let logs = Logs::from_words(&logs).expect("the terms are numbers");

        let start = Instant::now();
        let safety = Safety::of(&logs).expect("branches of a tree are consistent");
        for [entry, _] in logs.stretches() {
            black_box(safety.overwrite(entry));
        }
        unknown += usize::from(Occurrence::of(&logs) == Occurrence::Unknown);
        times.push(start.elapsed());
    }
    times.sort();
    let [median, most, slowest] =
        [SETS / 2, SETS * 99 / 100, SETS - 1].map(|position| times[position]);
    println!(
        "median {median:.1?}, 99th percentile {most:.1?}, slowest {slowest:.1?}; a frame is {FRAME:.1?}"
    );
    println!("cannot tell whether they occur: {unknown} of {SETS}");
}
