//! Puts an action, such as a crash or a payment, into words for the page. The scenario language
//! words actions differently, and its wording cannot change because existing scenario files use it.

use raftbank_bank::bank::Operation;
use raftbank_bank::base::Time;
use raftbank_bank::base::random::percent;
use raftbank_sim::sim::Action;
use raftbank_text::list_or_nobody;
use raftbank_text::time::seconds;
use raftbank_why::took;

/// Names an action in a short sentence without a full stop: `Alice pays`.
pub(crate) fn name(action: &Action) -> String {
    match *action {
        Action::Crash { server } => format!("{server} crashes"),
        Action::Restart { server } => format!("{server} restarts"),
        Action::Isolate { server } => format!("{server} is cut off"),
        Action::Partition { .. } => "The network is partitioned".to_owned(),
        Action::Heal => "The network heals".to_owned(),
        Action::Unite => "The partition ends".to_owned(),
        Action::Cut { from, to } => format!("The link from {from} to {to} is cut"),
        Action::Mend { from, to } => format!("The link from {from} to {to} is restored"),
        Action::Submit { client, operation: Operation::Transfer { .. }, .. } => {
            format!("{client} pays")
        }
        Action::Submit { client, .. } => format!("{client} checks the balance"),
        Action::Load { .. } => "Automatic payments change".to_owned(),
        Action::Chaos { .. } => "Random faults change".to_owned(),
        Action::Network { .. } => "The network changes".to_owned(),
        Action::Link { from, to, .. } => format!("The link from {from} to {to} changes"),
        Action::Tamper { .. } => "A block is altered".to_owned(),
        Action::Pause { server } => format!("{server} pauses"),
        Action::Resume { server } => format!("{server} resumes"),
        Action::Clock { server, .. } => format!("{server}’s clock changes"),
        Action::Members { .. } => "The members change".to_owned(),
        Action::TransferLeadership { to } => format!("{to} is asked to lead"),
        Action::Stop { server } => format!("{server} shuts down"),
        Action::Snapshot { server } => format!("{server} takes a snapshot"),
        Action::Drop { .. } => "A message is lost".to_owned(),
        Action::Delay { .. } => "A message is late".to_owned(),
        Action::Duplicate { .. } => "A message comes twice".to_owned(),
        Action::Nudge { server } => format!("{server} times out"),
        Action::Repair { server } | Action::RepairStep { server, .. } => {
            format!("{server} is repaired")
        }
        Action::CancelRepair { server } => format!("{server}’s repair is cancelled"),
        Action::DiskSync { server, sync } => {
            format!("{server}’s disk syncs in {}", took(sync))
        }
        Action::Edit { server, .. } => format!("{server}’s disk is edited"),
        Action::FillDisk { server } => format!("{server}’s disk is full"),
        Action::Lie { server, trick: Some(_) } => format!("{server} lies"),
        Action::Lie { server, trick: None } => format!("{server} stops lying"),
    }
}

/// Continues an action's [`name`] with its details: `Alice pays Bob 10 via S1`.
pub(crate) fn describe(action: &Action) -> String {
    let details = match *action {
        Action::Submit { operation, via, .. } => {
            let via = via.map_or(String::new(), |server| format!(" via {server}"));
            match operation {
                Operation::Transfer { to, amount } => format!(" {to} {amount}{via}"),
                Operation::Balance => via,
            }
        }
        Action::Partition { ref groups } => {
            let groups: Vec<String> = groups.iter().map(list_or_nobody).collect();
            format!(": {}", groups.join(" | "))
        }
        Action::Members { ref membership } => {
            format!(": only {} should vote", list_or_nobody(membership.voters()))
        }
        Action::Tamper { from, to } => format!(": the next one from {from} to {to}"),
        Action::Clock { rate, .. } => format!(" to {} speed", percent(rate)),
        Action::Link { settings: None, .. } => " back to the default".to_owned(),
        Action::Link { settings: Some(settings), .. } => format!(": {settings}"),
        Action::Network { settings } => format!(": {settings}"),
        Action::Load { rate } => format!(": {rate}"),
        Action::Chaos { strength } => format!(": {}", strength.word()),
        Action::Delay { by, .. } => format!(" by {}", took(by)),
        Action::Edit { ref key, .. } => format!(": {key}"),
        Action::Lie { trick: Some(trick), .. } => format!(": {trick}"),
        _ => String::new(),
    };
    name(action) + &details
}

/// Names a branch after the action that created it: `S2 crashes at 1.2 s`.
pub(crate) fn branch_name(action: &Action, at: Time) -> String {
    format!("{} at {}", name(action), seconds(at.0, 1))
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
            ("load 5/s", "Automatic payments change: 5/s"),
        ] {
            assert_eq!(describe(&parse_action(action).unwrap()), expected);
        }
    }
}
