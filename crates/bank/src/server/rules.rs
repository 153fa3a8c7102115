//! A server's behaviour when one of its [`Rule`]s is switched off.
//!
//! A user can switch off a safety rule to see what it protects. With all rules on, none of the
//! unsafe branches below is taken, so this file can be skipped on a first reading.

use super::rejection::Rejection;
use super::{Server, Setup};
use crate::bank::{Refusal, Verdict};
use crate::base::{AccountId, Index, Rule, Rules, ServerId};
use crate::chain::Block;
use raftbank_raft::{AppendEntries, Writes};

impl Server {
    /// Returns whether the output that comes with these writes must wait until they are durable.
    /// With [`Rule::PersistentLog`] switched off, only a new term or vote waits, so a crash can
    /// lose a block that was acknowledged.
    pub(super) fn waits_for_disk(&self, writes: &Writes<Block>, must_sync: bool) -> bool {
        if self.setup.rules.is_on(Rule::PersistentLog) {
            return must_sync;
        }
        let durable = self.raft.durable_hard_state();
        writes.hard_state.is_some_and(|hard_state| hard_state.promises_other_than(&durable))
    }

    /// With [`Rule::ReceiptsInLog`] switched off, refuses a transfer at once if the funds are
    /// insufficient after the leader's uncommitted blocks, instead of recording the refusal in a
    /// block. This is unsafe: those blocks may never commit, and a retry may succeed on another
    /// leader.
    pub(super) fn speculative_refusal(&self, payer: AccountId, amount: u64) -> Option<Verdict> {
        if self.setup.rules.is_on(Rule::ReceiptsInLog) {
            return None;
        }
        let balance = self.pending_ledger().balance(payer).expect("a vetted client has an account");
        let refusal = Refusal::InsufficientFunds { balance };
        (balance < amount).then(|| Verdict::Refused { height: self.raft.last_index(), refusal })
    }
}

impl Setup {
    /// Returns whether block verification is switched on.
    pub(super) fn verifies(&self) -> bool {
        self.rules.is_on(Rule::Verification)
    }

    /// Returns whether every block in a log was verified, so that each ledger matches its block's
    /// state root. This also needs the consistency check: an inconsistent append is not verified,
    /// because Raft is expected to reject it.
    pub(super) fn all_blocks_verified(&self) -> bool {
        self.verifies() && self.rules.is_on(Rule::AppendConsistency)
    }
}

/// Returns the vote as it is stored. With [`Rule::PersistentVote`] switched off it is left out, so
/// a server can vote again in the same term after a crash.
pub(super) fn stored_vote(vote: Option<ServerId>, rules: Rules) -> Option<ServerId> {
    if rules.is_on(Rule::PersistentVote) { vote } else { None }
}

/// Checks only that each block has the right index. Used when [`Rule::Verification`] is off.
pub(super) fn check_indexes(append: &AppendEntries<Block>) -> Result<(), (Index, Rejection)> {
    let heights = append.prev_log.index.0.saturating_add(1)..;
    match append.entries.iter().zip(heights).find(|(block, height)| block.height().0 != *height) {
        Some((block, height)) => Err((Index(height), Rejection::BlockIndex(block.height()))),
        None => Ok(()),
    }
}
