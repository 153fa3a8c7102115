//! Tracks and grades the visitor's attempts at a challenge.

use raftbank_scenario::{Attempt, Challenge, Outcome, Past};
use raftbank_sim::sim::{Action, Simulation, Stamped, World};

const OTHER_BRANCH: &str = "Acting in the past began another branch, and that is not graded.";

/// The current attempt, and the outcomes of earlier ones.
#[derive(Clone, Debug, Default)]
pub(crate) struct ChallengeProgress {
    attempt: Option<Attempt>,
    /// The facts about the run so far that the goal's conditions can test.
    past: Past,
    /// Number of actions in the run before the attempt began.
    actions_before: usize,
    /// The attempt's actions, up to the point where it was decided.
    pub actions: Vec<Stamped>,
    /// Whether a branch other than the graded one is shown. Acting in the past begins a branch.
    pub is_on_other_branch: bool,
    /// The reason why each earlier attempt did not succeed, oldest first.
    pub failures: Vec<String>,
    pub has_hint: bool,
    /// Whether the solution is being shown.
    pub shows_solution: bool,
}

impl ChallengeProgress {
    /// Begins an attempt. The simulation must be at the challenge's starting point.
    pub(super) fn begin(&mut self, challenge: &Challenge, simulation: &Simulation) {
        self.past = challenge.past.clone();
        self.actions_before = challenge.from.actions;
        self.attempt = Some(Attempt::begin(challenge.goal.clone(), simulation.world()));
        self.observe(simulation);
    }

    /// Ends the attempt, and records its outcome if it has one.
    pub(super) fn end(&mut self, simulation: &Simulation) {
        self.failures.extend(self.status(simulation.world()));
        self.attempt = None;
        self.actions = Vec::new();
        self.shows_solution = false;
    }

    /// Grades the attempt after the simulation has advanced. Returns true if that decides it.
    pub(super) fn observe(&mut self, simulation: &Simulation) -> bool {
        let Some(attempt) = &mut self.attempt else { return false };
        if *attempt.outcome() != Outcome::Open {
            return false;
        }
        let world = simulation.world();
        self.past.update(simulation);
        attempt.update(world, &self.past);
        let new = world.actions().get(self.actions_before + self.actions.len()..);
        self.actions.extend_from_slice(new.unwrap_or_default());
        *attempt.outcome() != Outcome::Open
    }

    /// Describes why the attempt has failed or not yet succeeded, once the visitor has acted.
    pub(super) fn status(&self, world: &World) -> Option<String> {
        let attempt = self.attempt.as_ref()?;
        match attempt.outcome() {
            _ if self.shows_solution => None,
            Outcome::Failed(why) => Some(why.clone()),
            Outcome::Open if self.is_on_other_branch => Some(OTHER_BRANCH.to_owned()),
            Outcome::Open if self.has_acted() => Some(attempt.obstacle(world, &self.past)),
            Outcome::Open | Outcome::Met(_) => None,
        }
    }

    pub(crate) fn has_acted(&self) -> bool {
        !self.actions.is_empty()
    }

    pub(crate) fn attempt(&self) -> Option<&Attempt> {
        self.attempt.as_ref()
    }

    pub(crate) fn is_won(&self) -> bool {
        self.attempt.as_ref().is_some_and(|attempt| matches!(attempt.outcome(), Outcome::Met(_)))
    }

    /// Whether the challenge permits this action now.
    pub(crate) fn allows(&self, action: &Action) -> bool {
        self.allows_all(std::slice::from_ref(action))
    }

    /// Whether the challenge permits all actions of one click, which must not stop halfway. A lie
    /// is never fair, nor are random faults that could take a forbidden action.
    pub(crate) fn allows_all(&self, actions: &[Action]) -> bool {
        let may = |attempt: &Attempt| {
            actions.iter().all(|action| attempt.goal().is_fair(action))
                && attempt.allows_all(actions)
        };
        self.attempt.as_ref().is_none_or(|attempt| self.shows_solution || may(attempt))
    }
}
