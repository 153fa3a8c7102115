//! Puts an action, such as a crash or a payment, into words for the page. The scenario language
//! words actions differently, and its wording cannot change because existing scenario files use it.

use raftbank_bank::bank::Operation;
use raftbank_bank::base::random::percent;
use raftbank_sim::sim::{Action, ActionKind};
use raftbank_text::list_or_nobody;
use raftbank_why::took;

/// Names an action in a short sentence without a full stop: `Alice pays`.
pub fn name(action: &Action) -> String {
    match action.kind() {
        ActionKind::Crash { server } => format!("{server} crashes"),
        ActionKind::Restart { server } => format!("{server} restarts"),
        ActionKind::Isolate { server } => format!("{server} is cut off"),
        ActionKind::Partition { .. } => "The network is partitioned".to_owned(),
        ActionKind::Heal | ActionKind::Unite => "The network heals".to_owned(),
        ActionKind::Cut { from, to } => format!("The link from {from} to {to} is cut"),
        ActionKind::Mend { from, to } => format!("The link from {from} to {to} is restored"),
        ActionKind::Submit { client, operation: Operation::Transfer { .. }, .. } => {
            format!("{client} pays")
        }
        ActionKind::Submit { client, .. } => format!("{client} checks the balance"),
        ActionKind::Load { .. } => "The load changes".to_owned(),
        ActionKind::Chaos { .. } => "Random faults change".to_owned(),
        ActionKind::Network { .. } => "The network changes".to_owned(),
        ActionKind::Link { from, to, .. } => format!("The link from {from} to {to} changes"),
        ActionKind::Tamper { .. } => "A block is altered".to_owned(),
        ActionKind::Pause { server } => format!("{server} pauses"),
        ActionKind::Resume { server } => format!("{server} resumes"),
        ActionKind::Clock { server, .. } => format!("{server}’s clock changes"),
        ActionKind::Members { .. } => "The members change".to_owned(),
        ActionKind::TransferLeadership { to } => format!("{to} is asked to lead"),
        ActionKind::Stop { server } => format!("{server} shuts down"),
        ActionKind::Snapshot { server } => format!("{server} takes a snapshot"),
        ActionKind::Drop { .. } => "A message is lost".to_owned(),
        ActionKind::Delay { .. } => "A message is late".to_owned(),
        ActionKind::Duplicate { .. } => "A message comes twice".to_owned(),
        ActionKind::Nudge { server } => format!("{server} times out"),
        ActionKind::Repair { server } | ActionKind::RepairStep { server, .. } => {
            format!("{server} is repaired")
        }
        ActionKind::CancelRepair { server } => format!("{server}’s repair is cancelled"),
        ActionKind::DiskSync { server, sync } => {
            format!("{server}’s disk syncs in {}", took(sync))
        }
        ActionKind::Edit { server, .. } => format!("{server}’s disk is edited"),
        ActionKind::FillDisk { server } => format!("{server}’s disk is full"),
        ActionKind::Lie { server, trick: Some(_) } => format!("{server} lies"),
        ActionKind::Lie { server, trick: None } => format!("{server} stops lying"),
        _ => action.to_string(),
    }
}

/// Continues an action's [`name`] with its details: `Alice pays Bob 10 via S1`.
pub(crate) fn describe(action: &Action) -> String {
    let details = match action.kind() {
        ActionKind::Submit { operation, via, .. } => {
            let via = via.map_or(String::new(), |server| format!(" via {server}"));
            match operation {
                Operation::Transfer { to, amount } => format!(" {to} {amount}{via}"),
                Operation::Balance => via,
            }
        }
        ActionKind::Partition { groups } => {
            let groups: Vec<String> = groups.iter().map(list_or_nobody).collect();
            format!(": {}", groups.join(" | "))
        }
        ActionKind::Members { membership } => {
            format!(": only {} should vote", list_or_nobody(membership.voters()))
        }
        ActionKind::Tamper { from, to } => format!(": the next one from {from} to {to}"),
        ActionKind::Clock { rate, .. } => format!(" to {} speed", percent(rate)),
        ActionKind::Link { settings: None, .. } => " back to the default".to_owned(),
        ActionKind::Link { settings: Some(settings), .. } => format!(": {settings}"),
        ActionKind::Network { settings } => format!(": {settings}"),
        ActionKind::Load { rate } => format!(": {rate}"),
        ActionKind::Chaos { strength } => format!(": {}", strength.word()),
        ActionKind::Delay { by, .. } => format!(" by {}", took(by)),
        ActionKind::Edit { key, .. } => format!(": {key}"),
        ActionKind::Lie { trick: Some(trick), .. } => format!(": {trick}"),
        _ => String::new(),
    };
    name(action) + &details
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftbank_scenario::parse_action;

    #[test]
    fn a_description_has_the_details_of_its_action() {
        for (action, expected) in [
            ("crash S2", "S2 crashes"),
            ("Alice: transfer Bob 10 via S1", "Alice pays Bob 10 via S1"),
            ("Alice: balance", "Alice checks the balance"),
            ("partition S1 S2 | S3", "The network is partitioned: S1 and S2 | S3"),
            ("mend S1 -> S2", "The link from S1 to S2 is restored"),
            ("clock S1 150%", "S1’s clock changes to 150% speed"),
            ("delay m4 1500ms", "A message is late by 1.5 s"),
            ("disk S1 800ms", "S1’s disk syncs in 800 ms"),
            ("load 5/s", "The load changes: 5/s"),
        ] {
            assert_eq!(describe(&parse_action(action).unwrap()), expected);
        }
    }
}
