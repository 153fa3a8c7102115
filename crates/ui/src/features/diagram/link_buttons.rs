//! Places a button on each link, for a challenge that asks the user to press links.
//!
//! A bare line is a poor target: it is thin, it crosses others, a message on it takes the press,
//! and the keyboard cannot reach it.

use super::geometry::Rect;
use super::{ClusterDiagram, LinkState};
use raftbank_bank::base::ServerId;

/// The side of a button.
const SIDE: f64 = 24.0;

/// The fractions of a link at which its button is tried.
const PARTS: [f64; 9] = [0.5, 0.44, 0.56, 0.38, 0.62, 0.32, 0.68, 0.26, 0.74];

/// The button that selects a link.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct LinkButton {
    pub ends: (ServerId, ServerId),
    /// Whether at least one direction is cut.
    pub is_cut: bool,
    pub place: Rect,
}

impl LinkButton {
    /// Returns its accessible name: `Link S1–S2, cut`.
    pub(crate) fn name(&self) -> String {
        let state = if self.is_cut { ", cut" } else { "" };
        format!("Link {}–{}{state}", self.ends.0, self.ends.1)
    }
}

impl ClusterDiagram {
    /// Returns a button for each drawn link that has room for one. A sound link to a server that is
    /// down gets none, since cutting it changes nothing and that server's own button needs the room.
    pub(super) fn place_link_buttons(&self) -> Vec<LinkButton> {
        let centre = |server: usize| self.layout.servers[server].at;
        let is_up = |server: usize| self.servers[server].condition.is_up();
        let (count, wires) = (self.servers.len(), self.wires());
        let pairs = || (0..count).flat_map(|one| (one + 1..count).map(move |other| (one, other)));
        let mut taken: Vec<Rect> = self.servers.iter().filter_map(|server| server.button).collect();
        let mut buttons = Vec::new();
        for (one, other) in pairs() {
            let mark = self.links.iter().find(|link| link.ends == (one, other));
            let is_in_use = wires.contains(&(one, other)) && is_up(one) && is_up(other);
            if mark.is_none() && !is_in_use {
                continue;
            }
            let places = PARTS
                .map(|part| Rect::around(centre(one).towards(centre(other), part), SIDE, SIDE));
            let is_free = |place: &&Rect| {
                self.layout.is_clear(place) && !taken.iter().any(|other| place.is_near(other, 2.0))
            };

            // Where two links cross, a button would seem to belong to both.
            let is_on_one_link = |place: &&Rect| {
                let distance = |(from, to)| place.middle().to_segment(centre(from), centre(to)).0;
                pairs().all(|ends| ends == (one, other) || distance(ends) > SIDE / 2.0)
            };
            let free = || places.iter().filter(is_free);
            let Some(place) = free().find(is_on_one_link).or_else(|| free().next()).copied() else {
                continue;
            };
            taken.push(place);
            buttons.push(LinkButton {
                ends: (self.servers[one].id, self.servers[other].id),
                is_cut: mark.is_some_and(|mark| mark.directions.contains(&LinkState::Cut)),
                place,
            });
        }
        buttons
    }
}
