//! Seeking into the past, switching branches, and comparing two branches side by side.
//!
//! A short seek finishes within the command that started it; a long one continues over the next
//! frames, while the page keeps showing the old moment. A new seek replaces one in progress.

use super::{Inner, WORK_MS};
use crate::base::Time;
use crate::sim::history::{BranchId, Moment};
use crate::ui::model::command::Travel;
use crate::ui::platform::{browser, crash_journal};
use crate::ui::runtime::session::{Seeking, Undo};

const TURNS_A_LOOK: u64 = 128;

impl Inner {
    pub(super) fn travel(&mut self, travel: Travel) {
        let turn = self.simulation().world().turn();
        let marks = self.session.scene.branches.viewed().history().marks();
        match travel {
            Travel::To(time) => self.start_seek(Moment::Time(time)),
            Travel::StepBack => {
                if let Some(before) = self.simulation().event_turn().checked_sub(1) {
                    self.start_seek(Moment::Turn(before));
                }
            }
            Travel::PreviousMark => {
                if let Some(mark) = marks.before(turn).map(|mark| mark.turn) {
                    self.start_seek(Moment::Turn(mark));
                }
            }
            Travel::NextMark => match marks.after(turn).map(|mark| mark.turn) {
                Some(mark) => self.start_seek(Moment::Turn(mark)),
                None => self.back_to_now(),
            },
            Travel::Now => self.back_to_now(),
            Travel::View(id) => {
                let viewed = self.session.scene.branches.view(id);
                self.settle(viewed);
                self.play(false);
                self.look_at_another();
            }
            Travel::Compare(id) => {
                let compared = self.session.scene.branches.compare(id);
                self.settle(compared);
                self.let_other_follow();
            }
            Travel::GoOn(id) => {
                if self.session.scene.branches.compared().is_some() {
                    self.travel(Travel::Compare(None));
                }
                if self.session.scene.branches.viewed().id() != id {
                    self.travel(Travel::View(id));
                }
                let before = self.session.scene.branches.live().id();
                if before == id {
                    return;
                }
                let made = self.session.make_live(id);
                if made.is_ok() {
                    self.session.undo = Some(Undo::MadeLive(before));
                }
                self.settle(made);
            }
            Travel::Delete(id) => {
                let removed = self.session.scene.branches.remove(id);
                let drop = |branch| self.session.undo = Some(Undo::Dropped(Box::new(branch)));
                let removed = removed.map(drop);
                self.settle(removed);
                self.look_at_another();
            }
        }
    }

    pub(super) fn settle(&mut self, done: Result<(), impl ToString>) {
        if let Err(error) = done {
            self.refuse(&error.to_string());
        }
    }

    /// Pauses, and starts seeking to a moment of the viewed branch.
    pub(super) fn start_seek(&mut self, to: Moment) {
        self.play(false);
        let viewed = self.session.scene.branches.viewed();
        self.session.scene.seeking = Some(Seeking { branch: viewed.id(), seek: viewed.seek(to) });
        self.go_on_seeking(WORK_MS);
    }

    /// Continues a seek for at most `work_ms`. Returns whether no seek is left.
    pub(super) fn go_on_seeking(&mut self, work_ms: f64) -> bool {
        let end = browser::clock_ms() + work_ms;
        while let Some(seeking) = &mut self.session.scene.seeking {
            let Some(branch) = self.session.scene.branches.get(seeking.branch) else {
                self.session.scene.seeking = None;
                return true;
            };
            if seeking.seek.advance(branch.history().tip(), TURNS_A_LOOK) {
                self.arrived();
            }
            if browser::clock_ms() >= end {
                break;
            }
        }
        self.session.scene.seeking.is_none()
    }

    fn arrived(&mut self) {
        let Some(Seeking { branch, seek }) = self.session.scene.seeking.take() else { return };
        self.session.scene.branches.look_at(branch, seek.into_simulation());
        if branch == self.session.scene.branches.viewed().id() {
            self.come_to_rest();
            self.let_other_follow();
        }
        // Show the result in this frame.
        self.screen.turn.all_at_once();
    }

    fn back_to_now(&mut self) {
        self.session.scene.seeking = None;
        self.session.scene.branches.back_to_now();
        self.screen.watch.jumped = None;
        let axis = &mut self.screen.watch.dock.axis;
        *axis = axis.following();
        self.come_to_rest();
        self.let_other_follow();
    }

    /// Resets playback after a jump, so that earlier events are not announced.
    fn come_to_rest(&mut self) {
        self.screen.heard = self.simulation().trace().last_id();
        self.session.scene.remainder = 0.0;
    }

    /// Updates the driver after the viewed branch has changed.
    pub(super) fn look_at_another(&mut self) {
        self.session.scene.seeking = None;
        crash_journal::begin(self.tip());
        self.come_to_rest();
        self.let_other_follow();
    }

    /// Names and announces the branch that an action in the past has just created.
    pub(super) fn begin_branch(&mut self, id: BranchId, name: &str) {
        crash_journal::begin(self.tip());
        // The branch keeps its number if the name is taken.
        let _ = self.session.scene.branches.rename(id, name);
        self.screen.said = format!("{} begins", self.session.scene.branches.viewed().name()).into();
    }

    /// Seeks the compared branch to the viewed branch's time, or to its own end if that is earlier:
    /// viewing must not extend a run. A seek of the viewed branch calls this again when it
    /// finishes.
    pub(super) fn let_other_follow(&mut self) {
        let viewed = self.session.scene.branches.viewed().id();
        if self.session.scene.seeking.as_ref().is_some_and(|seeking| seeking.branch == viewed) {
            return;
        }
        let now = self.simulation().world().now();
        if let Some(other) = self.session.scene.branches.compared()
            && other.shown().world().now() != now
        {
            let seek = other.seek(Moment::Time(now));
            self.session.scene.seeking = Some(Seeking { branch: other.id(), seek });
            self.go_on_seeking(WORK_MS);
        }
    }

    /// Advances the compared branch during playback, also past its end, until the browser's clock
    /// reaches `end`. Returns whether both branches are at the same time.
    pub(super) fn follow(&mut self, end: f64) -> bool {
        let Some(other) = self.session.scene.branches.compared() else { return true };
        let goes_on = !other.looks_back();
        if goes_on {
            // If the compared branch panics, the crash journal must hold its run.
            crash_journal::begin(other.history().tip());
        }
        let mut turns = 0_u64;
        let mut is_there = true;
        while self.session.scene.branches.follow(&mut self.session.scene.mirror) {
            turns += 1;
            if turns.is_multiple_of(TURNS_A_LOOK) && browser::clock_ms() >= end {
                is_there = false;
                break;
            }
        }
        if goes_on {
            crash_journal::begin(self.tip());
        }
        is_there
    }

    /// Returns the target time of a seek in progress on the viewed branch.
    pub(super) fn goes_to(&self) -> Option<Time> {
        let seeking = self.session.scene.seeking.as_ref()?;
        match seeking.seek.to() {
            Moment::Time(time) if seeking.branch == self.session.scene.branches.viewed().id() => {
                Some(time)
            }
            _ => None,
        }
    }
}
