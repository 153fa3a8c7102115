//! Plays a scenario's actions while the user watches.
//!
//! `lesson_loader` first plays the scenario off screen, which yields its timed actions and the
//! boundaries of its steps. The page then starts the same run as an imported run, and applies the
//! same actions at the same moments, at any speed. Playback waits at the end of each step
//! (`lesson`). If the user acts in between, the run diverges and the rest of the script is dropped.

use super::Controller;
use crate::features::lesson::player::LessonPlayer;
use crate::runtime::session::ScriptState;
use raftbank_bank::base::Time;
use raftbank_scenario::Moment;

impl Controller {
    /// Runs the next scripted action or simulation step, if it is due by `limit`. In the past, that
    /// repeats the recorded run. Returns whether stepping can continue.
    pub(super) fn step_by(&mut self, limit: Time) -> bool {
        if let Some(flood) = self.simulation().world().flood() {
            self.play(false);
            self.show_notice(&flood.to_string());
            return false;
        }
        if !self.is_in_script() {
            return self.session.run.branches.step_by(limit, &mut self.session.run.mirror);
        }
        if self.session.run.script.is_waiting() {
            // Playback from the past has come back to the moment at which the lesson waits.
            if self.session.run.playing {
                self.play(false);
            }
            return false;
        }

        // At the end of a lesson's step, the lesson decides how to go on.
        if let Some(stop) = self.reached_stop() {
            if stop.at > limit {
                return false;
            }
            self.session.run.branches.set_clock(stop.at);
            self.reach_stop();
            return !self.session.run.script.is_waiting();
        }

        // A scripted action comes after exactly as many steps as it did off screen. Its time alone
        // would not do, because several steps can share one time.
        let steps = self.simulation().world().steps();
        let stepped = match self.session.run.script.steps.front() {
            Some(next) if next.after_steps == steps => {
                if next.at > limit {
                    return false;
                }
                let run = &mut self.session.run;
                let next = run.script.steps.pop_front().expect("it was just seen");
                run.branches.set_clock(next.at);
                if let Err(error) = run.branches.act(next.action, &mut run.mirror) {
                    run.script.steps.clear();
                    self.show_notice(&error.to_string());
                }
                true
            }
            _ => self.session.run.branches.step_by(limit, &mut self.session.run.mirror),
        };
        self.grade();
        stepped
    }

    /// Moves the clock forward when nothing more is due, unless a lesson is waiting.
    pub(super) fn idle_until(&mut self, time: Time) {
        if !self.is_in_script() || !self.session.run.script.is_waiting() {
            self.session.run.branches.set_clock(time);
            self.grade();
        }
    }

    /// Whether the end of the script's branch is shown.
    pub(super) fn is_in_script(&self) -> bool {
        let viewed = self.session.run.branches.viewed();
        !viewed.looks_back() && self.session.run.script.branch == Some(viewed.id())
    }

    /// Returns the lesson's next stop, if the simulation has reached it.
    fn reached_stop(&self) -> Option<Moment> {
        let stop = self.lesson().and_then(LessonPlayer::stop);
        stop.filter(|stop| self.is_at(*stop))
    }

    /// Whether all steps and actions up to `moment` have run.
    fn is_at(&self, moment: Moment) -> bool {
        let world = self.simulation().world();
        world.steps() >= moment.steps && world.actions().len() >= moment.actions
    }

    /// Drops the rest of the script, because the user has acted. A lesson that is left in this way
    /// ends its own pause, since its Next button is gone. So does the tour, to show the result.
    pub(super) fn abandon_script(&mut self) {
        self.session.run.script.steps.clear();
        let was_waiting =
            std::mem::take(&mut self.session.run.script.state) == ScriptState::Waiting;
        let is_in_tour = self.is_in_own_tour();
        if let Some(player) = self.session.run.kind.lesson_mut() {
            player.act();
            self.session.run.playing |= was_waiting && (player.is_away() || is_in_tour);
        }
    }
}
