//! The past of a run: any moment of it can be viewed, and people can act there.
//!
//! A run repeats itself exactly, so its past need not be recorded: it is executed again. Since a
//! replay from the beginning would take longer and longer, a [`History`] owns the run's simulation
//! and keeps a [`Checkpoint`] now and then. A [`Seek`] begins at a checkpoint shortly before the
//! moment that is wanted and replays from there, in portions, so that the page stays responsive.
//!
//! # Where a moment is
//!
//! Several things may happen at one time, so a run is ordered by its *turns*: steps of the world,
//! and actions. A [`Moment`] is a number of turns, or else a time or an event, whose turn is found
//! on the way.
//!
//! # How much is kept
//!
//! At most [`CHECKPOINTS_MAX`] checkpoints, however long a run is. When there is one too many, the
//! one is dropped that leaves the smallest gap. All gaps in the last hour of virtual time
//! ([`RECENT`]) weigh the same, so every moment there is about equally quick to reach; older gaps
//! weigh less. Checkpoints share their blocks, but each has its own copy of what the servers hold
//! *about* them. A seek begins early enough for the trace to have about [`LEAD_IN`] events before
//! the moment, so that people can read what led to it. [`Marks`] lead to moments that are worth
//! returning to. Up to [`MARKS_MAX`] are kept; if there are too many, commits are dropped first,
//! and violations never. [`DroppedBlocks`] are the last blocks that some log had and the chain does
//! not.
//!
//! # Acting in the past
//!
//! [`Branches`] are the runs that came of one, each with its own history, in which what came before
//! they parted is shared. One is *live*: a storage that outlives the program holds what it holds.
//! Looking back changes no run, and acting there begins a new branch, in memory.
//!
//! # Caveats
//!
//! - If an action is taken at some time, the moment just before it can only be reached as a turn,
//!   not as a time.
//! - The checkpoints of one run are bounded, and so is the number of branches, but every long
//!   branch has its own checkpoints.

mod branches;
mod checkpoint;
mod comparison;
mod dropped;
mod leader_spans;
mod mark;
mod roles;
mod seek;
#[cfg(test)]
mod tests;

pub use branches::{
    BRANCHES_MAX, Branch, BranchError, BranchId, Branches, Fork, MAIN, MakeLiveError, NAME_MAX,
    RemoveError,
};
pub use checkpoint::{
    CHECKPOINTS_MAX, Checkpoint, Checkpoints, LEAD_IN, Pace, RECENT, TURNS_BETWEEN,
};
pub use comparison::{BranchSummary, Comparison, ServerStanding};
pub use dropped::{DROPPED_MAX, Dropped, DroppedBlocks, Loss};
pub use leader_spans::{LeaderSpan, LeaderSpans, STRETCHES_MAX, Stretch};
pub use mark::{MARKS_MAX, Mark, MarkKind, Marks};
pub use roles::{Role, RoleChange, Roles};
pub use seek::{Moment, Seek};

pub use crate::legacy::sim::history::*;

use super::run::{Course, Turned};
use super::{ActError, Action, Run, RunError, Simulation};
use crate::base::Time;
use crate::trace::EventId;

/// A run, and what it takes to return to its past.
#[derive(Clone, Debug)]
pub struct History {
    tip: Simulation,
    checkpoints: Checkpoints,
    marks: Marks,
    reigns: LeaderSpans,
    roles: Roles,
    dropped: DroppedBlocks,
    /// The last event that was considered for marks.
    heard: EventId,
}

impl History {
    /// The history of a new run.
    ///
    /// # Panics
    /// If it has already made a turn.
    pub fn new(tip: Simulation) -> Self {
        Self::paced(tip, Pace::USUAL)
    }

    /// The history of a new run, with checkpoints at this pace.
    ///
    /// # Panics
    /// If it has already made a turn.
    pub fn paced(tip: Simulation, pace: Pace) -> Self {
        let checkpoints = Checkpoints::new(&tip, pace);
        let mut history = Self {
            tip,
            checkpoints,
            marks: Marks::default(),
            reigns: LeaderSpans::default(),
            roles: Roles::default(),
            dropped: DroppedBlocks::default(),
            heard: EventId(0),
        };
        history.note();
        history
    }

    /// Begins the replay of a run, with its history.
    pub fn replay(run: Run) -> Result<HistoryReplay, RunError> {
        Self::replay_paced(run, Pace::USUAL)
    }

    /// Begins the replay of a run, with checkpoints of its history at this pace.
    pub fn replay_paced(run: Run, pace: Pace) -> Result<HistoryReplay, RunError> {
        let run = run.migrated();
        let history = Self::paced(run.begin()?, pace);
        Ok(HistoryReplay { history, run })
    }

    /// The simulation at the end of the run.
    pub fn tip(&self) -> &Simulation {
        &self.tip
    }

    /// The moments that are worth returning to.
    pub fn marks(&self) -> &Marks {
        &self.marks
    }

    /// Who led when, and when the network was cut.
    pub fn reigns(&self) -> &LeaderSpans {
        &self.reigns
    }

    /// What each server was when.
    pub fn roles(&self) -> &Roles {
        &self.roles
    }

    /// Blocks that some log had, and the chain does not.
    pub fn dropped(&self) -> &DroppedBlocks {
        &self.dropped
    }

    pub fn checkpoints(&self) -> &Checkpoints {
        &self.checkpoints
    }

    /// Like [`Simulation::act`].
    pub fn act(&mut self, action: Action) -> Result<(), ActError> {
        self.drive(|tip| tip.act(action))
    }

    /// Like [`Simulation::step_by`].
    pub fn step_by(&mut self, limit: Time) -> bool {
        self.drive(|tip| tip.step_by(limit))
    }

    /// Like [`Simulation::set_clock`].
    pub fn set_clock(&mut self, time: Time) {
        self.tip.set_clock(time);
    }

    /// Like [`Simulation::run_until`].
    pub fn run_until(&mut self, time: Time) {
        while self.step_by(time) {}
        self.set_clock(time);
    }

    /// Lends the simulation to the caller, such as a [`Mirror`](super::Mirror), for one turn, and
    /// records what came of it.
    pub fn drive<T>(&mut self, drive: impl FnOnce(&mut Simulation) -> T) -> T {
        let result = drive(&mut self.tip);
        self.note();
        result
    }

    /// Begins to seek a moment of this run. `shown` is what is viewed now: if it stands in this run
    /// a little before that moment, it may be nearer than any checkpoint.
    pub fn seek(&self, to: Moment, shown: Option<&Simulation>) -> Seek {
        let checkpoint = self.checkpoints.before(to, &self.tip);
        let nearer = shown.filter(|it| {
            let (world, leads) = (
                it.world(),
                (it.trace().forgotten() == 0 || it.trace().iter().len() as u64 >= LEAD_IN),
            );
            // The clock of `shown` may have advanced beyond its last turn, so it must stand
            // strictly before the moment.
            let before = match to {
                Moment::Turn(turn) => world.turn() < turn,
                Moment::Time(time) => world.now() <= time,
                Moment::Event(event) => world.last_event < event,
            };
            before && leads && world.turn() >= checkpoint.turn()
        });
        Seek::new(nearer.cloned().unwrap_or_else(|| checkpoint.resume(&self.tip)), to)
    }

    /// The turn at which a seek would begin without `shown`.
    pub fn begins_at(&self, to: Moment) -> u64 {
        self.checkpoints.before(to, &self.tip).turn()
    }

    /// The history of a branch that begins with this simulation.
    fn fork(&self, from: Simulation) -> Self {
        let turn = from.world().turn();
        Self {
            checkpoints: self.checkpoints.up_to(turn),
            marks: self.marks.up_to(turn),
            reigns: self.reigns.up_to(from.world().now()),
            roles: self.roles.up_to(from.world().now()),
            dropped: self.dropped.fork(turn, from.world()),
            heard: from.trace().last_id(),
            tip: from,
        }
    }

    fn note(&mut self) {
        let Self { tip, checkpoints, marks, reigns, roles, dropped, heard } = self;
        let turn = tip.world().turn();
        if tip.trace().last_id() > *heard {
            for event in tip.trace().after(*heard) {
                marks.hear(turn, event);
                reigns.hear(event, tip.world());
                roles.hear(event);
                dropped.hear(turn, event, tip.world());
            }
            *heard = tip.trace().last_id();
            marks.judge(turn, tip.world().now(), tip.checkers());
        }
        checkpoints.offer(tip);
    }
}

/// A run that is being replayed, in portions, with its history.
#[derive(Clone, Debug)]
pub struct HistoryReplay {
    history: History,
    run: Run,
}

impl HistoryReplay {
    /// Goes on by at most this many turns, or up to the next action; true once the end is reached.
    pub fn advance(&mut self, turns: u64) -> Result<bool, RunError> {
        let acted = self.history.tip.world().actions().len();
        for _ in 0..turns {
            let course = Course::of_run(&self.run);
            let turned = self.history.drive(|tip| course.turn(tip, Time(u64::MAX)))?;
            if turned == Turned::End {
                return Ok(true);
            }
            if self.history.tip.world().actions().len() > acted {
                break;
            }
        }
        Ok(false)
    }

    /// How much of the run has been replayed, from 0 to 1.
    pub fn progress(&self) -> f64 {
        self.run.part_made(&self.history.tip)
    }

    /// The run with its history, as far as it has been replayed.
    pub fn into_history(self) -> History {
        self.history
    }
}
