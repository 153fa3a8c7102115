//! The driver's presentation state: everything about the page that is not part of the session.

use super::PageModel;
use crate::features::diagram::component::{DIAGRAM_ID, LiveDiagram, OTHER_DIAGRAM_ID};
use crate::features::lesson::step_view::StepView;
use crate::features::narrator::Narrator;
use crate::features::tracker::Follower;
use crate::model::render_schedule::RenderSchedule;
use crate::model::selection::UiState;
use crate::platform::address::Display;
use crate::trace::EventId;
use std::rc::Rc;

pub(super) struct Screen {
    pub(super) display: Display,
    pub(super) state: UiState,
    pub(super) schedule: RenderSchedule,
    /// The time of the last full refresh, on the browser's clock.
    pub(super) refreshed_ms: f64,
    pub(super) diagram: LiveDiagram,
    /// The diagram of the compared branch.
    pub(super) other_diagram: LiveDiagram,
    /// The text for screen readers, and the last event that was considered for it.
    pub(super) announcement: Rc<str>,
    pub(super) announced_up_to: EventId,
    /// A short response to the last command, such as an error.
    pub(super) notice: Option<Rc<str>>,
    pub(super) narrator: Narrator,
    pub(super) follower: Follower,
    pub(super) step_view: StepView,
    /// The root's `data-story` attribute: `step`, `challenge` or empty.
    pub(super) lesson_phase: &'static str,
    /// The width of Compare's lanes, once it is measured.
    pub(super) compare_width: Option<u32>,
    pub(super) is_printing: bool,
    pub(super) title: String,
    pub(super) render: Box<dyn Fn(Rc<PageModel>)>,
    pub(super) shown: Option<Rc<PageModel>>,
    /// Whether the diagram must be painted in the next frame, once Yew has rendered the page.
    pub(super) needs_paint: bool,
}

impl Screen {
    pub(super) fn new(
        display: Display,
        state: UiState,
        render: impl Fn(Rc<PageModel>) + 'static,
    ) -> Self {
        Self {
            display,
            state,
            schedule: RenderSchedule::default(),
            refreshed_ms: 0.0,
            diagram: LiveDiagram::new(DIAGRAM_ID),
            other_diagram: LiveDiagram::new(OTHER_DIAGRAM_ID),
            announcement: "".into(),
            announced_up_to: EventId(0),
            notice: None,
            narrator: Narrator::default(),
            follower: Follower::default(),
            step_view: StepView::default(),
            lesson_phase: "",
            compare_width: None,
            is_printing: false,
            title: String::new(),
            render: Box::new(render),
            shown: None,
            needs_paint: false,
        }
    }

    /// Clears the state that refers to the previous run.
    pub(super) fn reset_for_new_run(&mut self) {
        self.state = std::mem::take(&mut self.state).for_new_run();
        // A rescue concerns the list of banks, so its notice outlasts the run.
        let rescue = self.narrator.rescue.take();
        self.narrator = Narrator::default();
        self.narrator.rescue = rescue;
        self.follower = Follower::default();
        self.announced_up_to = EventId(0);
    }
}
