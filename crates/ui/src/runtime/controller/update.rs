//! Brings the state that follows from the run up to date, so that building the page only reads.

use super::Controller;
use crate::features::narrator::Narration;
use crate::model::explanation::Explanation;

/// The state of the workspace views that were drawn before an update.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Views {
    Current,
    /// A sentence has changed the open views or the highlights.
    Outdated,
}

impl Controller {
    /// Follows the events since the last call. The driver calls this before it builds the page.
    pub(crate) fn update(&mut self) -> Views {
        self.follow_turn();
        self.follow_attempts();
        let has_other_views = self.follow_step_view();
        self.sync_lesson_branch();
        self.follow_backup();
        self.follow_attacks();
        self.sync_tampering();
        self.sync_clock();

        // An attack's plan has acted by now, so the rest sees the moment that will be drawn.
        let run = &mut self.session.run;
        if let Some(player) = run.kind.lesson_mut() {
            player
                .observe_tour(run.branches.shown(), self.screen.state.emphasis.tampered.is_some());
        }
        self.screen.follower.update(&run.branches);
        self.follow_decisions();
        if self.session.undo.is_some() {
            self.screen.narrator.undo_offer =
                self.screen.narrator.next_undo_offer(&self.narration_input());
        }
        self.follow_comparison();
        self.follow_race();
        let guide = self.shown_guide().map(|page| page.explanation);
        let is_heard = guide.is_some() || self.has_chosen_decision();
        let explanation = guide.or_else(|| self.shown_decision());
        self.announce_news(explanation.as_ref().filter(|_| is_heard));
        if self.follow_highlights(explanation.as_ref()) || has_other_views {
            Views::Outdated
        } else {
            Views::Current
        }
    }

    /// Highlights what a lesson, the guide or a decision is about. Returns whether that has changed.
    fn follow_highlights(&mut self, explanation: Option<&Explanation>) -> bool {
        let narration = self.lesson().map(|_| self.narration());
        let step = narration.as_ref().and_then(Narration::step);
        let pointer = step.and_then(|step| step.explanation.pointer.as_ref());
        let pointed = match pointer {
            Some(_)
                if self.screen.state.tampering.is_some()
                    || self.is_looking_elsewhere()
                    || self.waits_for_student() =>
            {
                None
            }
            Some(pointer) => Some(pointer.target),
            None => explanation.and_then(|said| Some(said.pointer.as_ref()?.target)),
        };
        let has_other_target =
            std::mem::replace(&mut self.screen.state.pointed, pointed) != pointed;
        let emphasis = &mut self.screen.state.emphasis;
        emphasis.told = self.session.run.attacks.told.clone();
        emphasis.goal = narration.as_ref().and_then(|narration| narration.challenge()?.goal);
        emphasis.is_without_terms = step.is_some_and(|step| step.tour.hides_terms);
        // The diagram keeps its layout while an alarm or a notice replaces the lesson's text.
        emphasis.is_about_raft = self.session.run.kind.is_about_raft();
        let spotlight = step.map(|step| step.spotlight.clone()).unwrap_or_default();
        std::mem::replace(&mut emphasis.highlighted, spotlight) != emphasis.highlighted
            || has_other_target
    }
}
