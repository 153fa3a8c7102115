//! The limits on the speed that give a reader time: for a message's label, for a step of the
//! tracker, and for the headline.
//!
//! Text is never held back; time slows instead, so every sentence describes the moment that is
//! drawn. To know when to slow down for the headline, a copy of the world is run ahead until it
//! changes.
//!
//! Speeds are in virtual microseconds per real millisecond. A message's *topic* is what its label
//! is about, such as a block or a reply.

use super::SLICE_MS;
use super::situation::Situation;
use crate::model::queries::labels::Topic;
use crate::model::standing::Headline;
use raftbank_bank::base::{MessageId, Span, Time};
use raftbank_sim::sim::{Flight, World};

/// The real time for which a labelled message is in flight.
pub(crate) const LABEL_MS: f64 = 1_500.0;

/// The real time between two steps of the tracker.
const STEP_MS: f64 = 1_000.0;

/// The real time for which a headline stays.
const HEADLINE_MS: f64 = 4_000.0;

/// The factor on the speed for the rest of a moment whose sentence has been read.
const READ_HASTE: f64 = 1.8;

/// The number of steps for which a copy of the world is run ahead, to see when the headline changes.
const STEPS_AHEAD_MAX: usize = 600;

/// The messages that carry a label, at most one of each topic.
#[derive(Clone, Debug, Default)]
pub(crate) struct Labels {
    /// Each with its topic, and the speed at which it takes [`LABEL_MS`].
    shown: Vec<(MessageId, Topic, f64)>,
    /// For each topic, the time until which further messages belong to the labelled one's round.
    taken_until: [Time; Topic::ALL.len()],
}

impl Labels {
    pub(crate) fn messages(&self) -> Vec<MessageId> {
        self.shown.iter().map(|(message, ..)| *message).collect()
    }

    /// Forgets the messages that have arrived, and a heartbeat once something else goes on.
    pub(crate) fn expire(&mut self, world: &World, is_idle: bool) {
        let stays = |message, topic| {
            world.flight(message).is_some() && (is_idle || topic != Topic::Heartbeat)
        };
        self.shown.retain(|(message, topic, _)| stays(*message, *topic));
        // After a jump into the past, the rounds lie in the future.
        let horizon = world.now() + Span(2 * world.channel().settings().delay_max.0);
        for until in self.taken_until.iter_mut().filter(|until| **until > horizon) {
            *until = Time::ZERO;
        }
    }

    /// Labels the slowest of the `wanted` messages that have just been sent, for each free topic.
    pub(crate) fn take(&mut self, world: &World, wanted: impl Fn(Topic, &Flight) -> bool) {
        let fresh = || world.in_flight().filter(|(_, flight)| flight.sent_at == world.now());
        for (topic, taken_until) in Topic::ALL.into_iter().zip(&mut self.taken_until) {
            let is_shown = self.shown.iter().any(|(_, shown, _)| *shown == topic);
            if is_shown || world.now() < *taken_until {
                continue;
            }
            let alike = fresh().filter(|(_, flight)| {
                Topic::of(world, flight) == Some(topic) && wanted(topic, flight)
            });
            let Some((message, flight)) = alike.max_by_key(|(_, flight)| flight.arrives_at) else {
                continue;
            };
            let delay = flight.arrives_at.since(flight.sent_at).0 as f64;
            if delay > 0.0 {
                self.shown.push((message, topic, delay / LABEL_MS));
                *taken_until = flight.arrives_at + world.channel().settings().delay_max;
            }
        }
    }

    pub(crate) fn speed_limit(&self) -> f64 {
        self.shown.iter().map(|(.., speed)| *speed).fold(f64::INFINITY, f64::min)
    }
}

/// Keeps each of the tracker's steps "mined" and "replicated" on screen for [`STEP_MS`]. The next
/// step needs at least one more message, so it is enough to play so slowly that a message takes
/// that long.
#[derive(Clone, Debug, Default)]
pub(crate) struct Steps {
    /// The leader's newest block, if it has payments and is not committed, and whether a majority
    /// has it.
    stage: Option<(u64, bool)>,
    /// The real time at which the stage was reached.
    since_ms: f64,
}

impl Steps {
    pub(crate) fn speed_limit(&mut self, world: &World, situation: &Situation, now_ms: f64) -> f64 {
        let stage = situation.replication();
        if std::mem::replace(&mut self.stage, stage) != stage {
            self.since_ms = now_ms;
        }
        let network = world.channel().settings();
        // A message is taken to need at least a quarter of the longest delay. A tiny shortest delay
        // would otherwise bring this limit close to 0.
        let shortest = network.delay_min.0.max(network.delay_max.0 / 4) as f64;
        let is_new = stage.is_some() && now_ms - self.since_ms < STEP_MS && shortest > 0.0;
        if is_new { shortest / STEP_MS } else { f64::INFINITY }
    }
}

/// Keeps a headline on screen, by slowing down just before it would change.
#[derive(Clone, Debug, Default)]
pub(crate) struct HeadlineTime {
    shown: Option<Headline>,
    /// The real time at which it appeared.
    since_ms: f64,
    /// The number of actions when the next change was looked for.
    actions: usize,
    changes_at: Option<Time>,
}

impl HeadlineTime {
    pub(crate) fn speed_limit(&mut self, world: &World, situation: &Situation, now_ms: f64) -> f64 {
        let is_new = self.shown.as_ref() != Some(&situation.headline);
        if is_new {
            self.shown = Some(situation.headline.clone());
            self.since_ms = now_ms;
        }
        let left_ms = HEADLINE_MS - (now_ms - self.since_ms);

        // Running ahead is costly, and only a new headline or an action changes its result.
        let has_acted =
            std::mem::replace(&mut self.actions, world.actions().len()) != world.actions().len();
        if (is_new || has_acted) && left_ms > 0.0 {
            self.changes_at = next_change(world, |later| Headline::of(later) != situation.headline);
        }
        let Some(at) = self.changes_at.filter(|at| left_ms > 0.0 && *at > world.now()) else {
            return f64::INFINITY;
        };
        // The real time that the headline has left is spent on the last round trip before the
        // change. Until then, playback may go as fast as reaches the start of that round trip in
        // one slice.
        let distance = at.since(world.now()).0 as f64;
        let round_trip = 2.0 * world.channel().settings().delay_max.0 as f64;
        (distance.min(round_trip.max(1.0)) / left_ms).max((distance - round_trip) / SLICE_MS)
    }
}

/// A sentence of the guide, which has the headline's place.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Reading {
    /// The time at which the sentence will give way, if that is known.
    pub ends_at: Option<Time>,
    /// The real time that its reader still needs.
    pub left_ms: f64,
}

impl Reading {
    /// Returns the factor by which a moment is hurried once its sentence has been read.
    pub(super) fn haste(self) -> f64 {
        if self.ends_at.is_some() && self.left_ms <= 0.0 { READ_HASTE } else { 1.0 }
    }

    /// Spreads the rest of the sentence's moment evenly over that time, so that the picture keeps moving.
    pub(super) fn speed_limit(self, world: &World) -> f64 {
        match self.ends_at.filter(|at| self.left_ms > 0.0 && *at > world.now()) {
            Some(at) => at.since(world.now()).0 as f64 / self.left_ms,
            None => f64::INFINITY,
        }
    }
}

/// Returns the time at which the world first `has_changed` if nobody acts, unless that is far off.
pub(crate) fn next_change(world: &World, has_changed: impl Fn(&World) -> bool) -> Option<Time> {
    let mut copy = world.clone();
    let mut steps =
        (0..STEPS_AHEAD_MAX).map_while(|_| copy.step().then(|| (copy.now(), has_changed(&copy))));
    steps.find(|(_, has_changed)| *has_changed).map(|(at, _)| at)
}
