//! Counts the faults among a run's actions.
//!
//! A fault is a crash, stop or pause of a server; a partition, an isolation or a cut link; a message
//! that is dropped, delayed, duplicated or tampered with; or a disk that is filled or edited.
//! Payments, restarts, healing, repairs and changes of settings are not faults.

use crate::base::{Endpoint, ServerId};
use crate::sim::{ActionKind, Stamped};

/// The part of the cluster that a fault hits.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Target {
    /// A server's process or disk.
    Server(ServerId),
    /// A link, in either direction.
    Link(Endpoint, Endpoint),
    Other,
}

/// Counts faults, one per click: cutting both directions of a link is one fault, and so is crashing
/// a server to write tampered blocks to its disk.
pub fn count(actions: &[Stamped]) -> usize {
    let is_same_click = |one: &Stamped, next: &Stamped| {
        (one.at, one.after_steps, target(one)) == (next.at, next.after_steps, target(next))
            && target(one) != Some(Target::Other)
    };
    actions.chunk_by(is_same_click).filter(|click| target(&click[0]).is_some()).count()
}

/// Returns the latest of the actions that is a fault.
pub fn latest(actions: &[Stamped]) -> Option<ActionKind<'_>> {
    actions.iter().rfind(|stamped| target(stamped).is_some()).map(|stamped| stamped.action.kind())
}

/// Whether any of the actions edits a disk.
pub fn edits_a_disk(actions: &[Stamped]) -> bool {
    actions.iter().any(|stamped| matches!(stamped.action.kind(), ActionKind::Edit { .. }))
}

/// Returns the target of an action that is a fault.
fn target(stamped: &Stamped) -> Option<Target> {
    use ActionKind::*;
    match stamped.action.kind() {
        Crash { server } | Edit { server, .. } => Some(Target::Server(server)),
        Cut { from, to } => Some(Target::Link(from.min(to), from.max(to))),
        Stop { .. } | Pause { .. } | FillDisk { .. } | Partition { .. } | Isolate { .. } => {
            Some(Target::Other)
        }
        Drop { .. } | Delay { .. } | Duplicate { .. } | Tamper { .. } => Some(Target::Other),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::Time;
    use crate::scenario::parse_action;

    #[test]
    fn each_click_that_breaks_something_is_one_fault() {
        for (actions, faults) in [
            ("Alice: transfer Bob 10, restart S1, heal, repair S2, disk S1 5ms, nudge S1", 0),
            ("crash S1, crash S2, pause S3", 3),
            ("crash S1, restart S1, crash S1", 2),
            ("cut S1 -> S2, cut S2 -> S1", 1),
            ("cut S1 -> S2, cut S1 -> S3", 2),
            ("partition S1 | S2 S3, isolate S2, tamper S1 -> S3, drop m4", 4),
            ("crash S2, edit S2 block/2 \"a\", edit S2 block/3 \"b\", restart S2", 1),
            ("edit S2 block/2 removed, edit S3 block/2 removed", 2),
        ] {
            let action = |text| parse_action(text).unwrap();
            let stamp = |text| Stamped { at: Time::ZERO, after_steps: 0, action: action(text) };
            let stamped: Vec<Stamped> = actions.split(", ").map(stamp).collect();
            assert_eq!(count(&stamped), faults, "{actions}");
        }
    }
}
