//! `raftbank compare`: one run under Raft and under the longest-chain rule.
//!
//! The longest-chain rule is Bitcoin's consensus. The run is first replayed under Raft. A
//! [`Comparison`] then gives the same actions to a bank with the other protocol, and the two
//! results are printed side by side.

mod json;
mod text;

use crate::support::open_run::{Opened, Part, STEPS_PER_UPDATE, display_name, reopen};
use crate::support::playable::Playable;
use crate::support::terminal::{Progress, errln, outln};
use crate::support::{playable, solution};
use clap::Args;
use raftbank::base::verdict::Verdict;
use raftbank::nakamoto::{Comparison, Settings, SettingsError};
use raftbank::sim::Config;
use raftbank::sim::Simulation;
use std::error::Error;
use std::num::NonZeroUsize;
use std::process::ExitCode;

#[derive(Args)]
pub(super) struct Arguments {
    /// Whatever 'raftbank run' takes: a run, a link, a scenario, a lesson's name or '-'. Or a
    /// prepared run: double_spend, short_double_spend, three_down or calm_network.
    #[arg(value_name = "RUN")]
    file: String,
    /// The mean time between two blocks of the longest chain, from 10ms to 600s. The default is
    /// that of the link, or 500ms.
    #[arg(long, value_name = "DURATION", allow_hyphen_values = true)]
    interval: Option<String>,
    /// The depth at which a payment is confirmed, from 1 to 30, counting its own block. The default
    /// is that of the link, or 3.
    #[arg(long, value_name = "NUMBER", allow_hyphen_values = true)]
    confirmations: Option<String>,
    /// The protocol to compare Raft with: longest-chain or no-consensus. The default is that of the
    /// link, or longest-chain.
    #[arg(long, value_name = "PROTOCOL")]
    with: Option<String>,
    /// Selects one run of a lesson that has several.
    #[arg(long, value_name = "NUMBER", default_value = "1")]
    part: NonZeroUsize,
    /// Prints the comparison as one line of JSON.
    #[arg(long)]
    json: bool,
}

pub(super) fn main(arguments: &Arguments) -> ExitCode {
    // A wrong flag is reported first, and without the name of the file.
    let result = match arguments.settings(Settings::default()) {
        Ok(_) => {
            compare(arguments).map_err(|why| format!("{}: {why}", display_name(&arguments.file)))
        }
        Err(why) => Err(why.to_string()),
    };
    result.unwrap_or_else(|message| {
        errln!("{message}");
        ExitCode::from(2)
    })
}

fn compare(arguments: &Arguments) -> Result<ExitCode, Box<dyn Error>> {
    // Flags override the settings of a link, which override the defaults.
    let playable = playable::read(&arguments.file)?;
    let link = &playable.options;
    let [protocol, interval, confirmations] =
        [&link.compare, &link.interval, &link.confirmations].map(Option::as_deref);
    let of_link = Settings::default().with_text(protocol, interval, confirmations)?;
    let run = open(arguments, &playable)?;

    let mut comparison = Comparison::new(&run, arguments.settings(of_link)?);
    let mut progress = Progress::start("comparing");
    while !comparison.advance(&run, STEPS_PER_UPDATE)? {
        progress.update(comparison.now().as_ms() / run.world().now().as_ms());
    }
    if arguments.json {
        outln!("{}", json::report(&comparison));
    } else {
        text::print(&comparison);
    }

    // Only a violated invariant, on either side, is a failure. A reversed payment is not.
    let other = comparison.violations();
    run.checkers().violations().for_each(|violation| errln!("violated under Raft: {violation}"));
    other.iter().for_each(|violation| errln!("violated: {violation}"));
    let is_clean = run.checkers().is_clean() && other.is_empty();
    Ok(if is_clean { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// Replays the chosen run to its end.
fn open(arguments: &Arguments, playable: &Playable) -> Result<Simulation, Box<dyn Error>> {
    // The link of a solved challenge holds only the student's actions, so grading them makes its
    // run.
    let opened = match &playable.options.solution {
        Some(code) => Opened::stored(solution::grade(&playable.text, code)?.run, String::new()),
        None => Opened::of(&arguments.file, playable, Config::default())?,
    };
    if let Some(failure) = opened.failure {
        return Err(failure.into());
    }
    let part = arguments.part.get();
    let count = opened.parts.len();
    let missing = || format!("there is no run {part}: the last is run {count}");
    let chosen = opened.parts.into_iter().nth(part - 1).ok_or_else(missing)?;
    if count > 1 {
        errln!("run {part} of {count}; --part selects another");
    }
    let replay = match chosen {
        Part::Played(played) => return Ok(played.simulation),
        Part::Stored(run) => reopen(&run, None)?.replay,
    };
    if replay.verdict() == Verdict::Broken {
        errln!("The run does not replay as it was recorded. This compares the replay.");
    }
    Ok(replay.into_simulation())
}

impl Arguments {
    fn settings(&self, defaults: Settings) -> Result<Settings, SettingsError> {
        let protocol = self.with.as_deref();
        let interval = self.interval.as_deref();
        defaults.with_text(protocol, interval, self.confirmations.as_deref())
    }
}
