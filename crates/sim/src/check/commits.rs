//! Follows what the servers commit and apply, and so extends the checkers' committed chain.
//!
//! A server reports a higher commit index before it reports the blocks from the same message. So
//! its [`CommitReport`] waits until the copy of its log has caught up, and is checked only then.

use super::phantom_reads;
use super::violations::Moment;
use super::{Checkers, agreement, money, progress};
use crate::trace::EventKind;
use raftbank_bank::base::{AccountId, Index, ServerId};
use raftbank_bank::chain::Block;
use raftbank_bank::server::Fact;

/// A server's report of its commit index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct CommitReport {
    pub server: ServerId,
    pub height: Index,
    pub moment: Moment,
    /// Whether the index was read from disk. It was then committed before the restart, under the
    /// membership of that time.
    pub is_inherited: bool,
}

impl Checkers {
    /// Checks the pending commit index, unless the next event changes the same server's log.
    pub(super) fn check_pending_commit(&mut self, next: &EventKind) {
        let Some(report) = self.pending_commit else { return };
        let CommitReport { server, height, moment, is_inherited } = report;
        let is_log_change = |fact: &Fact| {
            matches!(
                fact,
                Fact::Truncated(_)
                    | Fact::Appended(_)
                    | Fact::SnapshotTaken(_)
                    | Fact::SnapshotInstalled { .. }
            )
        };
        if matches!(next, EventKind::Server(id, fact) if *id == server && is_log_change(fact)) {
            return;
        }

        // A violation gets the number and time of the report's event, and not of the event that has
        // ended the wait.
        self.pending_commit = None;
        self.violations.set_moment(moment);
        self.commit(server, height, is_inherited);
        phantom_reads::check(&mut self.violations, &self.committed, &self.replicas);
    }

    /// Checks a server's new commit index, and extends the committed chain if it is the highest
    /// yet.
    fn commit(&mut self, server: ServerId, height: Index, is_inherited: bool) {
        // This call creates the checkers' copy of the server, if there is none yet.
        self.replica(server);
        let Self { violations, committed, replicas, disks, answers, live, members, .. } = self;
        let replica = replicas.get_mut(&server).expect("the server is known");

        // The report must agree with the server's own log, and with what others have committed.
        let agrees = agreement::claimed(violations, committed, replica, height);
        progress::committed(violations, replica, height);
        replica.committed = height;
        progress::heights(violations, replica);

        // The first server to commit a block defines the chain there. The block is re-executed.
        let term = replica.term;
        let before = committed.height();
        if agrees {
            for at in before.0 + 1..=height.min(replica.log.last()).0 {
                let Some(entry) = replica.log.get(Index(at)) else { break };
                committed.push(violations, &entry.block, term);
                live.committed(violations, &entry.block);
                members.committed(violations, &entry.block);
            }
        }

        // Newly committed blocks must be safe from now on: on a quorum of disks, and in the log of
        // every server that leads a later term or could win an election.
        if committed.height() > before {
            answers.forget_below(committed.base());
            if is_inherited {
                committed.inherit();
                disks.inherited(violations, committed);
            } else {
                disks.extended(violations, committed, replica);
            }
            agreement::extended(violations, committed, term, replicas.values());
            for replica in replicas.values().filter(|replica| !disks.is_damaged(replica.id)) {
                agreement::may_lead(violations, committed, replica);
            }
        }
    }

    /// Checks a block that a server has applied, and the balances that it reports after it.
    pub(super) fn applied(
        &mut self,
        server: ServerId,
        block: &Block,
        balances: &[(AccountId, u64)],
    ) {
        let height = block.height();
        // An applied block counts as committed, even if that was not reported. It was not read from
        // a disk, so it is not inherited (`false`).
        if height > self.replica(server).committed {
            self.commit(server, height, false);
        }
        self.place_from_block(block);
        let Self { violations, committed, replicas, answers, .. } = self;
        let replica = replicas.get_mut(&server).expect("the server is known");
        agreement::applied(violations, committed, replica, block);
        replica.applied = height;
        progress::heights(violations, replica);
        money::applied(violations, committed, server, block, balances);

        // A different block may also undo what a client was told.
        if committed.block(height).is_some_and(|agreed| agreed.hash() != block.hash()) {
            answers.contradicted(violations, committed, server, block);
        }
    }
}
