//! Chaos: random fault injection during an interactive run.
//!
//! While chaos is on, the world generates actions: it slows or cuts a link, partitions the network,
//! crashes or pauses a server. Each is an ordinary [`Action`] with its event in the trace, caused
//! by the action that switched chaos on. None is stored among the run's actions, since all follow
//! from that one. Chaos has its own random stream.
//!
//! - **Every fault ends.** Its duration is drawn when it begins. Switching chaos off, or to another
//!   strength, ends all faults at once.
//! - **Chaos undoes only its own faults.** If the user has restarted the server or changed the
//!   network in the meantime, that stays as it is.
//! - **A majority keeps running.** Crashes and pauses leave more than half of the servers up. A
//!   partition may leave no quorum, but it ends.
//!
//! Times are multiples of the cluster's longest election timeout, so that a slow cluster has slow
//! chaos.

use super::fault;
use super::node::Down;
use super::schedule::{Due, Entry, Incarnation, Wake};
use super::world::World;
use crate::action::{Action, Chaos};
use crate::trace::EventId;
use raftbank_bank::base::random::{CERTAIN, Ppm, Rng, happens, span_between, stream};
use raftbank_bank::base::{Endpoint, ServerId, Span, Time};
use raftbank_bank::channel::{
    DELAY_LONGEST, DELAY_SHORTEST, Groups, LinkSettings, RATE_HIGHEST, Settings,
};
use rand::RngExt;

/// Returns the parameters of a strength.
fn profile(strength: Chaos) -> Profile {
    match strength {
        Chaos::Off => Profile { interval: (0, 0), duration: (0, 0), max_active: 0, kinds: &[] },
        Chaos::Calm => {
            Profile { interval: (6, 24), duration: (2, 6), max_active: 1, kinds: &[Kind::Slow] }
        }
        Chaos::Lossy => Profile {
            interval: (2, 6),
            duration: (2, 6),
            max_active: 3,
            kinds: &[Kind::Degraded, Kind::Slow, Kind::Slow],
        },
        Chaos::Hostile => Profile {
            interval: (1, 5),
            duration: (1, 6),
            max_active: 4,
            kinds: &[
                Kind::Partition,
                Kind::Partition,
                Kind::OneWay,
                Kind::Crash,
                Kind::Crash,
                Kind::Crash,
                Kind::Pause,
                Kind::Degraded,
                Kind::Slow,
            ],
        },
    }
}

/// The parameters of one chaos strength. Times are in election timeouts, as a minimum and a random
/// extra.
struct Profile {
    /// The time between two faults.
    interval: (u64, u64),
    /// The duration of a fault.
    duration: (u64, u64),
    /// The maximum number of simultaneous faults.
    max_active: usize,
    /// The faults to draw from. A likelier kind is listed more than once.
    kinds: &'static [Kind],
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    Slow,
    Degraded,
    Partition,
    OneWay,
    Crash,
    Pause,
}

/// An injected fault, with the data needed to tell later whether it is still in effect.
#[derive(Clone, Debug)]
enum Fault {
    Slow(Endpoint, Endpoint, LinkSettings),
    Degraded {
        before: Settings,
        during: Settings,
    },
    Partition(Groups),
    OneWay(Vec<(Endpoint, Endpoint)>),
    /// The server, and its incarnation number after the crash. That number rises each time that the
    /// server goes down.
    Crash(ServerId, Incarnation),
    Pause(ServerId, Incarnation),
}

/// A fault in effect, and its end time.
#[derive(Clone, Debug)]
struct ActiveFault {
    until: Time,
    /// The event that started the fault.
    began: EventId,
    fault: Fault,
}

/// The state of a world's fault injection.
#[derive(Clone, Debug)]
pub(super) struct ChaosState {
    strength: Chaos,
    rng: Rng,
    /// The event that switched chaos on.
    cause: Option<EventId>,
    /// The start time of the next fault.
    next: Time,
    /// The faults in effect, bounded by the strength's profile.
    active: Vec<ActiveFault>,
    /// The timer for the next start or end of a fault.
    pub(super) wake: Option<Wake>,
}

impl ChaosState {
    pub(super) fn new(seed: u64) -> Self {
        Self {
            strength: Chaos::Off,
            rng: stream(seed, "chaos"),
            cause: None,
            next: Time::ZERO,
            active: Vec::new(),
            wake: None,
        }
    }
}

impl World {
    /// Returns the current chaos strength.
    pub fn chaos(&self) -> Chaos {
        self.chaos.strength
    }

    /// Returns the servers that chaos restarts in the next step.
    pub(super) fn next_restarts(&mut self) -> Vec<ServerId> {
        if self.chaos.active.is_empty() {
            return Vec::new();
        }
        match self.next_entry().1 {
            Some(Entry { at, due: Due::Chaos, .. }) => self.restarts_by(at.max(self.schedule.now)),
            _ => Vec::new(),
        }
    }

    /// Returns the servers that chaos would restart if it acted at `time`.
    pub(super) fn restarts_by(&self, time: Time) -> Vec<ServerId> {
        let expired = self.chaos.active.iter().filter(|active| active.until <= time);
        let crashed = expired.filter_map(|active| {
            let Fault::Crash(server, incarnation) = active.fault else { return None };
            self.is_down_since(server, incarnation).then_some(server)
        });
        crashed.collect()
    }

    /// Ends all injected faults, and continues at this strength.
    pub(super) fn set_chaos(&mut self, strength: Chaos, cause: EventId) {
        for active in std::mem::take(&mut self.chaos.active) {
            self.undo(active.fault, cause);
        }
        self.chaos.strength = strength;
        self.chaos.cause = Some(cause);
        self.chaos.wake = None;
        if strength != Chaos::Off {
            // The first fault comes soon.
            self.chaos.next = self.schedule.now + self.draw_timeouts((0, 2));
            self.schedule_chaos();
        }
    }

    /// Sets the timer for the next start or end of a fault, whichever comes first.
    fn schedule_chaos(&mut self) {
        let ends = self.chaos.active.iter().map(|active| active.until);
        let next = ends.chain([self.chaos.next]).min().expect("the next fault is always scheduled");
        self.chaos.wake = Some(self.schedule.push(next.max(self.schedule.now), Due::Chaos));
    }

    /// Ends the expired faults, and starts a new one if it is due.
    pub(super) fn advance_chaos(&mut self) {
        let now = self.schedule.now;
        let active = std::mem::take(&mut self.chaos.active);
        let (over, active): (Vec<_>, Vec<_>) =
            active.into_iter().partition(|active| active.until <= now);
        self.chaos.active = active;
        for ActiveFault { began, fault, .. } in over {
            self.undo(fault, began);
        }
        let profile = profile(self.chaos.strength);
        if self.chaos.next <= now {
            if self.chaos.active.len() < profile.max_active {
                self.begin_fault(&profile);
            }
            self.chaos.next = now + self.draw_timeouts(profile.interval);
        }
        self.schedule_chaos();
    }

    /// Draws a nonzero duration from a range given in election timeouts.
    fn draw_timeouts(&mut self, (least, extra): (u64, u64)) -> Span {
        let unit = self.origin.config.election_timeout_max;
        let least = unit.times(least) + Span::ms(1);
        span_between(&mut self.chaos.rng, least, least + unit.times(extra))
    }

    /// Draws a fault, and begins it if it is possible now.
    fn begin_fault(&mut self, profile: &Profile) {
        let kind = profile.kinds[draw(&mut self.chaos.rng, profile.kinds.len())];
        let until = self.schedule.now + self.draw_timeouts(profile.duration);
        let before = self.last_event;
        let fault = match kind {
            Kind::Slow => self.slow_link(),
            Kind::Degraded => self.degrade_network(),
            Kind::Partition => self.partition_network(),
            Kind::OneWay => self.cut_one_way(),
            Kind::Crash => self.take_down(|server| Action::Crash { server }),
            Kind::Pause => self.take_down(|server| Action::Pause { server }),
        };
        if let Some(fault) = fault {
            // The fault's action was the first event since `before`.
            let began = EventId(before.0 + 1);
            self.chaos.active.push(ActiveFault { until, began, fault });
        }
    }

    /// Executes a fault's action. Returns false if it is not possible.
    fn inject(&mut self, action: Action) -> bool {
        self.act_internally(action, self.chaos.cause)
    }

    /// Makes a random link slow, unless it already has its own settings.
    fn slow_link(&mut self) -> Option<Fault> {
        let from = Endpoint::Server(self.draw_server());
        let to = Endpoint::Server(self.draw_server());
        // The link's shortest delay is two to eight times the usual longest one. Unless chaos is
        // calm, the link also loses up to a fifth of its messages.
        let usual = self.origin.config.network.delay_max.max(DELAY_SHORTEST);
        let is_calm = self.chaos.strength == Chaos::Calm;
        let loss_max: Ppm = if is_calm { 0 } else { CERTAIN / 5 };
        let bounds = (usual.times(2), usual.times(8));
        let drawn = fault::clogged(&mut self.chaos.rng, bounds, usual.times(8), loss_max);
        let delay_min = drawn.delay_min.min(DELAY_LONGEST);
        let delay_max = drawn.delay_max.min(DELAY_LONGEST);
        let own = LinkSettings { delay_min, delay_max, ..drawn };
        if self.network.channel.own_settings(from, to).is_some() {
            return None;
        }
        let slow = self.inject(Action::Link { from, to, settings: Some(own) });
        slow.then_some(Fault::Slow(from, to, own))
    }

    /// Adds delay, loss and duplication to the whole network, unless chaos has already done so.
    fn degrade_network(&mut self) -> Option<Fault> {
        let rng = &mut self.chaos.rng;
        let slower = rng.random_range(1..=4);
        let loss = rng.random_range(0..=CERTAIN / 4);
        let duplication = rng.random_range(0..=CERTAIN / 4);
        let before = *self.network.channel.settings();
        let is_degraded = |active: &ActiveFault| matches!(active.fault, Fault::Degraded { .. });
        if self.chaos.active.iter().any(is_degraded) {
            return None;
        }
        let during = Settings {
            delay_max: before.delay_max.times(slower).min(DELAY_LONGEST),
            loss: (before.loss + loss).min(RATE_HIGHEST),
            duplication: (before.duplication + duplication).min(RATE_HIGHEST),
            ..before
        };
        let degraded = self.inject(Action::Network { settings: during });
        degraded.then_some(Fault::Degraded { before, during })
    }

    /// Splits the servers into random groups, unless there is a partition already.
    fn partition_network(&mut self) -> Option<Fault> {
        let groups = fault::divide(&mut self.chaos.rng, self.origin.config.server_ids());
        let groups = Groups::new(groups.into_iter().filter(|group| !group.is_empty())).ok()?;
        if self.network.channel.groups().is_some() {
            return None;
        }
        let divided = self.inject(Action::Partition { groups: groups.clone() });
        divided.then_some(Fault::Partition(groups))
    }

    /// Cuts all links to a random server, or all links from it.
    fn cut_one_way(&mut self) -> Option<Fault> {
        let server = self.draw_server();
        let deaf = happens(&mut self.chaos.rng, CERTAIN / 2);
        let links = fault::one_way(server, deaf, self.origin.config.server_ids());
        let links: Vec<_> =
            links.filter(|(from, to)| !self.network.channel.is_cut(*from, *to)).collect();
        for (from, to) in &links {
            self.inject(Action::Cut { from: *from, to: *to });
        }
        (!links.is_empty()).then_some(Fault::OneWay(links))
    }

    /// Crashes or pauses a random server, provided that a majority keeps running.
    fn take_down(&mut self, action: fn(ServerId) -> Action) -> Option<Fault> {
        let server = self.draw_server();
        let runs = |id: ServerId| self.server(id).is_some() && !self.nodes[&id].is_paused();
        let others =
            self.origin.config.server_ids().filter(|id| *id != server && runs(*id)).count();
        if !runs(server) || others * 2 <= usize::from(self.origin.config.servers) {
            return None;
        }
        let action = action(server);
        let crashes = matches!(action, Action::Crash { .. });
        if !self.inject(action) {
            return None;
        }
        let incarnation = self.nodes[&server].incarnation;
        let fault = if crashes { Fault::Crash } else { Fault::Pause };
        Some(fault(server, incarnation))
    }

    /// Undoes a fault, unless it has been changed since.
    fn undo(&mut self, fault: Fault, cause: EventId) {
        let cause = Some(cause);
        match fault {
            Fault::Slow(from, to, own)
                if self.network.channel.own_settings(from, to) == Some(own) =>
            {
                self.act_internally(Action::Link { from, to, settings: None }, cause);
            }
            Fault::Degraded { before, during } if *self.network.channel.settings() == during => {
                self.act_internally(Action::Network { settings: before }, cause);
            }
            Fault::Partition(groups) if self.network.channel.groups() == Some(&groups) => {
                self.act_internally(Action::Unite, cause);
            }
            Fault::OneWay(links) => {
                for (from, to) in links {
                    if self.network.channel.is_cut(from, to) {
                        self.act_internally(Action::Mend { from, to }, cause);
                    }
                }
            }
            // A server with another incarnation number has gone down since the fault.
            Fault::Crash(server, incarnation) if self.is_down_since(server, incarnation) => {
                self.act_internally(Action::Restart { server }, cause);
            }
            Fault::Pause(server, incarnation) if self.nodes[&server].incarnation == incarnation => {
                self.act_internally(Action::Resume { server }, cause);
            }
            _ => {}
        }
    }

    /// Whether a server is still down from the crash that led to incarnation `incarnation`.
    fn is_down_since(&self, server: ServerId, incarnation: Incarnation) -> bool {
        let node = &self.nodes[&server];
        node.incarnation == incarnation && node.down() == Some(&Down::Crashed)
    }

    fn draw_server(&mut self) -> ServerId {
        let servers = usize::from(self.origin.config.servers);
        let drawn = draw(&mut self.chaos.rng, servers);
        self.origin.config.server_ids().nth(drawn).expect("it was drawn among the servers")
    }
}

fn draw(rng: &mut Rng, count: usize) -> usize {
    let drawn = rng.random_range(0..count as u64);
    usize::try_from(drawn).expect("the bound is a usize")
}
