//! `raftbank race`: counts double-spend attacks under the longest-chain rule.
//!
//! In each trial, an attacker mines in secret to undo a confirmed payment. The share of trials that
//! succeed is printed beside the exact probability from the formula of Grunspan and Pérez-Marco
//! ("Double spend races").

use crate::support::interrupt::{Interrupt, PARTIAL};
use crate::support::terminal::{Progress, errln, outln};
use clap::Args;
use raftbank::nakamoto::{Attack, Race, RaceSettings};
use raftbank_text::{count, thousands};
use serde_json::json;
use std::ops::RangeInclusive;
use std::process::ExitCode;

const TRIALS: RangeInclusive<u64> = 1..=10_000_000;

#[derive(Args)]
pub(super) struct Arguments {
    /// The attacker's share of the hash rate, from 0.01 to 0.9.
    #[arg(long, default_value = "0.3", allow_hyphen_values = true)]
    share: String,
    /// The depth at which the receiver trusts a payment, from 1 to 30, counting its own block.
    #[arg(long, value_name = "NUMBER", default_value = "5", allow_hyphen_values = true)]
    confirmations: String,
    /// The number of attacks.
    #[arg(long, value_name = "NUMBER", default_value = "1000", allow_hyphen_values = true, value_parser = parse_trials)]
    trials: u64,
    /// Determines every attack: the same seed gives the same count.
    #[arg(long, value_name = "NUMBER", default_value = "1", allow_hyphen_values = true, value_parser = parse_seed)]
    seed: u64,
    /// Prints the result as one line of JSON.
    #[arg(long)]
    json: bool,
}

#[derive(Debug, thiserror::Error)]
#[error("write a whole number from {} to {}", .0.start(), .0.end())]
struct OutOfRange(RangeInclusive<u64>);

pub(super) fn main(arguments: &Arguments) -> ExitCode {
    let settings = match RaceSettings::parse(&arguments.share, &arguments.confirmations) {
        Ok(settings) => settings,
        Err(error) => {
            errln!("{error}");
            return ExitCode::from(2);
        }
    };

    // Ctrl-C is looked at after an attack, so that there is always a rate to print.
    let interrupt = Interrupt::catch();
    let mut race = Race::new(settings, arguments.seed);
    let mut progress = Progress::start("racing");
    for trial in 1..=arguments.trials {
        race.run_attack();
        if interrupt.has_come() {
            break;
        }
        progress.update(trial as f64 / arguments.trials as f64);
    }

    let is_partial = race.tally().trials() < arguments.trials;
    if arguments.json {
        print_json(&race, arguments.seed, is_partial);
    } else {
        print_text(&race);
        if is_partial {
            let [done, all] = [race.tally().trials(), arguments.trials].map(thousands);
            outln!("\n{PARTIAL} It covers {done} of {all} attacks.");
        }
    }
    interrupt.finish();
    ExitCode::SUCCESS
}

fn print_json(race: &Race, seed: u64, is_partial: bool) {
    let settings = race.settings();
    let tally = race.tally();
    let interval = race.tally().interval();
    let mut result = json!({
        "share": settings.share(),
        "confirmations": settings.confirmations(),
        "seed": seed,
        "trials": tally.trials(),
        "successes": tally.successes(),
        "interval_95": [interval.start(), interval.end()],
        "formula": settings.formula(),
    });
    if is_partial {
        result["interrupted"] = true.into();
    }
    outln!("{result}");
}

fn print_text(race: &Race) {
    let settings = race.settings();
    let tally = race.tally();
    let interval = race.tally().interval();
    let share = percent(settings.share());
    let depth = count(settings.confirmations() as usize, "confirmation");
    outln!(
        "An attacker with {share} of the hash rate mines in secret to undo a payment that has {depth}."
    );
    let behind = Attack::GIVES_UP_BEHIND;
    outln!("It starts with one block mined in advance, and gives up {behind} blocks behind.\n");
    outln!(
        "simulated  {}: {} of {} (95% interval: {} to {})",
        percent(tally.rate()),
        thousands(tally.successes()),
        thousands(tally.trials()),
        percent(*interval.start()),
        percent(*interval.end())
    );
    outln!("formula    {}, for an attacker who never gives up", percent(settings.formula()));
}

/// Formats a probability, without rounding a small one to zero.
fn percent(fraction: f64) -> String {
    match fraction * 100.0 {
        percent if percent > 0.0 && percent < 0.01 => format!("{percent:.1e}%"),
        percent => format!("{}%", (percent * 100.0).round() / 100.0),
    }
}

fn parse_trials(text: &str) -> Result<u64, OutOfRange> {
    text.parse().ok().filter(|trials| TRIALS.contains(trials)).ok_or(OutOfRange(TRIALS))
}

fn parse_seed(text: &str) -> Result<u64, OutOfRange> {
    text.parse().map_err(|_| OutOfRange(0..=u64::MAX))
}
