//! Counts the faults among a run's actions.
//!
//! A fault is a crash, stop or pause of a server; a partition, an isolation or a cut link; a higher
//! rate of lost or damaged messages; a message that is dropped, delayed, duplicated or tampered with;
//! a disk that is filled or edited; or a server that is made to lie.
//!
//! Payments, restarts, healing, repairs, other settings and putting a committed block back on a disk
//! are not faults. Nor is a partition that restores more links than it blocks, as when a server
//! leaves the minority to join the majority.

use crate::model::standing::BankChain;
use raftbank_bank::base::{Endpoint, ServerId};
use raftbank_bank::channel::Settings;
use raftbank_bank::disk::layout::ServerKey;
use raftbank_sim::sim::{Action, Simulation, Stamped, World};
use std::ops::Range;

/// The part of the cluster that a fault hits.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Target {
    /// A server's process or disk.
    Server(ServerId),
    /// A link, in either direction.
    Link(Endpoint, Endpoint),
    /// A fault that is always one action, and is never merged with its neighbours.
    Other,
}

/// Returns the positions of each fault's actions, from the action at `first` on. One click is one
/// fault: cutting both directions of a link is one, and so is crashing a server to write tampered
/// blocks to its disk.
pub(crate) fn list(simulation: &Simulation, first: usize) -> Vec<Range<usize>> {
    let (world, actions) = (simulation.world(), simulation.world().actions());
    let targets = (first..actions.len()).map(|position| (position, target(world, position)));
    let targets: Vec<_> = targets.collect();

    // Actions that hit one target between the same two steps come from one click.
    let moment = |position: usize| (actions[position].at, actions[position].after_steps);
    let clicks = targets.chunk_by(|(one, target), (next, next_target)| {
        moment(*one) == moment(*next) && target == next_target && *target != Some(Target::Other)
    });
    let faults = clicks.filter(|click| click[0].1.is_some());
    faults
        .map(|click| click[0].0..click[0].0 + click.len())
        .filter(|click| !restores_a_disk(&actions[click.clone()], BankChain::of(simulation)))
        .collect()
}

/// Whether messages are lost or damaged more often than before.
pub(crate) fn spoils_more(before: &Settings, after: &Settings) -> bool {
    after.loss > before.loss || after.corruption > before.corruption
}

/// Whether any of the actions edits a disk.
pub(crate) fn edits_a_disk(actions: &[Stamped]) -> bool {
    actions.iter().any(|stamped| matches!(stamped.action, Action::Edit { .. }))
}

/// Whether a click's first edit writes the committed block, as undoing a forgery does.
fn restores_a_disk(click: &[Stamped], chain: BankChain) -> bool {
    let first_edit = click.iter().find_map(|stamped| match stamped.action {
        Action::Edit { ref key, ref value, .. } => Some((key.parse::<ServerKey>().ok(), value)),
        _ => None,
    });
    let Some((Some(ServerKey::Block(index)), Some(text))) = first_edit else { return false };
    chain.block(index).is_some_and(|block| *block.text() == *text)
}

/// Returns the target of the action at this position, if that is a fault.
fn target(world: &World, position: usize) -> Option<Target> {
    use Action::*;
    let met = world.circumstances(position)?;
    match world.actions()[position].action {
        Crash { server } | Edit { server, .. } => Some(Target::Server(server)),
        Cut { from, to } => Some(Target::Link(from.min(to), from.max(to))),
        Partition { .. } if met.severed.len() >= met.restored.max(1) => Some(Target::Other),
        Network { settings } if spoils_more(&met.network, &settings) => Some(Target::Other),
        Stop { .. } | Pause { .. } | FillDisk { .. } | Isolate { .. } => Some(Target::Other),
        Drop { .. } | Delay { .. } | Duplicate { .. } | Tamper { .. } => Some(Target::Other),
        Lie { trick: Some(_), .. } => Some(Target::Other),
        _ => None,
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use crate::testing::{act, fresh};

    #[test]
    fn each_click_that_breaks_something_is_one_fault() {
        for (actions, faults) in [
            ("Alice: transfer Bob 10, heal, disk S1 5ms, nudge S1", 0),
            ("crash S1, crash S2, pause S3", 3),
            ("crash S1, restart S1, crash S1", 2),
            ("cut S1 -> S2, cut S2 -> S1", 1),
            ("cut S1 -> S2, cut S1 -> S3", 2),
            ("partition S1 | S2 S3 S4 S5, isolate S2, tamper S1 -> S3", 3),
            ("partition S1 | S2 S3 S4 S5, partition S1 | S2 S3 S4 S5", 1),
            ("partition S1 | S2 | S3 S4 S5, partition S1 S2 | S3 S4 S5", 1),
            ("partition S1 S2 | S3 S4 S5, partition S1 | S2 S3 S4 S5", 1),
            ("partition S1 S2 | S3 S4 S5, partition S1 S2 S3 | S4 S5", 2),
            ("isolate S1, partition S1 | S2 S3 S4 S5", 1),
            ("network delay=9ms-9ms loss=50%, network delay=1ms-1ms loss=20%", 1),
            ("crash S2, edit S2 block/2 \"a\", edit S2 block/3 \"b\", restart S2", 1),
        ] {
            let mut simulation = fresh(5);
            actions.split(", ").for_each(|action| act(&mut simulation, action));
            assert_eq!(list(&simulation, 0).len(), faults, "{actions}");
        }
    }
}
