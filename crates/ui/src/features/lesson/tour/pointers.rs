//! Says which words of the tour's text point at which thing in the picture.

use super::evidence::{forgeable, stranded_leader};
use super::progress::{Stage, TourProgress};
use super::stops::StopKind;
use super::task::Task;
use raftbank_scenario::{Pointer, Target};
use raftbank_bank::base::ServerId;
use raftbank_sim::sim::Simulation;

/// Returns the pointer of a step's text, or of the stop that has taken its place.
pub(super) fn of(task: Task, progress: &TourProgress, simulation: &Simulation) -> Option<Pointer> {
    if progress.stage == Stage::Failed {
        return None;
    }
    let (world, first) = (simulation.world(), ServerId::new(1)?);
    let (words, target) = match (progress.stop.as_ref().map(|stop| stop.kind), task) {
        (Some(StopKind::Mining(index)), _) => ("*nonces*", Target::Nonce(index)),
        (Some(StopKind::Timeout(_)), _) => ("*term*", Target::Term),
        (Some(StopKind::Votes(_)), _) => ("term", Target::Term),
        (Some(StopKind::Majority), _) => ("leader", Target::Leader),
        (None, Task::PayOnOneServer) => ("S1", Target::Server(first)),
        (None, Task::Crash) => ("disk", Target::Disk(first)),
        (None, Task::Pay) => ("*leader*", Target::Leader),
        (None, Task::PayWithTwoDown) => ("followers", Target::Followers),
        (None, Task::Election) => ("ring", Target::Followers),
        (None, Task::PayInPartition) => {
            ("leader", stranded_leader(world).map_or(Target::Leader, Target::Server))
        }
        (None, Task::Heal) => {
            let block = &progress.fork.as_ref()?.block;
            ("uncommitted block", Target::Block(block.height(), block.term()))
        }
        (None, Task::Forge) => ("*hash*", Target::Hash(forgeable(world)?.1)),
    };
    Some(Pointer::new(words, target))
}
