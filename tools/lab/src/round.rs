//! One simulated term. A list of them is a history that leads to an exercise's logs, or a future
//! that follows from them.

use crate::logs::Logs;
use raftbank_raft::base::{ServerId, Term};
use std::iter;

/// One term: a server wins an election, appends entries, and replicates part of its log to some
/// followers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Round {
    pub term: Term,
    pub leader: ServerId,
    /// The servers that vote for the leader, itself included.
    pub voters: Vec<ServerId>,
    /// The number of entries that the leader appends.
    pub appended: usize,
    /// The followers whose logs change. Each then has the leader's log up to this index.
    pub copies: Vec<(ServerId, usize)>,
    pub after: Logs,
}

impl Logs {
    /// Simulates one term. A follower that already has the copied entries keeps its whole log.
    pub(crate) fn lead(
        &mut self,
        term: Term,
        leader: ServerId,
        appended: usize,
        copies: impl IntoIterator<Item = (ServerId, usize)>,
    ) -> Round {
        assert!(self.can_win(leader), "{leader} cannot win with {self:?}");
        let voters = self.voters(leader);
        self.log_mut(leader).extend(iter::repeat_n(term, appended));
        let log = self[leader].to_vec();
        let changes =
            |(follower, end): &(ServerId, usize)| !self[*follower].starts_with(&log[..*end]);
        let mut copies: Vec<_> = copies.into_iter().filter(changes).collect();
        copies.sort();
        for (follower, end) in &copies {
            *self.log_mut(*follower) = log[..*end].to_vec();
        }
        Round { term, leader, voters, appended, copies, after: self.clone() }
    }
}
