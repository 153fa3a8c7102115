//! Scenarios, watched live.
//!
//! A scenario is first played out of sight, at full speed (`telling`). That gives its run: what was
//! done, and when, and where the steps of its story lie. Then the page begins the same run as a
//! guest, and does the same things at the same moments while the visitor watches, at any speed.
//! Where a step ends time stands still until he goes on (`story`). Whoever does something in between
//! takes over: from then on it is another run, and the rest of the script is dropped.

use super::Inner;
use crate::base::Time;
use crate::scenario::Moment;
use crate::ui::features::sidebar::reader::Reader;
use crate::ui::text::words::sentence;

impl Inner {
    pub(super) fn refuse(&mut self, why: &str) {
        self.screen.notice = Some(sentence(why).into());
    }

    /// Lets the next thing happen if it is due by `limit`: the script's, or the world's own. In the
    /// past it is what happened then.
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

    /// Lets the clock go on, when nothing more is due, unless the story stands still.
    pub(super) fn rest_until(&mut self, time: Time) {
        if !self.is_in_script() || !self.session.scene.script.holds {
            self.session.scene.branches.set_clock(time);
            self.grade();
        }
    }

    /// True if what is looked at is where the script goes on.
    pub(super) fn is_in_script(&self) -> bool {
        let viewed = self.session.scene.branches.viewed();
        !viewed.looks_back() && self.session.scene.script.branch == Some(viewed.id())
    }

    /// Where the story stops, if that is now.
    fn stop_here(&self) -> Option<Moment> {
        let stop = self.session.scene.script.reader.as_ref().and_then(Reader::stop);
        stop.filter(|stop| self.is_at(*stop))
    }

    /// True if all has happened that had happened by then.
    fn is_at(&self, moment: Moment) -> bool {
        let world = self.simulation().world();
        world.steps() >= moment.steps && world.actions().len() >= moment.actions
    }

    /// Drops what is left of the script, because somebody did something else.
    pub(super) fn take_over(&mut self) {
        self.session.scene.script.steps.clear();
        self.session.scene.script.holds = false;
        self.session.scene.script.rushes_to = None;
        if let Some(reader) = &mut self.session.scene.script.reader {
            reader.act();
        }
    }
}
