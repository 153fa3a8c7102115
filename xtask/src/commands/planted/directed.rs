//! Directed tests: the tests that catch the bugs that the swarm misses.
//!
//! `cargo xtask planted` puts bugs into a copy of the engine, and the swarm's random runs must find
//! them. Each bug that those do not reach names a test here, which must fail with the bug and pass
//! without it.

use super::{CONTROL, PlantedError, single_test};
use crate::build_env::BuildEnv;
use crate::test_counts::TestCounts;
use std::path::Path;

/// A test of a copied crate that must pass without a bug, and fail with it.
pub(super) struct DirectedTest {
    pub bug: &'static str,
    /// The arguments that make cargo select the test program.
    target: &'static [&'static str],
    /// The full path of the test in that program.
    pub name: &'static str,
}

const BANK: &[&str] = &["--package", "raftbank-bank", "--lib"];
const SCENARIO: &[&str] = &["--package", "raftbank-scenario", "--lib"];
const RAFT_CORE: &[&str] = &["--package", "raftbank-raft", "--test", "raft_core"];

pub(super) const DIRECTED_TESTS: &[DirectedTest] = &[
    DirectedTest {
        bug: "parent-hash-unchecked",
        target: BANK,
        name: "chain::verify::tests::a_block_must_link_to_its_parent",
    },
    DirectedTest {
        bug: "damaged-server-answers-reads",
        target: BANK,
        name: "server::recovery::tests::a_server_that_has_lost_blocks_relays_balance_checks",
    },
    DirectedTest {
        bug: "signed-reset-in-leaders-term",
        target: SCENARIO,
        name: "repair_tests::a_server_that_signed_in_a_term_that_no_other_disk_has_is_not_convicted",
    },
    DirectedTest {
        bug: "own-vote-counts-before-sync",
        target: RAFT_CORE,
        name: "golden::own_vote_counts_only_when_durable",
    },
    DirectedTest {
        bug: "change-before-first-commit",
        target: RAFT_CORE,
        name: "known_bugs::members_change_only_after_an_entry_of_the_own_term_is_committed",
    },
    DirectedTest {
        bug: "commit-counts-learners",
        target: BANK,
        name: "sign::tests::a_commit_covers_what_a_majority_has_on_the_chain",
    },
    DirectedTest {
        bug: "snapshot-offset-never-goes-back",
        target: RAFT_CORE,
        name: "golden::snapshot_restarts_after_the_follower_crashes",
    },
];

impl DirectedTest {
    /// Runs the test in the planted copy, first without its bug and then with it.
    pub(super) fn verify(&self, build_env: &BuildEnv, copy: &Path) -> Result<(), PlantedError> {
        let Self { bug, name: test, .. } = *self;
        if self.run(build_env, copy, CONTROL)? != (TestCounts { passed: 1, failed: 0 }) {
            return Err(PlantedError::BrokenTest { test });
        }
        if self.run(build_env, copy, bug)? != (TestCounts { passed: 0, failed: 1 }) {
            return Err(PlantedError::NotCaught { bug, test });
        }
        Ok(())
    }

    /// Counts results, because an exit code would mistake a failed build for a caught bug, and a
    /// renamed test for one that passed.
    fn run(
        &self,
        build_env: &BuildEnv,
        copy: &Path,
        bug: &str,
    ) -> Result<TestCounts, PlantedError> {
        let mut command = single_test::command(build_env, copy, self.target, self.name, bug);
        let summary = single_test::output(&mut command)?.lines().find_map(TestCounts::of_line);
        Ok(summary.unwrap_or_default())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::commands::planted::all_bugs;

    #[test]
    fn every_directed_test_names_a_planted_bug() {
        for test in DIRECTED_TESTS {
            assert!(all_bugs().any(|bug| bug.name == test.bug), "{}", test.bug);
        }
    }
}
