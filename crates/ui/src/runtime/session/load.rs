//! Replays a run before it is shown, one slice at a time.
//!
//! Nothing on the page changes until the replay has reached its end. If the run's seal (its replay
//! checksum) does not match, or it cannot be replayed exactly, the closest replay is shown with a
//! warning. One replay checks the seal and records the history that time travel needs.

use super::{Arrival, LoadTicket, OpenRun, Script};
use crate::features::run_kind::RunKind;
use crate::features::sidebar::imported_run::{ImportedRun, Origin, warning};
use crate::features::timeline::Speed;
use crate::model::queries::faults;
use crate::model::rerun::Rerun;
use raftbank_bank::base::verdict::Verdict;
use raftbank_bank::base::{Rules, Time};
use raftbank_sim::sim::history::{History, Recorder};
use raftbank_sim::sim::run::{Finding, Stamp};
use raftbank_sim::sim::{Action, Replay, Run, RunError, Simulation, Stamped};
use raftbank_text::count;

/// The number of turns (simulation steps and actions) in one call of [`Load::advance`].
pub(super) const TURNS_PER_SLICE: u64 = 128;

/// The relation of a loaded run to the one that is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum OpenMode {
    /// The run follows the one that is shown. The replay must be exact.
    Successor,
    /// The run is shown from memory, while the user's own bank is suspended.
    Import(Origin),
    /// The run is the one that is shown, under other rules. A [`Rerun`] repeats its actions.
    WithOtherRules,
}

/// A run that is being replayed.
pub(crate) struct Load {
    pub(super) ticket: LoadTicket,
    pub(super) mode: OpenMode,
    run: Run,
    /// `None` after an error.
    phase: Option<Phase>,
    /// The actions after the moment at which the run opens, to be applied during playback.
    pending_actions: Vec<Stamped>,
    /// The reason why the replay differs from the original run.
    warning: Option<String>,
    /// A note that an older engine recorded the run, if there is no warning.
    note: Option<String>,
}

enum Phase {
    /// Repeating the run under other rules. It is to be watched from the action at this position.
    Repeating {
        rerun: Box<Rerun>,
        watched_from: Option<usize>,
    },
    /// Replaying the whole run, to compare it with its seal. `opening` is a copy of the replay from
    /// the last step before the moment at which the run opens.
    Checking {
        replay: Box<Replay<Recorder>>,
        is_exact: bool,
        opening: Option<Box<Replay<Recorder>>>,
    },
    /// Replaying up to the moment at which the run opens. `rest` has the actions after it.
    Rewinding {
        replay: Box<Replay<Recorder>>,
        rest: Vec<Stamped>,
        whole: Box<History>,
    },
    Done(Box<History>),
}

impl Load {
    pub(super) fn new(run: Run, mode: OpenMode, ticket: LoadTicket) -> Result<Self, RunError> {
        let replay = Box::new(run.clone().open()?.recording());
        let phase = Phase::Checking { replay, is_exact: true, opening: None };
        Ok(Self::in_phase(phase, run, mode, ticket))
    }

    /// Starts to repeat a run under other rules. If they add a rule to a run that has failed, it
    /// opens before the cause, so that the visitor sees the rule at work.
    pub(super) fn with_rules(
        end: &Simulation,
        rules: Rules,
        ticket: LoadTicket,
    ) -> Result<Self, RunError> {
        let run = end.to_run();
        let adds_rule = run.config.rules.off().any(|rule| rules.is_on(rule));
        let failed_at = end.checkers().violations().map(|found| found.at).min();
        let watched_from = failed_at.filter(|_| adds_rule).and_then(|at| lead_up(end, at));
        let rerun = Box::new(Rerun::new(&run, rules, run.until)?);
        Ok(Self::in_phase(
            Phase::Repeating { rerun, watched_from },
            run,
            OpenMode::WithOtherRules,
            ticket,
        ))
    }

    fn in_phase(phase: Phase, run: Run, mode: OpenMode, ticket: LoadTicket) -> Self {
        let phase = Some(phase);
        Self { ticket, mode, run, phase, pending_actions: Vec::new(), warning: None, note: None }
    }

    pub(crate) fn ticket(&self) -> LoadTicket {
        self.ticket
    }

    /// Replays one slice. Returns the fraction that is done, or `None` once the run can be shown.
    ///
    /// # Panics
    /// If an earlier slice has failed.
    pub(crate) fn advance(&mut self) -> Result<Option<f64>, RunError> {
        let phase = self.phase.take().expect("a load ends at its first error");
        let phase = self.advance_phase(phase)?;
        Ok(match self.phase.insert(phase) {
            Phase::Repeating { rerun, .. } => Some(rerun.progress()),
            Phase::Checking { replay, .. } => Some(replay.progress()),
            Phase::Rewinding { .. } => Some(1.0),
            Phase::Done(_) => None,
        })
    }

    /// Replays one slice of a phase, and returns what is left of it, or else the next phase.
    fn advance_phase(&mut self, phase: Phase) -> Result<Phase, RunError> {
        match phase {
            Phase::Repeating { mut rerun, watched_from } => {
                if rerun.advance() {
                    return self.end_repetition(*rerun, watched_from);
                }
                Ok(Phase::Repeating { rerun, watched_from })
            }
            Phase::Checking { mut replay, is_exact, mut opening } => {
                match self.check_slice(&mut replay, &mut opening) {
                    Ok(false) => Ok(Phase::Checking { replay, is_exact, opening }),
                    Ok(true) => self.end_check(*replay, opening.as_deref()),
                    // The run does not replay exactly, so start again and apply its actions by time.
                    Err(RunError::Stamps | RunError::Action(..))
                        if is_exact && self.mode != OpenMode::Successor =>
                    {
                        *replay = self.run.clone().replay_sealing()?.by_times().recording();
                        Ok(Phase::Checking { replay, is_exact: false, opening: None })
                    }
                    Err(error) => Err(error),
                }
            }
            Phase::Rewinding { mut replay, rest, whole } => match replay.advance(TURNS_PER_SLICE) {
                Ok(false) => Ok(Phase::Rewinding { replay, rest, whole }),
                Ok(true) => {
                    self.pending_actions = rest;
                    Ok(Phase::Done(Box::new(replay.into_history())))
                }
                // The opening moment does not fit the run, so its end is shown.
                Err(_) => Ok(Phase::Done(whole)),
            },
            Phase::Done(_) => Ok(phase),
        }
    }

    /// Like [`Replay::advance`], but copies the replay into `opening` when it passes that moment.
    fn check_slice(
        &self,
        replay: &mut Replay<Recorder>,
        opening: &mut Option<Box<Replay<Recorder>>>,
    ) -> Result<bool, RunError> {
        let before = replay.simulation().world().steps();
        let from = self.run.initial_view.from.filter(|from| before < from.after_steps);
        let turns =
            from.map_or(TURNS_PER_SLICE, |from| TURNS_PER_SLICE.min(from.after_steps - before));
        let has_ended = replay.advance(turns)?;
        let world = replay.simulation().world();
        if from.is_some_and(|from| world.steps() == from.after_steps && world.now() <= from.at) {
            *opening = Some(Box::new(replay.clone()));
        }
        Ok(has_ended)
    }

    /// Notes what could not be repeated, and returns the next phase.
    fn end_repetition(
        &mut self,
        rerun: Rerun,
        watched_from: Option<usize>,
    ) -> Result<Phase, RunError> {
        self.warning = (rerun.skipped() > 0).then(|| {
            format!(
                "This is not the same run: {} could not be repeated under these rules.",
                count(rerun.skipped(), "action")
            )
        });
        let actions = rerun.history.tip().world().actions();
        let repeated_before = |position| rerun.results.iter().take(position).flatten().count();
        let first = watched_from.and_then(|position| actions.get(repeated_before(position)));
        let opens_at = first.map(|first| Stamp { at: first.at, after_steps: first.after_steps });
        Phase::opening(rerun.history, opens_at, None)
    }

    /// Notes how the finished replay compares with the original, and returns the next phase.
    fn end_check(
        &mut self,
        replay: Replay<Recorder>,
        opening: Option<&Replay<Recorder>>,
    ) -> Result<Phase, RunError> {
        // A broken seal gets a warning. A run of an older engine gets a note if it still replays
        // the same, and a warning if it does not.
        let finding = replay.finding();
        let matches_original = !matches!(finding, Finding::Differs { .. });
        match replay.verdict() {
            Verdict::Broken => self.warning = warning(&finding),
            _ if matches_original => self.note = replay.engine_note(),
            _ => self.warning = replay.engine_note(),
        }

        // The moment at which the run opens means something only in the original run.
        let opens_at = if matches_original { self.run.initial_view.from } else { None };
        Phase::opening(replay.into_history(), opens_at, opening)
    }

    /// Returns the replayed run, paused, or `None` if the replay has not finished. `speed` applies
    /// unless the run has its own.
    pub(super) fn into_run(self, speed: Speed) -> Option<OpenRun> {
        let Some(Phase::Done(history)) = self.phase else { return None };
        let turn = history.tip().world().turn();
        let mut run = OpenRun { speed, ..OpenRun::new(*history) };
        run.entry.is_used = !self.run.actions.is_empty() || !self.run.disks.is_empty();

        // The actions after the opening moment are applied during playback.
        let view = self.run.initial_view;
        run.script = Script::new(self.pending_actions, run.branches.viewed().id());
        run.arrival = Arrival { notice: self.note, selected: view.chosen, ..Arrival::default() };

        // A shared run without a speed was made at Auto. Other runs keep the user's speed.
        let is_shared = matches!(self.mode, OpenMode::Import(Origin::Link | Origin::File));
        if is_shared || view.speed.is_some() {
            run.speed = Speed::from_us_per_ms(view.speed);
        }
        match self.mode {
            OpenMode::Import(origin) => {
                run.kind = RunKind::Imported(ImportedRun {
                    origin,
                    name: self.run.name.map(Into::into),
                    caption: view.caption.map(Into::into),
                    warning: self.warning.map(Into::into),
                    // A shared run opens behind a title card, which stays until it moves past this
                    // turn.
                    cover_until: is_shared.then_some(turn),
                });
            }
            OpenMode::WithOtherRules => run.arrival.notice = self.warning,
            OpenMode::Successor => {
                run.entry.name = self.run.name.unwrap_or_default();
                run.arrival.notice = self.warning.or(run.arrival.notice);
            }
        }
        Some(run)
    }
}

/// Returns the position of the action from which a failure can be followed: the last request before
/// the last fault that precedes it, or else the first action.
fn lead_up(end: &Simulation, failed_at: Time) -> Option<usize> {
    let actions = end.world().actions();
    let before = &actions[..actions.partition_point(|stamped| stamped.at <= failed_at)];
    let mut faults = faults::list(end, 0);
    faults.retain(|fault| fault.start < before.len());
    let mut earlier = before[..faults.last().map_or(before.len(), |fault| fault.start)].iter();
    let request = earlier.rposition(|stamped| matches!(stamped.action, Action::Submit { .. }));
    (!before.is_empty()).then_some(request.unwrap_or(0))
}

impl Phase {
    /// Returns the phase that opens a run at a moment, or else at its end. The replay to that moment
    /// goes on from `earlier`, if there is one.
    fn opening(
        whole: History,
        opens_at: Option<Stamp>,
        earlier: Option<&Replay<Recorder>>,
    ) -> Result<Self, RunError> {
        let whole = Box::new(whole);
        let Some(from) = opens_at else { return Ok(Self::Done(whole)) };
        let (before, rest) = whole.tip().to_run().split_at(from);
        let replay = match earlier {
            Some(earlier) => earlier.continued_with(before)?,
            None => before.replay()?.recording(),
        };
        Ok(Self::Rewinding { replay: Box::new(replay), rest, whole })
    }
}
