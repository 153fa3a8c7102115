//! Executes the commands of the workspace, the tabbed area of detailed views, and opens the views
//! that lessons ask for. Its state is in `state.workspace`.

use super::Controller;
use crate::features::lesson::player::LessonPlayer;
use crate::features::workspace::spacetime::view_model::selection_of;
use crate::features::workspace::{ViewModel, chain};
use crate::model::command::Command;
use crate::model::layers::Layer;
use crate::model::selection::Selection;
use crate::model::workspace::axis::{AxisCommand, Target, source};
use crate::model::workspace::heights::BlocksPane;
use crate::model::workspace::{Tab, WorkspaceCommand};
use crate::platform::address::Display;
use raftbank_bank::base::Index;
use raftbank_scenario::View;

/// The `localStorage` key of the open views.
pub(super) const VIEWS_KEY: &str = "raftbank-views";

impl Controller {
    pub(super) fn workspace_command(&mut self, command: WorkspaceCommand) {
        match command {
            // The choice of views is remembered for the next visit.
            WorkspaceCommand::Open(tab) => {
                let workspace = &mut self.screen.state.workspace;
                workspace.open.show(tab);
                self.platform.storage_set(VIEWS_KEY, &workspace.open.names());
                self.screen.state.shows_workspace = true;
            }
            WorkspaceCommand::Toggle(tab) => {
                let workspace = &mut self.screen.state.workspace;
                workspace.open.toggle(tab);
                self.platform.storage_set(VIEWS_KEY, &workspace.open.names());
            }
            WorkspaceCommand::Query(edit) => {
                self.screen.state.workspace.query.edit(edit);
                // A new search of the log ends the highlight of the event that was jumped to.
                self.screen.state.jumped = None;
            }
            WorkspaceCommand::Show(tab, position) => self.blocks_pane(tab).position = position,
            WorkspaceCommand::Resize(tab, size) => self.blocks_pane(tab).size = size,
            WorkspaceCommand::Find(text) => self.find_block(&text),
            WorkspaceCommand::Follow(follow) => self.screen.state.workspace.follow = follow,
            WorkspaceCommand::Jump(event) => self.seek_to_event(event),
            WorkspaceCommand::Axis(AxisCommand::Show(view)) => {
                self.screen.state.workspace.axis = view
            }
            WorkspaceCommand::Axis(AxisCommand::Press(target)) => self.select_target(target),
            WorkspaceCommand::ToggleMessages(kind) => {
                let hidden = &mut self.screen.state.workspace.hidden_messages[kind as usize];
                *hidden = !*hidden;
            }
        }
    }

    /// Opens or closes the view that a lesson's step asks for. Returns whether the workspace may
    /// have changed.
    pub(crate) fn follow_step_view(&mut self) -> bool {
        // A projector has no workspace.
        let is_projector = self.screen.display == Display::Lecture;
        let player = if is_projector { None } else { self.followed_lesson() };
        let shows_chain = |player: &&LessonPlayer| player.step_view() == Some(View::Chain);
        let step = player.filter(shows_chain).map(|player| (player.step_index(), Tab::Chain));
        let state = &mut self.screen.state;
        self.screen.step_view.follow(step, &mut state.shows_workspace, &mut state.workspace.open)
    }

    fn blocks_pane(&mut self, tab: Tab) -> &mut BlocksPane {
        let workspace = &mut self.screen.state.workspace;
        if tab == Tab::Logs { &mut workspace.logs } else { &mut workspace.chain }
    }

    fn find_block(&mut self, text: &str) {
        let before = &self.screen.state.workspace.search;
        let (search, found) = chain::search::find(&self.session.run.branches, text, before);
        self.screen.state.workspace.search = search;
        // Do what a click on the block would: select it, or ask "Why?" about it.
        match found.map(|block| block.select()) {
            Some(Command::Select(selection)) => self.select(selection),
            Some(Command::Why(Some(question))) => self.layers_mut().open(Layer::Why(question)),
            _ => {}
        }
    }

    /// Scrolls the logs and the chain to a block that is about to be selected, unless it is visible.
    pub(super) fn reveal_block(&mut self, index: Index) {
        for view in &self.screen.drawn.views {
            let workspace = &mut self.screen.state.workspace;
            match view {
                ViewModel::Logs(logs) => {
                    workspace.logs.position = logs.indexes.position_for(index.0);
                }
                ViewModel::Chain(chain) => {
                    workspace.chain.position = chain.heights.position_for(index.0);
                }
                _ => {}
            }
        }
    }

    fn select_target(&mut self, target: Target) {
        let selection = match target {
            Target::Moment(time) => Some(Selection::Moment(time)),
            Target::Request(id) => Some(Selection::Request(id)),
            Target::Event(event) => selection_of(source(&self.session.run.branches), event),
        };
        self.select(selection);
    }
}
