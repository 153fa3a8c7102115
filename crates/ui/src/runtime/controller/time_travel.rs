//! Seeking into the past, switching branches, and comparing two branches side by side.
//!
//! A short seek finishes within the command that started it; a long one continues over the next
//! frames, while the page keeps showing the old moment. A new seek replaces one in progress. An
//! action or a step first finishes it, because the user means the moment that they have moved to.
//!
//! Playback in the past repeats the recorded actions, and continues normally from the end of the
//! branch.

use super::Controller;
use super::frame::WORK_MS;
use crate::model::command::Travel;
use crate::model::holds::Owner;
use crate::runtime::session::Seeking;
use crate::runtime::session::SessionCommand;
use raftbank_bank::base::Time;
use raftbank_sim::sim::history::{BranchId, Moment};
use raftbank_sim::trace::EventId;

const TURNS_PER_CLOCK_CHECK: u64 = 128;

impl Controller {
    pub(super) fn travel(&mut self, travel: Travel) {
        // These count from the moment that the user has moved to.
        if matches!(travel, Travel::StepBack(_) | Travel::PreviousMark | Travel::NextMark) {
            self.finish_seek();
        }
        let turn = self.simulation().world().turn();
        let marks = self.branches().viewed().history().marks();
        match travel {
            Travel::To(time) => self.start_seek(Moment::Time(time)),
            Travel::ToTurn(turn) => self.start_seek(Moment::Turn(turn)),
            Travel::StepBack(stride) => self.step_back(stride),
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
            Travel::Compare(id) => {
                if id.is_some() {
                    self.uncover_run();
                }
                let compared = self.session.run.branches.compare(id);
                self.show_error(compared);
                self.sync_compared();
            }
            Travel::View(id) | Travel::MakeLive(id) => {
                // Going on with the viewed branch stays at the same moment.
                let goes_on = travel == Travel::MakeLive(id);
                if !goes_on || id != self.branches().viewed().id() {
                    self.pause_bounded_playback();
                }
                self.execute_in_session(if goes_on {
                    SessionCommand::MakeLive(id)
                } else {
                    SessionCommand::View(id)
                });
                self.on_branch_switch();
            }
            Travel::Delete(id) => self.execute_in_session(SessionCommand::Delete(id)),
        }
    }

    /// Starts seeking to a moment of the viewed branch. The clock is held while the past is shown.
    pub(crate) fn start_seek(&mut self, to: Moment) {
        self.pause_bounded_playback();
        self.clock.holds.renew(Owner::Past);
        let viewed = self.branches().viewed();
        self.session.run.seeking = Some(Seeking { branch: viewed.id(), seek: viewed.seek(to) });
        self.continue_seek(WORK_MS);
    }

    /// Continues a seek for at most `work_ms`. Returns whether no seek is left.
    pub(crate) fn continue_seek(&mut self, work_ms: f64) -> bool {
        let end = self.platform.clock_ms() + work_ms;
        while let Some(seeking) = &mut self.session.run.seeking {
            let Some(branch) = self.session.run.branches.get(seeking.branch) else {
                self.session.run.seeking = None;
                return true;
            };
            if seeking.seek.advance(branch.history().tip(), TURNS_PER_CLOCK_CHECK) {
                self.complete_seek();
            }
            if self.platform.clock_ms() >= end {
                break;
            }
        }
        self.session.run.seeking.is_none()
    }

    /// Finishes a seek in progress, however long that takes.
    pub(super) fn finish_seek(&mut self) {
        self.continue_seek(f64::INFINITY);
    }

    fn complete_seek(&mut self) {
        let Some(Seeking { branch, seek }) = self.session.run.seeking.take() else { return };
        self.session.run.branches.look_at(branch, seek.into_simulation());
        if branch == self.branches().viewed().id() {
            self.reset_after_jump();
            self.sync_compared();
        }
        // Show the result in this frame.
        self.screen.schedule.request_full_refresh();
    }

    fn back_to_now(&mut self) {
        self.session.run.seeking = None;
        self.session.run.branches.back_to_now();
        self.screen.state.jumped = None;
        let axis = &mut self.screen.state.workspace.axis;
        *axis = axis.following();
        self.reset_after_jump();
        self.sync_compared();
    }

    /// Resets playback after a jump, so that earlier events are not announced.
    fn reset_after_jump(&mut self) {
        self.skip_announcements();
        self.session.run.remainder = 0.0;
    }

    /// Updates playback after the viewed branch has changed.
    pub(super) fn on_branch_switch(&mut self) {
        self.session.run.seeking = None;
        self.platform.begin_crash_journal(self.tip());
        self.reset_after_jump();
        self.sync_compared();
    }

    /// Names and announces the branch that an action in the past has just created.
    pub(super) fn begin_branch(&mut self, id: BranchId, name: &str) {
        self.platform.begin_crash_journal(self.tip());
        // The branch keeps its number if the name is taken.
        let _ = self.session.run.branches.rename(id, name);
        self.screen.announcement = format!("{} begins", self.branches().viewed().name()).into();
    }

    /// Seeks the compared branch to the viewed branch's time, or to its own end if that is earlier:
    /// viewing must not extend a run. A seek of the viewed branch calls this again when it
    /// finishes.
    pub(super) fn sync_compared(&mut self) {
        let viewed = self.branches().viewed().id();
        if self.session.run.seeking.as_ref().is_some_and(|seeking| seeking.branch == viewed) {
            return;
        }
        let now = self.simulation().world().now();
        if let Some(other) = self.session.run.branches.compared()
            && other.shown().world().now() != now
        {
            let seek = other.seek(Moment::Time(now));
            self.session.run.seeking = Some(Seeking { branch: other.id(), seek });
            self.continue_seek(WORK_MS);
        }
    }

    /// Advances the compared branch during playback, also past its end, until the browser's clock
    /// reaches `end`. Returns whether both branches are at the same time.
    pub(super) fn advance_compared(&mut self, end: f64) -> bool {
        let Some(other) = self.session.run.branches.compared() else { return true };
        let is_at_end = !other.looks_back();
        if is_at_end {
            // If the compared branch panics, the crash journal must hold its run.
            self.platform.begin_crash_journal(other.history().tip());
        }
        let mut turns = 0_u64;
        let mut has_caught_up = true;
        while self.session.run.branches.follow(&mut self.session.run.mirror) {
            turns += 1;
            if turns.is_multiple_of(TURNS_PER_CLOCK_CHECK) && self.platform.clock_ms() >= end {
                has_caught_up = false;
                break;
            }
        }
        if is_at_end {
            self.platform.begin_crash_journal(self.tip());
        }
        has_caught_up
    }

    /// Returns the target time of a seek in progress on the viewed branch.
    pub(super) fn seek_target(&self) -> Option<Time> {
        let seeking = self.session.run.seeking.as_ref()?;
        match seeking.seek.to() {
            Moment::Time(time) if seeking.branch == self.branches().viewed().id() => Some(time),
            _ => None,
        }
    }

    /// Seeks to an event, and highlights it in the diagram and the event log.
    pub(super) fn seek_to_event(&mut self, event: u64) {
        self.screen.state.jumped = Some(event);
        self.start_seek(Moment::Event(EventId(event)));
    }
}
