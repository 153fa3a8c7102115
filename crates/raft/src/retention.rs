//! The compacted entries that a leader keeps in memory for followers that still need them.
//!
//! While a snapshot travels to a distant follower, the log grows. If the leader compacts again
//! meanwhile, the entries after that snapshot are gone, the follower needs another one, and so on for
//! as long as the load lasts. So [`Raft::compact_retaining`] lets the leader go on sending from a
//! longer log than the one on its disk.
//!
//! That log is bounded. It reaches back at most [`MAX_RETAINED_ENTRIES`] before the snapshot, and
//! only as far as some follower needs that has answered within the longest election timeout. It is
//! never written, so it takes no room on the disk, and it ends with the leadership.

use super::log::Log;
use super::{Entry, Raft, State};
use crate::base::Index;
use std::sync::Arc;

/// The most entries that a leader keeps for its followers although its snapshot replaces them. A
/// follower that is further behind is sent the snapshot.
pub const MAX_RETAINED_ENTRIES: u64 = 1024;

impl<E: Entry> Raft<E> {
    /// Like [`Raft::compact`], and with the same writes. But a leader keeps in memory those of the
    /// replaced entries that a live follower still needs, [`MAX_RETAINED_ENTRIES`] at most.
    ///
    /// # Panics
    /// As [`Raft::compact`] does.
    pub fn compact_retaining(&mut self, at: Index, data: Arc<[u8]>) {
        let retained = match &mut self.state {
            State::Leader(leader) => leader.retained.take().or_else(|| Some(self.log.clone())),
            _ => None,
        };
        self.compact(at, data);
        if let State::Leader(leader) = &mut self.state {
            leader.retained = retained;
        }
        self.trim_retained();
    }

    /// The log that this server can send from: [`Raft::log`], and before it what a leader retains.
    pub fn retained_log(&self) -> &Log<E> {
        match &self.state {
            State::Leader(leader) => leader.retained.as_ref().unwrap_or(&self.log),
            _ => &self.log,
        }
    }

    /// Drops the retained entries that no live follower within the bound needs.
    pub(super) fn trim_retained(&mut self) {
        let State::Leader(leader) = &mut self.state else { return };
        let Some(retained) = &mut leader.retained else { return };
        let (first, base) = (retained.base().index, self.log.base().index);
        let within_bound = Index(base.0.saturating_sub(MAX_RETAINED_ENTRIES))..base;
        let needed = (leader.progress.values())
            .filter(|progress| progress.is_live(leader.heartbeat_timer.armed, &self.config))
            .filter_map(|progress| progress.needs_entries_after(first))
            .filter(|needed| within_bound.contains(needed))
            .min();
        match needed {
            Some(needed) if needed > first => retained.compact(needed),
            Some(_) => {}
            None => leader.retained = None,
        }
    }
}
