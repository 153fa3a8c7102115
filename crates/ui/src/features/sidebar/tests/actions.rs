//! Tests of the three actions.

use super::super::Actions;
use crate::model::command::Command;
use crate::model::queries::actions::remedy;
use crate::testing::{act, fresh, play, run_ms, sample_random_run};
use raftbank_sim::sim::Simulation;

fn slots(simulation: &Simulation) -> [(String, bool); 3] {
    let slots = Actions::of(simulation).slots;
    slots.map(|slot| (slot.name, slot.command.is_some()))
}

#[test]
fn each_action_and_remedy_is_possible() {
    let mut remedies = 0;
    for seed in 0..10 {
        sample_random_run(seed, 301, |simulation| {
            let world = simulation.world();
            let slots = Actions::of(simulation).slots;
            let actions = slots.into_iter().filter_map(|slot| match slot.command? {
                Command::Act(action) => Some(action),
                other => panic!("{other:?}"),
            });
            let found: Vec<_> = world.nodes().filter_map(|(id, _)| remedy(world, id)).collect();
            remedies += found.len();
            for action in actions.chain(found.into_iter().map(|remedy| remedy.action)) {
                assert_eq!(
                    simulation.clone().act(action.clone()).err(),
                    None,
                    "seed {seed}: {action}"
                );
            }
        });
    }
    assert!(remedies > 20, "{remedies}");
}

#[test]
fn only_heal_replaces_an_action() {
    let cases = [
        ("cluster leader=S1", true, "Partition the network"),
        ("cluster leader=S1; crash S1", false, "Partition the network"),
        ("cluster leader=S1; crash S2; isolate S3", true, "Heal the network"),
    ];
    for (case, can_crash, third) in cases {
        let expected = [("Pay Bob 10", true), ("Crash the leader", can_crash), (third, true)];
        assert_eq!(
            slots(play(case).shown()),
            expected.map(|(name, is_possible)| (name.to_owned(), is_possible))
        );
    }
}

#[test]
fn random_faults_change_no_name() {
    let mut simulation = fresh(5);
    act(&mut simulation, "chaos hostile");
    let mut cuts = 0;
    for _ in 0..200 {
        run_ms(&mut simulation, 100);
        let [_, (second, _), (third, can_partition)] = slots(&simulation);
        assert_eq!([second, third], ["Crash the leader", "Partition the network"]);
        cuts += usize::from(!can_partition);
    }
    assert!(cuts > 0);
}
