//! Encodes actions as bytes for a run's seal (replay checksum). The parent module describes the
//! format.

use super::{Encode, fields, list, variant};
use crate::action::{Action, Chaos, Trick};
use crate::legacy::action::{self as legacy, KeyAndValue};
use raftbank_bank::base::ServerId;
use raftbank_bank::channel::{Groups, LinkSettings, Settings};
use raftbank_bank::disk::order::Order;

impl Encode for Action {
    fn encode(&self, out: &mut Vec<u8>) {
        match self {
            Self::Crash { server } => variant(out, 0, &[server]),
            Self::Restart { server } => variant(out, 1, &[server]),
            Self::Isolate { server } => variant(out, 2, &[server]),
            Self::Partition { groups } => variant(out, 3, &[groups]),
            Self::Heal => variant(out, 4, &[]),
            Self::Unite => variant(out, 5, &[]),
            Self::Cut { from, to } => variant(out, 6, &[from, to]),
            Self::Mend { from, to } => variant(out, 7, &[from, to]),
            Self::Submit { client, operation, via } => variant(out, 8, &[client, operation, via]),
            Self::Network { settings } => variant(out, 9, &[settings]),
            Self::Link { from, to, settings } => variant(out, 10, &[from, to, settings]),
            Self::Tamper { from, to } => variant(out, 11, &[from, to]),
            Self::Pause { server } => variant(out, 12, &[server]),
            Self::Resume { server } => variant(out, 13, &[server]),
            Self::Clock { server, rate } => variant(out, 14, &[server, rate]),
            Self::Members { membership } => variant(out, 15, &[membership]),
            Self::TransferLeadership { to } => variant(out, 16, &[to]),
            Self::Stop { server } => variant(out, 17, &[server]),
            Self::Snapshot { server } => variant(out, 18, &[server]),
            Self::Drop { message } => variant(out, 19, &[message]),
            Self::Delay { message, by } => variant(out, 20, &[message, by]),
            Self::Duplicate { message } => variant(out, 21, &[message]),
            Self::Nudge { server } => variant(out, 22, &[server]),
            Self::Edit { server, key, value } => {
                edit(out, server, legacy::edit(key, value.as_deref()))
            }
            Self::Repair { server } => edit(out, server, legacy::repair_step(Some(Order::REQUEST))),
            Self::RepairStep { server, order } => edit(out, server, legacy::repair_step(*order)),
            Self::CancelRepair { server } => edit(out, server, legacy::cancel_repair()),
            Self::DiskSync { server, sync } => edit(out, server, legacy::disk_sync(*sync)),
            Self::Load { rate } => variant(out, 24, &[&rate.0]),
            Self::Chaos { strength } => variant(out, 25, &[strength]),
            Self::FillDisk { server } => variant(out, 26, &[server]),
            Self::Lie { server, trick } => variant(out, 27, &[server, trick]),
        }
    }
}

/// Encodes an edit, or an action that shares its code.
fn edit(out: &mut Vec<u8>, server: &ServerId, (key, value): KeyAndValue) {
    variant(out, 23, &[server, &key, &value]);
}

impl Encode for Groups {
    fn encode(&self, out: &mut Vec<u8>) {
        list(out, self.iter());
    }
}

impl Encode for Settings {
    fn encode(&self, out: &mut Vec<u8>) {
        let Self { delay_min, delay_max, loss, duplication, corruption } = self;
        fields(out, &[delay_min, delay_max, loss, duplication, corruption]);
    }
}

impl Encode for LinkSettings {
    fn encode(&self, out: &mut Vec<u8>) {
        let Self { delay_min, delay_max, loss } = self;
        fields(out, &[delay_min, delay_max, loss]);
    }
}

impl Encode for Chaos {
    fn encode(&self, out: &mut Vec<u8>) {
        let code = match self {
            Self::Off => 0,
            Self::Calm => 1,
            Self::Lossy => 2,
            Self::Hostile => 3,
        };
        variant(out, code, &[]);
    }
}

impl Encode for Trick {
    fn encode(&self, out: &mut Vec<u8>) {
        let code = match self {
            Self::InventPayments => 0,
            Self::TwoChains => 1,
            Self::VoteForAll => 2,
            Self::ForgetBlocks => 3,
            Self::ClaimMore => 4,
            Self::IgnorePayments => 5,
        };
        variant(out, code, &[]);
    }
}
