//! Repeats a failing run with all rules on, to see if it still fails.

use crate::model::queries::rules::missing;
use crate::model::rerun::Rerun;
use raftbank_sim::sim::Run;

/// Number of election timeouts to keep running past the original failure, which might merely be
/// delayed.
const TIMEOUTS_AFTER: u64 = 2;

/// Prepares the repetition, or returns `None` if the run lacks no rule.
pub(crate) fn retry(run: &Run) -> Option<Rerun> {
    let rules = missing(run.config.rules).fold(run.config.rules, |rules, rule| rules.with(rule));
    if rules == run.config.rules {
        return None;
    }
    Rerun::new(run, rules, run.until + run.config.election_timeout_max.times(TIMEOUTS_AFTER)).ok()
}
