//! The plain facts of a moment, from the simulation and its trace. None of the page's queries is used.

use super::super::tab::Tab;
use raftbank_bank::bank::RequestId;
use raftbank_bank::base::{Index, Rule, ServerId};
use raftbank_bank::chain::Block;
use raftbank_bank::client::{self, RequestState, Status};
use raftbank_bank::server::{Fact, Packet};
use raftbank_sim::sim::{Node, World};
use raftbank_sim::trace::{Event, EventKind};
use std::collections::BTreeSet;

const BLOCKS_MAX: u64 = 4;
const REQUESTS_MAX: usize = 3;
const EVENTS_MAX: usize = 18;
/// The length at which a fact is cut short. An edit quotes a whole block.
const LETTERS_MAX: usize = 110;

pub(super) fn of(tab: &Tab) -> Vec<String> {
    let (simulation, world) = (tab.controller.simulation(), tab.world());
    let channel = world.channel();
    let rules = world.config().rules;
    let is_plain = rules == rules.without_extensions();
    let raft = if is_plain {
        "plain Raft, without PreVote and CheckQuorum"
    } else {
        "Raft with extensions"
    };
    let mut facts = vec![
        format!(
            "time {}; {:?}; {raft}; rules off: {:?}; opening balances {}",
            world.now(),
            tab.controller.session.status(),
            Vec::from_iter(
                rules.off().filter(|rule| !is_plain || !Rule::EXTENSIONS.contains(rule))
            ),
            world.config().opening_balance
        ),
        format!(
            "network: {}; partition: [{}]; cut links: [{}]",
            channel.settings(),
            joined(channel.groups()),
            joined(channel.cuts().map(|(from, to)| format!("{from}>{to}")))
        ),
    ];
    facts.extend(world.nodes().map(|(id, node)| server(id, node)));
    for client in world.clients() {
        facts.extend(
            last(&client.requests(), REQUESTS_MAX).iter().map(|state| request(world, state)),
        );
    }
    facts.extend(
        simulation
            .checkers()
            .violations()
            .map(|found| format!("violated at {}: {:?}", found.at, found.property)),
    );
    let events: Vec<&Event> = simulation.trace().iter().filter(|event| is_notable(event)).collect();
    let newest = last(&events, EVENTS_MAX);
    facts.push(format!(
        "last {} of {} notable events: {}",
        newest.len(),
        events.len(),
        joined(newest.iter().map(|event| shortened(&format!("{} {}", event.at, event.kind))))
    ));
    facts
}

/// Names what is unusual about a moment.
pub(super) fn circumstances(tab: &Tab) -> BTreeSet<&'static str> {
    let (simulation, world) = (tab.controller.simulation(), tab.world());
    let any = |holds: fn(&Node) -> bool| world.nodes().any(|(_, node)| holds(node));
    let has_done =
        |verb| world.actions().iter().any(|stamped| stamped.action.to_string().starts_with(verb));
    let requests = world.clients().flat_map(|client| client.requests());
    let all = [
        ("a cut link", world.channel().cuts().next().is_some()),
        (
            "a one-way cut",
            world.channel().cuts().any(|(from, to)| !world.channel().is_cut(to, from)),
        ),
        ("a partition", world.channel().groups().is_some()),
        ("loss", world.channel().settings().loss > 0),
        ("a pause", any(Node::is_paused)),
        ("a server down", any(|node| node.server().is_none())),
        ("a liar", has_done("lie")),
        ("an edited disk", has_done("edit")),
        ("changed members", has_done("members")),
        ("a reload", !simulation.initial_disks().is_empty()),
        ("an unsaved bank", !tab.controller.session.status().is_saved()),
        ("one server", world.nodes().count() == 1),
        ("several requests", requests.filter(|state| state.status == Status::Pending).count() > 1),
    ];
    all.into_iter().filter_map(|(name, holds)| holds.then_some(name)).collect()
}

fn server(id: ServerId, node: &Node) -> String {
    let Some(server) = node.server() else {
        let blocks = node
            .disk()
            .image()
            .keys()
            .filter_map(|key| key.strip_prefix("block/")?.parse::<u64>().ok());
        return shortened(&format!(
            "{id}: down, last block on disk {}, {:?}",
            blocks.max().unwrap_or(0),
            node.down().unwrap()
        ));
    };
    let raft = server.raft();
    let top = raft.last_index().0;
    let blocks = (top.saturating_sub(BLOCKS_MAX) + 1..=top)
        .filter_map(|index| server.block_at(Index(index)));
    let remarks = [
        node.is_paused().then(|| "paused".to_owned()),
        raft.is_abstaining()
            .then(|| "has lost blocks, and votes only for a log that has them".to_owned()),
        (!node.tricks().is_empty()).then(|| format!("told to lie: {:?}", node.tricks())),
        server.mining().map(|mining| format!("mining block {}", mining.height())),
        (raft.unconfirmed_reads() > 0)
            .then(|| format!("holds {} unconfirmed balance checks", raft.unconfirmed_reads())),
        Some(format!("members {}", raft.membership())),
        Some(format!("has applied block {}", server.applied())),
        Some(format!("ledger [{}]", joined(server.committed_ledger().balances().values()))),
    ];
    format!(
        "{id}: {:?}, term {}, commit {}, log ends [{}], {}",
        raft.role(),
        raft.term(),
        raft.commit(),
        joined(blocks.map(block)),
        joined(remarks.into_iter().flatten())
    )
}

fn block(block: &Block) -> String {
    let payments = joined(block.body().transactions.iter().map(|payment| payment.id));
    format!("{}t{} {payments}", block.height(), block.term()).trim_end().to_owned()
}

fn request(world: &World, state: &RequestState) -> String {
    let id = state.request.id;
    let status = match state.status {
        Status::Done { verdict, at } => format!("reply at {at}: {verdict:?}"),
        Status::Pending => format!("no reply; outside logs it is: [{}]", places(world, id)),
    };
    format!(
        "{id} {:?} at {}, {} attempts, {status}",
        state.request.operation, state.submitted_at, state.attempts
    )
}

/// Lists the queues, the miners and the messages that have a request or its reply.
fn places(world: &World, id: RequestId) -> String {
    let servers = world.nodes().filter_map(|(_, node)| node.server());
    let queues = servers.filter(|server| server.mempool().iter().any(|queued| queued.id == id));
    let flights = world.in_flight().filter_map(|(_, flight)| match &*flight.packet {
        Packet::Request(request) | Packet::Relay { request, .. } if request.id == id => {
            Some(format!("in flight to {}", flight.to))
        }
        Packet::Reply(reply, _) if reply.id == id => Some("its reply in flight".to_owned()),
        _ => None,
    });
    joined(queues.map(|server| format!("queued or being mined at {}", server.id())).chain(flights))
}

fn is_notable(event: &Event) -> bool {
    matches!(
        event.kind,
        EventKind::Acted(_)
            | EventKind::Stopped(..)
            | EventKind::Server(_, Fact::BecameLeader(_) | Fact::Truncated(_))
            | EventKind::Client(_, client::Event::Resent { .. })
    )
}

fn last<T>(all: &[T], count: usize) -> &[T] {
    &all[all.len().saturating_sub(count)..]
}

fn joined(parts: impl IntoIterator<Item = impl ToString>) -> String {
    parts.into_iter().map(|part| part.to_string()).collect::<Vec<_>>().join(", ")
}

fn shortened(text: &str) -> String {
    text.chars().take(LETTERS_MAX).collect()
}
