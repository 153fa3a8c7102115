//! Property tests: hundreds of random steps at a time, with the invariants checked after each.

use crate::forgeries::{forged_step, hostile_step, without_plausible_lies};
use crate::run::{
    Run, Step, cluster_spec, cluster_spec_with_a_rule_off, cluster_spec_with_signatures,
    honest_step,
};
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use raftbank_raft::base::Term;
use test_effort::effort;

fn settings() -> ProptestConfig {
    // Turn a failure into a named test here instead of keeping a file of seeds.
    ProptestConfig {
        cases: effort(32, 256),
        failure_persistence: None,
        ..ProptestConfig::default()
    }
}

/// Runs in which little happens would pass the checker too. This counts the interesting events in a
/// fixed sample of runs.
#[test]
fn random_runs_cover_the_interesting_events() {
    let mut runner = TestRunner::deterministic();
    let strategy = (cluster_spec(), prop::collection::vec(honest_step(), 400));
    let mut trace = Vec::new();
    for seed in 0..effort(25, 100) {
        let (spec, steps) = strategy.new_tree(&mut runner).expect("no filters").current();
        let mut run = Run::new(&spec, seed);
        steps.into_iter().for_each(|step| run.take(step));
        trace.append(&mut run.cluster.trace);
    }
    let minimum_counts: [(&[&str], usize); 16] = [
        (&["is leader"], 100),
        (&["applies"], 1000),
        (&["truncation"], 5),
        (&["append"], 800),
        (&["lacks"], 60),
        (&["refuses the pre-vote"], 100),
        (&["answers read"], 60),
        (&["aborts read"], 30),
        (&["forwards read"], 30),
        (&["in a later term"], 8),
        (&["crashes"], 100),
        (&["timeout now"], 5),
        (&["compacts"], 50),
        (&["restores a snapshot"], 2),
        (&["applies", " and S"], 8),
        (&["applies", "learners"], 8),
    ];
    for (words, least) in minimum_counts {
        // A small sample may lack the rarest events.
        let least = effort(least / 10, least);
        let has = |line: &&String| words.iter().all(|word| line.contains(word));
        let count = trace.iter().filter(has).count();
        assert!(count >= least, "{words:?} only {count} times in {} lines", trace.len());
    }
}

proptest! {
    #![proptest_config(settings())]

    /// The invariants hold after each step under any network, disk and crash faults. Once the
    /// faults are healed, the cluster recovers and agrees.
    #[test]
    fn safe_always_and_live_when_healed(
        spec in cluster_spec(),
        seed in any::<u64>(),
        steps in prop::collection::vec(honest_step(), 0..400),
    ) {
        let mut run = Run::new(&spec, seed);
        steps.into_iter().for_each(|step| run.take(step));
        run.assert_recovers();
    }

    /// The same with signatures on, where in addition the end of a log never moves backwards.
    #[test]
    fn safe_always_and_live_when_healed_with_signatures(
        spec in cluster_spec_with_signatures(),
        seed in any::<u64>(),
        steps in prop::collection::vec(honest_step(), 0..400),
    ) {
        let mut run = Run::new(&spec, seed);
        steps.into_iter().for_each(|step| run.take(step));
        run.assert_recovers();
    }

    /// Forged messages without a plausible lie violate no invariant, whether they are malformed,
    /// stale, from non-members or from the receiver itself.
    #[test]
    fn safe_among_harmless_forgeries(
        spec in cluster_spec(),
        seed in any::<u64>(),
        steps in prop::collection::vec(prop_oneof![3 => honest_step(), 1 => forged_step()], 0..400),
    ) {
        let mut run = Run::new(&spec, seed);
        for step in steps {
            let step = match step {
                Step::Inject { to, from, message } => {
                    let to_id = run.server(to);
                    let is_peer = from != to_id;
                    let term = run.cluster.raft(to_id).map_or(Term(0), |raft| raft.term());
                    let message =
                        if is_peer { without_plausible_lies(message, term) } else { Some(message) };
                    let Some(message) = message else { continue };
                    Step::Inject { to, from, message }
                }
                honest => honest,
            };
            run.take(step);
        }
    }

    /// No message makes a server panic, or send anything before it is durable.
    #[test]
    fn no_forgery_makes_a_server_panic(
        spec in cluster_spec(),
        seed in any::<u64>(),
        steps in prop::collection::vec(prop_oneof![1 => honest_step(), 1 => hostile_step()], 0..400),
    ) {
        let mut run = Run::new(&spec, seed);
        run.cluster.allow_forgeries();
        steps.into_iter().for_each(|step| run.take(step));
    }

    /// With a rule switched off, invariants may be violated, but no server panics.
    #[test]
    fn no_server_panics_without_a_rule(
        spec in cluster_spec_with_a_rule_off(),
        seed in any::<u64>(),
        steps in prop::collection::vec(honest_step(), 0..400),
    ) {
        let mut run = Run::new(&spec, seed);
        run.cluster.allow_rule_off();
        steps.into_iter().for_each(|step| run.take(step));
    }
}
