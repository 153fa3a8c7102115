//! Actions as text: `crash S1`, `Alice: transfer Bob 4 via S2`.

use super::Action;
use crate::bank::Operation;
use crate::base::random::percent;
use std::fmt;

impl fmt::Display for Action {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Crash { server } => write!(f, "crash {server}"),
            Self::Restart { server } => write!(f, "restart {server}"),
            Self::Isolate { server } => write!(f, "isolate {server}"),
            Self::Partition { groups } => {
                f.write_str("partition ")?;
                for (position, group) in groups.iter().enumerate() {
                    f.write_str(if position == 0 { "" } else { " | " })?;
                    for (position, member) in group.iter().enumerate() {
                        write!(f, "{}{member}", if position == 0 { "" } else { " " })?;
                    }
                }
                Ok(())
            }
            Self::Heal => f.write_str("heal"),
            Self::Unite => f.write_str("unite"),
            Self::Cut { from, to } => write!(f, "cut {from} -> {to}"),
            Self::Mend { from, to } => write!(f, "mend {from} -> {to}"),
            Self::Submit { client, operation, via } => {
                match operation {
                    Operation::Transfer { to, amount } => {
                        write!(f, "{client}: transfer {to} {amount}")?;
                    }
                    Operation::Balance => write!(f, "{client}: balance")?,
                }
                via.map_or(Ok(()), |server| write!(f, " via {server}"))
            }
            Self::Network { settings } => write!(f, "network {settings}"),
            Self::Link { from, to, settings: Some(settings) } => {
                write!(f, "link {from} -> {to} {settings}")
            }
            Self::Link { from, to, settings: None } => {
                write!(f, "link {from} -> {to} like the others")
            }
            Self::Tamper { from, to } => write!(f, "tamper {from} -> {to}"),
            Self::Pause { server } => write!(f, "pause {server}"),
            Self::Resume { server } => write!(f, "resume {server}"),
            Self::Clock { server, rate } => write!(f, "clock {server} {}", percent(*rate)),
            Self::Members { membership } => write!(f, "members {membership}"),
            Self::TransferLeadership { to } => write!(f, "transfer leadership {to}"),
            Self::Stop { server } => write!(f, "stop {server}"),
            Self::Snapshot { server } => write!(f, "snapshot {server}"),
            Self::Drop { message } => write!(f, "drop m{}", message.0),
            Self::Delay { message, by } => write!(f, "delay m{} {by}", message.0),
            Self::Duplicate { message } => write!(f, "duplicate m{}", message.0),
            Self::Nudge { server } => write!(f, "nudge {server}"),
            Self::Edit { server, .. } if self.repaired().is_some() => write!(f, "repair {server}"),
            Self::Edit { server, key, value: Some(value) } => {
                write!(f, "edit {server} {} {value:?}", Key(key))
            }
            Self::Edit { server, key, value: None } => {
                write!(f, "edit {server} {} removed", Key(key))
            }
            Self::Load { rate } => write!(f, "load {rate}"),
            Self::Chaos { strength } => write!(f, "chaos {}", strength.word()),
            Self::FillDisk { server } => write!(f, "fill disk {server}"),
            Self::Lie { server, trick: Some(trick) } => write!(f, "lie {server} {trick}"),
            Self::Lie { server, trick: None } => write!(f, "lie {server} off"),
        }
    }
}

/// A key on a disk, in quotes unless it is one plain word: anybody may have put any key there.
struct Key<'a>(&'a str);

impl fmt::Display for Key<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let special =
            |c: char| c.is_whitespace() || c.is_control() || matches!(c, '"' | '\'' | '|');
        let plain = !self.0.is_empty() && !self.0.contains(special);
        if plain { f.write_str(self.0) } else { write!(f, "{:?}", self.0) }
    }
}
