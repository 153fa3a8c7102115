//! Extracts client requests and injected network faults from a log written by `raftbank test`, and
//! adds them to the space-time diagram.

use super::LoadedLog;
use raftbank_bank::base::Time;
use raftbank_logs::{Detail, EventKind, Log, Server};
use raftbank_ui::features::workspace::faults::{Fault, FaultKind, Faults};
use raftbank_ui::features::workspace::spacetime::{Diagram, Lane, Mark, MarkKind, Message};
use raftbank_ui::model::workspace::MessageKind as Kind;
use raftbank_ui::model::workspace::axis::{Target, Window};
use std::collections::BTreeSet;
use std::ops::Range;

/// Total number of lanes up to which clients are added. Clients in a proof may exceed it.
const LANES_MAX: usize = 6;

/// The events that the test harness, rather than a server, contributed to a run.
#[derive(Default)]
pub(super) struct Harness {
    /// Client requests, in order.
    exchanges: Vec<Exchange>,
    /// Network faults, each with the servers that all its links have in common.
    faults: Vec<(Fault, Vec<Server>)>,
    /// The line that sent each lost message and the time of the loss, sorted by line.
    lost: Vec<(u32, u64)>,
}

/// A client request and its response, as event indexes.
struct Exchange {
    client: u32,
    request: usize,
    answer: Option<usize>,
}

impl Exchange {
    /// Formats the request and the response, such as `read key=0: value 1`.
    fn text(&self, log: &Log) -> String {
        let events = [Some(self.request), self.answer].into_iter().flatten();
        events.map(|event| client_text(log, event)).collect::<Vec<_>>().join(": ")
    }
}

impl Harness {
    /// Collects the requests, the faults and the lost messages among a run's events.
    pub(crate) fn of(log: &Log, events: Range<usize>) -> Self {
        let mut harness = Self::default();
        let mut links: Vec<(Server, Server, FaultKind)> = Vec::new();
        let mut sent = Vec::new();
        for position in events {
            let event = &log.events[position];
            // Remember the line that sent each numbered message, since a loss names only the
            // number. An id of 0 means that the log gives none.
            if let EventKind::Sent(message) = event.kind
                && message.id > 0
            {
                sent.push((message.id, event.line));
            }
            let (to, kind) = match log.contexts()[position].detail {
                Some(Detail::LinkCut { to }) => (to, Some(FaultKind::Cut)),
                Some(Detail::LinkDegraded { to }) => (to, Some(FaultKind::Slow)),
                Some(Detail::LinkMended { to }) => (to, None),
                Some(Detail::Lost { message }) => {
                    let found = sent.binary_search_by_key(&message, |(id, _)| *id).ok();
                    harness.lost.extend(found.map(|found| (sent[found].1, event.at_us)));
                    continue;
                }
                detail => {
                    harness.add_client_event(position, detail);
                    continue;
                }
            };

            // A link has changed: replace its fault, and derive the faults of the whole network
            // again.
            links.retain(|link| (link.0, link.1) != (event.server, to));
            links.extend(kind.map(|kind| (event.server, to, kind)));
            harness.set_links(&links, Time(event.at_us));
        }
        harness.lost.sort();
        harness
    }

    fn add_client_event(&mut self, position: usize, detail: Option<Detail>) {
        match detail {
            Some(Detail::Request { client }) => {
                self.exchanges.push(Exchange { client, request: position, answer: None });
            }
            Some(Detail::Answer { client }) => {
                let latest = self.exchanges.iter_mut().rfind(|exchange| exchange.client == client);
                if let Some(open) = latest {
                    open.answer = Some(position);
                }
            }
            _ => {}
        }
    }

    /// Ends the current faults, and starts one for each kind of fault among `links`.
    fn set_links(&mut self, links: &[(Server, Server, FaultKind)], now: Time) {
        const OPEN: Time = Time(u64::MAX);

        // Several links change at one time, so a fault that began at this time is replaced. At most
        // two are open, one of each kind.
        while self.faults.pop_if(|(fault, _)| fault.from == now).is_some() {}
        self.faults.iter_mut().rev().take(2).for_each(|(fault, _)| fault.to = fault.to.min(now));
        for kind in [FaultKind::Cut, FaultKind::Slow] {
            let mut ends = links.iter().filter(|link| link.2 == kind).map(|link| [link.0, link.1]);
            let Some(first) = ends.next() else { continue };
            let common =
                first.into_iter().filter(|server| ends.clone().all(|link| link.contains(server)));
            let fault = Fault { kind, server: String::new(), from: now, to: OPEN };
            self.faults.push((fault, common.collect()));
        }
    }

    /// Returns when the message sent in this line was lost, if it was.
    pub(crate) fn lost_at(&self, line: u32) -> Option<Time> {
        let found = self.lost.binary_search_by_key(&line, |(line, _)| *line).ok()?;
        Some(Time(self.lost[found].1))
    }
}

impl LoadedLog {
    pub(crate) fn has_clients(&self) -> bool {
        !self.harness.exchanges.is_empty()
    }

    /// Formats the request and response, if this line is a response to a client.
    pub(super) fn answered_in(&self, line: u32) -> Option<String> {
        let answer = Some(self.log().event_of_line(line)?);
        let exchange = self.harness.exchanges.iter().find(|exchange| exchange.answer == answer)?;
        Some(exchange.text(self.log()))
    }

    /// Adds the faults in the visible range to a diagram, and a lane for each of some clients.
    pub(super) fn add_harness(&self, diagram: &mut Diagram) {
        let (window, end) = (diagram.axis.window, diagram.axis.horizon.end);
        let Harness { faults, exchanges, .. } = &self.harness;

        // A fault that is still open is drawn up to the end of the run.
        let faults = faults.iter().filter(|(fault, _)| window.sees(fault.from, fault.to.min(end)));
        let faults = faults.map(|(fault, servers)| Fault {
            server: servers.iter().map(|server| self.label(*server)).collect::<Vec<_>>().join("–"),
            to: fault.to.min(end),
            ..fault.clone()
        });
        diagram.faults = Faults { faults: faults.collect(), ..Faults::default() };
        // Partitions are drawn in a row below the servers' lanes.
        diagram.above_cut = diagram.lanes.len();

        // The clients' lanes follow the servers'. At least one client gets a lane.
        for client in self.clients(&window, LANES_MAX.saturating_sub(diagram.lanes.len()).max(1)) {
            let lane = diagram.lanes.len() as u8;
            let name = format!("c{client}");
            diagram.lanes.push(Lane { name, is_client: true, ..Lane::default() });
            for exchange in exchanges.iter().filter(|exchange| exchange.client == client) {
                self.add_exchange(diagram, exchange, lane);
            }
        }
        diagram.messages.sort_by_key(|message| message.sent);
    }

    /// Picks the clients that get a lane: those in the proof, then the most recent ones, up to
    /// `max`.
    fn clients(&self, window: &Window, max: usize) -> BTreeSet<u32> {
        let visible = self.harness.exchanges.iter().rev().filter(|exchange| {
            let (from, to) = self.times(exchange);
            window.sees(from, to)
        });
        let proving = visible.clone().filter(|exchange| self.is_event_selected(exchange.request));
        let mut clients: BTreeSet<u32> =
            proving.take(LANES_MAX).map(|exchange| exchange.client).collect();
        for exchange in visible {
            if clients.len() < max {
                clients.insert(exchange.client);
            }
        }
        clients
    }

    fn times(&self, exchange: &Exchange) -> (Time, Time) {
        let time = |event: usize| Time(self.log().events[event].at_us);
        (time(exchange.request), time(exchange.answer.unwrap_or(exchange.request)))
    }

    fn is_event_selected(&self, event: usize) -> bool {
        self.is_selected(self.log().events[event].line)
    }

    /// Draws a request and its response as messages, and the wait between them as a mark.
    fn add_exchange(&self, diagram: &mut Diagram, exchange: &Exchange, lane: u8) {
        let log = self.log();
        for position in [Some(exchange.request), exchange.answer].into_iter().flatten() {
            let (event, is_reply) = (&log.events[position], position != exchange.request);
            let Some(server) = self.lane(event.server) else { continue };
            let (from, to) = if is_reply { (server, lane) } else { (lane, server) };
            diagram.messages.push(Message {
                id: event.line.into(),
                from,
                to,
                sent: Time(event.at_us),
                ends: Time(event.at_us),
                is_lost: false,
                is_loose: false,
                kind: Kind::Payment,
                is_reply,
                term: 0,
                is_selected: self.is_event_selected(position),
            });
        }
        let (from, to) = self.times(exchange);
        let is_selected = self.is_event_selected(exchange.request);
        let target = Target::Event(log.events[exchange.request].line.into());
        diagram.marks.push(Mark {
            lane,
            from,
            // A mark without a length is not drawn.
            to: to.max(Time(from.0.saturating_add(1))),
            kind: MarkKind::Request,
            text: exchange.text(log),
            target,
            is_selected,
        });
    }
}

/// Returns the payload of a request or response: the text after `000520ms REQUEST c1 -> n0`.
pub(super) fn client_text(log: &Log, event: usize) -> String {
    let line = log.plain_line(log.events[event].line).unwrap_or_default();
    let behind = line.split_once("-> ").and_then(|(_, rest)| rest.split_once(' '));
    super::cite::excerpt(behind.map_or("", |(_, text)| text))
}
