//! The driver's presentation state: everything about the page that is not part of the session.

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
    pub(super) turn: Turn,
    pub(super) picture: LivePicture,
    /// The diagram of the compared branch.
    pub(super) other_picture: LivePicture,
    /// The text for screen readers, and the last event that was considered for it.
    pub(super) said: Rc<str>,
    pub(super) heard: EventId,
    /// A short response to the last command, such as an error.
    pub(super) notice: Option<Rc<str>>,
    pub(super) teller: Narrator,
    pub(super) step_view: StepView,
    /// The root's `data-story` attribute: `step`, `challenge` or empty.
    pub(super) story: &'static str,
    pub(super) prints: bool,
    pub(super) title: String,
    pub(super) show: Box<dyn Fn(Rc<Shown>)>,
    pub(super) shown: Option<Rc<Shown>>,
    /// Whether the diagram must be painted in the next frame, once Yew has rendered the page.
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

    /// Clears the state that refers to the previous run.
    pub(super) fn look_anew(&mut self) {
        self.watch = std::mem::take(&mut self.watch).anew();
        self.teller = Narrator::default();
        self.heard = EventId(0);
    }
}
