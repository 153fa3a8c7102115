//! Log repair. In the paper's Figure 2, a new leader backs up by one entry for each rejection. With
//! fast backup (paper §5.3), it skips a whole term of the follower's log.

use crate::logs::{Logs, has, last, shared};
use crate::{Election, Violation};
use raftbank_raft::Position;
use raftbank_raft::base::{ServerId, Term};

/// The messages with which a new leader makes one follower's log match its own.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Repair {
    pub leader: ServerId,
    pub follower: ServerId,
    /// The term that the leader has just won.
    pub term: Term,
    pub exchanges: Vec<Exchange>,
}

/// One AppendEntries and its reply.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Exchange {
    /// `prevLogIndex` and `prevLogTerm`.
    pub previous: Position,
    pub entries: Vec<Term>,
    /// Whether the leader has just appended the entry that it sends.
    pub is_new_entry: bool,
    pub reply: Reply,
    pub after: Logs,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reply {
    /// The follower's log ends before `prevLogIndex`.
    TooShort,
    /// Its entry at `prevLogIndex` has this term.
    OtherTerm(Term),
    Accepted {
        deleted: usize,
    },
}

/// The rule by which a leader lowers nextIndex after a rejection.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Backup {
    #[default]
    OneEntry,
    /// The follower reports where its log ends, or its conflicting term and where that begins. The
    /// leader goes back to there, or to its own last entry of that term if it has one.
    Fast,
}

impl Backup {
    /// Returns the next prevLogIndex, after the follower has rejected `previous`.
    pub(crate) fn retry_after(self, leader: &[Term], follower: &[Term], previous: usize) -> usize {
        match (self, follower.get(previous - 1)) {
            (Self::OneEntry, _) => previous - 1,
            (Self::Fast, None) => follower.len(),
            (Self::Fast, Some(term)) => {
                match leader[..previous].iter().rposition(|own| own == term) {
                    Some(own) => own + 1,
                    None => follower.partition_point(|earlier| earlier < term),
                }
            }
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RepairError {
    #[error("there is no log for {0}")]
    NoSuchServer(ServerId),
    #[error("a leader does not repair itself; choose another follower")]
    SameServer,
    #[error("{0} cannot win the next election, so it repairs nobody")]
    NotElectable(ServerId),
    #[error("these logs violate “{}”, which log repair relies on", .0.property())]
    Inconsistent(Violation),
}

impl Repair {
    /// Repairs a follower, backing up by one entry for each rejection.
    pub fn of(logs: &Logs, leader: ServerId, follower: ServerId) -> Result<Self, RepairError> {
        Self::with_backup(logs, leader, follower, Backup::OneEntry)
    }

    pub fn with_backup(
        logs: &Logs,
        leader: ServerId,
        follower: ServerId,
        backup: Backup,
    ) -> Result<Self, RepairError> {
        logs.check_consistency().map_err(RepairError::Inconsistent)?;
        if let Some(server) = [leader, follower].into_iter().find(|server| !logs.is_known(*server))
        {
            return Err(RepairError::NoSuchServer(server));
        } else if leader == follower {
            return Err(RepairError::SameServer);
        } else if Election::new(logs, &[]).can_win(leader) == Some(false) {
            return Err(RepairError::NotElectable(leader));
        }
        let term = logs.current_term().next();
        let mut repair = Self { leader, follower, term, exchanges: Vec::new() };

        // The leader starts at the end of its log, and backs up until the follower has the previous
        // entry. The message after that is accepted.
        let (mut logs, end) = (logs.clone(), logs[leader].len());
        let mut previous = end;
        while !has(&logs[follower], last(&logs[leader][..previous])) {
            repair.send(&mut logs, previous, false);
            previous = backup.retry_after(&logs[leader], &logs[follower], previous);
        }
        repair.send(&mut logs, previous, false);
        // Extra entries conflict with nothing until the leader has an entry of its own there.
        if logs[follower].len() > end {
            logs.log_mut(leader).push(term);
            repair.send(&mut logs, end, true);
        }
        Ok(repair)
    }

    pub fn rejections(&self) -> usize {
        let replies = self.exchanges.iter().map(|exchange| exchange.reply);
        replies.filter(|reply| !matches!(reply, Reply::Accepted { .. })).count()
    }

    /// Sends the leader's entries after index `previous`, and records the exchange.
    fn send(&mut self, logs: &mut Logs, previous: usize, is_new_entry: bool) {
        let log = logs[self.leader].to_vec();
        let (before, entries) = log.split_at(previous);
        let own = logs.log_mut(self.follower);
        let reply = if !has(own, last(before)) {
            own.get(previous - 1).map_or(Reply::TooShort, |term| Reply::OtherTerm(*term))
        } else if own.starts_with(&log) {
            Reply::Accepted { deleted: 0 }
        } else {
            let deleted = own.len() - shared(own, &log);
            own.clone_from(&log);
            Reply::Accepted { deleted }
        };
        let previous = last(before);
        let entries = entries.to_vec();
        let after = logs.clone();
        self.exchanges.push(Exchange { previous, entries, is_new_entry, reply, after });
    }
}
