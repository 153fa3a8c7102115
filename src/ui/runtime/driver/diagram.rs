//! Paints the cluster diagram in each frame, and handles clicks and drags in it.

use super::Inner;
use crate::ui::features::diagram::Emphasis;
use crate::ui::features::diagram::controls::{Ask, Controls};
use crate::ui::model::selection::ViewState;
use crate::ui::platform::address::Display;

impl Inner {
    /// Repaints the diagram, and the compared branch's diagram if there is one.
    pub(super) fn paint(&mut self) {
        let look = &self.picture_look();
        let (screen, branches) = (&mut self.screen, &self.session.scene.branches);
        let (shown, other) = (branches.shown(), branches.compared().map(|other| other.shown()));
        let unlike = other.map(|other| Emphasis::on_differences(shown, other));
        let emphasis = unlike.as_ref().unwrap_or(&screen.watch.emphasis);
        screen.picture.look(shown, look, emphasis);
        if let Some(other) = other {
            screen.other_picture.look(other, look, emphasis);
        }
        self.paint_motion();
    }

    /// Repaints only messages and timers, not the servers.
    pub(super) fn paint_motion(&mut self) {
        let look = &self.picture_look();
        let (screen, branches) = (&mut self.screen, &self.session.scene.branches);
        screen.owes_paint |= screen.picture.paint(branches.shown(), look);
        if let Some(other) = branches.compared() {
            screen.owes_paint |= screen.other_picture.paint(other.shown(), look);
        }
    }

    fn picture_look(&self) -> ViewState {
        let mut look = self.screen.watch.look;
        if self.screen.display == Display::Lecture {
            look.pane = look.pane.on_a_wall();
        }
        look
    }

    /// Builds the view model of the diagram's legend and payment form.
    pub(super) fn controls(&mut self) -> Controls {
        let world = self.session.scene.branches.shown().world();
        self.screen.picture.controls(world, self.session.scene.playing)
    }

    /// Handles a gesture in the diagram. Returns false if only the diagram needs repainting.
    pub(super) fn ask_stage(&mut self, ask: Ask) -> bool {
        if let Ask::Press { at, reach } = ask {
            let hit = self.screen.picture.hit(at, reach);
            self.select(hit);
            if hit.is_none() {
                self.screen.watch.look.paying = None;
            }
            return true;
        }
        let actions = self.screen.picture.carry(self.session.scene.branches.shown().world(), ask);
        let acts = !actions.is_empty();
        for action in actions {
            self.act(action);
        }
        acts
    }
}
