//! Tells the reader of a challenge, in a sentence, why its goal has not been reached yet.
//!
//! A goal is a [`Condition`]. The kinds that the course's challenges use get a sentence about the
//! actual state, such as "Only S2 leads." Any other kind is quoted as it was written.

use super::Past;
use super::condition::{Condition, ServerState};
use raftbank_bank::bank::RequestId;
use raftbank_bank::base::ServerId;
use raftbank_bank::client::Status;
use raftbank_bank::server::Server;
use raftbank_sim::check::Property;
use raftbank_sim::sim::World;

impl Condition {
    /// Explains why the condition, which must be false, does not hold.
    pub(super) fn obstacle(&self, world: &World, past: &Past) -> String {
        let holds = |part: &&Self| part.holds(world, past);
        match *self {
            Self::All(ref all) => match all.iter().find(|part| !holds(part)) {
                Some(missing) => missing.obstacle(world, past),
                None => String::new(),
            },
            Self::Any(ref any) => {
                // Explain the alternative of which the most parts already hold.
                let near = |choice: &&Self| match **choice {
                    Self::All(ref all) => all.iter().filter(holds).count(),
                    _ => 0,
                };
                // Among equally close alternatives, the first is chosen.
                let nearest = any.iter().rev().max_by_key(near);
                nearest.map_or_else(String::new, |choice| choice.obstacle(world, past))
            }
            Self::Not(ref negated) => match **negated {
                Self::Server(server, ServerState::Leads) => format!("{server} still leads."),
                Self::Balance(account, balance) => format!("{account} still has {balance}."),
                _ => format!("'{negated}' still holds."),
            },
            Self::ServerBalance(balance) => format!("{}.", balance.actual(world)),
            Self::NoLeader => leaders(world, ""),
            Self::Server(server, ServerState::Leads | ServerState::Dropped(_))
                if world.server(server).is_none() =>
            {
                format!("{server} is down.")
            }
            Self::Leader | Self::Server(_, ServerState::Leads) => leaders(world, "Only "),
            Self::Server(server, ServerState::Dropped(_)) => not_dropped(world, past, server),
            Self::Request(id, _) => answer(world, id),
            Self::Broken(property) => not_violated(property),
            _ => format!("'{self}' does not hold."),
        }
    }
}

/// Says who leads. `only` is put before the name of a single leader.
fn leaders(world: &World, only: &str) -> String {
    let leaders: Vec<String> = world.leaders().map(|server| server.id().to_string()).collect();
    match &leaders[..] {
        [] if !has_connected_majority(world) => {
            "There is no leader. No majority of the servers is up and connected.".to_owned()
        }
        [] => "There is no leader.".to_owned(),
        [one] => format!("{only}{one} leads."),
        joined => format!("{} lead.", joined.join(" and ")),
    }
}

pub(super) fn has_connected_majority(world: &World) -> bool {
    let view = world.view();
    view.up().any(|server| view.reach(server.id).is_some_and(|reach| reach.is_quorum()))
}

/// Explains why a server has not dropped the block that the goal names.
fn not_dropped(world: &World, past: &Past, id: ServerId) -> String {
    let Some(server) = world.server(id) else { return format!("{id} is down.") };
    let last = server.raft().last_index();
    let commit = server.raft().commit();
    let leader = world.view().leader().and_then(|leader| world.server(leader.id));
    let term_at_end = |holder: &Server| holder.block_at(last).map(|block| block.term());

    // A server drops a block only if it is uncommitted, and a leader whose log lacks it is heard.
    let now = match leader {
        Some(leader) if leader.id() == id && last == commit => {
            let is_waiting = world.clients().any(|client| client.unanswered() > 0);
            let next = if is_waiting {
                "A client is still waiting."
            } else {
                "A payment makes it write a new one."
            };
            format!("{id} leads, but all its blocks are committed. {next}")
        }
        _ if last == commit => {
            format!(
                "{id} has no block to drop: all are committed. Only a leader writes new blocks."
            )
        }
        Some(leader) if leader.id() != id && leader.base() <= last => {
            let other = leader.id();
            if term_at_end(leader) == term_at_end(server) {
                format!("The leader {other} has {id}'s block {last} too, so {id} keeps it.")
            } else {
                format!(
                    "The leader {other} lacks {id}'s block {last}. {id} drops it only once it \
                     hears from {other}."
                )
            }
        }
        _ => format!("{id} still has block {last}. Only a new leader's log can replace it."),
    };

    // The reader may have made the server drop a block at another index.
    match past.dropped.iter().find(|(server, _)| *server == id) {
        Some((_, other)) => {
            format!("{id} dropped block {other}, which the goal doesn't count. {now}")
        }
        None => now,
    }
}

fn not_violated(property: Property) -> String {
    match property {
        Property::ElectionSafety => "No term has had two leaders.".to_owned(),
        Property::Linearizability => "No client has been given an outdated answer.".to_owned(),
        Property::DurableReplies => "No payment has vanished after it was acknowledged.".to_owned(),
        _ => format!("This still holds: {}", property.meaning()),
    }
}

/// Explains why a request is still pending.
fn cause_of_wait(world: &World) -> String {
    let view = world.view();
    match view.leader().map(|leader| leader.id) {
        None => leaders(world, ""),
        Some(leader) if view.can_commit(leader) => format!("{leader} leads and has a majority."),
        Some(leader) if !view.is_running(leader) => format!("The leader {leader} is paused."),
        Some(leader) => format!("The leader {leader} can't reach a majority."),
    }
}

/// Says whether a request was made, and what its client was told.
fn answer(world: &World, id: RequestId) -> String {
    let client = id.client;
    let requests = world.client(client).map_or_default(|client| client.requests());
    let request = requests.iter().find(|request| request.request.id == id);
    match request.map(|request| &request.status) {
        None => format!("{client} has asked for nothing."),
        Some(Status::Pending) => format!("{client} is still waiting. {}", cause_of_wait(world)),
        Some(Status::Done { verdict, .. }) => format!("{client} got this answer: {verdict}."),
    }
}
