//! Helpers for the unit tests of the UI: building simulations and driving them.

use raftbank_bank::base::{Rules, Span, Time};
use raftbank_scenario::{Scenario, parse_action, prepare_exactly};
use raftbank_sim::sim::history::{Branches, History};
use raftbank_sim::sim::{Config, Disks, Run, Simulation, swarm};

/// Creates a simulation in which nothing has happened yet.
pub(crate) fn new_simulation(config: Config, seed: u64) -> Simulation {
    Simulation::new(config, seed, Disks::default()).expect("the settings are valid")
}

pub(crate) fn fresh(servers: u8) -> Simulation {
    new_simulation(Config { servers, ..Config::default() }, 42)
}

pub(crate) fn run_ms(simulation: &mut Simulation, ms: u64) {
    simulation.run_until(simulation.world().now() + Span::ms(ms));
}

pub(crate) fn act(simulation: &mut Simulation, action: &str) {
    let action = parse_action(action).expect("the action parses");
    simulation.act(action).expect("the action is allowed");
}

/// Replays a random run with many faults, and calls `inspect` after each `every` steps.
pub(crate) fn sample_random_run(seed: u64, every: u64, mut inspect: impl FnMut(&Simulation)) {
    let mut replay = swarm::sample(seed, Rules::ALL_ON).replay().expect("the sampled run is valid");
    while !replay.advance(every).expect("the replay is deterministic") {
        inspect(replay.simulation());
    }
}

/// Plays a scenario whose statements are separated by `; `.
pub(crate) fn play(statements: &str) -> Branches {
    let text = format!("# A test.\n{}", statements.replace("; ", "\n"));
    let scenario = Scenario::parse(&text).expect("the scenario parses");
    let playback = prepare_exactly(&scenario).expect("the scenario plays");
    Branches::new(history_of(playback.run))
}

/// Replays a run to its end, and keeps its past.
pub(crate) fn history_of(run: Run) -> History {
    let mut replay = History::replay(run).expect("the run is valid");
    while !replay.advance(10_000).expect("the replay is deterministic") {}
    replay.into_history()
}

/// Replays a run to its end.
pub(crate) fn end_of(run: Run) -> Simulation {
    let mut replay = run.replay().expect("the run is valid");
    while !replay.advance(10_000).expect("the replay is deterministic") {}
    replay.into_simulation()
}

/// Returns the time `ms` milliseconds after the start.
pub(crate) fn at(ms: u64) -> Time {
    Time::ZERO + Span::ms(ms)
}

/// Plays a scenario to its end.
pub(crate) fn play_to_end(text: &str) -> Simulation {
    let output = prepare_exactly(&Scenario::parse(text).expect("the scenario parses"))
        .expect("the scenario plays");
    end_of(output.run)
}
