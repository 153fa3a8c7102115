//! Finds the earlier engine revisions for which a failing scenario may have been written.
//!
//! A [`Revision`] is a version of the engine's behaviour, and the engine can still play older ones.
//! A scenario that depends on exact timing passes only on the revision that it was written for.
//! [`TextOrigin`](super::TextOrigin) says what becomes of such a pass.

use super::{Condition, Scenario, ScenarioError, ServerState, Statement};
use raftbank_bank::base::{Change, Revision, Rules};
use raftbank_sim::action::Action;
use raftbank_sim::sim::Simulation;

/// The revision of release 0.2.0, which introduced `show`.
const FIRST_WITH_SHOW: Revision = Revision(2);

/// The revision of release 0.5.0, which introduced `intended`.
const FIRST_WITH_INTENDED: Revision = Revision(5);

/// The first revision whose release can read `S3 Alice 100`.
const FIRST_WITH_SERVER_BALANCES: Revision = Revision(7);

/// The first revision whose release can read `crash leader`.
const FIRST_WITH_LEADER: Revision = Revision(7);

/// The first revision whose release can read `point` and `label`.
const FIRST_WITH_POINT: Revision = Revision(8);

impl Scenario {
    /// Returns the same scenario on the previous engine revision, if it may have been written for
    /// that one: it names no revision, and uses only statements that existed then. `failure` is its
    /// error on the present revision, if it ended with one.
    pub(super) fn for_older_engine(&self, failure: Option<&ScenarioError>) -> Option<Self> {
        if self.revision_pins().any(|is_pinned| is_pinned) {
            return None;
        }

        // The oldest revision (release 0.1.0) allowed only one `cluster`.
        let revision = Revision(self.opening().config.rules.revision.0.checked_sub(1)?);
        let is_oldest = revision == Revision::OLDEST;
        let is_cluster = |statement: &Statement| matches!(statement, Statement::Cluster(_));
        let clusters = self.statements().filter(|(_, statement)| is_cluster(statement)).count();
        if clusters > 1 && is_oldest {
            return None;
        }

        // A solution must not pass only because `forbid crash leader` did nothing there.
        let forbade_leader = self.opening().config.rules.has(Change::ForbidLeader)
            && self.statements().any(|(_, statement)| forbids_leader(statement));
        if forbade_leader && failure.is_some_and(|failure| self.is_goal_at(failure.line)) {
            return None;
        }

        // Set every cluster back to that revision, unless some statement is too new for it.
        let mut older = self.clone();
        for (line, statement) in older.blocks.iter_mut().flat_map(|block| &mut block.statements) {
            // The oldest revision refused fewer actions, so a refused action is not retried on it.
            let was_refused = matches!(statement, Statement::Act(_))
                && failure.is_some_and(|failure| failure.line == *line);
            if first_revision(statement) > revision || (is_oldest && was_refused) {
                return None;
            }
            if let Statement::Cluster(opening) = statement {
                let rules: &mut Rules = &mut opening.config.rules;
                if is_oldest {
                    // This gives up if the rules use a feature that the oldest engine lacked.
                    *rules = rules.for_oldest_engine()?;
                } else {
                    rules.revision = rules.revision.min(revision);
                }
            }
        }
        Some(older)
    }

    fn is_goal_at(&self, line: usize) -> bool {
        self.statements()
            .any(|(at, statement)| at == line && matches!(statement, Statement::Goal(_)))
    }

    /// Whether a completed run violated no invariant, or the scenario expects a violation: in a
    /// condition, or by a `BROKEN` line in its expected transcript.
    pub(super) fn accepts(&self, run: &Simulation) -> bool {
        let mut transcript = self.blocks.iter().flat_map(|block| block.expected.iter().flatten());
        let mut conditions = self.statements().filter_map(|(_, statement)| condition_of(statement));
        run.checkers().is_clean()
            || transcript.any(|line| line.contains("BROKEN"))
            || conditions.any(expects_violation)
    }
}

/// Returns the first engine revision that supported a statement.
fn first_revision(statement: &Statement) -> Revision {
    use Statement::{Act, Because, Caption, Hint, Know, Later, Spotlight, Success};
    match statement {
        Act(action) => match *action {
            // Repairs arrived together with these two changes of the engine.
            Action::Repair { .. } => Change::RecordLogEnd.since(),
            Action::CancelRepair { .. } | Action::DiskSync { .. } => Change::SafeRepair.since(),
            _ => Revision::OLDEST,
        },
        Because(_) | Caption(_) | Hint(_) | Know(_) | Later | Spotlight(_) | Success(_) => {
            Revision::UNSTATED
        }
        Statement::ActOnLeader(_) => FIRST_WITH_LEADER,
        _ if condition_of(statement).is_some_and(has_server_balance) => FIRST_WITH_SERVER_BALANCES,
        Statement::Answer { is_intended: true, .. } => FIRST_WITH_INTENDED,
        Statement::Show(_) => FIRST_WITH_SHOW,
        Statement::Point(_) | Statement::Label(..) => FIRST_WITH_POINT,
        _ => Revision::OLDEST,
    }
}

fn forbids_leader(statement: &Statement) -> bool {
    matches!(statement, Statement::Forbid(forbidden) if forbidden.names_leader())
}

fn condition_of(statement: &Statement) -> Option<&Condition> {
    match statement {
        Statement::RunUntil { condition, .. }
        | Statement::Expect(condition)
        | Statement::Answer { condition, .. } => Some(condition),
        Statement::Goal(goal) => Some(&goal.reach),
        Statement::Seek(seek) => Some(&seek.condition),
        _ => None,
    }
}

fn has_server_balance(condition: &Condition) -> bool {
    match *condition {
        Condition::ServerBalance(_) => true,
        Condition::Compare(ref comparison) => has_server_balance(&comparison.subject),
        Condition::Not(ref negated) => has_server_balance(negated),
        Condition::All(ref parts) | Condition::Any(ref parts) => {
            parts.iter().any(has_server_balance)
        }
        _ => false,
    }
}

fn expects_violation(condition: &Condition) -> bool {
    match *condition {
        Condition::Broken(_) | Condition::Server(_, ServerState::Convicted) => true,
        Condition::All(ref parts) | Condition::Any(ref parts) => {
            parts.iter().any(expects_violation)
        }
        _ => false,
    }
}
