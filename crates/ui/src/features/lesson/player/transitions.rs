//! The transitions of a [`LessonPlayer`]: what Next, Back, an answer or the end of playback does.
//!
//! A step normally goes through its phases in order: it is read, watched, explained if it has a
//! question, and then the next step is prepared.

use super::{LessonPlayer, Mode, Phase, PlaybackRequest};
use crate::features::lesson::tour::TourProgress;
use raftbank_sim::sim::Simulation;

impl LessonPlayer {
    /// Continues: plays the step, skips the rest of it, or moves to the next step.
    pub(crate) fn proceed(&mut self) -> PlaybackRequest {
        match self.phase {
            _ if self.is_away || (self.step().is_none() && !self.progress.shows_solution) => {
                PlaybackRequest::Stay
            }
            // The visitor's tour goes on in the bank that is there, so it has no phases.
            _ if self.tour().is_some() => {
                self.step_index += 1;
                self.mode = Mode::Tour(TourProgress::default());
                PlaybackRequest::Play
            }
            // A slide is not read first: the next one plays at once.
            Phase::Explained if self.is_slide_show() => {
                self.step_index += 1;
                if self.step().is_none() {
                    self.phase = Phase::Reading;
                    return PlaybackRequest::Stay;
                }
                self.phase = Phase::Watching;
                PlaybackRequest::Play
            }
            Phase::Reading => {
                self.phase = Phase::Watching;
                PlaybackRequest::Play
            }
            // A challenge's solution has played to its end, and nothing follows it.
            Phase::Explained if self.step().is_none() => PlaybackRequest::Stay,
            Phase::Explained => {
                self.phase = Phase::Preparing;
                PlaybackRequest::Rush
            }
            Phase::Watching | Phase::Preparing => PlaybackRequest::Rush,
        }
    }

    /// Moves to the next phase once playback has reached [`stop`](Self::stop).
    pub(crate) fn on_stop_reached(&mut self) -> PlaybackRequest {
        // A challenge's solution, which has no step, stops at its end as a question does.
        let asks = self.step().is_none_or(|step| step.question.is_some());
        match self.phase {
            Phase::Watching if asks || self.is_slide_show() => self.phase = Phase::Explained,
            Phase::Watching => {
                self.phase = Phase::Preparing;
                return PlaybackRequest::Rush;
            }
            Phase::Preparing => {
                let run = self.run_index();
                self.step_index += 1;
                self.phase = Phase::Reading;
                if self.run_index() != run {
                    return PlaybackRequest::From(self.from());
                }
            }
            Phase::Reading | Phase::Explained => {}
        }
        PlaybackRequest::Stay
    }

    /// Goes back to the start of this step, or to the previous step if this one has not started.
    /// A slide always goes to the previous one.
    pub(crate) fn back(&mut self, simulation: &Simulation) -> PlaybackRequest {
        // Back plays a solution from a link again.
        if let Mode::Review(_) = self.mode {
            self.is_away = false;
            self.progress.end(simulation);
            self.play_solution();
            // On the solution's engine revision, the challenge may start at another moment.
            return PlaybackRequest::From(self.from());
        }
        let has_started =
            self.phase != Phase::Reading || self.tour().is_some_and(TourProgress::has_stopped);
        let goes_to_previous = !has_started || self.is_slide_show();
        if goes_to_previous && !self.is_away && !self.has_rounds() {
            self.step_index = self.step_index.saturating_sub(1);
        }
        // Back keeps the tour's bank even if it could not be set up.
        if let Mode::Tour(progress) = &mut self.mode {
            *progress = TourProgress::default();
        }
        self.restart(simulation)
    }

    /// Starts the step again. The visitor's tour stays in its bank, unless that is beyond repair.
    pub(crate) fn restart(&mut self, simulation: &Simulation) -> PlaybackRequest {
        self.is_away = false;
        self.phase = Phase::Reading;
        self.handed_in = None;
        match &mut self.mode {
            // A default progress makes the runtime set the step up again in the same bank.
            Mode::Tour(progress) if !progress.has_failed() => {
                *progress = TourProgress::default();
                return PlaybackRequest::Play;
            }
            Mode::Rounds(_) | Mode::Review(_) => {
                self.mode = Mode::first(self.entry, &self.prepared)
            }
            Mode::Steps | Mode::Tour(_) | Mode::Slides { .. } => {}
        }
        if let Some(chosen) = self.chosen.get_mut(self.step_index) {
            *chosen = None;
        }
        self.progress.end(simulation);
        PlaybackRequest::From(self.from())
    }

    /// Shows or hides the choice of a rule to switch off.
    pub(crate) fn choose_rule(&mut self, is_choosing: bool) -> PlaybackRequest {
        if let Mode::Rounds(progress) = &mut self.mode {
            progress.is_choosing = is_choosing;
        }
        PlaybackRequest::Stay
    }

    /// Starts the round with this index, if there is one.
    pub(crate) fn start_round(&mut self, index: usize, simulation: &Simulation) -> PlaybackRequest {
        if !self.has_rounds() || index > self.prepared.step_count() {
            return PlaybackRequest::Stay;
        }
        self.step_index = index;
        self.restart(simulation)
    }

    /// Restarts the challenge, and plays its solution.
    pub(crate) fn solve(&mut self, simulation: &Simulation) -> PlaybackRequest {
        let request = self.restart(simulation);
        self.play_solution();
        request
    }

    fn play_solution(&mut self) {
        self.progress.shows_solution = true;
        self.phase = Phase::Watching;
    }

    pub(crate) fn hint(&mut self) -> PlaybackRequest {
        self.progress.has_hint = true;
        PlaybackRequest::Stay
    }

    /// Records the answer to the step's question and plays the step. An answer cannot be changed.
    pub(crate) fn answer(&mut self, answer: usize) -> PlaybackRequest {
        match self.chosen.get_mut(self.step_index) {
            Some(chosen) if self.phase == Phase::Reading => *chosen = Some(answer),
            _ => return PlaybackRequest::Stay,
        }
        self.proceed()
    }

    /// Begins an attempt. The simulation must be at the challenge's starting point.
    pub(crate) fn begin_attempt(&mut self, simulation: &Simulation) {
        if self.is_challenged()
            && let Some(challenge) = self.prepared.challenge()
        {
            self.progress.begin(challenge, simulation);
        }
    }

    /// Grades the attempt after the simulation has advanced. Returns true if playback must
    /// pause: the challenge is decided or waits for a move, or the tour has reached a stop.
    pub(crate) fn observe(&mut self, simulation: &Simulation) -> bool {
        match &mut self.mode {
            Mode::Tour(progress) => progress.observe(self.step_index, simulation, false),
            _ if self.progress.shows_solution => false,
            Mode::Rounds(progress) => progress.observe(simulation),
            _ => self.progress.observe(simulation),
        }
    }

    /// Records that the visitor acted. A challenge expects that; a lesson is suspended until the
    /// visitor returns to it.
    pub(crate) fn act(&mut self) {
        let is_expected = self.is_challenged() || self.tour().is_some();
        self.is_away = !is_expected || self.progress.shows_solution;
    }
}
