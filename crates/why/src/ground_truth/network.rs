//! Checks each [`NetworkFact`] against the recorded run.
//!
//! A fact is a claim that an answer to "Why?" makes. Each check returns the kind of the fact, for
//! the test's counts, and whether the servers' recorded states and events bear it out.
//!
//! A `Channel` is the state of all links, and the recording keeps one for each action that changed
//! them. A [`LinkChange`] is the action that a fact blames for a fault or credits with its end.

use super::recording::action;
use super::{CheckResult, GroundTruth, NOW};
use crate::facts::{DropCause, NetworkFact, Whereabouts};
use crate::links::LinkChange;
use raftbank_bank::base::{Endpoint, ServerId};
use raftbank_bank::channel::{Channel, DropReason};
use raftbank_sim::sim::Action;
use raftbank_sim::trace::{Envelope, Event, EventId, EventKind};

/// The kinds that a full run of the test must see at least once.
pub(super) const KINDS: &[&str] = &[
    "link severed",
    "reach",
    "message in flight",
    "message buffered",
    "dropped: severed",
    "dropped: severed again",
    "dropped: restored",
    "dropped: loss",
    "dropped: former loss",
    "dropped: unknown loss",
    "dropped: receiver down",
    "dropped: by hand",
    "dropped: corrupted",
];

/// True if no message passes between two servers in at least one direction.
pub(super) fn is_broken(channel: &Channel, one: ServerId, other: ServerId) -> bool {
    let (one, other) = (Endpoint::Server(one), Endpoint::Server(other));
    channel.passes(one, other).is_err() || channel.passes(other, one).is_err()
}

impl GroundTruth<'_> {
    pub(super) fn network(&self, fact: &NetworkFact<'_>) -> CheckResult {
        let channel = self.world.channel();
        match fact {
            &NetworkFact::Severed { from, to, both_ways, reason, since } => {
                let (from, to) = (Endpoint::Server(from), Endpoint::Server(to));
                let is_severed = |channel: &Channel| {
                    channel.passes(from, to).is_err()
                        && (!both_ways || channel.passes(to, from).is_err())
                };
                // The link must be as stated now, and broken ever since the action that is blamed.
                let is_true = channel.passes(from, to) == Err(reason)
                    && channel.passes(to, from).is_err() == both_ways
                    && since.is_none_or(|change| self.holds_since(change, NOW, is_severed));
                ("link severed", is_true)
            }
            &NetworkFact::Slow { one, other, round_trip_max, loss } => {
                let (one, other) = (Endpoint::Server(one), Endpoint::Server(other));
                let there = channel.link(one, other);
                let back = channel.link(other, one);
                let is_true = there.delay_max + back.delay_max == round_trip_max;
                ("link slow", is_true && loss == there.loss.max(back.loss))
            }
            NetworkFact::Reaches { server, voters } => {
                let reaches = |id| self.reaches(*server, id);
                let members = &voters.members;
                let is_true = members.all().all(|id| {
                    voters.counted.contains(&id) == (members.is_voter(id) && reaches(id))
                });
                ("reach", is_true && self.recording.now(*server).members.as_ref() == Some(members))
            }
            NetworkFact::Undelivered { envelope, sent, whereabouts, .. } => {
                let (kind, is_true) = self.whereabouts(envelope, sent, whereabouts);
                (kind, is_true && self.recording.arrival(sent).is_none())
            }
        }
    }

    /// True if `peer` is the server itself, or is running and linked to it in both directions.
    pub(super) fn reaches(&self, server: ServerId, peer: ServerId) -> bool {
        let channel = self.world.channel();
        peer == server || (self.recording.now(peer).runs() && !is_broken(channel, peer, server))
    }

    fn whereabouts(
        &self,
        envelope: &Envelope,
        sent: &Event,
        whereabouts: &Whereabouts<'_>,
    ) -> CheckResult {
        // The time at which a message arrives, provided that it is a copy of the one in `sent`.
        let due = |copy| {
            let mut copies = self.recording.copies(sent).filter_map(|event| event.kind.envelope());
            let flight = self.world.flight(copy)?;
            copies.any(|envelope| envelope.message == copy).then_some(flight.arrives_at)
        };
        match whereabouts {
            Whereabouts::InFlight { copy, arrives_at, is_link_broken, delays } => {
                let is_delay = |event: &&Event| matches!(action(event), Some(Action::Delay { message, .. }) if message == copy);
                let is_true = due(*copy) == Some(*arrives_at)
                    && self.world.channel().passes(envelope.from, envelope.to).is_err()
                        == *is_link_broken
                    && self.recording.since(sent).iter().filter(is_delay).count() == delays.len();
                ("message in flight", is_true)
            }
            Whereabouts::Buffered(copy) => {
                let is_paused =
                    matches!(envelope.to, Endpoint::Server(to) if self.recording.now(to).is_paused);
                let is_due = due(*copy).is_some_and(|at| at <= self.world.now());
                ("message buffered", is_paused && is_due)
            }
            Whereabouts::Dropped(dropped, cause) => {
                let (kind, is_true) = self.drop_cause(envelope, dropped, cause);
                let is_copy = self.recording.original(dropped) == sent.id;
                (kind, is_true && is_copy && self.recording.is_lost_before(sent, NOW))
            }
        }
    }

    fn drop_cause(
        &self,
        &Envelope { from, to, .. }: &Envelope,
        dropped: &Event,
        cause: &DropCause<'_>,
    ) -> CheckResult {
        let EventKind::Dropped(_, actual) = dropped.kind else { return ("dropped", false) };

        // An action is rightly blamed if the fault lasted from it to the drop.
        let has_fault = |channel: &Channel| match actual {
            DropReason::Cut => channel.is_cut(from, to),
            DropReason::Partition => {
                channel.groups().is_some_and(|groups| !groups.connect(from, to))
            }
            _ => false,
        };
        let began_it = |began: Option<LinkChange<'_>>| {
            has_fault(self.recording.channel_at(dropped.id))
                && began.is_none_or(|change| self.holds_since(change, dropped.id, has_fault))
        };

        // A fault or a loss rate ends with the first later action after which it does not hold.
        let since_then = self.recording.channels_from(dropped.id);
        let first_without = |holds: &dyn Fn(&Channel) -> bool| {
            since_then.iter().find(|(_, channel)| !holds(channel)).map(|(id, _)| *id)
        };
        let loses = |rate| {
            move |channel: &Channel| {
                actual == DropReason::Loss && channel.link(from, to).loss == rate
            }
        };
        match *cause {
            DropCause::Severed { reason, began } => (
                "dropped: severed",
                reason == actual && began_it(began) && first_without(&has_fault).is_none(),
            ),
            DropCause::SeveredAgain { began, ended } => (
                "dropped: severed again",
                began_it(began) && first_without(&has_fault) == ended.event,
            ),
            DropCause::Restored { began, since } => {
                // The link has worked since the oldest of the latest states in which it passes.
                let newest_first = since_then.iter().rev();
                let working =
                    newest_first.take_while(|(_, channel)| channel.passes(from, to).is_ok());
                let is_true = working.last().is_some_and(|(first, _)| {
                    since.is_none_or(|change| change.event == Some(*first))
                });
                ("dropped: restored", began_it(began) && is_true)
            }
            DropCause::Loss { rate, is_link_only } => {
                let is_common = self.world.channel().settings().loss == rate;
                let still_loses = first_without(&loses(rate)).is_none();
                ("dropped: loss", still_loses && is_common != is_link_only)
            }
            DropCause::FormerLoss { rate, until } => {
                ("dropped: former loss", rate > 0 && first_without(&loses(rate)) == until.event)
            }
            DropCause::UnknownLoss => ("dropped: unknown loss", actual == DropReason::Loss),
            DropCause::ReceiverDown { since } => {
                let Endpoint::Server(to) = to else { return ("dropped: receiver down", false) };
                let stayed_down = |since| {
                    self.recording.states(to, since, Some(dropped)).all(|state| !state.is_up())
                };
                let was_down = !self.recording.before(to, dropped).is_up();
                ("dropped: receiver down", was_down && since.is_none_or(stayed_down))
            }
            DropCause::Removed => ("dropped: by hand", actual == DropReason::Removed),
            DropCause::BufferFull => ("dropped: buffer full", actual == DropReason::Backlog),
            DropCause::Corrupted => ("dropped: corrupted", actual == DropReason::Corrupted),
        }
    }

    /// Whether a change really happened, and `holds` was true of the links from then to the event
    /// `until`.
    fn holds_since(
        &self,
        change: LinkChange<'_>,
        until: EventId,
        holds: impl Fn(&Channel) -> bool,
    ) -> bool {
        let first = self.recording.events.partition_point(|event| event.at < change.at);
        let mut then =
            self.recording.events[first..].iter().take_while(|event| event.at == change.at);
        then.any(|event| {
            let mut channels =
                self.recording.channels_from(event.id).iter().take_while(|(id, _)| *id < until);
            change.event.is_none_or(|id| id == event.id)
                && event.id < until
                && action(event) == Some(change.action)
                && event.cause.is_some() == change.by_chaos
                && channels.all(|(_, channel)| holds(channel))
        })
    }
}
