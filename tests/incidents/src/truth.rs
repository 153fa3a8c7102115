//! The record of what really happened, made without reading a log. Times are microseconds since the
//! Unix epoch, and servers are positions in [`NAMES`](crate::node::NAMES).

use serde::{Deserialize, Serialize};
use std::ops::Range;
use std::time::{SystemTime, UNIX_EPOCH};

pub(crate) type Interval = Range<u64>;

/// All that is known for certain about one incident. The log reader's report is graded against it.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Truth {
    /// The changes of the processes' states, in order.
    pub changes: Vec<Change>,
    /// The leaders at moments when all running servers had one and a write succeeded.
    pub leaders: Vec<Leader>,
    /// The successful writes, from request to response. Each was committed within its interval.
    pub writes: Vec<Interval>,
    /// The intervals in which the cluster certainly could not commit.
    pub outages: Vec<Interval>,
    /// The servers that the incident affected. A right report names them, and blames no other.
    pub subjects: Vec<usize>,
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(crate) struct Change {
    pub at_us: u64,
    pub server: usize,
    pub state: ProcessState,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum ProcessState {
    /// The process is starting or stopping, so that both "up" and "down" are true of it.
    Changing,
    Running,
    Paused,
    Stopped,
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(crate) struct Leader {
    pub at_us: u64,
    pub server: usize,
    pub term: Option<u64>,
}

impl Truth {
    /// Returns the longest intervals that can lie between one commit of a write and the next.
    pub(crate) fn write_gaps(&self) -> impl Iterator<Item = Interval> {
        let starts = [0].into_iter().chain(self.writes.iter().map(|write| write.start));
        let ends = self.writes.iter().map(|write| write.end).chain([u64::MAX]);
        starts.zip(ends).map(|(start, end)| start..end)
    }

    /// Returns a server's states, in order. The last one has no end.
    pub(crate) fn states(&self, server: usize) -> Vec<(ProcessState, Interval)> {
        let changes = || self.changes.iter().filter(|change| change.server == server);
        let ends = changes().skip(1).map(|change| change.at_us).chain([u64::MAX]);
        changes().zip(ends).map(|(change, end)| (change.state, change.at_us..end)).collect()
    }
}

pub(crate) fn now_us() -> u64 {
    SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_micros() as u64
}
