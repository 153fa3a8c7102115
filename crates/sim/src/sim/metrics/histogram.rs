//! A histogram of durations on a fixed logarithmic scale.
//!
//! Commit latencies are counted this way, so that two intervals can be merged and still give
//! percentiles. Each power of two is divided into eight equal *steps*, and a step remembers only
//! the number of its durations, the shortest and the longest.

use raftbank_bank::base::Span;

/// The base-2 logarithm of the number of steps between two powers of two.
const FINE_BITS: u32 = 3;

/// The base-2 logarithm of the shortest distinguishable duration, in microseconds.
const LEAST_BITS: u32 = 8;

/// The base-2 logarithm of the longest distinguishable duration, in microseconds: 19 hours.
const MOST_BITS: u32 = 36;

/// Counts for each step of the scale.
///
/// From a quarter of a millisecond on, a step is at most an eighth of its duration wide. Only steps
/// with a count are kept: at most about two hundred.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Histogram {
    counted: Vec<Counted>,
}

/// The durations of one step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Counted {
    count: u32,
    shortest: Span,
    longest: Span,
}

impl Histogram {
    /// Counts a duration.
    pub fn add(&mut self, span: Span) {
        self.count(Counted { count: 1, shortest: span, longest: span });
    }

    /// Adds all counts of another histogram.
    pub(crate) fn add_all(&mut self, other: &Self) {
        other.counted.iter().for_each(|counted| self.count(*counted));
    }

    fn count(&mut self, more: Counted) {
        let place = self.counted.partition_point(|at| step(at.shortest) < step(more.shortest));
        match self.counted.get_mut(place) {
            Some(at) if step(at.shortest) == step(more.shortest) => {
                at.count = at.count.saturating_add(more.count);
                at.shortest = at.shortest.min(more.shortest);
                at.longest = at.longest.max(more.longest);
            }
            _ => self.counted.insert(place, more),
        }
    }

    /// Returns the number of durations that were counted.
    pub fn total(&self) -> u64 {
        self.counted.iter().map(|counted| u64::from(counted.count)).sum()
    }

    /// Returns a percentile, or `None` if nothing was counted. It is exact for up to two durations.
    /// More of one step are assumed to be spread evenly.
    pub fn percentile(&self, percent: u64) -> Option<Span> {
        // The number of durations below the percentile.
        let mut below = (self.total() * percent).div_ceil(100).saturating_sub(1);
        for Counted { count, shortest, longest } in &self.counted {
            let count = u64::from(*count);
            if below < count {
                let spread = (longest.0 - shortest.0) * below / (count - 1).max(1);
                return Some(Span::us(shortest.0 + spread));
            }
            below -= count;
        }
        None
    }
}

/// Returns the step of the scale that contains a duration.
fn step(span: Span) -> u8 {
    // The highest set bit gives the power of two, and the next three bits the step within it.
    let us = span.0.clamp(1 << LEAST_BITS, (1 << MOST_BITS) - 1);
    let bits = us.ilog2();
    let fine = (us >> (bits - FINE_BITS)) & ((1 << FINE_BITS) - 1);
    let step = u64::from((bits - LEAST_BITS) << FINE_BITS) + fine;
    u8::try_from(step).expect("the scale has fewer than 256 steps")
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn a_single_duration_is_reported_exactly() {
        let mut histogram = Histogram::default();
        histogram.add(Span::us(8_090_123));
        assert_eq!(histogram.percentile(50), Some(Span::us(8_090_123)));
        assert_eq!(histogram.percentile(99), Some(Span::us(8_090_123)));
    }

    proptest! {
        /// A percentile is off by less than a step, however the durations are divided among
        /// histograms.
        #[test]
        fn percentiles_are_nearly_exact(
            times in prop::collection::vec(256..1_000_000_000_u64, 1..300),
            cut in any::<prop::sample::Index>(),
        ) {
            let (first, second) = times.split_at(cut.index(times.len()));
            let count = |times: &[u64]| {
                let mut counted = Histogram::default();
                times.iter().for_each(|us| counted.add(Span::us(*us)));
                counted
            };
            let mut both = count(first);
            both.add_all(&count(second));
            prop_assert_eq!(&both, &count(&times));
            prop_assert_eq!(both.total(), times.len() as u64);
            let mut sorted = times.clone();
            sorted.sort_unstable();
            for percent in [1, 50, 95, 99, 100] {
                let exact = sorted[(times.len() * percent).div_ceil(100) - 1] as f64;
                let reported = both.percentile(percent as u64).expect("some were counted").0 as f64;
                prop_assert!((reported / exact - 1.0).abs() <= 0.125, "{}%: {} for {}", percent, reported, exact);
            }
        }
    }
}
