//! Builds the space-time diagram of a simulated run from its trace and history.

use super::{Diagram, Kind, Lane, Mark, MarkKind, Message};
use crate::features::workspace::faults::{Faults, role_spans};
use crate::features::workspace::history::operations::find;
use crate::model::queries::messages::refusal;
use crate::model::selection::Selection;
use crate::model::ui_state::UiState;
use crate::model::workspace::axis::{Axis, Target, TimeBounds, Window, source};
use raftbank_bank::base::{Endpoint, Map, MessageId, Span, Time};
use raftbank_bank::client;
use raftbank_bank::server::{Packet, PacketKind};
use raftbank_raft::Message as RaftMessage;
use raftbank_sim::sim::Simulation;
use raftbank_sim::sim::history::Branches;
use raftbank_sim::trace::{Envelope, Event, EventId, EventKind};

/// Time range shown before the user zooms.
const DEFAULT_SPAN: Span = Span::ms(600);

/// Maximum number of events in the visible range for which messages are still collected.
const EVENTS_MAX: u64 = 20_000;

/// Time before the window at which the scan starts, to catch messages that arrive inside it.
const SCAN_LEAD: Span = Span::ms(100);

/// Number of events after the window that are scanned for arrivals and losses.
const LOOK_AHEAD_EVENTS: usize = 3_000;

/// Builds the diagram for the visible time range.
pub(crate) fn diagram(branches: &Branches, state: &UiState) -> Diagram {
    // This is usually the end of the run, so that events after a past moment are visible too.
    let simulation = source(branches);
    let axis = Axis::new(state.workspace.axis, TimeBounds::of(branches), Some(DEFAULT_SPAN));
    let window = axis.window;
    let selection = state.layers.selection();

    // Event ids are consecutive, so two of them tell how many events the window holds.
    let trace = simulation.trace();
    let first_id_since =
        |time: Time| trace.since(time).next().map_or(trace.last_id().0 + 1, |event| event.id.0);
    let is_crowded = first_id_since(window.to) - first_id_since(window.from) > EVENTS_MAX;
    let mut messages = Vec::new();
    if !is_crowded {
        let mut search =
            Search { simulation, selection, message_ids: Vec::new(), found: Vec::new() };
        search.run(&window);
        messages = search.found;
        messages.sort_by_key(|message| message.sent);
    }
    let latencies = messages.iter().map(|message| message.ends.since(message.sent));
    Diagram {
        axis,
        lanes: lanes(branches, simulation, &window, selection),
        longest: latencies.max().unwrap_or_default(),
        refusals: refusals(simulation, &messages),
        messages,
        marks: marks(simulation, &window, selection),
        faults: Faults::of(branches, &window),
        above_cut: above_cut(branches.shown()),
        hidden: state.workspace.hidden_messages,
        is_crowded,
        ..Diagram::default()
    }
}

/// Finds the replies that refuse a request.
fn refusals(simulation: &Simulation, messages: &[Message]) -> Map<u64, &'static str> {
    let payments = messages.iter().filter(|message| message.kind == Kind::Payment);
    let refusals = payments.filter_map(|message| {
        let envelope = simulation.trace().get(EventId(message.id))?.kind.envelope()?;
        Some((message.id, refusal(&envelope.packet)?))
    });
    refusals.collect()
}

/// Returns the selection for a click on an event.
pub(crate) fn selection_of(simulation: &Simulation, event: u64) -> Option<Selection> {
    let event = simulation.trace().get(EventId(event))?;
    match &event.kind {
        EventKind::Client(_, client::Event::Submitted { request, .. }) => {
            Some(Selection::Request(request.id))
        }
        EventKind::Client(client, _) => Some(Selection::Client(*client)),
        what => match (what.envelope(), what.server()) {
            (Some(envelope), _) => Some(payload_selection(envelope)),
            (None, server) => server.map(Selection::Server),
        },
    }
}

/// Returns the selection for a click on a message: its request, its last block, or else the
/// message.
fn payload_selection(envelope: &Envelope) -> Selection {
    let block = match (&*envelope.packet, envelope.from) {
        (Packet::Request(request) | Packet::Relay { request, .. }, _) => {
            return Selection::Request(request.id);
        }
        (Packet::Reply(reply, _), _) => return Selection::Request(reply.id),
        (Packet::Raft(RaftMessage::AppendEntries(append), _), Endpoint::Server(leader)) => {
            append.entries.last().map(|block| Selection::Block(leader, block.height()))
        }
        _ => None,
    };
    block.unwrap_or(Selection::Message(envelope.message))
}

fn lanes(
    branches: &Branches,
    simulation: &Simulation,
    window: &Window,
    selection: Option<Selection>,
) -> Vec<Lane> {
    let lane = |name: String, is_client, itself: Selection| Lane {
        name,
        is_client,
        is_selected: selection == Some(itself),
        role_spans: Vec::new(),
    };
    let servers = simulation.world().nodes().map(|(id, _)| Lane {
        role_spans: role_spans(branches, id, window).collect(),
        ..lane(id.to_string(), false, Selection::Server(id))
    });
    let clients = simulation.world().clients().map(|client| client.id());
    let clients = clients.map(|id| lane(id.to_string(), true, Selection::Client(id)));
    servers.chain(clients).collect()
}

/// Returns the number of lanes above the partition row: the size of S1's group if its lanes are
/// adjacent, or else the number of servers.
fn above_cut(simulation: &Simulation) -> usize {
    let groups = crate::model::queries::groups(simulation.world());
    let first = groups.iter().find(|group| group.iter().any(|id| id.number() == 1));
    let together =
        first.filter(|group| group.iter().all(|id| usize::from(id.number()) <= group.len()));
    together.map_or(simulation.world().nodes().count(), Vec::len)
}

/// Returns an endpoint's lane index. Servers and clients are each numbered from 1 without gaps.
fn lane(simulation: &Simulation, end: Endpoint) -> u8 {
    match end {
        Endpoint::Server(id) => id.number() - 1,
        Endpoint::Client(id) => simulation.world().nodes().count() as u8 + id.number() - 1,
    }
}

/// Builds the annotations for client requests and invariant violations.
fn marks(simulation: &Simulation, window: &Window, selection: Option<Selection>) -> Vec<Mark> {
    let end = simulation.world().now();
    let mut marks = Vec::new();

    // A request runs along its client's lane until its answer, or else until the end of the run.
    for found in find(simulation, window).into_iter().flatten() {
        let Some(from) = found.asked else { continue };
        let to = found.answered.map_or(end, |(at, _)| at);
        if window.sees(from, to) {
            marks.push(Mark {
                lane: lane(simulation, Endpoint::Client(found.id.client)),
                from,
                to,
                kind: match found.answered {
                    None => MarkKind::PendingRequest,
                    Some(_) if found.is_refused() => MarkKind::RefusedRequest,
                    Some(_) => MarkKind::Request,
                },
                text: found.describe("pays"),
                target: Target::Request(found.id),
                is_selected: selection == Some(Selection::Request(found.id)),
            });
        }
    }

    // A violation is drawn across all lanes, so its own lane does not matter.
    for violation in simulation.checkers().violations() {
        marks.push(Mark {
            lane: 0,
            from: violation.at,
            to: violation.at,
            kind: MarkKind::Violation,
            text: violation.property.title().to_owned(),
            target: Target::Event(violation.event.0),
            is_selected: false,
        });
    }
    marks
}

/// A scan of the trace that pairs each sent message with its arrival or loss.
struct Search<'a> {
    simulation: &'a Simulation,
    selection: Option<Selection>,
    /// IDs of the messages in `found`. They are sorted, because they are added when sent.
    message_ids: Vec<MessageId>,
    found: Vec<Message>,
}

impl Search<'_> {
    /// Collects the messages that overlap a window.
    fn run(&mut self, window: &Window) {
        let trace = self.simulation.trace();
        let begin = Time(window.from.0.saturating_sub(SCAN_LEAD.0));
        let mut earlier = Vec::new();
        for event in trace.since(begin).take_while(|event| event.at <= window.to) {
            if let EventKind::Sent(envelope) | EventKind::Duplicated(envelope) = &event.kind {
                let message = self.message(event, envelope);
                self.message_ids.push(envelope.message);
                self.found.push(message);
            } else if !self.end(event)
                && let Some(message) = self.sent_before(event)
            {
                earlier.push(message);
            }
        }

        // Messages that were sent in the window may end after it, or still be in flight.
        for event in trace.since(Time(window.to.0 + 1)).take(LOOK_AHEAD_EVENTS) {
            self.end(event);
        }
        for (number, message) in self.message_ids.iter().zip(&mut self.found) {
            if let Some(flight) = self.simulation.world().flight(*number) {
                message.ends = flight.arrives_at;
            }
        }
        self.found.append(&mut earlier);
    }

    /// Records a message's arrival or loss, and ignores other events. Returns false only for the
    /// end of a message that the scan did not see being sent.
    fn end(&mut self, event: &Event) -> bool {
        let (EventKind::Arrived(envelope) | EventKind::Dropped(envelope, _)) = &event.kind else {
            return true;
        };
        let Ok(index) = self.message_ids.binary_search(&envelope.message) else { return false };
        let message = &mut self.found[index];
        message.ends = event.at;
        message.is_lost = matches!(event.kind, EventKind::Dropped(..));
        true
    }

    /// Builds a message that ends inside the window but was sent before the scan began.
    fn sent_before(&self, end: &Event) -> Option<Message> {
        let sent = self.simulation.trace().get(end.cause?)?;
        let message = self.message(sent, sent.kind.envelope()?);
        let is_lost = matches!(end.kind, EventKind::Dropped(..));
        Some(Message { ends: end.at, is_lost, ..message })
    }

    /// Builds a message from its send event. It has no length until its end is recorded.
    fn message(&self, event: &Event, envelope: &Envelope) -> Message {
        // A reply to a heartbeat counts as a heartbeat, and a reply is selected with its request.
        let is_reply = envelope.packet.kind().is_reply();
        let question = if is_reply { self.request_of(event) } else { None };
        let answered = question.map(|envelope| envelope.packet.kind());
        let is_selected = |envelope: &Envelope| self.is_selected(envelope);
        Message {
            id: event.id.0,
            from: lane(self.simulation, envelope.from),
            to: lane(self.simulation, envelope.to),
            sent: event.at,
            ends: event.at,
            is_lost: false,
            is_loose: false,
            kind: match answered {
                Some(PacketKind::Heartbeat) => Kind::Heartbeat,
                _ => kind(&envelope.packet),
            },
            is_reply,
            term: match &*envelope.packet {
                Packet::Raft(message, _) => message.term().0,
                _ => 0,
            },
            is_selected: is_selected(envelope) || question.is_some_and(is_selected),
        }
    }

    /// Finds the request that caused a reply. A disk write may lie between them in the causal
    /// chain.
    fn request_of(&self, answer: &Event) -> Option<&Envelope> {
        let mut cause = answer.cause;
        for _ in 0..3 {
            let event = self.simulation.trace().get(cause?)?;
            if let Some(envelope) = event.kind.envelope() {
                return Some(envelope);
            }
            cause = event.cause;
        }
        None
    }

    fn is_selected(&self, envelope: &Envelope) -> bool {
        let blocks = match &*envelope.packet {
            Packet::Raft(RaftMessage::AppendEntries(append), _) => &append.entries[..],
            _ => &[],
        };
        match self.selection {
            Some(Selection::Message(id)) => envelope.message == id,
            Some(Selection::Block(_, index)) => blocks.iter().any(|block| block.height() == index),
            Some(Selection::Request(id)) => {
                payload_selection(envelope) == Selection::Request(id)
                    || blocks.iter().any(|block| {
                        raftbank_why::holds_request(self.simulation.world(), block, id)
                    })
            }
            _ => false,
        }
    }
}

fn kind(packet: &Packet) -> Kind {
    let Packet::Raft(message, _) = packet else { return Kind::Payment };
    match message {
        RaftMessage::RequestVote(_) | RaftMessage::RequestVoteReply(_) => Kind::Vote,
        RaftMessage::TimeoutNow(_) => Kind::Vote,
        RaftMessage::AppendEntries(append) if append.entries.is_empty() => Kind::Heartbeat,
        RaftMessage::ReadIndex(_) | RaftMessage::ReadIndexReply(_) => Kind::Heartbeat,
        _ => Kind::Block,
    }
}
