//! The view of an [`Action`] on which all code matches, with one variant for each kind of action.

use super::{Action, Chaos, LoadRate, Trick};
use crate::legacy::action::decode_edit;
use raftbank_bank::bank::Operation;
use raftbank_bank::base::random::Ppm;
use raftbank_bank::base::{ClientId, Endpoint, Membership, MessageId, ServerId, Span};
use raftbank_bank::channel::{Groups, LinkSettings, Settings};
use raftbank_bank::disk::order::Order;

/// A decoded [`Action`]. Variants without a comment are those of `Action` with the same name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ActionKind<'a> {
    Crash {
        server: ServerId,
    },
    Restart {
        server: ServerId,
    },
    Isolate {
        server: ServerId,
    },
    Partition {
        groups: &'a Groups,
    },
    Heal,
    Unite,
    Cut {
        from: Endpoint,
        to: Endpoint,
    },
    Mend {
        from: Endpoint,
        to: Endpoint,
    },
    Submit {
        client: ClientId,
        operation: Operation,
        via: Option<ServerId>,
    },
    Network {
        settings: Settings,
    },
    Link {
        from: Endpoint,
        to: Endpoint,
        settings: Option<LinkSettings>,
    },
    Tamper {
        from: ServerId,
        to: ServerId,
    },
    Pause {
        server: ServerId,
    },
    Resume {
        server: ServerId,
    },
    Clock {
        server: ServerId,
        rate: Ppm,
    },
    Members {
        membership: &'a Membership,
    },
    TransferLeadership {
        to: ServerId,
    },
    Stop {
        server: ServerId,
    },
    Snapshot {
        server: ServerId,
    },
    Drop {
        message: MessageId,
    },
    Delay {
        message: MessageId,
        by: Span,
    },
    Duplicate {
        message: MessageId,
    },
    Nudge {
        server: ServerId,
    },
    Load {
        rate: LoadRate,
    },
    Chaos {
        strength: Chaos,
    },
    FillDisk {
        server: ServerId,
    },
    Lie {
        server: ServerId,
        trick: Option<Trick>,
    },
    /// Changes or removes a key on a disk. None of the variants below is an edit.
    Edit {
        server: ServerId,
        key: &'a str,
        value: Option<&'a str>,
    },
    /// Requests a repair: [`Action::repair`].
    Repair {
        server: ServerId,
    },
    /// An internal step of a repair, which replaces or removes the repair order on the server's
    /// disk.
    RepairStep {
        server: ServerId,
        order: Option<Order>,
    },
    /// Ends a repair early: [`Action::cancel_repair`].
    CancelRepair {
        server: ServerId,
    },
    /// Sets the time that a server's disk takes to sync: [`Action::disk_sync`].
    DiskSync {
        server: ServerId,
        sync: Span,
    },
}

impl Action {
    /// Decodes the action.
    pub fn kind(&self) -> ActionKind<'_> {
        use ActionKind as Kind;
        match *self {
            Self::Crash { server } => Kind::Crash { server },
            Self::Restart { server } => Kind::Restart { server },
            Self::Isolate { server } => Kind::Isolate { server },
            Self::Partition { ref groups } => Kind::Partition { groups },
            Self::Heal => Kind::Heal,
            Self::Unite => Kind::Unite,
            Self::Cut { from, to } => Kind::Cut { from, to },
            Self::Mend { from, to } => Kind::Mend { from, to },
            Self::Submit { client, operation, via } => Kind::Submit { client, operation, via },
            Self::Network { settings } => Kind::Network { settings },
            Self::Link { from, to, settings } => Kind::Link { from, to, settings },
            Self::Tamper { from, to } => Kind::Tamper { from, to },
            Self::Pause { server } => Kind::Pause { server },
            Self::Resume { server } => Kind::Resume { server },
            Self::Clock { server, rate } => Kind::Clock { server, rate },
            Self::Members { ref membership } => Kind::Members { membership },
            Self::TransferLeadership { to } => Kind::TransferLeadership { to },
            Self::Stop { server } => Kind::Stop { server },
            Self::Snapshot { server } => Kind::Snapshot { server },
            Self::Drop { message } => Kind::Drop { message },
            Self::Delay { message, by } => Kind::Delay { message, by },
            Self::Duplicate { message } => Kind::Duplicate { message },
            Self::Nudge { server } => Kind::Nudge { server },
            Self::Load { rate } => Kind::Load { rate },
            Self::Chaos { strength } => Kind::Chaos { strength },
            Self::FillDisk { server } => Kind::FillDisk { server },
            Self::Lie { server, trick } => Kind::Lie { server, trick },
            Self::Edit { server, ref key, ref value } => decode_edit(server, key, value.as_deref()),
        }
    }

    /// Returns the server whose repair this action requests, if any.
    pub fn repaired(&self) -> Option<ServerId> {
        let ActionKind::Repair { server } = self.kind() else { return None };
        Some(server)
    }

    /// Returns the server, if this action requests its repair or is a later step of that repair.
    pub fn repair_step(&self) -> Option<ServerId> {
        match self.kind() {
            ActionKind::Repair { server } | ActionKind::RepairStep { server, order: Some(_) } => {
                Some(server)
            }
            _ => None,
        }
    }
}
