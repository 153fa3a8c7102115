//! Change Raft: searches for a run that breaks a changed Raft.
//!
//! [`FIGURE_2`] is the Raft paper's Figure 2 as a [Rhai](https://rhai.rs) script. Change a rule in
//! it, and [`search()`] looks for a short run that violates a property of the paper's Figure 3,
//! loses a payment, or makes no progress.
//!
//! ```
//! use raftbank_change::{FIGURE_2, Property, search};
//!
//! let forgetful = FIGURE_2.replace(r#"["currentTerm", "votedFor", "log"]"#, r#"["currentTerm", "log"]"#);
//! let report = search(&forgetful, 0, |_progress| {})?;
//! assert_eq!(report.failure.map(|failure| failure.property), Some(Property::ElectionSafety));
//! # Ok::<(), raftbank_change::Mistake>(())
//! ```
//!
//! `script` runs one handler of one server, and remembers the outcome. `model` is a cluster of such
//! servers without a clock, with its checks. `search` chooses the steps, and `report` tells them.
//! The search counts its work and never reads a clock, so a script and a seed give the same report
//! on every machine.
//!
//! # Caveats
//!
//! - A failure is certain, because its run is replayed. Finding none proves nothing.
//! - The model has no timers, reads, snapshots or membership changes, and no server crashes inside
//!   a handler.

mod edit;
mod model;
mod report;
mod script;
mod search;
mod suggestions;
#[cfg(test)]
mod tests;

pub use edit::{Edit, LinkError, edits, link_code, script_of_link};
pub use model::Property;
pub use report::{Entry, Failure, LIMITS, Moment, Report, Searched, Server, Variable};
pub use script::{MAX_SCRIPT_BYTES, Mistake};
pub use search::{Progress, search};
pub use suggestions::{SUGGESTIONS, Suggestion};

/// The unchanged script. Links hold their changes by line number, so its lines must never change.
pub const FIGURE_2: &str = include_str!("figure2.rhai");

// Unlike std's hash tables, these keep the order of insertion and need no random seed.
type Set<T> = indexmap::IndexSet<T, rustc_hash::FxBuildHasher>;
type Map<K, V> = indexmap::IndexMap<K, V, rustc_hash::FxBuildHasher>;
