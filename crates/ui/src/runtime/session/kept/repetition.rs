//! Plays a kept run again off screen, one slice at a time: its start, and then each branch.
//!
//! A lesson's player sees each turn of its branch, as it did the first time. So a challenge is graded
//! again, and the tour knows what its step has achieved.

use super::{KeptBranch, KeptRun, Subject};
use crate::features::lesson::tour;
use crate::features::run_kind::RunKind;
use crate::runtime::session::load::TURNS_PER_SLICE;
use crate::runtime::session::{OpenRun, Script, Session, SessionError};
use raftbank_bank::base::Time;
use raftbank_bank::disk::MemoryDisk;
use raftbank_sim::sim::history::{
    BRANCHES_MAX, BranchError, BranchId, History, Moment, Recorder, Seek,
};
use raftbank_sim::sim::{Mirror, Replay, Run, RunError, Simulation};

pub(crate) struct Repetition {
    pub kept: KeptRun,
    phase: Phase,
}

enum Phase {
    Start(Box<Replay<Recorder>>, RunKind),
    Branches(Box<Rebuilt>),
}

/// The run as far as it has been played.
struct Rebuilt {
    run: OpenRun,
    /// The branches that have begun.
    ids: Vec<BranchId>,
    work: Work,
}

enum Work {
    /// Playing the newest branch, of whose actions so many are repeated.
    Playing(usize),
    /// Seeking in this parent for the moment at which the next branch forks.
    Forking(BranchId, Box<Seek>),
    Done,
}

impl Repetition {
    /// Begins to repeat a run, whose subject has this start and is of this kind.
    pub(crate) fn new(kept: KeptRun, start: Run, kind: RunKind) -> Result<Self, SessionError> {
        Ok(Self { kept, phase: Phase::Start(Box::new(History::replay(start)?), kind) })
    }

    /// Returns the fraction of the start that has been played, which is usually most of the work.
    pub(crate) fn progress(&self) -> f64 {
        if let Phase::Start(replay, _) = &self.phase { replay.progress() } else { 1.0 }
    }

    pub(crate) fn is_done(&self) -> bool {
        matches!(&self.phase, Phase::Branches(rebuilt) if matches!(rebuilt.work, Work::Done))
    }

    /// Plays one slice.
    pub(crate) fn advance(self) -> Result<Self, SessionError> {
        let Self { kept, phase } = self;
        let phase = match phase {
            Phase::Start(mut replay, kind) => {
                if replay.advance(TURNS_PER_SLICE)? {
                    Phase::Branches(Box::new(Rebuilt::new(replay.into_history(), kind, &kept)))
                } else {
                    Phase::Start(replay, kind)
                }
            }
            Phase::Branches(mut rebuilt) => {
                rebuilt.advance(&kept)?;
                Phase::Branches(rebuilt)
            }
        };
        Ok(Self { kept, phase })
    }
}

impl Rebuilt {
    fn new(start: History, mut kind: RunKind, kept: &KeptRun) -> Self {
        if let Some(player) = kind.lesson_mut() {
            if kept.lesson().is_some_and(|lesson| lesson.is_set_up) {
                tour::enter_branch(player, start.tip());
            }
            player.begin_attempt(start.tip());
        }
        let mut run = OpenRun { kind, id: Some(kept.id), ..OpenRun::new(start) };
        let first = run.branches.live().id();
        let script = match &kept.subject {
            Subject::Run { script, .. } => script.clone(),
            Subject::Lesson(_) => Vec::new(),
        };
        run.script = Script::new(script, first);
        run.student = kept.lesson().and_then(|lesson| lesson.student.clone());
        Self { run, ids: vec![first], work: Work::Playing(0) }
    }

    fn advance(&mut self, kept: &KeptRun) -> Result<(), SessionError> {
        self.work = match std::mem::replace(&mut self.work, Work::Done) {
            Work::Playing(repeated) => match kept.branches.get(self.ids.len() - 1) {
                Some(branch) if let Some(repeated) = self.play(branch, repeated)? => {
                    Work::Playing(repeated)
                }
                _ => self.next_work(kept)?,
            },
            Work::Forking(parent, mut seek) => {
                let branch = self.run.branches.get(parent).ok_or(BranchError::Unknown)?;
                if seek.advance(branch.history().tip(), TURNS_PER_SLICE) {
                    self.fork(parent, seek.into_simulation())?;
                    Work::Playing(0)
                } else {
                    Work::Forking(parent, seek)
                }
            }
            Work::Done => Work::Done,
        };
        Ok(())
    }

    /// Plays a slice of the viewed branch. Returns how many of its actions are repeated by then, or
    /// `None` at its end.
    fn play(&mut self, kept: &KeptBranch, repeated: usize) -> Result<Option<usize>, SessionError> {
        let next = kept.actions.get(repeated);
        let (at, steps) = next.map_or((kept.until, kept.steps), |next| (next.at, next.after_steps));
        for _ in 0..TURNS_PER_SLICE {
            let OpenRun { branches, mirror, .. } = &mut self.run;
            if branches.shown().world().steps() < steps && branches.step_by(at, mirror) {
                self.observe();
                continue;
            }

            // Nothing was due before this time, unless the run has gone another way.
            if at > Time::ZERO && branches.step_by(Time(at.0 - 1), mirror) {
                return Err(RunError::Stamps.into());
            }
            branches.set_clock(at);
            if let Some(next) = next {
                branches.act(next.action.clone(), mirror)?;
            }
            self.observe();
            return Ok(next.map(|_| repeated + 1));
        }
        Ok(Some(repeated))
    }

    fn observe(&mut self) {
        if let Some(player) = self.run.kind.lesson_mut().filter(|_| self.ids.len() == 1) {
            player.observe(self.run.branches.shown());
        }
    }

    /// Turns to the next branch. After the last, gives each its name and its role.
    fn next_work(&mut self, kept: &KeptRun) -> Result<Work, SessionError> {
        let id_at = |position: usize| self.ids.get(position).copied().ok_or(BranchError::Unknown);
        let branches = &mut self.run.branches;
        if let Some((parent, turn)) = kept.branches.get(self.ids.len()).and_then(|next| next.fork) {
            let parent = branches.get(id_at(parent)?).ok_or(BranchError::Unknown)?;
            return Ok(Work::Forking(parent.id(), Box::new(parent.seek(Moment::Turn(turn)))));
        }
        for (id, branch) in self.ids.iter().zip(&kept.branches) {
            // The branch keeps its number if the name is taken.
            let _ = branches.rename(*id, &branch.name);
            self.run.moved.extend(branch.has_moves.then_some(*id));
        }
        branches.view(id_at(kept.viewed)?)?;
        branches.make_live(id_at(kept.live)?, &mut Mirror::new(MemoryDisk::new()))?;
        self.run.move_to_memory();
        Ok(Work::Done)
    }

    fn fork(&mut self, parent: BranchId, moment: Simulation) -> Result<(), SessionError> {
        // Undo can bring back one branch too many, so another makes room for the moment.
        let branches = &mut self.run.branches;
        let is_full = self.ids.len() >= BRANCHES_MAX;
        let spare = self.ids[1..].iter().rfind(|id| is_full && **id != parent);
        let spare = spare.map(|id| branches.remove(*id)).transpose()?;
        branches.view(parent)?;
        let id = branches.branch_from(moment)?;
        spare.into_iter().for_each(|spare| branches.restore(spare));
        self.ids.push(id);
        Ok(branches.view(id)?)
    }
}

impl Session {
    /// Shows a run whose repetition is done.
    pub(crate) fn show_repeated(&mut self, repetition: Repetition) {
        if let Phase::Branches(rebuilt) = repetition.phase {
            let speed = self.speed_for(&rebuilt.run.kind);
            self.show_import(OpenRun { speed, ..rebuilt.run });
        }
    }
}
