//! The Links view: a sender-by-receiver matrix of network links, and the messages in flight.

#[cfg(target_arch = "wasm32")]
pub(crate) mod component;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use crate::features::diagram::symbols::{Sign, sign};
use crate::model::queries::{client_ids, messages};
use crate::model::selection::Selection;
use crate::model::standing::most_advanced;
use crate::text::link::{loss, ms};
use raftbank_bank::base::{Endpoint, MessageId, Span};
use raftbank_bank::channel::DropReason;
use raftbank_bank::server::PacketKind;
use raftbank_sim::sim::{Flight, World};
use raftbank_why::took;
use std::rc::Rc;

/// Maximum size of the matrix with clients included. Larger clusters show servers only.
const ENDPOINTS_MAX: usize = 9;

/// Maximum number of messages listed.
const MESSAGES_MAX: usize = 8;

/// View model of the Links view.
pub(crate) struct Links {
    pub matrix: Rc<Matrix>,
    pub messages: Vec<InFlightMessage>,
    /// Number of messages in flight that are not listed.
    pub more: usize,
    /// Delay that the Delay button adds to a message.
    pub hold_back: Span,
    /// The term whose colour the messages are drawn in.
    pub term: u64,
}

#[derive(Debug, PartialEq)]
pub(crate) struct Matrix {
    /// The endpoints, in the order of the rows (senders) and columns (receivers).
    pub ends: Vec<Endpoint>,
    /// The cells, with `None` where two endpoints have no link.
    pub rows: Vec<Vec<Option<Cell>>>,
}

/// One direction of a link.
#[derive(Debug, PartialEq)]
pub(crate) struct Cell {
    /// The reason why the link drops all messages, if it does.
    pub cut: Option<DropReason>,
    /// Delay range in milliseconds, such as `10–30`.
    pub delay: String,
    /// Loss rate in percent, unless it is zero.
    pub loss: Option<String>,
    /// Whether the link overrides the network's default settings.
    pub is_own: bool,
    pub is_selected: bool,
}

/// An entry in the list of messages in flight.
pub(crate) struct InFlightMessage {
    pub id: MessageId,
    pub sign: Sign,
    /// Whether the message refuses a request. It then has the symbol of a refusal.
    pub is_refusal: bool,
    /// Sender and receiver, such as `S1 to S2`.
    pub direction: String,
    /// The message's content, such as `block 8`.
    pub name: String,
    /// Expected arrival, such as `arrives in 9 ms`.
    pub arrives: String,
    pub is_selected: bool,
}

/// Builds the view model for the present moment of a world.
pub(crate) fn links(world: &World, selection: Option<Selection>) -> Links {
    let is_selected = |id: MessageId, flight: &Flight| match selection {
        Some(Selection::Message(selected)) => selected == id,
        Some(Selection::Link(one, other)) => (one, other) == (flight.from, flight.to),
        _ => false,
    };
    // List selected messages first and heartbeats last.
    let order = |(id, flight): (MessageId, &Flight)| {
        (!is_selected(id, flight), sign(world, flight) == Sign::Heartbeat, id)
    };
    let mut flights: Vec<_> = world.in_flight().map(order).collect();
    flights.sort_by_key(|order| *order);
    let listed = flights.iter().take(MESSAGES_MAX);
    let messages = listed.filter_map(|(is_other, _, id)| {
        Some(list_entry(world, *id, world.flight(*id)?, !is_other))
    });
    Links {
        matrix: Rc::new(matrix(world, selection)),
        messages: messages.collect(),
        more: flights.len().saturating_sub(MESSAGES_MAX),
        hold_back: messages::visible_delay(world),
        term: most_advanced(world).map_or(0, |server| server.raft().term().0),
    }
}

/// Builds the matrix. Clients have no links to each other, and are omitted in large clusters.
fn matrix(world: &World, selection: Option<Selection>) -> Matrix {
    let mut ends: Vec<Endpoint> = world.nodes().map(|(id, _)| Endpoint::Server(id)).collect();
    let clients = client_ids(world);
    if ends.len() + clients.len() <= ENDPOINTS_MAX {
        ends.extend(clients.into_iter().map(Endpoint::Client));
    }
    let row = |from: &Endpoint| ends.iter().map(|to| cell(world, selection, *from, *to)).collect();
    Matrix { rows: ends.iter().map(row).collect(), ends }
}

fn cell(world: &World, selection: Option<Selection>, from: Endpoint, to: Endpoint) -> Option<Cell> {
    if from == to || matches!((from, to), (Endpoint::Client(_), Endpoint::Client(_))) {
        return None;
    }
    let channel = world.channel();
    let settings = channel.link(from, to);
    let (min, max) = (ms(settings.delay_min), ms(settings.delay_max));
    Some(Cell {
        cut: channel.passes(from, to).err(),
        delay: if min == max { min } else { format!("{min}–{max}") },
        loss: (settings.loss > 0).then(|| loss(settings.loss)),
        is_own: channel.own_settings(from, to).is_some(),
        is_selected: selection == Some(Selection::Link(from, to)),
    })
}

fn list_entry(world: &World, id: MessageId, flight: &Flight, is_selected: bool) -> InFlightMessage {
    let Flight { from, to, .. } = *flight;
    let (sign, arrives) = (sign(world, flight), flight.arrives_at.since(world.now()));
    InFlightMessage {
        id,
        sign,
        is_refusal: messages::refusal(&flight.packet).is_some(),
        direction: format!("{from} to {to}"),
        name: match flight.packet.kind() {
            // This reply acknowledges a heartbeat, not a new block.
            PacketKind::AppendReply if sign == Sign::Heartbeat => "acknowledgement".to_owned(),
            _ => messages::name(&flight.packet),
        },
        arrives: match world.channel().passes(from, to) {
            Ok(()) => format!("arrives in {}", took(arrives)),
            Err(_) => "will be lost".to_owned(),
        },
        is_selected,
    }
}

impl Cell {
    /// Describes the link's state, such as `10–30 ms, 5% lost`.
    pub(crate) fn description(&self) -> String {
        match self.cut {
            Some(DropReason::Partition) => "partitioned".to_owned(),
            Some(_) => "cut".to_owned(),
            None => {
                let loss = self.loss.iter().map(|loss| format!(", {loss}% lost"));
                format!("{} ms{}", self.delay, loss.collect::<String>())
            }
        }
    }
}

impl Matrix {
    pub(crate) fn cell(&self, row: usize, column: usize) -> Option<&Cell> {
        self.rows.get(row)?.get(column)?.as_ref()
    }

    /// Returns the next cell that has a link, in the direction of an arrow key.
    pub(crate) fn next(
        &self,
        (mut row, mut column): (usize, usize),
        key: &str,
    ) -> Option<(usize, usize)> {
        loop {
            match key {
                "ArrowUp" => row = row.checked_sub(1)?,
                "ArrowDown" => row += 1,
                "ArrowLeft" => column = column.checked_sub(1)?,
                "ArrowRight" => column += 1,
                _ => return None,
            }
            if row.max(column) >= self.ends.len() {
                return None;
            }
            if self.cell(row, column).is_some() {
                return Some((row, column));
            }
        }
    }
}
