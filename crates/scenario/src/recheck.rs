//! Checks that a win on an older engine revision is not due to one of that revision's bugs.
//!
//! A solution names its own revision, so a student can choose any. Only the challenge can show that
//! it was set on that one. If it does not, the same moves must win on today's engine too.
//!
//! # Caveats
//!
//! An honest win that needs a bug cannot be told from an edited one, and does not count either.

use super::{Attempt, Challenge, Goal, Outcome, Past, Scenario};
use raftbank_bank::base::{Revision, Rule, Span};
use raftbank_sim::sim::{Action, Replay, Run, Simulation};
use std::ops::RangeInclusive;

/// The first revision on which a release graded each challenge of the course.
const FIRST_SET_ON: [(&str, Revision); 11] = [
    ("lose_money", Revision(3)),
    ("wake_the_bank", Revision(2)),
    ("unseat_the_leader", Revision(2)),
    ("two_leaders", Revision(2)),
    ("take_a_block_back", Revision(2)),
    ("two_cables", Revision(2)),
    ("stop_the_bank", Revision(2)),
    ("make_s3_the_leader", Revision(2)),
    ("get_an_old_balance", Revision(2)),
    ("one_term_two_leaders", Revision(2)),
    ("make_a_payment_vanish", Revision(2)),
];

/// The revisions between which no bug was fixed that a [plain](is_plain) run can meet. They differ
/// in its timing, so an honest solution may fit only its own.
const ALIKE_IN_PLAIN_RUNS: RangeInclusive<Revision> = Revision(2)..=Revision(9);

/// A winning run, while its actions are repeated at their times on today's engine.
#[derive(Clone, Debug)]
pub(super) struct Recheck {
    replay: Replay,
    /// The run with the reader's moves, which follows once the set-up has been replayed.
    whole_run: Run,
    goal: Goal,
    /// `None` during the set-up.
    attempt: Option<Attempt>,
    past: Past,
}

impl Scenario {
    /// Whether its challenge is known to have been set on the revision on which it was played: it
    /// names that revision, or the course had it then.
    pub(super) fn was_set_on(&self, revision: Revision) -> bool {
        let first = self.namesake().and_then(|entry| first_set_on(entry.name));
        revision >= first.unwrap_or(Revision::CURRENT) || self.revision_pins().last() == Some(true)
    }
}

impl Recheck {
    /// Whether this winning run may owe its win to a bug of an engine that its reader chose.
    pub(super) fn is_needed(challenge: &Challenge, won: &Run) -> bool {
        let engines = [won.config.rules.revision, Revision::CURRENT];
        let are_alike = engines.iter().all(|engine| ALIKE_IN_PLAIN_RUNS.contains(engine));
        !(challenge.was_set_on_its_engine || (are_alike && is_plain(won)))
    }

    /// Starts the check. Returns `None` if today's engine cannot begin the run.
    pub(super) fn begin(challenge: &Challenge, mut won: Run) -> Option<Self> {
        won.config.rules.revision = Revision::CURRENT;
        // Just after the deadline, the attempt is certain to be decided.
        won.until = won.until.max(challenge.from.at + challenge.goal.within + Span::us(1));
        Some(Self {
            replay: challenge.from.part_of(&won).replay().ok()?.by_times(),
            whole_run: won,
            goal: challenge.goal.clone(),
            attempt: None,
            past: Past::default(),
        })
    }

    /// Advances by one step or action. Once that is decided, returns whether the moves win today.
    pub(super) fn advance_once(&mut self) -> Option<bool> {
        let Ok(has_ended) = self.replay.advance_once() else { return Some(false) };
        let simulation = self.replay.simulation();
        self.past.update(simulation);
        if let Some(attempt) = &mut self.attempt {
            attempt.update(simulation.world(), &self.past);
            return match attempt.outcome() {
                Outcome::Open if !has_ended => None,
                outcome => Some(matches!(outcome, Outcome::Met(_))),
            };
        }
        if has_ended {
            self.attempt = Some(Attempt::begin(self.goal.clone(), simulation.world()));
            let Ok(replay) = self.replay.continued_with(self.whole_run.clone()) else {
                return Some(false);
            };
            self.replay = replay;
        }
        None
    }

    pub(super) fn simulation(&self) -> &Simulation {
        self.replay.simulation()
    }
}

fn first_set_on(challenge: &str) -> Option<Revision> {
    FIRST_SET_ON.iter().find(|(name, _)| *name == challenge).map(|(_, revision)| *revision)
}

/// Whether a run has only requests, and faults of the network and of processes. The bugs that were
/// fixed need more: signatures, an edited disk, a repair, a stop, or a change of members.
fn is_plain(run: &Run) -> bool {
    use Action::*;
    let is_plain = |action: &Action| {
        matches!(action, Submit { .. } | Load { .. })
            || matches!(action, Crash { .. } | Restart { .. } | Pause { .. } | Resume { .. })
            || matches!(action, Nudge { .. } | Clock { .. } | TransferLeadership { .. })
            || matches!(action, DiskSync { .. } | FillDisk { .. } | Snapshot { .. })
            || matches!(action, Isolate { .. } | Partition { .. } | Heal | Unite)
            || matches!(action, Cut { .. } | Mend { .. } | Network { .. } | Link { .. })
            || matches!(action, Drop { .. } | Delay { .. } | Duplicate { .. } | Tamper { .. })
    };
    !run.config.rules.is_on(Rule::Signatures)
        && run.actions.iter().all(|stamped| is_plain(&stamped.action))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::library::Chapter;

    #[test]
    fn each_challenge_of_the_course_has_its_first_revision() {
        for entry in Chapter::Challenges.lessons() {
            let first = first_set_on(entry.name).expect(entry.name);
            let scenario = Scenario::parse(entry.text()).unwrap();
            assert!(scenario.was_set_on(first), "{}", entry.name);
            assert!(!scenario.was_set_on(Revision(first.0 - 1)), "{}", entry.name);
        }
    }
}
