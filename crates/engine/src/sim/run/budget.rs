//! What it may cost to open a run.
//!
//! Anybody may send one, and a few hundred letters can ask for hours of work and more memory than
//! there is. The number of steps is bounded before the replay, see [`MAX_STEPS`](super::MAX_STEPS);
//! what grows on the way is watched here.

use super::RunError;
use crate::sim::{ActionKind, World};

/// The most that all disks may hold together, in UTF-16 units: three times what a browser keeps.
/// Logs, ledgers and the judges' copies grow with it.
const MAX_KEPT: u64 = 16 << 20;

/// The most that restarted servers may read from their disks, in the same units.
const MAX_READ: u64 = 4 << 30;

/// How many steps are made between two looks at the disks.
const STEPS_A_LOOK: u64 = 1024;

/// What a replay has cost so far.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Budget {
    /// How many of the world's actions it knows.
    actions: usize,
    /// What restarted servers have read.
    read: u64,
}

impl Budget {
    /// Records a world's last turn.
    pub fn charge(&mut self, world: &World) -> Result<(), RunError> {
        let acted = world.actions().len() > self.actions;
        if acted {
            self.actions += 1;
            let last = world.actions().last().map(|it| it.action.kind());
            if let Some(ActionKind::Restart { server } | ActionKind::Repair { server }) = last {
                self.read += world.node(server).map_or(0, |node| node.disk().used());
            }
        }
        if acted || world.steps().is_multiple_of(STEPS_A_LOOK) {
            let kept: u64 = world.nodes().map(|(_, node)| node.disk().used()).sum();
            if kept > MAX_KEPT || self.read > MAX_READ {
                return Err(RunError::TooCostly);
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::{LATEST, MAX_STEPS, Replay, Run};
    use super::*;
    use crate::base::{ServerId, Time};
    use crate::disk::layout::{KEY_LONGEST, VALUE_LONGEST};
    use crate::sim::{ActError, Action, Config, Disks, LoadRate, Simulation, Stamped};

    fn replay(run: Run) -> Result<Replay, RunError> {
        let mut replay = run.replay()?;
        while !replay.advance(10_000)? {}
        Ok(replay)
    }

    /// A server is down, somebody puts this on its disk, and it is asked 300 times to start from it.
    fn restarted_from(key: &str, value: &str) -> Run {
        let server = ServerId::new(1).unwrap();
        let edit = Action::Edit { server, key: key.to_owned(), value: Some(value.to_owned()) };
        let mut actions = vec![Action::Crash { server }, edit];
        actions.extend(std::iter::repeat_n(Action::Restart { server }, 300));
        let stamped = |action| Stamped { at: Time::ZERO, after_steps: 0, action };
        let simulation = Simulation::new(Config::default(), 1, Disks::default()).unwrap();
        Run { actions: actions.into_iter().map(stamped).collect(), ..simulation.to_run() }
    }

    #[test]
    fn nobody_writes_a_key_on_a_disk_that_each_restart_would_repeat() {
        let run = restarted_from(&"k".repeat(1 << 20), "");
        assert!(matches!(replay(run), Err(RunError::Action(_, ActError::Edit))));

        let longest = restarted_from(&"k".repeat(KEY_LONGEST), &"v".repeat(VALUE_LONGEST));
        let replay = replay(longest).expect("that much may be written");
        let told = replay.simulation().trace().iter().map(|event| event.to_string().len());
        let restarts: usize = told.rev().take(300).sum();
        assert!(restarts < 300 * 500, "what cannot be read is not repeated in full: {restarts}");
    }

    #[test]
    fn a_run_that_lets_the_disks_grow_without_end_is_given_up() {
        let config = Config { compact_after: 100_000, difficulty: 0, ..Config::default() };
        let mut simulation = Simulation::new(config, 1, Disks::default()).unwrap();
        simulation.act(Action::Load { rate: LoadRate::HIGHEST }).unwrap();
        let run = Run { until: LATEST, steps: MAX_STEPS, ..simulation.to_run() };
        assert_eq!(replay(run).unwrap_err(), RunError::TooCostly);
    }
}
