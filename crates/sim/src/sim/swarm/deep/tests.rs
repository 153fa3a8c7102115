//! Tests that a deep search repeats, finds the faults of revision 5, and shrinks what it finds.

use super::super::SwarmRun;
use super::*;
use raftbank_bank::base::{Revision, Rule};
use test_effort::effort;

fn search_until(search: &mut DeepSearch, steps: u64) -> impl Iterator<Item = Finding> {
    std::iter::from_fn(move || (search.work().steps < steps).then(|| search.run_once())).flatten()
}

fn signed_revision_5() -> Rules {
    let mut rules = Rules::ALL_ON.with(Rule::Signatures);
    rules.revision = Revision(5);
    rules
}

#[test]
fn a_search_repeats_exactly() {
    let work_of = |seed| {
        let mut search = DeepSearch::new(seed, Rules::ALL_ON);
        assert_eq!(search_until(&mut search, 10_000).count(), 0);
        search.work()
    };
    let work = work_of(1);
    assert!(work.states > STATES_MIN, "runs were continued");
    assert_eq!(work, work_of(1));
    assert_ne!(work, work_of(2));
}

#[test]
fn a_fault_of_revision_5_is_reported_once_and_shrunk_to_the_same_fault() {
    let faults = ["from its snapshot", "installed a snapshot", "its removal is committed"];
    let mut search = DeepSearch::new(101, signed_revision_5());
    let findings: Vec<_> = search_until(&mut search, 50_000).collect();
    assert_eq!(findings.len(), faults.len());
    for (finding, fault) in findings.iter().zip(faults) {
        let Failure { wrong, run, .. } = &finding.failure;
        assert!(wrong.why.contains(fault), "{wrong}");

        // The run was pieced together from saved states, and must replay from an empty bank.
        let mut replay = run.clone().replay().unwrap();
        while !replay.advance(u64::MAX).unwrap() {}
        assert_eq!(replay.simulation().trace().last_id().0, finding.failure.events);

        let shrunk = finding.shrink(effort(30, 300));
        assert!(shrunk.wrong.why.contains(fault), "{}", shrunk.wrong);
        assert!(shrunk.run.actions.len() < run.actions.len(), "{fault}");
    }
}

/// Returns some endings that do not heal everything.
fn least_healings() -> impl Iterator<Item = Ending> {
    let endings = (0..20).map(|seed| Ending::draw(&mut new_swarm(seed, Rules::ALL_ON)));
    endings.filter(|ending| !ending.heals_all)
}

#[test]
fn an_ending_revives_only_what_a_quorum_needs() {
    let mut running = Set::new();
    for ending in least_healings() {
        let mut driver = SwarmRun::small(5, 0);
        driver.play(&["1000", "crash S1", "crash S2", "crash S3", "crash S4", "crash S5"]);
        assert_eq!(ending.check(&mut driver), Ok(()), "{ending:?}");
        running.insert(driver.world().nodes().filter_map(|(_, node)| node.server()).count());
    }
    assert_eq!(running.first(), Some(&3));
}

#[test]
fn an_ending_fails_if_a_quorum_cannot_serve_its_clients() {
    let mut driver = SwarmRun::small(3, 0);
    driver.play(&["disk S1 5s", "disk S2 5s", "disk S3 5s"]);
    let failure = least_healings().next().unwrap().check(&mut driver).unwrap_err();
    assert!(failure.why.contains("with a quorum working"), "{failure}");
}
