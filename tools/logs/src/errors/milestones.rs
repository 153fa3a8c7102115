//! Tells whether a server printed a line of some sort after a given one.

use crate::{Detail, EventKind, Log, Servers};
use std::collections::BTreeSet;

/// The lines of one sort.
pub(super) struct Milestones {
    lines: BTreeSet<u32>,
    /// The first line of each server's files. Rotated files follow each other, oldest first.
    log_starts: BTreeSet<u32>,
}

impl Milestones {
    /// Collects the lines with an event that `is_milestone`.
    pub(super) fn new(log: &Log, is_milestone: fn(EventKind, Option<Detail>) -> bool) -> Self {
        let mut lines = BTreeSet::new();
        let mut speakers = vec![Servers::default(); log.files.len()];
        for (event, context) in log.events.iter().zip(&log.contexts) {
            lines.extend(is_milestone(event.kind, context.detail).then_some(event.line));
            let file = log.files.partition_point(|file| file.lines.end <= event.line);
            speakers[file].insert(event.server);
        }

        let mut log_starts = BTreeSet::new();
        let mut previous = Servers::default();
        for (file, speakers) in log.files.iter().zip(speakers) {
            if !speakers.is_empty() && std::mem::replace(&mut previous, speakers) != speakers {
                log_starts.insert(file.lines.start);
            }
        }
        Self { lines, log_starts }
    }

    /// Whether one of them follows this line in its server's files.
    pub(super) fn follows(&self, line: u32) -> bool {
        let end = self.log_starts.range(line + 1..).next().copied().unwrap_or(u32::MAX);
        self.lines.range(line..end).next().is_some()
    }
}
