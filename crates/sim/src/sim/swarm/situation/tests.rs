//! Tests that the situations are recognized, and that the swarm reaches them.

use super::super::{Options, Swarm, SwarmRun, run_with_situations};
use super::Situation::{self, *};
use raftbank_bank::base::{Map, Rules};

/// Returns the situations that these lines reach, in a bank of three servers and a spare that S1
/// leads.
fn reached_by(lines: &[&str]) -> Vec<Situation> {
    let mut driver = SwarmRun::small(4, 1);
    driver.observe_situations();
    driver.play(&[&["nudge S1", "1000"], lines, &["2000"]].concat());
    driver.situations().into_iter().collect()
}

#[test]
fn a_short_run_reaches_exactly_its_situations() {
    const PAY: &str = "Alice: transfer Bob 1 via S1";
    let cases: [(&[&str], &[Situation]); 6] = [
        (&[PAY, "Bob: balance via S2", "500", "crash S2", "restart S2", "snapshot S1"], &[]),
        (&["members S1-S2-S3 learners S4", "500", "Bob: balance via S4"], &[ReadAtLearner]),
        (&["crash S4", "members S1-S2-S3-S4"], &[JointCommitWithLaggingVoter]),
        (&["members S2-S3"], &[LeaderRemovesItself]),
        (&["crash S2", "transfer leadership S2", "Bob: balance via S1"], &[ReadDuringHandover]),
        (
            &["members S1-S2-S3 learners S4", "crash S4", "500", "snapshot S1", "restart S4"],
            &[SnapshotChangesMembership],
        ),
    ];
    for (lines, expected) in cases {
        assert_eq!(reached_by(lines), expected, "{lines:?}");
    }
}

#[test]
#[ignore = "slow; `cargo xtask test --all` runs it"]
fn each_situation_occurs_in_one_seed_in_500() {
    const SEEDS: u64 = 1_500;
    let options = Options { rules: Rules::ALL_ON, digest: false, sought: None };
    let mut counts: Map<Situation, u64> = Situation::ALL.iter().map(|all| (*all, 0)).collect();
    for seed in 0..SEEDS {
        let (outcome, reached) = run_with_situations(seed, &options);
        assert_eq!(outcome.err().map(|failure| failure.wrong), None, "seed {seed}");
        if reached.contains(&CertificateAheadOfLeader) {
            let has_liars = Swarm::for_seed(seed, &options).liars.has_any();
            assert!(has_liars, "seed {seed}: only a forged certificate can be ahead");
        }
        reached.into_iter().for_each(|situation| *counts.entry(situation).or_default() += 1);
        if counts.values().all(|count| *count >= SEEDS / 500) {
            return;
        }
    }
    counts.retain(|_, count| *count < SEEDS / 500);
    panic!("too few of {SEEDS} seeds reach these: {counts:?}");
}
