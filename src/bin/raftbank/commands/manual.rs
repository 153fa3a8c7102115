//! Generates `docs/cli.md` from the clap definitions. `UPDATE_EXPECT=1 cargo test` rewrites it.

use super::help::Notes;
use clap::{Args, Command};

const INTRODUCTION: &str = "# Command line

The program `raftbank` plays, checks and searches runs without a browser. This finds out what goes wrong
if followers do not verify blocks:

```console
$ raftbank search --rule-off verification
seed 0 failed; shrunk from 17 actions to 1, without signatures:
  200.000ms  tamper S2 -> S1
  515.287ms  Valid Chain is violated
```

`raftbank help COMMAND` prints a command's flags and examples. `raftbank help completions` has the line
with which your shell completes commands, lessons and rules.

## What all commands share

**Input.** In place of a file, `-` reads standard input. `audit`, `check` and `grade` also take folders.
Files may be [as people save them](formats.md#files-as-people-save-them).

**Quoting.** Put a link, or a value with spaces, in double quotes: `cmd.exe` does not understand single
ones. On Windows, `audit`, `check` and `grade` expand `*` and `?` in file names themselves.

**Scripts.** [JSON output](json.md) lists the fields of `--json`. Every command exits with 2 if its
arguments are invalid, and with 141 if its output pipe closes before it has a result.

**Ctrl-C.** `change`, `grade`, `race`, `search` and `swarm` print their result so far, and say that it is
partial. The shell then reports the status 130. A second Ctrl-C ends the program at once.

## Commands

| command | what it does | exit code |
|---|---|---|
";

#[test]
fn the_manual_matches_the_help() {
    let mut commands: Vec<_> = program().get_subcommands().cloned().collect();
    commands.sort_by(|one, other| one.get_name().cmp(other.get_name()));

    let mut page = INTRODUCTION.to_owned();
    page.extend(commands.iter().map(row));
    expect_test::expect_file!["../../../../docs/cli.md"].assert_eq(&page);
}

#[test]
fn every_argument_has_help() {
    for command in program().get_subcommands() {
        for argument in command.get_arguments().filter(|argument| !argument.is_hide_set()) {
            assert!(argument.get_help().is_some(), "{} {}", command.get_name(), argument.get_id());
        }
    }
}

/// The integration tests also run the examples, except those that need another program.
#[test]
fn every_example_parses_and_fits_a_terminal() {
    for command in program().get_subcommands() {
        let examples = Notes::of(command).examples;
        let own_call = format!("raftbank {}", command.get_name());
        assert!(examples.iter().any(|line| line.contains(&own_call)), "{own_call}");
        assert!(examples.iter().all(|line| line.len() <= 78), "{own_call}");
        let parts = examples.iter().flat_map(|line| line.split(['|', '>', '(', ')']));
        for call in parts.filter(|part| part.trim().starts_with("raftbank ")) {
            let parsed = program().try_get_matches_from(shlex::split(call).unwrap());
            parsed.unwrap_or_else(|error| panic!("{call}: {error}"));
        }
    }
}

/// Returns the command line with the flags of `serve`, which a build without the page lacks.
fn program() -> Command {
    super::program().mut_subcommand("serve", |stub| {
        let serve = raftbank_host::Options::augment_args(Command::new("serve"));
        serve.about(stub.get_about().cloned().unwrap_or_default())
    })
}

/// Returns a command's row in the table.
fn row(command: &Command) -> String {
    let about = command.get_about().expect("every command has a description");
    let exit_codes = Notes::of(command).exit_codes;
    format!("| `{}` | {about}. | {exit_codes} |\n", command.get_name())
}
