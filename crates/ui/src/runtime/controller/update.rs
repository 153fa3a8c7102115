//! Brings the state that follows from the run up to date, so that building the page only reads.

use super::Controller;
use crate::features::narrator::Narration;

/// The state of the workspace views that were drawn before an update.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Views {
    Current,
    /// A lesson's step has changed the open views or their highlights.
    Outdated,
}

impl Controller {
    /// Follows the events since the last call. The driver calls this before it builds the page.
    pub(crate) fn update(&mut self) -> Views {
        let has_other_views = self.follow_step_view();
        self.sync_lesson_branch();
        self.follow_backup();
        self.follow_attacks();
        self.sync_tampering();
        self.sync_clock();
        if let Some(text) = self.news() {
            self.screen.announcement = text.into();
        }
        self.skip_announcements();

        // An attack's plan has acted by now, so the rest sees the moment that will be drawn.
        let run = &mut self.session.run;
        if let Some(player) = run.kind.lesson_mut() {
            player
                .observe_tour(run.branches.shown(), self.screen.state.emphasis.tampered.is_some());
        }
        self.screen.follower.update(&run.branches);
        if self.session.undo.is_some() {
            self.screen.narrator.undo_offer =
                self.screen.narrator.next_undo_offer(&self.narration_input());
        }
        self.follow_comparison();
        self.follow_race();
        if self.follow_highlights() || has_other_views { Views::Outdated } else { Views::Current }
    }

    /// Highlights what a lesson's text is about. Returns whether the spotlight has moved.
    fn follow_highlights(&mut self) -> bool {
        let narration = self.lesson().map(|_| self.narration());
        let step = narration.as_ref().and_then(Narration::step);
        let emphasis = &mut self.screen.state.emphasis;
        emphasis.goal = narration.as_ref().and_then(|narration| narration.challenge()?.goal);
        emphasis.is_without_terms = step.is_some_and(|step| step.tour.hides_terms);
        // The diagram keeps its layout while an alarm or a notice replaces the lesson's text.
        emphasis.is_about_raft = self.session.run.kind.is_about_raft();
        let spotlight = step.map(|step| step.spotlight.clone()).unwrap_or_default();
        std::mem::replace(&mut emphasis.lit, spotlight) != emphasis.lit
    }

    /// Keeps the events up to the moment that is shown from being announced to screen readers.
    pub(super) fn skip_announcements(&mut self) {
        self.screen.announced_up_to = self.simulation().trace().last_id();
    }
}
