//! Helpers for the unit tests of the UI: building simulations and driving them.

use crate::base::{Rules, Span, Time};
use crate::scenario::parse_action;
use crate::sim::{Config, Disks, Simulation, swarm};

/// Creates a simulation in which nothing has happened yet.
pub fn begun(config: Config, seed: u64) -> Simulation {
    Simulation::new(config, seed, Disks::default()).expect("the settings are valid")
}

pub fn fresh(servers: u8) -> Simulation {
    begun(Config { servers, ..Config::default() }, 42)
}

pub fn pass(simulation: &mut Simulation, ms: u64) {
    simulation.run_until(simulation.world().now() + Span::ms(ms));
}

pub fn act(simulation: &mut Simulation, action: &str) {
    simulation.act(parse_action(action).expect("it is an action")).expect("it is possible");
}

/// Replays a random run with many faults, and calls `inspect` after each `every` steps.
pub fn watch(seed: u64, every: u64, mut look: impl FnMut(&Simulation)) {
    let mut replay = swarm::sample(seed, Rules::ALL_ON).replay().expect("it can be repeated");
    while !replay.advance(every).expect("it is repeated as it was") {
        look(replay.simulation());
    }
}

/// Returns the time `ms` milliseconds after the start.
pub fn at(ms: u64) -> Time {
    Time::ZERO + Span::ms(ms)
}
