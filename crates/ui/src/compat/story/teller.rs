//! The narrator and its input, as they were released.

use super::Voice;
use super::guest::Guest;
use crate::features::lesson::player::LessonPlayer;
use crate::features::narrator::NarrationInput;
pub use crate::features::narrator::Narrator as Teller;
use crate::features::run_kind::RunKind;
use crate::features::sidebar::banner::Banner;
use crate::model::queries::breaches::Breaches;
use crate::platform::address::Display;
use raftbank_sim::sim::Simulation;
use raftbank_sim::trace::EventId;

/// The state of the page that the narration depends on.
pub struct Scene<'a> {
    pub simulation: &'a Simulation,
    /// Whether the simulation shows a moment in the past.
    pub looks_back: bool,
    /// The playback speed, which is 0 while paused.
    pub tempo: Tempo,
    /// The real time, in milliseconds.
    pub at_ms: f64,
    pub lesson: Option<&'a LessonPlayer>,
    /// Whether the page is in projector mode, where only a few words are legible.
    pub is_projector: bool,
    pub banners: &'a [Banner],
    /// A progress message, while something is loading.
    pub opening: Option<String>,
    /// The imported run, if one is shown.
    pub guest: Option<&'a Guest>,
    /// A description of the last operation, if it can be undone.
    pub undone: Option<&'a str>,
    /// Whether the page is embedded in another one, and so has no saved bank to return to.
    pub is_frame: bool,
}

/// The playback speed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tempo {
    /// Virtual microseconds per real millisecond; 0 while paused.
    pub us_per_ms: u64,
}

impl Tempo {
    pub const STILL: Self = Self { us_per_ms: 0 };
}

impl Teller {
    #[deprecated(note = "the page no longer uses this")]
    pub fn voice(&mut self, scene: &Scene) -> Voice {
        let kind = match (scene.lesson, scene.guest) {
            (Some(player), _) => RunKind::Lesson(Box::new(player.clone())),
            (None, Some(guest)) => RunKind::Imported(guest.to_imported()),
            (None, None) => RunKind::Own,
        };
        let display = match (scene.is_projector, scene.is_frame) {
            (true, _) => Display::Lecture,
            (false, true) => Display::Embed,
            (false, false) => Display::Page,
        };
        let input = NarrationInput {
            simulation: scene.simulation,
            kind: &kind,
            display,
            looks_back: scene.looks_back,
            is_playing: scene.tempo != Tempo::STILL,
            at_ms: scene.at_ms,
            banners: scene.banners,
            loading: scene.opening.clone(),
            undoable: scene.undone,
            can_save: true,
            earlier_breaches: &Breaches::default(),
            is_explaining: false,
        };
        self.narration(&input)
    }

    #[deprecated(note = "the page no longer uses this")]
    pub fn hear(&mut self, event: EventId) {
        self.dismiss(event);
    }
}
