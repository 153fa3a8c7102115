//! Lists a server's actions as the page allows them, and opens and closes its menu.

use super::Controller;
use crate::features::balances::ServerBalances;
use crate::features::diagram::menu::ServerMenu;
use crate::features::palette::Search;
use crate::model::command::{Command, ServerMenuCommand};
use crate::model::layers::{Layer, Level};
use crate::model::selection::{Panel, Selection};
use crate::model::server_actions::{self, ServerAction};
use raftbank_bank::base::ServerId;

impl Controller {
    /// Builds the menu that a press on a server would open now.
    pub(crate) fn server_menu(&self, server: ServerId) -> ServerMenu {
        let actions =
            if self.session.is_stale() { Vec::new() } else { self.server_actions(server) };
        ServerMenu::of(server, ServerBalances::of(self.simulation(), server), actions)
    }

    pub(super) fn server_actions(&self, server: ServerId) -> Vec<ServerAction> {
        let world = self.simulation().world();
        let mut view = world.view();
        self.page_context().leave_out_hidden(&mut view);
        server_actions::list(world, &view, server, &|actions| self.allows(actions))
    }

    /// Starts the palette's search, in the moment that is shown.
    pub(crate) fn palette(&self) -> Search {
        Search::offering(self.simulation().world().clone(), &|server| self.server_actions(server))
    }

    /// Returns the open menu, with the entries that it had when it was opened.
    pub(crate) fn shown_server_menu(&self) -> Option<ServerMenu> {
        let opened = self.screen.server_menu.as_ref()?;
        Some(opened.updated(&self.server_menu(opened.server)))
    }

    /// Returns the server whose menu is open.
    pub(crate) fn server_with_menu(&self) -> Option<ServerId> {
        self.screen.server_menu.as_ref().map(|menu| menu.server)
    }

    /// Returns what the diagram marks: the server whose menu is open, or else the selection.
    pub(crate) fn marked_selection(&self) -> Option<Selection> {
        self.server_with_menu().map(Selection::Server).or(self.layers().selection())
    }

    pub(super) fn server_menu_command(&mut self, command: ServerMenuCommand) {
        match command {
            ServerMenuCommand::Open(server) => self.open_server_menu(server),
            ServerMenuCommand::Close => self.screen.server_menu = None,
        }
    }

    fn open_server_menu(&mut self, server: ServerId) {
        let menu = self.server_menu(server);
        let layers = self.layers();
        let is_inspecting = matches!(layers.at(Level::Selection), Some(Layer::Inspector { .. }))
            && layers.panel().is_none();
        if is_inspecting || !menu.has_actions() {
            self.close_card_on_phone();
            self.select(Some(Selection::Server(server)));
        }
        self.screen.server_menu = menu.has_actions().then_some(menu);
    }

    /// Closes the menu before a command.
    pub(super) fn close_server_menu_for(&mut self, command: &Command) {
        // A panel would hide the result of the menu's own command.
        if self
            .shown_server_menu()
            .is_some_and(|menu| menu.entries.iter().any(|entry| entry.command == *command))
        {
            self.layers_mut().close_panel_if(|panel| panel != Panel::Keys);
        }
        self.screen.server_menu = None;
    }

    /// Makes a key's command reopen the menu, so that the next key still means the same server.
    pub(super) fn keeping_server_menu(&self, command: Command) -> Command {
        let Some(server) = self.server_with_menu() else { return command };
        Command::All(vec![command, Command::ServerMenu(ServerMenuCommand::Open(server))])
    }
}
