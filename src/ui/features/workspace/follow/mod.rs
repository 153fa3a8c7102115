//! One request's way through the bank, on a true scale of time.
//!
//! A row is a part of the way: to the leader, in line, being mined, to each server's disk, and back
//! to the client. All bars have one axis, so that one sees what waited for what.

#[cfg(target_arch = "wasm32")]
pub mod component;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
pub mod view_model;

pub use crate::ui::model::workspace::FollowState;

use crate::bank::RequestId;

pub struct Follow {
    /// The newest comes first.
    pub requests: Vec<Item>,
    pub way: Option<Way>,
    pub state: FollowState,
}

pub struct Item {
    pub id: RequestId,
    /// `pays Bob 4`.
    pub what: String,
    /// `118 ms`, `46 ms so far`.
    pub took: String,
    pub waits: bool,
    pub is_followed: bool,
}

/// The way of the request that is followed.
pub struct Way {
    /// `Where the 118 ms of Alice’s payment went`.
    pub title: String,
    /// Places on the axis, from 0 to 1, each with the time since the request was made.
    pub ticks: Vec<(f64, String)>,
    pub rows: Vec<Row>,
    /// Where its block was committed, and by whom.
    pub committed: Option<(f64, String)>,
    /// Where the present moment is, while the request waits.
    pub now: Option<f64>,
    pub term: u64,
    /// The index of its block, once that is mined.
    pub index: Option<u64>,
}

/// A part of the way.
#[derive(Default)]
pub struct Row {
    /// `S2 mines block 8`.
    pub name: String,
    pub took: Option<String>,
    pub bars: Vec<Bar>,
    /// What is written behind the bars.
    pub note: Option<String>,
    /// True if what was sent never arrived.
    pub is_lost: bool,
    /// The event that it begins with.
    pub event: Option<u64>,
}

/// A bar from one place of the axis to another.
pub struct Bar {
    /// What went on meanwhile, as the stylesheet calls it: a request is `asked` and `answered`, `mining`
    /// or `waiting`; a block is `sent` or `lost`, written to `disk`, and the leader told that it is
    /// `stored`.
    pub kind: &'static str,
    pub from: f64,
    pub to: f64,
}
