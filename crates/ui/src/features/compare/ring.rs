//! A small picture of one side's servers, in which they can be crashed and dragged apart.

use super::Moment;
use crate::base::ServerId;
use crate::nakamoto::{Power, Protocol};
use crate::sim::Action;
use crate::widgets::geometry::{Point, direction, distance, hull};
use raftbank_text::{list, plural};

/// The ring's width and height, in the picture's own units.
const SIZE: (f64, f64) = (250.0, 220.0);
const RADIUS: f64 = 82.0;

/// The width and height that each server has in a row.
const CELL: f64 = 52.0;

/// The space between two groups, as a fraction of that between two servers.
const GROUP_GAP: f64 = 0.8;

/// A server that is dropped this close to a group joins it.
const REACH: f64 = 34.0;

#[derive(Clone, Debug, PartialEq)]
pub struct Ring {
    /// The servers of each group of the partition.
    pub groups: Vec<Vec<RingServer>>,
    pub caption: String,
    /// The picture's width and height, in its own units.
    pub size: (f64, f64),
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct RingServer {
    pub id: ServerId,
    pub at: Point,
    pub power: Power,
    pub leads: bool,
}

impl Ring {
    pub(super) fn of(moment: &Moment, groups: &[Vec<ServerId>]) -> Self {
        let states = moment.record.servers(moment.at);
        let gap = if groups.len() > 1 { GROUP_GAP } else { 0.0 };
        let count = states.clone().count();
        let (slots, radius) =
            (count as f64 + gap * groups.len() as f64, if count > 1 { RADIUS } else { 0.0 });
        let mut slot = 0.0;
        let groups = groups.iter().map(|group| {
            let members = states.clone().filter(|(id, _)| group.contains(id)).map(|(id, state)| {
                let unit = direction(slot / slots - 0.25);
                slot += 1.0;
                let at = Point::new(SIZE.0 / 2.0 + unit.x * radius, SIZE.1 / 2.0 + unit.y * radius);
                RingServer { id, at, power: state.power, leads: state.leads }
            });
            let members = members.collect();
            slot += gap;
            members
        });
        Self { groups: groups.collect(), caption: caption(moment), size: SIZE }
    }

    /// Returns the same servers in one row, for a narrow screen.
    pub fn in_a_row(&self) -> Self {
        let (mut groups, mut left) = (self.groups.clone(), 0.0);
        for group in &mut groups {
            for server in group {
                server.at = Point::new(left + CELL / 2.0, CELL / 2.0);
                left += CELL;
            }
            left += CELL * GROUP_GAP / 2.0;
        }
        Self { groups, caption: self.caption.clone(), size: (left - CELL * GROUP_GAP / 2.0, CELL) }
    }

    pub fn servers(&self) -> impl Iterator<Item = &RingServer> + Clone {
        self.groups.iter().flatten()
    }

    /// Returns the group that a server joins if it is dropped here, or `None` if it ends up alone.
    pub fn group_at(&self, at: Point) -> Option<usize> {
        let distances = self
            .groups
            .iter()
            .map(|group| distance(&hull(group.iter().map(|it| it.at).collect()), at));
        let nearest = distances.enumerate().min_by(|one, other| one.1.total_cmp(&other.1));
        nearest.filter(|(_, distance)| *distance < REACH).map(|(position, _)| position)
    }

    /// Returns the group after a server's own, for moving it by keyboard. From the only group, it
    /// goes alone.
    pub fn next_group(&self, moved: ServerId) -> Option<usize> {
        let own = self.groups.iter().position(|group| group.iter().any(|it| it.id == moved))?;
        (self.groups.len() > 1).then_some((own + 1) % self.groups.len())
    }
}

impl RingServer {
    /// Returns the action of a press, and the accessible name that announces it.
    pub fn press(&self) -> (Action, String) {
        let server = self.id;
        match self.power {
            Power::Down => (Action::Restart { server }, format!("Restart {server}")),
            Power::Paused => (Action::Resume { server }, format!("Resume {server}")),
            _ if self.leads => (Action::Crash { server }, format!("Crash {server}, a leader")),
            _ => (Action::Crash { server }, format!("Crash {server}")),
        }
    }
}

fn caption(moment: &Moment) -> String {
    let states = moment.record.servers(moment.at);
    let running = states.clone().filter(|(_, state)| state.power == Power::Up);
    let leaders: Vec<_> = running.clone().filter(|(_, state)| state.leads).map(|it| it.0).collect();
    match moment.protocol {
        None if leaders.is_empty() => "no leader".to_owned(),
        None => format!("{} {}", list(&leaders), plural(leaders.len(), "leads", "lead")),
        Some(Protocol::LongestChain) => {
            format!("no leader; {} of {} mining", running.count(), states.count())
        }
        Some(_) => "no leader, no mining".to_owned(),
    }
}
