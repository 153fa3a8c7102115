//! The list of invariants, with their names, descriptions and sources.
//!
//! Stored lessons name the invariant that they break, so a new check joins the closest one: the
//! checks of disk repairs are parts of Durability and Valid Chain.

use std::fmt;

/// An invariant that must hold after every event of every run.
///
/// The first five are Raft's (paper, figure 3). The others concern the chain, the bank and the
/// disks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Property {
    /// At most one leader is elected in a term.
    ElectionSafety,
    /// A leader never overwrites or deletes blocks in its log.
    LeaderAppendOnly,
    /// Logs with the same term at some index are identical up to that index.
    LogMatching,
    /// A block committed in one term is in the log of the leader of every later term.
    LeaderCompleteness,
    /// No two servers commit or apply different blocks at one index.
    StateMachineSafety,
    /// Every block in every log links to its parent, has valid proof of work, and matches its body
    /// root and state root. Transfers and membership changes are committed only on request.
    ValidChain,
    /// The sum of all balances never changes.
    Conservation,
    /// A transfer is paid if and only if its account has sufficient funds at that point.
    NoOverdraft,
    /// No request takes effect twice.
    ExactlyOnce,
    /// Every result that a client received belongs to its request, is in the committed chain, and
    /// stays there.
    DurableReplies,
    /// All servers have the same balances at the same index.
    ReplicaAgreement,
    /// To its clients, the cluster behaves like a single bank that executes one request at a time.
    Linearizability,
    /// A server votes at most once per term, even across restarts.
    OneVote,
    /// A running server's term and its snapshot, commit and applied indexes never decrease. It
    /// never restarts in a term before its last vote.
    MonotonicTermsAndIndexes,
    /// On each server: snapshot ≤ applied ≤ committed ≤ last index.
    OrderedHeights,
    /// A snapshot matches the committed chain and its balances at the snapshot's index.
    TrueSnapshot,
    /// A server reports a transfer's outcome only once it is committed, and a pending balance
    /// follows from its log. No server could answer a balance check with a stale balance.
    NoPhantoms,
    /// A committed block is on the disks of the leader and a quorum, and no quorum ever lacks it.
    /// No disk records a higher commit index than its server knew. No repair erases the last copy
    /// of a committed block.
    Durability,
    /// After every write, a disk holds one recoverable chain. Blocks replaced by a snapshot are
    /// soon removed.
    SoundDisk,
}

impl Property {
    /// All invariants, in declaration order.
    pub const ALL: [Self; 19] = [
        Self::ElectionSafety,
        Self::LeaderAppendOnly,
        Self::LogMatching,
        Self::LeaderCompleteness,
        Self::StateMachineSafety,
        Self::ValidChain,
        Self::Conservation,
        Self::NoOverdraft,
        Self::ExactlyOnce,
        Self::DurableReplies,
        Self::ReplicaAgreement,
        Self::Linearizability,
        Self::OneVote,
        Self::MonotonicTermsAndIndexes,
        Self::OrderedHeights,
        Self::TrueSnapshot,
        Self::NoPhantoms,
        Self::Durability,
        Self::SoundDisk,
    ];

    /// Returns whether a Byzantine server can violate this invariant. The others concern one server
    /// or one chain, and hold whatever liars do. Individual checks can override this; see
    /// `Violations::check_with_excuse`.
    pub(super) fn needs_honesty(self) -> bool {
        match self {
            Self::ElectionSafety
            | Self::LogMatching
            | Self::LeaderCompleteness
            | Self::StateMachineSafety
            | Self::ExactlyOnce
            | Self::DurableReplies
            | Self::Linearizability
            | Self::TrueSnapshot
            | Self::NoPhantoms
            | Self::Durability => true,
            Self::LeaderAppendOnly
            | Self::ValidChain
            | Self::Conservation
            | Self::NoOverdraft
            | Self::ReplicaAgreement
            | Self::OneVote
            | Self::MonotonicTermsAndIndexes
            | Self::OrderedHeights
            | Self::SoundDisk => false,
        }
    }

    /// Returns the name that people read. Three of them differ from [`Self::name`], which must stay
    /// as it was released.
    pub fn title(self) -> &'static str {
        match self {
            Self::DurableReplies => "Durable Replies",
            Self::OneVote => "One Vote per Term",
            Self::MonotonicTermsAndIndexes => "Monotonic Terms and Indexes",
            _ => self.name(),
        }
    }

    /// Returns the name that JSON and printed scenarios use.
    pub fn name(self) -> &'static str {
        match self {
            Self::ElectionSafety => "Election Safety",
            Self::LeaderAppendOnly => "Leader Append-Only",
            Self::LogMatching => "Log Matching",
            Self::LeaderCompleteness => "Leader Completeness",
            Self::StateMachineSafety => "State Machine Safety",
            Self::ValidChain => "Valid Chain",
            Self::Conservation => "Conservation of Money",
            Self::NoOverdraft => "No Overdraft",
            Self::ExactlyOnce => "Exactly Once",
            Self::DurableReplies => "Acknowledged Stays",
            Self::ReplicaAgreement => "Replica Agreement",
            Self::Linearizability => "Linearizability",
            Self::OneVote => "One Vote a Term",
            Self::MonotonicTermsAndIndexes => "Nothing Goes Back",
            Self::OrderedHeights => "Ordered Heights",
            Self::TrueSnapshot => "True Snapshot",
            Self::NoPhantoms => "No Phantom Replies",
            Self::Durability => "Durability",
            Self::SoundDisk => "Sound Disks",
        }
    }

    /// Returns a short description for users.
    pub fn meaning(self) -> &'static str {
        match self {
            Self::ElectionSafety => "At most one leader is elected in a term.",
            Self::LeaderAppendOnly => "A leader never overwrites or deletes blocks in its log.",
            Self::LogMatching => {
                "Logs with the same term at some index are identical up to that index."
            }
            Self::LeaderCompleteness => {
                "A block committed in one term is in the log of the leader of every later term."
            }
            Self::StateMachineSafety => {
                "No two servers commit or apply different blocks at one index."
            }
            Self::ValidChain => {
                "Every block links to its parent, has valid proof of work, and matches its body \
                 root and state root. Transfers and membership changes are committed only on \
                 request."
            }
            Self::Conservation => "The sum of all balances never changes.",
            Self::NoOverdraft => {
                "A transfer is paid if and only if its account has sufficient funds at that point."
            }
            Self::ExactlyOnce => "No request takes effect twice.",
            Self::DurableReplies => {
                "Every result that a client received belongs to its request, is in the committed \
                 chain, and stays there."
            }
            Self::ReplicaAgreement => "All servers have the same balances at the same index.",
            Self::Linearizability => {
                "To its clients, the cluster is a single bank that executes one request at a \
                 time, between the request and its reply."
            }
            Self::OneVote => "A server votes at most once per term, even across restarts.",
            Self::MonotonicTermsAndIndexes => {
                "A running server's term and its snapshot, commit and applied indexes never \
                 decrease. It never restarts in a term before its last vote."
            }
            Self::OrderedHeights => "On each server: snapshot ≤ applied ≤ committed ≤ last index.",
            Self::TrueSnapshot => {
                "A snapshot matches the committed chain and its balances at the snapshot's index."
            }
            Self::NoPhantoms => {
                "A server reports a transfer's outcome only once it is committed, and a pending \
                 balance follows from its log. No server could answer a balance check with a stale \
                 balance."
            }
            Self::Durability => {
                "A committed block is on the disks of the leader and a quorum, and no quorum ever \
                 lacks it. No repair erases its last copy."
            }
            Self::SoundDisk => {
                "After every write, a disk holds one recoverable chain. Blocks replaced by a \
                 snapshot are soon removed."
            }
        }
    }

    /// Returns the publication or project that states this invariant.
    pub fn source(self) -> &'static str {
        match self {
            Self::ElectionSafety => "Raft paper, figure 3 and §5.2",
            Self::LeaderAppendOnly | Self::LogMatching => "Raft paper, figure 3 and §5.3",
            Self::LeaderCompleteness => "Raft paper, figure 3 and §5.4",
            Self::StateMachineSafety => "Raft paper, figure 3 and §5.4.3",
            Self::ValidChain => "Bitcoin paper, §3 and §4",
            Self::Conservation | Self::NoOverdraft => "The bank's own rule",
            Self::ExactlyOnce => "Raft paper, §8; dissertation, §6.3",
            Self::DurableReplies => "Raft paper, §8; dissertation, §6.3 and §6.4",
            Self::ReplicaAgreement => "Raft paper, §2",
            Self::Linearizability => "Herlihy and Wing, 1990; Raft paper, §8",
            Self::OneVote => "Raft paper, figure 2; openraft and etcd-io/raft",
            Self::MonotonicTermsAndIndexes => "etcd-io/raft, TLA+ specification",
            Self::OrderedHeights => "openraft, log state invariants",
            Self::TrueSnapshot => "Raft paper, §7",
            Self::NoPhantoms => "Raft paper, §8; dissertation, §6.4",
            Self::Durability => "etcd-io/raft and openraft; Raft paper, §5.3 and §6",
            Self::SoundDisk => "Raft paper, figure 2 and §7",
        }
    }
}

impl fmt::Display for Property {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_lists_every_property_in_order() {
        for (position, property) in Property::ALL.into_iter().enumerate() {
            assert_eq!(property as usize, position, "{property}");
        }
        assert_eq!(Property::SoundDisk as usize + 1, Property::ALL.len());
    }
}
