//! Steps from one decision or event to the next, and decides when a decision has the headline.

use super::Controller;
use crate::features::attacks::Attacker;
use crate::features::decisions::{DecisionList, Focus};
use crate::model::layers::Level;
use crate::model::shortcuts::Stride;
use crate::model::standing::Awaited;
use raftbank_bank::base::Time;
use raftbank_sim::sim::history::Moment;
use raftbank_sim::trace::EventId;

/// The time for which *Step* waits for a decision, in election timeouts.
const PATIENCE: u64 = 2;

/// The same while something is [`Awaited`]. A client may wait that long before it asks again.
const LONG_PATIENCE: u64 = 20;

/// The number of decisions that are listed. One fewer leaves room for a request that is under way.
const LINES: usize = 3;

impl Controller {
    /// Reads the new decisions, in a run whose sidebar can show them.
    pub(super) fn follow_decisions(&mut self) {
        if self.tells_decisions() {
            let attacker = self.attacker().unwrap_or(Attacker::Unknown);
            self.screen.decisions.update(&self.session.run.branches, attacker);
        }
    }

    /// Whether the sidebar tells of decisions. A lesson and Compare have words of their own.
    fn tells_decisions(&self) -> bool {
        self.lesson().is_none_or(|player| player.is_away()) && !self.is_diagram_replaced()
    }

    /// Pauses, and runs up to the next decision or event.
    pub(super) fn step_forward(&mut self, stride: Stride) {
        self.finish_seek();
        // A lesson that waits at the end of a step would not let the run move.
        let _ = self.resume_lesson();
        self.play(false);
        self.leave_guide();
        self.follow_decisions();
        let by_event = stride == Stride::Event || !self.tells_decisions();
        let (world, stop) = (self.simulation().world(), self.screen.decisions.last_stop());
        let (start, timeout) = (world.now(), world.config().election_timeout_max);
        let mut focus = Focus::NoDecision;
        loop {
            let seen = self.simulation().trace().last_id();
            if !self.step_by(Time(u64::MAX)) {
                break;
            }
            self.follow_decisions();
            let world = self.simulation().world();
            let has_waited = |timeouts| world.now() >= start + timeout.times(timeouts);
            if self.screen.decisions.last_stop() != stop {
                focus = Focus::Latest;
            } else if by_event && self.simulation().trace().last_id() != seen {
                // Not every step of the simulation has an event.
                focus = Focus::Event(EventId(seen.0 + 1));
            } else if !has_waited(PATIENCE)
                || (!has_waited(LONG_PATIENCE) && Awaited::of(world).is_some())
            {
                continue;
            }
            break;
        }
        self.set_focus(focus);
        self.platform.record_progress(self.tip());
        self.sync_compared();
    }

    /// Goes back by one event, and from there to the latest decision.
    pub(super) fn step_back(&mut self, stride: Stride) {
        let Some(before) = self.simulation().event_turn().checked_sub(1) else { return };
        self.start_seek(Moment::Turn(before));
        if !self.tells_decisions() {
            return;
        }
        self.finish_seek();
        self.follow_decisions();
        let trace = self.simulation().trace();
        let last = trace.get(trace.last_id());
        // The first event of a turn is the one that has caused the others.
        let at_once = std::iter::successors(last, |event| {
            trace.get(event.cause?).filter(|cause| cause.at == event.at)
        });
        let first = at_once.last().map(|event| event.id);
        match (self.screen.decisions.last_stop(), first) {
            (Some(stop), _) if stride == Stride::Decision || Some(stop) >= first => {
                self.start_seek(Moment::Event(stop));
                self.finish_seek();
                self.set_focus(Focus::Latest);
            }
            (_, Some(first)) => self.set_focus(Focus::Event(first)),
            _ => {}
        }
    }

    /// Gives the headline to the result of a step, for as long as its moment is shown.
    fn set_focus(&mut self, focus: Focus) {
        self.layers_mut().close(Level::ShortAnswer);
        self.screen.state.jumped = None;
        self.screen.stepped = Some((self.simulation().trace().last_id(), focus));
    }

    /// Returns what the visitor has stepped or jumped to, if that is still shown.
    fn chosen_focus(&self) -> Option<Focus> {
        let (trace, now) = (self.simulation().trace(), self.simulation().world().now());
        let jumped = self.screen.state.jumped.and_then(|event| trace.get(EventId(event)));
        let stepped = self.screen.stepped.filter(|(last, _)| *last == trace.last_id());
        let jumped = jumped.filter(|event| event.at == now).map(|event| Focus::Chosen(event.id));
        jumped.or(stepped.map(|(_, focus)| focus))
    }

    pub(super) fn decision_list(&self) -> DecisionList {
        let is_still = !self.session.run.playing
            || (self.branches().viewed().looks_back() && !self.is_playing());
        let has_headline = is_still && !self.layers().has(Level::ShortAnswer);
        let focus = has_headline.then(|| self.chosen_focus().unwrap_or(Focus::Latest));
        let is_crowded = has_headline && self.screen.follower.tracker(self.simulation()).is_open();
        DecisionList::of(
            &self.screen.decisions,
            self.simulation(),
            focus,
            LINES - usize::from(is_crowded),
        )
    }

    /// Whether the visitor has asked for the decision in the headline, and so wants to hear it.
    pub(super) fn has_chosen_decision(&self) -> bool {
        self.chosen_focus().is_some()
    }
}
