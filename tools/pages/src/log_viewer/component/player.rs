//! Playback state of the log viewer: the speed and the animation-frame loop.

use super::{LogViewer, Message};
use gloo_render::{AnimationFrame, request_animation_frame};
use raftbank_bank::base::Span;
use raftbank_ui::features::timeline::{SPEED_DEFAULT, SPEEDS};
use yew::html::Scope;

/// Maximum real time in milliseconds that one frame accounts for. Frames are late if the tab was
/// hidden.
const FRAME_MS_MAX: f64 = 100.0;

pub(crate) struct Player {
    /// Index into [`SPEEDS`].
    pub speed: usize,
    /// The pending frame request while playing. Dropping it cancels the request.
    next: Option<AnimationFrame>,
    /// Timestamp of the previous frame, in milliseconds.
    last: Option<f64>,
}

impl Default for Player {
    fn default() -> Self {
        Self { speed: SPEED_DEFAULT, next: None, last: None }
    }
}

impl Player {
    pub(crate) fn is_playing(&self) -> bool {
        self.next.is_some()
    }

    pub(crate) fn request_frame(&mut self, link: &Scope<LogViewer>) {
        let link = link.clone();
        let next = request_animation_frame(move |at| link.send_message(Message::Frame(at)));
        self.next = Some(next);
    }

    pub(crate) fn pause(&mut self) {
        self.next = None;
        self.last = None;
    }

    /// Returns the log time to advance for a frame with this timestamp.
    pub(crate) fn passed(&mut self, at: f64) -> Span {
        let before = self.last.replace(at).unwrap_or(at);
        let ms = (at - before).clamp(0.0, FRAME_MS_MAX);
        Span((ms * SPEEDS[self.speed].1 as f64) as u64)
    }
}
