//! The clients' place in the network: their side of a partition, and their faulty links.
//!
//! Cards never move, so a card that is on one side names its servers, and takes that side's tint.

use super::geometry::Point;
use super::split::Segment;
use super::{ClusterDiagram, LinkState, Placement};
use crate::model::selection::Selection;
use raftbank_bank::base::{ClientId, Endpoint, ServerId};
use raftbank_sim::sim::World;
use raftbank_text::{count, list};

/// The side of a partition that a client is on.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ClientSide {
    pub servers: Vec<ServerId>,
    /// Whether these servers stand on a tinted island.
    pub is_tinted: bool,
}

/// A link between a client and a server that is cut, slow or lossy.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct ClientLink {
    /// The positions of its ends in the diagram.
    pub client: usize,
    pub server: usize,
    /// The direction from the client to the server, then the reverse.
    pub directions: [LinkState; 2],
}

impl ClientSide {
    /// Returns the side of a client, if a partition separates it from some server.
    fn of(world: &World, client: ClientId, diagram: &ClusterDiagram) -> Option<Self> {
        let partition = world.channel().groups()?;
        let id = |position: usize| diagram.servers[position].id;
        let is_reached = |position: &usize| {
            partition.connect(Endpoint::Client(client), Endpoint::Server(id(*position)))
        };
        let reached = || (0..diagram.servers.len()).filter(is_reached);
        (reached().count() < diagram.servers.len()).then(|| Self {
            servers: reached().map(id).collect(),
            is_tinted: reached().next().is_some_and(|position| diagram.is_tinted(position)),
        })
    }

    /// Returns its wordings, longest first.
    pub(super) fn wordings(&self) -> Vec<String> {
        if self.servers.is_empty() {
            return vec!["cut off".to_owned()];
        }
        let names = list(&self.servers);
        let number = count(self.servers.len(), "server");
        vec![format!("reaches only {names}"), format!("with {names}"), format!("with {number}")]
    }
}

impl ClusterDiagram {
    /// Gives each client its side of a partition, and finds the clients' faulty links.
    pub(super) fn connect_clients(&mut self, world: &World) {
        let channel = world.channel();
        let direction = |from, to| {
            if channel.is_cut(from, to) {
                LinkState::Cut
            } else if channel.own_settings(from, to).is_some() {
                LinkState::Own
            } else {
                LinkState::Open
            }
        };
        for client in 0..self.clients.len() {
            let id = self.clients[client].id;
            self.clients[client].side = ClientSide::of(world, id, self);
            for (server, mark) in self.servers.iter().enumerate() {
                let (here, there) = (Endpoint::Client(id), Endpoint::Server(mark.id));
                let directions = [direction(here, there), direction(there, here)];
                if directions != [LinkState::Open; 2] {
                    self.client_links.push(ClientLink { client, server, directions });
                }
            }
        }
    }

    /// Returns the ends of a client's link: a point on its card, and the server's centre.
    pub(super) fn client_link_ends(
        &self,
        link: &ClientLink,
        placements: &[Placement],
    ) -> Option<[Point; 2]> {
        Some([self.layout.card_anchor(link.client)?, placements[link.server].spot.at])
    }

    /// Returns the segment at whose start a client's link has its scissors, if it is cut.
    pub(super) fn client_scissors(
        &self,
        link: &ClientLink,
        placements: &[Placement],
    ) -> Option<Segment> {
        let [card, server] = self.client_link_ends(link, placements)?;
        link.directions.contains(&LinkState::Cut).then(|| (card.towards(server, 0.5), card))
    }

    /// Returns a client's link that is drawn within `reach` of a point.
    pub(crate) fn client_link_at(
        &self,
        at: Point,
        reach: f64,
        placements: &[Placement],
    ) -> Option<Selection> {
        let link = self.client_links.iter().find(|link| {
            let ends = self.client_link_ends(link, placements);
            ends.is_some_and(|[card, server]| at.to_segment(card, server).0 <= reach)
        })?;
        let (client, server) = (self.clients[link.client].id, self.servers[link.server].id);
        Some(Selection::Link(Endpoint::Client(client), Endpoint::Server(server)))
    }
}
