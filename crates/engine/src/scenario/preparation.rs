//! Plays a scenario in portions, so that the page stays alive until it can be shown.

use super::runner::{Player, at};
use super::statement::Statement;
use super::{Playback, PreparedLesson, Scenario, ScenarioError};
use crate::base::Span;
use std::collections::VecDeque;

/// A scenario on its way to a [`Playback`].
#[derive(Clone, Debug)]
pub struct Preparation {
    scenario: Scenario,
    /// The players of the runs before the current one.
    finished: Vec<Player>,
    player: Option<Player>,
    /// The remaining statements, each with its line.
    to_come: VecDeque<(usize, Statement)>,
    /// The line of the statement that is being carried out.
    line: usize,
    /// The limit of steps, until the player knows it.
    limit: Option<u64>,
    /// The longest time that all statements can take, and those that were begun.
    whole: Span,
    gone: Span,
    max_steps: u64,
    /// How far the first attempt came. Progress never goes back.
    min_progress: f64,
    /// How the first attempt ended, while the scenario is tried on older engines.
    first_failure: Option<Box<(ScenarioError, Option<Player>)>>,
}

impl Preparation {
    /// Plays a scenario in at most this many steps.
    pub fn new(scenario: Scenario, steps: u64) -> Self {
        let to_come: VecDeque<(usize, Statement)> =
            scenario.statements().map(|(line, it)| (line, it.clone())).collect();
        Self {
            finished: Vec::new(),
            player: None,
            line: 1,
            limit: Some(steps),
            whole: to_come.iter().map(|(_, it)| longest(it)).fold(Span::ZERO, |sum, it| sum + it),
            gone: Span::ZERO,
            max_steps: steps,
            min_progress: 0.0,
            first_failure: None,
            to_come,
            scenario,
        }
    }

    /// Advances by about this many steps; true once everything is played. The result does not
    /// depend on the size of the portions.
    ///
    /// Like [`play`](super::play), it tries a text that fails on older engines too.
    pub fn advance(&mut self, steps: u64) -> Result<bool, ScenarioError> {
        self.advance_attempt(steps).or_else(|mut error| {
            let is_too_long = self.player.as_ref().is_some_and(|player| player.steps_left == 0);
            let Some(older) = self.scenario.for_older_engine(&error).filter(|_| !is_too_long)
            else {
                if let Some(first) = self.first_failure.take() {
                    (error, self.player) = *first;
                }
                return Err(error);
            };
            let min_progress = self.progress();
            let first_failure =
                self.first_failure.take().or_else(|| Some(Box::new((error, self.player.take()))));
            *self = Self { first_failure, min_progress, ..Self::new(older, self.max_steps) };
            self.advance(steps)
        })
    }

    /// What to tell the user if the scenario plays only on an older engine. Call this at the end.
    pub fn engine_note(&self) -> Option<String> {
        let line = self.first_failure.as_ref()?.0.line;
        Some(format!(
            "This scenario plays on an older engine. On the current one, line {line} fails."
        ))
    }

    /// The player as far as it has come, with its transcript. Nothing if no cluster was set up.
    pub fn into_player(self) -> Option<Player> {
        self.player
    }

    /// Like [`Self::into_player`], but with the players of the earlier runs first.
    pub fn into_players(mut self) -> Vec<Player> {
        self.finished.extend(self.player);
        self.finished
    }

    fn advance_attempt(&mut self, mut steps: u64) -> Result<bool, ScenarioError> {
        loop {
            if let Some(player) = &mut self.player {
                if !player.go_on(&mut steps).map_err(at(self.line))? {
                    return Ok(false);
                }
                if let Some(limit) = self.limit.take() {
                    player.limit(limit);
                }
            }
            let Some((line, statement)) = self.to_come.pop_front() else { break };
            (self.line, self.gone) = (line, self.gone + longest(&statement));
            if let (Some(player), Statement::Cluster(_)) = (&mut self.player, &statement) {
                player.finish()?;
                self.limit = Some(player.steps_left);
                self.finished.extend(self.player.take());
            }
            Player::begin_statement(&mut self.player, line, &statement)?;
            steps = steps.saturating_sub(1);
        }
        self.player.as_mut().map_or(Ok(()), Player::finish)?;
        Ok(true)
    }

    /// An estimate of how much has been played, from 0 to 1.
    pub fn progress(&self) -> f64 {
        let gone = self.gone - self.player.as_ref().map_or(Span::ZERO, Player::time_left);
        (gone.as_ms() / self.whole.as_ms().max(1.0)).max(self.min_progress)
    }

    /// The earlier name of [`Self::into_playback`].
    pub fn into_told(self) -> Playback {
        self.into_playback()
    }

    /// The first run, once everything is played.
    pub fn into_playback(self) -> Playback {
        let first = self.finished.into_iter().chain(self.player).next();
        first.expect("a scenario that was read sets up a cluster").into_playback(&self.scenario)
    }

    /// All runs, once everything is played.
    pub fn into_lesson(self) -> PreparedLesson {
        let players = self.finished.into_iter().chain(self.player);
        let runs = players.map(|player| player.into_playback(&self.scenario)).collect();
        PreparedLesson::new(runs, self.scenario.views())
    }
}

/// The longest time that a statement can take.
fn longest(statement: &Statement) -> Span {
    match statement {
        Statement::Run(span) | Statement::RunSteps { span, .. } => *span,
        Statement::RunUntil { within, .. } => *within,
        Statement::Seek(seek) => seek.within.times(seek.last - seek.first + 1),
        _ => Span::ZERO,
    }
}
