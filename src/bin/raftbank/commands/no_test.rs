//! `raftbank test` on a system without process groups and `poll`.

use crate::support::terminal::errln;
use std::process::ExitCode;

const WHERE_IT_RUNS: &str = "`raftbank test` needs Linux or macOS. On Windows, run it in WSL.";

#[derive(clap::Args)]
#[command(after_help = WHERE_IT_RUNS)]
pub(crate) struct Arguments {
    #[arg(hide = true, allow_hyphen_values = true)]
    ignored: Vec<String>,
}

pub(crate) fn main(_: &Arguments) -> ExitCode {
    errln!("{WHERE_IT_RUNS}");
    ExitCode::from(2)
}
