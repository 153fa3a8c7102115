//! The checkers' results: how often each invariant was checked, and its first violation.
//!
//! Every check ends in a call to [`Violations::check`] or one of its variants. The description is a
//! closure, because almost every check passes and then needs no text.
//!
//! Raft does not tolerate servers that lie. After such a lie, a violation that it can cause is
//! [excused](super).

use super::Property;
use crate::trace::{Event, EventId};
use raftbank_bank::bank::RequestId;
use raftbank_bank::base::Time;
use std::fmt;

/// A violation of an invariant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// The violated invariant.
    pub property: Property,
    /// The event that violated it.
    pub event: EventId,
    pub at: Time,
    /// The client request involved, if any.
    pub request: Option<RequestId>,
    /// A sentence that describes the violation, naming servers, terms and indexes.
    pub text: String,
}

/// The result for one invariant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ruling<'a> {
    pub property: Property,
    /// The number of checks.
    pub checked: u64,
    /// The number of failed checks.
    pub violations: u64,
    /// The first violation.
    pub violation: Option<&'a Violation>,
}

/// The counts and first violations of all invariants.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Violations {
    /// The event being checked.
    moment: Moment,
    results: [PropertyResult; Property::ALL.len()],
    /// Whether a server has told a lie that can violate invariants.
    has_excuse: bool,
}

/// An event's number and time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Moment {
    event: EventId,
    at: Time,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct PropertyResult {
    checked: u64,
    violations: u64,
    first: Option<Violation>,
    /// The first violation that no lie excuses.
    unexcused: Option<Violation>,
}

impl Violations {
    /// Sets the event to which the next checks belong.
    pub(super) fn set_moment(&mut self, moment: Moment) {
        self.moment = moment;
    }

    /// Records one check of an invariant. `describe` is called only for a violation that is kept.
    pub(super) fn check(
        &mut self,
        property: Property,
        holds: bool,
        describe: impl FnOnce() -> String,
    ) {
        self.record(property, None, holds, property.needs_honesty(), describe);
    }

    /// Like [`Self::check`], but the caller decides whether a lie can excuse a violation.
    pub(super) fn check_with_excuse(
        &mut self,
        property: Property,
        holds: bool,
        is_excusable: bool,
        describe: impl FnOnce() -> String,
    ) {
        self.record(property, None, holds, is_excusable, describe);
    }

    /// Like [`Self::check`], for a check about one request.
    pub(super) fn check_request(
        &mut self,
        property: Property,
        id: RequestId,
        holds: bool,
        describe: impl FnOnce() -> String,
    ) {
        self.record(property, Some(id), holds, property.needs_honesty(), describe);
    }

    fn record(
        &mut self,
        property: Property,
        request: Option<RequestId>,
        holds: bool,
        is_excusable: bool,
        describe: impl FnOnce() -> String,
    ) {
        let Moment { event, at } = self.moment;
        let result = &mut self.results[property as usize];
        result.checked += 1;
        if holds {
            return;
        }
        result.violations += 1;

        // The first unexcused violation is kept apart, so that an excused one cannot hide a later
        // bug.
        let found = || Violation { property, event, at, request, text: describe() };
        if is_excusable && self.has_excuse {
            result.first.get_or_insert_with(found);
        } else {
            let unexcused = result.unexcused.get_or_insert_with(found);
            result.first.get_or_insert_with(|| unexcused.clone());
        }
    }

    /// Records that a server has lied. Later violations are still recorded, but those that a lie
    /// can cause no longer indicate a bug.
    pub(super) fn excuse_from_now(&mut self) {
        self.has_excuse = true;
    }

    pub(super) fn has_excuse(&self) -> bool {
        self.has_excuse
    }

    /// Returns each invariant's first violation that no lie excuses.
    pub(super) fn unexcused(&self) -> impl Iterator<Item = &Violation> {
        self.results.iter().filter_map(|result| result.unexcused.as_ref())
    }

    pub(super) fn rulings(&self) -> impl Iterator<Item = Ruling<'_>> {
        Property::ALL.into_iter().zip(&self.results).map(|(property, result)| Ruling {
            property,
            checked: result.checked,
            violations: result.violations,
            violation: result.first.as_ref(),
        })
    }
}

impl From<&Event> for Moment {
    fn from(event: &Event) -> Self {
        Self { event: event.id, at: event.at }
    }
}

/// Formats as `State Machine Safety, at 12.345ms (event 7): S1 …`.
impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}, at {} (event {}): {}", self.property, self.at, self.event.0, self.text)
    }
}
