//! Follows a run, and keeps its latest decisions and actions.
//!
//! Each is derived once. After a long frame or a jump, only the newest events are read.

use super::action::Actions;
use crate::features::attacks::Attacker;
use raftbank_bank::base::Time;
use raftbank_sim::sim::history::{BranchId, Branches};
use raftbank_sim::trace::{Event, EventId};
use raftbank_why::decision::{Decision, Decisions, Kind};

/// The number of entries that are kept. A late decision can still join one that is no longer listed.
const ENTRIES_MAX: usize = 12;

/// The most decisions that one update derives: five rounds of the largest cluster.
const DERIVED_MAX: usize = 40;

#[derive(Debug, Default)]
pub(crate) struct Latest {
    /// The entries, in the order in which they began.
    entries: Vec<Entry>,
    /// The branch that they are from, and its last event that has been read.
    read: Option<(BranchId, EventId)>,
}

/// One sentence: an action, or the equal decisions of a round.
#[derive(Debug, PartialEq)]
pub(super) struct Entry {
    pub happening: Happening,
    pub at: Time,
    /// The events that have made it the latest sentence, or have changed it while it was. *Step* stops at
    /// each.
    stops: Vec<EventId>,
}

#[derive(Debug, PartialEq)]
pub(super) enum Happening {
    Decided(Decision),
    /// A client's request, in words.
    Requested(String),
    /// Another action, in words. One press can make several, of which `first` is the position.
    Acted {
        text: String,
        first: Option<usize>,
    },
}

impl Latest {
    /// Reads the events up to the moment that is shown.
    pub(crate) fn update(&mut self, branches: &Branches, attacker: Attacker) {
        let (world, trace) = (branches.shown().world(), branches.shown().trace());
        let now = (branches.viewed().id(), trace.last_id());
        let read = match self.read.replace(now) {
            Some((branch, read)) if branch == now.0 && read <= now.1 => read,
            _ => EventId(0),
        };
        let decisions = Decisions::new(world, trace);
        let mut actions = Actions::newest_first(branches, attacker);
        let new = trace.after(read).rev().filter_map(|event| {
            let decided = || decisions.at(event).map(Happening::Decided);
            Some((event, actions.describe(event).or_else(decided)?))
        });
        let new = Vec::from_iter(new.take(DERIVED_MAX));

        // The old entries go if something may lie unread between them and the new ones.
        let has_gap = new.len() == DERIVED_MAX || (!new.is_empty() && read.0 < trace.forgotten());
        if read == EventId(0) || has_gap {
            self.entries.clear();
        }
        new.into_iter().rev().for_each(|(event, happening)| self.add(event, happening));
        self.entries.drain(..self.entries.len().saturating_sub(ENTRIES_MAX));
    }

    fn add(&mut self, event: &Event, happening: Happening) {
        match &happening {
            // Only the newest is kept, so that they crowd out nothing else.
            Happening::Decided(decision) if decision.is_campaign_in_vain() => {
                self.entries.retain(|entry| {
                    !matches!(&entry.happening, Happening::Decided(earlier)
                        if earlier.is_campaign_in_vain() && earlier.servers == decision.servers)
                })
            }
            Happening::Decided(decision) => {
                for (age, entry) in self.entries.iter_mut().rev().enumerate() {
                    let Happening::Decided(earlier) = &mut entry.happening else { continue };
                    let join = if age == 0 { Decision::join_next } else { Decision::join };
                    if join(earlier, decision) {
                        return entry.stops.extend((age == 0).then_some(event.id));
                    }
                }
            }
            // A later action of the same press has the words for all of them.
            Happening::Acted { first: Some(press), .. } => self.entries.retain(|entry| {
                !matches!(entry.happening, Happening::Acted { first, .. } if first >= Some(*press))
            }),
            _ => {}
        }
        self.entries.push(Entry { happening, at: event.at, stops: vec![event.id] });
    }

    pub(super) fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// Returns the last event that has changed the latest sentence.
    pub(crate) fn last_stop(&self) -> Option<EventId> {
        self.entries.last().map(Entry::last_stop)
    }
}

impl Entry {
    pub(super) fn kind(&self) -> Option<&Kind> {
        if let Happening::Decided(decision) = &self.happening { Some(&decision.kind) } else { None }
    }

    pub(super) fn has(&self, event: EventId) -> bool {
        self.stops.contains(&event)
    }

    pub(super) fn last_stop(&self) -> EventId {
        self.stops[self.stops.len() - 1]
    }
}
