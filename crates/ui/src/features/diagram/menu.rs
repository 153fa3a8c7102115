//! The menu that opens beside a pressed server: crash or restart it, move it to another group of a
//! partition, or inspect it.

use super::PageContext;
use super::geometry::{Point, Rect};
use super::regroup::{Destination, move_server};
use crate::model::command::Command;
use crate::model::queries::actions::remedy;
use crate::model::selection::Selection;
use raftbank_bank::base::ServerId;
use raftbank_sim::sim::{Action, ActionKind, World};
use raftbank_text::list;

/// The distance that a menu keeps from its server, in pixels.
const SERVER_GAP: f64 = 12.0;

/// The distance that a menu keeps from the window's edges, in pixels.
const WINDOW_GAP: f64 = 4.0;

/// The menu of one server.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ServerMenu {
    pub server: ServerId,
    pub entries: Vec<MenuEntry>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct MenuEntry {
    pub label: String,
    pub command: Command,
    pub section: Section,
    /// False if the entry has ceased to apply since the menu was opened.
    pub is_enabled: bool,
}

/// A part of the menu. A line separates it from the next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Section {
    Power,
    Network,
    Inspect,
}

impl ServerMenu {
    /// Builds the menu from the actions that the world accepts, and that a challenge `allows`.
    pub(crate) fn of(
        world: &World,
        server: ServerId,
        page: PageContext,
        allows: &dyn Fn(&[Action]) -> bool,
    ) -> Self {
        let mut menu = Self { server, entries: Vec::new() };

        // An entry takes the first of its alternatives that is possible, and is left out if none is.
        let is_possible = |actions: &Vec<Action>| {
            actions.first().is_some_and(|first| world.check(first).is_ok()) && allows(actions)
        };
        let mut offer = |section: Section, label: String, alternatives: Vec<Vec<Action>>| {
            if let Some(actions) = alternatives.into_iter().find(is_possible) {
                menu.push(section, label, command_for(actions));
            }
        };
        if let Some(remedy) = remedy(world, server) {
            offer(Section::Power, format!("{} {server}", remedy.verb), vec![vec![remedy.action]]);
        }
        offer(Section::Power, format!("Crash {server}"), vec![vec![Action::Crash { server }]]);

        // The moves are those of a drag.
        let mut view = world.view();
        page.leave_out_hidden(&mut view);
        let groups = view.groups();
        let move_to = |destination| move_server(world, groups.clone(), server, destination);
        let partition = move_to(Destination::Alone);
        if !partition.is_empty() {
            let isolate = vec![Action::Isolate { server }];
            offer(Section::Network, "Cut off".to_owned(), vec![partition, isolate]);
        }
        for (position, group) in groups.iter().enumerate() {
            let join = move_to(Destination::To(position));
            let heal = restores_everything(world, &join).then(|| vec![Action::Heal]);
            let alternatives = heal.into_iter().chain([join]).collect();
            offer(Section::Network, format!("Join {}", list(group)), alternatives);
        }

        let inspect = Command::Select(Some(Selection::Server(server)));
        menu.push(Section::Inspect, "Inspect".to_owned(), inspect);
        menu
    }

    /// Whether the menu offers more than the inspector.
    pub(crate) fn has_actions(&self) -> bool {
        self.entries.iter().any(|entry| entry.section != Section::Inspect)
    }

    /// Returns this menu with the commands of the `current` one. Every label keeps its place, so
    /// that nothing else slips under the pointer.
    pub(crate) fn updated(&self, current: &Self) -> Self {
        let update = |entry: &MenuEntry| {
            let same = current.entries.iter().find(|other| other.label == entry.label);
            same.cloned().unwrap_or_else(|| MenuEntry { is_enabled: false, ..entry.clone() })
        };
        Self { server: self.server, entries: self.entries.iter().map(update).collect() }
    }

    fn push(&mut self, section: Section, label: String, command: Command) {
        self.entries.push(MenuEntry { label, command, section, is_enabled: true });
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

/// Whether the actions of a move end the partition, and leave no link that is cut, slow or lossy.
fn restores_everything(world: &World, actions: &[Action]) -> bool {
    !world.channel().has_own_links()
        && actions.split_last().is_some_and(|(last, mends)| {
            matches!(last.kind(), ActionKind::Unite)
                && mends.len() == world.channel().cuts().count()
        })
}

fn command_for(mut actions: Vec<Action>) -> Command {
    match actions.len() {
        1 => Command::Act(actions.remove(0)),
        _ => Command::All(actions.into_iter().map(Command::Act).collect()),
    }
}
