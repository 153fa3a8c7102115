//! Tests the diagram against simulated worlds: it must be legible and accurate.

mod accuracy;
mod blocks;
mod cards;
mod figure;
mod groups;
mod labels;
mod lies;
mod moves;
mod order;
mod overlap;
mod press;

use super::{ClusterDiagram, Emphasis, Motion};
use crate::model::selection::{DiagramState, Pane, Selection};
use crate::model::standing;
use crate::model::standing::Needs;
use crate::testing::{new_simulation, run_ms};
use raftbank_bank::base::ServerId;
use raftbank_sim::sim::{Action, Config, Disks, Simulation};

fn server(number: u8) -> ServerId {
    ServerId::new(number).expect("a valid server number")
}

fn simulation(servers: u8, seed: u64) -> Simulation {
    new_simulation(Config { servers, ..Config::default() }, seed)
}

fn diagram(simulation: &Simulation) -> ClusterDiagram {
    ClusterDiagram::of(simulation, &DiagramState::default(), &Emphasis::default(), None)
}

/// Steps the simulation until the condition holds.
fn step_until(simulation: &mut Simulation, condition: impl Fn(&Simulation) -> bool) {
    for _ in 0..100_000 {
        if condition(simulation) {
            return;
        }
        assert!(simulation.step());
    }
    panic!("the condition never held");
}

fn leader_of(simulation: &Simulation) -> ServerId {
    standing::leader_id(simulation.world(), Needs::Role).expect("somebody leads")
}

/// A small deterministic random number generator (xorshift).
struct XorShift(u64);

impl XorShift {
    fn below(&mut self, bound: u64) -> u64 {
        self.0 ^= self.0 << 13;
        self.0 ^= self.0 >> 7;
        self.0 ^= self.0 << 17;
        (self.0 >> 8) % bound
    }
}
