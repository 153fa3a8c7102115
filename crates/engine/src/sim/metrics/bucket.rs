//! The metrics of one stretch of time.

use super::Histogram;
use crate::base::{MAX_SERVERS, ServerId, Span, Term};
use crate::server::PacketKind;

/// A stretch of time.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Bucket {
    /// Response times of the transfers that got into the chain.
    pub latency: Histogram,
    /// New requests.
    pub asked: u32,
    /// Transfers whose clients were told that they are committed.
    pub committed: u32,
    /// Transfers that were refused.
    pub refused: u32,
    /// Balance checks that were answered.
    pub read: u32,
    /// The most unanswered requests at a time.
    pub waiting: u32,
    /// The latest term that any server was in.
    pub term: Term,
    /// The leader at the end.
    pub leader: Option<ServerId>,
    /// True if there was no leader for a while.
    pub leaderless: bool,
    /// Elections that were won.
    pub elections: u32,
    /// Messages sent, by [`Sort`].
    pub sent: [u32; Sort::ALL.len()],
    /// Messages that did not arrive.
    pub dropped: u32,
    /// Blocks that were mined.
    pub mined: u32,
    /// The total time that mining took.
    pub mining: Span,
    /// How many nonces were tried.
    pub attempts: u64,
    /// What each server's disk held at the end, in UTF-16 units.
    pub disk: [u32; MAX_SERVERS as usize],
    /// Everything that was wrong at some time.
    pub trouble: FaultFlags,
    /// Everything that was wrong at the end.
    pub(super) lasting: FaultFlags,
}

/// A set of things that can be wrong with the cluster.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FaultFlags(pub u8);

impl FaultFlags {
    /// A server is down.
    pub const DOWN: Self = Self(1);
    /// A server is paused.
    pub const PAUSED: Self = Self(2);
    /// The network is divided, or a link is cut.
    pub const CUT: Self = Self(4);
    /// The network or a link is slower or loses more than at the beginning.
    pub const SLOW: Self = Self(8);

    pub fn has(self, what: Self) -> bool {
        self.0 & what.0 != 0
    }
}

/// The sorts of messages that are counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sort {
    /// Clients' requests, relayed ones included, and the replies.
    Client,
    /// Appends with blocks.
    Block,
    /// Heartbeats.
    Heartbeat,
    /// The answers to appends and heartbeats.
    Reply,
    /// Elections: vote requests and their answers, and handovers.
    Vote,
    /// Snapshots and read indexes.
    Other,
}

impl Sort {
    pub const ALL: [Self; 6] =
        [Self::Client, Self::Block, Self::Heartbeat, Self::Reply, Self::Vote, Self::Other];

    /// Of a kind of message.
    pub fn from_packet(kind: PacketKind) -> Self {
        match kind {
            PacketKind::Request | PacketKind::Relay | PacketKind::Reply => Self::Client,
            PacketKind::Append => Self::Block,
            PacketKind::Heartbeat => Self::Heartbeat,
            PacketKind::AppendReply => Self::Reply,
            PacketKind::VoteRequest
            | PacketKind::VoteReply
            | PacketKind::PreVoteRequest
            | PacketKind::PreVoteReply
            | PacketKind::TimeoutNow => Self::Vote,
            PacketKind::Snapshot
            | PacketKind::SnapshotReply
            | PacketKind::ReadIndex
            | PacketKind::ReadIndexReply => Self::Other,
        }
    }
}

impl Bucket {
    pub(super) fn send(&mut self, kind: PacketKind) {
        self.sent[Sort::from_packet(kind) as usize] += 1;
    }

    /// The next bucket, if nothing happens in it.
    pub fn following(&self) -> Self {
        self.next(self.waiting)
    }

    /// The next bucket, which begins in the state in which this one ends.
    pub(super) fn next(&self, waiting: u32) -> Self {
        Self {
            waiting,
            term: self.term,
            leader: self.leader,
            leaderless: self.leader.is_none(),
            disk: self.disk,
            trouble: self.lasting,
            lasting: self.lasting,
            ..Self::default()
        }
    }

    /// Merges two consecutive buckets.
    pub fn both(earlier: &Self, later: &Self) -> Self {
        let mut both = earlier.clone();
        both.add(later);
        both
    }

    /// Merges the next bucket into this one.
    pub fn add(&mut self, later: &Self) {
        self.latency.add_all(&later.latency);
        for (sum, more) in [
            (&mut self.asked, later.asked),
            (&mut self.committed, later.committed),
            (&mut self.refused, later.refused),
            (&mut self.read, later.read),
            (&mut self.elections, later.elections),
            (&mut self.dropped, later.dropped),
            (&mut self.mined, later.mined),
        ] {
            *sum = sum.saturating_add(more);
        }
        self.sent
            .iter_mut()
            .zip(later.sent)
            .for_each(|(sum, more)| *sum = sum.saturating_add(more));
        self.attempts += later.attempts;
        self.mining = self.mining + later.mining;
        self.waiting = self.waiting.max(later.waiting);
        self.term = self.term.max(later.term);
        self.leaderless |= later.leaderless;
        self.trouble.0 |= later.trouble.0;
        (self.leader, self.disk, self.lasting) = (later.leader, later.disk, later.lasting);
    }
}
