//! The picture: who pays, the servers of the bank, and what passes between them.
//!
//! Three things are apart because they change at different rates. A [`Layout`] changes with the pane,
//! the members and the partition; a [`Picture`] when something happens (a role, a vote, a block, a
//! cut); a [`Moving`] with every frame. All three are plain values, made from a world and tested
//! natively. [`draw`] and [`shapes`] turn them into SVG text. On the page, a painter puts into the
//! document what has changed of it; a [`figure`] is all of it in one text, for a file or a preview.
//!
//! The shape of a server says what it is: a disc follows, a black hexagon leads, a dashed amber
//! hexagon wants to lead and closes with each vote. Its last blocks stand outside of it, at the same
//! heights for all, so that a gap is seen at once. Servers that can reach each other stand on common
//! ground, and groups drift apart.

mod bank;
mod captions;
mod cards;
#[cfg(target_arch = "wasm32")]
pub mod component;
pub mod controls;
pub mod draw;
pub mod figure;
mod ground;
mod heights;
mod layout;
pub mod moving;
mod reach;
mod regroup;
pub mod shapes;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
mod view_model;

pub use crate::ui::model::selection::Emphasis;
pub use crate::ui::widgets::geometry;
pub use layout::{Layout, Needs, Sizes};
pub use moving::Moving;
pub use reach::Standing;

use crate::base::{ClientId, ServerId};
use crate::ui::model::queries::Condition;

/// What stands in the picture.
#[derive(Clone, Debug, PartialEq)]
pub struct Picture {
    pub layout: Layout,
    pub servers: Vec<ServerMark>,
    pub clients: Vec<ClientMark>,
    /// Those who can reach each other, by their places. One group while the network is whole.
    pub groups: Vec<Vec<usize>>,
    /// Links on common ground that are not like the others, and the one that is selected.
    pub links: Vec<LinkMark>,
    /// Votes that candidates have: who gave it, and to whom, by their places.
    pub votes: Vec<(usize, usize)>,
}

/// A server in the picture.
#[derive(Clone, Debug, PartialEq)]
pub struct ServerMark {
    pub id: ServerId,
    /// The name that is shown.
    pub label: String,
    pub condition: Condition,
    pub term: u64,
    /// The height up to which it knows the chain to be committed.
    pub commit: u64,
    /// The line below its name.
    pub note: Option<String>,
    pub caption: Option<Caption>,
    /// How much of its hexagon is closed, if it asks for votes: 1 with a majority.
    pub won: Option<f64>,
    pub blocks: Vec<BlockMark>,
    pub is_selected: bool,
    /// True if the spotlight is on others.
    pub is_dimmed: bool,
    /// True if what it is in another branch differs.
    pub differs: bool,
    /// A challenge's goal for it, and whether that is reached.
    pub goal: Option<bool>,
}

impl ServerMark {
    /// Its accessible name: `Server S1, leader, term 3, commit 7`.
    pub fn name(&self) -> String {
        let Self { label, condition, term, commit, .. } = self;
        format!("Server {label}, {condition}, term {term}, commit {commit}")
    }
}

/// Words beside a server.
#[derive(Clone, Debug, PartialEq)]
pub struct Caption {
    pub words: String,
    pub tone: Tone,
    /// How far it stands to the right of its place, so that it stays in view.
    pub aside: f64,
}

/// What kind of thing a caption says.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tone {
    #[default]
    Plain,
    /// Something is undecided or missing.
    Open,
    /// It is what somebody is asked to do.
    Goal,
    /// A lie is proved.
    Broken,
}

/// A block of a server's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BlockMark {
    pub height: u64,
    pub term: u64,
    pub state: BlockState,
    pub is_selected: bool,
    /// True if a server calls it committed, and it is not the block that was committed there, or if
    /// a liar made it and another one in its place.
    pub is_broken: bool,
}

/// How a block stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BlockState {
    /// Committed: it stays.
    Final,
    /// Committed, and replaced by a snapshot.
    Compacted,
    /// Not committed, or another one is.
    Open,
    /// The server does not have it.
    Missing,
}

/// A client in the picture.
#[derive(Clone, Debug, PartialEq)]
pub struct ClientMark {
    pub id: ClientId,
    /// What its account holds in committed blocks, if anybody knows.
    pub balance: Option<u64>,
    /// What it will hold once the leader's blocks are committed, if that differs.
    pub soon: Option<u64>,
    /// What it held by the committed chain, if the servers have broken with that.
    pub was: Option<u64>,
    pub is_selected: bool,
    /// True if the spotlight is on others.
    pub is_dimmed: bool,
    pub differs: bool,
}

impl ClientMark {
    /// Its accessible name: `Alice, 90, soon 80`.
    pub fn name(&self) -> String {
        let balance = self.balance.map_or("balance unknown".to_owned(), |it| it.to_string());
        let soon = self.soon.map_or(String::new(), |soon| format!(", soon {soon}"));
        let was = self.was.map_or(String::new(), |was| format!(", was {was}"));
        format!("{}, {balance}{soon}{was}", self.id)
    }
}

/// A link, drawn once for both directions.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct LinkMark {
    /// Its ends, by their places.
    pub ends: (usize, usize),
    /// From the first to the second, and back.
    pub ways: [Way; 2],
    pub is_selected: bool,
}

/// One direction of a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Way {
    Open,
    /// It has a delay or a loss of its own.
    Own,
    Cut,
}
