//! The page's response to a pressed action: its result gets the sidebar.

use super::Controller;
use crate::model::layers::{Layer, Level};
use crate::model::selection::{Panel, Selection};
use crate::model::server_actions::{self, Verb};
use raftbank_sim::sim::Action;

impl Controller {
    /// Applies an action that the visitor has pressed, and brings its result into view.
    pub(super) fn press_action(&mut self, action: Action) {
        self.finish_seek();
        if self.followed_lesson().is_none() && self.simulation().world().check(&action).is_ok() {
            self.make_room_for(&action);
        }
        self.act(action);
    }

    /// Says that a press was taken for the second half of a double press, unless the first half has
    /// a notice of its own.
    pub(crate) fn report_ignored_press(&mut self) {
        if self.screen.notice.is_none() {
            self.show_notice("two quick presses count as one");
        }
    }

    /// Closes what would hide an action's result. An inspector of the action's own subject shows
    /// that result, and stays. So does everything for the actions that only it or a panel offers.
    fn make_room_for(&mut self, action: &Action) {
        use Action::{Crash, Heal, Isolate, Partition, Restart, Submit};
        let selection = self.layers().selection();
        // *Cut off* and *Rejoin* change the partition, and yet are about one server.
        let offered = if let Some(Selection::Server(server)) = selection {
            self.server_actions(server)
        } else {
            Vec::new()
        };
        let own_move =
            server_actions::isolation(&offered).filter(|own| own.actions.contains(action));
        let is_inspected = match *action {
            Crash { server } | Restart { server } | Isolate { server } => {
                selection == Some(Selection::Server(server))
            }
            Submit { client, .. } => selection == Some(Selection::Client(client)),
            Partition { .. } => own_move.is_some(),
            Heal => false,
            _ => return,
        };
        self.clear_sidebar();
        if let Some(selection) = selection.filter(|_| is_inspected) {
            let is_attacked = matches!(*action, Crash { .. } | Isolate { .. })
                || own_move.is_some_and(|own| own.verb == Verb::CutOff);
            self.layers_mut().insert(Layer::Inspector { selection, is_attacked });
        }
    }

    /// Gives the sidebar back to the state of the bank. The list of keys stays while they are tried.
    pub(super) fn clear_sidebar(&mut self) {
        let has_keys = self.layers().panel() == Some(Panel::Keys);
        self.close_from(Level::Evidence);
        if has_keys {
            self.layers_mut().open(Layer::Panel(Panel::Keys));
        }
        self.cancel_search();
        self.abandon_loading();
        self.screen.narrator.put_aside(self.session.run.branches.shown().trace().last_id());
    }
}
