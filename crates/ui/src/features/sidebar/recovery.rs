//! The state that servers read from their disks: one after its restart, or all when the page opens.

use crate::base::{Index, ServerId, Term, Time};
use crate::model::queries::actions::is_cut;
use crate::server::Fact;
use crate::sim::{Down, World};
use crate::trace::{Event, EventKind, StopReason, Trace};
use serde::{Deserialize, Serialize};

/// The state that one server recovered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Restart {
    pub server: ServerId,
    /// The last index that its snapshot covers, if it has one.
    pub snapshot: Option<Index>,
    /// The number of blocks, without those in the snapshot.
    pub blocks: usize,
    pub term: Term,
    pub vote: Option<ServerId>,
}

impl Restart {
    /// Reads the event of a server's start. Returns `None` for any other event.
    pub fn of(event: &Event) -> Option<Self> {
        let EventKind::Server(server, Fact::Recovered { term, vote, snapshot, blocks }) =
            &event.what
        else {
            return None;
        };
        let snapshot = snapshot.as_ref().map(|snapshot| snapshot.height());
        Some(Self { server: *server, snapshot, blocks: blocks.len(), term: *term, vote: *vote })
    }

    fn last_index(&self) -> Index {
        Index(self.snapshot.unwrap_or(Index::ZERO).0 + self.blocks as u64)
    }
}

/// The faults that end when the page is closed, because no disk records them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Faults {
    crashed: Vec<ServerId>,
    partitioned: bool,
}

impl Faults {
    pub fn of(world: &World) -> Self {
        let crashed = world.nodes().filter(|(_, node)| node.down() == Some(&Down::Crashed));
        Self { crashed: crashed.map(|(id, _)| id).collect(), partitioned: is_cut(world) }
    }
}

/// The state that a whole bank recovered from the browser's storage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recovery {
    /// The number of servers that started.
    pub started: usize,
    /// The servers that refused to start.
    pub refused: Vec<ServerId>,
    /// The last index of the shortest recovered chain.
    pub shortest: Index,
    /// The last index of the longest recovered chain.
    pub longest: Index,
    /// Whether a server has a snapshot in place of its first blocks.
    pub has_snapshot: bool,
    /// The number of servers that were crashed when the page was left, and have started.
    pub crashes_ended: usize,
    pub partition_ended: bool,
    /// The server that "Why?" explains.
    pub example: ServerId,
}

impl Recovery {
    /// Reads the start of a run. Returns `None` if there is nothing to tell: no server started, or
    /// there were neither blocks nor faults.
    pub fn of(trace: &Trace, before: &Faults) -> Option<Self> {
        let start =
            trace.iter().take_while(|it| it.at == Time::ZERO).filter(|it| it.cause.is_none());
        let started: Vec<Restart> = start.clone().filter_map(Restart::of).collect();
        let refused = start.filter_map(|event| match event.what {
            EventKind::Stopped(server, StopReason::Unreadable(_)) => Some(server),
            _ => None,
        });
        let refused: Vec<ServerId> = refused.collect();
        let ends = started.iter().map(Restart::last_index);
        let recovery = Self {
            started: started.len(),
            shortest: ends.clone().min()?,
            longest: ends.max()?,
            has_snapshot: started.iter().any(|it| it.snapshot.is_some()),
            crashes_ended: started.iter().filter(|it| before.crashed.contains(&it.server)).count(),
            partition_ended: before.partitioned,
            example: refused.first().copied().unwrap_or(started.first()?.server),
            refused,
        };
        // Without a term, no server has ever run, so a note of faults is about a deleted bank.
        let has_run = started.iter().any(|it| it.term > Term::default());
        (recovery.longest > Index::ZERO || (has_run && *before != Faults::default()))
            .then_some(recovery)
    }
}
