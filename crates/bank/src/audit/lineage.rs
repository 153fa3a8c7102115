//! Says which run a file is from, and at which moment of it the file was saved.
//!
//! Keys are simulated, so a replay, a branch and a copy of a bank all sign with the same keys. An
//! honest server may sign one statement in one of them, and the opposite in another. Two files
//! therefore prove a lie only if the history of one continues that of the other.
//!
//! A run is deterministic. So a moment of it is named by the run's inputs so far, and by the number
//! of steps made. A [`Lineage`] lists the moments that led to a file: one before each action and
//! before each reload, and the file's own.
//!
//! Nobody signs a lineage. A forger could change it, but can already sign as anybody.

use crate::base::Hash;
use serde::{Deserialize, Serialize};
use std::collections::VecDeque;

/// The number of moments that a lineage keeps, about 28 kB.
const MOMENTS_KEPT: usize = 1_000;

/// The number of hexadecimal digits that are kept of a digest.
const DIGITS_KEPT: usize = 16;

/// The history of a run up to some moment, oldest first. The default says nothing, like a file from
/// before lineages existed.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Lineage(VecDeque<Moment>);

/// The digest of a run's inputs, and the number of steps that it reached without another input.
type Moment = (String, u64);

impl Lineage {
    /// Records that a run with these `inputs` went on until it had made so many `steps`.
    pub fn push(&mut self, inputs: Hash, steps: u64) {
        self.0.push_back((inputs.to_string()[..DIGITS_KEPT].to_owned(), steps));
        while self.0.len() > MOMENTS_KEPT {
            self.0.pop_front();
        }
    }

    pub fn is_unknown(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns whether this history has passed through the last moment of `earlier`.
    ///
    /// Two unknown lineages count as one run, since the evidence of earlier releases could otherwise
    /// prove no lie. A [`Report`](super::Report) states that assumption.
    pub(super) fn continues(&self, earlier: &Self) -> bool {
        let Some((inputs, steps)) = earlier.0.back() else { return self.is_unknown() };
        self.0.iter().any(|(own_inputs, own_steps)| own_inputs == inputs && own_steps >= steps)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lineage(moments: &[(&str, u64)]) -> Lineage {
        let mut lineage = Lineage::default();
        for (inputs, steps) in moments {
            lineage.push(Hash::of(inputs.as_bytes()), *steps);
        }
        lineage
    }

    #[test]
    fn a_history_continues_only_the_moments_that_it_has_passed() {
        let branch = lineage(&[("start", 100), ("crash", 500)]);
        for (earlier, is_continued) in [
            (lineage(&[("start", 99)]), true),
            (lineage(&[("start", 100)]), true),
            (branch.clone(), true),
            // Without the crash, the same inputs led somewhere else.
            (lineage(&[("start", 101)]), false),
            (lineage(&[("start", 100), ("pause", 200)]), false),
            (lineage(&[("start", 100), ("crash", 501)]), false),
            (Lineage::default(), false),
        ] {
            assert_eq!(branch.continues(&earlier), is_continued, "{earlier:?}");
        }
        assert!(!Lineage::default().continues(&branch));
        assert!(Lineage::default().continues(&Lineage::default()));
    }

    #[test]
    fn the_oldest_moments_are_dropped() {
        let names: Vec<String> = (0..=MOMENTS_KEPT).map(|number| number.to_string()).collect();
        let moments: Vec<_> = names.iter().map(|name| (name.as_str(), 1)).collect();
        let long = lineage(&moments);
        assert!(!long.continues(&lineage(&moments[..1])));
        assert!(long.continues(&lineage(&moments[..2])));
    }
}
