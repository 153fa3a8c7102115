//! Spreads the re-rendering of the page over several animation frames.
//!
//! Rebuilding the whole page takes longer than one frame. The view models are quick; DOM updates
//! and layout are not. So during playback each frame refreshes one part: first everything around
//! the diagram, then each open workspace view, then the inspector. Each part shows the state at its
//! own frame, so no two parts are more than three frames apart. A round always finishes before the
//! next starts, so no part starves however slow the frames are.
//!
//! While the simulation is paused, everything is refreshed at once. The result of a command, and
//! the moment at which playback stops, are therefore always shown consistently.

/// The interval between rounds of refreshing during playback.
pub const REFRESH_MS: f64 = 100.0;

/// A part of the page that is refreshed in a frame of its own, after [`Refresh::Head`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// The open workspace view at this index.
    View(usize),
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
pub enum Work {
    Rest,
    /// Everything except the workspace views and the inspector. It starts a round.
    Head,
    Part(Part),
    All,
}

/// The progress of the current round of refreshing.
#[derive(Debug, Default)]
pub struct Turn {
    /// The start of the last round, in milliseconds on the browser's clock.
    begun: f64,
    next: Option<Part>,
    /// Whether the next frame must refresh everything.
    at_once: bool,
}

impl Turn {
    /// Makes the next frame refresh the whole page.
    pub fn all_at_once(&mut self) {
        self.at_once = true;
    }

    /// Records that the whole page was refreshed, which ends the current round.
    pub fn all_is_made(&mut self) {
        *self = Self { begun: self.begun, ..Self::default() };
    }

    /// Whether work is waiting for the next frame, even if the simulation is paused.
    pub fn is_due(&self) -> bool {
        self.at_once || self.next.is_some()
    }

    /// Returns the work for the frame at time `at`, in milliseconds, and advances the schedule.
    pub fn take(&mut self, at: f64, passes: bool) -> Work {
        let is_time = at - self.begun >= REFRESH_MS;
        let work = match self.next {
            _ if self.at_once => Work::All,
            Some(_) if !passes => Work::All,
            Some(part) => Work::Part(part),
            None if is_time && !passes => Work::All,
            None if is_time => Work::Head,
            None => Work::Rest,
        };
        match work {
            Work::All => self.all_is_made(),
            Work::Head => self.next = Some(Part::View(0)),
            Work::Part(part) => self.next = part.next(),
            Work::Rest => {}
        }
        if let Work::All | Work::Head = work {
            self.begun = at;
        }
        work
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;

    const PARTS: [Part; 3] = [Part::View(0), Part::View(1), Part::Inspector];

    /// Returns the work of `count` frames during playback, `apart` milliseconds from each other.
    fn frames(turn: &mut Turn, from: f64, apart: f64, count: u32) -> Vec<(f64, Work)> {
        let times = (0..count).map(|frame| from + apart * f64::from(frame));
        times.map(|at| (at, turn.take(at, true))).collect()
    }

    #[test]
    fn while_time_passes_each_part_has_a_frame_of_its_own() {
        let mut turn = Turn::default();
        let work: Vec<Work> =
            frames(&mut turn, 1000.0, 16.0, 9).into_iter().map(|(_, work)| work).collect();
        let [left, right, inspector] = PARTS.map(Work::Part);
        assert_eq!(work[..4], [Work::Head, left, right, inspector]);
        assert_eq!(work[4..], [Work::Rest, Work::Rest, Work::Rest, Work::Head, left]);
    }

    #[test]
    fn no_part_is_forgotten_however_slow_frames_are() {
        for apart in [4.0, 8.0, 16.7, 33.0, 34.0, 40.0, 51.0, 99.0, 100.0, 101.0, 400.0, 5000.0] {
            let mut turn = Turn::default();
            let frames = frames(&mut turn, 1000.0, apart, 400);
            let longest = f64::max(REFRESH_MS + apart, 5.0 * apart);
            for part in PARTS.map(Work::Part).into_iter().chain([Work::Head]) {
                let made = frames.iter().filter(|(_, work)| *work == part).map(|(at, _)| *at);
                let made: Vec<f64> = made.collect();
                let gaps = made.windows(2).map(|pair| pair[1] - pair[0]);
                let gap = gaps.fold(0.0, f64::max);
                assert!(made.len() > 1, "{part:?} at {apart} ms");
                assert!(gap <= longest, "{part:?} at {apart} ms waits {gap} ms");
            }
        }
    }

    #[test]
    fn what_a_command_leads_to_is_made_at_once_and_nothing_of_before_follows() {
        for pending in 1..=4 {
            let mut turn = Turn::default();
            frames(&mut turn, 1000.0, 16.0, pending);
            // A command refreshes everything itself …
            turn.all_is_made();
            assert!(!turn.is_due());
            assert_eq!(turn.take(1090.0, true), Work::Rest, "{pending}");
            assert_eq!(turn.take(1100.0, true), Work::Head, "{pending}");
            // … or leaves that to the frame.
            turn.all_at_once();
            assert!(turn.is_due());
            assert_eq!(turn.take(1116.0, true), Work::All, "{pending}");
            assert_eq!(turn.take(1132.0, true), Work::Rest, "{pending}");
        }
    }

    #[test]
    fn where_time_stops_nothing_waits() {
        for pending in 1..=3 {
            let mut turn = Turn::default();
            frames(&mut turn, 1000.0, 16.0, pending);
            assert!(turn.is_due(), "a frame must come for what waits");
            assert_eq!(turn.take(1064.0, false), Work::All, "{pending} were made");
            assert!(!turn.is_due());
        }
        let mut turn = Turn::default();
        frames(&mut turn, 1000.0, 16.0, 5);
        assert!(!turn.is_due());
        // Frames also come while paused, for example during a seek.
        assert_eq!(turn.take(1090.0, false), Work::Rest);
        assert_eq!(turn.take(1101.0, false), Work::All);
        assert_eq!(turn.take(1190.0, false), Work::Rest);
    }
}
