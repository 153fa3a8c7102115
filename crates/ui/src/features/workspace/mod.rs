//! The workspace: a tabbed panel below the cluster diagram, with detailed views of the run.
//!
//! Each view has a folder with its view model, the code that builds it from the run, and its
//! component. To add a view, add a folder, a [`Tab`], and an entry in [`Tab::ENTRIES`] and in
//! [`ViewModel::of`]. One or two views are open at a time, and only their models are built.
//!
//! The views share the page's selection
//! ([`Layers::selection`](crate::model::layers::Layers::selection)) and the visible time range
//! ([`axis`]). The workspace's own state is `UiState::workspace`.

pub mod axis;
pub(crate) mod chain;
pub(crate) mod charts;
#[cfg(target_arch = "wasm32")]
pub mod component;
pub(crate) mod events;
pub mod faults;
pub(crate) mod follow;
pub(crate) mod history;
pub(crate) mod links;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod refusal_tests;
pub(crate) mod safety;
pub mod spacetime;
#[cfg(all(test, not(target_arch = "wasm32")))]
pub(crate) mod testing;

use crate::features::logs::{LogRows, Options, Place};
use crate::model::workspace::axis::Window;
use crate::model::workspace::{Tab, WorkspaceCommand, heights};

use crate::model::ui_state::UiState;
use axis::drawing::TimeView;
use raftbank_sim::sim::history::Branches;
use std::rc::Rc;

/// The view model of one open tab.
#[derive(Clone)]
pub(crate) enum ViewModel {
    Logs(Rc<LogRows>),
    Chain(Rc<chain::Chain>),
    Follow(Rc<follow::Follow>),
    SpaceTime(Rc<spacetime::Diagram>),
    History(Rc<history::History>),
    Charts(Rc<charts::Charts>),
    Links(Rc<links::Links>),
    Events(Rc<events::Events>),
    Safety(Rc<safety::Safety>),
}

impl ViewModel {
    /// Builds the view model of a tab for the displayed moment.
    pub(crate) fn of(tab: Tab, branches: &Branches, state: &UiState) -> Self {
        let (shown, selection) = (branches.shown(), state.layers.selection());
        match tab {
            Tab::Logs => {
                let options = Options::of(Place::Workspace, state.workspace.logs, state);
                Self::Logs(LogRows::of(shown, &options).into())
            }
            Tab::Chain => Self::Chain(chain::chain(branches, state).into()),
            Tab::Follow => {
                Self::Follow(follow::view_model::view(shown, state.workspace.follow).into())
            }
            Tab::SpaceTime => {
                Self::SpaceTime(spacetime::view_model::diagram(branches, state).into())
            }
            Tab::History => Self::History(history::history(branches, state).into()),
            Tab::Charts => Self::Charts(charts::charts(branches, state).into()),
            Tab::Links => Self::Links(links::links(shown.world(), selection).into()),
            Tab::Events => Self::Events(events::events(shown, state).into()),
            Tab::Safety => Self::Safety(safety::Safety::of(shown, selection).into()),
        }
    }

    /// Returns the model's address, which its clones share.
    #[cfg(target_arch = "wasm32")]
    fn address(&self) -> *const () {
        match self {
            Self::Logs(model) => Rc::as_ptr(model).cast(),
            Self::Chain(model) => Rc::as_ptr(model).cast(),
            Self::Follow(model) => Rc::as_ptr(model).cast(),
            Self::SpaceTime(model) => Rc::as_ptr(model).cast(),
            Self::History(model) => Rc::as_ptr(model).cast(),
            Self::Charts(model) => Rc::as_ptr(model).cast(),
            Self::Links(model) => Rc::as_ptr(model).cast(),
            Self::Events(model) => Rc::as_ptr(model).cast(),
            Self::Safety(model) => Rc::as_ptr(model).cast(),
        }
    }

    /// Returns the visible time range, or `None` if the view shows the whole run or has no time
    /// axis.
    pub(crate) fn window(&self) -> Option<Window> {
        let axis = match self {
            Self::SpaceTime(diagram) => diagram.axis(),
            Self::History(history) => history.axis(),
            Self::Charts(charts) => charts.axis(),
            _ => return None,
        };
        (!axis.is_whole()).then_some(axis.window)
    }
}
