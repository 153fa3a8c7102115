//! Explains which servers can reach each other, and why not.
//!
//! The faults come from actions of the user, or of chaos mode, which injects them at random.
//! `link_history` lists those actions, and `describe` turns a finding into a sentence.

use super::Reason;
use super::context::{ExplainContext, goes_down};
use super::facts::{DropCause, NetworkFact, ServerFact};
use super::links::{Link, LinkChange};
use raftbank_bank::base::{Endpoint, ServerId, Time};
use raftbank_bank::channel::DropReason;
use raftbank_sim::action::Action;
use raftbank_sim::trace::{Event, EventId, EventKind};

/// A directed link that drops all messages.
#[derive(Clone, Copy)]
struct Gap<'a> {
    reason: DropReason,
    /// The action that broke the link, if it is known.
    since: Option<LinkChange<'a>>,
}

impl<'a> ExplainContext<'a> {
    /// Explains why a server cannot talk to another: the other is not running, or the link is
    /// broken in at least one direction.
    pub(crate) fn unreachable(&self, one: ServerId, other: ServerId) -> Option<Reason> {
        self.not_running(other).or_else(|| self.link_broken(one, other))
    }

    /// Explains why a link is broken in either direction; `None` if it works both ways.
    pub(crate) fn link_broken(&self, one: ServerId, other: ServerId) -> Option<Reason> {
        let (from, to, both_ways, Gap { reason, since }) =
            match (self.gap(one, other), self.gap(other, one)) {
                (Some(there), Some(back)) => {
                    // They have been cut off from each other only since the second direction broke.
                    // That action is named only if the actions behind both directions are known.
                    let since = there.since.zip(back.since).map(|(there, back)| {
                        if back.order() > there.order() { back } else { there }
                    });
                    (one, other, true, Gap { since, ..there })
                }
                (Some(there), None) => (one, other, false, there),
                (None, Some(back)) => (other, one, false, back),
                (None, None) => return None,
            };
        Some(self.describe(NetworkFact::Severed { from, to, both_ways, reason, since }))
    }

    /// Returns `None` if messages pass in this direction.
    fn gap(&self, from: ServerId, to: ServerId) -> Option<Gap<'a>> {
        let (from, to) = (Endpoint::Server(from), Endpoint::Server(to));
        let reason = self.world.channel().passes(from, to).err()?;
        Some(Gap { reason, since: self.link_history().severed_by((from, to), reason, None) })
    }

    /// Explains that a server is down or paused; `None` if it is running.
    pub(crate) fn not_running(&self, server: ServerId) -> Option<Reason> {
        let node = self.world.node(server)?;
        if let Some(down) = node.down() {
            let ended = self.last_went_down(server);
            return Some(self.describe(ServerFact::Down { server, down, ended }));
        }
        let paused = || self.describe(ServerFact::Paused { server, since: self.paused_by(server) });
        node.is_paused().then(paused)
    }

    /// Returns the event in which a server last went down or failed to start.
    pub(crate) fn last_went_down(&self, id: ServerId) -> Option<&'a Event> {
        self.newest(|kind| goes_down(kind, id))
    }

    /// Returns the time and event at which the user or chaos mode last paused a server.
    fn paused_by(&self, id: ServerId) -> Option<(Time, Option<EventId>)> {
        let action = Action::Pause { server: id };
        let event =
            self.newest(|kind| matches!(kind, EventKind::Acted(acted) if **acted == action));
        // If the trace has discarded the event, the user's own actions may still give the time.
        let acted = || {
            let reliable = &self.world.actions()[self.first_reliable_action()..];
            reliable.iter().rev().find(|stamped| stamped.action == action)
        };
        let seen = event.map(|event| (event.at, Some(event.id)));
        seen.or_else(|| acted().map(|stamped| (stamped.at, None)))
    }

    /// Finds the fault behind a dropped message.
    pub(crate) fn drop_cause(
        &self,
        dropped: &Event,
        link: Link,
        reason: DropReason,
    ) -> DropCause<'a> {
        match reason {
            DropReason::Cut | DropReason::Partition => self.severed(dropped, link, reason),
            DropReason::Loss => self.lossy(dropped, link),
            DropReason::TargetDown => {
                let since = self.before(dropped.id).find(|earlier| {
                    matches!(link.1, Endpoint::Server(to) if goes_down(&earlier.kind, to))
                });
                DropCause::ReceiverDown { since }
            }
            DropReason::Removed => DropCause::Removed,
            DropReason::Backlog => DropCause::BufferFull,
            DropReason::Corrupted => DropCause::Corrupted,
        }
    }

    /// Finds the fault that broke a link, and whether it is over.
    fn severed(&self, dropped: &Event, link: Link, reason: DropReason) -> DropCause<'a> {
        let history = self.link_history();
        let began = history.severed_by(link, reason, Some(dropped));
        if self.world.channel().passes(link.0, link.1).is_ok() {
            let since = history.working_since(link, reason, dropped);
            return DropCause::Restored { began, since };
        }
        match history.restored_by(link, reason, dropped) {
            Some(ended) => DropCause::SeveredAgain { began, ended },
            None => DropCause::Severed { reason, began },
        }
    }

    /// Finds the loss rate of a link when it lost a message, and whether that has changed.
    fn lossy(&self, dropped: &Event, link: Link) -> DropCause<'a> {
        let history = self.link_history();
        let channel = self.world.channel();
        let rate = channel.link(link.0, link.1).loss;
        let present = DropCause::Loss { rate, is_link_only: rate != channel.settings().loss };
        // `None` means that the history is incomplete. The present rate is then right only if no
        // action has set it since.
        match history.loss(link, self.world.config().network.loss, dropped) {
            Some((rate, Some(until))) => DropCause::FormerLoss { rate, until },
            Some((_, None)) => present,
            None if history.keeps_loss_since(link, dropped) => present,
            None => DropCause::UnknownLoss,
        }
    }
}
