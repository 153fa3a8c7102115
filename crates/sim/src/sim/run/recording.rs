//! Replays a recorded run one [turn](crate::sim::World::turn) at a time.

use super::{OPEN_END, Run, RunError};
use crate::sim::{Simulation, Stamped};
use raftbank_bank::base::{Time, quote};

/// A borrowed view of a run's actions and end. Each action's stamp says how many steps precede it,
/// which fixes the order of all turns.
#[derive(Clone, Copy, Debug)]
pub(in crate::sim) struct Recording<'a> {
    pub actions: &'a [Stamped],
    pub until: Time,
    /// The number of steps made by the end.
    pub steps: u64,
}

/// The result of trying to replay a turn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::sim) enum TurnResult {
    /// The turn was replayed.
    Made,
    /// The turn is due after the limit.
    Later,
    /// No turn is left: the simulation is at the end of the run.
    End,
}

impl<'a> Recording<'a> {
    /// Borrows the recording of a saved run.
    pub fn of_run(run: &'a Run) -> Self {
        Self { actions: &run.actions, until: run.until, steps: run.steps }
    }

    /// Borrows the recording of a simulation so far.
    pub fn of(simulation: &'a Simulation) -> Self {
        let world = simulation.world();
        Self { actions: world.actions(), until: world.now(), steps: world.steps() }
    }

    /// Replays the next turn on a simulation that is somewhere in this run, if it is due at or
    /// before `limit`.
    pub fn turn(&self, simulation: &mut Simulation, limit: Time) -> Result<TurnResult, RunError> {
        // The next goal is the next action or, after the last one, the end of the run.
        let world = simulation.world();
        let next = self.actions.get(world.actions().len());
        let (at, after_steps) =
            next.map_or((self.until, self.steps), |next| (next.at, next.after_steps));

        // The steps that preceded it come first.
        if world.steps() < after_steps {
            if simulation.step_by(at.min(limit)) {
                return Ok(TurnResult::Made);
            }
            // If the limit is not what prevents the step, the run claims one that does not exist.
            return if limit < at { Ok(TurnResult::Later) } else { Err(RunError::Stamps) };
        }

        // Without another action, only time is left to pass. The clock must not skip a due step.
        let due = simulation.world_mut().next_due();
        let Some(next) = next else {
            // The end time of a run that ended in a panic is unknown.
            let known = if at == OPEN_END { simulation.world().now() } else { at };
            let clock = due.map_or(known, |due| due.min(at)).min(limit);
            simulation.set_clock(clock);
            return Ok(if clock < at && limit < at { TurnResult::Later } else { TurnResult::End });
        };

        // Repeat the action at its time. No step can have been due before then.
        if at > limit {
            return Ok(TurnResult::Later);
        }
        if due.is_some_and(|due| due < at) {
            return Err(RunError::Stamps);
        }
        simulation.set_clock(at);
        let repeated = simulation.act(next.action.clone());
        repeated.map_err(|error| RunError::Action(quote(&next.action.to_string()), error))?;
        Ok(TurnResult::Made)
    }
}
