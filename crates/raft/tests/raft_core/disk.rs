//! The entry type, the disk and the state machine of the test cluster.

use raftbank_raft::base::{Index, Membership, Term};
use raftbank_raft::{Entry, HardState, Position, Snapshot, Stored, Writes};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// A log entry, identified by a name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Proposal {
    pub term: Term,
    pub name: String,
    pub membership: Option<Membership>,
}

impl Proposal {
    pub(crate) fn new(term: Term, name: &str) -> Self {
        Self { term, name: name.to_owned(), membership: None }
    }

    /// Creates an entry that changes the membership, named after the new one.
    pub(crate) fn change(term: Term, membership: Membership) -> Self {
        Self { term, name: membership.to_string(), membership: Some(membership) }
    }
}

impl Entry for Proposal {
    fn term(&self) -> Term {
        self.term
    }

    fn size(&self) -> usize {
        self.name.len()
    }

    fn membership(&self) -> Option<&Membership> {
        self.membership.as_ref()
    }
}

/// A server's durable state.
#[derive(Clone, Debug, Default)]
pub(crate) struct Disk {
    pub hard_state: HardState,
    pub snapshot: Option<Snapshot>,
    /// The entries after the snapshot.
    pub log: Vec<Proposal>,
}

/// One atomic write of a `Ready`. A crash can happen between any two.
#[derive(Clone, Debug)]
pub(crate) enum Write {
    HardState(HardState),
    Truncate(Index),
    Snapshot(Snapshot),
    Append(Index, Proposal),
}

impl Disk {
    pub(crate) fn apply(&mut self, write: Write) {
        match write {
            Write::HardState(hard_state) => self.hard_state = hard_state,
            Write::Truncate(from) => {
                assert!(from <= self.last_index(), "a truncation that removes nothing");
                assert!(from > self.base(), "a truncation within the snapshot");
                self.log.truncate((from.0 - self.base().0) as usize - 1);
            }
            Write::Snapshot(snapshot) => {
                assert!(snapshot.last.index > self.base(), "a snapshot that goes back");
                let replaced = snapshot.last.index.0 - self.base().0;
                self.log.drain(..self.log.len().min(replaced as usize));
                self.snapshot = Some(snapshot);
            }
            Write::Append(index, entry) => {
                assert!(entry.term <= self.hard_state.term, "an entry before its term");
                self.log.push(entry);
                assert_eq!(index, self.last_index(), "an append that does not follow");
            }
        }
    }

    /// Converts to the crate's own `Stored`.
    pub(crate) fn stored(&self) -> Stored<Proposal> {
        let Self { hard_state, snapshot, log } = self.clone();
        Stored { hard_state, snapshot, log }
    }

    /// Returns the position of the last entry.
    pub(crate) fn end(&self) -> Position {
        let snapshot = self.snapshot.as_ref().map_or(Position::default(), |snapshot| snapshot.last);
        let term = self.log.last().map_or(snapshot.term, |last| last.term);
        Position { term, index: self.last_index() }
    }

    /// Returns the snapshot's last index, or 0.
    pub(crate) fn base(&self) -> Index {
        self.snapshot.as_ref().map_or(Index::ZERO, |snapshot| snapshot.last.index)
    }

    pub(crate) fn last_index(&self) -> Index {
        Index(self.base().0 + self.log.len() as u64)
    }
}

/// Serializes the state machine, which is the list of applied names, for a snapshot.
pub(crate) fn state_as_bytes<'a>(names: impl Iterator<Item = &'a String>) -> Arc<[u8]> {
    names.map(|name| format!("{name}\n")).collect::<String>().into_bytes().into()
}

pub(crate) fn state_of(snapshot: &Snapshot) -> Vec<String> {
    String::from_utf8_lossy(&snapshot.data).lines().map(str::to_owned).collect()
}

/// Splits writes into atomic steps, in order. With `in_one_step`, all changes to the log are one
/// step, so that a crash cannot move its end backwards.
pub(crate) fn steps(writes: Writes<Proposal>, in_one_step: bool) -> Vec<Vec<Write>> {
    let writes = in_order(writes);
    if !in_one_step {
        return writes.map(|write| vec![write]).collect();
    }
    let (first, log): (Vec<_>, Vec<_>) =
        writes.partition(|write| matches!(write, Write::HardState(_)));
    [first, log].into_iter().filter(|step| !step.is_empty()).collect()
}

pub(crate) fn in_order(writes: Writes<Proposal>) -> impl Iterator<Item = Write> {
    let hard_state = writes.hard_state.map(Write::HardState);
    let truncation = writes.truncate_from.map(Write::Truncate);
    let snapshot = writes.snapshot.map(Write::Snapshot);
    let appends = writes.append.into_iter().map(|(index, entry)| Write::Append(index, entry));
    hard_state.into_iter().chain(truncation).chain(snapshot).chain(appends)
}
