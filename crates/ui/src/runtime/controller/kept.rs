//! Brings back the runs that the tab keeps: see `session::kept`.

use super::loading::Loading;
use super::presence::StudentPresence;
use super::{Controller, Start};
use crate::features::lesson::player::{LessonPlayer, Source};
use crate::features::lesson::tour;
use crate::features::run_kind::RunKind;
use crate::model::command::RunId;
use crate::model::render_schedule::BLOCKING_MS;
use crate::platform::address::Display;
use crate::runtime::session::kept::{KeptRun, Repetition, Subject};
use crate::runtime::session::{ScriptState, SessionError};
use raftbank_scenario::{TextOrigin, library};
use raftbank_sim::sim::Run;

impl Controller {
    /// Starts to open a kept run, in Compare if the address says so.
    pub(crate) fn open_kept(&mut self, id: RunId, address: &str) {
        let Some(kept) = self.session.kept.get(id).cloned() else { return };
        match kept.subject.clone() {
            Subject::Run { description, start, .. } => {
                self.cancel_loading();
                let mut kind = RunKind::Imported(description);
                kind.follow_address(address);
                self.begin_repetition(kept, *start, kind);
            }
            Subject::Lesson(lesson) => {
                let origin = lesson.revision.map_or(TextOrigin::SharedUnnamed, TextOrigin::Shared);
                let entry = library::find(&lesson.name);
                let source = entry.filter(|entry| lesson.text.contains(entry.title));
                let start = Start::Kept(Box::new(kept));
                self.open_scenario(&lesson.text, origin, source.map(Source::Course), start);
            }
        }
    }

    /// Goes on with a kept lesson whose text has been played. Its moves stay kept if they may be
    /// another student's.
    pub(super) fn repeat_lesson(&mut self, mut player: LessonPlayer, kept: KeptRun) {
        let Some(lesson) = kept.lesson() else { return };
        let from = player.from();
        let is_own = self.homework.presence != StudentPresence::Unknown
            && lesson.may_be_of(&self.homework.open);
        let is_projector = self.screen.display == Display::Lecture;
        if player.is_homework() && !is_own && !is_projector {
            return self.return_to(player, from);
        }

        // On a projector the tour shows its slides, and the visitor's bank waits behind them.
        let bank = lesson.tour_bank.as_deref().filter(|_| tour::is_tour(&player)).cloned();
        let first = kept.branches.first().filter(|_| lesson.is_set_up);
        if let Some(mut bank) = bank.clone() {
            if let Some(first) = first {
                bank.actions.extend_from_slice(&first.actions);
                (bank.until, bank.steps) = (first.until, first.steps);
            }
            tour::keep_bank(&mut player, bank);
        }
        if is_projector && tour::is_tour(&player) {
            return self.return_to(player, from);
        }

        player.let_visitor_move(!is_projector);
        let start = bank.unwrap_or_else(|| from.part_of(&player.playback().run));
        self.begin_repetition(kept, start, RunKind::Lesson(Box::new(player)));
    }

    fn begin_repetition(&mut self, kept: KeptRun, start: Run, kind: RunKind) {
        match Repetition::new(kept, start, kind) {
            Ok(repetition) => self.set_loading(Loading::Repeating(Box::new(repetition))),
            Err(error) => self.report_not_repeated(&error),
        }
        self.continue_loading(BLOCKING_MS);
    }

    pub(super) fn continue_repetition(&mut self, repetition: Repetition) {
        match repetition.advance() {
            Ok(repetition) if repetition.is_done() => self.show_repeated(repetition),
            Ok(repetition) => self.set_loading(Loading::Repeating(Box::new(repetition))),
            Err(error) => self.report_not_repeated(&error),
        }
    }

    fn show_repeated(&mut self, repetition: Repetition) {
        let kept = &repetition.kept;
        let was_playing = kept.is_playing;
        let has_left_script = kept.branches.first().is_some_and(|first| first.has_moves);
        let is_under_way = kept.lesson().is_some_and(|lesson| lesson.is_set_up);
        self.switch(|session| session.show_repeated(repetition));
        self.skip_announcements();
        let Some(from) = self.lesson().map(LessonPlayer::from) else {
            return self.play(was_playing);
        };

        // The lesson starts in its own branch, whichever is viewed.
        self.homework.is_lesson_outdated = false;
        let viewed = self.branches().viewed().id();
        self.return_to_lesson();
        self.start_lesson(from, false);
        if is_under_way {
            self.session.run.script.state =
                if was_playing { ScriptState::Running } else { ScriptState::Waiting };
            self.play(was_playing);
        } else if has_left_script && self.tour_player().is_none() {
            self.abandon_script();
            self.play(false);
        }
        let _ = self.switch(|session| session.run.branches.view(viewed));
    }

    fn report_not_repeated(&mut self, error: &SessionError) {
        self.report_not_opened(format!(
            "The run that this tab has kept cannot be played: {error}."
        ));
    }

    /// Notes whose lesson is open, and brings their undecided attempt back once they are at the start
    /// of its challenge again.
    pub(super) fn follow_attempts(&mut self) {
        if self.is_loading() || self.homework.is_lesson_outdated {
            return;
        }
        if matches!(self.homework.presence, StudentPresence::Present { .. }) {
            self.session.claim_lessons(&self.homework.open);
        }
        let run = &self.session.run;
        let is_at_start = |player: &&LessonPlayer| {
            player.progress().is_some_and(|progress| !progress.shows_solution) && !run.has_moves()
        };
        let player = self.homework_player().filter(is_at_start).filter(|_| self.is_recording());
        let attempt = player.and_then(|one| self.session.kept.attempt(one, &self.homework.open));

        // A repetition that was cancelled or has failed is not begun again in the same run.
        if let Some(id) = attempt
            && self.lessons.tried_attempt.replace((run.id, id)) != Some((run.id, id))
        {
            self.open_kept(id, "");
        }
    }
}
