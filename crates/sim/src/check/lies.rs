//! Detects the first Byzantine message that Raft cannot tolerate.
//!
//! Until then every invariant must hold: while a liar has had no chance to lie, or only uses tricks
//! (Byzantine behaviours) that cannot endanger safety. From then on, invariants that involve
//! several servers may be violated without a bug
//! ([`Violations::excuse_from_now`](super::violations::Violations::excuse_from_now)).

use super::{Checkers, Violation};
use crate::action::{Action, Trick};
use crate::trace::{Event, EventKind};
use raftbank_bank::base::{Endpoint, ServerId, Set};
use raftbank_bank::server::Packet;
use raftbank_raft::{AppendOutcome, Message};

impl Checkers {
    /// Returns each invariant's first violation that no lie excuses. It indicates a bug, or a rule
    /// that is switched off.
    pub(crate) fn unexcused(&self) -> impl Iterator<Item = &Violation> {
        self.violations.unexcused()
    }

    /// Returns whether a server has told a lie that can violate invariants.
    pub(crate) fn has_heard_lie(&self) -> bool {
        self.violations.has_excuse()
    }

    /// Inspects an event of a run with signatures, before the other checkers do.
    pub(super) fn observe_lies(&mut self, event: &Event) {
        match &event.kind {
            EventKind::Acted(action) => {
                if let Action::Lie { server, trick } = **action {
                    self.tricks.set(server, trick);
                }
            }
            EventKind::Sent(envelope) => {
                if let Endpoint::Server(sender) = envelope.from
                    && let Some(replica) = self.replicas.get_mut(&sender)
                    && self.tricks.endangers_safety(sender, replica.leads(), &envelope.packet)
                {
                    replica.has_lied = true;
                    self.violations.excuse_from_now();
                }
            }
            EventKind::Server(server, fact) => {
                if let (Some(accountability), Some(replica)) =
                    (&mut self.accountability, self.replicas.get(server))
                {
                    accountability.check_certificates(event, replica, fact);
                }
            }
            _ => {}
        }
    }
}

/// The Byzantine tricks that are switched on for each server.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Tricks(Set<(ServerId, Trick)>);

impl Tricks {
    /// Switches on one more trick for a server, or switches all off with `None`.
    fn set(&mut self, server: ServerId, trick: Option<Trick>) {
        match trick {
            Some(trick) => _ = self.0.insert((server, trick)),
            None => self.0.retain(|(liar, _)| *liar != server),
        }
    }

    /// Returns whether a message is a lie that can endanger safety. `leads` is true if its sender
    /// is a leader.
    fn endangers_safety(&self, sender: ServerId, leads: bool, packet: &Packet) -> bool {
        let mut tricks = self.0.iter().filter(|(liar, _)| *liar == sender);
        tricks.any(|(_, trick)| match trick {
            // A leader with this trick runs a second copy of itself for the other chain, and any
            // message may come from that copy.
            Trick::TwoChains => leads,
            Trick::VoteForAll => matches!(
                packet,
                Packet::Raft(Message::RequestVoteReply(vote), _) if vote.granted && !vote.pre_vote
            ),
            Trick::ForgetBlocks => matches!(
                packet,
                Packet::Raft(Message::AppendEntriesReply(reply), _)
                    if matches!(reply.outcome, AppendOutcome::Accepted { .. })
            ),
            // Honest servers reject forged payments and certificates, and an ignored payment only
            // stalls its client.
            Trick::InventPayments | Trick::ClaimMore | Trick::IgnorePayments => false,
        })
    }
}
