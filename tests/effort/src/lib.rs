//! The size of a slow test, such as its number of seeds, and the cores on which it runs.
//!
//! Tests are small unless `RAFTBANK_EFFORT` is `full`. `cargo xtask test --all` sets that for the tests
//! that enumerate their cases, whose names end in `_exhaustively`, and `--release` for the random ones.

use std::panic::resume_unwind;
use std::sync::Mutex;
use std::{env, thread};

/// Returns `full` if `RAFTBANK_EFFORT` asks for it, and otherwise `small`.
///
/// # Panics
///
/// If the variable has another value, so that a misspelling cannot pass for a full run.
pub fn effort<T>(small: T, full: T) -> T {
    match env::var_os("RAFTBANK_EFFORT") {
        None => small,
        Some(value) if value == "small" => small,
        Some(value) if value == "full" => full,
        Some(value) => panic!("RAFTBANK_EFFORT must be `small` or `full`, and is {value:?}"),
    }
}

/// Maps cases, such as seeds, on every core. The results have the order of the cases.
pub fn on_all_cores<T: Send, R: Send>(
    cases: impl IntoIterator<Item = T>,
    work: impl Fn(T) -> R + Sync,
) -> Vec<R> {
    let queue = Mutex::new(Vec::from_iter(cases).into_iter().enumerate());
    let next = || queue.lock().expect("taking a case does not panic").next();
    let take_turns = || -> Vec<(usize, R)> {
        std::iter::from_fn(next).map(|(position, case)| (position, work(case))).collect()
    };
    let cores = thread::available_parallelism().map_or(1, usize::from);
    let mut results: Vec<_> = thread::scope(|scope| {
        let workers: Vec<_> = (0..cores).map(|_| scope.spawn(take_turns)).collect();
        let joined = workers.into_iter().map(|worker| worker.join());
        joined.flat_map(|results| results.unwrap_or_else(|panic| resume_unwind(panic))).collect()
    });
    results.sort_by_key(|(position, _)| *position);
    results.into_iter().map(|(_, result)| result).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_full_size_is_chosen_by_its_variable() {
        let is_full = env::var("RAFTBANK_EFFORT").is_ok_and(|effort| effort == "full");
        assert_eq!(effort(false, true), is_full);
    }

    #[test]
    fn each_case_gives_its_result_in_its_place() {
        assert_eq!(on_all_cores(0..1000, |case| case + 1), Vec::from_iter(1..=1000));
    }

    #[test]
    #[should_panic(expected = "seed 7 fails")]
    fn a_failure_on_any_core_fails_the_test() {
        on_all_cores(0..10, |seed| assert_ne!(seed, 7, "seed 7 fails"));
    }
}
