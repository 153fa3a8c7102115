//! Spreads the re-rendering of the page over several animation frames.
//!
//! Rebuilding the whole page takes longer than one frame. The view models are quick; DOM updates
//! and layout are not. So during playback each frame refreshes one part: first everything around
//! the diagram, then each open workspace view, then the inspector and the blockchain strip. Each
//! part shows the state at its own frame, so no two parts are more than three frames apart. A round
//! always finishes before the next starts, so no part starves however slow the frames are.
//!
//! While the simulation is paused, everything is refreshed at once. The result of a command, and
//! the moment at which playback stops, are therefore always shown consistently.

/// The time for which work that the user waits for may block the page. A shorter slice would leave the
/// processor idle for much of each frame.
pub const BLOCKING_MS: f64 = 50.0;

/// The time within which the browser shows what was drawn, if nothing keeps it busy.
pub const FRAME_MS: u32 = 17;

/// The interval between rounds of refreshing during playback.
pub(crate) const REFRESH_MS: f64 = 100.0;

/// The interval in two cases. In a calm bank, a round changes only the clock. While events come
/// faster than [`BUSY_EVENTS_PER_MS`], nearly every number and row changes with each round, which is
/// slow to lay out and too fast to read.
const SLOW_REFRESH_MS: f64 = 250.0;

/// Trace events per real millisecond.
const BUSY_EVENTS_PER_MS: f64 = 1.0;

/// A part of the page that is refreshed in a frame of its own, after [`Refresh::Head`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Part {
    /// The open workspace view at this index.
    View(usize),
    /// The inspector and the blockchain strip.
    Inspector,
}

impl Part {
    /// Returns the part that is refreshed after this one.
    fn next(self) -> Option<Self> {
        match self {
            Self::View(0) => Some(Self::View(1)),
            Self::View(_) => Some(Self::Inspector),
            Self::Inspector => None,
        }
    }
}

/// The parts of the page that one frame refreshes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Refresh {
    /// Nothing: the frame only paints the diagram.
    Rest,
    /// Everything except the parts. It starts a round.
    Head,
    Part(Part),
    All,
}

/// The bank's activity since the last round started.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Activity {
    /// Only the diagram and the clock have anything new to show.
    Calm,
    /// The trace has grown by this many events.
    Events(u64),
}

/// The progress of the current round of refreshing.
#[derive(Debug, Default)]
pub(crate) struct RenderSchedule {
    /// The start of the last round, in milliseconds on the browser's clock.
    round_started_ms: f64,
    next: Option<Part>,
    /// Whether the next frame must refresh everything.
    needs_full_refresh: bool,
}

impl RenderSchedule {
    /// Makes the next frame refresh the whole page.
    pub(crate) fn request_full_refresh(&mut self) {
        self.needs_full_refresh = true;
    }

    /// Records that the whole page was refreshed, which ends the current round.
    pub(crate) fn record_full_refresh(&mut self) {
        *self = Self { round_started_ms: self.round_started_ms, ..Self::default() };
    }

    /// Whether work is waiting for the next frame, even if the simulation is paused.
    pub(crate) fn is_due(&self) -> bool {
        self.needs_full_refresh || self.next.is_some()
    }

    /// Takes the work for a frame without events.
    #[cfg(test)]
    pub(crate) fn take(&mut self, at: f64, is_playing: bool) -> Refresh {
        self.take_after(Activity::Events(0), at, is_playing)
    }

    /// Returns the work for the frame at time `at`, in milliseconds, and advances the schedule at
    /// the pace that suits this activity.
    pub(crate) fn take_after(&mut self, activity: Activity, at: f64, is_playing: bool) -> Refresh {
        let elapsed = at - self.round_started_ms;
        let is_slow = match activity {
            Activity::Calm => true,
            Activity::Events(events) => events as f64 > BUSY_EVENTS_PER_MS * elapsed,
        };
        let is_time = elapsed >= if is_playing && is_slow { SLOW_REFRESH_MS } else { REFRESH_MS };
        let work = match self.next {
            _ if self.needs_full_refresh => Refresh::All,
            Some(_) if !is_playing => Refresh::All,
            Some(part) => Refresh::Part(part),
            None if is_time && !is_playing => Refresh::All,
            None if is_time => Refresh::Head,
            None => Refresh::Rest,
        };
        match work {
            Refresh::All => self.record_full_refresh(),
            Refresh::Head => self.next = Some(Part::View(0)),
            Refresh::Part(part) => self.next = part.next(),
            Refresh::Rest => {}
        }
        if let Refresh::All | Refresh::Head = work {
            self.round_started_ms = at;
        }
        work
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;

    const PARTS: [Part; 3] = [Part::View(0), Part::View(1), Part::Inspector];

    /// Returns the work of `count` frames during playback, `apart` milliseconds from each other.
    fn frames(
        schedule: &mut RenderSchedule,
        from: f64,
        apart: f64,
        count: u32,
    ) -> Vec<(f64, Refresh)> {
        let times = (0..count).map(|frame| from + apart * f64::from(frame));
        times.map(|at| (at, schedule.take(at, true))).collect()
    }

    #[test]
    fn during_playback_each_part_gets_its_own_frame() {
        let mut schedule = RenderSchedule::default();
        let work: Vec<Refresh> =
            frames(&mut schedule, 1000.0, 16.0, 9).into_iter().map(|(_, work)| work).collect();
        let [left, right, inspector] = PARTS.map(Refresh::Part);
        assert_eq!(work[..4], [Refresh::Head, left, right, inspector]);
        assert_eq!(work[4..], [Refresh::Rest, Refresh::Rest, Refresh::Rest, Refresh::Head, left]);
    }

    #[test]
    fn rounds_are_rarer_while_nothing_or_much_happens() {
        for (activity, at, is_playing, expected) in [
            (Activity::Calm, 100.0, true, Refresh::Rest),
            (Activity::Calm, 100.0, false, Refresh::All),
            (Activity::Calm, 250.0, true, Refresh::Head),
            (Activity::Events(50), 100.0, true, Refresh::Head),
            (Activity::Events(500), 100.0, true, Refresh::Rest),
            (Activity::Events(500), 100.0, false, Refresh::All),
            (Activity::Events(50_000), 250.0, true, Refresh::Head),
        ] {
            assert_eq!(RenderSchedule::default().take_after(activity, at, is_playing), expected);
        }
    }

    #[test]
    fn no_part_starves_however_slow_frames_are() {
        for apart in [4.0, 8.0, 16.7, 33.0, 34.0, 40.0, 51.0, 99.0, 100.0, 101.0, 400.0, 5000.0] {
            let mut schedule = RenderSchedule::default();
            let frames = frames(&mut schedule, 1000.0, apart, 400);
            let longest = f64::max(REFRESH_MS + apart, 5.0 * apart);
            for part in PARTS.map(Refresh::Part).into_iter().chain([Refresh::Head]) {
                let refreshed = frames.iter().filter(|(_, work)| *work == part).map(|(at, _)| *at);
                let refreshed: Vec<f64> = refreshed.collect();
                let gaps = refreshed.windows(2).map(|pair| pair[1] - pair[0]);
                let gap = gaps.fold(0.0, f64::max);
                assert!(refreshed.len() > 1, "{part:?} at {apart} ms");
                assert!(gap <= longest, "{part:?} at {apart} ms waits {gap} ms");
            }
        }
    }

    #[test]
    fn a_full_refresh_ends_the_current_round() {
        for pending in 1..=4 {
            let mut schedule = RenderSchedule::default();
            frames(&mut schedule, 1000.0, 16.0, pending);
            // A command refreshes everything itself …
            schedule.record_full_refresh();
            assert!(!schedule.is_due());
            assert_eq!(schedule.take(1090.0, true), Refresh::Rest, "{pending}");
            assert_eq!(schedule.take(1100.0, true), Refresh::Head, "{pending}");
            // … or leaves that to the frame.
            schedule.request_full_refresh();
            assert!(schedule.is_due());
            assert_eq!(schedule.take(1116.0, true), Refresh::All, "{pending}");
            assert_eq!(schedule.take(1132.0, true), Refresh::Rest, "{pending}");
        }
    }

    #[test]
    fn pausing_refreshes_everything_at_once() {
        for pending in 1..=3 {
            let mut schedule = RenderSchedule::default();
            frames(&mut schedule, 1000.0, 16.0, pending);
            assert!(schedule.is_due(), "a frame must come for the pending parts");
            assert_eq!(schedule.take(1064.0, false), Refresh::All, "{pending} were refreshed");
            assert!(!schedule.is_due());
        }
        let mut schedule = RenderSchedule::default();
        frames(&mut schedule, 1000.0, 16.0, 5);
        assert!(!schedule.is_due());
        // Frames also come while paused, for example during a seek.
        assert_eq!(schedule.take(1090.0, false), Refresh::Rest);
        assert_eq!(schedule.take(1101.0, false), Refresh::All);
        assert_eq!(schedule.take(1190.0, false), Refresh::Rest);
    }
}
