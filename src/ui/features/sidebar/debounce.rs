//! Debounces the sidebar's sentence: it stays long enough to be read, unless it stops being true.

use super::claim::Claim;
use crate::base::Time;
use crate::sim::World;

/// Minimum time that a true sentence stays, in milliseconds.
const READING_MS: f64 = 1_800.0;

/// Time, in milliseconds, for which a new claim must hold before it replaces a sentence that just
/// became false. Anything shorter could not be read.
const SETTLE_MS: f64 = 190.0;

/// Maximum time that a false sentence lingers, and minimum time that a new one stays, in
/// milliseconds.
const STALE_MS: f64 = 500.0;

/// The claim on screen, and the timing that decides when it is replaced.
#[derive(Clone, Debug, Default)]
pub struct Debouncer {
    shown: Option<Claim>,
    since: f64,
    /// The last time at which the shown claim was true.
    true_at: f64,
    /// The claim waiting to replace it, and since when.
    next: Option<(Claim, f64)>,
    /// The virtual time and the action count at the previous call.
    seen: (Time, usize),
    /// Whether the simulation was playing at the previous call.
    passed: bool,
}

impl Debouncer {
    /// Chooses the claim to show from the true `claims`, which are ordered by importance.
    pub fn choose(
        &mut self,
        claims: Vec<Claim>,
        world: &World,
        at_ms: f64,
        is_playing: bool,
    ) -> Claim {
        let seen = (world.now(), world.actions().len());
        let before = std::mem::replace(&mut self.seen, seen);
        let was_playing = std::mem::replace(&mut self.passed, is_playing);
        let first = claims.first().expect("there is always a claim").clone();
        let Some(shown) = self.shown.clone() else { return self.show(first, at_ms) };
        let is_true = claims.iter().any(|claim| claim.is_similar(&shown));
        // After a seek or an action, the sentence changes at once.
        let is_still = !is_playing && !was_playing;
        let is_elsewhere = seen.1 != before.1 || seen.0 < before.0 || (is_still && seen != before);
        if is_true && !is_elsewhere {
            self.true_at = at_ms;
            let stays = !is_playing || first.is_similar(&shown) || at_ms - self.since < READING_MS;
            return if stays { shown } else { self.show(first, at_ms) };
        }
        let since = match &self.next {
            Some((next, since)) if *next == first => *since,
            _ => at_ms,
        };
        let is_new = at_ms - self.since < STALE_MS;
        let is_brief = at_ms - since < SETTLE_MS && at_ms - self.true_at < STALE_MS;
        if is_playing && !is_elsewhere && (is_new || is_brief) {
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
    /// Whether two claims are equal, ignoring small changes in throughput.
    fn is_similar(&self, other: &Self) -> bool {
        match (self, other) {
            (
                Self::Busy { leader, rate, cut_off },
                Self::Busy { leader: led_by, rate: other, cut_off: others },
            ) => leader == led_by && cut_off == others && rate.abs_diff(*other) * 4 <= *other,
            _ => self == other,
        }
    }
}
