//! `raftbank serve` in a program that was built without the page.

use super::port::Port;
use crate::support::terminal::errln;
use std::process::ExitCode;

const HOW_TO_GET_IT: &str = "This program was built without the page. Install it again, with the URL \
    of Raftbank's repository:\n\n    cargo install --locked --git URL raftbank --features page\n\n\
    In a clone, `cargo xtask serve` works too.";

#[derive(clap::Args)]
#[command(after_help = HOW_TO_GET_IT)]
pub(super) struct Arguments {
    #[arg(hide = true, allow_hyphen_values = true)]
    ignored: Vec<String>,
}

pub(super) fn main(_: &Arguments) -> ExitCode {
    errln!("{HOW_TO_GET_IT}");
    ExitCode::from(2)
}

pub(super) fn open_logs(_: Port, _: Vec<(String, Vec<u8>)>) -> ExitCode {
    errln!("{HOW_TO_GET_IT}");
    ExitCode::from(2)
}
