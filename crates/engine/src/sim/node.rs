//! A server's machine: the disk that outlives it, and the server while it is up.

use super::clock::Clock;
use super::liar::Liar;
use super::schedule::{Entry, Life, Wake};
use crate::base::Span;
use crate::disk::layout::ServerKey;
use crate::disk::{MemoryDisk, Write};
use crate::server::{Batch, Server, Ticket};
use crate::trace::{EventId, StopReason};
use std::collections::VecDeque;

#[derive(Clone, Debug)]
pub struct Node {
    pub(super) disk: MemoryDisk,
    /// True if its disk held a term and a vote before somebody edited it.
    pub(super) had_state: bool,
    /// The time that a sync takes, if it was set for this disk alone.
    pub(super) disk_sync: Option<Span>,
    pub(super) state: State,
    pub(super) life: Life,
    /// Its clock, which keeps running while the server is down.
    pub(super) clock: Clock,
    /// What waits, in its order, while the process is paused; `None` if it is not paused.
    pub(super) waiting: Option<Vec<Entry>>,
    /// True after a planned stop was asked for.
    pub(super) is_stopping: bool,
    /// What its owner does to make it lie.
    pub(super) liar: Liar,
    /// Its next wake-up, if the queue knows of one.
    pub(super) wake: Option<Wake>,
    /// Batches that are staged on the disk, oldest first.
    pub(super) batches: VecDeque<Staged>,
    /// The sync under way.
    pub(super) syncing: Option<Sync>,
    /// How many syncs have begun.
    pub(super) syncs: SyncNumber,
}

/// A sync, by its number among those of its disk. One that is over or was given up is void.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct SyncNumber(pub u64);

/// A sync under way.
#[derive(Clone, Copy, Debug)]
pub(super) struct Sync {
    pub(super) number: SyncNumber,
    /// How many batches it covers, the oldest ones.
    pub(super) batches: usize,
}

/// Whether a server is up.
#[derive(Clone, Debug)]
pub(super) enum State {
    Up(Box<Server>),
    Down(Down),
}

/// Why a server is down.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Down {
    /// Somebody crashed it.
    Crashed,
    /// It stopped by itself or could not start.
    Stopped(StopReason),
}

/// A batch that is not durable yet.
#[derive(Clone, Copy, Debug)]
pub(super) struct Staged {
    pub(super) ticket: Ticket,
    pub(super) writes: usize,
    /// Whether something waits for it.
    pub(super) must_sync: bool,
    /// The event that led to it.
    pub(super) cause: Option<EventId>,
}

impl Node {
    pub(super) fn new(disk: MemoryDisk) -> Self {
        Self {
            disk,
            had_state: false,
            disk_sync: None,
            state: State::Down(Down::Crashed),
            life: Life::default(),
            clock: Clock::default(),
            waiting: None,
            is_stopping: false,
            liar: Liar::default(),
            wake: None,
            batches: VecDeque::new(),
            syncing: None,
            syncs: SyncNumber::default(),
        }
    }

    /// The server, if it is up.
    pub fn server(&self) -> Option<&Server> {
        match &self.state {
            State::Up(server) => Some(server),
            State::Down(_) => None,
        }
    }

    /// Why it is down, if it is.
    pub fn down(&self) -> Option<&Down> {
        match &self.state {
            State::Up(_) => None,
            State::Down(why) => Some(why),
        }
    }

    /// True if its process is paused.
    pub fn is_paused(&self) -> bool {
        self.waiting.is_some()
    }

    /// Its machine's clock.
    pub fn clock(&self) -> Clock {
        self.clock
    }

    pub fn disk(&self) -> &MemoryDisk {
        &self.disk
    }

    pub(super) fn has_state(&self) -> bool {
        self.disk.image().contains_key(ServerKey::State.to_string().as_str())
    }

    pub(super) fn server_mut(&mut self) -> Option<&mut Server> {
        match &mut self.state {
            State::Up(server) => Some(server),
            State::Down(_) => None,
        }
    }

    /// Gives the disk a batch, which is durable only after a sync.
    pub(super) fn stage(&mut self, batch: Batch, cause: Option<EventId>) {
        let Batch { ticket, must_sync, .. } = batch;
        let staged = Staged { ticket, writes: batch.writes.len(), must_sync, cause };
        self.batches.push_back(staged);
        batch.writes.into_iter().for_each(|write| self.disk.stage(write));
        let writes: usize = self.batches.iter().map(|batch| batch.writes).sum();
        assert_eq!(writes, self.disk.staged().len(), "every staged write belongs to a batch");
    }

    /// Begins a sync of all that is staged, if it is time to. A sync for which nothing waits makes
    /// way for one for which something does, and so never costs anybody time.
    pub(super) fn begin_sync(&mut self) -> Option<SyncNumber> {
        let covered = self.syncing.map_or(0, |sync| sync.batches);
        let is_waited_for = |batch: &Staged| batch.must_sync;
        let must_go_on = self.batches.iter().take(covered).any(is_waited_for);
        let must_begin = self.batches.iter().skip(covered).any(is_waited_for);
        let is_idle = covered == 0 && !self.batches.is_empty();
        if !is_idle && (must_go_on || !must_begin) {
            return None;
        }
        self.syncs.0 += 1;
        self.syncing = Some(Sync { number: self.syncs, batches: self.batches.len() });
        Some(self.syncs)
    }

    /// How many writes the current sync covers.
    pub(super) fn syncing_writes(&self) -> usize {
        let batches = self.syncing.map_or(0, |sync| sync.batches);
        self.batches.iter().take(batches).map(|batch| batch.writes).sum()
    }

    /// The writes that the current sync will make durable.
    pub(super) fn syncing(&self) -> Vec<Write> {
        self.disk.staged().take(self.syncing_writes()).cloned().collect()
    }

    /// Ends the life of the server; the disk stays.
    pub(super) fn end_life(&mut self, why: Down) {
        self.state = State::Down(why);
        self.life = self.life.next();
        self.is_stopping = false;
        self.liar.end_life();
        self.wake = None;
        self.batches.clear();
        self.syncing = None;
    }
}
