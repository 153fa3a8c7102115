//! The types for the selection, the panels and the highlights.
//!
//! There is one selection for the whole page. Every view highlights the selected item, and the
//! inspector describes it.

use super::tamper::TamperedCopy;
use raftbank_bank::bank::RequestId;
use raftbank_bank::base::{ClientId, Endpoint, Index, MessageId, ServerId, Time};
use raftbank_bank::client::RequestState;
use raftbank_sim::check::Property;
use std::rc::Rc;

/// The item that the inspector describes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Selection {
    Server(ServerId),
    /// Both directions of a link. The direction from the first endpoint to the second is listed
    /// first.
    Link(Endpoint, Endpoint),
    Message(MessageId),
    Client(ClientId),
    /// A payment or a balance check.
    Request(RequestId),
    /// A server's block at an index.
    Block(ServerId, Index),
    /// A moment of the run, in the charts.
    Moment(Time),
    /// An invariant.
    Invariant(Property),
}

impl Selection {
    pub(crate) fn link(one: ServerId, other: ServerId) -> Self {
        Self::Link(Endpoint::Server(one), Endpoint::Server(other))
    }

    /// Swaps the ends of a link. Other selections are unchanged.
    pub(crate) fn reversed(self) -> Self {
        match self {
            Self::Link(one, other) => Self::Link(other, one),
            other => other,
        }
    }

    /// Returns the selected message, if a message is selected.
    pub(crate) fn message(self) -> Option<MessageId> {
        if let Self::Message(id) = self { Some(id) } else { None }
    }

    /// Returns the selected block's server and index, if a block is selected.
    pub(crate) fn block(self) -> Option<(ServerId, Index)> {
        if let Self::Block(server, index) = self { Some((server, index)) } else { None }
    }
}

/// A panel that replaces the narration in the sidebar.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Panel {
    /// The Settings overview: servers, delay, difficulty, and links to the next four panels.
    Settings,
    /// The clients, their balances, and spare servers.
    Members,
    /// Automatic payments, random faults and the network.
    Network,
    /// Timeouts, blocks and the seed.
    Timing,
    Rules,
    Share,
    Keys,
    /// The legend of the diagram.
    Help,
    Glossary,
    /// The menu. It is in the sidebar only on a phone.
    Menu,
    /// The list of lessons, which also covers the diagram.
    Learn,
    About,
    /// The list of the user's banks.
    Banks,
    /// The link with which a student hands in their work.
    HandIn,
}

/// The layout size of the diagram, in CSS pixels unless `is_far` is set.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pane {
    pub width: u32,
    pub height: u32,
    /// Whether the diagram is laid out small and scaled up, to be read from a distance.
    pub is_far: bool,
}

/// The layout width on a projector. Scaled to 1920 pixels, the smallest text is 27 pixels high.
pub(crate) const FAR_WIDTH: u32 = 914;

impl Pane {
    pub const fn new(width: u32, height: u32) -> Self {
        Self { width, height, is_far: false }
    }

    /// Returns this pane as it is laid out on a projector.
    pub(crate) fn for_projector(self) -> Self {
        self.enlarged(FAR_WIDTH)
    }

    /// Returns a pane with the same aspect ratio that is laid out at this width, then scaled up.
    pub(crate) fn enlarged(self, width: u32) -> Self {
        let height = u64::from(self.height) * u64::from(width) / u64::from(self.width.max(1));
        Self { width, height: height as u32, is_far: true }
    }
}

impl Default for Pane {
    /// The pane in a window of 1440 by 900 pixels, used until the real one is measured.
    fn default() -> Self {
        Self::new(1072, 764)
    }
}

/// The part of the user interface's state that the diagram is drawn from.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct DiagramState {
    pub selection: Option<Selection>,
    /// The client whose payment form is open.
    pub paying: Option<ClientId>,
    pub pane: Pane,
}

/// Highlights in the diagram: the subject of a lesson step, the goal of a challenge, or the
/// differences between two branches.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Emphasis {
    /// The highlighted servers and clients. If there are any, the others are dimmed.
    pub highlighted: Vec<Endpoint>,
    /// The server that a challenge is about, and whether its goal is reached.
    pub goal: Option<(ServerId, bool)>,
    /// The servers whose state differs in the compared branch.
    pub servers_that_differ: Vec<ServerId>,
    pub clients_that_differ: Vec<ClientId>,
    /// Whether clients and their balances are hidden.
    pub is_without_clients: bool,
    /// Whether a lesson is about Raft alone. The boxes beside a server then show each block's term,
    /// and the blockchain strip is hidden.
    pub is_about_raft: bool,
    /// Whether the servers' terms are hidden, because the tour has not introduced them yet.
    pub is_without_terms: bool,
    /// The copy of the chain that the user is tampering with, once it differs from the real one.
    pub tampered: Option<Rc<TamperedCopy>>,
    /// The last replies that the clients had before a reload, newest first.
    pub last_replies: Rc<[RequestState]>,
}

impl Emphasis {
    /// Whether an endpoint is dimmed, because only others are highlighted.
    pub(crate) fn dims(&self, endpoint: Endpoint) -> bool {
        !self.highlighted.is_empty() && !self.highlighted.contains(&endpoint)
    }
}
