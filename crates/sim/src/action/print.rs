//! Formats actions as text: `crash S1`, `Alice: transfer Bob 4 via S2`.
//!
//! This is the text of scenarios and run files, so [`parse_action`](super::parse_action) must be
//! able to read it back.

use super::Action;
use raftbank_bank::bank::Operation;
use raftbank_bank::base::random::percent;
use raftbank_bank::disk::order::ORDER_KEY;
use std::fmt;

impl fmt::Display for Action {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Action::Crash { server } => write!(f, "crash {server}"),
            Action::Restart { server } => write!(f, "restart {server}"),
            Action::Isolate { server } => write!(f, "isolate {server}"),
            Action::Partition { ref groups } => {
                f.write_str("partition ")?;
                for (position, group) in groups.iter().enumerate() {
                    f.write_str(if position == 0 { "" } else { " | " })?;
                    for (position, member) in group.iter().enumerate() {
                        write!(f, "{}{member}", if position == 0 { "" } else { " " })?;
                    }
                }
                Ok(())
            }
            Action::Heal => f.write_str("heal"),
            Action::Unite => f.write_str("unite"),
            Action::Cut { from, to } => write!(f, "cut {from} -> {to}"),
            Action::Mend { from, to } => write!(f, "mend {from} -> {to}"),
            Action::Submit { client, operation, via } => {
                match operation {
                    Operation::Transfer { to, amount } => {
                        write!(f, "{client}: transfer {to} {amount}")?;
                    }
                    Operation::Balance => write!(f, "{client}: balance")?,
                }
                via.map_or(Ok(()), |server| write!(f, " via {server}"))
            }
            Action::Network { settings } => write!(f, "network {settings}"),
            Action::Link { from, to, settings: Some(settings) } => {
                write!(f, "link {from} -> {to} {settings}")
            }
            Action::Link { from, to, settings: None } => {
                write!(f, "link {from} -> {to} like the others")
            }
            Action::Tamper { from, to } => write!(f, "tamper {from} -> {to}"),
            Action::Pause { server } => write!(f, "pause {server}"),
            Action::Resume { server } => write!(f, "resume {server}"),
            Action::Clock { server, rate } => write!(f, "clock {server} {}", percent(rate)),
            Action::Members { ref membership } => write!(f, "members {membership}"),
            Action::TransferLeadership { to } => write!(f, "transfer leadership {to}"),
            Action::Stop { server } => write!(f, "stop {server}"),
            Action::Snapshot { server } => write!(f, "snapshot {server}"),
            Action::Drop { message } => write!(f, "drop m{}", message.0),
            Action::Delay { message, by } => write!(f, "delay m{} {by}", message.0),
            Action::Duplicate { message } => write!(f, "duplicate m{}", message.0),
            Action::Nudge { server } => write!(f, "nudge {server}"),
            Action::Repair { server } => write!(f, "repair {server}"),
            Action::CancelRepair { server } => write!(f, "cancel repair {server}"),
            // A step of a disk repair has no keyword. It is printed as an edit of the repair's
            // *order*, the record on the disk that holds the repair's state.
            Action::RepairStep { server, order: Some(order) } => {
                write!(f, "edit {server} {ORDER_KEY} \"{order}\"")
            }
            Action::RepairStep { server, order: None } => {
                write!(f, "edit {server} {ORDER_KEY} removed")
            }
            Action::DiskSync { server, sync } => write!(f, "disk {server} {sync}"),
            Action::Edit { server, ref key, value: Some(ref value) } => {
                write!(f, "edit {server} {} {value:?}", Key(key))
            }
            Action::Edit { server, ref key, value: None } => {
                write!(f, "edit {server} {} removed", Key(key))
            }
            Action::Load { rate } => write!(f, "load {rate}"),
            Action::Chaos { strength } => write!(f, "chaos {}", strength.word()),
            Action::FillDisk { server } => write!(f, "fill disk {server}"),
            Action::Lie { server, trick: Some(trick) } => write!(f, "lie {server} {trick}"),
            Action::Lie { server, trick: None } => write!(f, "lie {server} off"),
        }
    }
}

/// A disk key, quoted unless it is one plain word, since a user may edit any key.
struct Key<'a>(&'a str);

impl fmt::Display for Key<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let special = |character: char| {
            character.is_whitespace()
                || character.is_control()
                || matches!(character, '"' | '\'' | '|')
        };
        let plain = !self.0.is_empty() && !self.0.contains(special);
        if plain { f.write_str(self.0) } else { write!(f, "{:?}", self.0) }
    }
}
