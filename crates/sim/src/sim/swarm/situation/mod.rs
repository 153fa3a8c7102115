//! Names the rare situations that the swarm (randomized testing) must reach, and recognizes them in
//! a run's trace.
//!
//! A run that passes says nothing about a state that it never was in. So each case that the design
//! had to think about has a name here, like TigerBeetle's coverage marks, and
//! `raftbank swarm --situations` counts the seeds that reach it. A test demands one seed in 500 for
//! each. If it fails, change the odds with which the runs draw their settings and faults.
//!
//! The situations are derived from events, so servers and clients contain no code for them.

mod observer;
mod server_state;
#[cfg(test)]
mod tests;

pub(super) use observer::Observer;

/// Defines [`Situation`] from one table, in which each description is also the documentation.
macro_rules! situations {
    ($($name:ident: $description:literal,)*) => {
        /// A rare state or order of events, in which a bug could hide.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Situation {
            $(#[doc = $description] $name,)*
        }

        impl Situation {
            /// All situations, grouped by topic.
            pub const ALL: &[Self] = &[$(Self::$name,)*];

            /// Returns one sentence that describes the situation.
            pub fn description(self) -> &'static str {
                match self {
                    $(Self::$name => $description,)*
                }
            }
        }
    };
}

situations! {
    // Membership changes.
    MembersBesideTransfers: "A block changes the membership, and contains transfers too.",
    JointCommitWithLaggingVoter: "A leader commits under a joint membership while a new voter lags.",
    CertificateAheadOfLeader: "A certificate proves more than its leader has committed.",
    MembershipOverwritten: "A server truncates a block that changed the membership.",
    ElectionUnderJointMembership: "A leader is elected under a joint membership.",
    LeaderRemovesItself: "A leader mines the block that takes its own vote away.",
    MembershipRequestRetried: "A later leader makes the change that an administrator asked for.",
    RemovedServerCampaigns: "A leader is asked for its vote by a server that is no voter.",

    // Snapshots.
    SnapshotChangesMembership: "A server learns of a membership from a snapshot.",
    SnapshotOverConflictingLog: "A snapshot replaces blocks that conflict with it.",
    SignedSnapshotInChunks: "A server installs a signed snapshot that took several chunks.",
    CrashBetweenChunks: "A server crashes with a part of a snapshot.",
    RetryMeetsSnapshot: "A retry is answered from a snapshot, because its block is gone.",
    SnapshotAtForgedBlock: "A server gets a snapshot that ends at a block of its forged chain.",

    // Balance checks.
    ReadDuringHandover: "A balance check reaches a leader that is handing over.",
    ReadAtReplacedLeader: "A balance check reaches a leader whose successor has committed.",
    ReadAtLearner: "A learner answers a balance check.",
    ReadAtDamagedServer: "A server that has lost blocks relays a balance check.",

    // Clients.
    PaymentAtReplacedLeader: "A leader whose successor has committed accepts a payment.",
    RequestAtRemovedServer: "A server that is no member, and knows no leader, holds a request.",
    FullQueue: "A server replies that it is busy.",
    PaymentWithoutRecord: "A client pays after a restart with a lost or outdated record.",
    UncommittedPaymentWithoutRecord: "Such a client has an earlier payment in an uncommitted block.",

    // Disks and repairs.
    TornBatch: "A crash keeps some writes of a batch, and loses the others.",
    RestartBehindCommit: "A server restarts with a saved commit index that is behind.",
    VoteByRecordedEnd: "A server votes although it has lost blocks that it acknowledged.",
    RepairWipesDisk: "A repair wipes a disk, and sets its term.",
    ElectionDuringRepair: "A leader is elected while a repair is under way.",
    DamagedVoterBecomesLearner: "A requested voter becomes a learner first, because of its disk.",

    // Replication and lies.
    EarlierTermCommitted: "A leader commits a block of an earlier term along with its own.",
    OtherBlockAtKnownIndex: "A server refuses a block at an index that it already has.",
    CutInFlight: "A cut or a partition stops a message that is already in flight.",
    LeaderLies: "A leader begins to lie.",
}
