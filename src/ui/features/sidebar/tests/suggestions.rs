//! Tests that every suggested action is possible and changes something.

use super::super::commentary::{PlaybackSpeed, claims};
use super::super::{Suggestion, suggestions};
use crate::sim::{Action, Simulation};
use crate::ui::model::command::Command;
use crate::ui::testing::{act, fresh, run_ms, sample_random_run};

/// Returns a suggestion's action.
fn action(suggestion: &Suggestion) -> &Action {
    match &suggestion.command {
        Some(Command::Act(action)) => action,
        other => panic!("{other:?} is not an action"),
    }
}

/// Summarizes the visible state of the world.
fn seen(simulation: &Simulation) -> String {
    let world = simulation.world();
    let state = |(id, it): (_, &crate::sim::Node)| {
        (it.server().is_some(), it.is_paused(), it.down().cloned(), world.can_repair(id))
    };
    let up: Vec<_> = world.nodes().map(state).collect();
    let timers: Vec<_> = world
        .nodes()
        .filter_map(|(_, it)| {
            Some((it.server()?.raft().role(), it.server()?.raft().election_timer()))
        })
        .collect();
    let flights: Vec<_> = world.in_flight().map(|(id, flight)| (id, flight.arrives_at)).collect();
    let waiting: usize = world.clients().map(|client| client.unanswered()).sum();
    let channel =
        (world.channel().groups(), world.channel().cuts().count(), world.channel().has_own_links());
    format!(
        "{up:?} {timers:?} {flights:?} {waiting} {channel:?} {:?} {:?}",
        world.load(),
        world.chaos()
    )
}

fn offered(simulation: &Simulation) -> Vec<Suggestion> {
    let claim = &claims(simulation, PlaybackSpeed::STILL)[0];
    suggestions::of(simulation.world(), claim, false)
}

fn names(simulation: &Simulation) -> Vec<String> {
    offered(simulation).into_iter().map(|suggestion| suggestion.name).collect()
}

#[test]
fn each_suggestion_is_possible_and_changes_something() {
    let mut tried = 0;
    for seed in 100..130 {
        sample_random_run(seed, 90, |simulation| {
            let offers = offered(simulation);
            assert!(offers.len() <= suggestions::SUGGESTIONS_MAX);
            for suggestion in
                offers.iter().filter(|it| !matches!(it.command, Some(Command::Reset { .. })))
            {
                let mut copy = simulation.clone();
                let done = copy.act(action(suggestion).clone());
                assert_eq!(done, Ok(()), "seed {seed}: {}", suggestion.name);
                assert_ne!(seen(&copy), seen(simulation), "seed {seed}: {}", suggestion.name);
                tried += 1;
            }
        });
    }
    assert!(tried > 1_000, "{tried}");
}

#[test]
fn suggestions_follow_the_state_of_the_cluster() {
    let mut simulation = fresh(5);
    assert_eq!(
        names(&simulation),
        ["Pay Bob 10", "Partition the network", "Start an election on S1"]
    );
    run_ms(&mut simulation, 2_000);
    assert_eq!(names(&simulation), ["Pay Bob 10", "Crash the leader", "Partition the network"]);
    let cut = offered(&simulation).remove(2);
    assert_eq!(cut.about, "into three servers and two");
    simulation.act(action(&cut).clone()).expect("the action is accepted");
    assert_eq!(names(&simulation), ["Heal the network", "Pay Bob 10", "Crash the leader"]);
    act(&mut simulation, "heal");
    act(&mut simulation, "load 20/s");
    assert_eq!(names(&simulation), ["Crash the leader", "Stop the load", "Partition the network"]);
    act(&mut simulation, "load off");
    for server in 1..=5 {
        act(&mut simulation, &format!("crash S{server}"));
    }
    assert_eq!(names(&simulation), ["Restart S1", "Restart S2", "Restart S3"]);
}

#[test]
fn the_suggested_partition_leaves_the_leader_in_the_minority() {
    for servers in 3..=9 {
        let mut simulation = fresh(servers);
        run_ms(&mut simulation, 3_000);
        let cut = offered(&simulation).into_iter().find(|suggestion| suggestion.key == Some("X"));
        simulation
            .act(action(&cut.expect("nothing is cut")).clone())
            .expect("the action is accepted");
        let text = claims(&simulation, PlaybackSpeed::STILL)[0].now();
        assert!(text.contains("still leads, but the partition leaves it"), "{servers}: {text}");
    }
}
