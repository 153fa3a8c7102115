//! Why a server leads, follows, asks for votes or is down, in plain words.

use crate::base::{Endpoint, ServerId, shared_sort};
use crate::raft::{Message, Role};
use crate::server::{Fact, Packet, Server};
use crate::sim::{Down, Node, World};
use crate::trace::{Event, EventKind, StopReason, Trace};
use crate::ui::model::queries::repair::repair_sentence;
use crate::ui::model::queries::{can_talk, leader, members};
use crate::ui::text::prose::needed;
use crate::ui::text::prose::{number, share};
use crate::ui::text::words::list;
use crate::view::Obstacle;

/// How a leader won its term.
pub struct Elected<'a> {
    pub at: &'a Event,
    /// Who had voted for it by then, besides itself.
    voters: Vec<ServerId>,
    /// True if the members are those of that time.
    same_members: bool,
}

impl<'a> Elected<'a> {
    /// Nothing if the server does not lead, or the trace has forgotten its election.
    pub fn of(trace: &'a Trace, server: &Server) -> Option<Self> {
        let (id, term) = (server.id(), server.raft().term());
        if server.raft().role() != Role::Leader {
            return None;
        }
        let mut voters = Vec::new();
        let mut won = None;
        let mut same_members = true;
        for event in trace.iter().rev() {
            match &event.what {
                EventKind::Server(who, Fact::BecameLeader(it)) if (*who, *it) == (id, term) => {
                    won = Some(event);
                }
                EventKind::Server(who, Fact::MembershipChanged(_))
                    if *who == id && won.is_none() =>
                {
                    same_members = false;
                }
                EventKind::Server(voter, Fact::Voted(it, candidate))
                    if won.is_some() && (*it, *candidate) == (term, id) && *voter != id =>
                {
                    voters.push(*voter);
                }
                EventKind::Server(who, Fact::BecameCandidate(it)) if (*who, *it) == (id, term) => {
                    break;
                }
                _ => {}
            }
        }
        shared_sort::sort(&mut voters);
        voters.dedup();
        Some(Self { at: won?, voters, same_members })
    }
}

pub fn say(
    (world, trace): (&World, &Trace),
    id: ServerId,
    node: &Node,
    elected: Option<&Elected>,
) -> String {
    let stage = world.repair_stage(id).map(|stage| repair_sentence(id, stage));
    let Some(server) = node.server() else {
        let waiting = stage.filter(|_| !world.can_repair(id));
        return waiting.unwrap_or_else(|| down(id, node));
    };
    if node.is_paused() {
        return format!("{id} is paused. Whatever reaches it waits until it goes on.");
    }
    let is_follower = server.raft().role() == Role::Follower;
    if let Some(says) = stage.filter(|_| is_follower).or_else(|| abstains(server)) {
        return says;
    }
    match server.raft().role() {
        Role::Leader => leads(world, server, elected),
        Role::Candidate => campaigns(world, trace, server),
        Role::PreCandidate => {
            format!("{id}'s timer ran out. It asks the others if it could win a vote.")
        }
        Role::Follower => follows(world, server),
    }
}

fn abstains(server: &Server) -> Option<String> {
    let id = server.id();
    server.raft().is_abstaining().then(|| match server.has_foreign_chain() {
        true => format!("{id} has other blocks than it saved. It can't vote until it is repaired."),
        false if server.raft().vote_threshold().is_some() => format!(
            "{id} has lost blocks. Until it has them again, it votes only for a log as up to date as the one it lost."
        ),
        false => format!("{id} has lost blocks. It can't vote until a leader has sent them again."),
    })
}

fn down(id: ServerId, node: &Node) -> String {
    match node.down() {
        Some(Down::Stopped(StopReason::DiskFull { .. })) => {
            format!(
                "{id} stopped because its disk is full. It promises nothing that it cannot save."
            )
        }
        Some(Down::Stopped(StopReason::Unreadable(what))) => {
            let what = what.key.replace('/', " ");
            format!("{id} stopped because it cannot trust its disk: {what} was damaged.")
        }
        Some(Down::Stopped(StopReason::Planned)) => {
            format!("{id} was shut down. Its chain is safe on its disk.")
        }
        Some(Down::Crashed) | None => {
            format!("{id} crashed. Only what was on its disk is left.")
        }
    }
}

fn leads(world: &World, server: &Server, elected: Option<&Elected>) -> String {
    let (id, term) = (server.id(), server.raft().term());
    match world.view().authority(id).and_then(|authority| authority.obstacle) {
        Some(Obstacle::Replaced(newer, later)) => {
            return format!("{id} still thinks that it leads. {newer} already leads term {later}.");
        }
        Some(Obstacle::Outdated) => {
            return format!(
                "{id} leads, but too many servers are in a later term. Nothing new becomes final."
            );
        }
        Some(_) => {
            return format!(
                "{id} leads, but can reach {}. Nothing new becomes final.",
                reached(world, id)
            );
        }
        None => {}
    }
    if let Some(successor) = server.raft().transferee() {
        return format!("{id} leads, and is handing over to {successor}.");
    }
    match elected {
        Some(Elected { voters, same_members, .. }) if !voters.is_empty() => {
            let share = share_of_voters(world, voters.len() + 1).filter(|_| *same_members);
            let all = members(world).voters().len();
            let made = match share {
                Some(_) if all > 2 && voters.len() + 1 == all => {
                    return format!("{id} leads because all {} servers voted for it.", number(all));
                }
                Some(share) => format!("made {share}"),
                None => "was a majority".to_owned(),
            };
            let voted = list(voters);
            format!("{id} leads because {voted} voted for it. With its own vote, that {made}.")
        }
        _ => format!("{id} leads because a majority voted for it in term {term}."),
    }
}

/// How much of the voters so many are: `three of five`. Nothing while two memberships overlap.
pub fn share_of_voters(world: &World, some: usize) -> Option<String> {
    let members = members(world);
    (!members.is_joint()).then(|| share(some, members.voters().len()))
}

/// Whom a server without a quorum reaches: `no other server`, `only one other server`.
pub fn reached(world: &World, id: ServerId) -> String {
    let reach = world.view().reach(id);
    match reach.as_ref().map_or(0, |reach| reach.others(id).len()) {
        0 => "no other server".to_owned(),
        _ if reach.is_some_and(|it| it.members.is_joint()) => {
            "too few of the old or the new members".to_owned()
        }
        1 => "only one other server".to_owned(),
        more => format!("only {} other servers", number(more)),
    }
}

fn campaigns(world: &World, trace: &Trace, server: &Server) -> String {
    let id = server.id();
    let tally = world.view().votes(id).expect("it is a candidate");
    let (votes, needed) = (tally.counted.len(), needed(&tally.members));
    let why = match told_to(trace, id) {
        Some(leader) => format!("{leader} hands over to it"),
        None => "its timer ran out".to_owned(),
    };
    let has = if votes == 0 { "none yet".into() } else { number(votes) };
    format!("{id} asks for votes because {why}. It has {has}, and needs {needed}.")
}

/// The leader that told a candidate to stand, if one did.
fn told_to(trace: &Trace, id: ServerId) -> Option<Endpoint> {
    let began = trace.iter().rev().find(
        |event| matches!(&event.what, EventKind::Server(who, Fact::BecameCandidate(_)) if *who == id),
    )?;
    match &trace.get(began.cause?)?.what {
        EventKind::Arrived(passage) => match &*passage.packet {
            Packet::Raft(Message::TimeoutNow(_), _) => Some(passage.from),
            _ => None,
        },
        _ => None,
    }
}

fn follows(world: &World, server: &Server) -> String {
    let (id, raft) = (server.id(), server.raft());
    let members = raft.membership();
    if !members.contains(id) {
        return format!("{id} is not a member of the bank. It gets no blocks and has no vote.");
    }
    let Some(followed) = raft.leader() else { return waits(world, server) };
    if !members.is_voter(id) {
        return format!("{id} copies the chain of {followed}, but has no vote.");
    }
    let Some(leader) = world.server(followed) else {
        return format!("{id} still follows {followed}, which is down. It will notice soon.");
    };
    let leads = leader.raft().role() == Role::Leader && leader.raft().term() == raft.term();
    if !leads {
        return format!("{id} still follows {followed}, which no longer leads.");
    }
    if world.node(followed).is_some_and(Node::is_paused) {
        return format!("{id} still follows {followed}, which is paused. It will notice soon.");
    }
    if !can_talk(world, id, followed) {
        return format!("{id} still follows {followed}, but the link between them is cut.");
    }
    let (own, theirs) = (raft.last_index(), leader.raft().last_index());
    match theirs.0.saturating_sub(own.0) {
        0 => format!("{id} follows {followed}, and has its whole chain."),
        1 => format!("{id} follows {followed}, and waits for block {theirs}."),
        _ => format!("{id} follows {followed}, and waits for blocks {} to {theirs}.", own.next()),
    }
}

/// Why a server that is up knows no leader.
fn waits(world: &World, server: &Server) -> String {
    let (id, raft) = (server.id(), server.raft());
    let leading = leader(world).filter(|leader| leader.raft().term() >= raft.term());
    if let Some(leader) = leading.map(Server::id) {
        let why = if can_talk(world, id, leader) {
            "has not heard from it yet"
        } else {
            "cannot reach it"
        };
        return format!("{leader} leads, but {id} {why}.");
    }
    match raft.vote().filter(|candidate| *candidate != id) {
        Some(candidate) => format!("{id} voted for {candidate}, and waits for the result."),
        None if raft.election_timer().is_some() => {
            format!("{id} hears no leader. When its timer runs out, it asks for votes.")
        }
        None => format!("{id} hears no leader. It waits for one, since it has no vote."),
    }
}
