//! `raftbank run`: replays a run that the page or the swarm exported or shared, or plays a
//! scenario; and makes a link of it.

mod homework;

use crate::support::terminal::{self, Progress, errln, outln};
use crate::support::{evidence, source, trace};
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
use std::num::NonZeroUsize;
use std::path::PathBuf;
use std::process::ExitCode;

/// How many steps are made between two updates of the progress.
const STEPS_PER_UPDATE: u64 = 1000;

/// What is asked for.
#[derive(Args)]
pub struct Arguments {
    /// A run as the page exports it, a link to one, a scenario as text, or a scenario of the
    /// library by its name. The link of a solved challenge is graded again.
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
    /// Of a lesson with several runs, takes only this one. Otherwise all are printed, but --trace,
    /// --lines, --text and --evidence take the first.
    #[arg(long, value_name = "NUMBER")]
    part: Option<NonZeroUsize>,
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

/// The runs of a file, and what is known of its text.
struct Opened {
    /// At least one, each with its transcript.
    runs: Vec<(Run, Vec<String>)>,
    claim: String,
    /// True for a run that was saved, false for a scenario.
    is_stored: bool,
    /// True for a scenario that says something to a reader. Its link holds its text.
    is_lesson: bool,
    /// Why a scenario plays on an older engine.
    engine_note: Option<String>,
    /// Why a scenario ended early.
    failure: Option<ScenarioError>,
}

fn play(file: &str, arguments: &Arguments) -> Result<bool, Box<dyn Error>> {
    let (text, options) = source::read_playable(file)?;
    if let Some(code) = options.solution {
        return grade(&text, &code, arguments);
    }
    let opened = if Kind::of(&text) == Kind::Run {
        let claim = format!("The run of {}.", if is_link(file) { "a link" } else { file });
        Opened::stored(Run::from_json(&text)?, claim)
    } else {
        play_scenario(&text)?
    };
    let (count, quiet) = (opened.runs.len(), arguments.is_quiet());
    let parts = match arguments.part.map(NonZeroUsize::get) {
        Some(part) if part > count => {
            let missing = format!("there is no run {part}: the last is run {count}");
            return Err(opened.failure.map_or(missing.into(), Into::into));
        }
        Some(part) => part..=part,
        None if quiet || arguments.evidence.is_some() => 1..=1,
        None => 1..=count,
    };
    let mut clean = true;
    for part in parts {
        if count > 1 && arguments.link.is_none() {
            say(format!("run {part} of {count}"), quiet);
        }
        clean &= play_run(&opened, part - 1, &text, arguments)?;
    }
    opened.failure.map_or(Ok(clean), |error| Err(error.into()))
}

/// Grades a solution of the challenge `text`; true if it passes. Other output is that of its run.
fn grade(text: &str, code: &str, arguments: &Arguments) -> Result<bool, Box<dyn Error>> {
    let homework::Graded { run, report, passes } = homework::grade(text, code)?;
    let quiet = arguments.is_quiet();
    report.into_iter().for_each(|line| say(line, quiet));
    if quiet || arguments.evidence.is_some() || !arguments.why.is_empty() {
        play_run(
            &Opened::stored(run, "A solution of a challenge.".to_owned()),
            0,
            text,
            arguments,
        )?;
    }
    Ok(passes)
}

impl Opened {
    fn stored(run: Run, claim: String) -> Self {
        let runs = vec![(run, Vec::new())];
        Self { runs, claim, is_stored: true, is_lesson: false, engine_note: None, failure: None }
    }
}

impl Arguments {
    /// True if the standard output is for machines.
    fn is_quiet(&self) -> bool {
        self.trace || self.lines || self.text || self.link.is_some()
    }
}

/// Prints what is asked for of one run; true if no judge objects.
fn play_run(
    opened: &Opened,
    index: usize,
    text: &str,
    arguments: &Arguments,
) -> Result<bool, Box<dyn Error>> {
    let print = match arguments {
        Arguments { trace: true, .. } => Some(trace::print_after as Print),
        Arguments { lines: true, .. } => Some(print_lines_after as Print),
        _ => None,
    };
    let ((run, transcript), quiet) = (&opened.runs[index], arguments.is_quiet());
    if !quiet {
        transcript.iter().for_each(|line| outln!("{line}"));
    }
    if let Some(note) = &opened.engine_note {
        say(note.clone(), quiet);
    }
    let replay = replay(run, print, opened.is_stored)?;
    let simulation = replay.simulation();
    if let Some(note) = replay.engine_note().filter(|_| opened.is_stored) {
        say(note, quiet);
    }
    // An older engine's run is passed on as it played here.
    let (name, look) = (run.name.clone(), run.look.clone());
    let run = Run { name, look, seal: replay.seal(), ..simulation.to_run() };
    if arguments.text {
        terminal::print(&to_text(&run, &opened.claim)?);
    }
    if let Some(address) = &arguments.link {
        let code = if opened.is_lesson { link::write_text(text) } else { link::write(&run) };
        outln!("{address}#{}={code}", link::KEY);
        return Ok(true);
    }
    if opened.is_stored {
        let balances = simulation.checkers().committed().balances().iter();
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
    Ok(clean)
}

/// Plays a scenario as far as it goes.
fn play_scenario(text: &str) -> Result<Opened, ScenarioError> {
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
    let engine_note = preparation.engine_note();
    let players = preparation.into_players().into_iter();
    let runs: Vec<_> = players.map(|mut it| (it.simulation().to_run(), it.take_output())).collect();
    if runs.is_empty() {
        return Err(failure.expect("a scenario that was read sets up a cluster, or fails to"));
    }
    Ok(Opened { runs, claim, is_stored: false, is_lesson, engine_note, failure })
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
    for violation in simulation.checkers().violations() {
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
    simulation.checkers().is_clean() && verdict != Verdict::Broken
}

fn say(line: String, traced: bool) {
    if traced { errln!("{line}") } else { outln!("{line}") }
}
