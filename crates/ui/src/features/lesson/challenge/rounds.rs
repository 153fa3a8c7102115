//! The state of the challenge *Try to make the bank lose money*.
//!
//! Its scenario has several runs, which the page offers as *rounds*: the first with all rules on,
//! and each other one with one rule off. The visitor takes over at a run's step or goal, and the
//! rest of that run is the round's solution. A round has no time limit, and is won by a
//! [loss](super::losses) rather than by the goal's condition.

use super::losses::{Loss, losses};
use crate::base::Rule;
use crate::scenario::{Moment, Playback, PreparedLesson};
use crate::server::Fact;
use crate::sim::Simulation;
use crate::trace::{Event, EventId, EventKind};

/// One run of the challenge.
#[derive(Clone, Copy, Debug)]
pub struct Round<'a> {
    pub playback: &'a Playback,
    pub task: &'a str,
    /// The moment at which the visitor takes over.
    pub from: Moment,
}

impl<'a> Round<'a> {
    /// Lists a scenario's rounds. A round's position is its step index.
    pub fn all(lesson: &'a PreparedLesson) -> impl Iterator<Item = Self> {
        let steps = lesson.steps().map(|it| Self {
            playback: it.playback,
            task: &it.step.sentence,
            from: it.step.from,
        });
        steps.chain(lesson.challenge().map(|challenge| Self {
            playback: lesson.last_run(),
            task: &challenge.goal.sentence,
            from: challenge.from,
        }))
    }

    /// Returns the rule that is switched off.
    pub fn rule(&self) -> Option<Rule> {
        self.playback.run.config.rules.off().next()
    }
}

/// The visitor's progress in the current round.
#[derive(Clone, Debug, Default)]
pub struct RoundProgress {
    /// Whether the choice of a rule is shown.
    pub is_choosing: bool,
    /// The losses that won the round. Empty while it is open.
    pub losses: Vec<Loss>,
    last_event: EventId,
}

impl RoundProgress {
    /// Looks for losses after the simulation has advanced. Returns true if that wins the round.
    pub fn observe(&mut self, simulation: &Simulation) -> bool {
        let trace = simulation.trace();
        let seen = std::mem::replace(&mut self.last_event, trace.last_id());
        if !self.losses.is_empty() || !trace.after(seen).any(may_reveal_loss) {
            return false;
        }
        self.losses = losses(simulation.world());
        !self.losses.is_empty()
    }
}

/// Whether an event can change the losses. Heartbeats and timers, which are most events, cannot.
fn may_reveal_loss(event: &Event) -> bool {
    matches!(
        event.what,
        EventKind::Acted(_)
            | EventKind::Client(..)
            | EventKind::Server(_, Fact::Committed(_) | Fact::Truncated(_) | Fact::EnteredTerm(_))
    )
}
