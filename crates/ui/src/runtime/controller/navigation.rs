//! Navigation between the bank, the panels, Learn (the list of lessons) and the tools that fill the
//! page, such as the Log lab.

use super::{Controller, Effect};
use crate::features::run_kind::RunKind;
use crate::features::sidebar::imported_run::Origin;
use crate::model::command::RunId;
use crate::model::layers::{Layer, Level};
use crate::model::selection::Panel;
use crate::model::tool::LabStart;
use crate::platform::address::{self, Display, Tool};
use crate::runtime::session::{Place, Route};
use raftbank_sim::sim::history::History;
use raftbank_sim::sim::{Action, given_logs};
use std::rc::Rc;

#[derive(Default)]
pub(crate) struct Navigation {
    /// The tool that is shown instead of the bank.
    pub(crate) tool: Option<Tool>,
    /// The Log lab's last exercise.
    exercise: Option<Rc<str>>,
}

impl Controller {
    /// Opens a tool, or returns to the bank. An open tool holds the clock.
    pub(crate) fn show_tool(&mut self, tool: Option<Tool>) {
        if let Some(Tool::Lab(exercise)) = &tool {
            self.navigation.exercise = Some(exercise.clone());
        }
        // Of the tools, only the lab can be presented.
        if tool.as_ref().is_some_and(|tool| !matches!(tool, Tool::Lab(_))) {
            self.stop_presenting();
        }
        let opens = tool.is_some();
        let was_open = std::mem::replace(&mut self.navigation.tool, tool).is_some();
        if opens && !was_open {
            self.cancel_loading();
        }
        // Opening a tool closes any panel. Leaving one closes only the two that a tool can have
        // open.
        self.layers_mut()
            .close_panel_if(|panel| opens || matches!(panel, Panel::Share | Panel::Menu));
    }

    fn stop_presenting(&mut self) {
        if self.screen.display == Display::Lecture {
            self.set_display(Display::Page);
        }
    }

    /// Opens a panel, or closes the top one. Of all panels, only Learn stays open below the menu.
    pub(super) fn show_panel(&mut self, panel: Option<Panel>) {
        // A projector has no sidebar for the two panels that can be opened from Learn.
        if matches!(panel, Some(Panel::Glossary | Panel::HandIn)) {
            self.stop_presenting();
        }
        self.prepare_settings(panel);
        let layers = self.layers_mut();
        let is_about_menu = panel.or(layers.panel()) == Some(Panel::Menu);
        layers.close_from(if is_about_menu && layers.has_learn() {
            Level::Menu
        } else {
            Level::Panel
        });
        if let Some(panel) = panel {
            layers.open(Layer::Panel(panel));
        }
    }

    pub(super) fn open_lab(&mut self, exercise: Option<Rc<str>>) {
        let exercise = exercise.or_else(|| self.navigation.exercise.clone());
        self.show_tool(Some(Tool::Lab(exercise.unwrap_or_else(|| address::LAB.into()))));
    }

    /// Starts a cluster from the lab's logs.
    pub(super) fn play_logs(&mut self, LabStart { logs, term, candidate, down }: LabStart) {
        let terms: Vec<_> = logs.iter().map(Vec::as_slice).collect();
        let simulation = match given_logs::start_in_term(&terms, term, self.platform.random()) {
            Ok(simulation) => simulation,
            Err(error) => return self.show_notice(&error.to_string()),
        };
        self.show_imported(
            History::new(simulation),
            RunKind::imported(Origin::Lab, Some("Your logs")),
        );
        down.into_iter().for_each(|server| self.act(Action::Crash { server }));
        match candidate {
            Some(server) => self.act(Action::Nudge { server }),
            None => self.skip_to_first_election(),
        }
        self.play(true);
    }

    /// Returns the part of the page that is shown, for the browser's history. While a lesson loads,
    /// that is still undecided.
    pub(crate) fn place(&self) -> Option<Place> {
        match &self.navigation.tool {
            _ if self.is_loading() => None,
            Some(tool) => Some(Place::Tool(tool.clone())),
            None if self.layers().has_learn() => Some(Place::Learn),
            None => Some(self.session.run_place()),
        }
    }

    /// Closes whatever covers the run, and follows Back, Forward or a new address.
    pub(crate) fn follow_address(&mut self, address: &str, entry: Option<RunId>) -> Route {
        self.cancel_loading();
        self.show_tool(None);
        self.close_from(Level::Panel);
        // Uncovered, another student's lesson would open afresh, and cancel the load of the address.
        if self.homework.is_lesson_outdated && self.lesson().is_some() {
            self.close_imported();
        }
        self.switch(|session| session.follow_address(address, entry))
    }

    pub(crate) fn open_learn(&mut self) {
        self.cancel_loading();
        self.sync_homework();
        self.layers_mut().open(Layer::Panel(Panel::Learn));
        self.lessons.problem = None;
        self.lessons.run_text = None;
        self.effects.push_back(Effect::PrefetchLessons);
    }
}
