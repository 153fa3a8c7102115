//! A sentence stays long enough to be read, unless it is not true any more.

use super::claim::Claim;
use crate::base::Time;
use crate::sim::World;

/// How long, in milliseconds, a sentence stays while it is true.
const READING_MS: f64 = 1_800.0;

/// What is true for a shorter time than this, in milliseconds, does not replace a sentence that has
/// just ceased to be: nobody could read it.
const GLIMPSE_MS: f64 = 190.0;

/// A sentence that is not true any more is gone after so many milliseconds in any case; one that has
/// just come stays for as long.
const STALE_MS: f64 = 500.0;

#[derive(Clone, Debug, Default)]
pub struct Steady {
    shown: Option<Claim>,
    since: f64,
    /// When it was last seen to be true.
    true_at: f64,
    /// What would replace it, and since when.
    next: Option<(Claim, f64)>,
    /// The moment of the run that was looked at, and how many actions had been taken.
    seen: (Time, usize),
    /// True if time passed then.
    passed: bool,
}

impl Steady {
    /// What to say now, of what is true, the most important first. `passes` tells whether time does.
    pub fn choose(&mut self, claims: Vec<Claim>, world: &World, at_ms: f64, passes: bool) -> Claim {
        let seen = (world.now(), world.actions().len());
        let before = std::mem::replace(&mut self.seen, seen);
        let passed = std::mem::replace(&mut self.passed, passes);
        let first = claims.first().expect("something is always so").clone();
        let Some(shown) = self.shown.clone() else { return self.show(first, at_ms) };
        let is_true = claims.iter().any(|claim| claim.is_like(&shown));
        // A moment that somebody went to has its own sentence, and so has what he did.
        let is_still = !passes && !passed;
        let is_elsewhere = seen.1 != before.1 || seen.0 < before.0 || (is_still && seen != before);
        if is_true && !is_elsewhere {
            self.true_at = at_ms;
            let stays = !passes || first.is_like(&shown) || at_ms - self.since < READING_MS;
            return if stays { shown } else { self.show(first, at_ms) };
        }
        let since = match &self.next {
            Some((next, since)) if *next == first => *since,
            _ => at_ms,
        };
        let is_new = at_ms - self.since < STALE_MS;
        let is_brief = at_ms - since < GLIMPSE_MS && at_ms - self.true_at < STALE_MS;
        if passes && !is_elsewhere && (is_new || is_brief) {
            self.next = Some((first, since));
            return shown;
        }
        self.show(first, at_ms)
    }

    fn show(&mut self, claim: Claim, at_ms: f64) -> Claim {
        (self.since, self.true_at, self.next) = (at_ms, at_ms, None);
        self.shown.insert(claim).clone()
    }
}

impl Claim {
    /// True if two claims say the same, but for a rate that goes up and down a little.
    fn is_like(&self, other: &Self) -> bool {
        match (self, other) {
            (
                Self::Busy { leader, rate, cut_off },
                Self::Busy { leader: led_by, rate: other, cut_off: others },
            ) => leader == led_by && cut_off == others && rate.abs_diff(*other) * 4 <= *other,
            _ => self == other,
        }
    }
}
