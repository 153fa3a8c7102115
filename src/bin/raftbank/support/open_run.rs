//! Turns a run's file, a scenario or a file of payments into runs, and replays them.
//!
//! A [`Run`] is a seed, settings and actions, which always replay to the same events. A
//! [`Scenario`] is a script, and playing it yields a run for each cluster that it sets up. An
//! *engine revision* is a version of the simulator's behaviour. Older ones are kept, so that the
//! runs of earlier releases still replay exactly.

use super::playable::Playable;
use super::source;
use super::terminal::Progress;
use raftbank::base::Revision;
use raftbank::input::{Kind, Link};
use raftbank::scenario::payment_file;
use raftbank::scenario::{Past, Player, Preparation, Scenario, ScenarioError, Statement, Summary};
use raftbank::sim::{Config, Replay, Run, RunError, Simulation};
use raftbank::trace::EventId;
use std::error::Error;

/// Simulation steps between progress updates.
pub(crate) const STEPS_PER_UPDATE: u64 = 1000;

/// Returns the name of an argument in a message. A link is too long to repeat.
pub(crate) fn display_name(argument: &str) -> String {
    if is_link(argument) { "the link".to_owned() } else { source::name(argument) }
}

fn is_link(argument: &str) -> bool {
    Link::find(argument).is_some()
}

/// The runs that a file or link contains, and what is known about their source.
pub(crate) struct Opened {
    /// At least one.
    pub parts: Vec<Part>,
    /// The first line of the run's scenario text, which says what it shows.
    pub claim: String,
    /// A line that says how a file of payments was read.
    pub introduction: Option<String>,
    /// Whether the transcript ends with the balances.
    pub ends_with_check: bool,
    /// True for a scenario with steps or a goal. Its link holds its text instead of its run.
    pub is_lesson: bool,
    /// The reason why a scenario plays on an older engine revision.
    pub engine_note: Option<String>,
    /// The error that ended a scenario early.
    pub failure: Option<ScenarioError>,
}

/// One run of a file.
pub(crate) enum Part {
    /// A run that was saved. Only a replay shows what happens in it.
    Stored(Box<Run>),
    Played(Box<Played>),
}

/// A run of a scenario, which has been played under the checkers already.
pub(crate) struct Played {
    pub simulation: Simulation,
    pub transcript: Vec<String>,
    pub summary: Summary,
}

impl Opened {
    /// Reads a run, or plays a scenario. `playable` is the content of the argument `file`. A file of
    /// payments is played in a bank with the settings `bank`.
    pub(crate) fn of(
        file: &str,
        playable: &Playable,
        bank: Config,
    ) -> Result<Self, Box<dyn Error>> {
        let text = &playable.text;
        if payment_file::is_payment_file(text) {
            let reading = payment_file::read(text)?;
            let scenario = reading.scenario(bank)?;
            let preparation = Preparation::new(scenario.clone(), u64::MAX);
            let opened = play_scenario(&scenario, preparation, &reading.lines())?;
            return Ok(Self { introduction: Some(opened.claim.clone()), ..opened });
        }
        if Kind::of(text) != Kind::Run {
            let scenario = Scenario::parse(text)?;
            let preparation = Preparation::of(&scenario, playable.origin, u64::MAX)?;
            return Ok(play_scenario(&scenario, preparation, &[])?);
        }
        let origin = if is_link(file) { "a link".to_owned() } else { source::name(file) };
        let claim = format!("The run of {origin}.");
        Ok(Self::stored(Run::from_json(text)?, claim))
    }

    /// Returns the newest engine revision of its runs.
    pub(crate) fn revision(&self) -> Revision {
        let revision = |part: &Part| match part {
            Part::Stored(run) => run.config.rules.revision,
            Part::Played(played) => played.simulation.world().config().rules.revision,
        };
        self.parts.iter().map(revision).fold(Revision::OLDEST, Revision::max)
    }

    pub(crate) fn stored(run: Run, claim: String) -> Self {
        Self {
            parts: vec![Part::Stored(Box::new(run))],
            claim,
            introduction: None,
            ends_with_check: false,
            is_lesson: false,
            engine_note: None,
            failure: None,
        }
    }
}

/// Plays a scenario as far as it goes. `lines` has the line of each payment in a file of payments.
fn play_scenario(
    scenario: &Scenario,
    mut preparation: Preparation,
    lines: &[usize],
) -> Result<Opened, ScenarioError> {
    let is_lesson = scenario.is_lesson();
    let ends_with_check = matches!(scenario.statements().last(), Some((_, Statement::Check)));
    let claim = scenario.claim.clone();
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
    let part = |mut player: Player| {
        let (transcript, summary) = (player.take_output(), player.summary(lines));
        Part::Played(Box::new(Played { simulation: player.into_simulation(), transcript, summary }))
    };
    let parts: Vec<_> = players.into_iter().map(part).collect();
    if parts.is_empty() {
        return Err(failure.expect("a scenario that was read sets up a cluster, or fails to"));
    }
    Ok(Opened {
        ends_with_check: ends_with_check && failure.is_none() && parts.len() == 1,
        parts,
        claim,
        introduction: None,
        is_lesson,
        engine_note,
        failure,
    })
}

/// A function that prints the events after an id, and returns the last id.
pub(crate) type Print = fn(EventId, &Simulation) -> EventId;

/// A run that has been replayed to its end.
pub(crate) struct Replayed {
    pub replay: Replay,
    pub summary: Summary,
}

/// Replays a run that was saved. It may need an older revision of the engine.
pub(crate) fn reopen(run: &Run, print: Option<Print>) -> Result<Replayed, RunError> {
    // Opening may restart on another engine revision, so print events only in a second replay.
    let opened = finish(run.clone().open()?, None);
    if print.is_none() {
        return opened;
    }
    let mut run = run.clone();
    if let Ok(opened) = opened {
        run.config = opened.replay.simulation().world().config().clone();
    }
    replay(run, print)
}

/// Replays a run, and computes its seal, a checksum of its events.
pub(crate) fn replay(run: Run, print: Option<Print>) -> Result<Replayed, RunError> {
    finish(run.replay_sealing()?, print)
}

/// Advances a replay to its end, and lets `print` see the events before each step.
fn finish(mut replay: Replay, print: Option<Print>) -> Result<Replayed, RunError> {
    let mut progress = Progress::start("replaying");
    let mut seen = EventId(0);
    let mut past = Past::default();
    past.update(replay.simulation());
    loop {
        for _ in 0..STEPS_PER_UPDATE {
            if let Some(print) = print {
                seen = print(seen, replay.simulation());
            }
            let turn = replay.simulation().world().turn();
            let has_ended = replay.advance_once()?;
            let has_restarted = replay.simulation().world().turn() < turn;
            if has_restarted {
                past = Past::default();
            }
            past.update(replay.simulation());
            if has_ended {
                let summary = Summary::of(replay.simulation(), &past, &[]);
                return Ok(Replayed { replay, summary });
            }
        }
        progress.update(replay.progress());
    }
}
