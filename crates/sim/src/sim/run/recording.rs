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
    pub(crate) fn of_run(run: &'a Run) -> Self {
        Self { actions: &run.actions, until: run.until, steps: run.steps }
    }

    /// Borrows the recording of a simulation so far.
    pub(crate) fn of(simulation: &'a Simulation) -> Self {
        let world = simulation.world();
        Self { actions: world.actions(), until: world.now(), steps: world.steps() }
    }

    /// Replays the next turn on a simulation that is somewhere in this run, if it is due at or
    /// before `limit`.
    pub(crate) fn turn(
        &self,
        simulation: &mut Simulation,
        limit: Time,
    ) -> Result<TurnResult, RunError> {
        let world = simulation.world();
        match self.actions.get(world.actions().len()) {
            Some(next) if world.steps() < next.after_steps => step(simulation, next.at, limit),
            Some(next) => act(simulation, next, limit),
            None if world.steps() < self.steps => step(simulation, self.until, limit),
            None => Ok(self.pass_remaining_time(simulation, limit)),
        }
    }

    /// Moves the clock towards the end of the run, but past neither a due step nor `limit`.
    fn pass_remaining_time(&self, simulation: &mut Simulation, limit: Time) -> TurnResult {
        let end = match simulation.next_due() {
            Some(next_step) => next_step.min(self.until),
            // The end time of a run that ended in a panic is unknown.
            None if self.until == OPEN_END => simulation.world().now(),
            None => self.until,
        };
        simulation.set_clock(end.min(limit));
        if limit < self.until { TurnResult::Later } else { TurnResult::End }
    }
}

/// Repeats a step that the recorded run had made by `deadline`.
fn step(simulation: &mut Simulation, deadline: Time, limit: Time) -> Result<TurnResult, RunError> {
    if simulation.step_by(deadline.min(limit)) {
        return Ok(TurnResult::Made);
    }
    // If the limit is not what prevents the step, the run claims one that does not exist.
    if limit < deadline { Ok(TurnResult::Later) } else { Err(RunError::Stamps) }
}

/// Repeats an action at its time. No step can have been due before then.
fn act(simulation: &mut Simulation, next: &Stamped, limit: Time) -> Result<TurnResult, RunError> {
    let next_step = simulation.next_due();
    if limit < next.at {
        return Ok(TurnResult::Later);
    }
    if next_step.is_some_and(|due| due < next.at) {
        return Err(RunError::Stamps);
    }
    simulation.set_clock(next.at);
    let repeated = simulation.act(next.action.clone());
    repeated.map_err(|error| RunError::Action(quote(&next.action.to_string()), error))?;
    Ok(TurnResult::Made)
}
