//! The program's subcommands, one module each.

mod audit;
mod check;
mod lab;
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
    Swarm(swarm::Arguments),
    /// Finds a short run that violates an invariant under the given settings.
    Search(search::Arguments),
    /// Replays an exported run, or plays a scenario from a file or from the library.
    Run(run::Arguments),
    /// Reads the logs of a Raft cluster: who led when, what went wrong, and whether it was safe.
    Check(check::Arguments),
    /// Runs your own Raft as a cluster under faults, and finds a short run in which it fails.
    Test(Box<test::Arguments>),
    /// Checks receipts and chains without their bank, and names the servers that lied.
    Audit(audit::Arguments),
    /// Answers exam questions about a few logs: who can win, and which entries are safe.
    Lab(lab::Arguments),
}

/// Parses the command line and runs the subcommand.
pub fn main() -> ExitCode {
    match Arguments::parse().command {
        Command::Serve(arguments) => serve::main(&arguments),
        Command::Swarm(arguments) => swarm::main(&arguments),
        Command::Search(arguments) => search::main(&arguments),
        Command::Run(arguments) => run::main(&arguments),
        Command::Check(arguments) => check::main(&arguments),
        Command::Test(arguments) => test::main(&arguments),
        Command::Audit(arguments) => audit::main(&arguments),
        Command::Lab(arguments) => lab::main(&arguments),
    }
}
