//! Paints the cluster diagram in each frame, and handles clicks and drags in it.

use super::Driver;
use crate::features::diagram::controls::{Ask, Controls};
use crate::features::diagram::{Emphasis, PageContext};
use crate::model::command::Command;
use crate::model::queries::labels;
use crate::model::selection::ViewState;
use crate::model::tamper::TamperCommand;
use crate::platform::address::Display;
use crate::platform::screen_size::ScreenSize;
use crate::trace::MessageId;

/// At a fixed speed, messages get labels if the slowest takes this many real milliseconds.
const LABEL_MS_MIN: u64 = 1_000;

impl Driver {
    /// Repaints the diagram, and the compared branch's diagram if there is one.
    pub(super) fn paint(&mut self) {
        if self.is_diagram_replaced() {
            return;
        }
        let view_state = &self.diagram_view_state();
        let (screen, branches) = (&mut self.screen, &self.session.run.branches);
        let (shown, other) = (branches.shown(), branches.compared().map(|other| other.shown()));
        let differences = other.map(|other| Emphasis {
            is_about_raft: screen.state.emphasis.is_about_raft,
            ..Emphasis::on_differences(shown, other)
        });
        let page = PageContext {
            tampering: screen.state.tampering.as_ref().map(|tampering| tampering.height()),
        };
        (screen.diagram.page, screen.other_diagram.page) = (page, page);
        let emphasis = differences.as_ref().unwrap_or(&screen.state.emphasis);
        screen.diagram.update(shown, view_state, emphasis);
        if let Some(other) = other {
            screen.other_diagram.update(other, view_state, emphasis);
        }
        self.paint_motion();
    }

    /// Repaints only messages and timers, not the servers.
    pub(super) fn paint_motion(&mut self) {
        if self.is_diagram_replaced() {
            return;
        }
        let view_state = &self.diagram_view_state();
        self.screen.diagram.labelled = self.labelled_messages();
        self.screen.diagram.is_still = !self.is_playing();
        let (screen, branches) = (&mut self.screen, &self.session.run.branches);
        screen.needs_paint |= screen.diagram.paint(branches.shown(), view_state);
        if let Some(other) = branches.compared() {
            screen.needs_paint |= screen.other_diagram.paint(other.shown(), view_state);
        }
    }

    /// Returns the messages that move slowly enough for a label.
    fn labelled_messages(&self) -> Vec<MessageId> {
        let (run, world) = (&self.session.run, self.simulation().world());
        let is_scripted = run.script.reader.as_ref().is_some_and(|reader| reader.stop().is_some());
        let is_slow =
            |us_per_ms: u64| us_per_ms * LABEL_MS_MIN <= world.channel().settings().delay_max.0;
        match run.speed.us_per_ms() {
            None if self.is_playing() && !is_scripted => run.pacer.labelled(),
            Some(speed) if self.is_playing() && !is_slow(speed) => Vec::new(),
            // A label stays with its message.
            _ => labels::choose(world, &self.screen.diagram.labelled),
        }
    }

    pub(super) fn is_phone(&self) -> bool {
        self.screen.state.form == ScreenSize::Narrow && self.screen.display == Display::Page
    }

    fn diagram_view_state(&self) -> ViewState {
        let mut view_state = self.screen.state.look;
        if self.screen.display == Display::Lecture {
            view_state.pane = view_state.pane.for_projector();
        }
        view_state
    }

    /// Builds the client cards, and the buttons that a challenge does not forbid.
    pub(super) fn controls(&self) -> Controls {
        let mut controls = self.screen.diagram.controls(self.simulation());
        controls.remedies.retain(|(remedy, _)| self.allows(std::slice::from_ref(&remedy.action)));
        controls
    }

    /// Closes the open client card if it would cover what a command shows in a phone's sheet.
    pub(super) fn uncover_sheet(&mut self, command: &Command) {
        let uses_sheet = matches!(
            command,
            Command::Select(Some(_))
                | Command::Show(Some(_))
                | Command::Why(Some(_))
                | Command::Work(true)
                | Command::Tamper(TamperCommand::Begin(..))
        );
        if uses_sheet && self.is_phone() {
            self.screen.state.look.paying = None;
        }
    }

    /// Handles a gesture in the diagram. Returns false if only the diagram needs repainting.
    pub(super) fn diagram_command(&mut self, gesture: Ask) -> bool {
        if let Ask::Press { at, reach } = gesture {
            let hit = self.screen.diagram.hit(at, reach);
            self.select(hit);
            if hit.is_none() || self.is_phone() {
                self.screen.state.look.paying = None;
            }
            return true;
        }
        let actions = self.screen.diagram.drag(self.session.run.branches.shown().world(), gesture);
        let acts = !actions.is_empty();
        for action in actions {
            self.act(action);
        }
        acts
    }
}
