//! Sets of time ranges that keep the evidence for their ends.

/// A range of time, including both ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::diagnosis) struct TimeRange {
    pub from_us: u64,
    pub until_us: u64,
    /// The events from which the beginning and the end are derived.
    pub events: [usize; 2],
}

impl TimeRange {
    pub(crate) fn length_us(self) -> u64 {
        self.until_us.saturating_sub(self.from_us)
    }

    pub(crate) fn starting_at(self, from_us: u64) -> Self {
        Self { from_us, ..self }
    }

    pub(crate) fn ending_at(self, until_us: u64) -> Self {
        Self { until_us, ..self }
    }

    pub(crate) fn evidence(self) -> Vec<usize> {
        let mut events = self.events.to_vec();
        events.dedup();
        events
    }
}

/// A union of ranges, sorted and without overlap.
#[derive(Default)]
pub(in crate::diagnosis) struct Ranges(Vec<TimeRange>);

/// Collects the union, leaving out ranges that end before they begin.
impl FromIterator<TimeRange> for Ranges {
    fn from_iter<T: IntoIterator<Item = TimeRange>>(ranges: T) -> Self {
        Self::union(ranges.into_iter().collect())
    }
}

impl Ranges {
    fn union(mut ranges: Vec<TimeRange>) -> Self {
        ranges.retain(|range| range.from_us <= range.until_us);
        ranges.sort_by_key(|range| range.from_us);
        ranges.dedup_by(|next, kept| {
            let overlaps = next.from_us <= kept.until_us;
            if overlaps && next.until_us > kept.until_us {
                kept.until_us = next.until_us;
                kept.events[1] = next.events[1];
            }
            overlaps
        });
        Self(ranges)
    }

    pub(crate) fn iter(&self) -> impl DoubleEndedIterator<Item = TimeRange> + Clone {
        self.0.iter().copied()
    }

    /// Returns the ranges that end at this time or later.
    pub(crate) fn since(&self, at_us: u64) -> impl Iterator<Item = TimeRange> {
        self.0[self.0.partition_point(|range| range.until_us < at_us)..].iter().copied()
    }

    pub(crate) fn at(&self, at_us: u64) -> Option<TimeRange> {
        self.since(at_us).next().filter(|range| range.from_us <= at_us)
    }

    pub(crate) fn covers(&self, range: TimeRange) -> bool {
        self.at(range.from_us).is_some_and(|own| own.until_us >= range.until_us)
    }

    /// Returns the parts that lie inside `window`.
    pub(crate) fn within(&self, window: TimeRange) -> impl Iterator<Item = TimeRange> {
        let TimeRange { from_us, until_us, .. } = window;
        let overlapping = self.since(from_us).take_while(move |range| range.from_us <= until_us);
        overlapping.map(move |range| {
            range.starting_at(range.from_us.max(from_us)).ending_at(range.until_us.min(until_us))
        })
    }

    pub(crate) fn without(&self, other: &Self) -> Self {
        let mut parts = Vec::new();
        for mut rest in self.iter() {
            for hole in other.within(rest) {
                parts.push(rest.ending_at(hole.from_us));
                rest.from_us = hole.until_us;
            }
            parts.push(rest);
        }
        parts.retain(|part| part.length_us() > 0);
        Self(parts)
    }
}
