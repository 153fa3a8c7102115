//! A server's persistent state, rebuilt from a journal of writes.

use super::{HardState, Snapshot, Writes};
use crate::base::Index;
use serde::{Deserialize, Serialize};

/// A server's persistent state: everything that [`Raft::try_new`](super::Raft::try_new) needs to
/// restart it.
///
/// Append each [`Writes`] to a journal and sync it. After a crash, apply them again in order. To
/// shorten the journal, start a new one with this whole value.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stored<E> {
    pub hard_state: HardState,
    pub snapshot: Option<Snapshot>,
    /// The entries after the snapshot, or all entries if there is none.
    pub log: Vec<E>,
}

/// The state of a server that has never run.
impl<E> Default for Stored<E> {
    fn default() -> Self {
        Self { hard_state: HardState::default(), snapshot: None, log: Vec::new() }
    }
}

impl<E> Stored<E> {
    /// Applies the writes of one `Ready`.
    ///
    /// # Panics
    /// If they do not follow the earlier writes, because some were skipped or applied twice.
    /// [`Stored::try_apply`] returns an error instead.
    pub fn apply(&mut self, writes: Writes<E>) {
        self.hard_state = writes.hard_state.unwrap_or(self.hard_state);
        if let Some(from) = writes.truncate_from {
            let kept = self.count_before(from);
            assert!(kept < self.log.len(), "a truncation takes something away");
            self.log.truncate(kept);
        }
        if let Some(snapshot) = writes.snapshot {
            let replaced = self.count_before(snapshot.last.index.next());
            self.log.drain(..replaced.min(self.log.len()));
            self.snapshot = Some(snapshot);
        }
        for (index, entry) in writes.append {
            assert!(self.count_before(index) == self.log.len(), "entries follow each other");
            self.log.push(entry);
        }
    }

    /// Returns the offset of `index` in `log`, which may be beyond its end.
    fn count_before(&self, index: Index) -> usize {
        let base = self.snapshot.as_ref().map_or(0, |snapshot| snapshot.last.index.0);
        let count = index.0.checked_sub(base + 1).expect("a snapshot stands for what is before");
        usize::try_from(count).expect("a log fits into memory")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Position;
    use crate::base::{Membership, ServerId, Term};

    /// Builds writes whose entries are single characters.
    fn writes(truncate_from: Option<u64>, append: &[(u64, char)]) -> Writes<char> {
        Writes {
            hard_state: None,
            truncate_from: truncate_from.map(Index),
            snapshot: None,
            append: append.iter().map(|(index, entry)| (Index(*index), *entry)).collect(),
            must_sync: true,
        }
    }

    fn snapshot(index: u64) -> Option<Snapshot> {
        let last = Position { term: Term(1), index: Index(index) };
        let membership = Membership::of(ServerId::new(1));
        Some(Snapshot { last, membership, data: [1].into() })
    }

    #[test]
    fn writes_are_carried_out_in_the_order_of_their_fields() {
        let mut stored = Stored::default();
        stored.apply(writes(None, &[(1, 'a'), (2, 'b'), (3, 'c')]));
        stored.apply(writes(Some(2), &[(2, 'B'), (3, 'C'), (4, 'D')]));
        assert_eq!(stored.log, ['a', 'B', 'C', 'D']);
        stored.apply(Writes { snapshot: snapshot(2), ..writes(Some(4), &[(4, 'd')]) });
        assert_eq!(stored.log, ['C', 'd'], "what the snapshot stands for is gone");
        stored.apply(Writes { snapshot: snapshot(9), ..writes(None, &[(10, 'e')]) });
        assert_eq!(stored.log, ['e'], "it is beyond the log's end");
        stored.apply(writes(None, &[]));
        assert_eq!(stored.snapshot, snapshot(9));
    }

    #[test]
    #[should_panic(expected = "entries follow each other")]
    fn a_gap_is_refused() {
        Stored::default().apply(writes(None, &[(2, 'b')]));
    }
}
