//! The statements that the sidebar can make about the bank and the cluster.
//!
//! A claim is plain data: names and numbers that a test can check against the world. Its sentences
//! (`wording`) are derived from that data alone, so a true claim gives a true sentence.

use super::recovery::{Recovery, Restart};
use crate::bank::{Invalid, RequestId};
use crate::base::{AccountId, Index, ServerId};
use crate::sim::RepairStage;
use crate::why::Question;

/// A statement that is true at one moment. [`Claim::now`] gives the meaning of each variant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Claim {
    // While no leader has a majority.
    AllDown {
        servers: usize,
        needed: usize,
    },
    FewUp {
        up: Vec<ServerId>,
        needed: usize,
        of: usize,
    },
    NoGroup {
        needed: usize,
        of: usize,
    },
    Stuck,
    TooDamaged {
        servers: Vec<ServerId>,
    },
    Abstain {
        servers: Vec<ServerId>,
    },
    Rivals {
        candidates: Vec<ServerId>,
        open: Option<ServerId>,
        nobody_leads: bool,
    },
    SplitVote {
        candidates: Vec<ServerId>,
    },
    Candidate {
        server: ServerId,
        share: Option<(usize, usize)>,
        nobody_leads: bool,
    },
    Asks {
        server: ServerId,
    },
    Stranded {
        leader: ServerId,
        company: Vec<ServerId>,
        of: usize,
    },
    Paused {
        server: ServerId,
        leads: bool,
    },
    LeaderLost {
        leader: ServerId,
    },
    Timers {
        first: ServerId,
        gone: NoLeaderReason,
    },
    Leaderless,
    Unanswered {
        leader: ServerId,
    },
    Outdated {
        leader: ServerId,
    },
    // The leader's work, step by step.
    HandsOver {
        from: ServerId,
        to: ServerId,
    },
    // `votes` counts the leader's own vote and those that had arrived when it won.
    Elected {
        leader: ServerId,
        votes: usize,
        of: usize,
    },
    Snapshot {
        from: ServerId,
        to: ServerId,
    },
    MembersChange,
    Refill {
        server: ServerId,
        leader: ServerId,
    },
    Repair {
        server: ServerId,
        stage: RepairStage,
    },
    // `missing` is the number of further copies needed to commit the block.
    Copying {
        leader: ServerId,
        height: Index,
        cargo: BlockContents,
        missing: Option<usize>,
        quorum: Option<Quorum>,
    },
    Mining {
        leader: ServerId,
        height: Index,
        cargo: BlockContents,
        quorum: Option<Quorum>,
    },
    Request {
        payment: Payment,
        to: ServerId,
        then: Handling,
    },
    Relay {
        payment: Payment,
        from: ServerId,
        to: ServerId,
    },
    Busy {
        leader: ServerId,
        rate: u64,
        cut_off: Vec<ServerId>,
    },
    // Conditions that last for a while.
    TwoLeaders {
        new: ServerId,
        old: ServerId,
        apart: bool,
    },
    Behind {
        server: ServerId,
        leader: ServerId,
        blocks: u64,
    },
    CutOff {
        leader: ServerId,
        servers: Vec<ServerId>,
    },
    // `left` is the number of remaining members, if the leader reaches all of them.
    Without {
        leader: ServerId,
        servers: Vec<ServerId>,
        why: DownReason,
        left: Option<usize>,
    },
    Lossy {
        leader: ServerId,
        percent: u32,
    },
    Learner {
        server: ServerId,
    },
    Unheard {
        leader: ServerId,
        by: ServerId,
    },
    Alone {
        server: ServerId,
    },
    Calm {
        leader: ServerId,
    },
    // A payment that waits, with what the cluster does meanwhile.
    Pending {
        payment: Payment,
        during: Option<Box<Claim>>,
    },
    // The payment went to `server`, which is cut off from the leader and from any majority.
    InMinority {
        payment: Payment,
        server: ServerId,
        leader: ServerId,
    },
    // News: events that have happened, and so stay true.
    Paid {
        payment: Payment,
        height: Index,
    },
    Refused {
        payment: Payment,
        balance: u64,
    },
    Rejected {
        payment: Payment,
        reason: Invalid,
    },
    Told {
        request: RequestId,
        balance: u64,
    },
    // `paid` is a payment of the lost block, with the block that committed it instead.
    Overwritten {
        server: ServerId,
        height: Index,
        paid: Option<(Payment, Index)>,
    },
    Restarted(Restart),
    Recovered(Recovery),
}

/// The number of copies that commit a block, and the number of voters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quorum {
    pub needed: usize,
    pub of: usize,
}

/// The reason why there is no leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoLeaderReason {
    NotYet,
    Crashed(ServerId),
    Otherwise,
}

/// The reason why a server is down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DownReason {
    Crashed,
    DiskFull,
    Unreadable,
    Stopped,
}

/// The way in which a server will handle a payment that reaches it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Handling {
    Writes,
    PassesOn(ServerId),
    Keeps,
    Nothing,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Payment {
    pub id: RequestId,
    pub to: AccountId,
    pub amount: u64,
}

/// A summary of a block's contents.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BlockContents {
    /// An empty block that opens a term.
    Nothing,
    Members,
    Payment(Payment),
    Refusal(Payment),
    Payments(usize),
}

impl Claim {
    /// Whether the claim reports a past event rather than a state.
    pub fn is_news(&self) -> bool {
        matches!(
            self,
            Self::Paid { .. }
                | Self::Refused { .. }
                | Self::Rejected { .. }
                | Self::Told { .. }
                | Self::Overwritten { .. }
                | Self::Restarted(_)
                | Self::Recovered(_)
        )
    }

    /// Returns the question that the "Why?" button beside the sentence asks.
    pub fn question(&self) -> Question {
        match self {
            Self::Candidate { server, .. }
            | Self::Asks { server }
            | Self::Paused { server, .. }
            | Self::Behind { server, .. }
            | Self::Learner { server }
            | Self::Refill { server, .. }
            | Self::Repair { server, .. }
            | Self::Alone { server }
            | Self::Overwritten { server, .. }
            | Self::Restarted(Restart { server, .. })
            | Self::Recovered(Recovery { example: server, .. })
            | Self::Stranded { leader: server, .. }
            | Self::Unanswered { leader: server }
            | Self::Outdated { leader: server }
            | Self::Elected { leader: server, .. }
            | Self::Busy { leader: server, .. }
            | Self::Lossy { leader: server, .. }
            | Self::Calm { leader: server }
            | Self::HandsOver { from: server, .. }
            | Self::Snapshot { to: server, .. }
            | Self::TwoLeaders { old: server, .. }
            | Self::Unheard { by: server, .. } => Question::Server(*server),
            Self::CutOff { servers, .. } | Self::Without { servers, .. } => {
                Question::Server(servers[0])
            }
            Self::Paid { payment, .. }
            | Self::Refused { payment, .. }
            | Self::Rejected { payment, .. }
            | Self::Pending { payment, .. }
            | Self::InMinority { payment, .. }
            | Self::Request { payment, .. }
            | Self::Relay { payment, .. } => Question::Request(payment.id),
            Self::Told { request, .. } => Question::Request(*request),
            Self::Copying { leader, height, .. } | Self::Mining { leader, height, .. } => {
                Question::Block { server: *leader, height: *height }
            }
            _ => Question::NoLeader,
        }
    }
}
