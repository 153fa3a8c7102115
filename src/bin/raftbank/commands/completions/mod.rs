//! `raftbank completions`: prints the script with which a shell completes the arguments.
//!
//! clap generates it. Its scripts complete an argument either as a name or as a file, but some
//! commands take both, so each script gets a small addition.

use crate::support::{names, terminal};
use clap::{Arg, Args, Command, ValueHint};
use clap_complete::Shell;
use raftbank::nakamoto::Protocol;
use std::collections::BTreeSet;
use std::process::ExitCode;

/// Returns the built-in names that a command takes in place of a file.
fn names_for(command: &Command) -> Option<Vec<&'static str>> {
    match command.get_name() {
        "run" | "compare" => Some(names::playable().collect()),
        "change" => Some(names::changes().collect()),
        _ => None,
    }
}

#[derive(Args)]
pub(super) struct Arguments {
    /// The shell. Elvish and PowerShell complete only commands and flags.
    shell: Shell,
}

pub(super) fn main(arguments: &Arguments) -> ExitCode {
    terminal::print(&script(arguments.shell));
    ExitCode::SUCCESS
}

fn script(shell: Shell) -> String {
    let mut program = super::program().mut_subcommands(with_candidates);
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut program, "raftbank", &mut script);
    let script = String::from_utf8_lossy_owned(script);
    let with_names = program
        .get_subcommands()
        .filter_map(|command| Some((command.get_name(), names_for(command)?.join(" "))));
    match shell {
        Shell::Bash => {
            script + &include_str!("files.bash").replace("VALUE_FLAGS", &value_flags(&program))
        }
        Shell::Zsh => with_names.fold(script, |script, (_, names)| {
            script.replace(
                &format!(":({names})'"),
                &format!(r#":{{_alternative "names:name:({names})" "files:file:_files"}}'"#),
            )
        }),
        Shell::Fish => with_names.fold(script, |script, (command, names)| {
            let condition = format!("__fish_seen_subcommand_from {command}");
            format!("{script}complete -c raftbank -n '{condition}' -a '{names}'\n")
        }),
        _ => script,
    }
}

/// Tells clap the values of the arguments that the commands check themselves.
fn with_candidates(command: Command) -> Command {
    let names = names_for(&command);
    command.mut_args(|argument| {
        if let Some(names) = &names
            && argument.is_positional()
        {
            return argument.value_parser(names.clone());
        }
        match argument.get_value_names().and_then(<[_]>::first).map(|name| name.as_str()) {
            Some("FILE") => argument.value_hint(ValueHint::FilePath),
            Some("FOLDER") => argument.value_hint(ValueHint::DirPath),
            Some("PROTOCOL") => {
                let protocols = [Protocol::LongestChain, Protocol::NoConsensus];
                argument.value_parser(protocols.map(Protocol::name))
            }
            #[cfg(unix)]
            Some("LANGUAGE") => {
                let languages = raftbank_tester::STARTERS.iter().map(|starter| starter.language);
                argument.value_parser(languages.collect::<Vec<_>>())
            }
            _ => argument,
        }
    })
}

/// Returns a shell pattern for the flags that take a value.
fn value_flags(program: &Command) -> String {
    let spellings = |flag: &Arg| {
        let long = flag.get_long().map(|long| format!("--{long}"));
        long.into_iter().chain(flag.get_short().map(|short| format!("-{short}")))
    };
    let flags = program.get_subcommands().flat_map(Command::get_opts).flat_map(spellings);
    Vec::from_iter(BTreeSet::from_iter(flags)).join("|")
}
