//! Tests of whole swarm runs. A test that pins a seed asserts what happens in it, since the run of
//! a seed changes with the engine and the plans.

use super::*;
use crate::sim::Stamped;
use raftbank_bank::base::Revision;
use test_effort::effort;

const PLAIN: Options = Options { rules: Rules::ALL_ON, digest: false, sought: None };
const SIGNED: Options = Options { rules: Rules::ALL_ON.with(Rule::Signatures), ..PLAIN };

/// An exported run replays to the same events, whatever happened in it.
#[test]
fn every_run_replays_exactly() {
    let is_pause = |stamped: &Stamped| matches!(stamped.action, Action::Pause { .. });
    let mut has_pause = false;
    for seed in 0..effort(10, 100) {
        let (live, _) = draw(seed);
        has_pause |= live.world().actions().iter().any(is_pause);
        let live = &live;
        let run = Run::from_json(&live.to_run().to_json()).expect("the run parses");
        let mut replay = run.replay().expect("the replay starts");
        while !replay.advance(1000).unwrap_or_else(|error| panic!("seed {seed}: {error}")) {}
        let again = replay.into_simulation();
        assert_eq!(again.trace().last_id(), live.trace().last_id(), "seed {seed}");
        assert_eq!(again.world().now(), live.world().now(), "seed {seed}");
        let events =
            |run: &Simulation| run.trace().iter().map(ToString::to_string).collect::<Vec<_>>();
        assert!(events(&again) == events(live), "seed {seed}");
    }
    assert!(
        has_pause,
        "a replay looks at a paused server's schedule at other moments than the run"
    );
}

/// Returns the first of these seeds whose failure on revision 4 has this text, and checks that the
/// current revision passes it.
fn first_failure_of_revision_4(seeds: impl Iterator<Item = u64>, text: &str) -> Failure {
    let mut options = PLAIN;
    options.rules.revision = Revision(4);
    let mut failures = seeds.filter_map(|seed| run_with(seed, &options).err());
    let failure = failures.find(|failure| failure.wrong.why.contains(text)).expect(text);
    let today = run_with(failure.seed, &PLAIN).err().map(|failure| failure.wrong);
    assert_eq!(today, None, "seed {}", failure.seed);
    failure
}

#[test]
fn the_swarm_finds_the_early_commit_of_revision_4() {
    let seeds = (0..2_000).filter(|seed| signs_by_default(*seed));
    let failure = first_failure_of_revision_4(seeds, "a balance check at");
    let options = Options { rules: failure.run.config.rules, ..PLAIN };
    let (_, reached) = run_with_situations(failure.seed, &options);
    assert!(reached.contains(&Situation::CertificateAheadOfLeader), "{reached:?}");
}

#[test]
fn the_swarm_finds_the_reused_number_of_revision_4() {
    let failure = first_failure_of_revision_4(0..2_000, "got the outcome of");
    assert_eq!(failure.wrong.kind, FailureKind::Broken(Property::DurableReplies));
}

#[test]
fn the_swarm_finds_the_flood_of_revision_7() {
    let seed = 72_042_191;
    let mut options = PLAIN;
    options.rules.revision = Revision(7);
    let failure = run_with(seed, &options).expect_err("a liar floods the network");
    assert!(failure.wrong.why.starts_with("a flood of messages"), "{}", failure.wrong);
    assert_eq!(run_with(seed, &PLAIN).err().map(|failure| failure.wrong), None);
}

#[test]
fn the_swarm_finds_the_faults_of_revision_8_with_the_first_banks_rules() {
    let today = Options { rules: Rules::ALL_ON.without_extensions(), ..PLAIN };
    let mut options = today;
    options.rules.revision = Revision(8);
    for (seed, fault) in [
        (7_000_136, "Promptness"),
        (7_000_188, "committed a different block"),
        // The repair misses a forgery.
        (7_000_557, "not reached within"),
    ] {
        let failure = run_with(seed, &options).expect_err(fault);
        assert!(failure.wrong.to_string().contains(fault), "{}", failure.wrong);
        assert_eq!(run_with(seed, &today).err().map(|failure| failure.wrong), None, "{fault}");
    }
}

#[test]
fn a_leader_is_not_blamed_for_a_block_that_a_liar_made() {
    let options = Options { rules: SIGNED.rules.without_extensions(), ..PLAIN };
    let mut swarm = Swarm::for_seed(460, &options);
    assert_eq!(swarm.run(&options).err().map(|failure| failure.wrong), None);
    let mut events = swarm.driver.simulation.trace().iter();
    assert!(events.any(|event| event.to_string().contains("S2 refused block 43 from S1")));
}

#[test]
fn lies_before_a_reload_excuse_conflicts_after_it() {
    let mut swarm = Swarm::for_seed(42, &SIGNED);
    assert_eq!(swarm.run(&SIGNED).err().map(|failure| failure.wrong), None);
    assert!(swarm.before.is_some_and(|before| before.has_heard_lie()));
    let after = swarm.driver.simulation.checkers();
    assert!(after.unexcused().next().is_some(), "these checkers alone would blame the engine");
}

/// The leader keeps hardly any blocks, and its snapshot holds the votes of many terms. Sent in
/// small chunks, one at a time, such a snapshot would miss the limits of the liveness phase.
#[test]
fn a_large_signed_snapshot_reaches_a_follower_in_time() {
    let (outcome, reached) = run_with_situations(3394, &SIGNED);
    assert_eq!(outcome.err().map(|failure| failure.wrong), None);
    assert!(reached.contains(&Situation::SignedSnapshotInChunks), "{reached:?}");
}
