//! Leader periods and faults in the visible time range, drawn the same way by all views with a time
//! axis.

use crate::base::{ServerId, Time};
use crate::sim::history::{Branches, Role, Stretch};
use crate::ui::features::workspace::axis::Window;
use crate::ui::features::workspace::axis::drawing::{Drawing, Plot, Words};
use crate::ui::features::workspace::axis::style::{Ink, Style};

#[derive(Clone, Debug, Default)]
pub struct Faults {
    pub reigns: Vec<LeaderSpan>,
    pub faults: Vec<Fault>,
}

/// A time interval in which a server had one role and term.
#[derive(Clone, Copy, Debug)]
pub struct Spell {
    pub role: Role,
    pub term: u64,
    pub from: Time,
    pub to: Time,
}

#[derive(Clone, Debug)]
pub struct LeaderSpan {
    pub leader: String,
    pub spell: Spell,
}

#[derive(Clone, Debug)]
pub struct Fault {
    pub kind: FaultKind,
    /// The server that was down or paused; empty for the network.
    pub server: String,
    pub from: Time,
    pub to: Time,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultKind {
    /// The network was partitioned, or a link was cut.
    Cut,
    /// The network or a link had more delay or loss than the default.
    Slow,
    Down,
    Paused,
}

impl FaultKind {
    pub const ALL: [Self; 4] = [Self::Cut, Self::Slow, Self::Down, Self::Paused];

    pub fn name(self) -> &'static str {
        ["cut", "slow", "down", "paused"][self as usize]
    }
}

/// Maximum height in pixels of a leader's bar.
const BAR: f64 = 18.0;

impl Faults {
    pub fn of_kind(&self, kind: FaultKind) -> impl Iterator<Item = &Fault> {
        self.faults.iter().filter(move |fault| fault.kind == kind)
    }

    pub fn kinds(&self) -> impl Iterator<Item = FaultKind> {
        FaultKind::ALL.into_iter().filter(|kind| self.of_kind(*kind).next().is_some())
    }

    /// Draws a row for each leader and each kind of fault. Returns the y coordinate below the last
    /// row.
    pub fn draw_rows(&self, drawing: &mut Drawing, plot: &Plot, top: f64) -> f64 {
        let mut y = top + BAR / 2.0;
        let mut leaders: Vec<&str> = Vec::new();
        for reign in &self.reigns {
            if !leaders.contains(&&*reign.leader) {
                leaders.push(&reign.leader);
            }
        }
        for leader in leaders {
            drawing.write(Words::name(plot.left - 16.0, y + 4.5, leader));
            for reign in self.reigns.iter().filter(|reign| reign.leader == leader) {
                reign.spell.draw_bar(drawing, plot, (y, BAR));
                reign.spell.name_bar(drawing, plot, (y, BAR));
            }
            y += BAR + 3.0;
        }
        for kind in self.kinds() {
            self.draw_kind(drawing, plot, y, kind);
            y += BAR;
        }
        y - BAR / 2.0 + 6.0
    }

    /// Draws the faults of one kind as a row at `y`, labelled with the kind's name.
    pub fn draw_kind(&self, drawing: &mut Drawing, plot: &Plot, y: f64, kind: FaultKind) {
        let name = Words::name(plot.left - 16.0, y + 4.0, kind.name());
        drawing.write(Words { size: 12.0, ink: Ink::OPEN, ..name });
        for fault in self.of_kind(kind) {
            let Some((from, to)) = plot.stretch(fault.from, fault.to) else { continue };
            let words = Words::new(from, y + 4.0, &*fault.server, Ink::OPEN).bold();
            let room = if fault.server.is_empty() { 0.0 } else { words.width() + 4.0 };
            let room = if from + room + 8.0 < to { room } else { 0.0 };
            let dashes = Style::line(Ink::OPEN, 2.0).dashed("2 6");
            drawing.path(dashes).line((from + room, y), (to, y));
            if room > 0.0 {
                drawing.write(words);
            }
        }
    }

    /// Shades a chart's background during faults, and underlines each leader period in its term's
    /// colour.
    pub fn draw_behind(&self, drawing: &mut Drawing, plot: &Plot) {
        for (from, to) in self.faults.iter().filter_map(|it| plot.stretch(it.from, it.to)) {
            let shade = Style::fill(Ink::OPEN_SOFT).pale(0.5);
            drawing.path(shade).rectangle((from, plot.top), (to, plot.bottom));
        }
        for LeaderSpan { spell, .. } in &self.reigns {
            if let Some((from, to)) = plot.stretch(spell.from, spell.to) {
                let y = plot.bottom + 5.0;
                drawing.path(Style::line(Ink::of_term(spell.term), 4.0)).line((from, y), (to, y));
            }
        }
    }
}

impl Spell {
    /// Draws a leader's bar, centred on `y`.
    pub fn draw_bar(&self, drawing: &mut Drawing, plot: &Plot, (y, height): (f64, f64)) {
        if let Some((from, to)) = plot.stretch(self.from, self.to) {
            let mut bar = drawing.path(Style::fill(Ink::of_term(self.term)));
            bar.rectangle((from, y - height / 2.0), (to, y + height / 2.0));
        }
    }

    /// Labels a leader's bar with its term if the label fits, covering anything drawn there.
    pub fn name_bar(&self, drawing: &mut Drawing, plot: &Plot, (y, height): (f64, f64)) {
        let Some((from, to)) = plot.stretch(self.from, self.to) else { return };
        let words = format!("leads term {}", self.term);
        let words = Words::new(from + 8.0, y + 4.0, words, Ink::ON_INK).bold();
        let end = from + 14.0 + words.width();
        if end <= to {
            let mut bar = drawing.path(Style::fill(Ink::of_term(self.term)));
            bar.rectangle((from, y - height / 2.0), (end, y + height / 2.0));
            drawing.write(words);
        }
    }
}

/// Returns a server's roles within a time window, in order.
pub fn spells(
    branches: &Branches,
    server: ServerId,
    window: &Window,
) -> impl Iterator<Item = Spell> {
    let run = branches.viewed().history();
    let (end, changes) = (run.tip().world().now(), run.roles().of(server));
    let first = changes.partition_point(|change| change.at <= window.from).saturating_sub(1);
    let last = changes.partition_point(|change| change.at <= window.to);
    (first..last).map(move |place| {
        let change = changes[place];
        let to = changes.get(place + 1).map_or(end, |next| next.at);
        Spell { role: change.role, term: change.term.0, from: change.at, to }
    })
}

impl Faults {
    /// Collects the leader periods and faults that overlap a time window.
    pub fn of(branches: &Branches, window: &Window) -> Self {
        let run = branches.viewed().history();
        let end = run.tip().world().now();
        let seen = |stretch: &Stretch| {
            let (from, to) = (stretch.from, stretch.until.unwrap_or(end));
            window.sees(from, to).then_some((from, to))
        };
        let reigns = run.reigns().iter().filter_map(|reign| {
            let (from, to) = seen(&reign.span)?;
            let spell = Spell { role: Role::Leader, term: reign.term.0, from, to };
            Some(LeaderSpan { leader: reign.leader.to_string(), spell })
        });
        let cuts = run.reigns().cuts().map(|cut| (FaultKind::Cut, cut));
        let network = cuts.chain(run.reigns().slow().map(|slow| (FaultKind::Slow, slow)));
        let network = network.filter_map(|(kind, stretch)| {
            let (from, to) = seen(stretch)?;
            Some(Fault { kind, server: String::new(), from, to })
        });
        let mut faults: Vec<Fault> = network.collect();
        for (id, _) in run.tip().world().nodes() {
            faults.extend(spells(branches, id, window).filter_map(|spell| {
                let kind = match spell.role {
                    Role::Down => FaultKind::Down,
                    Role::Paused => FaultKind::Paused,
                    Role::Follower | Role::Candidate | Role::Leader => return None,
                };
                Some(Fault { kind, server: id.to_string(), from: spell.from, to: spell.to })
            }));
        }
        Self { reigns: reigns.collect(), faults }
    }
}
