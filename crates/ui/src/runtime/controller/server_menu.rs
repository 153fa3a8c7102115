//! Opens and closes the menu of a server in the diagram.

use super::Controller;
use crate::features::diagram::menu::ServerMenu;
use crate::model::command::{Command, ServerMenuCommand};
use crate::model::selection::Selection;
use crate::model::strip::StripCommand;
use crate::model::workspace::WorkspaceCommand;
use raftbank_bank::base::ServerId;
use raftbank_sim::sim::Action;

impl Controller {
    /// Builds the menu that a press on a server would open now.
    pub(crate) fn server_menu(&self, server: ServerId) -> ServerMenu {
        let world = self.simulation().world();
        let allows = |actions: &[Action]| !self.session.is_stale() && self.allows(actions);
        ServerMenu::of(world, server, self.page_context(), &allows)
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
        self.server_with_menu().map(Selection::Server).or(self.screen.state.look.selection)
    }

    pub(super) fn server_menu_command(&mut self, command: ServerMenuCommand) {
        match command {
            ServerMenuCommand::Open(server) => self.open_server_menu(server),
            ServerMenuCommand::Close => self.screen.server_menu = None,
        }
    }

    fn open_server_menu(&mut self, server: ServerId) {
        let menu = self.server_menu(server);
        let state = &self.screen.state;
        let is_inspecting = state.look.selection.is_some()
            && state.look.panel.is_none()
            && state.tampering.is_none();
        if is_inspecting || !menu.has_actions() {
            let selection = Some(Selection::Server(server));
            self.uncover_sheet(&Command::Select(selection));
            self.select(selection);
        }
        self.screen.server_menu = menu.has_actions().then_some(menu);
    }

    /// Closes the menu, unless the command only reports a size, or is a key that may refer to it.
    pub(super) fn close_server_menu_for(&mut self, command: &Command) {
        let stays = matches!(
            command,
            Command::Press(..)
                | Command::Pane(_)
                | Command::Strip(StripCommand::Resize(..))
                | Command::Dock(WorkspaceCommand::Resize(..))
        );
        if !stays {
            self.screen.server_menu = None;
        }
    }

    /// Makes a key's command reopen the menu, so that the next key still means the same server.
    pub(super) fn keeping_server_menu(&self, command: Command) -> Command {
        let Some(server) = self.server_with_menu() else { return command };
        Command::All(vec![command, Command::ServerMenu(ServerMenuCommand::Open(server))])
    }
}
