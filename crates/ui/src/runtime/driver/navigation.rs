//! Navigation between the bank, Learn and the full-page tools, and the browser's side of Back and
//! Forward.

use super::{Driver, Runtime};
use crate::features::sidebar::imported_run::{ImportedRun, Origin};
use crate::model::command::{Command, CompareCommand};
use crate::model::selection::Panel;
use crate::model::tool::LabStart;
use crate::platform::address::{self, Tool};
use crate::platform::browser;
use crate::runtime::session::{Place, Route};
use crate::sim::history::History;
use crate::sim::{Action, given_logs};
use raftbank_text::sentence;
use std::rc::Rc;

#[derive(Default)]
pub(super) struct Navigation {
    /// The tool that is shown instead of the bank.
    pub(super) tool: Option<Tool>,
    /// The Log lab's last exercise.
    exercise: Option<Rc<str>>,
    is_menu_over_learn: bool,
}

impl Driver {
    /// Opens a tool, or returns to the bank. An open tool holds the clock.
    pub(super) fn show_tool(&mut self, tool: Option<Tool>) {
        if let Some(Tool::Lab(exercise)) = &tool {
            self.navigation.exercise = Some(exercise.clone());
        }
        let opens = tool.is_some();
        let was_open = std::mem::replace(&mut self.navigation.tool, tool).is_some();
        if opens && !was_open {
            self.cancel_loading();
        }
        let panel = &mut self.screen.state.look.panel;
        panel.take_if(|panel| opens || matches!(panel, Panel::Share | Panel::Menu));
    }

    /// Shows a panel, or none. Learn stays open below the menu.
    pub(super) fn show_panel(&mut self, panel: Option<Panel>) {
        let was_learning = self.is_learning();
        self.navigation.is_menu_over_learn = was_learning;
        let shown = &mut self.screen.state.look.panel;
        let closes_menu = *shown == Some(Panel::Menu) && panel.is_none();
        *shown = if closes_menu && was_learning { Some(Panel::Learn) } else { panel };
    }

    pub(super) fn is_learning(&self) -> bool {
        match self.screen.state.look.panel {
            Some(Panel::Menu) => self.navigation.is_menu_over_learn,
            panel => panel == Some(Panel::Learn),
        }
    }

    pub(super) fn open_lab(&mut self, exercise: Option<Rc<str>>) {
        let exercise = exercise.or_else(|| self.navigation.exercise.clone());
        self.show_tool(Some(Tool::Lab(exercise.unwrap_or_else(|| address::LAB.into()))));
    }

    /// Closes the open tool if a command concerns the bank.
    pub(super) fn prepare_for(&mut self, command: &Command) {
        if matches!(command, Command::Lesson(_) | Command::Scenario(_) | Command::Import(_)) {
            self.session.expect_import();
        }
        let stays = match command {
            Command::Show(None | Some(Panel::Menu))
            | Command::Lab(_)
            | Command::Change(_)
            | Command::OwnRaft
            | Command::Race(_)
            | Command::Compare(CompareCommand::Resize(_))
            | Command::AddressChanged
            | Command::OfferNewVersion
            | Command::Leave
            | Command::Resized
            | Command::Pane(_)
            | Command::Strip(_)
            | Command::Print(_) => true,
            Command::Show(Some(Panel::Share)) => {
                matches!(self.navigation.tool, Some(Tool::Lab(_) | Tool::Change(_)))
            }
            _ => false,
        };
        if !stays && self.navigation.tool.is_some() {
            self.show_tool(None);
        }
    }

    /// Starts a cluster from the lab's logs.
    pub(super) fn play_logs(&mut self, LabStart { logs, term, candidate, down }: LabStart) {
        let terms: Vec<_> = logs.iter().map(Vec::as_slice).collect();
        let simulation = match given_logs::start_in_term(&terms, term, browser::random()) {
            Ok(simulation) => simulation,
            Err(error) => return self.screen.notice = Some(sentence(&error.to_string()).into()),
        };
        let name = Some("Your logs".into());
        let imported = ImportedRun {
            origin: Origin::Lab,
            name,
            caption: None,
            warning: None,
            cover_until: None,
        };
        self.show_imported(History::new(simulation), imported);
        down.into_iter().for_each(|server| self.act(Action::Crash { server }));
        match candidate {
            Some(server) => self.act(Action::Nudge { server }),
            None => self.skip_to_first_election(),
        }
        self.play(true);
    }

    /// Shows the place that the address names, after Back or Forward.
    pub(super) fn follow_address(&mut self, runtime: &Runtime) {
        let address = browser::address();
        self.cancel_loading();
        self.show_tool(None);
        self.screen.state.look.panel = None;
        let route = self.switch(|session| session.follow_address(&address, browser::was_visited()));
        self.take_route(route, runtime);
    }

    /// Shows the place that the address names when the page loads.
    pub(super) fn start_at_address(&mut self, runtime: &Runtime) {
        let route = self.session.start_at(&browser::address());
        self.take_route(route, runtime);
    }

    fn take_route(&mut self, route: Route, runtime: &Runtime) {
        match route {
            Route::Run => {}
            Route::Learn => self.open_learn(),
            Route::Tool(tool) => self.show_tool(Some(tool)),
            Route::Compare => self.compare_address(&browser::address()),
            Route::Load => self.open_address(runtime),
            Route::Expired => {
                browser::set_address(&address::write(
                    &browser::address(),
                    None,
                    self.screen.display,
                ));
            }
        }
    }

    /// Adds a history entry if the place that is shown has changed.
    pub(super) fn record_place(&mut self) {
        if self.lessons.loading.is_some() {
            return;
        }
        let place = match &self.navigation.tool {
            Some(tool) => Place::Tool(tool.clone()),
            None if self.is_learning() => Place::Learn,
            None => self.session.run_place(),
        };
        if let Some(visit) = self.session.record_place(place, browser::address, self.screen.display)
        {
            browser::visit(&visit.address, visit.replaces);
        }
    }
}
