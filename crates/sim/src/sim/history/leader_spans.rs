//! The periods of a run that the timeline shows: each leader's time in office, and the times when
//! the network was cut or degraded.

use super::super::World;
use crate::trace::{Event, EventKind};
use raftbank_bank::base::{ServerId, Term, Time};
use raftbank_bank::server::Fact;

/// The maximum number of periods of each kind that are kept of a run.
pub const STRETCHES_MAX: usize = 512;

/// A period in which a server was in the leader role.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LeaderSpan {
    pub leader: ServerId,
    pub term: Term,
    pub span: Stretch,
}

/// A period of virtual time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stretch {
    pub from: Time,
    /// The end, or `None` while the period is ongoing.
    pub until: Option<Time>,
}

impl Stretch {
    fn begin(from: Time) -> Self {
        Self { from, until: None }
    }

    fn end(&mut self, at: Time) {
        self.until.get_or_insert(at);
    }

    fn is_ongoing(&self) -> bool {
        self.until.is_none()
    }

    /// Returns the duration in microseconds, or `u64::MAX` while the period is ongoing.
    fn length(&self) -> u64 {
        self.until.map_or(u64::MAX, |until| until.since(self.from).0)
    }
}

/// The leader periods and network fault periods of one run, ordered by their start.
#[derive(Clone, Debug, Default)]
pub struct LeaderSpans {
    leaders: Vec<LeaderSpan>,
    cuts: Vec<Stretch>,
    partitions: Vec<Stretch>,
    slow: Vec<Stretch>,
}

impl LeaderSpans {
    /// Returns the leader periods. Two overlap while a partitioned leader has not learned of its
    /// successor.
    pub fn iter(&self) -> impl Iterator<Item = &LeaderSpan> {
        self.leaders.iter()
    }

    /// Returns the periods in which a link was cut or the network was partitioned.
    pub fn cuts(&self) -> impl Iterator<Item = &Stretch> {
        self.cuts.iter()
    }

    /// Returns the periods in which the network was partitioned, by an action or by enough cut
    /// links to split the servers into groups. Each lies within one of the [`cuts`](Self::cuts).
    pub fn partitions(&self) -> impl Iterator<Item = &Stretch> {
        self.partitions.iter()
    }

    /// Returns the periods in which the network's settings differed from the initial ones, or a
    /// link had its own.
    pub fn slow(&self) -> impl Iterator<Item = &Stretch> {
        self.slow.iter()
    }

    /// Records an event. `world` is the state after it.
    pub fn observe(&mut self, event: &Event, world: &World) {
        match &event.kind {
            EventKind::Server(leader, Fact::BecameLeader(term)) => {
                self.end_leadership(*leader, event.at);
                self.make_room();
                let span = Stretch::begin(event.at);
                self.leaders.push(LeaderSpan { leader: *leader, term: *term, span });
            }
            EventKind::Server(
                server,
                Fact::BecameFollower(..) | Fact::BecamePreCandidate(_) | Fact::BecameCandidate(_),
            )
            | EventKind::Crashed { server, .. }
            | EventKind::Stopped(server, _) => self.end_leadership(*server, event.at),
            EventKind::Acted(action) if action.changes_network() => {
                self.observe_network(event.at, world)
            }
            _ => {}
        }
    }

    /// Returns the periods as they were at `time`, for a branch that forks there.
    pub fn up_to(&self, time: Time) -> Self {
        let cut_short =
            |span: Stretch| Stretch { until: span.until.filter(|until| *until <= time), ..span };
        let leaders = self.leaders.iter().filter(|period| period.span.from <= time);
        let before = |all: &[Stretch]| {
            let all = all.iter().filter(|stretch| stretch.from <= time);
            all.map(|stretch| cut_short(*stretch)).collect()
        };
        let leaders = leaders.map(|period| LeaderSpan { span: cut_short(period.span), ..*period });
        Self {
            leaders: leaders.collect(),
            cuts: before(&self.cuts),
            partitions: before(&self.partitions),
            slow: before(&self.slow),
        }
    }

    fn end_leadership(&mut self, server: ServerId, at: Time) {
        let last = self.leaders.iter_mut().rev().find(|period| period.leader == server);
        if let Some(period) = last {
            period.span.end(at);
        }
    }

    fn observe_network(&mut self, at: Time, world: &World) {
        let channel = world.channel();
        let is_cut = channel.groups().is_some() || channel.cuts().next().is_some();
        let is_slow = *channel.settings() != world.config().network || channel.has_own_links();
        let is_partitioned =
            is_cut && (channel.groups().is_some() || world.view().groups().len() > 1);
        update_period(&mut self.cuts, is_cut, at);
        update_period(&mut self.partitions, is_partitioned, at);
        update_period(&mut self.slow, is_slow, at);
    }

    /// Drops the shortest leader period of the older half, if the list is full.
    fn make_room(&mut self) {
        if self.leaders.len() < STRETCHES_MAX {
            return;
        }
        let older = self.leaders.iter().take(STRETCHES_MAX / 2).enumerate();
        if let Some((place, _)) = older.min_by_key(|(_, period)| period.span.length()) {
            self.leaders.remove(place);
        }
    }
}

/// Opens or closes the last period, depending on whether its condition holds from `at` on.
fn update_period(all: &mut Vec<Stretch>, is_active: bool, at: Time) {
    match all.last_mut().filter(|last| last.is_ongoing()) {
        Some(last) if !is_active => last.end(at),
        None if is_active => {
            merge_closest(all);
            all.push(Stretch::begin(at));
        }
        _ => {}
    }
}

/// Merges the two closest periods of the older half, if the list is full.
fn merge_closest(all: &mut Vec<Stretch>) {
    if all.len() < STRETCHES_MAX {
        return;
    }
    let between = |place: &usize| {
        let (one, next) = (all[*place], all[place + 1]);
        next.from.since(one.until.unwrap_or(next.from)).0
    };
    if let Some(place) = (0..STRETCHES_MAX / 2).min_by_key(between) {
        let joined = all.remove(place + 1);
        all[place].until = joined.until;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::history::History;
    use crate::sim::{Action, Config, Disks, Simulation};

    fn history() -> History {
        let simulation = Simulation::new(Config::default(), 42, Disks::default());
        History::new(simulation.expect("the default settings begin a world"))
    }

    fn run(history: &mut History, ms: u64) {
        let until = history.tip().world().now() + raftbank_bank::base::Span::ms(ms);
        history.run_until(until);
    }

    #[test]
    fn spans_follow_elections_and_crashes() {
        let mut history = history();
        run(&mut history, 2000);
        let first = history.tip().world().leaders().next().expect("there is a leader by now").id();
        history.act(Action::Crash { server: first }).expect("the server is up");
        let crashed = history.tip().world().now();
        run(&mut history, 3000);
        let leaders: Vec<LeaderSpan> = history.leader_spans().iter().copied().collect();
        assert_eq!(leaders[0].leader, first);
        assert_eq!(leaders[0].span.until, Some(crashed));
        let now: Vec<ServerId> =
            history.tip().world().leaders().map(|leader| leader.id()).collect();
        let open = leaders.iter().filter(|period| period.span.is_ongoing());
        assert_eq!(open.map(|period| period.leader).collect::<Vec<_>>(), now);
        let before = history.leader_spans().up_to(Time(crashed.0 - 1));
        assert!(before.iter().all(|period| period.span.is_ongoing()), "{before:?}");
    }

    #[test]
    fn a_cut_lasts_until_the_network_is_healed() {
        let mut history = history();
        run(&mut history, 1000);
        let server = ServerId::new(1).expect("a valid server number");
        history.act(Action::Isolate { server }).expect("it exists");
        run(&mut history, 500);
        assert!(history.leader_spans().cuts().next().expect("it was just cut").is_ongoing());
        history.act(Action::Heal).expect("it is always possible");
        let cuts: Vec<Stretch> = history.leader_spans().cuts().copied().collect();
        assert_eq!(cuts.len(), 1);
        assert_eq!(cuts[0].length(), 500_000);
    }

    #[test]
    fn the_number_of_spans_is_bounded() {
        let mut leaders = LeaderSpans::default();
        let world = history().tip().world().clone();
        for term in 1..5000 {
            let leader = ServerId::new((term % 5 + 1) as u8).expect("a valid server number");
            let kind = EventKind::Server(leader, Fact::BecameLeader(Term(term)));
            let at = Time(term * 1000);
            leaders.observe(&Event { id: Default::default(), at, cause: None, kind }, &world);
        }
        assert_eq!(leaders.iter().count(), STRETCHES_MAX);
        assert!(leaders.iter().is_sorted_by_key(|period| period.span.from));
    }
}
