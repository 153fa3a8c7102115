//! The checkers must report nothing in correct runs, whatever faults are injected.

use super::run::random;
use raftbank::check::Property;
use test_effort::effort;

#[test]
fn random_runs_with_faults_violate_no_invariant() {
    for seed in 0..effort(6, 24) {
        let servers = [3, 5, 1, 4, 7, 2][seed as usize % 6];
        let checkers = random(seed, servers, 250).checked();
        let violations: Vec<_> = checkers.violations().map(ToString::to_string).collect();
        assert_eq!(violations, Vec::<String>::new(), "seed {seed}, {servers} servers");
        for ruling in checkers.verdicts() {
            let property = ruling.property;
            // A run this short may have no snapshot, and a single server sends no vote.
            if property == Property::TrueSnapshot || property == Property::OneVote {
                continue;
            }
            assert!(ruling.checked > 0, "seed {seed}: {property} was never put to the test");
        }
        assert!(checkers.committed().height().0 > 5, "seed {seed}: the chain grew");
    }
}

/// The result must not depend on how events are batched, or on queries and clones in between.
#[test]
fn it_does_not_matter_how_events_are_batched() {
    let recorded = random(7, 5, 200);
    let whole = recorded.checked();

    let mut asked = recorded.checkers();
    for batch in &recorded.batches {
        batch.iter().for_each(|event| asked.observe(event));
        assert_eq!(asked.verdicts().count(), Property::ALL.len());
        asked = asked.clone();
    }
    assert_eq!(asked, whole);

    let mut uneven = recorded.checkers();
    let events: Vec<_> = recorded.events().collect();
    let mut rest = &events[..];
    for size in [1, 7, 2, 64, 3].into_iter().cycle() {
        let (portion, after) = rest.split_at(size.min(rest.len()));
        portion.iter().for_each(|event| uneven.observe(event));
        rest = after;
        let before = uneven.clone();
        assert_eq!(before.is_clean(), uneven.is_clean());
        if rest.is_empty() {
            break;
        }
    }
    assert_eq!(uneven, whole);
    assert_ne!(recorded.checkers(), whole, "the equality is not empty");
}
