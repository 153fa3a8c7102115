//! The menu that opens beside a pressed server. Below the server's balances, it offers to crash or
//! restart it, to move it to another group of a partition, to time it out, or to inspect it.

use super::geometry::{Point, Rect};
use crate::features::balances::ServerBalances;
use crate::model::command::Command;
use crate::model::selection::Selection;
use crate::model::server_actions::{ServerAction, Verb};
use raftbank_bank::base::ServerId;

/// The distance that a menu keeps from its server, in pixels.
const SERVER_GAP: f64 = 12.0;

/// The distance that a menu keeps from the window's edges, in pixels.
const WINDOW_GAP: f64 = 4.0;

/// The menu of one server.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ServerMenu {
    pub server: ServerId,
    pub balances: Option<ServerBalances>,
    pub entries: Vec<MenuEntry>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct MenuEntry {
    pub label: String,
    pub command: Command,
    pub section: Section,
    /// False if the entry has ceased to apply since the menu was opened.
    pub is_enabled: bool,
    /// `None` for *Inspect*.
    verb: Option<Verb>,
}

/// A part of the menu. A line separates it from the next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Section {
    Power,
    Network,
    Election,
    Inspect,
}

impl ServerMenu {
    /// Builds the menu from those of a server's actions that have a section in it.
    pub(crate) fn of(
        server: ServerId,
        balances: Option<ServerBalances>,
        mut actions: Vec<ServerAction>,
    ) -> Self {
        actions.sort_by_key(|action| !action.is_remedy);
        let entry = |action: ServerAction| {
            let (section, label) = match action.verb {
                _ if !action.is_allowed => return None,
                Verb::CutOff | Verb::Join(_) => (Section::Network, action.verb.label()),
                Verb::TimeOut => (Section::Election, action.verb.label()),
                _ if action.is_remedy || action.verb == Verb::Crash => {
                    (Section::Power, format!("{} {server}", action.verb.label()))
                }
                _ => return None,
            };
            Some(MenuEntry {
                label,
                command: action.command(),
                section,
                is_enabled: true,
                verb: Some(action.verb),
            })
        };
        let inspect = MenuEntry {
            label: "Inspect".to_owned(),
            command: Command::Select(Some(Selection::Server(server))),
            section: Section::Inspect,
            is_enabled: true,
            verb: None,
        };
        let entries = actions.into_iter().filter_map(entry).chain([inspect]).collect();
        Self { server, balances, entries }
    }

    /// Whether the menu offers more than the inspector.
    pub(crate) fn has_actions(&self) -> bool {
        self.entries.iter().any(|entry| entry.section != Section::Inspect)
    }

    /// Returns this menu with the balances and the commands of the `current` one. Every label keeps
    /// its place, so that nothing else slips under the pointer.
    pub(crate) fn updated(&self, current: &Self) -> Self {
        let update = |entry: &MenuEntry| {
            let same = current.entries.iter().find(|other| other.verb == entry.verb);
            same.cloned().unwrap_or_else(|| MenuEntry { is_enabled: false, ..entry.clone() })
        };
        let balances = self
            .balances
            .as_ref()
            .map(|opened| current.balances.clone().unwrap_or_else(|| opened.blanked()));
        Self { server: self.server, balances, entries: self.entries.iter().map(update).collect() }
    }
}

/// Returns the top left corner of a menu: within the window, and beside its server, on the side
/// that faces the window's middle.
pub(crate) fn corner(menu: Rect, shape: Rect, disk: Rect, window: Rect) -> Point {
    // An upright window has no room beside the disk, and has the balances above the servers.
    let is_upright = window.height > window.width;
    let server = if is_upright { shape } else { disk };
    let y = if is_upright { shape.y } else { shape.middle().y - menu.height / 2.0 };
    let x = if shape.middle().x <= window.middle().x {
        server.right() + SERVER_GAP
    } else {
        server.x - SERVER_GAP - menu.width
    };
    let beside = Rect { x, y, ..menu };
    let place = beside.moved_into(&window.grown(-WINDOW_GAP, -WINDOW_GAP));
    Point::new(place.x, place.y)
}
