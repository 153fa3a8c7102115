//! The state of the challenge *Try to make the bank lose money*.
//!
//! Its scenario has several runs, which the page offers as *rounds*: the first with all rules on,
//! and each other one with one rule off. The visitor takes over at a run's step or goal, and the
//! rest of that run is the round's solution. A round has no time limit, and is won by a
//! loss (`standing::Loss`) rather than by the goal's condition.

use crate::model::standing::Loss;
use raftbank_bank::base::Rule;
use raftbank_bank::server::Fact;
use raftbank_scenario::{Moment, Playback, PreparedLesson};
use raftbank_sim::sim::Simulation;
use raftbank_sim::trace::{Event, EventId, EventKind};

/// One run of the challenge.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Round<'a> {
    pub playback: &'a Playback,
    pub task: &'a str,
    /// The moment at which the visitor takes over.
    pub from: Moment,
}

impl<'a> Round<'a> {
    /// Lists a scenario's rounds. A round's position is its step index.
    pub(crate) fn all(lesson: &'a PreparedLesson) -> impl Iterator<Item = Self> {
        let steps = lesson.steps().map(|lesson_step| Self {
            playback: lesson_step.playback,
            task: &lesson_step.step.sentence,
            from: lesson_step.step.from,
        });
        steps.chain(lesson.challenge().map(|challenge| Self {
            playback: lesson.last_run(),
            task: &challenge.goal.sentence,
            from: challenge.from,
        }))
    }

    /// Returns the rule that is switched off.
    pub(crate) fn rule(&self) -> Option<Rule> {
        self.playback.run.config.rules.off().next()
    }
}

/// The visitor's progress in the current round.
#[derive(Clone, Debug, Default)]
pub(crate) struct RoundProgress {
    /// Whether the choice of a rule is shown.
    pub is_choosing: bool,
    /// The losses that won the round. Empty while it is open.
    pub losses: Vec<Loss>,
    /// The turn at which the round has paused for the visitor's move.
    pub cued_at: Option<u64>,
    last_event: EventId,
}

impl RoundProgress {
    /// Looks for losses after the simulation has advanced. Returns true if playback must pause,
    /// because the round is won or the moment for its move has come.
    pub(crate) fn observe(&mut self, simulation: &Simulation) -> bool {
        let (world, trace) = (simulation.world(), simulation.trace());
        let seen = std::mem::replace(&mut self.last_event, trace.last_id());
        if !self.losses.is_empty() {
            return false;
        }
        if trace.after(seen).any(may_reveal_loss) {
            self.losses = Loss::all(simulation);
        }
        // The first call gives no cue, because its events are the round's scripted set-up. Nor is
        // there another cue once a move has violated an invariant.
        let has_moved =
            self.cued_at.is_some() && simulation.checkers().violations().next().is_some();
        let is_fresh = |event: &&Event| event.at == world.now();
        let is_cued = seen != EventId::default()
            && !has_moved
            && trace.after(seen).filter(is_fresh).any(|event| super::cue::is_cue(event, world));
        if is_cued {
            self.cued_at = Some(world.turn());
        }
        is_cued || !self.losses.is_empty()
    }
}

/// Whether an event can change the losses. Heartbeats and timers, which are most events, cannot.
fn may_reveal_loss(event: &Event) -> bool {
    matches!(
        event.kind,
        EventKind::Acted(_)
            | EventKind::Client(..)
            | EventKind::Server(_, Fact::Committed(_) | Fact::Truncated(_) | Fact::EnteredTerm(_))
    )
}
