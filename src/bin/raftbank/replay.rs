//! `raftbank run`: replays a run that the page or the swarm exported or shared, or plays a
//! scenario; and makes a link of it.

use crate::terminal::{self, Progress, errln, outln};
use crate::{evidence, source, trace};
use clap::Args;
use raftbank::base::verdict::Verdict;
use raftbank::input::{Kind, Link};
use raftbank::scenario::library::Chapter;
use raftbank::scenario::{Preparation, Scenario, ScenarioError, Statement, to_text};
use raftbank::sim::run::{Finding, link};
use raftbank::sim::{Replay, Run, RunError, Simulation};
use raftbank::trace::{EventId, line};
use raftbank::why::{self, Question};
use std::error::Error;
use std::path::PathBuf;
use std::process::ExitCode;

/// How many steps are made between two updates of the progress.
const STEPS_PER_UPDATE: u64 = 1000;

/// What is asked for.
#[derive(Args)]
pub struct Arguments {
    /// A run as the page exports it, a link to one, a scenario as text, or a scenario of the
    /// library by its name.
    #[arg(value_name = "FILE or LINK", required_unless_present = "list")]
    file: Option<String>,
    /// Prints every event with the state of its server, as lines of JSON.
    #[arg(long)]
    trace: bool,
    /// Prints what Raft did as lines that 'raftbank check' reads.
    #[arg(long, conflicts_with = "trace")]
    lines: bool,
    /// Asks at the end why something is as it is: 'no leader', 'S1', 'S2 vote S1', 'S1 block 7' or
    /// 'Alice #1'. Can be given several times.
    #[arg(long, value_name = "QUESTION")]
    why: Vec<Question>,
    /// Prints the run as scenario text, which plays to the same events.
    #[arg(long, conflicts_with_all = ["trace", "lines"])]
    text: bool,
    /// Writes what 'raftbank audit' reads into this folder: each server's chain and each client's
    /// receipts, as they are at the end.
    #[arg(long, value_name = "FOLDER")]
    evidence: Option<PathBuf>,
    /// Lists the scenarios of the library.
    #[arg(long)]
    list: bool,
    /// Prints a link that opens the run or the lesson, at this address of the page, or its fragment alone.
    #[arg(long, value_name = "ADDRESS", num_args = 0..=1, default_missing_value = "",
          conflicts_with_all = ["trace", "lines"])]
    link: Option<String>,
}

/// Replays the run; the exit code is 1 if it cannot be read, does not go as the file says, or a
/// judge objects.
pub fn main(arguments: &Arguments) -> ExitCode {
    if arguments.list {
        list();
        return ExitCode::SUCCESS;
    }
    let file = arguments.file.as_deref().unwrap_or_default();
    match play(file, arguments) {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(why) => {
            // A link is too long to say again.
            let name = if is_link(file) { "the link" } else { file };
            errln!("{name}: {why}");
            ExitCode::FAILURE
        }
    }
}

fn list() {
    for chapter in Chapter::ALL {
        outln!("{}", chapter.name());
        for entry in chapter.lessons() {
            outln!("  {}\n    {}", entry.name, entry.summary);
        }
    }
}

fn is_link(argument: &str) -> bool {
    Link::find(argument).is_some()
}

/// A run, and what is known of the text that it came from.
struct Opened {
    run: Run,
    claim: String,
    /// True for a scenario that says something to a reader. Its link holds its text.
    is_lesson: bool,
    /// Why a scenario ended early.
    failure: Option<ScenarioError>,
}

fn play(file: &str, arguments: &Arguments) -> Result<bool, Box<dyn Error>> {
    let print = match arguments {
        Arguments { trace: true, .. } => Some(trace::print_after as Print),
        Arguments { lines: true, .. } => Some(print_lines_after as Print),
        _ => None,
    };
    let quiet = print.is_some() || arguments.text || arguments.link.is_some();
    let text = source::read_playable(file)?;
    let is_run = Kind::of(&text) == Kind::Run;
    let Opened { run, claim, is_lesson, failure } = if is_run {
        let claim = format!("The run of {}.", if is_link(file) { "a link" } else { file });
        Opened { run: Run::from_json(&text)?, claim, is_lesson: false, failure: None }
    } else {
        play_scenario(&text, quiet)?
    };
    let replay = replay(&run, print, is_run)?;
    let simulation = replay.simulation();
    if let Some(note) = replay.engine_note().filter(|_| is_run) {
        say(note, quiet);
    }
    // An older engine's run is passed on as it played here.
    let run = Run { name: run.name, look: run.look, seal: replay.seal(), ..simulation.to_run() };
    if arguments.text {
        terminal::print(&to_text(&run, &claim)?);
    }
    let outcome = |clean| failure.map_or(Ok(clean), |error| Err(error.into()));
    if let Some(address) = &arguments.link {
        let code = if is_lesson { link::write_text(&text) } else { link::write(&run) };
        outln!("{address}#{}={code}", link::KEY);
        return outcome(true);
    }
    if is_run {
        let balances = simulation.judges().committed().balances().iter();
        let balances: Vec<_> =
            balances.map(|(account, amount)| format!("{account} {amount}")).collect();
        say(format!("balances: {}", balances.join(", ")), quiet);
    }
    let clean = tell(&replay, quiet);
    if let Some(folder) = &arguments.evidence {
        say(evidence::write(simulation.world(), folder)?.join("\n"), quiet);
    }
    for question in &arguments.why {
        let answer = why::answer(simulation.world(), simulation.trace(), question);
        say(format!("\n{question}?\n{answer:#}"), quiet);
    }
    outcome(clean)
}

/// Plays a scenario, and prints its transcript unless `quiet`.
fn play_scenario(text: &str, quiet: bool) -> Result<Opened, ScenarioError> {
    let scenario = Scenario::parse(text)?;
    let is_lesson =
        scenario.statements().any(|(_, it)| matches!(it, Statement::Step(_) | Statement::Goal(_)));
    let claim = scenario.claim.clone();
    let mut preparation = Preparation::new(scenario, u64::MAX);
    let mut progress = Progress::start("playing");
    let failure = loop {
        match preparation.advance(STEPS_PER_UPDATE) {
            Ok(false) => progress.update(preparation.progress()),
            ended => break ended.err(),
        }
    };
    let note = preparation.engine_note();
    let Some(mut player) = preparation.into_player() else {
        return Err(failure.expect("a scenario that was read sets up a cluster, or fails to"));
    };
    if !quiet {
        player.take_output().iter().for_each(|line| outln!("{line}"));
    }
    if let Some(note) = note {
        say(note, quiet);
    }
    Ok(Opened { run: player.simulation().to_run(), claim, is_lesson, failure })
}

/// Prints the events after one, and returns the last.
type Print = fn(EventId, &Simulation) -> EventId;

fn print_lines_after(seen: EventId, simulation: &Simulation) -> EventId {
    simulation.trace().after(seen).filter_map(line).for_each(|line| outln!("{line}"));
    simulation.trace().last_id()
}

fn replay(run: &Run, print: Option<Print>, is_stored: bool) -> Result<Replay, RunError> {
    let mut run = run.clone();
    if is_stored {
        // Opening may start over on another engine, so events are printed once that is settled.
        let opened = finish(run.clone().open()?, None);
        if print.is_none() {
            return opened;
        }
        if let Ok(opened) = opened {
            run.config = opened.simulation().world().config().clone();
        }
    }
    finish(run.replay_sealing()?, print)
}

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

/// Says what the judges say; beside the output proper, where that is for machines.
fn tell(replay: &Replay, quiet: bool) -> bool {
    let simulation = replay.simulation();
    let (events, now) = (simulation.trace().last_id().0, simulation.world().now());
    say(format!("{events} events by {now}"), quiet);
    for violation in simulation.judges().violations() {
        say(format!("violated: {violation}"), quiet);
    }
    let verdict = replay.verdict();
    match (verdict, replay.finding()) {
        (Verdict::Holds, _) => say("sealed: every event is as it was".to_owned(), quiet),
        (Verdict::Broken, Finding::Differs { said, seen, .. }) => {
            let said = said.map_or("no seal".to_owned(), |said| said.to_string());
            let text = format!(
                "not as it was: the run says {said}, and here it had {seen}; it was altered, or \
                 made by another version of Raftbank"
            );
            say(text, quiet);
        }
        _ => {}
    }
    simulation.judges().is_clean() && verdict != Verdict::Broken
}

fn say(line: String, traced: bool) {
    if traced { errln!("{line}") } else { outln!("{line}") }
}
