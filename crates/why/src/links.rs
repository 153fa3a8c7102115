//! The history of network faults: which action broke a link or made it lossy, and which one ended
//! that.
//!
//! The world records only the user's actions. Those of chaos mode, which injects random faults,
//! appear only in the trace. Either kind can undo the other, so both are merged into one history.
//!
//! A link can be broken in two independent ways. A *cut* breaks one direction until `Mend`. A
//! *partition* separates groups of servers until `Unite`. `Heal` ends both.

use super::context::{ExplainContext, is_quorum};
use super::past;
use super::words::timestamp;
use raftbank_bank::base::random::Ppm;
use raftbank_bank::base::{Endpoint, ServerId, Set, Time};
use raftbank_bank::channel::DropReason;
use raftbank_sim::action::Action;
use raftbank_sim::sim::Stamped;
use raftbank_sim::trace::{Event, EventId, EventKind};
use std::fmt;

/// An action that changed the network.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LinkChange<'a> {
    pub at: Time,
    /// The action's event; `None` if the trace has discarded it.
    pub event: Option<EventId>,
    pub action: &'a Action,
    pub by_chaos: bool,
    /// The position in the world's actions, which orders simultaneous changes that have no event.
    position: Option<usize>,
}

/// The changes of the network, oldest first.
pub(crate) struct LinkHistory<'a> {
    changes: Vec<LinkChange<'a>>,
    /// False if older changes are missing because the trace has discarded actions of chaos mode.
    is_complete: bool,
}

/// A directed link: `(from, to)`.
pub(crate) type Link = (Endpoint, Endpoint);

impl<'a> ExplainContext<'a> {
    /// Collects the changes of the network, by the user and by chaos mode.
    pub(crate) fn link_history(&self) -> LinkHistory<'a> {
        let actions = self.world.actions();
        let mut changes: Vec<LinkChange<'a>> = Vec::new();
        let reliable = self.first_reliable_action();
        let network =
            actions.iter().enumerate().filter(|(_, stamped)| changes_network(&stamped.action));
        for (position, stamped) in network {
            // The same action may be taken twice in one moment.
            let previous = changes.last().and_then(|change| change.event);
            let event = self.acted_after(stamped, previous).map(|event| event.id);
            // Before `reliable`, chaos mode may have undone an action without a record of it.
            if event.is_some() || position >= reliable {
                let Stamped { at, action, .. } = stamped;
                let position = Some(position);
                changes.push(LinkChange { at: *at, event, action, by_chaos: false, position });
            }
        }

        // An action of chaos mode has a cause in the trace, and a user's has none.
        if actions.iter().any(|stamped| matches!(stamped.action, Action::Chaos { .. })) {
            changes.extend(self.trace.iter().filter_map(|event| match &event.kind {
                EventKind::Acted(action) if event.cause.is_some() && changes_network(action) => {
                    Some(LinkChange {
                        at: event.at,
                        event: Some(event.id),
                        action,
                        by_chaos: true,
                        position: None,
                    })
                }
                _ => None,
            }));
            changes.sort_by_key(LinkChange::order);
        }
        LinkHistory { changes, is_complete: reliable == 0 }
    }

    /// Returns the action that cut a server off from a majority, as of event `at` or else now.
    pub(crate) fn cut_off_by(&self, id: ServerId, at: Option<&Event>) -> Option<LinkChange<'a>> {
        let members = match at {
            Some(event) => past::members(self, id, event.id)?,
            None => self.members(),
        };

        // The server is cut off if the voters with a link in both directions are no quorum.
        let history = self.link_history();
        let own = Endpoint::Server(id);
        let mut reached = Set::from([id]);
        let mut first = None;
        for other in members.all().filter(|other| *other != id && members.is_voter(*other)) {
            let end = Endpoint::Server(other);
            let mut barriers = [
                ((own, end), DropReason::Partition),
                ((own, end), DropReason::Cut),
                ((end, own), DropReason::Cut),
                ((end, own), DropReason::Partition),
            ]
            .into_iter();
            match barriers.find_map(|(link, reason)| history.severed_by(link, reason, at)) {
                Some(change) => first = first.or(Some(change)),
                None => _ = reached.insert(other),
            }
        }
        if is_quorum(&members, &reached) { None } else { first }
    }
}

impl<'a> LinkHistory<'a> {
    /// Returns the action that broke a link, as of event `at` or else now. Of several, it is the
    /// first since the link last worked.
    pub(crate) fn severed_by(
        &self,
        link: Link,
        reason: DropReason,
        at: Option<&Event>,
    ) -> Option<LinkChange<'a>> {
        self.split(at).0.iter().fold(None, |since, change| {
            match severs(change.action, link, reason) {
                Some(true) => since.or(Some(*change)),
                Some(false) => None,
                None => since,
            }
        })
    }

    /// Returns the first action after `at` that removed this fault from a link.
    pub(crate) fn restored_by(
        &self,
        link: Link,
        reason: DropReason,
        at: &Event,
    ) -> Option<LinkChange<'a>> {
        let mut later = self.split(Some(at)).1.iter().copied();
        later.find(|change| severs(change.action, link, reason) == Some(false))
    }

    /// Returns the action since which a link has worked, given that it works now and earlier
    /// dropped a message for `reason`.
    pub(crate) fn working_since(
        &self,
        link: Link,
        reason: DropReason,
        dropped: &Event,
    ) -> Option<LinkChange<'a>> {
        // Replay the later changes. A link works only while it is neither cut nor partitioned.
        let since = |mut is_partitioned: bool| {
            let mut is_cut = reason == DropReason::Cut;
            let mut since = None;
            for change in self.split(Some(dropped)).1 {
                let was_broken = is_cut || is_partitioned;
                is_cut = severs(change.action, link, DropReason::Cut).unwrap_or(is_cut);
                is_partitioned =
                    severs(change.action, link, DropReason::Partition).unwrap_or(is_partitioned);
                if was_broken {
                    since = (!is_cut && !is_partitioned).then_some(*change);
                }
            }
            since
        };
        // A link that is both cut and partitioned reports only the cut, and an incomplete history
        // may not show the partition. If assuming one changes the answer, the answer is unknown.
        let was_partitioned = reason == DropReason::Partition
            || self.severed_by(link, DropReason::Partition, Some(dropped)).is_some();
        let found = since(was_partitioned)?;
        let may_be_later =
            !self.is_complete && since(true).is_some_and(|change| change.event != found.event);
        (!may_be_later).then_some(found)
    }

    /// Whether no action after `at` set the link's loss rate.
    pub(crate) fn keeps_loss_since(&self, link: Link, at: &Event) -> bool {
        self.split(Some(at)).1.iter().all(|change| match *change.action {
            Action::Network { .. } | Action::Heal => false,
            Action::Link { from, to, .. } => (from, to) != link,
            _ => true,
        })
    }

    /// Returns a link's loss rate at an event, given the network's `initial` rate, and the first
    /// later action that changed it. `None` if the history is incomplete.
    pub(crate) fn loss(
        &self,
        link: Link,
        initial: Ppm,
        at: &Event,
    ) -> Option<(Ppm, Option<LinkChange<'a>>)> {
        // A link has the whole network's rate (`common`), unless it was given its `own`.
        let mut common = initial;
        let mut own = None;
        let mut rate_after = |change: &LinkChange<'_>| {
            match *change.action {
                Action::Network { settings } => common = settings.loss,
                Action::Link { from, to, settings } if (from, to) == link => {
                    own = settings.map(|settings| settings.loss);
                }
                Action::Heal => own = None,
                _ => {}
            }
            own.unwrap_or(common)
        };
        let (earlier, later) = self.split(Some(at));
        let rate = earlier.iter().fold(initial, |_, change| rate_after(change));
        let changed = later.iter().copied().find(|change| rate_after(change) != rate);
        self.is_complete.then_some((rate, changed))
    }

    /// Splits the changes into those before and after an event. Without an event, all come before.
    fn split(&self, at: Option<&Event>) -> (&[LinkChange<'a>], &[LinkChange<'a>]) {
        let is_earlier =
            |change: &LinkChange<'_>| at.is_none_or(|event| change.event < Some(event.id));
        self.changes.split_at(self.changes.partition_point(is_earlier))
    }
}

impl LinkChange<'_> {
    /// Returns a key that sorts changes chronologically.
    pub(crate) fn order(&self) -> (Time, Option<EventId>, Option<usize>) {
        (self.at, self.event, self.position)
    }
}

/// Writes a phrase to follow "since" or "until": `` `heal` at 1.250 s ``.
impl fmt::Display for LinkChange<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let who = if self.by_chaos { "chaos did " } else { "" };
        write!(f, "{who}`{}` at {}", self.action, timestamp(self.at))
    }
}

fn changes_network(action: &Action) -> bool {
    matches!(
        *action,
        Action::Heal
            | Action::Partition { .. }
            | Action::Unite
            | Action::Cut { .. }
            | Action::Mend { .. }
            | Action::Isolate { .. }
            | Action::Network { .. }
            | Action::Link { .. }
    )
}

/// Returns an action's effect on a directed link: `Some(true)` if it breaks the link for this
/// reason, `Some(false)` if it removes that fault.
fn severs(action: &Action, (from, to): Link, reason: DropReason) -> Option<bool> {
    let is_partition = reason == DropReason::Partition;
    let is_match = |sender: Endpoint, receiver: Endpoint| (sender, receiver) == (from, to);
    match *action {
        Action::Heal => Some(false),
        Action::Partition { ref groups } => is_partition.then(|| !groups.connect(from, to)),
        Action::Unite => is_partition.then_some(false),
        Action::Cut { from, to } => (!is_partition && is_match(from, to)).then_some(true),
        Action::Mend { from, to } => (!is_partition && is_match(from, to)).then_some(false),
        Action::Isolate { server } => {
            let between_servers = matches!((from, to), (Endpoint::Server(_), Endpoint::Server(_)));
            let concerns = [from, to].contains(&Endpoint::Server(server));
            (!is_partition && between_servers && concerns).then_some(true)
        }
        _ => None,
    }
}
