//! Relates a fork to the partition that caused it, and names that partition's groups.
//!
//! Only a partition has a minority and a majority. Under Bitcoin's rule the chain also forks by
//! accident, when two miners find a block at almost the same time, and that happens during a
//! partition too.

use super::Moment;
use super::grid::{Group, ServerMark};
use raftbank_bank::base::{ServerId, Time};
use raftbank_nakamoto::{BlockNumber, Comparison, Power};
use raftbank_text::count;

/// A time during which the servers were split into the same two or more groups.
pub(super) struct Partition<'a> {
    from: Time,
    /// Its end, or the moment that is shown.
    until: Time,
    groups: &'a [Vec<ServerId>],
}

/// The partitions up to the moment that is shown.
pub(super) struct Partitions<'a> {
    /// The partitions that are over, oldest first.
    ended: Vec<Partition<'a>>,
    current: Option<Partition<'a>>,
}

/// The two groups of a partition that a fork runs between.
pub(super) struct Sides<'a> {
    /// The group that had the branch, and the one that had the main chain.
    pub groups: [&'a [ServerId]; 2],
    /// Whether the servers have since been split in another way.
    pub is_superseded: bool,
}

impl<'a> Partitions<'a> {
    /// Collects the partitions up to `at`, when the servers are in these `groups`.
    pub(super) fn of(comparison: &'a Comparison, at: Time, groups: &'a [Vec<ServerId>]) -> Self {
        // An action at `at` itself may be still to come, so `groups` has the last word.
        let earlier = comparison.groups().take_while(|(since, _)| *since < at);
        let mut ended = Vec::new();
        let mut latest = Partition { from: Time::ZERO, until: at, groups: &[] };
        for (since, groups) in earlier.chain([(at, groups)]) {
            if groups != latest.groups {
                ended.push(Partition { until: since, ..latest });
                latest = Partition { from: since, until: at, groups };
            }
        }
        ended.retain(|partition| partition.groups.len() > 1);
        Self { ended, current: (latest.groups.len() > 1).then_some(latest) }
    }

    pub(super) fn is_split(&self) -> bool {
        self.current.is_some()
    }

    /// Returns the time at which the last partition ended, unless the network is split now.
    pub(super) fn healed_at(&self) -> Option<Time> {
        self.ended.last().filter(|_| !self.is_split()).map(|partition| partition.until)
    }

    /// Returns the sides of the partition that kept a branch apart from the main chain, if one did.
    /// `rival` is the main chain's block at the height of the branch's first.
    pub(super) fn sides(
        &self,
        moment: &Moment,
        branch: &[BlockNumber],
        rival: Option<BlockNumber>,
    ) -> Option<Sides<'a>> {
        let (&first, &tip) = branch.first().zip(branch.last())?;
        let between = |partition: &Partition<'a>| partition.sides(moment, first, rival);
        if let Some(groups) = self.current.as_ref().and_then(between) {
            return Some(Sides { groups, is_superseded: false });
        }

        // The branch's last block may be from just after its partition, or from just before it.
        let mined = moment.record.block(tip).at;
        let next = self.ended.partition_point(|partition| partition.from <= mined);
        let groups = self.ended.iter().skip(next.saturating_sub(1)).take(2).find_map(between)?;
        let is_same = |partition: &Partition| {
            groups.iter().all(|side| partition.groups.iter().any(|group| group == side))
        };
        Some(Sides {
            groups,
            is_superseded: self.current.as_ref().is_some_and(|now| !is_same(now)),
        })
    }
}

impl<'a> Partition<'a> {
    /// Returns the group that alone had the block `first` at the partition's end, and the group
    /// that had its `rival`. If one group had both, the fork was within that group.
    fn sides(
        &self,
        moment: &Moment,
        first: BlockNumber,
        rival: Option<BlockNumber>,
    ) -> Option<[&'a [ServerId]; 2]> {
        let record = moment.record;
        let has = |group: &[ServerId], block: Option<BlockNumber>| {
            record.servers(self.until).any(|(id, state)| {
                group.contains(&id)
                    && state.power == Power::Up
                    && block.is_some_and(|block| record.is_ancestor(block, state.tip))
            })
        };
        let own = self.groups.iter().find(|group| has(group, Some(first)))?;
        let others = self.groups.iter().filter(|group| *group != own);
        if has(own, rival) || others.clone().any(|group| has(group, Some(first))) {
            return None;
        }
        let other = others.max_by_key(|group| (has(group, rival), group.len()))?;
        Some([own, other])
    }
}

/// Names a group of a partition by its share of the servers: `Minority: S1, S2`.
pub(super) fn label(moment: &Moment, group: &[ServerId]) -> String {
    let share = match (2 * group.len()).cmp(&moment.record.servers(moment.at).count()) {
        std::cmp::Ordering::Less => "Minority",
        std::cmp::Ordering::Equal => "Half",
        std::cmp::Ordering::Greater => "Majority",
    };
    format!("{share}: {}", names(group))
}

pub(super) fn names(servers: &[ServerId]) -> String {
    servers.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ")
}

/// Builds the picture of the servers in their groups. It is empty if they are all up and connected.
pub(super) fn picture(moment: &Moment, groups: &[Vec<ServerId>]) -> Vec<Group> {
    let marks = moment.record.servers(moment.at).map(|(id, state)| ServerMark {
        id,
        is_running: state.power == Power::Up,
        leads: state.leads,
    });
    let stopped = marks.clone().filter(|server| !server.is_running).count();
    let describe = |group: &Vec<ServerId>| Group {
        label: match groups.len() {
            1 => format!("Not running: {stopped} of {}", count(group.len(), "server")),
            2 => label(moment, group),
            // More groups leave no room for labels.
            _ => String::new(),
        },
        servers: marks.clone().filter(|server| group.contains(&server.id)).collect(),
        is_tinted: 2 * group.len() <= marks.clone().count(),
    };
    if groups.len() == 1 && stopped == 0 {
        Vec::new()
    } else {
        groups.iter().map(describe).collect()
    }
}
