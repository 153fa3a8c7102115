//! Plays a scenario in slices, so that the page stays responsive while a lesson loads.
//!
//! The caller repeats [`Preparation::advance`] until it returns true, and then takes the result. A
//! scenario that fails may be played again on older engine revisions, as its [`TextOrigin`] says. Each
//! such try is an *attempt*. If none passes, the first attempt's error is reported.
//!
//! Each `cluster` line begins a *run*, which a [`Player`] executes. Budgets and limits count
//! simulation steps.

use super::intention::Inquiry;
use super::revisions::OlderPass;
use super::runner::{Player, at};
use super::statement::Statement;
use super::{Playback, PreparedLesson, Scenario, ScenarioError, SubmissionError, TextOrigin};
use raftbank_bank::base::Span;
use raftbank_sim::sim::Simulation;
use raftbank_sim::sim::history::Recorder;
use raftbank_sim::sim::run::Observer;
use std::collections::VecDeque;

/// The step limit of an attempt that can only add advice to an error, so that the error comes soon.
const ADVICE_STEPS_MAX: u64 = 50_000;

/// A scenario that is being played incrementally to produce a [`Playback`].
#[derive(Clone, Debug)]
pub struct Preparation {
    scenario: Scenario,
    /// The players of the runs before the current one.
    finished: Vec<Player>,
    player: Option<Player>,
    /// The remaining statements, each with its line.
    remaining: VecDeque<(usize, Statement)>,
    is_lesson: bool,
    /// The line of the statement being executed.
    line: usize,
    /// The step limit that has yet to be handed to the player.
    limit: Option<u64>,
    /// The maximum duration of all statements together.
    total_time: Span,
    /// The maximum duration of the statements that have been started.
    started_time: Span,
    max_steps: u64,
    /// The progress reached by earlier attempts, so that reported progress never decreases.
    min_progress: f64,
    /// The failure of the first attempt, kept while older engine revisions are tried.
    first_failure: Option<Box<Failure>>,
    /// The meaning of a pass on an older revision. `None` if older revisions are not tried.
    older_pass: Option<OlderPass>,
    /// The search for the reason why an intended answer is wrong, which delays that error.
    inquiry: Option<Inquiry>,
    may_inquire: bool,
    is_recording: bool,
}

/// A failed attempt, with its players.
#[derive(Clone, Debug)]
struct Failure {
    error: ScenarioError,
    finished: Vec<Player>,
    player: Option<Player>,
    /// The search for the cause, if an intended answer was wrong.
    inquiry: Option<Inquiry>,
}

impl Preparation {
    /// Prepares to play a text of this origin. Fails if that names a newer revision than this engine.
    pub fn of(
        scenario: &Scenario,
        origin: TextOrigin,
        steps: u64,
    ) -> Result<Self, SubmissionError> {
        let scenario = origin.date(scenario)?;
        Ok(Self { older_pass: origin.older_pass(), ..Self::new(scenario, steps) })
    }

    /// Prepares to play a scenario as it is, in at most this many simulation steps.
    pub fn new(scenario: Scenario, steps: u64) -> Self {
        let remaining: VecDeque<(usize, Statement)> =
            scenario.statements().map(|(line, statement)| (line, statement.clone())).collect();
        let durations = remaining.iter().map(|(_, statement)| max_duration(statement));
        let total_time = durations.fold(Span::ZERO, |sum, span| sum + span);
        Self {
            finished: Vec::new(),
            player: None,
            line: 1,
            limit: Some(steps),
            total_time,
            started_time: Span::ZERO,
            max_steps: steps,
            min_progress: 0.0,
            first_failure: None,
            older_pass: None,
            inquiry: None,
            may_inquire: true,
            is_recording: false,
            remaining,
            is_lesson: scenario.is_lesson(),
            scenario,
        }
    }

    /// Makes each player record its run's history, for [`Player::into_history`]. A run that `seek` has
    /// found gets none.
    pub fn recording(self) -> Self {
        Self { is_recording: true, ..self }
    }

    /// Advances by about this many steps, and returns whether the scenario has finished. The result
    /// does not depend on the slice size.
    pub fn advance(&mut self, steps: u64) -> Result<bool, ScenarioError> {
        if let Some(inquiry) = &mut self.inquiry {
            return inquiry.advance(steps).map_or(Ok(false), Err);
        }

        // An attempt on an older revision also fails if it ends with an unexpected violation.
        let failure = match self.advance_attempt(steps) {
            Ok(true) if self.first_failure.is_some() && !self.is_accepted() => None,
            Ok(true) if self.older_pass == Some(OlderPass::IsAdvice) => return self.advise(),
            Ok(is_done) => return Ok(is_done),
            Err(error) => Some(error),
        };

        // The scenario is not retried after it has used up the step limit, or flooded the network.
        let is_too_long =
            |player: &Player| player.steps_left == 0 || player.simulation.world().flood().is_some();
        let may_retry = self.older_pass.is_some() && !self.player.as_ref().is_some_and(is_too_long);
        let older = if may_retry { self.scenario.for_older_engine(failure.as_ref()) } else { None };
        let min_progress = self.progress();

        // Keep the first attempt, whose error and transcript the user sees if every attempt fails.
        let first = self.first_failure.take().unwrap_or_else(|| {
            let error = failure.expect("the first attempt is retried only if it fails");
            let missed_mark = self.player.as_ref().and_then(|player| player.lesson.missed_mark);
            let inquire = |line| Inquiry::new(&self.scenario, line, error.clone(), self.max_steps);
            let inquiry = missed_mark.filter(|_| self.may_inquire).map(inquire);
            let finished = std::mem::take(&mut self.finished);
            Box::new(Failure { error, finished, player: self.player.take(), inquiry })
        });
        let Some(older) = older else {
            self.finished = first.finished;
            self.player = first.player;
            // If an intended answer is wrong, further runs look for the cause.
            self.inquiry = first.inquiry;
            return if self.inquiry.is_some() { Ok(false) } else { Err(first.error) };
        };
        let Self { older_pass, max_steps, .. } = *self;
        let is_advice = older_pass == Some(OlderPass::IsAdvice);
        let older =
            Self::new(older, if is_advice { max_steps.min(ADVICE_STEPS_MAX) } else { max_steps });
        *self = Self { first_failure: Some(first), min_progress, older_pass, ..older };
        self.advance(steps)
    }

    /// Ends an attempt that has passed. If the first one failed, its error stands, with advice.
    fn advise(&mut self) -> Result<bool, ScenarioError> {
        let Some(first) = self.first_failure.take() else { return Ok(true) };
        let Failure { mut error, finished, player, .. } = *first;
        let revision = self.scenario.opening().config.rules.revision;
        error.message = format!(
            "{}. If it was written for an earlier release, add revision={revision} to its 'cluster' \
             line: it passes on that engine",
            error.message.trim_end_matches('.')
        );
        self.finished = finished;
        self.player = player;
        Err(error)
    }

    /// Makes a failure final, for the runs of an [`Inquiry`].
    pub(super) fn without_inquiry(self) -> Self {
        Self { may_inquire: false, ..self }
    }

    /// Whether every run is free of violations that the scenario does not expect.
    fn is_accepted(&self) -> bool {
        let mut players = self.finished.iter().chain(&self.player);
        players.all(|player| self.scenario.accepts(player.simulation()))
    }

    /// Returns a notice for the user if the scenario passes only on an older engine revision. Call
    /// this at the end.
    pub fn engine_note(&self) -> Option<String> {
        let line = self.first_failure.as_ref()?.error.line;
        let revision = self.scenario.opening().config.rules.revision;
        Some(format!(
            "This scenario plays on an older engine, revision {revision}. On the current one, \
             line {line} fails."
        ))
    }

    /// Returns the simulation that is being stepped; `None` until a cluster is set up.
    pub fn simulation(&self) -> Option<&Simulation> {
        let in_inquiry = self.inquiry.as_ref().and_then(Inquiry::simulation);
        in_inquiry.or(self.player.as_ref().map(Player::stepped_simulation))
    }

    /// Returns the current player, with its transcript so far; `None` if no cluster was set up.
    pub fn into_player(self) -> Option<Player> {
        self.player
    }

    /// Like [`Self::into_player`], but with the players of the earlier runs first.
    pub fn into_players(mut self) -> Vec<Player> {
        self.finished.extend(self.player);
        self.finished
    }

    /// Continues the current attempt, and returns whether it has reached the scenario's end.
    fn advance_attempt(&mut self, mut steps: u64) -> Result<bool, ScenarioError> {
        loop {
            // Finish the statement that is under way. The step limit applies once a run is set up.
            if let Some(player) = &mut self.player {
                if !player.resume(&mut steps).map_err(at(self.line))? {
                    return Ok(false);
                }
                if let Some(limit) = self.limit.take() {
                    player.limit(limit);
                }
            }

            let Some((line, statement)) = self.remaining.pop_front() else { break };
            self.line = line;
            self.started_time = self.started_time + max_duration(&statement);

            // Another `cluster` ends this run, and the next run inherits what is left of the limit.
            if let (Some(player), Statement::Cluster(_)) = (&mut self.player, &statement) {
                player.finish()?;
                self.limit = Some(player.steps_left);
                self.finished.extend(self.player.take());
            }
            if let Some(player) = self.player.as_mut().filter(|_| !self.is_lesson) {
                player.past.test_committed_balances();
            }
            Player::begin_statement(&mut self.player, line, &statement)?;
            if let (Some(player), Statement::Cluster(_)) = (&mut self.player, &statement) {
                player.recorder = self.is_recording.then(|| Recorder::new(&player.simulation));
            }
            steps = steps.saturating_sub(1);
        }
        self.player.as_mut().map_or(Ok(()), Player::finish)?;
        Ok(true)
    }

    /// Estimates the fraction that has been played, from 0 to 1.
    pub fn progress(&self) -> f64 {
        let started_time =
            self.started_time - self.player.as_ref().map_or(Span::ZERO, Player::time_left);
        (started_time.as_ms() / self.total_time.as_ms().max(1.0)).max(self.min_progress)
    }

    /// Returns the first run. Call this after the scenario has finished.
    pub(crate) fn into_playback(self) -> Playback {
        let first = self.finished.into_iter().chain(self.player).next();
        first.expect("a parsed scenario sets up a cluster").into_playback(&self.scenario)
    }

    /// Returns all runs. Call this after the scenario has finished.
    pub fn into_lesson(self) -> PreparedLesson {
        let players = self.finished.into_iter().chain(self.player);
        let runs = players.map(|player| player.into_playback(&self.scenario)).collect();
        PreparedLesson::new(runs)
    }
}

/// Returns the maximum simulated time that a statement can take.
fn max_duration(statement: &Statement) -> Span {
    match statement {
        Statement::Run(span) | Statement::RunSteps { span, .. } => *span,
        Statement::RunUntil { within, .. } => *within,
        Statement::Seek(seek) => seek.within.times(seek.last - seek.first + 1),
        _ => Span::ZERO,
    }
}
