//! Keeps the tour in one bank across steps, branches, reloads and presentation mode.
//!
//! The *tour* is the introductory lesson. On the page it is *hands-on*: the visitor makes the
//! moves, so its bank soon differs from its scenario's. On a projector it plays the scenario as
//! *slides*, which show a forged block themselves.

use super::Controller;
use crate::features::lesson::player::{LessonPlayer, PlaybackRequest};
use crate::features::lesson::tour;
use crate::model::render_schedule::BLOCKING_MS;
use crate::platform::address::Display;
use crate::runtime::session::ScriptState;
use raftbank_bank::base::Span;
use raftbank_sim::sim::Action;

/// The most virtual time that one press of *Next* skips on the way to a stop.
const SKIP_MAX: Span = Span::secs(1);

impl Controller {
    pub(super) fn tour_player(&self) -> Option<&LessonPlayer> {
        self.lesson().filter(|player| tour::is_tour(player))
    }

    /// Whether one of the tour's steps is open.
    pub(super) fn is_in_tour(&self) -> bool {
        self.tour_player().is_some_and(|player| player.shown_step().is_some())
    }

    /// Whether one of the tour's steps is open, and the visitor makes its moves.
    pub(super) fn is_in_own_tour(&self) -> bool {
        self.is_in_tour() && self.tour_player().is_some_and(LessonPlayer::is_hands_on)
    }

    /// Handles *Next* within a step: plays on from a stop, or else skips the wait for the next one.
    /// Returns false if *Next* leaves the step.
    pub(super) fn continue_tour_step(&mut self) -> bool {
        if !self.tour_player().is_some_and(tour::is_under_way) {
            return false;
        }
        if self.is_playing() && !self.session.run.script.is_waiting() {
            self.session.run.script.state =
                ScriptState::Skipping(self.tip().world().now() + SKIP_MAX);
            self.fast_forward(BLOCKING_MS);
        } else {
            self.apply_request(PlaybackRequest::Play);
        }
        true
    }

    /// Lets the tour choose the server for a request that names none.
    pub(super) fn route_in_tour(&self, action: &mut Action) {
        if let Some(player) = self.tour_player() {
            tour::route_request(player, action, self.simulation().world());
        }
    }

    /// Sets the bank up for the tour's step.
    pub(super) fn enter_tour_step(&mut self) {
        let run = &mut self.session.run;
        let Some(player) = run.kind.lesson_mut().filter(|player| tour::is_tour(player)) else {
            return;
        };
        tour::set_up(player, &mut run.branches, &mut run.mirror);
        self.platform.record_progress(self.tip());
        // The step says how it was set up, so a screen reader needs none of those events.
        self.skip_announcements();
    }

    /// Lets the visitor's tour go on in the branch that they view, so that Next keeps its payments.
    pub(super) fn follow_branch_in_tour(&mut self) {
        let run = &mut self.session.run;
        let viewed = run.branches.viewed();
        if run.script.branch != Some(viewed.id())
            && let Some(player) = run.kind.lesson_mut()
            && tour::is_tour(player)
            && player.is_hands_on()
        {
            run.script.branch = Some(viewed.id());
            // A stop belongs to the branch that is left.
            run.playing |= run.script.resume();
            tour::enter_branch(player, viewed.history().tip());
        }
    }

    /// Switches between the visitor's tour and its slides, if the display mode asks for the other.
    /// The visitor's bank is kept for their return. Returns whether it has switched.
    pub(super) fn match_tour_to_display(&mut self) -> bool {
        let is_projector = self.screen.display == Display::Lecture;
        // The tour must be hands-on exactly if it is not on a projector. One that the visitor has
        // left is not switched.
        let is_mismatched =
            |player: &&LessonPlayer| !player.is_away() && player.is_hands_on() == is_projector;
        let Some(mut player) = self.tour_player().filter(is_mismatched).cloned() else {
            return false;
        };
        let bank = tour::kept_bank(&player).unwrap_or_else(|| self.tip().to_run());
        tour::keep_bank(&mut player, bank);
        let from = player.from();
        self.return_to(player, from);
        true
    }

    /// Shows the forged copy of the chain, if a slide has just ended with one.
    pub(super) fn show_forgery(&mut self) {
        let world = self.simulation().world();
        if let Some(edit) = self.tour_player().and_then(|player| tour::forgery(player, world)) {
            self.show_edit(edit);
        }
    }
}
