//! The part of the diagram that changes with every frame: messages in flight, election timeouts and
//! mining.

use super::geometry::Point;
use super::sizes::LEADER;
use super::{ClusterDiagram, Placement, SerialNumbers};
use crate::model::queries::labels;
use raftbank_bank::base::{Endpoint, MessageId, Time};
use raftbank_bank::channel::DropReason;
use raftbank_bank::server::{Packet, Server};
use raftbank_sim::sim::view::{message_kind, messages, party};
use raftbank_sim::sim::{Simulation, World};
use raftbank_sim::trace::{Envelope, Event, EventKind};
use raftbank_view::{MessageKind, MessageView, Party};

/// Maximum number of messages drawn, and of crosses for lost ones.
pub(crate) const MARKS_MAX: usize = 250;
pub(crate) const LOST_MAX: usize = 40;

/// Number of recent events searched for lost messages.
const RECENT_MAX: usize = 400;

/// The moving elements at one moment.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Motion {
    pub marks: Vec<Mark>,
    /// One for each server, in the diagram's order.
    pub dials: Vec<Dial>,
    /// The messages that have a label, with its text.
    pub labels: Vec<(MessageId, String)>,
    /// Whether time stands still.
    pub is_still: bool,
}

/// A message in flight, or the cross that marks where one was lost.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Mark {
    pub message: MessageId,
    pub from: End,
    pub to: End,
    /// The fraction of its path that it has travelled.
    pub part: f64,
    pub kind: MarkKind,
    /// The index of the block that it carries, or 0.
    pub number: u64,
}

/// A message's sender or receiver, by its position in the diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    Server(usize),
    Client(usize),
}

/// The kind of a message. Each kind has its own shape, replies are hollow, and refusals are crossed out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum MarkKind {
    /// A block being replicated, with its term.
    Block(u64),
    /// An acknowledgement of new blocks, with the sender's term.
    Stored(u64),
    VoteRequest,
    Vote,
    VoteRefused,
    /// The reply to an append that was not accepted.
    Rejection,
    Heartbeat,
    HeartbeatReply,
    Payment,
    PaymentReply,
    /// The cross left by a lost message.
    Lost,
}

/// The indicator ring around a server.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Dial {
    Still,
    /// The remaining fraction of its election timeout, from 1 to 0.
    Timer(f64),
    /// Mining, with the number of hashes tried so far.
    Mining(u64),
}

impl Motion {
    /// Builds the moving elements of a diagram that stands still, with a label for each kind of
    /// message.
    pub(crate) fn of(simulation: &Simulation, diagram: &ClusterDiagram) -> Self {
        let labelled = labels::choose(simulation.world(), &[]);
        Self { is_still: true, ..Self::with_labels(simulation, diagram, &labelled) }
    }

    /// Builds the moving elements at the simulation's current time, with labels on some messages.
    pub(crate) fn with_labels(
        simulation: &Simulation,
        diagram: &ClusterDiagram,
        labelled: &[MessageId],
    ) -> Self {
        let world = simulation.world();
        let mut messages = messages(world);
        // Only the acknowledgement of a block that was just stored is drawn as a block.
        for message in &mut messages {
            if matches!(message.kind, MessageKind::Stored(_))
                && let Some(flight) = world.flight(MessageId(message.id))
                && labels::confirms_old_blocks(world, flight)
            {
                message.kind = MessageKind::HeartbeatReply;
            }
        }
        let mut marks = Self::draw(&messages, diagram).marks;
        let label = |id: &MessageId| {
            let flight = world.flight(*id)?;
            let text = match diagram.page.serial_numbers {
                // A lesson's question may be about that very reason.
                _ if !diagram.page.hides_verdicts
                    && let Some(reason) = labels::refusal(simulation, *id) =>
                {
                    reason
                }
                _ if diagram.page.shows_prev_log => labels::with_prev_log(flight),
                SerialNumbers::Hidden => labels::text(flight),
                _ => labels::with_serial_number(flight),
            };
            Some((*id, text))
        };
        let labels = labelled.iter().filter_map(label).collect();
        marks.extend(lost(simulation, diagram));
        let dial = |position: usize| {
            let server = world.server(diagram.servers[position].id);
            server.map_or(Dial::Still, |server| dial(server, world.local_time(server.id())))
        };
        let dials = (0..diagram.servers.len()).map(dial).collect();
        Self { marks, dials, labels, is_still: false }
    }

    /// Builds the moving elements from the messages of any cluster view.
    pub fn draw(messages: &[MessageView], diagram: &ClusterDiagram) -> Self {
        let mut marks: Vec<Mark> =
            messages.iter().filter_map(|message| message_mark(diagram, message)).collect();
        // `all` is false in a diagram that is crowded with servers.
        if !diagram.layout.sizes.all {
            marks = newest_of_each(marks);
        }
        marks.truncate(MARKS_MAX);
        Self { marks, dials: vec![Dial::Still; diagram.servers.len()], ..Self::default() }
    }

    /// Returns the message nearest to a point, if one is within `reach`.
    pub(crate) fn nearest(
        &self,
        at: Point,
        reach: f64,
        diagram: &ClusterDiagram,
        placements: &[Placement],
    ) -> Option<MessageId> {
        let marks = self.marks.iter().filter(|mark| mark.kind != MarkKind::Lost);
        let near = marks.filter_map(|mark| {
            let (from, to) = endpoints(mark, diagram, placements)?;
            Some((mark.message, from.towards(to, mark.part).distance(at)))
        });
        let near = near.filter(|(_, distance)| *distance <= reach);
        near.min_by(|one, other| one.1.total_cmp(&other.1)).map(|(message, _)| message)
    }
}

/// Offset of each direction of a selected link from its centre line.
pub(crate) const ASIDE: f64 = 9.0;

/// Returns the start and end of a message's path, at the rims of its sender and receiver. On a
/// selected link, each direction has its own line.
pub(crate) fn endpoints(
    mark: &Mark,
    diagram: &ClusterDiagram,
    placements: &[Placement],
) -> Option<(Point, Point)> {
    let layout = &diagram.layout;
    // Keep the whole message clear of the largest server shape.
    let rim = layout.sizes.radius * LEADER + layout.sizes.message;
    let position = |end: End| match end {
        End::Server(position) => placements.get(position).map(|placement| (placement.spot.at, rim)),
        End::Client(position) => {
            layout.card_anchor(position).map(|at| (at, 1.6 * layout.sizes.message))
        }
    };
    let ((from, near), (to, far)) = (position(mark.from)?, position(mark.to)?);
    let length = from.distance(to).max(near + far + 1.0);
    let aside = if diagram.is_on_selected_link(mark) { ASIDE / length } else { 0.0 };
    let (x, y) = ((from.y - to.y) * aside, (to.x - from.x) * aside);
    let at = |part: f64| {
        let at = from.towards(to, part);
        Point::new(at.x + x, at.y + y)
    };
    Some((at(near / length), at(1.0 - far / length)))
}

impl ClusterDiagram {
    /// Whether a message is faded, because neither its sender nor its receiver is highlighted.
    pub(super) fn dims(&self, mark: &Mark) -> bool {
        [mark.from, mark.to].into_iter().all(|end| match end {
            End::Server(position) => self.servers[position].is_dimmed,
            End::Client(position) => self.clients[position].is_dimmed,
        })
    }

    fn is_on_selected_link(&self, mark: &Mark) -> bool {
        let (End::Server(from), End::Server(to)) = (mark.from, mark.to) else { return false };
        let ends = (from.min(to), from.max(to));
        self.links.iter().any(|link| link.is_selected && link.ends == ends)
    }
}

fn end(diagram: &ClusterDiagram, party: Party) -> Option<End> {
    let server = diagram.servers.iter().position(|server| party == Party::Server(server.id));
    let client =
        || diagram.clients.iter().position(|client| party == Party::Client(client.id.number()));
    server.map(End::Server).or_else(|| client().map(End::Client))
}

fn message_mark(diagram: &ClusterDiagram, message: &MessageView) -> Option<Mark> {
    let (kind, number) = shape(message.kind);
    let (from, to) = (end(diagram, message.from)?, end(diagram, message.to)?);
    Some(Mark { message: MessageId(message.id), from, to, part: message.progress, kind, number })
}

/// Thins out a crowded diagram: drops heartbeats, and keeps only the newest block on each link.
fn newest_of_each(marks: Vec<Mark>) -> Vec<Mark> {
    let mut kept: Vec<Mark> = Vec::with_capacity(marks.len());
    for mark in marks {
        match mark.kind {
            MarkKind::Heartbeat | MarkKind::HeartbeatReply => {}
            MarkKind::Block(_) | MarkKind::Stored(_) => {
                let is_same = |other: &&mut Mark| {
                    (other.from, other.to) == (mark.from, mark.to)
                        && matches!(other.kind, MarkKind::Block(_) | MarkKind::Stored(_))
                };
                match kept.iter_mut().find(is_same) {
                    Some(other) if other.message < mark.message => *other = mark,
                    Some(_) => {}
                    None => kept.push(mark),
                }
            }
            _ => kept.push(mark),
        }
    }
    kept
}

/// Returns a packet's kind of mark, and the index shown on it.
pub(crate) fn kind(
    world: &World,
    to: Endpoint,
    from: Endpoint,
    packet: &Packet,
) -> (MarkKind, u64) {
    shape(message_kind(world, to, from, packet))
}

fn shape(kind: MessageKind) -> (MarkKind, u64) {
    match kind {
        MessageKind::Entries(term, index) => (MarkKind::Block(term.0), index.0),
        MessageKind::Stored(term) => (MarkKind::Stored(term.0), 0),
        MessageKind::VoteRequest => (MarkKind::VoteRequest, 0),
        MessageKind::VoteGranted => (MarkKind::Vote, 0),
        MessageKind::VoteRefused => (MarkKind::VoteRefused, 0),
        MessageKind::Rejection => (MarkKind::Rejection, 0),
        MessageKind::HeartbeatReply => (MarkKind::HeartbeatReply, 0),
        MessageKind::ClientRequest => (MarkKind::Payment, 0),
        MessageKind::ClientReply => (MarkKind::PaymentReply, 0),
        _ => (MarkKind::Heartbeat, 0),
    }
}

/// Returns a cross for each recently lost message, except at a cut link or partition, which is
/// drawn anyway.
fn lost(simulation: &Simulation, diagram: &ClusterDiagram) -> Vec<Mark> {
    let now = simulation.world().now();
    // A cross stays for as long as the slowest message would have travelled.
    let time_shown = simulation.world().channel().settings().delay_max;
    let recent = simulation.trace().iter().rev().take(RECENT_MAX);
    let dropped = recent.take_while(|event| now.since(event.at) < time_shown).filter_map(|event| {
        let EventKind::Dropped(envelope, reason) = &event.kind else { return None };
        let part = progress_when_lost(simulation, event, envelope, *reason)?;
        let (from, to) = (end(diagram, party(envelope.from))?, end(diagram, party(envelope.to))?);
        Some(Mark { message: envelope.message, from, to, part, kind: MarkKind::Lost, number: 0 })
    });
    dropped.take(LOST_MAX).collect()
}

/// Returns how far a lost message had travelled: near the sender if it was dropped at once, near
/// the receiver if it was dropped on arrival, and its last position if an action removed it.
fn progress_when_lost(
    simulation: &Simulation,
    event: &Event,
    envelope: &Envelope,
    reason: DropReason,
) -> Option<f64> {
    let sent = event.cause.and_then(|cause| simulation.trace().get(cause));
    let at_once = sent.is_some_and(|sent| sent.at == event.at);
    match reason {
        DropReason::Removed => Some(progress_when_removed(simulation, event, envelope)),
        DropReason::Cut | DropReason::Partition => None,
        _ if at_once => Some(0.12),
        _ => Some(0.92),
    }
}

/// Estimates how far a removed message had travelled. Its arrival time is no longer known, so the
/// link's mean delay is used.
fn progress_when_removed(simulation: &Simulation, event: &Event, envelope: &Envelope) -> f64 {
    let is_sending = |earlier: &&Event| match &earlier.kind {
        EventKind::Sent(sent) | EventKind::Duplicated(sent) => sent.message == envelope.message,
        _ => false,
    };
    let sent = simulation.trace().iter().rev().take(RECENT_MAX).find(is_sending);
    let link = simulation.world().channel().link(envelope.from, envelope.to);
    let mean_delay = ((link.delay_min.0 + link.delay_max.0) / 2).max(1) as f64;
    sent.map_or(0.5, |sent| (event.at.since(sent.at).0 as f64 / mean_delay).clamp(0.05, 0.95))
}

fn dial(server: &Server, now: Time) -> Dial {
    if let Some(mining) = server.mining() {
        return Dial::Mining(mining.attempts_by(now));
    }
    let Some(timer) = server.raft().election_timer() else { return Dial::Still };
    let whole = timer.deadline.since(timer.armed).0.max(1) as f64;
    Dial::Timer((timer.deadline.since(now).0 as f64 / whole).clamp(0.0, 1.0))
}
