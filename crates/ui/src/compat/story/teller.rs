//! The narrator and its input, as they were released.

use super::Voice;
use super::guest::Guest;
use crate::features::lesson::player::LessonPlayer;
use crate::features::narrator::{NarrationInput, Narrator};
use crate::features::run_kind::RunKind;
use crate::features::sidebar::banner::Banner;
use crate::features::sidebar::{Actions, rules};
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

/// Chooses the sidebar's contents, and remembers what the visitor has seen.
#[derive(Clone, Debug, Default)]
pub struct Teller {
    pub recovery: Option<String>,
    pub checked: Option<usize>,
    pub receipt: Option<Voice>,
    narrator: Narrator,
}

impl Teller {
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
            banners: scene.banners.to_vec(),
            loading: scene.opening.clone(),
            undoable: scene.undone.map(str::to_owned),
            can_save: true,
            earlier_breaches: &Breaches::default(),
            kept_copy: None,
            is_explaining: false,
        };
        self.narrator.recovery.clone_from(&self.recovery);
        self.narrator.checked = self.checked;
        self.narrator.undo_offer = self.narrator.next_undo_offer(&input);
        let narration = self.narrator.narration(&input);
        let receipt = self.receipt.clone().filter(|_| scene.opening.is_none());
        Voice {
            actions: narration.has_actions(&kind).then(|| Actions::of(scene.simulation)),
            rules_off: rules::missing(scene.simulation.world().config().rules).count(),
            is_about_raft: narration.is_lesson() && kind.is_about_raft(),
            ..receipt.unwrap_or_else(|| Voice::of(narration))
        }
    }

    pub fn hear(&mut self, event: EventId) {
        self.narrator.dismiss(event);
        self.checked = None;
    }
}
