//! The revisions of the engine (Raftbank's simulated bank), and what each of them changed.
//!
//! A run is stored as a seed and the user's actions, and is replayed from those. Any change of
//! behaviour would thus alter the runs that users have saved or shared as links. Each run therefore
//! names its revision, and the engine behaves as that revision did. Up to revision 2, a run's seal
//! (its replay checksum) hashes the text of the events, so the engine keeps that text too.
//!
//! To change behaviour: raise [`Revision::CURRENT`] if it has been released, add a [`Change`], and
//! return early with the old behaviour if `Rules::predates` it. `tests/released` replays the runs
//! of every release.
//!
//! Some changes concern the *repair* of a server with a damaged disk. Its *order* is the record on
//! that disk that names the next step, and its *seat* is the server's role afterwards: voter,
//! learner or non-member.

use serde::{Deserialize, Serialize};
use std::fmt;

/// A version of the engine's behaviour.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Revision(pub u32);

impl Revision {
    /// Release 0.1.0. Run files of versions 1 and 2 have this revision.
    pub const OLDEST: Self = Self(0);

    /// Release 0.1.1. Other data that names no revision has this one.
    pub const UNSTATED: Self = Self(1);

    /// The revision of new runs.
    pub const CURRENT: Self = Self(9);

    /// Fails if the revision is newer than this engine.
    pub fn check(self) -> Result<Self, NewerRevision> {
        if self <= Self::CURRENT { Ok(self) } else { Err(NewerRevision(self)) }
    }
}

/// A behaviour that some revision introduced.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum Change {
    /// The commit index is written to disk.
    DurableCommit,
    /// A follower remembers how far its log matches, so the leader sends its whole commit index.
    CumulativeMatch,
    /// A rejection names the last entry that can match, instead of the first entry of a term.
    LastMatchHint,
    /// A server gives up a balance check that it cannot confirm.
    ReadTimeout,
    /// A client asks another server after a `Busy` answer.
    RetryElsewhereWhenBusy,
    /// A membership change is retried with the next leader, and blocks other changes meanwhile.
    RetryReconfiguration,
    /// A request that is already in a block takes no room in the next one.
    SkipMinedRequests,
    /// A failed leadership transfer is an event.
    ReportFailedTransfer,
    /// The error for a malformed server id on a disk names S25 as the last id, and not S9.
    WideServerIds,
    /// A Byzantine server that overstates its log also forges certificates.
    ForgedCertificates,
    /// A leader that is stopped hands over to a voter that answers.
    LiveSuccessor,
    /// A server records where its log ends, abstains from elections if it lost blocks, and can be
    /// repaired.
    RecordLogEnd,
    /// With signatures, a voter adopts the term of a pre-vote request.
    PreVoteRaisesTerm,
    /// A leader keeps the compacted blocks that a live follower needs.
    RetainedLog,
    /// Snapshot chunks are pipelined, and may arrive in any order.
    SnapshotWindow,
    /// An append carries up to 256 blocks, and not 16.
    LargeAppends,
    /// A repair changes one seat of the committed membership at a time, erases nothing before a quorum
    /// holds the log, yields to the administrator, and can be cancelled.
    SafeRepair,
    /// A server that lost blocks votes for a log that is at least as up to date as its recorded end.
    VoteByRecordedEnd,
    /// No requested membership depends on a server whose disk needs a leader before it can vote.
    StageDamagedVoters,
    /// A cancelled repair remembers the server's seat for the next one.
    KeepCancelledSeat,
    /// The repair of a disk that was never used needs no leader.
    RepairUnusedDisk,
    /// A server with a damaged log relays balance checks, and commits nothing of a replaced chain.
    DistrustDamagedLog,
    /// An edit of a repair's order only changes that key.
    PlainEdits,
    /// A commit certificate advances a follower only as far as its leader has committed.
    CommitBehindLeader,
    /// A client starts above every request number on the servers' disks, whatever its record says.
    SkipUsedNumbers,
    /// A client that knows no leader asks the server that answered its last balance check.
    RememberReadServer,
    /// All acknowledgements in a commit certificate are for one block, and a signing server always
    /// has the certificate of its commit index.
    SingleBlockCertificates,
    /// A candidate that learns that its removal is committed gives up its campaign.
    RemovalEndsCampaign,
    /// A stop does not wait for the blocks that arrive after it.
    BoundedStop,
    /// A client accepts an outcome for a request from its record only if the disks show that no
    /// other transfer has its number. It skips the numbers that damaged blocks may hide.
    CompareRecordedRequests,
    /// A signing server adopts no term from a pre-vote request whose log is behind its own.
    IgnoreLaggingPreVote,
    /// A signing server counts the wait for a compaction from its last snapshot, so that a restart
    /// does not prolong it.
    CompactByLogLength,
    /// With the rule `opening-block` off, a leader still opens its term if a change of members
    /// waits for that.
    OpenTermForChange,
    /// A client looks for a request from its record in the applied blocks before it calls the
    /// outcome unknown. It does not trust a block that a snapshot may have overruled.
    LookUpOutcomes,
    /// In a scenario's own lines, `quiet` waits until each running member has stored and applied its blocks.
    StoredWhenQuiet,
    /// In a lesson's own lines, `Alice 90` is about the committed chain, and not only about the
    /// servers that are up.
    CommittedBalances,
    /// In a challenge's own solution, `forbid crash leader` applies to the server that leads.
    ForbidLeader,
    /// A server that lies with two chains gives up the second one when its follower has a later term.
    DeposedTwinStaysGone,
    /// A candidate that is no voter is refused without a change of term, by a server that has an
    /// active leader or a newer log.
    IgnoreNonVoters,
    /// A snapshot that is not installed commits nothing.
    CommitOnlyByAppend,
    /// A server that lost blocks commits none of the rest on the leader's word, since they may be
    /// forged.
    DistrustShortenedLog,
    /// A repair compares a disk with the compacted blocks that the leader still sends, too.
    CompareRetainedBlocks,
}

impl Change {
    /// Returns the first revision with this behaviour.
    pub fn since(self) -> Revision {
        match self {
            Self::DurableCommit
            | Self::CumulativeMatch
            | Self::LastMatchHint
            | Self::ReadTimeout
            | Self::RetryElsewhereWhenBusy
            | Self::RetryReconfiguration
            | Self::SkipMinedRequests
            | Self::WideServerIds
            | Self::ReportFailedTransfer => Revision(1),
            Self::ForgedCertificates => Revision(2),
            Self::RecordLogEnd | Self::PreVoteRaisesTerm => Revision(2),
            Self::RetainedLog | Self::SnapshotWindow | Self::LargeAppends => Revision(2),
            Self::LiveSuccessor => Revision(2),
            Self::SafeRepair | Self::VoteByRecordedEnd => Revision(3),
            Self::StageDamagedVoters
            | Self::KeepCancelledSeat
            | Self::RepairUnusedDisk
            | Self::DistrustDamagedLog
            | Self::PlainEdits => Revision(4),
            Self::CommitBehindLeader | Self::SkipUsedNumbers | Self::RememberReadServer => {
                Revision(5)
            }
            Self::SingleBlockCertificates
            | Self::RemovalEndsCampaign
            | Self::BoundedStop
            | Self::CompareRecordedRequests
            | Self::IgnoreLaggingPreVote => Revision(6),
            Self::CompactByLogLength | Self::OpenTermForChange | Self::LookUpOutcomes => {
                Revision(7)
            }
            Self::StoredWhenQuiet
            | Self::CommittedBalances
            | Self::ForbidLeader
            | Self::DeposedTwinStaysGone => Revision(8),
            Self::IgnoreNonVoters
            | Self::CommitOnlyByAppend
            | Self::DistrustShortenedLog
            | Self::CompareRetainedBlocks => Revision(9),
        }
    }
}

#[derive(Clone, Copy, Debug, thiserror::Error)]
#[error(
    "it needs engine revision {0}, and this Raftbank has revisions up to {current}. Open it with a \
     newer Raftbank",
    current = Revision::CURRENT
)]
pub struct NewerRevision(Revision);

impl Default for Revision {
    fn default() -> Self {
        Self::CURRENT
    }
}

impl fmt::Display for Revision {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}
