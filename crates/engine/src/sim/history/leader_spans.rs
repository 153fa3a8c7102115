//! Who led when, and when the network was cut or worse than usual: the stretches of a run.

use super::super::World;
use crate::base::{ServerId, Term, Time};
use crate::server::Fact;
use crate::trace::{Event, EventKind};

/// The most reigns, and the most stretches of each trouble, that are kept of a run.
pub const STRETCHES_MAX: usize = 512;

/// A stretch of a run in which a server believed that it led.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LeaderSpan {
    pub leader: ServerId,
    pub term: Term,
    /// When it led.
    pub span: Stretch,
}

/// Part of a run. What still goes on has no end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stretch {
    /// Its beginning.
    pub from: Time,
    /// Its end.
    pub until: Option<Time>,
}

impl Stretch {
    fn begin(from: Time) -> Self {
        Self { from, until: None }
    }

    fn end(&mut self, at: Time) {
        self.until.get_or_insert(at);
    }

    fn goes_on(&self) -> bool {
        self.until.is_none()
    }

    /// How long it lasted; for ever, while it goes on.
    fn length(&self) -> u64 {
        self.until.map_or(u64::MAX, |until| until.since(self.from).0)
    }
}

/// The reigns and the network's troubles in one run, in the order in which they began.
#[derive(Clone, Debug, Default)]
pub struct LeaderSpans {
    reigns: Vec<LeaderSpan>,
    cuts: Vec<Stretch>,
    slow: Vec<Stretch>,
}

impl LeaderSpans {
    /// The reigns. Two overlap while a leader that was cut off has not heard of the next one.
    pub fn iter(&self) -> impl Iterator<Item = &LeaderSpan> {
        self.reigns.iter()
    }

    /// The stretches in which some link between servers or a partition was cut.
    pub fn cuts(&self) -> impl Iterator<Item = &Stretch> {
        self.cuts.iter()
    }

    /// The stretches in which the network or a link was slower, or lost more, than at the beginning.
    pub fn slow(&self) -> impl Iterator<Item = &Stretch> {
        self.slow.iter()
    }

    /// Records an event; `world` is as the event left it.
    pub fn hear(&mut self, event: &Event, world: &World) {
        match &event.what {
            EventKind::Server(leader, Fact::BecameLeader(term)) => {
                self.depose(*leader, event.at);
                self.make_room();
                let span = Stretch::begin(event.at);
                self.reigns.push(LeaderSpan { leader: *leader, term: *term, span });
            }
            EventKind::Server(
                server,
                Fact::BecameFollower(..) | Fact::BecamePreCandidate(_) | Fact::BecameCandidate(_),
            )
            | EventKind::Crashed { server, .. }
            | EventKind::Stopped(server, _) => self.depose(*server, event.at),
            EventKind::Acted(_) => self.look_at_network(event.at, world),
            _ => {}
        }
    }

    /// Those up to a time at which another branch begins.
    pub fn up_to(&self, time: Time) -> Self {
        let cut_short =
            |span: Stretch| Stretch { until: span.until.filter(|it| *it <= time), ..span };
        let reigns = self.reigns.iter().filter(|reign| reign.span.from <= time);
        let before = |all: &[Stretch]| {
            let all = all.iter().filter(|stretch| stretch.from <= time);
            all.map(|it| cut_short(*it)).collect()
        };
        Self {
            reigns: reigns.map(|it| LeaderSpan { span: cut_short(it.span), ..*it }).collect(),
            cuts: before(&self.cuts),
            slow: before(&self.slow),
        }
    }

    fn depose(&mut self, server: ServerId, at: Time) {
        let last = self.reigns.iter_mut().rev().find(|reign| reign.leader == server);
        if let Some(reign) = last {
            reign.span.end(at);
        }
    }

    fn look_at_network(&mut self, at: Time, world: &World) {
        let channel = world.channel();
        let is_cut = channel.groups().is_some() || channel.cuts().next().is_some();
        let is_slow = *channel.settings() != world.config().network || channel.has_own_links();
        note(&mut self.cuts, is_cut, at);
        note(&mut self.slow, is_slow, at);
    }

    /// Where there are too many reigns, the shortest of the older half goes.
    fn make_room(&mut self) {
        if self.reigns.len() < STRETCHES_MAX {
            return;
        }
        let older = self.reigns.iter().take(STRETCHES_MAX / 2).enumerate();
        if let Some((place, _)) = older.min_by_key(|(_, reign)| reign.span.length()) {
            self.reigns.remove(place);
        }
    }
}

/// Begins a stretch or ends the last one, as something is so or not from now on.
fn note(all: &mut Vec<Stretch>, is_so: bool, at: Time) {
    match all.last_mut().filter(|last| last.goes_on()) {
        Some(last) if !is_so => last.end(at),
        None if is_so => {
            join(all);
            all.push(Stretch::begin(at));
        }
        _ => {}
    }
}

/// Where there are too many stretches, two of the older half become one: those with the least time
/// between them.
fn join(all: &mut Vec<Stretch>) {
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
        let until = history.tip().world().now() + crate::base::Span::ms(ms);
        history.run_until(until);
    }

    #[test]
    fn reigns_are_those_of_the_leaders() {
        let mut history = history();
        run(&mut history, 2000);
        let first = history.tip().world().leaders().next().expect("somebody leads by now").id();
        history.act(Action::Crash { server: first }).expect("it is up");
        let crashed = history.tip().world().now();
        run(&mut history, 3000);
        let reigns: Vec<LeaderSpan> = history.reigns().iter().copied().collect();
        assert_eq!(reigns[0].leader, first);
        assert_eq!(reigns[0].span.until, Some(crashed));
        let now: Vec<ServerId> = history.tip().world().leaders().map(|it| it.id()).collect();
        let open = reigns.iter().filter(|reign| reign.span.goes_on());
        assert_eq!(open.map(|reign| reign.leader).collect::<Vec<_>>(), now);
        let before = history.reigns().up_to(Time(crashed.0 - 1));
        assert!(before.iter().all(|reign| reign.span.goes_on()), "{before:?}");
    }

    #[test]
    fn a_cut_lasts_until_the_network_is_healed() {
        let mut history = history();
        run(&mut history, 1000);
        let server = ServerId::new(1).expect("it is a number");
        history.act(Action::Isolate { server }).expect("it exists");
        run(&mut history, 500);
        assert!(history.reigns().cuts().next().expect("it was just cut").goes_on());
        history.act(Action::Heal).expect("it is always possible");
        let cuts: Vec<Stretch> = history.reigns().cuts().copied().collect();
        assert_eq!(cuts.len(), 1);
        assert_eq!(cuts[0].length(), 500_000);
    }

    #[test]
    fn a_long_run_keeps_few_of_them() {
        let mut reigns = LeaderSpans::default();
        let world = history().tip().world().clone();
        for term in 1..5000 {
            let leader = ServerId::new((term % 5 + 1) as u8).expect("it is a number");
            let what = EventKind::Server(leader, Fact::BecameLeader(Term(term)));
            let at = Time(term * 1000);
            reigns.hear(&Event { id: Default::default(), at, cause: None, what }, &world);
        }
        assert_eq!(reigns.iter().count(), STRETCHES_MAX);
        assert!(reigns.iter().is_sorted_by_key(|reign| reign.span.from));
    }
}
