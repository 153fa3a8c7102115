//! Leader periods and faults in the visible time range, drawn the same way by all views with a time
//! axis.
//!
//! This file reads the whole history of the viewed branch, up to its tip.

use crate::features::workspace::axis::drawing::{Drawing, Label, Plot};
use crate::features::workspace::axis::style::{Colour, Style};
use crate::model::workspace::axis::Window;
use raftbank_bank::base::{ServerId, Time};
use raftbank_sim::sim::history::{Branches, Role, Stretch};

/// The leader periods and faults that overlap a time window.
#[derive(Clone, Debug, Default)]
pub struct Faults {
    /// The leader periods, in order.
    pub leader_spans: Vec<LeaderSpan>,
    pub faults: Vec<Fault>,
}

/// A time interval in which a server had one role and term.
#[derive(Clone, Copy, Debug)]
pub struct RoleSpan {
    pub role: Role,
    pub term: u64,
    pub from: Time,
    pub to: Time,
}

/// A period in which one server was leader.
#[derive(Clone, Debug)]
pub struct LeaderSpan {
    pub leader: String,
    /// The term and the time interval.
    pub span: RoleSpan,
}

/// A period in which the network or a server was faulty.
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
    pub(crate) const ALL: [Self; 4] = [Self::Cut, Self::Slow, Self::Down, Self::Paused];

    pub(crate) fn name(self) -> &'static str {
        ["cut", "slow", "down", "paused"][self as usize]
    }
}

/// Maximum height in pixels of a leader's bar.
const BAR_HEIGHT: f64 = 18.0;

impl Faults {
    pub(crate) fn of_kind(&self, kind: FaultKind) -> impl Iterator<Item = &Fault> {
        self.faults.iter().filter(move |fault| fault.kind == kind)
    }

    pub(crate) fn kinds(&self) -> impl Iterator<Item = FaultKind> {
        FaultKind::ALL.into_iter().filter(|kind| self.of_kind(*kind).next().is_some())
    }

    /// Draws a row for each leader and each kind of fault. Returns the y coordinate below the last
    /// row.
    pub(crate) fn draw_rows(&self, drawing: &mut Drawing, plot: &Plot, top: f64) -> f64 {
        let mut y = top + BAR_HEIGHT / 2.0;
        let mut leaders: Vec<&str> = Vec::new();
        for period in &self.leader_spans {
            if !leaders.contains(&&*period.leader) {
                leaders.push(&period.leader);
            }
        }
        for leader in leaders {
            drawing.write(Label::name(plot.left - 16.0, y + 4.5, leader));
            for period in self.leader_spans.iter().filter(|period| period.leader == leader) {
                period.span.draw_bar(drawing, plot, (y, BAR_HEIGHT));
                period.span.name_bar(drawing, plot, (y, BAR_HEIGHT));
            }
            y += BAR_HEIGHT + 3.0;
        }
        for kind in self.kinds() {
            self.draw_kind(drawing, plot, y, kind);
            y += BAR_HEIGHT;
        }
        y - BAR_HEIGHT / 2.0 + 6.0
    }

    /// Draws the faults of one kind as a row at `y`, labelled with the kind's name.
    pub(crate) fn draw_kind(&self, drawing: &mut Drawing, plot: &Plot, y: f64, kind: FaultKind) {
        let name = Label::name(plot.left - 16.0, y + 4.0, kind.name());
        drawing.write(Label { size: 12.0, ink: Colour::OPEN, ..name });
        for fault in self.of_kind(kind) {
            let Some((from, to)) = plot.stretch(fault.from, fault.to) else { continue };
            let label = Label::new(from, y + 4.0, &*fault.server, Colour::OPEN).bold();
            let label_width = if fault.server.is_empty() { 0.0 } else { label.width() + 4.0 };
            let label_width = if from + label_width + 8.0 < to { label_width } else { 0.0 };
            let dashes = Style::line(Colour::OPEN, 2.0).dashed("2 6");
            drawing.path(dashes).line((from + label_width, y), (to, y));
            if label_width > 0.0 {
                drawing.write(label);
            }
        }
    }

    /// Shades a chart's background during faults, and underlines each leader period in its term's
    /// colour.
    pub(crate) fn draw_behind(&self, drawing: &mut Drawing, plot: &Plot) {
        for fault in &self.faults {
            let Some((from, to)) = plot.stretch(fault.from, fault.to) else { continue };
            let shade = Style::fill(Colour::OPEN_SOFT).pale(0.5);
            drawing.path(shade).rectangle((from, plot.top), (to, plot.bottom));
        }
        for LeaderSpan { span, .. } in &self.leader_spans {
            if let Some((from, to)) = plot.stretch(span.from, span.to) {
                let y = plot.bottom + 5.0;
                drawing.path(Style::line(Colour::of_term(span.term), 4.0)).line((from, y), (to, y));
            }
        }
    }
}

impl RoleSpan {
    /// Draws a leader's bar, centred on `y`.
    pub(crate) fn draw_bar(&self, drawing: &mut Drawing, plot: &Plot, (y, height): (f64, f64)) {
        if let Some((from, to)) = plot.stretch(self.from, self.to) {
            let mut bar = drawing.path(Style::fill(Colour::of_term(self.term)));
            bar.rectangle((from, y - height / 2.0), (to, y + height / 2.0));
        }
    }

    /// Labels a leader's bar with its term if the label fits, covering anything drawn there.
    pub(crate) fn name_bar(&self, drawing: &mut Drawing, plot: &Plot, (y, height): (f64, f64)) {
        let Some((from, to)) = plot.stretch(self.from, self.to) else { return };
        let label = format!("leads term {}", self.term);
        let label = Label::new(from + 8.0, y + 4.0, label, Colour::ON_INK).bold();
        let end = from + 14.0 + label.width();
        if end <= to {
            let mut bar = drawing.path(Style::fill(Colour::of_term(self.term)));
            bar.rectangle((from, y - height / 2.0), (end, y + height / 2.0));
            drawing.write(label);
        }
    }
}

/// Returns a server's roles within a time window, in order.
pub(crate) fn role_spans(
    branches: &Branches,
    server: ServerId,
    window: &Window,
) -> impl Iterator<Item = RoleSpan> {
    let run = branches.viewed().history();
    let (end, changes) = (run.tip().world().now(), run.roles().of(server));

    // The first role is the one that the server already had when the window begins.
    let first = changes.partition_point(|change| change.at <= window.from).saturating_sub(1);
    let last = changes.partition_point(|change| change.at <= window.to);
    (first..last).map(move |index| {
        let change = changes[index];
        let to = changes.get(index + 1).map_or(end, |next| next.at);
        RoleSpan { role: change.role, term: change.term.0, from: change.at, to }
    })
}

impl Faults {
    /// Collects the leader periods and faults that overlap a time window.
    pub(crate) fn of(branches: &Branches, window: &Window) -> Self {
        let run = branches.viewed().history();
        let end = run.tip().world().now();
        let seen = |stretch: &Stretch| {
            let (from, to) = (stretch.from, stretch.until.unwrap_or(end));
            window.sees(from, to).then_some((from, to))
        };
        let periods = run.leader_spans().iter().filter_map(|period| {
            let (from, to) = seen(&period.span)?;
            let span = RoleSpan { role: Role::Leader, term: period.term.0, from, to };
            Some(LeaderSpan { leader: period.leader.to_string(), span })
        });

        // The history lists the network's faults. A server's faults are among its roles.
        let cuts = run.leader_spans().cuts().map(|cut| (FaultKind::Cut, cut));
        let network = cuts.chain(run.leader_spans().slow().map(|slow| (FaultKind::Slow, slow)));
        let network = network.filter_map(|(kind, stretch)| {
            let (from, to) = seen(stretch)?;
            Some(Fault { kind, server: String::new(), from, to })
        });
        let mut faults: Vec<Fault> = network.collect();
        for (id, _) in run.tip().world().nodes() {
            faults.extend(role_spans(branches, id, window).filter_map(|span| {
                let kind = match span.role {
                    Role::Down => FaultKind::Down,
                    Role::Paused => FaultKind::Paused,
                    Role::Follower | Role::Candidate | Role::Leader => return None,
                };
                Some(Fault { kind, server: id.to_string(), from: span.from, to: span.to })
            }));
        }
        Self { leader_spans: periods.collect(), faults }
    }
}
