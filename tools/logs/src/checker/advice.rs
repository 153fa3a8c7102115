//! Advice on a violation: the rule of Raft that the implementation most likely breaks.

use crate::{Finding, Log, Property};
use serde::{Deserialize, Serialize};

/// The mistake behind a violation, as far as the log shows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Bug {
    /// A server voted again in a term after a restart.
    ForgotVote,
    VotedTwice,
    /// A server sent entries in a term that it did not lead.
    DidNotStepDown,
    LedWithoutMajority,
    /// A restart lost an entry.
    ForgotEntry,
    DroppedAcknowledgedEntry,
    /// A leader committed an entry of an earlier term by counting its replicas.
    CountedOldEntry,
    VotedForOutdatedLog,
    CommittedWithoutMajority,
    DidNotCheckPreviousEntry,
    LoweredTerm,
    AppliedOutOfOrder,
}

const ONE_VOTE: &str = "Grant a vote only if votedFor is empty or names that candidate, and clear \
    votedFor only when the term rises (Raft paper, §5.2).";

const COMPARE_LOGS: &str = "Before granting a vote, compare the terms of the last entries, and \
    their indexes only if those are equal (Raft paper, §5.4.1).";

/// Advice for the operators of a production system such as etcd, who cannot change its code.
const FOR_OPERATOR: &str = "Check that these logs come from one cluster, and that no server's data \
    directory was wiped, copied, restored from a backup or written without fsync.";

impl Finding {
    /// Returns advice on what to fix or check first, worded for the format of `log`.
    pub fn next_step(&self, log: &Log) -> &'static str {
        if log.formats().iter().any(|format| format.is_production()) {
            return FOR_OPERATOR;
        }
        self.cause.map_or_else(|| by_property(self.promise), by_cause)
    }
}

fn by_cause(cause: Bug) -> &'static str {
    match cause {
        Bug::ForgotVote => {
            "Persist votedFor and currentTerm before replying to a vote request, and read them \
             back at the start (Raft paper, figure 2)."
        }
        Bug::VotedTwice => ONE_VOTE,
        Bug::DidNotStepDown => {
            "Step down on any message with a higher term, and check the role again before each \
             AppendEntries is sent (Raft paper, §5.1)."
        }
        Bug::LedWithoutMajority => {
            "Count each voter once, ignore replies from earlier terms, and lead only with more \
             than half of all servers (Raft paper, §5.2)."
        }
        Bug::ForgotEntry => {
            "Persist new entries before acknowledging them, and read the log back at the start \
             (Raft paper, figure 2)."
        }
        Bug::DroppedAcknowledgedEntry => {
            "Truncate the log only at an entry whose term conflicts. A late AppendEntries must not \
             shorten it (Raft paper, figure 2)."
        }
        Bug::CountedOldEntry => {
            "Advance commitIndex only to an entry of the leader's current term (Raft paper, §5.4.2)."
        }
        Bug::VotedForOutdatedLog => COMPARE_LOGS,
        Bug::CommittedWithoutMajority => {
            "Commit an entry only once a majority has acknowledged it. Set matchIndex from the \
             request that succeeded (Raft paper, figure 2)."
        }
        Bug::DidNotCheckPreviousEntry => {
            "Reject an AppendEntries unless the log has an entry at prevLogIndex with prevLogTerm \
             (Raft paper, §5.3)."
        }
        Bug::LoweredTerm => {
            "Ignore messages with a lower term, and never take currentTerm from one (Raft paper, §5.1)."
        }
        Bug::AppliedOutOfOrder => {
            "Apply entries in order from one place, and ignore a snapshot that ends before \
             lastApplied (Raft paper, figure 2)."
        }
    }
}

/// Returns the advice for a violation whose cause the log does not show.
fn by_property(property: Property) -> &'static str {
    match property {
        Property::OneLeader => {
            "Check that a server votes once per term, also across a restart, and that a candidate \
             counts only votes of its current term (Raft paper, §5.2)."
        }
        Property::OneVote => ONE_VOTE,
        Property::LogMatching => {
            "Check that only the leader creates entries, one for each index, and that followers \
             copy each entry with its own term (Raft paper, §5.3)."
        }
        Property::LeaderKeeps => {
            "Reject an AppendEntries with a lower term, and step down before accepting one with a \
             higher term (Raft paper, §5.1)."
        }
        Property::CommittedAgree => {
            "Let a follower commit only up to the last entry that this AppendEntries has matched, \
             and a leader only entries of its own term (Raft paper, figure 2)."
        }
        Property::LeaderHasCommitted => {
            "Check that voters refuse a less up-to-date log, and that entries are persisted before \
             they are acknowledged (Raft paper, §5.4)."
        }
        Property::MonotonicTermsAndIndexes => {
            "Change commitIndex only if the new value is higher. A late AppendEntries or snapshot \
             may carry a lower one (Raft paper, figure 2)."
        }
        Property::CompleteLogWins => COMPARE_LOGS,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::examine;

    /// S1 commits two entries, which S2 has acknowledged.
    const COMMITTED: &str = "1 LEAD S1 term=1\n2 STORE S1 index=1 term=1\n\
        2 STORE S1 index=2 term=1\n3 STORE S2 index=1 term=1\n3 STORE S2 index=2 term=1\n\
        4 ACK S2 -> S1 term=1 index=2\n5 COMMIT S1 index=2\n";

    /// Logs with one bug each, and how the advice on their last violation starts.
    fn samples() -> Vec<(String, &'static str)> {
        let after_commit = |rest: &str| format!("{COMMITTED}{rest}");
        let restart = "1 START S2 term=3\n2 GRANT S2 -> S1 term=4\n3 LEAD S1 term=4\n4 CRASH S2\n\
            5 START S2 term=4\n6 GRANT S2 -> S3 term=4\n";
        vec![
            (restart.into(), "Persist votedFor"),
            (format!("{restart}7 LEAD S3 term=4\n"), "Persist votedFor"),
            ("1 GRANT S2 -> S1 term=4\n2 GRANT S2 -> S3 term=4\n".into(), "Grant a vote only if"),
            ("1 LEAD S1 term=1\n2 LEAD S2 term=1\n".into(), "Check that a server votes once"),
            (
                "1 LEAD S1 term=1\n2 APPEND S1 -> S2 term=1 n=0\n3 LEAD S3 term=2\n\
                 4 FOLLOW S1 term=2\n5 APPEND S1 -> S2 term=2 n=0\n6 APPEND S1 -> S2 term=2 n=0\n"
                    .into(),
                "Step down",
            ),
            (
                "1 VOTE S1 -> S2 term=2\n1 VOTE S1 -> S3 term=2\n4 LEAD S1 term=2\n\
                 5 VOTE S2 -> S3 term=2\n6 GRANT S3 -> S2 term=2\n7 LEAD S2 term=2\n"
                    .into(),
                "Count each voter once",
            ),
            (
                after_commit("6 CRASH S2\n7 START S2 term=1 last=1 lastterm=1\n8 LEAD S2 term=2\n"),
                "Persist new entries",
            ),
            (after_commit("6 TRUNCATE S2 index=2\n7 LEAD S2 term=2\n"), "Truncate the log only"),
            (
                after_commit(
                    "6 START S3 term=0 last=0\n6 VOTE S3 -> S2 term=2 last=0 lastterm=0\n\
                     7 GRANT S2 -> S3 term=2\n8 LEAD S3 term=2\n",
                ),
                "Before granting a vote",
            ),
            (
                "1 LEAD S1 term=1\n2 STORE S1 index=1 term=1\n3 LEAD S3 term=2\n\
                 4 STORE S3 index=1 term=2\n5 LEAD S1 term=3\n6 FOLLOW S2 term=3\n\
                 6 STORE S2 index=1 term=1\n7 COMMIT S1 index=1\n8 LEAD S3 term=4\n"
                    .into(),
                "Advance commitIndex only",
            ),
            (
                "1 LEAD S1 term=1\n2 STORE S1 index=1 term=1\n3 STORE S2 index=1 term=1\n\
                 4 STORE S1 index=2 term=1\n5 COMMIT S1 index=2\n6 LEAD S2 term=2\n"
                    .into(),
                "Commit an entry only once",
            ),
            (
                "1 STORE S1 index=1 term=1\n2 STORE S2 index=1 term=2\n\
                 3 STORE S1 index=2 term=3\n4 STORE S2 index=2 term=3\n"
                    .into(),
                "Reject an AppendEntries unless",
            ),
            (
                "1 STORE S1 index=1 term=1 value=a\n2 STORE S2 index=1 term=1 value=b\n".into(),
                "Check that only the leader creates",
            ),
            (
                "1 APPLY S1 index=1 value=a\n2 APPLY S2 index=1 value=b\n".into(),
                "Let a follower commit only",
            ),
            (
                "1 LEAD S1 term=1\n2 STORE S1 index=1 term=1\n3 TRUNCATE S1 index=1\n\
                 4 APPEND S1 -> S2 term=1 n=0\n"
                    .into(),
                "Reject an AppendEntries with a lower term",
            ),
            ("1 FOLLOW S1 term=3\n2 FOLLOW S1 term=2\n".into(), "Ignore messages with a lower"),
            (
                "1 START S1 term=1\n2 COMMIT S1 index=7\n3 COMMIT S1 index=5\n".into(),
                "Change commitIndex only",
            ),
            (
                "1 START S1 term=1\n2 APPLY S1 index=1\n3 APPLY S1 index=3\n4 APPLY S1 index=2\n\
                 5 APPLY S1 index=4\n"
                    .into(),
                "Apply entries in order",
            ),
        ]
    }

    #[test]
    fn advice_follows_from_the_cause_of_each_kind_of_violation() {
        let (mut findings, mut wrong) = (Vec::new(), Vec::new());
        for (log, expected) in samples() {
            let report = examine(log.as_bytes()).expect("the log has events");
            let last = report.findings.last();
            if !last.is_some_and(|finding| finding.next_step(&report.log).starts_with(expected)) {
                wrong.push(format!("expected '{expected}' for {last:?}"));
            }
            findings.extend(report.findings);
        }
        assert!(wrong.is_empty(), "{wrong:#?}");
        for property in Property::ALL {
            assert!(findings.iter().any(|finding| finding.promise == property), "{property:?}");
        }
    }

    #[test]
    fn an_operator_is_not_told_to_change_code() {
        let log = "raft2031/05/06 09:10:01 INFO: a1b2c3d4e5f60718 became leader at term 7\n\
                   raft2031/05/06 09:10:02 INFO: b7e1f00d12345678 became leader at term 7\n";
        let report = examine(log.as_bytes()).expect("the log has events");
        assert_eq!(report.findings[0].next_step(&report.log), FOR_OPERATOR);
    }
}
