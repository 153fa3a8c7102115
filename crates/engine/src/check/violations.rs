//! What the judges have found.

use super::Property;
use crate::bank::RequestId;
use crate::base::Time;
use crate::trace::{Event, EventId};
use std::fmt;

/// A promise that was broken, and when.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// Which promise.
    pub property: Property,
    /// The event that broke it.
    pub event: EventId,
    pub at: Time,
    /// The client's request that it is about, if it is about one.
    pub request: Option<RequestId>,
    /// What is wrong: a plain sentence that names servers, terms and heights.
    pub what: String,
}

/// The result for one property.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ruling<'a> {
    pub property: Property,
    /// How often it was checked.
    pub checked: u64,
    /// How often it failed.
    pub violations: u64,
    /// The first time that it failed.
    pub violation: Option<&'a Violation>,
}

/// Counts and first violations, by property.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Violations {
    /// The event that is being judged.
    moment: Moment,
    cases: [Case; Property::ALL.len()],
    /// Whether a lie was told that can break promises.
    has_excuse: bool,
}

/// An event's number and time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Moment {
    event: EventId,
    at: Time,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Case {
    checked: u64,
    violations: u64,
    first: Option<Violation>,
    /// The first one that no lie excuses.
    unexcused: Option<Violation>,
}

impl Violations {
    /// Sets the event to which the next checks belong.
    pub fn hear(&mut self, moment: Moment) {
        self.moment = moment;
    }

    /// Records that a property was checked, and whether it held. `what` describes the first
    /// violation.
    pub fn check(&mut self, property: Property, holds: bool, what: impl FnOnce() -> String) {
        self.judge(property, None, holds, property.needs_honesty(), what);
    }

    /// The same, where it is not the property that decides whether a lie can excuse a violation.
    pub fn check_with_excuse(
        &mut self,
        property: Property,
        holds: bool,
        is_excusable: bool,
        what: impl FnOnce() -> String,
    ) {
        self.judge(property, None, holds, is_excusable, what);
    }

    /// The same, for a promise about one request.
    pub fn check_request(
        &mut self,
        property: Property,
        id: RequestId,
        holds: bool,
        what: impl FnOnce() -> String,
    ) {
        self.judge(property, Some(id), holds, property.needs_honesty(), what);
    }

    fn judge(
        &mut self,
        property: Property,
        request: Option<RequestId>,
        holds: bool,
        is_excusable: bool,
        what: impl FnOnce() -> String,
    ) {
        let Moment { event, at } = self.moment;
        let case = &mut self.cases[property as usize];
        case.checked += 1;
        if holds {
            return;
        }
        case.violations += 1;
        let found = || Violation { property, event, at, request, what: what() };
        if is_excusable && self.has_excuse {
            case.first.get_or_insert_with(found);
        } else {
            let unexcused = case.unexcused.get_or_insert_with(found);
            case.first.get_or_insert_with(|| unexcused.clone());
        }
    }

    /// A lie was told. Later violations are still recorded, but those that it can cause are no
    /// sign of a bug.
    pub fn excuse_from_now(&mut self) {
        self.has_excuse = true;
    }

    pub fn has_excuse(&self) -> bool {
        self.has_excuse
    }

    /// Of each property, the first violation that no lie excuses.
    pub fn unexcused(&self) -> impl Iterator<Item = &Violation> {
        self.cases.iter().filter_map(|case| case.unexcused.as_ref())
    }

    pub fn rulings(&self) -> impl Iterator<Item = Ruling<'_>> {
        Property::ALL.into_iter().zip(&self.cases).map(|(property, case)| Ruling {
            property,
            checked: case.checked,
            violations: case.violations,
            violation: case.first.as_ref(),
        })
    }
}

impl From<&Event> for Moment {
    fn from(event: &Event) -> Self {
        Self { event: event.id, at: event.at }
    }
}

/// `State Machine Safety, at 12.345ms (event 7): S1 …`
impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}, at {} (event {}): {}", self.property, self.at, self.event.0, self.what)
    }
}
