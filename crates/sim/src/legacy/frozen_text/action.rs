//! The text of actions as release 0.2.0 printed it. It must not change, because the replay
//! checksums of older runs are hashes of it (see the parent module).

use super::{Frozen, join, put, put_formatted};
use crate::action::{Action, Chaos, LoadRate, Trick};
use crate::legacy::action::{KeyAndValue, cancel_repair, disk_sync, repair_step};
use raftbank_bank::bank::Operation;
use raftbank_bank::base::{ServerId, Span};
use raftbank_bank::channel::{Groups, LinkSettings, Settings};

impl Frozen for Action {
    fn write(&self, out: &mut Vec<u8>) {
        match self {
            Self::Crash { server } => put(out, "crash {}", &[server]),
            Self::Restart { server } => put(out, "restart {}", &[server]),
            Self::Isolate { server } => put(out, "isolate {}", &[server]),
            Self::Partition { groups } => put(out, "partition {}", &[groups]),
            Self::Heal => "heal".write(out),
            Self::Unite => "unite".write(out),
            Self::Cut { from, to } => put(out, "cut {} -> {}", &[from, to]),
            Self::Mend { from, to } => put(out, "mend {} -> {}", &[from, to]),
            Self::Submit { client, operation, via } => {
                match operation {
                    Operation::Transfer { to, amount } => {
                        put(out, "{}: transfer {} {}", &[client, to, amount]);
                    }
                    Operation::Balance => put(out, "{}: balance", &[client]),
                }
                if let Some(server) = via {
                    put(out, " via {}", &[server]);
                }
            }
            Self::Network { settings } => put(out, "network {}", &[settings]),
            Self::Link { from, to, settings: Some(settings) } => {
                put(out, "link {} -> {} {}", &[from, to, settings]);
            }
            Self::Link { from, to, settings: None } => {
                put(out, "link {} -> {} like the others", &[from, to]);
            }
            Self::Tamper { from, to } => put(out, "tamper {} -> {}", &[from, to]),
            Self::Pause { server } => put(out, "pause {}", &[server]),
            Self::Resume { server } => put(out, "resume {}", &[server]),
            Self::Clock { server, rate } => put(out, "clock {} {}", &[server, &Percent(*rate)]),
            Self::Members { membership } => put(out, "members {}", &[membership]),
            Self::TransferLeadership { to } => put(out, "transfer leadership {}", &[to]),
            Self::Stop { server } => put(out, "stop {}", &[server]),
            Self::Snapshot { server } => put(out, "snapshot {}", &[server]),
            Self::Drop { message } => put(out, "drop m{}", &[&message.0]),
            Self::Delay { message, by } => put(out, "delay m{} {}", &[&message.0, by]),
            Self::Duplicate { message } => put(out, "duplicate m{}", &[&message.0]),
            Self::Nudge { server } => put(out, "nudge {}", &[server]),
            // A request for a repair is stored as an edit of a special key, but has its own text.
            Self::Repair { server } => put(out, "repair {}", &[server]),
            Self::Edit { server, key, value } => edit(out, server, (key.clone(), value.clone())),
            Self::RepairStep { server, order } => edit(out, server, repair_step(*order)),
            Self::CancelRepair { server } => edit(out, server, cancel_repair()),
            Self::DiskSync { server, sync } => edit(out, server, disk_sync(*sync)),
            Self::Load { rate: LoadRate(0) } => "load off".write(out),
            Self::Load { rate } => put(out, "load {}/s", &[&Decimal(rate.0, 3)]),
            Self::Chaos { strength } => put(out, "chaos {}", &[strength]),
            Self::FillDisk { server } => put(out, "fill disk {}", &[server]),
            Self::Lie { server, trick: Some(trick) } => put(out, "lie {} {}", &[server, trick]),
            Self::Lie { server, trick: None } => put(out, "lie {} off", &[server]),
        }
    }
}

fn edit(out: &mut Vec<u8>, server: &ServerId, (key, value): KeyAndValue) {
    let is_special = |c: char| c.is_whitespace() || c.is_control() || matches!(c, '"' | '\'' | '|');
    if key.is_empty() || key.contains(is_special) {
        put(out, "edit {} {} ", &[server, &Quoted(&key)]);
    } else {
        put(out, "edit {} {} ", &[server, &key.as_str()]);
    }
    match value {
        Some(value) => Quoted(&value).write(out),
        None => "removed".write(out),
    }
}

/// A string in double quotes, with Rust's escapes.
struct Quoted<'a>(&'a str);

impl Frozen for Quoted<'_> {
    fn write(&self, out: &mut Vec<u8>) {
        put_formatted(out, format_args!("{:?}", self.0));
    }
}

/// A fixed-point number and its count of decimals. Trailing zeros are not written.
struct Decimal(u32, u32);

impl Frozen for Decimal {
    fn write(&self, out: &mut Vec<u8>) {
        let (unit, decimals) = (10_u32.pow(self.1), self.1 as usize);
        let digits = format!("{}.{:0decimals$}", self.0 / unit, self.0 % unit);
        digits.trim_end_matches('0').trim_end_matches('.').write(out);
    }
}

/// A rate in parts per million, written as a percentage.
struct Percent(u32);

impl Frozen for Percent {
    fn write(&self, out: &mut Vec<u8>) {
        put(out, "{}%", &[&Decimal(self.0, 4)]);
    }
}

impl Frozen for Span {
    fn write(&self, out: &mut Vec<u8>) {
        match self.0 {
            us if us % 1_000_000 == 0 => put(out, "{}s", &[&(us / 1_000_000)]),
            us if us % 1000 == 0 => put(out, "{}ms", &[&(us / 1000)]),
            us => put(out, "{}us", &[&us]),
        }
    }
}

impl Frozen for Groups {
    fn write(&self, out: &mut Vec<u8>) {
        for (position, group) in self.iter().enumerate() {
            if position > 0 {
                " | ".write(out);
            }
            join(out, group.iter().copied(), " ");
        }
    }
}

impl Frozen for Settings {
    fn write(&self, out: &mut Vec<u8>) {
        let Self { delay_min, delay_max, loss, duplication, corruption } = *self;
        let link = LinkSettings { delay_min, delay_max, loss };
        put(out, "{} duplication={}", &[&link, &Percent(duplication)]);
        if corruption > 0 {
            put(out, " corruption={}", &[&Percent(corruption)]);
        }
    }
}

impl Frozen for LinkSettings {
    fn write(&self, out: &mut Vec<u8>) {
        put(out, "delay={}-{} loss={}", &[&self.delay_min, &self.delay_max, &Percent(self.loss)]);
    }
}

impl Frozen for Chaos {
    fn write(&self, out: &mut Vec<u8>) {
        let text = match self {
            Self::Off => "off",
            Self::Calm => "calm",
            Self::Lossy => "lossy",
            Self::Hostile => "hostile",
        };
        text.write(out);
    }
}

impl Frozen for Trick {
    fn write(&self, out: &mut Vec<u8>) {
        let text = match self {
            Self::InventPayments => "invent-payments",
            Self::TwoChains => "two-chains",
            Self::VoteForAll => "vote-for-all",
            Self::ForgetBlocks => "forget-blocks",
            Self::ClaimMore => "claim-more",
            Self::IgnorePayments => "ignore-payments",
        };
        text.write(out);
    }
}
