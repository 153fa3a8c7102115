//! `raftbank search`: looks for a short run that violates an invariant, like the page's *Find a
//! failure*.
//!
//! Each seed gives one random simulation with faults. The user switches off some of Raft's rules to
//! see what they protect. The first run that fails is shrunk to the actions that the failure needs.

use crate::commands::swarm::{Seeds, parse_seeds};
use crate::support::interrupt::{self, Interrupt, PARTIAL};
use crate::support::names;
use crate::support::open_run::display_name;
use crate::support::playable::{self, PlayableError};
use crate::support::terminal::{self, errln, outln};
use clap::Args;
use raftbank::base::Rule;
use raftbank::input::Kind;
use raftbank::sim::swarm::search::{Found, Outcome, Progress, SearchError, search};
use raftbank::sim::{Config, Run, RunError};
use raftbank_text::count;
use std::path::PathBuf;
use std::process::ExitCode;
use std::{fs, io};

#[derive(Args)]
pub(super) struct Arguments {
    /// An exported run or a link, whose settings are searched; '-' reads standard input. Without
    /// one, those of a new bank.
    run: Option<String>,
    /// Switches a rule off. May be given several times.
    #[arg(long, value_name = "RULE", value_parser = names::rule_parser())]
    rule_off: Vec<Rule>,
    /// The seeds to try: 0..200 means 0 to 199.
    #[arg(long, value_parser = parse_seeds, default_value = "0..1000")]
    seeds: Seeds,
    /// Writes the failing run to this file, which the page and 'raftbank run' open.
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
}

#[derive(Debug, thiserror::Error)]
enum Error {
    #[error("{0}: {1}")]
    Settings(String, SettingsError),
    #[error("The search stopped: {0}")]
    Search(#[from] SearchError),
    #[error("The run could not be written to {}: {}", .0.display(), .1)]
    Write(PathBuf, io::Error),
}

#[derive(Debug, thiserror::Error)]
enum SettingsError {
    #[error(transparent)]
    Read(PlayableError),
    #[error(transparent)]
    Run(#[from] RunError),
    #[error("it is not an exported run, or a link to one")]
    NotARun,
    #[error("it begins with '{0}'. An exported run begins with '{{'")]
    Unknown(String),
}

/// The exit code is 1 if a failure was found, and 2 if the search could not be made.
pub(super) fn main(arguments: &Arguments) -> ExitCode {
    run(arguments).unwrap_or_else(|error| {
        errln!("{error}");
        ExitCode::from(2)
    })
}

fn run(arguments: &Arguments) -> Result<ExitCode, Error> {
    let config = settings(arguments)?;
    let interrupt = Interrupt::catch();
    let outcome = search_or_exit(&config, arguments.seeds, &interrupt)?;
    let code = report(&outcome, arguments)?;
    interrupt.finish();
    Ok(code)
}

/// Searches. At Ctrl-C, it prints the result so far and ends the program.
fn search_or_exit(
    config: &Config,
    seeds: Seeds,
    interrupt: &Interrupt,
) -> Result<Outcome, SearchError> {
    let mut searching = terminal::Progress::start("searching");
    let mut finished = 0;
    search(config, seeds.first..seeds.end, &mut |progress| {
        if let Progress::Searching { tried } = progress {
            finished = tried;
            searching.update(tried as f64 / (seeds.end - seeds.first) as f64);
        }
        if interrupt.has_come() {
            terminal::try_print(&format!("{PARTIAL}\n{}\n", so_far(progress, seeds, finished)));
            interrupt::exit();
        }
    })
}

/// Words a partial result. `finished` counts the runs before the one that was to be tried last.
fn so_far(progress: Progress, Seeds { first, end }: Seeds, finished: u64) -> String {
    let seed = first + finished;
    let Progress::Shrinking { actions, .. } = progress else {
        // A violation of another invariant is held back until the last seed, so "no failure" might
        // be false.
        let runs = count(finished as usize, "run");
        return format!(
            "The search made {runs} without the failure that it looks for. To go on, use --seeds {seed}..{end}."
        );
    };
    // For the same reason, a failure that appears after the last seed may be that of any seed.
    let again = if seed + 1 == end { first } else { seed };
    let actions = count(actions, "action");
    format!(
        "A run violates an invariant, and was shrunk to {actions} so far. It was not saved. To find it \
         again, use --seeds {again}..{end}."
    )
}

/// Prints the result of a whole search, and saves its failing run.
fn report(outcome: &Outcome, arguments: &Arguments) -> Result<ExitCode, Error> {
    let Some(found) = &outcome.found else {
        outln!("No failure in {} runs. That does not prove that there is none.", outcome.tried);
        if outcome.cut_short > 0 {
            outln!("{} of them took too many steps and were cut short.", outcome.cut_short);
        }
        return Ok(ExitCode::SUCCESS);
    };
    print(found);
    if let Some(file) = &arguments.out {
        fs::write(file, found.run.to_json()).map_err(|error| Error::Write(file.clone(), error))?;
    }
    Ok(ExitCode::FAILURE)
}

/// Returns the settings of the given run or of a new bank, without the rules that are switched off.
fn settings(arguments: &Arguments) -> Result<Config, Error> {
    let usual = Config::default();
    let mut config = match &arguments.run {
        Some(run) => read_settings(run).map_err(|why| Error::Settings(display_name(run), why))?,
        None => Config { rules: usual.rules.with(Rule::Signatures), ..usual },
    };
    config.rules = arguments.rule_off.iter().fold(config.rules, |on, rule| on.without(*rule));
    Ok(config)
}

fn read_settings(argument: &str) -> Result<Config, SettingsError> {
    match playable::read_file_or_link(argument) {
        Ok(playable::Playable { text, .. }) if Kind::of(&text) == Kind::Run => {
            Ok(Run::from_json(&text)?.config)
        }
        // These two errors have advice on scenarios and lessons, which a search does not take.
        Err(PlayableError::Unknown(beginning)) => Err(SettingsError::Unknown(beginning)),
        Ok(_) | Err(PlayableError::NoLesson { .. }) => Err(SettingsError::NotARun),
        Err(error) => Err(SettingsError::Read(error)),
    }
}

fn print(found: &Found) {
    let Found { seed, property, actions_before, run, .. } = found;
    let signed = if run.config.rules.is_on(Rule::Signatures) { "with" } else { "without" };
    let actions = run.actions.len();
    outln!(
        "seed {seed} failed; shrunk from {actions_before} actions to {actions}, {signed} signatures:"
    );
    for stamped in &run.actions {
        outln!("  {}  {}", stamped.at, stamped.action);
    }
    outln!("  {}  {} is violated", run.until, property.title());
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn interrupted_shrinking_names_seeds_that_include_the_failure() {
        let shrinking = Progress::Shrinking { actions: 7, percent: 10 };
        for (finished, seeds) in [(3, "--seeds 13..20."), (9, "--seeds 10..20.")] {
            let text = so_far(shrinking, Seeds { first: 10, end: 20 }, finished);
            assert!(text.starts_with("A run violates an invariant"), "{text}");
            assert!(text.ends_with(seeds), "{text}");
        }
    }
}
