//! Turns a run's file, a scenario or a file of payments into runs, and replays them.
//!
//! A [`Run`] is a seed, settings and actions, which always replay to the same events. A
//! [`Scenario`] is a script, and playing it yields a run for each cluster that it sets up. An
//! *engine revision* is a version of the simulator's behaviour. Older ones are kept, so that the
//! runs of earlier releases still replay exactly.

use super::source;
use super::terminal::Progress;
use raftbank::input::{Kind, Link};
use raftbank::scenario::{Player, Preparation, Scenario, ScenarioError, Statement};
use raftbank::sim::{Config, Replay, Run, RunError, Simulation};
use raftbank::trace::EventId;
use raftbank_engine::payment_file;
use std::error::Error;

/// Simulation steps between progress updates.
pub const STEPS_PER_UPDATE: u64 = 1000;

/// Returns the name of an argument in a message. A link is too long to repeat.
pub fn display_name(argument: &str) -> String {
    if is_link(argument) { "the link".to_owned() } else { source::name(argument) }
}

fn is_link(argument: &str) -> bool {
    Link::find(argument).is_some()
}

/// The runs that a file or link contains, and what is known about their source.
pub struct Opened {
    /// At least one, each with its transcript.
    pub runs: Vec<(Run, Vec<String>)>,
    /// The first line of the run's scenario text, which says what it shows.
    pub claim: String,
    /// A line that says how a file of payments was read.
    pub introduction: Option<String>,
    /// True for a run that was saved, false for a scenario.
    pub is_stored: bool,
    /// True for a scenario with steps or a goal. Its link holds its text instead of its run.
    pub is_lesson: bool,
    /// The reason why a scenario plays on an older engine revision.
    pub engine_note: Option<String>,
    /// The error that ended a scenario early.
    pub failure: Option<ScenarioError>,
}

impl Opened {
    /// Reads a run, or plays a scenario. `text` is the content of the argument `file`.
    pub fn of(file: &str, text: &str) -> Result<Self, Box<dyn Error>> {
        if payment_file::is_payment_file(text) {
            let opened = play_scenario(payment_file::translate(text, Config::default())?)?;
            return Ok(Self { introduction: Some(opened.claim.clone()), ..opened });
        }
        if Kind::of(text) != Kind::Run {
            return Ok(play_scenario(Scenario::parse(text)?)?);
        }
        let origin = if is_link(file) { "a link".to_owned() } else { source::name(file) };
        let claim = format!("The run of {origin}.");
        Ok(Self::stored(Run::from_json(text)?, claim))
    }

    pub fn stored(run: Run, claim: String) -> Self {
        let runs = vec![(run, Vec::new())];
        Self {
            runs,
            claim,
            introduction: None,
            is_stored: true,
            is_lesson: false,
            engine_note: None,
            failure: None,
        }
    }
}

/// Plays a scenario as far as it goes.
fn play_scenario(scenario: Scenario) -> Result<Opened, ScenarioError> {
    let is_lesson = scenario
        .statements()
        .any(|(_, statement)| matches!(statement, Statement::Step(_) | Statement::Goal(_)));
    let ends_with_check = matches!(scenario.statements().last(), Some((_, Statement::Check)));
    let claim = scenario.claim.clone();
    let mut preparation = Preparation::new(scenario, u64::MAX);
    let mut progress = Progress::start("playing");
    let failure = loop {
        match preparation.advance(STEPS_PER_UPDATE) {
            Ok(false) => progress.update(preparation.progress()),
            ended => break ended.err(),
        }
    };
    let engine_note = preparation.engine_note();
    let mut players = preparation.into_players();
    // A lesson may end in the middle of a request on purpose, and `check` has its own note.
    if !is_lesson && !ends_with_check && failure.is_none() {
        players.iter_mut().for_each(Player::note_unanswered);
    }
    let runs: Vec<_> = players
        .iter_mut()
        .map(|player| (player.simulation().to_run(), player.take_output()))
        .collect();
    if runs.is_empty() {
        return Err(failure.expect("a scenario that was read sets up a cluster, or fails to"));
    }
    Ok(Opened {
        runs,
        claim,
        introduction: None,
        is_stored: false,
        is_lesson,
        engine_note,
        failure,
    })
}

/// A function that prints the events after an id, and returns the last id.
pub type Print = fn(EventId, &Simulation) -> EventId;

/// Replays a run to its end. A stored one may need an older revision of the engine.
pub fn replay(run: &Run, print: Option<Print>, is_stored: bool) -> Result<Replay, RunError> {
    let mut run = run.clone();
    if is_stored {
        // Opening may restart on another engine revision, so print events only in a second replay.
        let opened = finish(run.clone().open()?, None);
        if print.is_none() {
            return opened;
        }
        if let Ok(opened) = opened {
            run.config = opened.simulation().world().config().clone();
        }
    }
    // This replay also computes the seal, a checksum of the run's events.
    finish(run.replay_sealing()?, print)
}

/// Advances a replay to its end, and lets `print` see the events before each step.
fn finish(mut replay: Replay, print: Option<Print>) -> Result<Replay, RunError> {
    let mut progress = Progress::start("replaying");
    let mut seen = EventId(0);
    loop {
        for _ in 0..STEPS_PER_UPDATE {
            if let Some(print) = print {
                seen = print(seen, replay.simulation());
            }
            if replay.advance_once()? {
                return Ok(replay);
            }
        }
        progress.update(replay.progress());
    }
}
