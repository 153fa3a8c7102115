//! Chaos: random faults that begin and end by themselves.
//!
//! While chaos is on, the world takes actions by itself: it slows or cuts a link, divides the
//! network, crashes or pauses a server. Each is an ordinary [`Action`] with its event in the trace,
//! caused by the action that switched chaos on. None is among the run's actions, since all follow
//! from that one. Chaos has a random stream of its own.
//!
//! - **Every fault ends.** Its end is drawn together with its beginning. Switching chaos off, or to
//!   another strength, ends all faults at once.
//! - **Chaos undoes only its own faults.** If somebody has restarted the server or changed the
//!   network in the meantime, that stays as it is.
//! - **A majority keeps running.** Crashes and pauses leave more than half of the servers up. A
//!   partition may leave no quorum, but it ends.
//!
//! Times are multiples of the cluster's longest election timeout, so that a slow cluster has slow
//! chaos.

use super::fault;
use super::node::Down;
use super::schedule::{Due, Entry, Life, Wake};
use super::world::World;
use crate::action::{Action, ActionKind, Chaos};
use crate::base::random::{CERTAIN, Ppm, Rng, happens, span_between, stream};
use crate::base::{Endpoint, ServerId, Span, Time};
use crate::channel::{DELAY_LONGEST, DELAY_SHORTEST, Groups, LinkSettings, RATE_HIGHEST, Settings};
use crate::trace::EventId;
use rand::RngExt;

fn manner(strength: Chaos) -> Manner {
    match strength {
        Chaos::Off => Manner { pause: (0, 0), lasts: (0, 0), most: 0, kinds: &[] },
        Chaos::Calm => Manner { pause: (6, 24), lasts: (2, 6), most: 1, kinds: &[Kind::Slow] },
        Chaos::Lossy => Manner {
            pause: (2, 6),
            lasts: (2, 6),
            most: 3,
            kinds: &[Kind::Degraded, Kind::Slow, Kind::Slow],
        },
        Chaos::Hostile => Manner {
            pause: (1, 5),
            lasts: (1, 6),
            most: 4,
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

/// What a strength means in numbers. Times are in election timeouts.
struct Manner {
    /// Between two faults.
    pause: (u64, u64),
    /// How long a fault lasts.
    lasts: (u64, u64),
    /// The most faults at a time.
    most: usize,
    /// What may happen; a likelier kind is listed more than once.
    kinds: &'static [Kind],
}

/// The kinds of faults.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    Slow,
    Degraded,
    Partition,
    OneWay,
    Crash,
    Pause,
}

/// A fault, with what it takes to recognise later whether it is unchanged.
#[derive(Clone, Debug)]
enum Fault {
    Slow(Endpoint, Endpoint, LinkSettings),
    Degraded {
        before: Settings,
        during: Settings,
    },
    Partition(Groups),
    OneWay(Vec<(Endpoint, Endpoint)>),
    /// The server, and the life after the one that ended.
    Crash(ServerId, Life),
    Pause(ServerId, Life),
}

/// A fault, and when it ends.
#[derive(Clone, Debug)]
struct Lasting {
    until: Time,
    /// The event with which it began.
    began: EventId,
    fault: Fault,
}

/// The chaos of a world.
#[derive(Clone, Debug)]
pub(super) struct ChaosState {
    strength: Chaos,
    rng: Rng,
    /// What switched it on.
    cause: Option<EventId>,
    /// When the next fault begins.
    next: Time,
    /// Bounded by the strength's manner.
    lasting: Vec<Lasting>,
    /// When something begins or ends.
    pub(super) wake: Option<Wake>,
}

impl ChaosState {
    pub(super) fn new(seed: u64) -> Self {
        Self {
            strength: Chaos::Off,
            rng: stream(seed, "chaos"),
            cause: None,
            next: Time::ZERO,
            lasting: Vec::new(),
            wake: None,
        }
    }
}

impl World {
    /// How strong the chaos is.
    pub fn chaos(&self) -> Chaos {
        self.chaos.strength
    }

    /// The servers that chaos restarts in the next step.
    pub(super) fn next_restarts(&mut self) -> Vec<ServerId> {
        if self.chaos.lasting.is_empty() {
            return Vec::new();
        }
        match self.next_entry().1 {
            Some(Entry { at, due: Due::Chaos, .. }) => self.restarts_by(at.max(self.schedule.now)),
            _ => Vec::new(),
        }
    }

    /// The servers that chaos restarts if it acts at `time`.
    pub(super) fn restarts_by(&self, time: Time) -> Vec<ServerId> {
        let due = self.chaos.lasting.iter().filter(|it| it.until <= time);
        let crashed = due.filter_map(|it| match it.fault {
            Fault::Crash(server, life) if self.is_down_since(server, life) => Some(server),
            _ => None,
        });
        crashed.collect()
    }

    pub(super) fn set_chaos(&mut self, strength: Chaos, cause: EventId) {
        for lasting in std::mem::take(&mut self.chaos.lasting) {
            self.undo(lasting.fault, cause);
        }
        self.chaos.strength = strength;
        self.chaos.cause = Some(cause);
        self.chaos.wake = None;
        if strength != Chaos::Off {
            // The first fault comes soon.
            self.chaos.next = self.schedule.now + self.draw_timeouts((0, 2));
            self.arrange_chaos();
        }
    }

    fn arrange_chaos(&mut self) {
        let ends = self.chaos.lasting.iter().map(|lasting| lasting.until);
        let next = ends.chain([self.chaos.next]).min().expect("something is always to come");
        self.chaos.wake = Some(self.schedule.push_tick(next.max(self.schedule.now), Due::Chaos));
    }

    /// Ends the faults that are over, and begins another if it is time.
    pub(super) fn advance_chaos(&mut self) {
        let now = self.schedule.now;
        let lasting = std::mem::take(&mut self.chaos.lasting);
        let (over, lasting): (Vec<_>, Vec<_>) = lasting.into_iter().partition(|it| it.until <= now);
        self.chaos.lasting = lasting;
        for Lasting { began, fault, .. } in over {
            self.undo(fault, began);
        }
        let manner = manner(self.chaos.strength);
        if self.chaos.next <= now {
            if self.chaos.lasting.len() < manner.most {
                self.begin_fault(&manner);
            }
            self.chaos.next = now + self.draw_timeouts(manner.pause);
        }
        self.arrange_chaos();
    }

    /// A random span in election timeouts, never zero.
    fn draw_timeouts(&mut self, (least, most): (u64, u64)) -> Span {
        let unit = self.origin.config.election_timeout_max;
        let least = unit.times(least) + Span::ms(1);
        span_between(&mut self.chaos.rng, least, least + unit.times(most))
    }

    /// Draws a fault, and begins it if it is possible now.
    fn begin_fault(&mut self, manner: &Manner) {
        let kind = manner.kinds[draw(&mut self.chaos.rng, manner.kinds.len())];
        let until = self.schedule.now + self.draw_timeouts(manner.lasts);
        let before = self.last_event;
        let fault = match kind {
            Kind::Slow => self.slow_link(),
            Kind::Degraded => self.degrade_network(),
            Kind::Partition => self.divide(),
            Kind::OneWay => self.cut_one_way(),
            Kind::Crash => self.take_down(|server| Action::Crash { server }),
            Kind::Pause => self.take_down(|server| Action::Pause { server }),
        };
        if let Some(fault) = fault {
            let began = EventId(before.0 + 1);
            self.chaos.lasting.push(Lasting { until, began, fault });
        }
    }

    fn take_action(&mut self, action: Action) -> bool {
        self.act_by_itself(action, self.chaos.cause)
    }

    fn slow_link(&mut self) -> Option<Fault> {
        let (from, to) =
            (Endpoint::Server(self.draw_server()), Endpoint::Server(self.draw_server()));
        let usual = self.origin.config.network.delay_max.max(DELAY_SHORTEST);
        let is_calm = self.chaos.strength == Chaos::Calm;
        let loss_max: Ppm = if is_calm { 0 } else { CERTAIN / 5 };
        let bounds = (usual.times(2), usual.times(8));
        let drawn = fault::clogged(&mut self.chaos.rng, bounds, usual.times(8), loss_max);
        let bounded = |delay: Span| delay.min(DELAY_LONGEST);
        let (delay_min, delay_max) = (bounded(drawn.delay_min), bounded(drawn.delay_max));
        let own = LinkSettings { delay_min, delay_max, ..drawn };
        if self.network.channel.own_settings(from, to).is_some() {
            return None;
        }
        let slow = self.take_action(Action::Link { from, to, settings: Some(own) });
        slow.then_some(Fault::Slow(from, to, own))
    }

    fn degrade_network(&mut self) -> Option<Fault> {
        let rng = &mut self.chaos.rng;
        let slower = rng.random_range(1..=4);
        let (loss, duplication) =
            (rng.random_range(0..=CERTAIN / 4), rng.random_range(0..=CERTAIN / 4));
        let before = *self.network.channel.settings();
        let is_degraded = |it: &Lasting| matches!(it.fault, Fault::Degraded { .. });
        if self.chaos.lasting.iter().any(is_degraded) {
            return None;
        }
        let during = Settings {
            delay_max: before.delay_max.times(slower).min(DELAY_LONGEST),
            loss: (before.loss + loss).min(RATE_HIGHEST),
            duplication: (before.duplication + duplication).min(RATE_HIGHEST),
            ..before
        };
        let degraded = self.take_action(Action::Network { settings: during });
        degraded.then_some(Fault::Degraded { before, during })
    }

    fn divide(&mut self) -> Option<Fault> {
        let groups = fault::divide(&mut self.chaos.rng, self.origin.config.server_ids());
        let groups = Groups::new(groups.into_iter().filter(|group| !group.is_empty())).ok()?;
        if self.network.channel.groups().is_some() {
            return None;
        }
        let divided = self.take_action(Action::Partition { groups: groups.clone() });
        divided.then_some(Fault::Partition(groups))
    }

    fn cut_one_way(&mut self) -> Option<Fault> {
        let (server, deaf) = (self.draw_server(), happens(&mut self.chaos.rng, CERTAIN / 2));
        let links = fault::one_way(server, deaf, self.origin.config.server_ids());
        let links: Vec<_> =
            links.filter(|(from, to)| !self.network.channel.is_cut(*from, *to)).collect();
        for (from, to) in &links {
            self.take_action(Action::Cut { from: *from, to: *to });
        }
        (!links.is_empty()).then_some(Fault::OneWay(links))
    }

    /// Crashes or pauses a server, if more than half of all servers run without it.
    fn take_down(&mut self, action: fn(ServerId) -> Action) -> Option<Fault> {
        let server = self.draw_server();
        let runs = |id: ServerId| {
            let node = &self.nodes[&id];
            node.server().is_some() && !node.is_paused()
        };
        let others =
            self.origin.config.server_ids().filter(|id| *id != server && runs(*id)).count();
        if !runs(server) || others * 2 <= usize::from(self.origin.config.servers) {
            return None;
        }
        let action = action(server);
        let crashes = matches!(action.kind(), ActionKind::Crash { .. });
        if !self.take_action(action) {
            return None;
        }
        let life = self.nodes[&server].life;
        Some(if crashes { Fault::Crash(server, life) } else { Fault::Pause(server, life) })
    }

    /// Undoes a fault, unless somebody has changed it since.
    fn undo(&mut self, fault: Fault, cause: EventId) {
        let cause = Some(cause);
        match fault {
            Fault::Slow(from, to, own)
                if self.network.channel.own_settings(from, to) == Some(own) =>
            {
                self.act_by_itself(Action::Link { from, to, settings: None }, cause);
            }
            Fault::Degraded { before, during } if *self.network.channel.settings() == during => {
                self.act_by_itself(Action::Network { settings: before }, cause);
            }
            Fault::Partition(groups) if self.network.channel.groups() == Some(&groups) => {
                self.act_by_itself(Action::Unite, cause);
            }
            Fault::OneWay(links) => {
                for (from, to) in links {
                    if self.network.channel.is_cut(from, to) {
                        self.act_by_itself(Action::Mend { from, to }, cause);
                    }
                }
            }
            Fault::Crash(server, life) if self.is_down_since(server, life) => {
                self.act_by_itself(Action::Restart { server }, cause);
            }
            Fault::Pause(server, life) if self.nodes[&server].life == life => {
                self.act_by_itself(Action::Resume { server }, cause);
            }
            _ => {}
        }
    }

    /// True if a server has been down since it crashed at the end of the life before this one.
    fn is_down_since(&self, server: ServerId, life: Life) -> bool {
        let node = &self.nodes[&server];
        node.life == life && node.down() == Some(&Down::Crashed)
    }

    fn draw_server(&mut self) -> ServerId {
        let servers = usize::from(self.origin.config.servers);
        let drawn = draw(&mut self.chaos.rng, servers);
        self.origin.config.server_ids().nth(drawn).expect("it was drawn among the servers")
    }
}

fn draw(rng: &mut Rng, count: usize) -> usize {
    let drawn = rng.random_range(0..count as u64);
    usize::try_from(drawn).expect("it is below a usize")
}
