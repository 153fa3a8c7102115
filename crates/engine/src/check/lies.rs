//! When a lie is told that Raft cannot survive.
//!
//! Until then every promise holds in full: while a liar has had no occasion to lie, and whatever it does
//! by tricks that honest servers see through. From then on the promises about several servers together may
//! break without a bug ([`Violations::excuse_from_now`](super::violations::Violations::excuse_from_now)).

use super::{Checkers, Violation};
use crate::action::{ActionKind, Trick};
use crate::base::{Endpoint, ServerId, Set};
use crate::raft::{AppendOutcome, Message};
use crate::server::Packet;
use crate::trace::{Event, EventKind};

impl Checkers {
    /// Of each property, the first violation that no lie excuses: a bug, or a rule that is off.
    pub(crate) fn unexcused(&self) -> impl Iterator<Item = &Violation> {
        self.violations.unexcused()
    }

    /// Whether a lie was told that can break promises.
    pub(crate) fn has_heard_lie(&self) -> bool {
        self.violations.has_excuse()
    }

    /// Looks at an event of a run in which servers sign, before the other judges do.
    pub(super) fn observe_lies(&mut self, event: &Event) {
        match &event.what {
            EventKind::Acted(action) => {
                if let ActionKind::Lie { server, trick } = action.kind() {
                    self.tricks.set(server, trick);
                }
            }
            EventKind::Sent(passage) => {
                if let Endpoint::Server(sender) = passage.from
                    && let Some(replica) = self.replicas.get_mut(&sender)
                    && self.tricks.endangers_safety(sender, replica.leads(), &passage.packet)
                {
                    replica.has_lied = true;
                    self.violations.excuse_from_now();
                }
            }
            EventKind::Server(server, fact) => {
                if let (Some(trial), Some(replica)) = (&mut self.trial, self.replicas.get(server)) {
                    trial.check_certificates(event, replica, fact);
                }
            }
            _ => {}
        }
    }
}

/// The tricks that are switched on.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Tricks(Set<(ServerId, Trick)>);

impl Tricks {
    /// A server takes up one more trick, or gives up all.
    fn set(&mut self, server: ServerId, trick: Option<Trick>) {
        match trick {
            Some(trick) => _ = self.0.insert((server, trick)),
            None => self.0.retain(|(liar, _)| *liar != server),
        }
    }

    /// Whether a message is such a lie. `leads` tells whether its sender leads.
    fn endangers_safety(&self, sender: ServerId, leads: bool, packet: &Packet) -> bool {
        let mut tricks = self.0.iter().filter(|(liar, _)| *liar == sender);
        tricks.any(|(_, trick)| match trick {
            // Any message may come from its twin.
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
            Trick::InventPayments | Trick::ClaimMore | Trick::IgnorePayments => false,
        })
    }
}
