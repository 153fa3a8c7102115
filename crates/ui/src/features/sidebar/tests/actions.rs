//! Tests that the three actions keep their places, and that each is possible unless it is disabled.

use super::super::commentary::{PlaybackSpeed, claims};
use super::super::{Actions, Slot};
use crate::base::ServerId;
use crate::model::command::Command;
use crate::model::queries::leader_id;
use crate::sim::{Config, Simulation};
use crate::testing::{act, fresh, new_simulation, run_ms, sample_random_run};

const USUAL: [&str; 3] = ["Pay Bob 10", "Crash the leader", "Partition the network"];

/// Maximum number of characters in a second line, so that it does not wrap.
const ABOUT_MAX: usize = 36;

/// Maximum number of characters in the reason why an action is disabled, which a phone shows too.
const REASON_MAX: usize = 16;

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

fn offered(simulation: &Simulation) -> Actions {
    let claim = &claims(simulation, PlaybackSpeed::STILL)[0];
    Actions::of(simulation.world(), simulation.trace(), claim)
}

fn names(simulation: &Simulation) -> [String; 3] {
    offered(simulation).slots.map(|slot| slot.name)
}

fn extra(simulation: &Simulation) -> Option<String> {
    offered(simulation).extra.map(|extra| extra.name)
}

/// Returns the reason why each slot is disabled, or an empty text.
fn reasons(simulation: &Simulation) -> [String; 3] {
    let reason = |slot: Slot| if slot.command.is_none() { slot.about } else { String::new() };
    offered(simulation).slots.map(reason)
}

fn press(simulation: &mut Simulation, key: &str) {
    let Some(Command::Act(action)) = offered(simulation).command_for_key(key) else {
        panic!("{key} does nothing");
    };
    simulation.act(action).expect("the action is accepted");
}

/// Runs for a while, and asserts that the slots keep these names all the time.
fn assert_steady(simulation: &mut Simulation, ms: u64, expected: [&str; 3]) {
    for _ in 0..ms / 10 {
        assert_eq!(names(simulation), expected, "at {}", simulation.world().now());
        run_ms(simulation, 10);
    }
}

#[test]
fn each_suggestion_is_possible_and_changes_something() {
    let mut tried = 0;
    for seed in 100..130 {
        sample_random_run(seed, 90, |simulation| {
            let Actions { slots, extra, .. } = offered(simulation);
            for slot in &slots {
                let most = if slot.command.is_some() { ABOUT_MAX } else { REASON_MAX };
                assert!((1..=most).contains(&slot.about.chars().count()), "{slot:?}");
            }
            for offer in slots.into_iter().filter_map(Slot::into_suggestion).chain(extra) {
                let Some(Command::Act(action)) = offer.command else { continue };
                let mut copy = simulation.clone();
                assert_eq!(copy.act(action), Ok(()), "seed {seed}: {}", offer.name);
                assert_ne!(seen(&copy), seen(simulation), "seed {seed}: {}", offer.name);
                tried += 1;
            }
        });
    }
    assert!(tried > 1_000, "{tried}");
}

#[test]
fn slots_change_only_when_the_user_acts() {
    let mut simulation = fresh(5);
    assert_eq!(reasons(&simulation), ["", "no leader yet", ""]);
    assert_eq!((extra(&simulation), offered(&simulation).command_for_key("C")), (None, None));
    assert_steady(&mut simulation, 1_000, USUAL);
    assert_eq!(offered(&simulation).slots[2].about, "into two servers and three");

    let restart = format!("Restart {}", leader_id(simulation.world()).expect("somebody leads"));
    press(&mut simulation, "C");
    press(&mut simulation, "P");
    assert_steady(&mut simulation, 2_000, [USUAL[0], &restart, USUAL[2]]);
    assert_eq!(extra(&simulation).as_deref(), Some("Crash the leader"));
    press(&mut simulation, "C");
    assert_steady(&mut simulation, 500, USUAL);

    press(&mut simulation, "X");
    assert_steady(&mut simulation, 2_000, [USUAL[0], USUAL[1], "Heal the partition"]);
    assert_eq!(offered(&simulation).hint, Some("Or drag the servers back together."));
    press(&mut simulation, "H");
    assert_steady(&mut simulation, 500, USUAL);
}

#[test]
fn random_faults_change_no_slot() {
    let mut simulation = fresh(5);
    act(&mut simulation, "chaos hostile");
    assert_steady(&mut simulation, 20_000, USUAL);
    assert_eq!(extra(&simulation).as_deref(), Some("Stop the random faults"));
    let is_up = |it: &Simulation, id| it.world().server(id).is_some();
    let server = ServerId::first(5).find(|id| is_up(&simulation, *id)).expect("a server is up");
    act(&mut simulation, &format!("crash {server}"));
    assert_eq!(names(&simulation)[1], format!("Restart {server}"));
}

#[test]
fn the_second_slot_offers_what_a_server_needs() {
    let mut simulation = fresh(5);
    run_ms(&mut simulation, 1_000);
    act(&mut simulation, "pause S4");
    assert_eq!(names(&simulation)[1], "Resume S4");
    act(&mut simulation, "crash S3");
    assert_eq!(names(&simulation)[1], "Restart S3");
    assert_eq!(extra(&simulation).as_deref(), Some("Resume S4"));
    press(&mut simulation, "C");
    press(&mut simulation, "C");
    act(&mut simulation, "load 20/s");
    assert_eq!(names(&simulation), USUAL);
    assert_eq!(extra(&simulation).as_deref(), Some("Stop the load"));

    let mut damaged = super::recovery::reopened(&simulation, Some("S1"));
    assert_eq!(names(&damaged)[1], "Repair S1");
    press(&mut damaged, "C");
    assert_steady(&mut damaged, 2_000, USUAL);
}

#[test]
fn an_impossible_action_says_why() {
    let mut simulation = new_simulation(Config { servers: 1, clients: 1, ..Config::default() }, 1);
    run_ms(&mut simulation, 1_000);
    assert_eq!(reasons(&simulation), ["only one client", "", "only one server"]);
    assert_eq!(offered(&simulation).hint, None);
}

#[test]
fn the_suggested_partition_leaves_the_leader_in_the_minority() {
    for servers in 3..=9 {
        let mut simulation = fresh(servers);
        run_ms(&mut simulation, 3_000);
        press(&mut simulation, "X");
        let text = claims(&simulation, PlaybackSpeed::STILL)[0].now();
        assert!(text.contains("can’t commit blocks"), "{servers}: {text}");
    }
}
