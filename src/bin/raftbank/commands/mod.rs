//! The program's subcommands, one module each.

mod audit;
mod change;
mod check;
mod compare;
mod grade;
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

use std::process::ExitCode;

use clap::{Parser, Subcommand};

/// A bank on a proof-of-work blockchain, replicated with Raft: watch it, break it and check it.
#[derive(Parser)]
#[command(version)]
pub struct Arguments {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Serves the page on this machine, and opens it in the browser.
    Serve(serve::Arguments),
    /// Looks for bugs in random runs with faults.
    #[command(after_help = "Exit code: 0 if all seeds passed, 1 if one failed.")]
    Swarm(swarm::Arguments),
    /// Finds a short run that violates an invariant under the given settings.
    #[command(
        after_help = "Exit code: 0 if no failure was found, 1 if one was, 2 if the search could not run."
    )]
    Search(search::Arguments),
    /// Replays an exported run, or plays a scenario from a file or from the library.
    #[command(
        after_help = "Exit code: 0 if the run played as recorded and no invariant was violated, otherwise 1."
    )]
    Run(run::Arguments),
    /// Grades the lessons and challenges that students have handed in as links.
    #[command(
        after_help = "Exit code: 0 if every link could be read, whatever the grades are, otherwise 1."
    )]
    Grade(grade::Arguments),
    /// Plays a run's actions under Raft and under Bitcoin's longest-chain rule, and compares them.
    #[command(
        after_help = "Exit code: 0 whatever was reversed, 1 if an invariant was violated, 2 for bad input."
    )]
    Compare(compare::Arguments),
    /// Counts how often an attacker reverses a confirmed payment under the longest-chain rule.
    #[command(after_help = "Exit code: 0 whatever the count is, 2 for bad input.")]
    Race(race::Arguments),
    /// Reads the logs of a Raft cluster: who led when, what went wrong, and whether it was safe.
    #[command(
        after_help = "Exit code: 0 if all checkable invariants held, 1 if one was violated, 2 if nothing could be checked."
    )]
    Check(check::Arguments),
    /// Runs your own Raft as a cluster under faults, and finds a short run in which it fails.
    #[cfg_attr(
        unix,
        command(
            after_help = "Exit code: 0 if all runs passed, 1 if one failed, 2 if there is no verdict."
        )
    )]
    Test(Box<test::Arguments>),
    /// Checks receipts and chains without their bank, and names the servers that lied.
    #[command(
        after_help = "Exit code: 0 if the files verify and agree, 1 if they contradict each other, 2 if the evidence cannot tell."
    )]
    Audit(audit::Arguments),
    /// Searches for a run that breaks a changed Raft, which is given as a script.
    #[command(
        after_help = "Exit code: 0 if no failure was found, 1 if one was, 2 if the script cannot be read."
    )]
    Change(change::Arguments),
    /// Answers exam questions about a few logs: who can win, and which entries are safe.
    #[command(after_help = "Exit code: 0 whatever the answers are, 2 for bad input.")]
    Lab(lab::Arguments),
}

/// Parses the command line and runs the subcommand.
pub fn main() -> ExitCode {
    match Arguments::parse().command {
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
    }
}
