//! Resource limits for replaying an untrusted run.
//!
//! A link of a few hundred characters can demand hours of work and more memory than there is. The
//! number of steps is checked before the replay ([`MAX_STEPS`](super::MAX_STEPS)); this module
//! limits what grows during it.

use super::RunError;
use crate::sim::{Action, World};

/// The maximum total size of all disks, in UTF-16 units: three times what a browser stores. Logs,
/// ledgers and the checkers' copies grow with it.
const MAX_STORED: u64 = 16 << 20;

/// The maximum total that restarted servers may read from their disks, in the same units.
const MAX_READ: u64 = 4 << 30;

/// The number of steps between two checks of the disk sizes.
const CHECK_INTERVAL: u64 = 1024;

/// The resources that a replay has used so far.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Budget {
    /// The number of actions already charged.
    actions: usize,
    /// The total that restarted servers have read.
    read: u64,
}

impl Budget {
    /// Charges a world's last turn (one step or one action), and fails if a limit is exceeded.
    pub(super) fn charge(&mut self, world: &World) -> Result<(), RunError> {
        if let Some(flood) = world.flood() {
            return Err(RunError::Flood(flood));
        }
        let acted = world.actions().len() > self.actions;
        // A restart reads the server's whole disk, however short the action is.
        if acted {
            self.actions += 1;
            let last = world.actions().last().map(|stamped| &stamped.action);
            if let Some(Action::Restart { server } | Action::Repair { server }) = last {
                self.read += world.node(*server).map_or(0, |node| node.disk().used());
            }
        }

        // A step adds little to the disks, so their sum is not computed after each.
        if acted || world.steps().is_multiple_of(CHECK_INTERVAL) {
            let kept: u64 = world.nodes().map(|(_, node)| node.disk().used()).sum();
            if kept > MAX_STORED || self.read > MAX_READ {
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
    use crate::sim::{ActError, Action, Config, Disks, LoadRate, Simulation, Stamped};
    use raftbank_bank::base::{ServerId, Time};
    use raftbank_bank::disk::layout::{KEY_LONGEST, VALUE_LONGEST};
    use std::assert_matches;

    fn replay(run: Run) -> Result<Replay, RunError> {
        let mut replay = run.replay()?;
        while !replay.advance(10_000)? {}
        Ok(replay)
    }

    /// Builds a run that crashes a server, writes this key to its disk, and restarts it 300 times.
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
    fn a_huge_disk_edit_cannot_inflate_every_restart_event() {
        let run = restarted_from(&"k".repeat(1 << 20), "");
        assert_matches!(replay(run), Err(RunError::Action(_, ActError::Edit)));

        let longest = restarted_from(&"k".repeat(KEY_LONGEST), &"v".repeat(VALUE_LONGEST));
        let replay = replay(longest).expect("the longest edit is allowed");
        let lengths = replay.simulation().trace().iter().map(|event| event.to_string().len());
        let restarts: usize = lengths.rev().take(300).sum();
        assert!(restarts < 300 * 500, "the errors must truncate the value: {restarts}");
    }

    #[test]
    fn a_run_whose_disks_grow_without_bound_is_aborted() {
        let config = Config { compact_after: 100_000, difficulty: 0, ..Config::default() };
        let mut simulation = Simulation::new(config, 1, Disks::default()).unwrap();
        simulation.act(Action::Load { rate: LoadRate::HIGHEST }).unwrap();
        let run = Run { until: LATEST, steps: MAX_STEPS, ..simulation.to_run() };
        assert_eq!(replay(run).unwrap_err(), RunError::TooCostly);
    }
}
