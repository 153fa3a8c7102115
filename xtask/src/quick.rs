//! The steps of `cargo xtask test --quick`, which needs only Rust and skips the slowest tests.

use crate::ahead;
use crate::build_env::BuildEnv;
use crate::child::run_counting;
use crate::error::Result;
use crate::steps::{CLIPPY, FMT, Step};
use crate::test_counts::TestCounts;

pub const QUICK_STEPS: &[Step] = &[
    FMT,
    CLIPPY,
    Step { name: "native", about: "the fast native tests", needs: &[], run: fast_tests },
];

/// Tests that take more than about four seconds. A name also skips longer names that contain it.
const SLOW_TESTS: &[&str] = &[
    "a_payment_after_the_leaders_crash_takes_at_most_eighteen_seconds",
    "a_payment_takes_three_to_eight_seconds_and_its_mining_is_seen",
    "a_payment_that_was_shown_as_saved_is_always_in_its_bank",
    "a_run_with_contradictory_timestamps_cannot_be_exported",
    "all_parts_agree_at_random_moments",
    "all_small_logs_get_the_right_verdict",
    "an_answer_about_a_part_holds_in_every_cluster_that_contains_it",
    "checks_and_replies_are_those_of_the_engine",
    "counted_attacks_are_within_three_standard_errors_of_the_formula",
    "every_answer_is_true",
    "every_mutant_is_accused_or_listed",
    "every_run_replays_exactly",
    "every_stated_fact_is_true",
    "no_forgery_makes_a_server_panic",
    "no_other_suggestion_is_accused",
    "no_process_survives",
    "no_server_panics_without_a_rule",
    "no_shorter_solution_is_found",
    "questions_are_answered_with_any_rule_off",
    "random_runs_survive_files_and_links",
    "safe_always_and_live_when_healed",
    "safe_among_harmless_forgeries",
    "statements_are_true_and_offered_actions_are_accepted",
    "the_block_interval_holds_and_sets_the_share_of_stale_blocks",
    "the_cause_is_named_all_the_time_while_a_payment_is_stuck",
    "the_log_reader_and_the_engine_agree_on_violations",
    "the_safe_index_is_the_one_that_a_search_of_all_futures_finds",
    "unchanged_raft_passes_ten_million_steps",
    "what_is_too_large_or_ambiguous_is_refused_with_its_cause",
];

fn fast_tests(build_env: &BuildEnv, test_counts: &mut TestCounts) -> Result<()> {
    let mut command = ahead::native_tests(build_env.cargo());
    // Not the doctests, which are compiled again in every run.
    command.args(["--tests", "--"]).args(SLOW_TESTS.iter().flat_map(|name| ["--skip", name]));
    run_counting(&mut command, test_counts)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::fs;
    use std::path::Path;

    fn sources(folder: &Path) -> String {
        let paths = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
        let texts = paths.map(|path| match path.extension() {
            _ if path.is_dir() => sources(&path),
            Some(extension) if extension == "rs" => fs::read_to_string(path).unwrap(),
            _ => String::new(),
        });
        texts.collect()
    }

    #[test]
    fn every_skipped_test_exists() {
        let root = BuildEnv::open().root;
        let sources = ["src", "crates", "tests"].map(|name| sources(&root.join(name))).concat();
        for name in SLOW_TESTS {
            assert!(sources.contains(&format!("fn {name}(")), "{name}");
        }
    }
}
