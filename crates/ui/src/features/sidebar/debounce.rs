//! Debounces the sidebar's sentence: it stays long enough to be read, unless it stops being true.
//!
//! News stays true, so it is timed by the real clock alone, however fast virtual time runs. An
//! action or a seek replaces any sentence at once.

use super::claim::Claim;
use crate::base::Time;
use crate::sim::World;

/// Minimum time that a true sentence stays, in milliseconds.
const READING_MS: f64 = 1_800.0;

/// Time for which news stays if no other news follows, in milliseconds.
const NEWS_MS: f64 = 4_000.0;

/// Time for which the recovery of the whole bank stays, in milliseconds.
const RECOVERY_MS: f64 = 8_000.0;

/// Time, in milliseconds, for which a new claim must hold before it replaces a sentence that just
/// became false. Anything shorter could not be read.
const SETTLE_MS: f64 = 190.0;

/// Maximum time that a false sentence lingers, and minimum time that a new one stays, in
/// milliseconds.
const STALE_MS: f64 = 500.0;

/// Maximum time that a gap between two calls counts for, in milliseconds. Nobody reads a tab in the
/// background.
const GAP_MS_MAX: f64 = 1_000.0;

/// Number of news items that are remembered, so that none is shown twice.
const KNOWN_MAX: usize = 8;

/// The claim on screen, and the timing that decides when it is replaced.
#[derive(Clone, Debug, Default)]
pub struct Debouncer {
    shown: Option<Claim>,
    /// The time for which the claim has been shown, in milliseconds.
    age_ms: f64,
    /// The time for which it has been false.
    false_ms: f64,
    /// The claim waiting to replace it, and for how long it has held.
    next: Option<(Claim, f64)>,
    /// The newest news that has not been shown.
    unread: Option<Claim>,
    /// The latest news, whether shown or not.
    known: Vec<Claim>,
    /// The real time of the previous call.
    called_at_ms: Option<f64>,
    /// The virtual time and the action count at the previous call.
    seen: (Time, usize),
    /// Whether the simulation was playing at the previous call.
    was_playing: bool,
}

impl Debouncer {
    /// Creates a debouncer that shows this news first.
    pub fn starting_with(news: Claim, world: &World) -> Self {
        Self { shown: Some(news), seen: (world.now(), world.actions().len()), ..Self::default() }
    }

    /// Returns the virtual time of the previous call, if the simulation was playing then.
    pub fn played_from(&self) -> Option<Time> {
        self.was_playing.then_some(self.seen.0)
    }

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
        let was_playing = std::mem::replace(&mut self.was_playing, is_playing);
        let gap_ms = at_ms - self.called_at_ms.replace(at_ms).unwrap_or(at_ms);
        let passed_ms = if was_playing { gap_ms.clamp(0.0, GAP_MS_MAX) } else { 0.0 };
        self.age_ms += passed_ms;
        let is_still = !is_playing && !was_playing;
        let is_elsewhere = seen.1 != before.1 || seen.0 < before.0 || (is_still && seen != before);
        if is_elsewhere {
            (self.shown, self.unread, self.known) = (None, None, Vec::new());
        }
        let (news, states): (Vec<Claim>, Vec<Claim>) = claims.into_iter().partition(Claim::is_news);
        self.take_in(news);
        let first = states.first().expect("there is always a claim about the state");
        if let Some(shown) = self.shown.clone()
            && self.stays(&shown, &states, passed_ms, is_playing)
        {
            return shown;
        }
        let claim = self.unread.take().unwrap_or_else(|| first.clone());
        (self.age_ms, self.false_ms, self.next) = (0.0, 0.0, None);
        self.shown.insert(claim).clone()
    }

    /// Queues the newest of `news` that is not known yet.
    fn take_in(&mut self, news: Vec<Claim>) {
        for claim in news.into_iter().rev() {
            if !self.known.iter().any(|known| known.is_similar(&claim)) {
                self.known.insert(0, claim.clone());
                self.unread = Some(claim);
            }
        }
        self.known.truncate(KNOWN_MAX);
    }

    /// Whether the shown claim stays, given the true claims about the state.
    fn stays(&mut self, shown: &Claim, states: &[Claim], passed_ms: f64, is_playing: bool) -> bool {
        let has_news = self.unread.is_some();
        if shown.is_news() {
            return match shown {
                Claim::Recovered(_) => self.age_ms < RECOVERY_MS,
                _ if has_news => is_playing && self.age_ms < READING_MS,
                _ => self.age_ms < NEWS_MS,
            };
        }
        let (first, is_new) = (&states[0], self.age_ms < STALE_MS);
        if has_news {
            return is_playing && is_new;
        }
        if states.iter().any(|claim| claim.is_similar(shown)) {
            self.false_ms = 0.0;
            return !is_playing || first.is_similar(shown) || self.age_ms < READING_MS;
        }
        self.false_ms += passed_ms;
        let held_ms = match &self.next {
            Some((next, held_ms)) if next == first => held_ms + passed_ms,
            _ => 0.0,
        };
        self.next = Some((first.clone(), held_ms));
        is_playing && (is_new || (held_ms < SETTLE_MS && self.false_ms < STALE_MS))
    }
}

impl Claim {
    /// Whether two claims say the same, ignoring small changes in throughput, and which server lost
    /// a block.
    fn is_similar(&self, other: &Self) -> bool {
        match (self, other) {
            (
                Self::Busy { leader, rate, cut_off },
                Self::Busy { leader: led_by, rate: other, cut_off: others },
            ) => leader == led_by && cut_off == others && rate.abs_diff(*other) * 4 <= *other,
            (Self::Overwritten { height, .. }, Self::Overwritten { height: other, .. }) => {
                height == other
            }
            _ if self.is_news() || other.is_news() => self == other,
            _ => self == other || self.now() == other.now(),
        }
    }
}
