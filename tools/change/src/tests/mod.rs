//! Tests of Change Raft through whole searches, and the helpers that change Figure 2 for them.

mod changes;
mod links;
mod mistakes;
mod mutants;
mod stuck;

use crate::search::{FULL_BUDGET, search_within};
use crate::{FIGURE_2, Failure, Mistake, Report};

/// Returns Figure 2 with the first occurrence of a text replaced.
#[track_caller]
fn changed(old: &str, new: &str) -> String {
    assert!(FIGURE_2.contains(old), "Figure 2 has no '{old}'");
    FIGURE_2.replacen(old, new, 1)
}

fn search(script: &str) -> Result<Report, Mistake> {
    search_within(script, 0, FULL_BUDGET, &mut |_| {})
}

/// Searches with a tenth of the work.
fn search_briefly(script: &str) -> Result<Report, Mistake> {
    search_within(script, 0, FULL_BUDGET / 10, &mut |_| {})
}

#[track_caller]
fn failure(script: &str) -> Failure {
    search(script).unwrap().failure.expect("a failure is found")
}
