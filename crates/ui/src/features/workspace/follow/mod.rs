//! The Follow view: a waterfall chart of one client request, drawn to scale.
//!
//! Each row is a phase: travelling to the leader, waiting in the mempool, mining, replication to
//! each server's disk, and the reply. All bars share one time axis, which shows what waited for
//! what.

#[cfg(target_arch = "wasm32")]
pub(crate) mod component;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
pub(crate) mod view_model;

use crate::model::workspace::FollowState;

use crate::model::workspace::requests::RequestSummary;
use raftbank_bank::bank::RequestId;

/// View model of the Follow view.
pub(crate) struct Follow {
    /// Recent requests, newest first.
    pub requests: Vec<RequestItem>,
    /// The chart of the followed request, if there is one.
    pub waterfall: Option<Waterfall>,
    pub state: FollowState,
}

/// An entry in the list of requests.
#[derive(Clone, PartialEq)]
pub(crate) struct RequestItem {
    pub id: RequestId,
    /// The operation, such as `pays Bob 4` or `150 to Bob, refused: insufficient funds`.
    pub operation: String,
    pub summary: RequestSummary,
    /// The latency, such as `118 ms`. A pending request has `46 ms so far` if it is followed, and
    /// otherwise its start, such as `at 2.418 s`.
    pub took: String,
    /// Whether the request is still pending.
    pub waits: bool,
    pub is_followed: bool,
}

/// The chart of the followed request. Positions are fractions of the axis, from 0 to 1.
pub(crate) struct Waterfall {
    /// Accessible name, such as `Where the 118 ms of Alice’s payment went`.
    pub title: String,
    pub summary: RequestSummary,
    /// Whether the request was refused without a block.
    pub is_refused_at_once: bool,
    /// Whether the request's block refuses it, which the client may not know yet.
    pub is_refused_in_block: bool,
    /// Axis ticks, each labelled with the time since the request was submitted.
    pub ticks: Vec<(f64, String)>,
    pub rows: Vec<Row>,
    /// Position of the commit, and a label with the number of servers that had the block by then.
    pub committed: Option<(f64, String)>,
    /// Position of the current time, while the request is pending.
    pub now: Option<f64>,
    pub term: u64,
    /// Index of the request's block, once it is mined.
    pub index: Option<u64>,
}

/// One phase of the request.
#[derive(Default)]
pub(crate) struct Row {
    /// The phase's label, such as `S2 mines block 8`.
    pub name: String,
    pub took: Option<String>,
    pub bars: Vec<Bar>,
    /// Text shown after the bars.
    pub note: Option<String>,
    /// Whether the message was lost.
    pub is_lost: bool,
    /// ID of the event that starts the phase.
    pub event: Option<u64>,
}

/// A bar between two positions on the axis.
pub(crate) struct Bar {
    pub activity: Activity,
    pub from: f64,
    pub to: f64,
}

/// The meaning of a [`Bar`]. `Disk` is a write, and `Stored` its acknowledgement in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Activity {
    Asked,
    Waiting,
    Mining,
    Answered,
    Refused,
    Sent,
    Lost,
    Disk,
    Stored,
}

impl Activity {
    /// Returns the CSS class.
    pub(crate) fn class(self) -> &'static str {
        match self {
            Self::Asked => "asked",
            Self::Waiting => "waiting",
            Self::Mining => "mining",
            Self::Answered => "answered",
            Self::Refused => "refused",
            Self::Sent => "sent",
            Self::Lost => "lost",
            Self::Disk => "disk",
            Self::Stored => "stored",
        }
    }
}
