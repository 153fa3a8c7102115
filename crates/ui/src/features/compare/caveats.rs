//! The small print of Compare, which replays a Raft run's actions under another rule. Its sentences
//! say where the two sides did not get the same input, and whether an invariant was violated.

use super::rival_name;
use raftbank_bank::base::Time;
use raftbank_nakamoto::Comparison;
use raftbank_sim::action::Action;
use raftbank_sim::sim::Simulation;
use raftbank_text::{count, list};

/// Lists the differences between the two sides' input up to a time.
pub(super) fn caveats(comparison: &Comparison, run: &Simulation, at: Time) -> Vec<String> {
    let reloaded = (!run.initial_disks().is_empty()).then(|| {
        "This bank was reloaded, so the comparison starts there, with the balances that it had."
            .to_owned()
    });
    let mut kinds: Vec<&str> = Vec::new();
    for skipped in comparison.skipped().iter().take_while(|skipped| skipped.at <= at) {
        let kind = kind_of(&skipped.action);
        if !kinds.contains(&kind) {
            kinds.push(kind);
        }
    }
    let rival = rival_name(comparison.settings().protocol());
    let skipped = (!kinds.is_empty()).then(|| format!("Not replayed {rival}: {}.", list(&kinds)));
    let held_back = Some(comparison.held_back(at)).filter(|count| *count > 0).map(|payments| {
        format!(
            "Raft’s clients had too many requests waiting, so only the other side got {} of the load.",
            count(payments, "payment")
        )
    });
    [reloaded, skipped, held_back].into_iter().flatten().collect()
}

/// Names a kind of action that only Raft has.
fn kind_of(action: &Action) -> &'static str {
    use Action::*;
    match action {
        Edit { .. } | Tamper { .. } => "tampering",
        Repair { .. } | RepairStep { .. } | CancelRepair { .. } => "repairs",
        Drop { .. } | Delay { .. } | Duplicate { .. } => "changes to single messages",
        Members { .. } => "membership changes",
        TransferLeadership { .. } | Nudge { .. } => "forced elections",
        Snapshot { .. } => "snapshots",
        Clock { .. } => "clock changes",
        DiskSync { .. } => "slow disks",
        Lie { .. } => "lies",
        _ => "other actions",
    }
}

/// Describes the first violated invariant, if there is one.
pub(super) fn violation(comparison: &Comparison, run: &Simulation, at: Time) -> Option<String> {
    let raft = run.checkers().violations().next().map(|violation| violation.property.title());
    let raft = raft.map(|title| format!("Under Raft, {title} is violated. Workspace shows how."));
    let other = comparison.violations().iter().find(|violation| violation.at <= at);
    raft.or(other.map(|violation| format!("This is a bug in Raftbank: {violation}.")))
}
