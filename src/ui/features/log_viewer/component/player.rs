//! Plays the film of a log.

use super::{Message, OwnRaft};
use crate::base::Span;
use crate::ui::features::timeline::{SPEED_DEFAULT, SPEEDS};
use gloo_render::{AnimationFrame, request_animation_frame};
use yew::html::Scope;

/// The longest time that passes with one frame, in milliseconds. A frame comes late if the tab was
/// hidden.
const FRAME_MS_MAX: f64 = 100.0;

pub struct Player {
    /// The speed's place among [`SPEEDS`].
    pub speed: usize,
    /// The next frame, while it plays.
    next: Option<AnimationFrame>,
    /// When the last one came, in milliseconds.
    last: Option<f64>,
}

impl Default for Player {
    fn default() -> Self {
        Self { speed: SPEED_DEFAULT, next: None, last: None }
    }
}

impl Player {
    pub fn is_playing(&self) -> bool {
        self.next.is_some()
    }

    pub fn go_on(&mut self, link: &Scope<OwnRaft>) {
        let link = link.clone();
        let next = request_animation_frame(move |at| link.send_message(Message::Frame(at)));
        self.next = Some(next);
    }

    pub fn pause(&mut self) {
        (self.next, self.last) = (None, None);
    }

    /// How much of the log passes with the frame that came at this time.
    pub fn passed(&mut self, at: f64) -> Span {
        let before = self.last.replace(at).unwrap_or(at);
        let ms = (at - before).clamp(0.0, FRAME_MS_MAX);
        Span((ms * SPEEDS[self.speed].1 as f64) as u64)
    }
}
