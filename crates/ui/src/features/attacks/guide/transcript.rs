//! The pages that the guide has shown in one run, so that going back shows each with its moment.

use super::GuidePage;

/// The number of pages that are kept. All nine steps have about thirty.
const PAGES_MAX: usize = 64;

/// The pages in order, each with the turn of the run at which it was first shown.
#[derive(Debug, Default)]
pub(crate) struct Transcript(Vec<(u64, GuidePage)>);

impl Transcript {
    /// Adds the page of the present moment, if it is new. It replaces an earlier one of the same turn.
    pub(crate) fn record(&mut self, turn: u64, page: GuidePage) {
        if self.0.last().is_some_and(|(_, last)| last.explanation == page.explanation) {
            return;
        }
        self.0.pop_if(|(since, _)| *since == turn);
        self.0.push((turn, page));
        self.0.drain(..self.0.len().saturating_sub(PAGES_MAX));
    }

    /// Counts the pages that had been shown by a turn.
    fn shown_by(&self, turn: u64) -> usize {
        self.0.partition_point(|(since, _)| *since <= turn)
    }

    pub(crate) fn at(&self, turn: u64) -> Option<&GuidePage> {
        self.0.get(self.shown_by(turn).checked_sub(1)?).map(|(_, page)| page)
    }

    /// Returns the turn of the page before the one that a turn has.
    pub(crate) fn before(&self, turn: u64) -> Option<u64> {
        self.0.get(self.shown_by(turn).checked_sub(2)?).map(|(since, _)| *since)
    }

    /// Returns the turn of the page after the one that a turn has, unless that page is the last.
    pub(crate) fn after(&self, turn: u64) -> Option<u64> {
        match &self.0[self.shown_by(turn)..] {
            [(next, _), _, ..] => Some(*next),
            _ => None,
        }
    }

    /// Returns the last page, which a step leaves with its result.
    pub(crate) fn last(&self) -> Option<&GuidePage> {
        self.0.last().map(|(_, page)| page)
    }
}
