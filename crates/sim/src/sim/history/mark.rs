//! Marks: bookmarks on the notable events of a run (elections, commits, crashes, network changes,
//! violations), which the timeline shows and jumps to.
//!
//! A mark records the [turn](crate::sim::World::turn) up to which the run is replayed to show that
//! event.

use crate::action::Action;
use crate::check::{Accountability, Checkers, Property};
use crate::trace::{Event, EventId, EventKind};
use raftbank_bank::audit::Lie;
use raftbank_bank::base::{Index, ServerId, Term, Time};
use raftbank_bank::server::Fact;
use std::sync::Arc;

/// The maximum number of marks of a run, not counting the few violations and proven lies.
pub const MARKS_MAX: usize = 1_024;

/// The kind of event that a mark refers to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MarkKind {
    /// All blocks up to this one were committed.
    Committed(Index),
    /// A server became leader of this term.
    Elected(ServerId, Term),
    /// A server crashed or stopped.
    Crashed(ServerId),
    /// A server restarted.
    Recovered(ServerId),
    /// The user or chaos changed the network.
    Network(Arc<Action>),
    /// An invariant was violated.
    Violated(Property),
    /// Signatures proved that a server lied.
    Convicted(Lie),
}

/// A bookmark on one notable event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mark {
    pub kind: MarkKind,
    /// The turn in which the event happened.
    pub turn: u64,
    pub event: EventId,
    pub at: Time,
    /// A description for the user.
    pub words: Arc<str>,
}

impl Mark {
    /// Whether the mark is a finding of the checkers: a violation or a proven lie.
    fn is_finding(&self) -> bool {
        matches!(self.kind, MarkKind::Violated(_) | MarkKind::Convicted(_))
    }
}

/// The marks of one run, in order.
#[derive(Clone, Debug, Default)]
pub struct Marks {
    kept: Vec<Mark>,
    /// The number of marks that are findings of the checkers.
    findings: usize,
    /// The highest commit index of any server so far.
    committed: Index,
}

impl Marks {
    /// Records an event of this turn if it is worth a mark.
    pub fn observe(&mut self, turn: u64, event: &Event) {
        let Some(kind) = kind(event) else { return };
        let words = match &kind {
            MarkKind::Committed(height) => {
                // Every server commits every block, but only the first commit counts.
                let before = self.committed;
                self.committed = before.max(*height);
                match height.0.saturating_sub(before.0) {
                    0 => return,
                    1 => format!("block {height} is committed"),
                    _ => format!("blocks {} to {height} are committed", before.next()),
                }
            }
            _ => event.kind.to_string(),
        };
        self.kept.push(Mark { kind, turn, event: event.id, at: event.at, words: words.into() });
        if self.kept.len() - self.findings > MARKS_MAX {
            self.thin();
        }
    }

    /// Adds a mark for each new finding of the checkers. `now` is the time of this turn.
    pub(crate) fn observe_findings(&mut self, turn: u64, now: Time, checkers: &Checkers) {
        let lies = || checkers.accountability().into_iter().flat_map(Accountability::lies);
        if checkers.violations().count() + lies().count() == self.findings {
            return;
        }
        for found in checkers.violations() {
            let words = format!("{} is violated", found.property.title());
            let kind = MarkKind::Violated(found.property);
            self.add_finding(turn, found.event, found.at, kind, words);
        }
        for (event, lie) in lies() {
            self.add_finding(turn, event, now, MarkKind::Convicted(*lie), lie.to_string());
        }
    }

    fn add_finding(&mut self, turn: u64, event: EventId, at: Time, kind: MarkKind, words: String) {
        if !self.kept.iter().any(|mark| mark.kind == kind) {
            self.kept.push(Mark { kind, turn, event, at, words: words.into() });
            self.findings += 1;
        }
    }

    /// Returns the marks, oldest first.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &Mark> + ExactSizeIterator {
        self.kept.iter()
    }

    /// Returns the first mark after a turn.
    pub fn after(&self, turn: u64) -> Option<&Mark> {
        self.kept.get(self.kept.partition_point(|mark| mark.turn <= turn))
    }

    /// Returns the last mark before a turn.
    pub fn before(&self, turn: u64) -> Option<&Mark> {
        let place = self.kept.partition_point(|mark| mark.turn < turn);
        self.kept.get(place.checked_sub(1)?)
    }

    /// Returns the marks up to a turn, for a branch that forks there.
    pub fn up_to(&self, turn: u64) -> Self {
        let kept: Vec<Mark> =
            self.kept.iter().take_while(|mark| mark.turn <= turn).cloned().collect();
        let findings = kept.iter().filter(|mark| mark.is_finding()).count();
        let heights = kept.iter().filter_map(|mark| match mark.kind {
            MarkKind::Committed(height) => Some(height),
            _ => None,
        });
        let committed = heights.max().unwrap_or_default();
        Self { kept, findings, committed }
    }

    /// Drops every other commit of the older half, and if commits are fewer than a quarter of
    /// [`MARKS_MAX`], every other mark of other kinds too. Findings and the newest marks stay.
    fn thin(&mut self) {
        let is_commit = |mark: &&Mark| matches!(mark.kind, MarkKind::Committed(_));
        let commits = self.kept.iter().filter(is_commit).count();
        let only_commits = commits >= MARKS_MAX / 4;
        let is_droppable = |mark: &Mark| match mark.kind {
            MarkKind::Violated(_) | MarkKind::Convicted(_) => false,
            MarkKind::Committed(_) => true,
            _ => !only_commits,
        };
        let older = self.kept.iter().filter(|mark| is_droppable(mark)).count() / 2;
        let mut seen = 0;
        self.kept.retain(|mark| {
            seen += usize::from(is_droppable(mark));
            !is_droppable(mark) || seen > older || seen % 2 == 0
        });
    }
}

/// Returns the kind of mark for an event, or `None` if the event is not notable.
fn kind(event: &Event) -> Option<MarkKind> {
    match &event.kind {
        EventKind::Server(server, Fact::BecameLeader(term)) => {
            Some(MarkKind::Elected(*server, *term))
        }
        EventKind::Server(_, Fact::Committed(height)) => Some(MarkKind::Committed(*height)),
        // At the beginning of a run, servers recover without having been down.
        EventKind::Server(server, Fact::Recovered { .. }) if event.cause.is_some() => {
            Some(MarkKind::Recovered(*server))
        }
        EventKind::Crashed { server, .. } | EventKind::Stopped(server, _) => {
            Some(MarkKind::Crashed(*server))
        }
        EventKind::Acted(action) if action.changes_network() => {
            Some(MarkKind::Network(action.clone()))
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn event(id: u64, kind: EventKind) -> Event {
        Event { id: EventId(id), at: Time(id), cause: None, kind }
    }

    fn server(number: u8, fact: Fact) -> EventKind {
        EventKind::Server(ServerId::new(number).unwrap(), fact)
    }

    #[test]
    fn only_the_first_commit_of_a_block_is_marked() {
        let mut marks = Marks::default();
        for (id, number, height) in [(1, 1, 1), (2, 2, 1), (3, 3, 1), (4, 2, 4), (5, 1, 4)] {
            marks.observe(id, &event(id, server(number, Fact::Committed(Index(height)))));
        }
        let words: Vec<&str> = marks.iter().map(|mark| &*mark.words).collect();
        assert_eq!(words, ["block 1 is committed", "blocks 2 to 4 are committed"]);
        assert_eq!(marks.after(1).unwrap().turn, 4);
        assert_eq!(marks.before(4).unwrap().turn, 1);
        assert!(marks.before(1).is_none() && marks.after(4).is_none());
        assert_eq!(marks.up_to(3).iter().len(), 1);
    }

    #[test]
    fn commits_are_dropped_first_and_the_newest_marks_stay() {
        let mut marks = Marks::default();
        let rare = 100;
        for id in 1..=20_000_u64 {
            let kind = match id % rare {
                0 => server(1, Fact::BecameLeader(Term(id / rare))),
                _ => server(1, Fact::Committed(Index(id))),
            };
            marks.observe(id, &event(id, kind));
            assert!(marks.iter().len() <= MARKS_MAX);
        }
        let elections =
            marks.iter().filter(|mark| matches!(mark.kind, MarkKind::Elected(..))).count();
        assert_eq!(elections as u64, 20_000 / rare, "no election had to go");
        assert_eq!(marks.iter().next_back().unwrap().turn, 20_000);
        assert!(marks.iter().is_sorted_by_key(|mark| mark.turn));
    }

    #[test]
    fn elections_are_dropped_if_there_are_no_commits() {
        let mut marks = Marks::default();
        for id in 1..=5_000_u64 {
            marks.observe(id, &event(id, server(1, Fact::BecameLeader(Term(id)))));
            assert!(marks.iter().len() <= MARKS_MAX);
        }
        assert_eq!(marks.iter().next_back().unwrap().turn, 5_000);
    }
}
