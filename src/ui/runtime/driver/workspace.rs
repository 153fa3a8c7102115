//! Executes workspace commands, and opens the views that lessons ask for.

use super::Inner;
use crate::base::Index;
use crate::ui::features::sidebar::imported_run::Origin;
use crate::ui::features::workspace::axis::AxisCommand;
use crate::ui::features::workspace::axis::drawing::Target;
use crate::ui::features::workspace::axis::source;
use crate::ui::features::workspace::heights::BlocksPane;
use crate::ui::features::workspace::spacetime::view_model::selection_of;
use crate::ui::features::workspace::{Ask, Open, Tab, ViewModel, chain};
use crate::ui::model::command::Command;
use crate::ui::model::selection::Selection;
use crate::ui::platform::address::Display;
use crate::ui::platform::browser;
use crate::ui::platform::screen_size::ScreenSize;

/// The `localStorage` key of the open views.
const KEY: &str = "raftbank-views";

pub(super) fn kept_views() -> Open {
    let mut open = Open::named(&browser::kept(KEY).unwrap_or_default());
    open.room = browser::room_for_views();
    open
}

impl Inner {
    pub(super) fn ask_dock(&mut self, ask: Ask) {
        match ask {
            Ask::Open(tab) => {
                let dock = &mut self.screen.watch.dock;
                dock.open.show(tab);
                browser::keep(KEY, &dock.open.names());
                self.screen.watch.look.workspace = true;
            }
            Ask::Toggle(tab) => {
                let dock = &mut self.screen.watch.dock;
                dock.open.toggle(tab);
                browser::keep(KEY, &dock.open.names());
            }
            Ask::Query(edit) => {
                self.screen.watch.dock.query.edit(edit);
                self.screen.watch.jumped = None;
            }
            Ask::Show(tab, position) => self.blocks(tab).position = position,
            Ask::Resize(tab, size) => self.blocks(tab).size = size,
            Ask::Find(text) => self.find_block(&text),
            Ask::Follow(state) => self.screen.watch.dock.follow = state,
            Ask::Jump(event) => self.look_at_event(event),
            Ask::Axis(AxisCommand::Show(view)) => self.screen.watch.dock.axis = view,
            Ask::Axis(AxisCommand::Press(target)) => self.press(target),
            Ask::ToggleMessages(kind) => {
                let hidden = &mut self.screen.watch.dock.hidden_messages[kind as usize];
                *hidden = !*hidden;
            }
        }
    }

    /// Opens or closes the view that a lesson's step asks for. Returns whether the workspace may
    /// have changed.
    pub(super) fn follow_step_view(&mut self) -> bool {
        let screen = &mut self.screen;
        let reader = self.session.scene.script.reader.as_ref().filter(|reader| !reader.is_away());
        let story = match reader {
            Some(reader) if reader.step().is_some() => "step",
            Some(reader) if reader.trial().is_some() => "challenge",
            _ => "",
        };
        if std::mem::replace(&mut screen.story, story) != story {
            // A phone's layout depends on it.
            browser::set_root("data-story", story);
        }
        // A projector has no workspace.
        let reader = reader.filter(|_| screen.display != Display::Lecture);
        let step = reader.and_then(|reader| Some((reader.place(), reader.view()?)));
        // Open the Ledger for the lab's logs, because the diagram fits only a few entries.
        let is_from_lab =
            self.session.scene.guest.as_ref().is_some_and(|it| it.origin == Origin::Lab);
        let has_room = screen.watch.form == ScreenSize::Wide;
        let step = step.or((is_from_lab && has_room).then_some((0, Tab::Ledger)));
        let watch = &mut screen.watch;
        screen.step_view.follow(step, &mut watch.look.workspace, &mut watch.dock.open)
    }

    fn blocks(&mut self, tab: Tab) -> &mut BlocksPane {
        let dock = &mut self.screen.watch.dock;
        if tab == Tab::Ledger { &mut dock.ledger } else { &mut dock.chain }
    }

    fn find_block(&mut self, text: &str) {
        let search = &mut self.screen.watch.dock.search;
        let found;
        (*search, found) = chain::search::find(&self.session.scene.branches, text, search);
        match found.map(|block| block.select()) {
            Some(Command::Select(selection)) => self.select(selection),
            Some(Command::Why(question)) => self.screen.watch.why = question,
            _ => {}
        }
    }

    /// Scrolls Ledger and Chain to a block that is about to be selected, unless it is visible.
    pub(super) fn keep_in_sight(&mut self, height: Index) {
        for view in self.screen.shown.iter().flat_map(|shown| &shown.views) {
            let dock = &mut self.screen.watch.dock;
            match view {
                ViewModel::Ledger(ledger) => {
                    dock.ledger.position = ledger.heights.position_for(height.0);
                }
                ViewModel::Chain(chain) => {
                    dock.chain.position = chain.heights.position_for(height.0);
                }
                _ => {}
            }
        }
    }

    fn press(&mut self, target: Target) {
        let selection = match target {
            Target::Moment(time) => Some(Selection::Moment(time)),
            Target::Request(id) => Some(Selection::Request(id)),
            Target::Event(event) => selection_of(source(&self.session.scene.branches), event),
        };
        self.select(selection);
    }
}
