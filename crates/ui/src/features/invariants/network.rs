//! The checks that the pictures show the network and the members as they are. They hold whether or
//! not a run violates Raft's invariants. Each complaint starts with the part that is wrong.

use super::Page;
use super::checks::{Checked, require};
use crate::features::diagram::motion::{Mark, endpoints};
use crate::features::diagram::{LinkState, labels};
use crate::model::queries::Condition;
use crate::widgets::geometry::Rect;
use raftbank_bank::base::{Endpoint, Index, ServerId, Set};
use raftbank_bank::channel::DropReason;
use raftbank_sim::sim::World;

/// The greatest distance between a label and its message, in pixels.
const LABEL_DISTANCE_MAX: f64 = 40.0;

pub(super) fn all(world: &World, page: &Page) -> Checked {
    clients(world, page)?;
    reach(world, page)?;
    followers(world, page)?;
    timeline(world, page)?;
    message_labels(page)?;
    members(world, page)
}

/// Checks that each card names its side of a partition, and that its cut links are drawn.
fn clients(world: &World, page: &Page) -> Checked {
    let (diagram, channel) = (&page.diagram, world.channel());
    for (client, card) in diagram.clients.iter().enumerate() {
        let own = Endpoint::Client(card.id);
        for (server, mark) in diagram.servers.iter().enumerate() {
            let other = Endpoint::Server(mark.id);
            let is_named = card.side.as_ref().is_none_or(|side| side.servers.contains(&mark.id));
            let is_true = match channel.passes(own, other) {
                Ok(()) => is_named,
                Err(DropReason::Partition) => !is_named,
                Err(_) => true,
            };
            require!(is_true, "client’s side, about {}: {card:?}", mark.id);

            let mut links = diagram.client_links.iter();
            let link = links.find(|link| (link.client, link.server) == (client, server));
            let drawn = link.map_or([false; 2], |link| {
                link.directions.map(|direction| direction == LinkState::Cut)
            });
            let cuts = [channel.is_cut(own, other), channel.is_cut(other, own)];
            require!(drawn == cuts, "client’s link between {own} and {other}: {link:?}");
        }
    }
    Ok(())
}

/// Checks that a leader's caption counts the voters with which it can exchange messages.
fn reach(world: &World, page: &Page) -> Checked {
    for mark in page.diagram.servers.iter().filter(|mark| mark.condition == Condition::Leader) {
        let Some(caption) = mark.caption.as_ref().filter(|caption| caption.words.contains(" of "))
        else {
            continue;
        };
        let passes =
            |from, to| world.channel().passes(Endpoint::Server(from), Endpoint::Server(to)).is_ok();
        let is_reached = |id: ServerId| {
            let is_running = world.server(id).is_some() && !world.node(id).unwrap().is_paused();
            id == mark.id || (is_running && passes(mark.id, id) && passes(id, mark.id))
        };
        let share = |voters: &Set<ServerId>| {
            format!("{} of {}", voters.iter().filter(|id| is_reached(**id)).count(), voters.len())
        };
        let members = world.server(mark.id).unwrap().raft().membership();
        let expected = if members.is_joint() {
            format!("{} old, {} new", share(members.outgoing()), share(members.voters()))
        } else {
            share(members.voters())
        };
        require!(
            caption.words.ends_with(&expected),
            "reach of {} is {expected}: {caption:?}",
            mark.id
        );
    }
    Ok(())
}

/// Checks that no caption contradicts the members of the leader that a server follows.
fn followers(world: &World, page: &Page) -> Checked {
    let view = world.view();
    for mark in &page.diagram.servers {
        let followed = view.server(mark.id).unwrap().leader.flatten();
        let leader = world.leaders().find(|leader| Some(leader.id()) == followed);
        let Some((leader, caption)) = leader.zip(mark.caption.as_ref()) else { continue };
        // The membership of a leader that lacks committed blocks may have ended.
        let is_member = leader.raft().membership().contains(mark.id)
            && view.has_committed_entries(view.server(leader.id()).unwrap());
        let has_quorum =
            !view.is_cut(mark.id, leader.id()) && view.reach(leader.id()).unwrap().is_quorum();
        let is_false = (is_member && caption.words == "not a member")
            || (has_quorum && caption.words.contains("minority"));
        require!(!is_false, "caption of {}, which follows {}: {caption:?}", mark.id, leader.id());
    }
    Ok(())
}

/// Checks that split servers are called a partition, and cuts at clients alone are not. An earlier
/// part of the same period may have had one, so the second check needs a run that never did.
fn timeline(world: &World, page: &Page) -> Checked {
    let name = page.track.cut_name();
    require!(page.diagram.groups.len() == 1 || name == "partition", "timeline: {name}");
    let mut actions = world.actions().iter().map(|stamped| stamped.action.to_string());
    let may_split = actions.any(|action| {
        let is_between_servers = action.starts_with("cut S") && action.contains("-> S");
        is_between_servers
            || ["partition", "isolate", "chaos"].iter().any(|verb| action.starts_with(verb))
    });
    require!(may_split || page.track.cuts.is_empty() || name == "cut link", "timeline: {name}");
    Ok(())
}

/// Checks that a label is close to a message with its text, and no closer to another kind.
fn message_labels(page: &Page) -> Checked {
    let (diagram, motion) = (&page.diagram, &page.motion);
    let placements = diagram.placements();
    let distance = |label: &Rect, mark: &Mark| {
        let ends = endpoints(mark, diagram, &placements);
        ends.map_or(f64::MAX, |(from, to)| {
            let shape = mark.bounds(from.towards(to, mark.part), &diagram.layout.sizes);
            label.distance(shape.middle()) - shape.width / 2.0
        })
    };
    for (text, label) in labels::place(diagram, &placements, motion) {
        let has_text = |mark: &&Mark| motion.labels.contains(&(mark.message, text.to_owned()));
        let is_beside = |own: &Mark| {
            let mut others = motion.marks.iter().filter(|other| !other.kind.looks_like(own.kind));
            distance(&label, own) <= LABEL_DISTANCE_MAX
                && others.all(|other| distance(&label, other) >= distance(&label, own))
        };
        require!(
            motion.marks.iter().filter(has_text).any(is_beside),
            "label “{text}” at {label:?}"
        );
    }
    Ok(())
}

/// Checks that the logs name the members of each configuration block, and count both majorities while
/// a leader needs them.
fn members(world: &World, page: &Page) -> Checked {
    for row in &page.logs.rows {
        // A block that a snapshot has replaced has no content to show.
        for cell in row.cells.iter().filter(|cell| cell.term.is_some()) {
            let block =
                world.server(row.server).and_then(|server| server.block_at(Index(cell.index)));
            let Some(members) = block.and_then(|block| block.body().membership.as_ref()) else {
                continue;
            };
            let (_, written) = cell.description.split_once(':').unwrap();
            for (other, _) in world.nodes() {
                let is_listed = written.contains(&other.to_string());
                require!(is_listed == members.contains(other), "members, about {other}: {cell:?}");
            }
        }
    }
    let needs_two = world.leaders().any(|leader| leader.raft().membership().is_joint());
    let shown = &page.logs.majorities;
    require!(shown.is_some() == needs_two, "majorities: {shown:?}");
    Ok(())
}
