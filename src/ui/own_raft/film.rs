//! The film of a log: over its whole length who led, what was committed, and what was broken.

use super::OwnLog;
use crate::base::{Span, Time};
use crate::foreign::{Report, Role};
use crate::ui::clock::{Film, Reign, Seek, Sign, gaps, in_rows};
use crate::ui::dock::axis::View;
use crate::ui::kit::time::clock;

const REIGNS_MAX: usize = 400;

/// How near to each other two ticks, or two signs, may stand.
const NEAR: f64 = 0.004;

impl OwnLog {
    /// The film, with its head at the moment that is looked at.
    pub fn film(&self) -> Film {
        let moment = self.moment;
        let length = self.film.scale.since(self.film.begin).0.max(1) as f64;
        let head = moment.since(self.film.begin).0 as f64 / length;
        let says = format!("{} of {}", clock(moment), clock(self.film.scale));
        Film { head, says, ..self.film.clone() }
    }

    /// Goes somewhere on the film: to a time, from event to event, or from one broken promise to
    /// another.
    pub fn seek(&mut self, seek: Seek) {
        let events = &self.report.log.events;
        let last = events.len() - 1;
        let place = match seek {
            Seek::To(time) => events.partition_point(|event| event.at_us < time.0),
            Seek::End => last,
            Seek::StepBack => self.at.saturating_sub(1),
            Seek::Step => self.at + 1,
            Seek::PreviousMark | Seek::NextMark => {
                let mut findings = self.report.findings.iter();
                let next = match seek {
                    Seek::NextMark => findings.position(|it| it.at_us > self.moment.0),
                    _ => findings.rposition(|it| it.at_us < self.moment.0),
                };
                return next.into_iter().for_each(|place| self.show_finding(place));
            }
        };
        self.go_to(place.min(last));
    }

    /// Goes to the beginning if the film has ended.
    pub fn rewind_at_end(&mut self) {
        if self.moment >= self.film.scale {
            self.seek(Seek::To(self.film.begin));
        }
    }

    /// Lets the film go on by so much, with the text and the picture. False at its end.
    pub fn play(&mut self, span: Span) -> bool {
        self.view = View::Latest(self.axis().window.span());
        self.moment = (self.moment + span).min(self.film.scale);
        let events = &self.report.log.events;
        let later = events.partition_point(|event| event.at_us <= self.moment.0);
        self.at = later.saturating_sub(1);
        self.line = Some(events[self.at].line);
        self.moment < self.film.scale
    }
}

pub(super) fn film(report: &Report) -> Film {
    let events = &report.log.events;
    let begin = events.first().map_or(0, |event| event.at_us);
    let end = events.last().map_or(0, |event| event.at_us);
    let length = (end - begin).max(1) as f64;
    let part = |at_us: u64| at_us.saturating_sub(begin) as f64 / length;
    let reigns = report.diagram.reigns().into_iter().map(|reign| {
        let (from, until) = (part(reign.from.at_us), reign.until_us.map_or(1.0, part));
        let name = format!("{} leads", report.log.name(reign.leader));
        Reign::whole(from, until, reign.term.into(), name)
    });
    let reigns = in_rows(&longest(reigns.collect()));
    let downs = report.diagram.lanes.iter().flatten().filter(|it| it.role == Role::Down);
    let crashes = thinned(downs.map(|it| part(it.from.at_us)).collect());
    let broken = thinned(report.findings.iter().map(|it| part(it.at_us)).collect());
    let signs = crashes.into_iter().map(|at| (at, Sign::Crash));
    Film {
        leaderless: gaps(&reigns, 1.0),
        reigns,
        commits: thinned(report.diagram.commits.iter().map(|it| part(it.at_us)).collect()),
        signs: signs.chain(broken.into_iter().map(|at| (at, Sign::BrokenPromise))).collect(),
        end: 1.0,
        begin: Time(begin),
        scale: Time(end.max(begin + 1)),
        ..Film::default()
    }
}

/// The longest reigns, in the order in which they began.
fn longest(mut reigns: Vec<Reign>) -> Vec<Reign> {
    if reigns.len() > REIGNS_MAX {
        reigns.sort_by(|a, b| (b.until - b.from).total_cmp(&(a.until - a.from)));
        reigns.truncate(REIGNS_MAX);
        reigns.sort_by(|a, b| a.from.total_cmp(&b.from));
    }
    reigns
}

fn thinned(mut places: Vec<f64>) -> Vec<f64> {
    places.sort_by(f64::total_cmp);
    places.dedup_by(|next, kept| *next - *kept < NEAR);
    places
}
