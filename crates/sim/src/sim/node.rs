//! A simulated machine: its disk and clock, which survive crashes, and the server process while it
//! is up.
//!
//! A server hands its writes over in *batches*. They are *staged* first, where a crash may lose
//! them. A *sync* takes a while, and makes durable the batches that were staged when it began.

use super::clock::Clock;
use super::liar::Liar;
use super::schedule::{Entry, Incarnation, Wake};
use crate::trace::{EventId, StopReason};
use raftbank_bank::base::Span;
use raftbank_bank::disk::layout::ServerKey;
use raftbank_bank::disk::{MemoryDisk, Write};
use raftbank_bank::server::{Batch, Server, Ticket};
use std::collections::VecDeque;

/// The machine of one server.
#[derive(Clone, Debug)]
pub struct Node {
    pub(super) disk: MemoryDisk,
    /// Whether the disk held a term and a vote before it was edited.
    pub(super) had_state: bool,
    /// Whether its server is known never to have run with anything on this disk. Updated when the
    /// server goes down.
    pub(super) is_unused: bool,
    /// The time that a sync takes, if it was set for this disk alone.
    pub(super) disk_sync: Option<Span>,
    pub(super) state: State,
    /// The number of times that the server has gone down.
    pub(super) incarnation: Incarnation,
    /// The machine's clock, which keeps running while the server is down.
    pub(super) clock: Clock,
    /// The entries that fell due while the process is paused, in order. `None` if it is not paused.
    pub(super) waiting: Option<Vec<Entry>>,
    /// The graceful shutdown in progress.
    pub(super) shutdown: Option<Shutdown>,
    /// The wrapper that can make the server Byzantine.
    pub(super) liar: Liar,
    /// The server's next timer, if one is scheduled.
    pub(super) wake: Option<Wake>,
    /// Batches that are staged on the disk, oldest first.
    pub(super) batches: VecDeque<Staged>,
    /// The sync in progress.
    pub(super) syncing: Option<Sync>,
    /// The number of syncs started.
    pub(super) syncs: SyncNumber,
}

/// The sequence number of a disk's sync. It tells whether a scheduled completion is stale.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct SyncNumber(pub u64);

/// A sync in progress.
#[derive(Clone, Copy, Debug)]
pub(super) struct Sync {
    pub(super) number: SyncNumber,
    /// The number of batches that it covers, from the oldest on.
    pub(super) batches: usize,
}

/// The stage of a graceful shutdown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Shutdown {
    HandingOver,
    /// The server waits until the batches up to this ticket are durable.
    Syncing(Ticket),
}

/// Whether a server is up.
#[derive(Clone, Debug)]
pub(super) enum State {
    Up(Box<Server>),
    Down(Down),
}

/// The reason why a server is down.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Down {
    /// A crash action took it down.
    Crashed,
    /// It stopped by itself or could not start.
    Stopped(StopReason),
}

/// A batch that is not durable yet.
#[derive(Clone, Copy, Debug)]
pub(super) struct Staged {
    /// The batch's sequence number, by which the server is told that it is durable.
    pub(super) ticket: Ticket,
    pub(super) writes: usize,
    /// Whether the server is waiting for the batch to be durable.
    pub(super) must_sync: bool,
    /// The event that led to the batch.
    pub(super) cause: Option<EventId>,
}

impl Node {
    pub(super) fn new(disk: MemoryDisk) -> Self {
        Self {
            disk,
            had_state: false,
            is_unused: false,
            disk_sync: None,
            state: State::Down(Down::Crashed),
            incarnation: Incarnation::default(),
            clock: Clock::default(),
            waiting: None,
            shutdown: None,
            liar: Liar::default(),
            wake: None,
            batches: VecDeque::new(),
            syncing: None,
            syncs: SyncNumber::default(),
        }
    }

    /// Returns the server, if it is up.
    pub fn server(&self) -> Option<&Server> {
        match &self.state {
            State::Up(server) => Some(server),
            State::Down(_) => None,
        }
    }

    /// Returns the reason why the server is down, if it is.
    pub fn down(&self) -> Option<&Down> {
        match &self.state {
            State::Up(_) => None,
            State::Down(why) => Some(why),
        }
    }

    /// Whether the server's process is paused.
    pub fn is_paused(&self) -> bool {
        self.waiting.is_some()
    }

    /// Whether the server was asked to stop, and is still up.
    pub fn is_stopping(&self) -> bool {
        self.shutdown.is_some()
    }

    pub fn clock(&self) -> Clock {
        self.clock
    }

    pub fn disk(&self) -> &MemoryDisk {
        &self.disk
    }

    /// Whether the disk has the record with the server's term and vote.
    pub(super) fn has_state(&self) -> bool {
        self.disk.image().contains_key(ServerKey::State.to_string().as_str())
    }

    pub(super) fn server_mut(&mut self) -> Option<&mut Server> {
        match &mut self.state {
            State::Up(server) => Some(server),
            State::Down(_) => None,
        }
    }

    /// Stages a batch on the disk. It is durable only after a sync.
    pub(super) fn stage(&mut self, batch: Batch, cause: Option<EventId>) {
        let Batch { ticket, must_sync, .. } = batch;
        let staged = Staged { ticket, writes: batch.writes.len(), must_sync, cause };
        self.batches.push_back(staged);
        batch.writes.into_iter().for_each(|write| self.disk.stage(write));
        let writes: usize = self.batches.iter().map(|batch| batch.writes).sum();
        assert_eq!(writes, self.disk.staged().len(), "every staged write belongs to a batch");
    }

    /// Starts a sync of all staged batches, if one is needed. A sync that the server is not waiting
    /// for is replaced by one that it is waiting for, and so never adds latency.
    pub(super) fn begin_sync(&mut self) -> Option<SyncNumber> {
        let covered = self.syncing.map_or(0, |sync| sync.batches);
        let is_waited_for = |batch: &Staged| batch.must_sync;
        let current_is_urgent = self.batches.iter().take(covered).any(is_waited_for);
        let next_is_urgent = self.batches.iter().skip(covered).any(is_waited_for);
        let is_idle_with_work = covered == 0 && !self.batches.is_empty();
        let replaces_current = next_is_urgent && !current_is_urgent;
        if !is_idle_with_work && !replaces_current {
            return None;
        }

        // The new number makes the scheduled end of a replaced sync stale.
        self.syncs.0 += 1;
        self.syncing = Some(Sync { number: self.syncs, batches: self.batches.len() });
        Some(self.syncs)
    }

    /// Returns the writes that the current sync will make durable.
    pub(super) fn writes_being_synced(&self) -> Vec<Write> {
        let batches = self.syncing.map_or(0, |sync| sync.batches);
        let writes: usize = self.batches.iter().take(batches).map(|batch| batch.writes).sum();
        self.disk.staged().take(writes).cloned().collect()
    }

    /// Ends the server process. The disk stays.
    pub(super) fn go_down(&mut self, why: Down) {
        // The disk counts as used once a server has run with anything on it.
        self.is_unused &= self.server().is_none() || self.disk.image().is_empty();
        self.state = State::Down(why);
        self.incarnation = self.incarnation.next();
        self.shutdown = None;
        self.liar.go_down();
        self.wake = None;
        self.batches.clear();
        self.syncing = None;
    }
}
