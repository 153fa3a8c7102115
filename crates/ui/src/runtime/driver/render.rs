//! Passes the controller's page to the root component.
//!
//! During playback each frame refreshes one part: see
//! [`render_schedule`](crate::model::render_schedule). The other parts are shared with the
//! previous [`PageModel`], so their components only compare props.

use super::Driver;
use super::gate::Drawing;
use crate::features::workspace::ViewModel;
use crate::model::render_schedule::{Activity, Part, Refresh};
use crate::model::share_options::Form;
use crate::platform::browser;
use crate::runtime::controller::{PageModel, Views};
use std::rc::Rc;

/// The interval between refreshes while the engine runs as fast as it can.
const TOP_SPEED_REFRESH_MS: f64 = 500.0;

/// The same during `raftbank.run`, whose caller only waits for the end.
const API_REFRESH_MS: f64 = 1000.0;

impl Driver {
    /// Paints the diagram, and refreshes the part of the page that is due.
    pub(super) fn show_frame(&mut self, at: f64) {
        if self.postpone(Drawing::Frame(at)) {
            return;
        }
        let last_event = self.controller.simulation().trace().last_id();
        let is_calm = self.controller.is_calm();
        // Events are announced at the start of each round of refreshing, so these are the ones
        // since.
        let events = last_event.0.saturating_sub(self.controller.screen.announced_up_to.0);
        let activity = if is_calm { Activity::Calm } else { Activity::Events(events) };
        let is_advancing = self.controller.is_advancing();
        match self.controller.screen.schedule.take_after(activity, at, is_advancing) {
            // In a calm bank, only an event changes the servers.
            Refresh::Rest if is_calm && is_advancing && last_event == self.painted_up_to => {
                self.paint_motion();
            }
            Refresh::Rest => self.paint(),
            Refresh::Head => self.refresh_head(),
            Refresh::Part(part) => {
                self.refresh_part(part);
                // Redrawing the servers costs as much as a part, so it waits for a free frame.
                if self.controller.screen.state.shows_workspace || part == Part::Inspector {
                    self.paint_motion();
                } else {
                    self.paint();
                }
            }
            Refresh::All => self.refresh(),
        }
    }

    /// Refreshes the page now and then, while the engine runs as fast as it can. Everything changes
    /// from one such frame to the next, so drawing each would take a third of the time. Returns whether
    /// a refresh was due.
    pub(super) fn show_progress(&mut self) -> bool {
        let is_api_running = self.controller.lessons.api_runs > 0;
        let interval = if is_api_running { API_REFRESH_MS } else { TOP_SPEED_REFRESH_MS };
        let is_due = browser::clock_ms() - self.refreshed_ms >= interval;
        if is_due {
            self.refresh();
        }
        is_due
    }

    /// Refreshes the page, and paints the diagram again once Yew has rendered it.
    pub(crate) fn redraw(&mut self) {
        self.controller.screen.needs_paint = true;
        self.refresh();
    }

    /// Rebuilds all view models.
    pub(super) fn refresh(&mut self) {
        self.refreshed_ms = browser::clock_ms();
        self.controller.screen.schedule.record_full_refresh();
        self.controller.update();
        // A page that cannot be published is not worth building.
        if !self.postpone(Drawing::Page) {
            self.complete(self.controller.page());
        }
    }

    /// Rebuilds everything except the inspector, the blockchain strip and the workspace views.
    fn refresh_head(&mut self) {
        // The views must not keep the layout or the highlights of a lesson's last step.
        if self.controller.update() == Views::Outdated {
            return self.refresh();
        }
        self.complete(self.controller.page_with(self.controller.screen.drawn.clone()));
    }

    /// Rebuilds the inspector and the blockchain strip, or one workspace view.
    fn refresh_part(&mut self, part: Part) {
        let Some(mut shown) = self.shown.as_deref().cloned() else { return self.refresh() };
        match part {
            Part::View(index) => {
                let state = &self.controller.screen.state;
                let open = state.workspace.open.shown();
                let Some((tab, view)) = open.get(index).zip(shown.details.views.get_mut(index))
                else {
                    return;
                };
                *view = ViewModel::of(*tab, self.controller.branches(), state);
            }
            Part::Inspector => {
                shown.details.strip = self.controller.strip().map(Rc::new);
                shown.details.logs = self.controller.logs().map(Rc::new);
                let before =
                    std::mem::replace(&mut shown.details.inspector, self.controller.inspector());
                if before.is_some() {
                    self.controller.fill_sidebar(&mut shown);
                }
            }
        }
        self.publish(shown);
    }

    /// Adds the parts that need a browser to a page, and shows it.
    fn complete(&mut self, mut page: PageModel) {
        let title = self.controller.window_title();
        if title != self.title {
            browser::set_title(&title);
            self.title = title;
        }
        // A phone's stylesheet depends on this attribute.
        let phase = self.controller.lesson_phase();
        if std::mem::replace(&mut self.lesson_phase, phase) != phase {
            browser::set_root_attribute("data-lesson", phase);
        }

        // The cards depend on the diagram, so it is painted first.
        self.paint();
        let controls = self.diagram.controls(self.controller.simulation());
        page.controls = Rc::new(self.controller.complete_controls(controls));
        page.share = self.share_view(page.narration.headline());
        if self.controller.screen.is_printing {
            // Share decides whether a printout has the answers, if it is set up for paper.
            let options = self.sharing.as_ref().map(|sharing| &sharing.options);
            let paper = options.filter(|options| options.form == Form::Paper);
            let printout =
                self.controller.printout(&page, paper.map(|options| options.has_answers));
            page.printout = Some(Rc::new(printout));
        }
        self.publish(page);
    }

    /// Rebuilds only the open views that have a time axis.
    pub(super) fn refresh_time_views(&mut self) {
        let Some(mut shown) = self.shown.as_deref().cloned() else { return };
        let state = &self.controller.screen.state;
        for (tab, view) in state.workspace.open.shown().into_iter().zip(&mut shown.details.views) {
            if tab.is_along_time() {
                *view = ViewModel::of(tab, self.controller.branches(), state);
            }
        }
        self.publish(shown);
    }

    /// Rebuilds only the parts that show the progress of searching, or of computing a run's checksum.
    pub(super) fn refresh_progress(&mut self) {
        let Some(mut shown) = self.shown.as_deref().cloned() else { return };
        shown.narration = Rc::new(self.controller.narration());
        shown.share = self.share_view(shown.narration.headline());
        self.controller.fill_sidebar(&mut shown);
        self.publish(shown);
    }

    fn publish(&mut self, shown: PageModel) {
        if self.postpone(Drawing::Page) {
            return;
        }
        self.controller.screen.drawn = shown.details.clone();
        let shown = Rc::new(shown);
        self.shown = Some(shown.clone());
        (self.render)(shown);
    }
}
