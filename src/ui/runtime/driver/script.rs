//! Plays a scenario's actions while the user watches.
//!
//! `lesson_loader` first plays the scenario off screen, which yields its timed actions and the
//! boundaries of its steps. The page then starts the same run as an imported run, and applies the
//! same actions at the same moments, at any speed. Playback waits at the end of each step
//! (`lesson`). If the user acts in between, the run diverges and the rest of the script is dropped.

use super::Inner;
use crate::base::Time;
use crate::scenario::Moment;
use crate::ui::features::sidebar::reader::Reader;
use crate::ui::text::words::sentence;

impl Inner {
    pub(super) fn refuse(&mut self, why: &str) {
        self.screen.notice = Some(sentence(why).into());
    }

    /// Runs the next scripted action or simulation step, if it is due by `limit`. In the past, that
    /// repeats the recorded run. Returns whether stepping can continue.
    pub(super) fn step_by(&mut self, limit: Time) -> bool {
        if !self.is_in_script() {
            return self.session.scene.branches.step_by(limit, &mut self.session.scene.mirror);
        }
        if self.session.scene.script.holds {
            return false;
        }
        if let Some(stop) = self.stop_here() {
            if stop.at > limit {
                return false;
            }
            self.session.scene.branches.set_clock(stop.at);
            self.arrive();
            return !self.session.scene.script.holds;
        }
        let steps = self.simulation().world().steps();
        let stepped = match self.session.scene.script.steps.front() {
            Some(next) if next.after_steps == steps => {
                if next.at > limit {
                    return false;
                }
                let next = self.session.scene.script.steps.pop_front().expect("it was just seen");
                self.session.scene.branches.set_clock(next.at);
                if let Err(error) =
                    self.session.scene.branches.act(next.action, &mut self.session.scene.mirror)
                {
                    self.session.scene.script.steps.clear();
                    self.refuse(&error.to_string());
                }
                true
            }
            _ => self.session.scene.branches.step_by(limit, &mut self.session.scene.mirror),
        };
        self.grade();
        stepped
    }

    /// Moves the clock forward when nothing more is due, unless a lesson is waiting.
    pub(super) fn rest_until(&mut self, time: Time) {
        if !self.is_in_script() || !self.session.scene.script.holds {
            self.session.scene.branches.set_clock(time);
            self.grade();
        }
    }

    /// Whether the end of the script's branch is shown.
    pub(super) fn is_in_script(&self) -> bool {
        let viewed = self.session.scene.branches.viewed();
        !viewed.looks_back() && self.session.scene.script.branch == Some(viewed.id())
    }

    /// Returns the lesson's next stop, if the simulation has reached it.
    fn stop_here(&self) -> Option<Moment> {
        let stop = self.session.scene.script.reader.as_ref().and_then(Reader::stop);
        stop.filter(|stop| self.is_at(*stop))
    }

    /// Whether all steps and actions up to `moment` have run.
    fn is_at(&self, moment: Moment) -> bool {
        let world = self.simulation().world();
        world.steps() >= moment.steps && world.actions().len() >= moment.actions
    }

    /// Drops the rest of the script, because the user has acted.
    pub(super) fn take_over(&mut self) {
        self.session.scene.script.steps.clear();
        self.session.scene.script.holds = false;
        self.session.scene.script.rushes_to = None;
        if let Some(reader) = &mut self.session.scene.script.reader {
            reader.act();
        }
    }
}
