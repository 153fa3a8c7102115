//! Somebody's attempts at a challenge.

use crate::scenario::{Attempt, Challenge, Outcome, Past};
use crate::sim::{Action, Simulation, World};

/// The attempt that is under way, and what came of those before.
#[derive(Clone, Debug, Default)]
pub struct Trial {
    attempt: Option<Attempt>,
    past: Past,
    /// How many actions there were before the attempt.
    actions_before: usize,
    pub deeds: usize,
    pub failures: Vec<String>,
    pub has_hint: bool,
    /// True while somebody watches how it is done.
    pub shows_solution: bool,
}

impl Trial {
    pub(super) fn begin(&mut self, challenge: &Challenge, simulation: &Simulation) {
        self.past = challenge.past.clone();
        self.actions_before = challenge.from.actions;
        self.attempt = Some(Attempt::begin(challenge.goal.clone(), simulation.world()));
        self.look(simulation);
    }

    /// Ends the attempt. If something was done in it, it leaves a sentence.
    pub(super) fn end(&mut self, simulation: &Simulation) {
        self.failures.extend(self.standing(simulation.world()));
        (self.attempt, self.deeds, self.shows_solution) = (None, 0, false);
    }

    /// Is shown the world after something has happened in it; true if that decides the attempt.
    pub(super) fn look(&mut self, simulation: &Simulation) -> bool {
        let Some(attempt) = self.attempt.as_mut().filter(|it| *it.outcome() == Outcome::Open)
        else {
            return false;
        };
        let world = simulation.world();
        self.past.look(simulation);
        attempt.look(world, &self.past);
        self.deeds = world.actions().len().saturating_sub(self.actions_before);
        *attempt.outcome() != Outcome::Open
    }

    /// How the attempt stands, once something was done in it.
    pub(super) fn standing(&self, world: &World) -> Option<String> {
        let attempt = self.attempt.as_ref().filter(|_| !self.shows_solution)?;
        match attempt.outcome() {
            Outcome::Failed(why) => Some(why.clone()),
            Outcome::Open if self.deeds > 0 => Some(attempt.obstacle(world, &self.past)),
            Outcome::Open | Outcome::Met(_) => None,
        }
    }

    pub fn attempt(&self) -> Option<&Attempt> {
        self.attempt.as_ref()
    }

    pub fn is_won(&self) -> bool {
        self.attempt.as_ref().is_some_and(|it| matches!(it.outcome(), Outcome::Met(_)))
    }

    /// Whether this may be done now. No challenge is won by a lie.
    pub fn allows(&self, action: &Action) -> bool {
        let is_lie = matches!(action, Action::Lie { .. });
        let may = |attempt: &Attempt| !is_lie && attempt.allows(action);
        self.attempt.as_ref().is_none_or(|attempt| self.shows_solution || may(attempt))
    }
}
