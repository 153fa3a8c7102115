//! The count of a joint configuration's copies, which stands beside the logs.

use crate::model::standing::logs::Logs;
use raftbank_bank::base::Index;
use raftbank_view::{Share, Tally};

/// The copies of a joint configuration's block, which needs two majorities.
#[derive(Debug, PartialEq)]
pub(crate) struct Majorities {
    pub index: Index,
    pub old: Share,
    pub new: Share,
}

impl Majorities {
    /// Counts the copies for the latest leader whose configuration is joint, if there is one.
    pub(super) fn of(logs: &Logs) -> Option<Self> {
        let joint = logs.world.leaders().filter(|leader| leader.raft().membership().is_joint());
        let leader = joint.max_by_key(|leader| leader.raft().term())?;
        let index = leader.raft().membership_index();
        let block = leader.block_at(index)?;
        let has_copy = |server| logs.block_of(server, index).as_ref() == Some(block);
        let [new, old] = Tally::of(leader.raft().membership(), has_copy).shares()[..] else {
            return None;
        };
        Some(Self { index, old, new })
    }

    /// Words each count, and says whether it is a majority: `1 of 3 old`.
    pub(crate) fn counts(&self) -> [(String, bool); 2] {
        [(self.old, "old"), (self.new, "new")].map(|(share, name)| {
            (format!("{} of {} {name}", share.counted, share.voters), share.counted >= share.needed)
        })
    }
}
