//! Draws the ring around the part of a server that the sidebar's sentence points at.

use super::draw::{block_box, second_line, text};
use super::geometry::{Point, Rect};
use super::layout::{Spot, disk};
use super::sizes::{DISC, LEADER};
use super::text_width::tight_width;
use super::{BlockState, ClusterDiagram, ServerMark};
use crate::model::queries::Condition;
use crate::text::decimal::tenths;
use raftbank_bank::base::{Index, Term};
use raftbank_scenario::Target;

/// The distance between a thing and its ring, in pixels.
const GAP: f64 = 2.0;

/// The same around a server, whose own ring must not be mistaken for it.
const SHAPE_GAP: f64 = 7.0;

impl ClusterDiagram {
    /// Clears the line below the name of each server whose term is pointed at. That term gets a label
    /// there, which may be wider than the server, and so needs no room.
    pub(super) fn make_room_for_term(&mut self) {
        for position in 0..self.servers.len() {
            if self.has_pointed_term(&self.servers[position]) {
                self.servers[position].note = Some(String::new());
            }
        }
    }

    fn has_pointed_term(&self, server: &ServerMark) -> bool {
        self.page.pointed == Some(Target::Term)
            && matches!(server.condition, Condition::Leader | Condition::Candidate)
            && self.servers.iter().all(|other| other.term <= server.term)
    }

    /// Adds its ring to the `drawn` server at a position. With `up`, its disk is above it.
    pub(crate) fn with_pointer(&self, drawn: String, position: usize, up: bool) -> String {
        let Some(target) = self.page.pointed else { return drawn };
        let (server, sizes) = (&self.servers[position], &self.layout.sizes);
        let is_leader = server.condition == Condition::Leader;
        let disk = disk(Spot { at: Point::default(), up }, sizes);
        let is_whole = match target {
            Target::Server(id) | Target::NextIndex(id) => id == server.id,
            Target::Leader => is_leader,
            Target::Followers => server.condition.is_up() && !is_leader,
            // Even the smallest servers may leave no room for their disks.
            _ => target.is_disk_of(server.id) && disk.width == 0.0,
        };

        // A ring around the whole server passes behind its caption.
        if is_whole {
            return self.around_shape(server) + &drawn;
        }
        let around_block = |index: Index, term: Option<Term>| {
            let slot = server.blocks.iter().position(|block| {
                block.height == index.0
                    && term.is_none_or(|term| block.term == term.0)
                    && block.state != BlockState::Missing
            });
            slot.map(|slot| around(block_box(&disk, slot, sizes)))
        };
        let part = match target {
            Target::Index(index) => around_block(index, None),
            Target::Block(index, term) => around_block(index, Some(term)),
            Target::Copy(id, index) if id == server.id => around_block(index, None),
            Target::Term => self.has_pointed_term(server).then(|| self.term_label(server)),
            _ => target.is_disk_of(server.id).then(|| around(disk)),
        };
        drawn + &part.unwrap_or_default()
    }

    fn around_shape(&self, server: &ServerMark) -> String {
        let is_hexagon = matches!(server.condition, Condition::Leader | Condition::Candidate);
        let radius = self.layout.sizes.radius * if is_hexagon { LEADER } else { DISC } + SHAPE_GAP;
        ring(Rect::around(Point::default(), 2.0 * radius, 2.0 * radius), radius, "")
    }

    fn term_label(&self, server: &ServerMark) -> String {
        let (sizes, words) = (&self.layout.sizes, format!("term {}", server.term));
        let baseline = second_line(sizes) + GAP;
        let middle = Point::new(0.0, baseline - 0.36 * sizes.term);
        let label = Rect::around(middle, tight_width(&words, sizes.term) + 10.0, sizes.term + 4.0);
        ring(label, label.height / 2.0, " is-filled")
            + &text("pointer-text", 0.0, baseline, sizes.term, &words)
    }
}

pub(super) fn around(thing: Rect) -> String {
    ring(thing.grown(GAP, GAP), 6.0, "")
}

/// Draws an outline over its halo.
fn ring(at: Rect, corner: f64, class: &str) -> String {
    let [x, y, width, height, corner] = [at.x, at.y, at.width, at.height, corner].map(tenths);
    let place = format!(r#"x="{x}" y="{y}" width="{width}" height="{height}" rx="{corner}""#);
    format!(r#"<rect class="pointer-halo" {place}/><rect class="pointer{class}" {place}/>"#)
}
