//! The command line: a web server for the page, random runs with faults, the replay of run files,
//! scenarios, a check of other Rafts' logs, a test of other Rafts, an audit of what servers have signed,
//! and the Log lab.

#[cfg(not(target_arch = "wasm32"))]
mod audit;
#[cfg(not(target_arch = "wasm32"))]
mod check;
#[cfg(not(target_arch = "wasm32"))]
mod evidence;
#[cfg(not(target_arch = "wasm32"))]
mod findings;
#[cfg(not(target_arch = "wasm32"))]
mod lab;
#[cfg(not(target_arch = "wasm32"))]
mod replay;
#[cfg(not(target_arch = "wasm32"))]
mod search;
#[cfg(not(target_arch = "wasm32"))]
mod seed_thread;
#[cfg(not(target_arch = "wasm32"))]
#[cfg_attr(not(feature = "page"), path = "no_page.rs")]
mod serve;
#[cfg(not(target_arch = "wasm32"))]
mod source;
#[cfg(not(target_arch = "wasm32"))]
mod swarm;
#[cfg(not(target_arch = "wasm32"))]
mod terminal;
#[cfg(not(target_arch = "wasm32"))]
#[cfg_attr(not(unix), path = "no_test.rs")]
mod test;
#[cfg(not(target_arch = "wasm32"))]
mod trace;

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    use clap::{Parser, Subcommand};

    /// A bank replicated with Raft: watch it, break it and check it.
    #[derive(Parser)]
    #[command(version)]
    struct Arguments {
        #[command(subcommand)]
        command: Command,
    }

    #[derive(Subcommand)]
    enum Command {
        /// Serves the page on this machine, and opens it in the browser.
        Serve(serve::Arguments),
        /// Looks for bugs in random runs with faults.
        Swarm(swarm::Arguments),
        /// Finds a short run that breaks a promise with given settings, as the page does.
        Search(search::Arguments),
        /// Replays a run that was exported, or plays a scenario: a file, or one of the library.
        Run(replay::Arguments),
        /// Reads the logs of a Raft cluster: who led when, what went wrong, and whether it was safe.
        Check(check::Arguments),
        /// Runs your own Raft as a cluster under faults, and finds a short run in which it fails.
        Test(Box<test::Arguments>),
        /// Checks receipts and chains without their bank, and names who lied.
        Audit(audit::Arguments),
        /// Answers exam questions about a few logs: who can win, and which entries are safe.
        Lab(lab::Arguments),
    }

    match Arguments::parse().command {
        Command::Serve(arguments) => serve::main(&arguments),
        Command::Swarm(arguments) => swarm::main(&arguments),
        Command::Search(arguments) => search::main(&arguments),
        Command::Run(arguments) => replay::main(&arguments),
        Command::Check(arguments) => check::main(&arguments),
        Command::Test(arguments) => test::main(&arguments),
        Command::Audit(arguments) => audit::main(&arguments),
        Command::Lab(arguments) => lab::main(&arguments),
    }
}

/// The browser has the page; this program is for terminals.
#[cfg(target_arch = "wasm32")]
fn main() {}
