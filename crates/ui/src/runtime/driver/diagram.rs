//! Paints the cluster diagram in each frame, and handles clicks and drags in it.

use super::Driver;
use super::gate::Drawing;
use crate::model::command::DiagramCommand;
use crate::model::selection::Emphasis;

/// The part of the page that a gesture has changed.
#[derive(PartialEq, Eq)]
pub(super) enum Redraw {
    Diagram,
    Page,
}

impl Driver {
    /// Repaints the diagram, and the compared branch's diagram if there is one.
    pub(super) fn paint(&mut self) {
        if self.controller.is_diagram_replaced() || self.postpone(Drawing::Page) {
            return;
        }
        let diagram_state = &self.controller.diagram_state();
        let screen = &self.controller.screen;
        let shown = self.controller.simulation();
        let compared = self.controller.branches().compared().map(|branch| branch.shown());
        // Beside another branch, the differences replace the usual highlights.
        let differences = compared.map(|compared| Emphasis {
            is_about_raft: screen.state.emphasis.is_about_raft,
            ..Emphasis::on_differences(shown, compared)
        });
        let page = self.controller.page_context();
        self.diagram.page = page;
        self.other_diagram.page = page;
        let emphasis = differences.as_ref().unwrap_or(&screen.state.emphasis);
        self.diagram.update(shown, diagram_state, emphasis);
        self.painted_up_to = shown.trace().last_id();
        if let Some(compared) = compared {
            self.other_diagram.update(compared, diagram_state, emphasis);
        }
        self.paint_motion();
    }

    /// Repaints only messages and timers, not the servers.
    pub(super) fn paint_motion(&mut self) {
        if self.controller.is_diagram_replaced() || self.postpone(Drawing::Page) {
            return;
        }
        let diagram_state = &self.controller.diagram_state();
        self.diagram.labelled = self.controller.labelled_messages(&self.diagram.labelled);
        self.diagram.is_still = !self.controller.is_playing();
        let screen = &mut self.controller.screen;
        let branches = &self.controller.session.run.branches;
        screen.needs_paint |= self.diagram.paint(branches.shown(), diagram_state);
        if let Some(compared) = branches.compared() {
            screen.needs_paint |= self.other_diagram.paint(compared.shown(), diagram_state);
        }
    }

    pub(super) fn handle_gesture(&mut self, gesture: DiagramCommand) -> Redraw {
        if let DiagramCommand::Press { at, reach } = gesture {
            self.controller.press_in_diagram(self.diagram.hit(at, reach));
            return Redraw::Page;
        }
        let actions = self.diagram.drag(self.controller.simulation().world(), gesture);
        if actions.is_empty() {
            return Redraw::Diagram;
        }
        self.controller.regroup(actions);
        Redraw::Page
    }
}
