//! The variations of the algorithm, as plain switches.
//!
//! [`Rules`] is the configuration of Raftbank, the simulated bank that this crate was written for.
//! It includes the *engine revision*, which lets a run of an earlier release replay with that
//! release's behaviour. It is translated here once, when a server starts, and the rest of the core
//! reads only [`Switches`]. So the algorithm knows nothing of banks, signatures or engine
//! revisions.
//!
//! With a safety rule off, the core keeps running and stops asserting what depends on the rule, so
//! that an outside checker can report the violation.

use super::{Entry, Log, Position};
use crate::base::{Index, Rule, Rules};
use crate::legacy::{self, Conflict};

/// The variant of Raft that a server runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Switches {
    // Safety rules. They are only switched off to show what they protect.
    /// Vote only for logs that are at least as up to date (paper §5.4.1).
    pub election_restriction: bool,
    /// Commit only entries of the current term by counting replicas (paper §5.4.2).
    pub commit_current_term: bool,
    /// Reject an append whose previous entry does not match (paper §5.3).
    pub append_consistency: bool,
    /// Step down on seeing a higher term (paper §5.1).
    pub step_down: bool,
    /// Start a new term for each election (paper §5.2).
    pub term_increase: bool,
    /// Confirm each read with a quorum (dissertation §6.4).
    pub read_confirmation: bool,
    /// Change voters through a joint membership (paper §6).
    pub joint_consensus: bool,
    /// Assert the invariants that depend on the rules. Off if any rule but an extension is, so that
    /// an outside checker sees the violation instead of a panic.
    pub assert_invariants: bool,

    // Extensions for liveness.
    /// Run a pre-vote before each election (dissertation §9.6).
    pub pre_vote: bool,
    /// Step down without a quorum, and reject vote requests while a leader is active.
    pub check_quorum: bool,

    // Restrictions for a caller that holds servers accountable for their votes and acknowledgements.
    /// Never move the end of the log backwards, by term and then index. Plain Raft allows that, but
    /// the server could then vote for a log that ends below an entry that it has acknowledged.
    pub monotonic_log_end: bool,
    /// Commit an entry only when the membership in effect at its own index has a quorum too, so that
    /// the commit can be verified later from the log alone.
    pub commit_by_entry_membership: bool,
    /// Commit only at an entry that a quorum has acknowledged by its own index.
    pub commit_by_same_entry: bool,
    /// Adopt the current term of a server that requests a pre-vote. Then no vote is cast more than
    /// one term above what a quorum has on disk, which bounds the terms in which a server may have
    /// voted before it lost its own disk.
    pub pre_vote_raises_term: bool,

    // Optimizations and corrections. Only `legacy` switches them off.
    /// Store the commit index in the hard state.
    pub persist_commit: bool,
    /// Remember a follower's match index across appends, so that the leader can send its whole
    /// commit index.
    pub cumulative_match: bool,
    /// Reject an append with the last position that can match, instead of the start of a term.
    pub last_match_hint: bool,
    /// Send snapshot chunks without waiting for each reply.
    pub pipeline_snapshots: bool,
    /// Give up a campaign on learning that its own removal is committed.
    pub removal_ends_campaign: bool,
    /// Adopt no term from a pre-vote request whose log is behind. A removed server sends those for
    /// ever, and would spoil the next election.
    pub ignore_lagging_pre_vote: bool,
    /// Keep a candidate that is no voter from disrupting the others (paper §6).
    pub ignore_non_voters: bool,
    /// Leave the commit index alone if a leader's snapshot turns out to be unnecessary. A caller
    /// that doubts the leader's word then has only appends to guard.
    pub commit_only_by_append: bool,
}

impl Switches {
    pub(crate) fn new(rules: Rules) -> Self {
        // Servers that sign their messages can be audited, and need the restrictions for that.
        let accountable = rules.is_on(Rule::Signatures);
        let current = Self {
            election_restriction: rules.is_on(Rule::ElectionRestriction),
            commit_current_term: rules.is_on(Rule::CommitCurrentTerm),
            append_consistency: rules.is_on(Rule::AppendConsistency),
            step_down: rules.is_on(Rule::StepDown),
            term_increase: rules.is_on(Rule::TermIncrease),
            read_confirmation: rules.is_on(Rule::ReadConfirmation),
            joint_consensus: rules.is_on(Rule::JointConsensus),
            assert_invariants: rules.are_safe(),
            pre_vote: rules.is_on(Rule::PreVote),
            check_quorum: rules.is_on(Rule::CheckQuorum),
            monotonic_log_end: accountable,
            commit_by_entry_membership: accountable,
            commit_by_same_entry: accountable,
            pre_vote_raises_term: accountable,
            persist_commit: true,
            cumulative_match: true,
            last_match_hint: true,
            pipeline_snapshots: true,
            removal_ends_campaign: true,
            ignore_lagging_pre_vote: true,
            ignore_non_voters: true,
            commit_only_by_append: true,
        };
        legacy::restrict_to_revision(current, rules)
    }
}

// Replication as earlier engine revisions did it. In each method, the first branch is the usual one.
impl Switches {
    /// Returns a follower's match index after an append that verified its log up to `verified`.
    #[inline]
    pub(crate) fn match_after(&self, matched: Index, verified: Index) -> Index {
        if self.cumulative_match { matched.max(verified) } else { verified }
    }

    /// Returns the commit index for an append that ends at `last`.
    #[inline]
    pub(crate) fn commit_to_send(&self, commit: Index, last: Index) -> Index {
        if self.cumulative_match { commit } else { commit.min(last) }
    }

    /// Returns the hint with which a follower rejects an append after the index `rejected`.
    pub(crate) fn rejection_hint<E: Entry>(
        &self,
        log: &Log<E>,
        rejected: Index,
        last_match: Position,
    ) -> Position {
        if self.last_match_hint { last_match } else { Conflict::find(log, rejected).to_hint() }
    }

    /// Returns the index after which a leader tries again, given such a hint.
    pub(crate) fn retry_after<E: Entry>(
        &self,
        log: &Log<E>,
        rejected: Index,
        hint: Position,
    ) -> Index {
        if self.last_match_hint {
            log.last_agreement(rejected, hint)
        } else {
            Conflict::from_hint(hint).retry_after(log, rejected)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn raft_as_in_the_paper_keeps_its_assertions() {
        let paper = Rules::ALL_ON.without_extensions();
        assert!(Switches::new(paper).assert_invariants);
        assert!(!Switches::new(paper.without(Rule::StepDown)).assert_invariants);
    }
}
