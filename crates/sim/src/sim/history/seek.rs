//! Replays a run from a checkpoint (a copy of an earlier state) to a target moment. It works in
//! slices, so that the page stays responsive.

use crate::sim::Simulation;
use crate::sim::run::{Recording, TurnResult};
use crate::trace::EventId;
use raftbank_bank::base::Time;

/// A point in a run. A point beyond the end of the run means the end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Moment {
    /// After this many turns, counting steps and actions together.
    Turn(u64),
    /// At this time, after everything that happened by then.
    Time(Time),
    /// After the turn in which this event happened.
    Event(EventId),
}

/// A replay of a run up to a moment of its past.
#[derive(Clone, Debug)]
pub struct Seek {
    simulation: Simulation,
    to: Moment,
}

impl Seek {
    pub(super) fn new(simulation: Simulation, to: Moment) -> Self {
        Self { simulation, to }
    }

    /// Replays at most `turns` turns. Returns true once the target is reached. `tip` is a later
    /// state of the same run.
    ///
    /// # Panics
    /// If the replay diverges from the run.
    pub fn advance(&mut self, tip: &Simulation, turns: u64) -> bool {
        let limit = match self.to {
            Moment::Time(time) => time.min(tip.world().now()),
            Moment::Turn(_) | Moment::Event(_) => Time(u64::MAX),
        };
        for _ in 0..turns {
            if self.has_arrived() {
                return true;
            }
            match repeat(&mut self.simulation, tip, limit) {
                TurnResult::Made => {}
                TurnResult::Later => {
                    self.simulation.set_clock(limit);
                    return true;
                }
                TurnResult::End => return true,
            }
        }
        false
    }

    fn has_arrived(&self) -> bool {
        let world = self.simulation.world();
        match self.to {
            Moment::Turn(turn) => world.turn() >= turn,
            Moment::Event(event) => world.last_event >= event,
            // A time is reached only when `advance` finds that the next turn is due after it.
            Moment::Time(_) => false,
        }
    }

    /// Returns the target.
    pub fn to(&self) -> Moment {
        self.to
    }

    /// Returns the simulation, which is at the target once [`Seek::advance`] has returned true.
    pub fn into_simulation(self) -> Simulation {
        self.simulation
    }
}

/// Replays the next turn of the run of `tip` on an earlier state of it, if that turn is due at or
/// before `limit`.
pub(super) fn repeat(simulation: &mut Simulation, tip: &Simulation, limit: Time) -> TurnResult {
    let result = Recording::of(tip).turn(simulation, limit);
    result.unwrap_or_else(|error| panic!("a replay diverged from its run: {error}"))
}
