//! The actions of a candidate, which have times but no step counts.

use crate::sim::swarm::{FailureReason, SwarmRun};
use crate::sim::{Action, Run};
use raftbank_bank::base::Time;

#[derive(Clone, Debug, PartialEq)]
pub(super) struct TimedAction {
    pub at: Time,
    pub action: Action,
    /// Whether it follows the previous action without a step, even if that one made a step due.
    follows_at_once: bool,
}

pub(super) fn actions_of(run: &Run) -> impl Iterator<Item = TimedAction> {
    let mut previous = None;
    run.actions.iter().map(move |stamped| {
        let moment = (stamped.at, stamped.after_steps);
        let follows_at_once = previous.replace(moment) == Some(moment);
        TimedAction { at: stamped.at, action: stamped.action.clone(), follows_at_once }
    })
}

/// Executes actions by their times, up to the first failure.
pub(super) fn execute(
    driver: &mut SwarmRun,
    actions: &[TimedAction],
    until: Time,
) -> Result<(), FailureReason> {
    for TimedAction { at, action, follows_at_once } in actions {
        if !follows_at_once || driver.now() < *at {
            driver.run_until(*at)?;
        }
        driver.act(action.clone());
        driver.verdict()?;
    }
    driver.run_until(until)
}
