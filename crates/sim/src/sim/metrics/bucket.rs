//! A [`Bucket`]: the counters of one time interval, which is one point on the page's charts.
//!
//! When a run outgrows its buckets, neighbours are merged. Counts are then added, peaks keep their
//! maximum, and values "at the end" come from the later bucket.

use super::Histogram;
use raftbank_bank::base::{MAX_SERVERS, ServerId, Span, Term};
use raftbank_bank::server::PacketKind;

/// The counters and gauges of one time interval.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Bucket {
    /// The latencies of the transfers that got into the chain.
    pub latency: Histogram,
    /// New requests.
    pub asked: u32,
    /// Transfers whose clients were told that they are committed.
    pub committed: u32,
    /// Transfers that were refused.
    pub refused: u32,
    /// Balance checks that were answered.
    pub read: u32,
    /// The highest number of unanswered requests at any time.
    pub waiting: u32,
    /// The highest term of any server.
    pub term: Term,
    /// The leader at the end.
    pub leader: Option<ServerId>,
    /// Whether there was a time without a leader.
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
    /// The number of nonces tried.
    pub attempts: u64,
    /// Each server's disk usage at the end, in UTF-16 units, as a browser measures its storage.
    pub disk: [u32; MAX_SERVERS as usize],
    /// The faults that were present at some time in the interval.
    pub faults: FaultFlags,
    /// The faults that were present at its end.
    pub(super) faults_at_end: FaultFlags,
}

/// A bit set of the kinds of fault that affect the cluster.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FaultFlags(pub u8);

impl FaultFlags {
    /// A server is down.
    pub(crate) const DOWN: Self = Self(1);
    /// A server is paused.
    pub(crate) const PAUSED: Self = Self(2);
    /// The network is partitioned, or a link is cut.
    pub const CUT: Self = Self(4);
    /// The network's settings differ from the initial ones, or a link has its own.
    pub(crate) const SLOW: Self = Self(8);

    pub fn has(self, flag: Self) -> bool {
        self.0 & flag.0 != 0
    }
}

/// The categories in which messages are counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sort {
    /// Clients' requests, relayed ones included, and the replies.
    Client,
    /// Appends with blocks.
    Block,
    /// Heartbeats.
    Heartbeat,
    /// Acknowledgements of appends and heartbeats.
    Reply,
    /// Vote requests, vote replies and leadership transfers.
    Vote,
    /// Snapshots and read indexes.
    Other,
}

impl Sort {
    pub const ALL: [Self; 6] =
        [Self::Client, Self::Block, Self::Heartbeat, Self::Reply, Self::Vote, Self::Other];

    /// Returns the category of a packet kind.
    pub(crate) fn from_packet(kind: PacketKind) -> Self {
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

    /// Returns the next bucket as it would be if nothing happened in it.
    pub fn following(&self) -> Self {
        self.next(self.waiting)
    }

    /// Returns an empty next bucket, which starts in the state in which this one ends. `waiting` is
    /// the number of requests that are unanswered then.
    pub(super) fn next(&self, waiting: u32) -> Self {
        Self {
            waiting,
            term: self.term,
            leader: self.leader,
            leaderless: self.leader.is_none(),
            disk: self.disk,
            faults: self.faults_at_end,
            faults_at_end: self.faults_at_end,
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
        for (sum, more) in self.sent.iter_mut().zip(later.sent) {
            *sum = sum.saturating_add(more);
        }
        self.attempts += later.attempts;
        self.mining = self.mining + later.mining;
        self.waiting = self.waiting.max(later.waiting);
        self.term = self.term.max(later.term);
        self.leaderless |= later.leaderless;
        self.faults.0 |= later.faults.0;
        self.leader = later.leader;
        self.disk = later.disk;
        self.faults_at_end = later.faults_at_end;
    }
}
