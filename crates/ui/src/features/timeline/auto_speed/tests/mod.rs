//! Tests of automatic speed. They simulate frames and count them, so no result depends on a clock.
//! `--nocapture` prints the distributions.

mod calm;
mod first_minute;
mod lessons;

use super::situation::awaits_answer;
use super::*;
use crate::features::timeline::start_time;
use crate::model::queries::actions;
use crate::testing::{act, new_simulation};
use raftbank_bank::base::{Rule, ServerId};
use raftbank_sim::sim::{Action, Config, Simulation};

/// The real time after which a test stops waiting.
const SECONDS_MAX: f64 = 120.0;

impl Playhead for Simulation {
    fn world(&self) -> &World {
        Simulation::world(self)
    }

    fn advance(&mut self, limit: Time) -> Advance {
        if self.step_by(limit) {
            return Advance::Stepped;
        }
        self.set_clock(limit);
        Advance::ReachedLimit
    }
}

/// A simulation that plays at automatic speed, as on the page.
#[derive(Clone)]
struct Visit {
    simulation: Simulation,
    pacer: Pacer,
    frame_ms: f64,
}

impl Visit {
    fn of(mut simulation: Simulation, frames_per_second: u32) -> Self {
        simulation.run_until(start_time(simulation.world()));
        Self {
            simulation,
            pacer: Pacer::default(),
            frame_ms: 1000.0 / f64::from(frames_per_second),
        }
    }

    /// Starts a visit at 60 frames a second, and plays until the first block is committed.
    fn settled(config: Config, seed: u64) -> Self {
        let mut visit = Self::of(new_simulation(config, seed), 60);
        visit.until(has_committed_log);
        visit
    }

    fn world(&self) -> &World {
        self.simulation.world()
    }

    /// Plays one frame, and returns its speed in virtual microseconds per real millisecond.
    fn frame(&mut self) -> f64 {
        let from = self.world().now();
        self.pacer.play(&mut self.simulation, self.frame_ms, Demand::Nothing);
        self.world().now().since(from).0 as f64 / self.frame_ms
    }

    /// Plays for some real seconds, and returns each frame's speed.
    fn watch(&mut self, seconds: f64) -> Vec<f64> {
        (0..(seconds * 1000.0 / self.frame_ms) as usize).map(|_| self.frame()).collect()
    }

    /// Plays until a frame shows the condition, and returns the real seconds.
    fn until(&mut self, mut condition: impl FnMut(&World) -> bool) -> f64 {
        let mut seconds = 0.0;
        while !condition(self.world()) {
            assert!(seconds < SECONDS_MAX, "seed {}: it never happens", self.world().seed());
            self.frame();
            seconds += self.frame_ms / 1000.0;
        }
        seconds
    }

    /// Plays until all requests are answered. Returns the real seconds, and those in which
    /// `is_counted` held.
    fn answer(&mut self, is_counted: impl Fn(&World) -> bool) -> (f64, f64) {
        let mut frames = 0.0;
        let seconds = self.until(|world| {
            frames += f64::from(is_counted(world));
            !awaits_answer(world)
        });
        (seconds, frames * self.frame_ms / 1000.0)
    }

    fn request(&mut self, action: &str) -> f64 {
        self.act(action);
        self.answer(|_| false).0
    }

    fn act(&mut self, action: &str) {
        act(&mut self.simulation, action);
    }

    fn leader(&self) -> ServerId {
        Situation::of(self.world()).leader.expect("there is a leader").id()
    }

    fn partition(&mut self) {
        let groups = actions::minority_partition(self.world()).expect("the network is whole");
        self.simulation.act(Action::Partition { groups }).expect("a partition is allowed");
    }
}

const PAY: &str = "Alice: transfer Bob 10";

fn has_leader(world: &World) -> bool {
    Situation::of(world).leader.is_some()
}

/// Whether a leader has committed its whole log, including a block of its own.
fn has_committed_log(world: &World) -> bool {
    let leader = Situation::of(world).leader.map(|leader| leader.raft());
    leader.is_some_and(|raft| raft.last_term() == raft.term() && raft.commit() == raft.last_index())
}

fn with_servers(servers: u8) -> Config {
    Config { servers, ..Config::default() }
}

/// Prints the distribution of some real seconds, and asserts that all are within the bounds.
#[track_caller]
fn assert_seconds(label: &str, mut seconds: Vec<f64>, least: f64, most: f64) {
    seconds.sort_by(f64::total_cmp);
    let [min, median, high, max] =
        [0, 50, 95, 100].map(|at| seconds[(seconds.len() - 1) * at / 100]);
    let count = seconds.len();
    println!("{label}: min {min:.1}, median {median:.1}, 95% {high:.1}, max {max:.1} s of {count}");
    assert!(least <= min && max <= most, "{label}: {min} to {max} s, not {least} to {most}");
}
