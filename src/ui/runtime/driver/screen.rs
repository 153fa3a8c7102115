//! What is shown, and what somebody looks at.

use super::Shown;
use crate::trace::EventId;
use crate::ui::features::diagram::component::{LivePicture, OTHER_PICTURE, PICTURE};
use crate::ui::features::sidebar::Narrator;
use crate::ui::features::sidebar::step_view::StepView;
use crate::ui::model::render_schedule::Turn;
use crate::ui::model::selection::Watch;
use crate::ui::platform::address::Display;
use std::rc::Rc;

pub(super) struct Screen {
    pub(super) display: Display,
    pub(super) watch: Watch,
    /// When the page was made anew, and what of it comes next.
    pub(super) turn: Turn,
    pub(super) picture: LivePicture,
    /// The other branch's, while two are shown.
    pub(super) other_picture: LivePicture,
    /// What is said aloud, and the last event that was listened to for it.
    pub(super) said: Rc<str>,
    pub(super) heard: EventId,
    /// A short answer to the last command, if it needs one.
    pub(super) notice: Option<Rc<str>>,
    pub(super) teller: Narrator,
    pub(super) step_view: StepView,
    /// What the stylesheet was told is being read: a step, a challenge, or nothing.
    pub(super) story: &'static str,
    pub(super) prints: bool,
    pub(super) title: String,
    pub(super) show: Box<dyn Fn(Rc<Shown>)>,
    pub(super) shown: Option<Rc<Shown>>,
    /// True if what is shown was drawn anew: what moves must be painted once that is there.
    pub(super) owes_paint: bool,
}

impl Screen {
    pub(super) fn new(display: Display, watch: Watch, show: impl Fn(Rc<Shown>) + 'static) -> Self {
        Self {
            display,
            watch,
            turn: Turn::default(),
            picture: LivePicture::new(PICTURE),
            other_picture: LivePicture::new(OTHER_PICTURE),
            said: "".into(),
            heard: EventId(0),
            notice: None,
            teller: Narrator::default(),
            step_view: StepView::default(),
            story: "",
            prints: false,
            title: String::new(),
            show: Box::new(show),
            shown: None,
            owes_paint: false,
        }
    }

    /// Another run is looked at: what was selected in the one before is not there.
    pub(super) fn look_anew(&mut self) {
        self.watch = std::mem::take(&mut self.watch).anew();
        self.teller = Narrator::default();
        self.heard = EventId(0);
    }
}
