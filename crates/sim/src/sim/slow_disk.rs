//! The action that makes one server's disk slow.
//!
//! A server acknowledges nothing before its disk has synced. So a slow follower falls behind, and a
//! slow leader delays every commit. The speed belongs to the machine, and lasts through restarts.

use super::schedule::Due;
use super::{ActError, World};
use raftbank_bank::base::{ServerId, Span};

/// The longest time that a sync may take.
pub(super) const SYNC_LONGEST: Span = Span::secs(10);

impl World {
    /// Returns the time that a sync of this server's disk takes.
    pub fn disk_sync(&self, id: ServerId) -> Span {
        self.node(id).and_then(|node| node.disk_sync).unwrap_or(self.config().disk_sync)
    }

    pub(super) fn check_disk_sync(&self, id: ServerId, sync: Span) -> Result<(), ActError> {
        self.check_server(id)?;
        if sync > SYNC_LONGEST {
            return Err(ActError::DiskSync(sync));
        }
        Ok(())
    }

    /// Sets a disk's sync time. A sync in progress ends as planned, or after the new time if that
    /// comes first.
    pub(super) fn set_disk_sync(&mut self, id: ServerId, sync: Span) {
        let node = self.machine(id);
        node.disk_sync = Some(sync);
        if let Some(current) = node.syncing {
            self.schedule.push(self.schedule.now + sync, Due::Sync(id, current.number));
        }
    }
}
