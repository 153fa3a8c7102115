//! `raftbank run`: replays a saved or shared run, or plays a scenario.
//!
//! Every run is played under the checkers, and the flags choose what is printed. A scenario is
//! played once, and replayed only to print its events or to seal its link.

use crate::support::open_run::{Opened, Part, Print, Replayed, display_name, reopen, replay};
use crate::support::terminal::{self, errln, outln};
use crate::support::{evidence, playable, solution, source, state, trace};
use clap::{Args, value_parser};
use raftbank::base::MAX_SERVERS;
use raftbank::base::verdict::Verdict;
use raftbank::check::Property;
use raftbank::scenario::library::{Chapter, core_path};
use raftbank::scenario::payment_file::is_payment_file;
use raftbank::scenario::{Summary, to_text};
use raftbank::sim::run::{Finding, link};
use raftbank::sim::{Config, Replay, Run, Simulation};
use raftbank::trace::{EventId, line};
use raftbank::why::{self, Question};
use std::error::Error;
use std::num::NonZeroUsize;
use std::path::PathBuf;
use std::process::ExitCode;

/// The exit code that clap uses too.
const BAD_ARGUMENTS: u8 = 2;

#[derive(Debug, thiserror::Error)]
#[error(
    "it has settings of its own, and --servers and --balance are for a file of payments. In a \
     scenario, write 'cluster servers=3 balance=10'"
)]
struct SettingsOfOwn;

#[derive(Args)]
pub(super) struct Arguments {
    /// A run as the page exports it, a link to one, a file with a scenario or with lines of 'from to
    /// amount', or a scenario of the library by its name; '-' reads standard input. The link of a
    /// solved challenge is graded again.
    #[arg(value_name = "FILE or LINK", required_unless_present_any = ["list", "link"])]
    file: Option<String>,
    /// Sets the number of servers for a file of payments, from 1 to 9. The default is 5.
    #[arg(long, value_name = "NUMBER", value_parser = value_parser!(u8).range(1..=i64::from(MAX_SERVERS)))]
    servers: Option<u8>,
    /// Sets the balance with which each account of a file of payments opens. The default is 100.
    #[arg(long, value_name = "AMOUNT", value_parser = value_parser!(u64).range(..=1_000_000_000_000))]
    balance: Option<u64>,
    /// Prints every event with the state of its server, as lines of JSON.
    #[arg(long)]
    trace: bool,
    /// Prints the Raft events as log lines that 'raftbank check' reads.
    #[arg(long, conflicts_with = "trace")]
    lines: bool,
    /// Explains the state at the end: "no leader", "S1", "S2 vote S1", "S1 block 7" or "Alice #1".
    /// Can be given several times.
    #[arg(long, value_name = "QUESTION")]
    why: Vec<Question>,
    /// Prints the run as scenario text, which plays to the same events.
    #[arg(long, conflicts_with_all = ["trace", "lines"])]
    text: bool,
    /// Writes each server's stored state at the end into this folder, as readable JSON: its term,
    /// vote, blocks and snapshot.
    #[arg(long, value_name = "FOLDER", conflicts_with = "link")]
    state: Option<PathBuf>,
    /// Writes each server's chain and each client's receipts into this folder, for 'raftbank
    /// audit'. The run needs signatures: on=signatures in a scenario's 'cluster' line.
    #[arg(long, value_name = "FOLDER")]
    evidence: Option<PathBuf>,
    /// Selects one run of a lesson that has several. Otherwise all are printed, but --trace,
    /// --lines, --text, --state and --evidence take the first.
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

/// Replays the run. The exit code is 1 if it cannot be read, differs from its seal or expectations,
/// or violates an invariant.
pub(super) fn main(arguments: &Arguments) -> ExitCode {
    if arguments.list {
        list();
        return ExitCode::SUCCESS;
    }
    let Some(file) = &arguments.file else {
        let taken =
            arguments.link.as_deref().filter(|word| !word.is_empty() && !word.contains("://"));
        let file = taken.map_or("FILE".to_owned(), source::name);
        errln!("--link takes the next word for the page's address, so name the run first:");
        errln!("  raftbank run {file} --link");
        return ExitCode::from(BAD_ARGUMENTS);
    };
    match play(file, arguments) {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(why) if why.is::<SettingsOfOwn>() => {
            errln!("{}: {why}", display_name(file));
            ExitCode::from(BAD_ARGUMENTS)
        }
        Err(why) => {
            errln!("{}: {why}", display_name(file));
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
    outln!("Core path: take these first, in this order");
    for (number, entry) in (1..).zip(core_path()) {
        outln!("    {number:>2}. {}", entry.name);
    }
}

/// Plays what the argument names. Returns true if every run passed.
fn play(file: &str, arguments: &Arguments) -> Result<bool, Box<dyn Error>> {
    let playable = playable::read(file)?;
    let text = &playable.text;
    if (arguments.servers.is_some() || arguments.balance.is_some()) && !is_payment_file(text) {
        return Err(SettingsOfOwn.into());
    }
    if let Some(code) = &playable.options.solution {
        return grade(text, code, arguments);
    }
    let opened = Opened::of(file, &playable, arguments.bank())?;
    let count = opened.parts.len();
    let quiet = arguments.is_quiet();

    // A lesson can have several runs. Output for other programs has room for only one.
    let parts = match arguments.part.map(NonZeroUsize::get) {
        Some(part) if part > count => {
            let missing = format!("there is no run {part}: the last is run {count}");
            return Err(opened.failure.map_or(missing.into(), Into::into));
        }
        Some(part) => part..=part,
        None if quiet || arguments.writes_files() => 1..=1,
        None => 1..=count,
    };
    let mut clean = true;
    for part in parts {
        if count > 1 && arguments.link.is_none() {
            print_line(format!("run {part} of {count}"), quiet);
        }
        clean &= play_run(&opened, part - 1, text, arguments)?;
    }

    // A scenario that ended early is an error, but only after its runs have been shown.
    opened.failure.map_or(Ok(clean), |error| Err(error.into()))
}

/// Grades the solution in a link's `code` against the challenge `text`, a scenario with a goal.
/// Returns true if it passes. Flags that ask for more output apply to the solution's run.
fn grade(text: &str, code: &str, arguments: &Arguments) -> Result<bool, Box<dyn Error>> {
    let solution::Graded { run, report, passes } = solution::grade(text, code)?;
    let quiet = arguments.is_quiet();
    report.into_iter().for_each(|line| print_line(line, quiet));
    if quiet || arguments.writes_files() || !arguments.why.is_empty() {
        let opened = Opened::stored(run, "A solution of a challenge.".to_owned());
        play_run(&opened, 0, text, arguments)?;
    }
    Ok(passes)
}

impl Arguments {
    /// Returns the settings for a file of payments.
    fn bank(&self) -> Config {
        let usual = Config::default();
        Config {
            servers: self.servers.unwrap_or(usual.servers),
            opening_balance: self.balance.unwrap_or(usual.opening_balance),
            ..usual
        }
    }

    fn writes_files(&self) -> bool {
        self.state.is_some() || self.evidence.is_some()
    }

    /// True if the standard output is for machines.
    fn is_quiet(&self) -> bool {
        self.trace || self.lines || self.text || self.link.is_some()
    }
}

/// Prints the requested output of one run. Returns true if no invariant was violated.
fn play_run(
    opened: &Opened,
    index: usize,
    text: &str,
    arguments: &Arguments,
) -> Result<bool, Box<dyn Error>> {
    let part = &opened.parts[index];
    let quiet = arguments.is_quiet();
    if let Some(introduction) = &opened.introduction {
        print_line(introduction.clone(), quiet);
    }
    if let Part::Played(played) = part
        && !quiet
    {
        played.transcript.iter().for_each(|line| outln!("{line}"));
    }
    if let Some(note) = &opened.engine_note {
        print_line(note.clone(), quiet);
    }

    // Events are printed during a replay, because the trace keeps only the latest ones.
    let print = match arguments {
        Arguments { trace: true, .. } => Some(trace::print_after as Print),
        Arguments { lines: true, .. } => Some(print_lines_after as Print),
        _ => None,
    };
    let needs_seal = arguments.link.is_some() && !opened.is_lesson;
    let replayed: Replayed;
    let (simulation, summary, replay) = match part {
        Part::Stored(run) => {
            replayed = reopen(run, print)?;
            replayed.replay.engine_note().into_iter().for_each(|note| print_line(note, quiet));
            (replayed.replay.simulation(), &replayed.summary, Some(&replayed.replay))
        }
        Part::Played(played) if print.is_some() || needs_seal => {
            replayed = replay(played.simulation.to_run(), print)?;
            (&played.simulation, &played.summary, Some(&replayed.replay))
        }
        Part::Played(played) => (&played.simulation, &played.summary, None),
    };

    // A stored run may replay on an older revision of the engine, and is exported as it did here.
    let export = || {
        let run = Run { seal: replay.and_then(Replay::seal), ..simulation.to_run() };
        match part {
            Part::Stored(stored) => {
                Run { name: stored.name.clone(), initial_view: stored.initial_view.clone(), ..run }
            }
            Part::Played(_) => run,
        }
    };
    if arguments.text {
        terminal::print(&to_text(&export(), &opened.claim)?);
    }
    if let Some(address) = &arguments.link {
        let fragment = if opened.is_lesson {
            link::lesson_fragment(&link::write_text(text), opened.revision())
        } else {
            format!("{}={}", link::KEY, link::write(&export()))
        };
        outln!("{address}#{fragment}");
        return Ok(true);
    }

    // The rest reports the state at the end.
    print_summary(summary, opened.ends_with_check && !quiet, quiet);
    let clean =
        print_checks(simulation, quiet) & replay.is_none_or(|replay| print_seal(replay, quiet));
    if let Some(folder) = &arguments.state {
        print_line(state::write(simulation.world(), folder)?, quiet);
    }
    if let Some(folder) = &arguments.evidence {
        print_line(evidence::write(simulation.world(), folder)?.join("\n"), quiet);
    }
    for question in &arguments.why {
        let answer = why::answer(simulation.world(), simulation.trace(), question);
        print_line(format!("\n{question}?\n{answer:#}"), quiet);
    }
    Ok(clean)
}

fn print_lines_after(seen: EventId, simulation: &Simulation) -> EventId {
    simulation.trace().after(seen).filter_map(line).for_each(|line| outln!("{line}"));
    simulation.trace().last_id()
}

/// Prints the balances unless they have just been shown, the payments, and the servers that differ.
fn print_summary(summary: &Summary, has_balances: bool, quiet: bool) {
    if !has_balances {
        print_line(format!("balances: {}", summary.balances), quiet);
    }
    print_line(summary.payments.clone(), quiet);
    summary.servers.iter().for_each(|line| print_line(line.clone(), quiet));
}

/// Prints the checkers' verdict, and returns true if no invariant was violated.
fn print_checks(simulation: &Simulation, quiet: bool) -> bool {
    let events = simulation.trace().last_id().0;
    let now = simulation.world().now();
    print_line(format!("{events} events by {now}"), quiet);
    for violation in simulation.checkers().violations() {
        print_line(format!("violated: {violation}"), quiet);
    }
    for property in Property::ALL {
        if simulation.checkers().is_undecided(property) {
            print_line(
                format!("cannot tell: the checker of {} reached its limits", property.title()),
                quiet,
            );
        }
    }
    simulation.checkers().is_clean()
}

/// Compares the seal, and returns false if the run did not play as it was recorded.
fn print_seal(replay: &Replay, quiet: bool) -> bool {
    let verdict = replay.verdict();
    match (verdict, replay.finding()) {
        (Verdict::Holds, _) => print_line("sealed: every event is as it was".to_owned(), quiet),
        (Verdict::Broken, Finding::Differs { said, seen, .. }) => {
            let said = said.map_or("no seal".to_owned(), |said| said.to_string());
            let why = "it was altered, or made by another version of Raftbank";
            let text = format!("not as it was: the run says {said}, and here it had {seen}; {why}");
            print_line(text, quiet);
        }
        _ => {}
    }
    verdict != Verdict::Broken
}

fn print_line(line: String, to_stderr: bool) {
    if to_stderr { errln!("{line}") } else { outln!("{line}") }
}
