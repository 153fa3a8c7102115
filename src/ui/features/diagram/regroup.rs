//! A server that is taken from one group to another, or goes to stand alone.

use super::geometry::{Point, distance};
use super::ground::outline;
use super::{Picture, Standing};
use crate::base::{Endpoint, ServerId};
use crate::channel::Groups;
use crate::sim::{Action, World};

/// Where a server goes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Goes {
    /// To the group with this place.
    To(usize),
    Alone,
}

impl Picture {
    /// Where a server goes that is dropped at a place: to the group on whose ground that lies.
    pub fn dropped(&self, server: usize, at: Point, standings: &[Standing]) -> Goes {
        let soft = self.layout.sizes.soft();
        let far = |members: &[usize]| {
            let others: Vec<usize> =
                members.iter().copied().filter(|member| *member != server).collect();
            match others.is_empty() {
                true => f64::MAX,
                false => distance(&outline(&others, standings, &self.layout), at),
            }
        };
        let groups = self.groups.iter().map(|group| far(group)).enumerate();
        let nearest = groups.min_by(|one, other| one.1.total_cmp(&other.1));
        match nearest {
            Some((place, far)) if far < soft => Goes::To(place),
            _ => Goes::Alone,
        }
    }

    /// The picture while a server is carried somewhere: it stands on the ground of those whom it
    /// would join if it were let go there.
    pub fn carrying(&self, server: usize, at: Point, standings: &[Standing]) -> Self {
        let goes = self.dropped(server, at, standings);
        let mut picture = self.clone();
        for group in &mut picture.groups {
            group.retain(|member| *member != server);
        }
        match goes {
            Goes::To(place) => picture.groups[place].push(server),
            Goes::Alone => picture.groups.push(vec![server]),
        }
        picture.groups.retain(|group| !group.is_empty());
        picture
    }

    /// The group after that of a server, or before it; `None` while there is one.
    pub fn next_group(&self, server: usize, forward: bool) -> Option<Goes> {
        let count = self.groups.len();
        let own = self.groups.iter().position(|group| group.contains(&server))?;
        let next = (own + if forward { 1 } else { count - 1 }) % count;
        (next != own).then_some(Goes::To(next))
    }

    /// What has to be done so that a server goes there; nothing if it is there.
    pub fn regroup(&self, world: &World, server: usize, goes: Goes) -> Vec<Action> {
        let id = |place: &usize| self.servers[*place].id;
        let mut groups: Vec<Vec<ServerId>> =
            self.groups.iter().map(|group| group.iter().map(id).collect()).collect();
        let moved = id(&server);
        let own = groups.iter().position(|group| group.contains(&moved)).unwrap_or_default();
        if goes == Goes::To(own) || (goes == Goes::Alone && groups[own].len() == 1) {
            return Vec::new();
        }
        groups[own].retain(|member| *member != moved);
        let joins = match goes {
            Goes::To(place) => groups[place].clone(),
            Goes::Alone => Vec::new(),
        };
        match goes {
            Goes::To(place) => groups[place].push(moved),
            Goes::Alone => groups.push(vec![moved]),
        }
        groups.retain(|group| !group.is_empty());
        let mut actions = mends(world, moved, &joins);
        actions.push(match groups.len() {
            1 => Action::Unite,
            _ => match Groups::new(with_clients(world, groups)) {
                Ok(groups) => Action::Partition { groups },
                Err(_) => return Vec::new(),
            },
        });
        actions
    }
}

/// Mends what was cut between a server and those whom it joins.
fn mends(world: &World, server: ServerId, others: &[ServerId]) -> Vec<Action> {
    let ways = others.iter().flat_map(|other| {
        let (one, other) = (Endpoint::Server(server), Endpoint::Server(*other));
        [(one, other), (other, one)]
    });
    let cut = ways.filter(|(from, to)| world.channel().is_cut(*from, *to));
    cut.map(|(from, to)| Action::Mend { from, to }).collect()
}

/// Clients that the partition names stay with most of the servers that they reached.
fn with_clients(world: &World, groups: Vec<Vec<ServerId>>) -> Vec<Vec<Endpoint>> {
    let named = world.channel().groups();
    let mut all: Vec<Vec<Endpoint>> = Vec::with_capacity(groups.len());
    for group in &groups {
        all.push(group.iter().map(|id| Endpoint::Server(*id)).collect());
    }
    for client in world.clients().map(|client| Endpoint::Client(client.id())) {
        let Some(named) = named.filter(|named| named.group_of(client).is_some()) else { continue };
        let reached = |group: &[ServerId]| {
            group.iter().filter(|id| named.connect(client, Endpoint::Server(**id))).count()
        };
        let best = (0..groups.len()).rev().max_by_key(|place| reached(&groups[*place]));
        if let Some(place) = best {
            all[place].push(client);
        }
    }
    all
}
