//! Counts what one call of a handler spends.
//!
//! Rhai counts *operations*, but one operation may copy or search a list of any length. So each
//! value is also *weighed* when a script gets hold of it. What a built-in function then does with
//! the value takes time in proportion to that weight, or is charged by the function itself.

use super::mistake::HostError;
use super::value::Log;
use raftbank_text::thousands;
use rhai::Dynamic;
use std::cell::Cell;

/// The limit for the weight of all values that one call handles.
const MAX_ELEMENTS: u64 = 1_000_000;

/// The costs in the search's budget. One unit is roughly ten nanoseconds.
const OPERATION_WORK: u64 = 14;
const ELEMENT_WORK: u64 = 3;

/// The weight that the cost of an operation includes. It covers the small values of ordinary Raft.
const ELEMENTS_PER_OPERATION: u64 = 4;

#[derive(Default)]
pub(super) struct Meter {
    pub operations: Cell<u64>,
    elements: Cell<u64>,
}

impl Meter {
    /// Counts that a value is copied or searched so many times.
    pub(super) fn weigh(&self, value: &Dynamic, times: u64) -> Result<(), HostError> {
        self.elements.set(self.elements.get() + times * weight(value));
        if self.elements.get() <= MAX_ELEMENTS {
            return Ok(());
        }
        Err(HostError::mistake(
            format!("One handler goes through more than {} elements.", thousands(MAX_ELEMENTS)),
            "Each use of a list, a map or a string counts all that is in it. \
             Keep large ones out of loops.",
        ))
    }

    /// Returns the work of the call that has ended, and starts again from zero.
    pub(super) fn take_work(&self) -> u64 {
        let operations = self.operations.take();
        let elements = self.elements.take().saturating_sub(ELEMENTS_PER_OPERATION * operations);
        OPERATION_WORK * operations + ELEMENT_WORK * elements
    }
}

/// Returns the cost of copying a value, in elements of a list. It is the same on every platform.
fn weight(value: &Dynamic) -> u64 {
    let eighth = |length: usize| length as u64 / 8;
    let content = if value.is_int() {
        0
    } else if let Ok(text) = value.as_immutable_string_ref() {
        eighth(text.len())
    } else if let Ok(map) = value.as_map_ref() {
        map.iter().map(|(key, field)| 1 + eighth(key.len()) + weight(field)).sum()
    } else if let Ok(list) = value.as_array_ref() {
        list.iter().map(weight).sum()
    } else {
        value.read_lock::<Log>().map_or(0, |log| eighth(log.0.len()))
    };
    1 + content
}
