//! The program's subcommands, one module each.

mod audit;
mod change;
mod check;
mod compare;
mod completions;
mod grade;
mod help;
mod lab;
#[cfg(all(test, unix))]
mod manual;
mod port;
mod race;
mod run;
mod search;
#[cfg_attr(not(feature = "page"), path = "no_page.rs")]
mod serve;
mod swarm;
#[cfg_attr(not(unix), path = "no_test.rs")]
mod test;
mod tips;

use std::process::ExitCode;

use clap::{CommandFactory, FromArgMatches, Parser, Subcommand};

/// A bank on a proof-of-work blockchain, replicated with Raft: watch it, break it and check it.
#[derive(Parser)]
#[command(version, max_term_width = 100, after_help = help::WHERE_TO_READ_ON)]
pub(crate) struct Arguments {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Serves the page on this machine, and opens it in the browser.
    Serve(serve::Arguments),
    /// Plays a lesson, a file of payments, an exported run, or a scenario (a script of actions).
    Run(run::Arguments),
    /// Shows what a rule is for: finds a short run that goes wrong while the rule is off.
    Search(search::Arguments),
    /// Grades the lessons and challenges that students have handed in as links.
    Grade(grade::Arguments),
    /// Plays a run's actions under Raft and under Bitcoin's longest-chain rule, and compares them.
    Compare(compare::Arguments),
    /// Counts how often an attacker reverses a confirmed payment under the longest-chain rule.
    Race(race::Arguments),
    /// Reads the logs of a Raft cluster: who led when, what went wrong, and whether it was safe.
    Check(check::Arguments),
    /// Runs your own Raft as a cluster under faults, and finds a short run in which it fails.
    Test(Box<test::Arguments>),
    /// Checks receipts and chains without their bank, and names the servers that lied.
    Audit(audit::Arguments),
    /// Searches for a run that breaks a changed Raft, which is given as a script.
    Change(change::Arguments),
    /// Answers exam questions about a few logs: who can win, and which entries are safe.
    Lab(lab::Arguments),
    /// Tests Raftbank itself, in many random runs with faults.
    Swarm(swarm::Arguments),
    /// Prints a script with which your shell completes commands, flags, lessons and rules.
    Completions(completions::Arguments),
}

/// Parses the command line and runs the subcommand.
pub(crate) fn main() -> ExitCode {
    let matches = program().try_get_matches().unwrap_or_else(|error| {
        let command = std::env::args_os().nth(1).unwrap_or_default();
        tips::with_tips(error, &command.to_string_lossy()).exit()
    });
    let arguments = Arguments::from_arg_matches(&matches);
    match arguments.unwrap_or_else(|error| error.exit()).command {
        Command::Serve(arguments) => serve::main(&arguments),
        Command::Swarm(arguments) => swarm::main(&arguments),
        Command::Search(arguments) => search::main(&arguments),
        Command::Run(arguments) => run::main(&arguments),
        Command::Grade(arguments) => grade::main(&arguments),
        Command::Compare(arguments) => compare::main(&arguments),
        Command::Race(arguments) => race::main(&arguments),
        Command::Check(arguments) => check::main(&arguments),
        Command::Test(arguments) => test::main(&arguments),
        Command::Audit(arguments) => audit::main(&arguments),
        Command::Change(arguments) => change::main(&arguments),
        Command::Lab(arguments) => lab::main(&arguments),
        Command::Completions(arguments) => completions::main(&arguments),
    }
}

/// Returns the definition of the command line, with each command's whole help.
fn program() -> clap::Command {
    Arguments::command().mut_subcommands(help::with_notes)
}
