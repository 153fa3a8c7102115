//! Generates `docs/cli.md` from the clap definitions. `UPDATE_EXPECT=1 cargo test` rewrites it.

use super::help::Notes;
use clap::{Arg, Args, Command};

const INTRODUCTION: &str = "# Command line

Use the program `raftbank` to play, check and search runs without a browser, or from a script. This
finds out what goes wrong if followers do not verify their leader's blocks:

```console
$ raftbank search --rule-off verification
seed 0 failed; shrunk from 17 actions to 1, without signatures:
  200.000ms  tamper S2 -> S1
  515.287ms  Valid Chain is violated
```

`raftbank help COMMAND` prints a command's flags and examples, and this page is generated from that
help. To complete commands, lessons and rules with Tab, [add one line](#raftbank-completions) to your
shell's settings.

## What all commands share

**Input.** In place of a file, `-` reads standard input. `audit`, `check` and `grade` also take folders.
Files may be UTF-8 or UTF-16, with any line endings.

**Quoting.** Put a link, or a value with spaces, in double quotes: `cmd.exe` does not understand single
ones. On Windows, `audit`, `check` and `grade` expand `*` and `?` in file names themselves.

**Scripts.** [JSON output](json.md) lists the fields of `--json`. Every command exits with 2 if its
arguments are invalid, and with 141 if its output pipe closes before it has a result.

**Ctrl-C.** `change`, `grade`, `race`, `search` and `swarm` print their result so far, and say that it is
partial. Their JSON then has `\"interrupted\": true`, and the shell reports the status 130. A second Ctrl-C
ends the program at once.

## Commands
";

#[test]
fn the_manual_matches_the_help() {
    let mut commands: Vec<_> = program().get_subcommands().cloned().collect();
    commands.sort_by(|one, other| one.get_name().cmp(other.get_name()));

    let mut page = format!("{INTRODUCTION}\n| command | purpose |\n|---|---|\n");
    for command in &commands {
        let name = command.get_name();
        page += &format!("| [`{name}`](#raftbank-{name}) | {} |\n", about(command));
    }
    page.extend(commands.into_iter().map(section));
    expect_test::expect_file!["../../../../docs/cli.md"].assert_eq(&page);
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

fn section(command: Command) -> String {
    let name = format!("raftbank {}", command.get_name());
    let mut command = command.bin_name(&name).disable_help_flag(true);
    let usage = command.render_usage().to_string().replace("Usage: ", "");
    let Notes { examples, exit_codes, .. } = Notes::of(&command);
    let arguments = || command.get_arguments().filter(|argument| !argument.is_hide_set());
    let mut text = format!("\n## {name}\n\n{}.\n\n", about(&command));
    text += &format!("```sh\n{}\n```\n\nUsage: `{usage}`\n\n", examples.join("\n"));
    text += "| argument | meaning |\n|---|---|\n";
    text.extend(arguments().map(row));
    text.extend(arguments().filter_map(value_table));
    text + &format!("\nExit code: {exit_codes}\n")
}

fn about(command: &Command) -> String {
    command.get_about().expect("every command has a description").to_string()
}

fn row(argument: &Arg) -> String {
    let mut help = argument.get_help().expect("every argument has help").to_string();
    if argument.get_action().takes_values() {
        let defaults = argument.get_default_values().iter().filter(|value| !value.is_empty());
        help.extend(defaults.map(|value| format!(" [default: {}]", value.display())));
        let values = argument.get_possible_values();
        if !values.is_empty() && value_table(argument).is_none() {
            let names: Vec<_> =
                values.iter().map(|value| format!("`{}`", value.get_name())).collect();
            help += &format!(" [possible values: {}]", names.join(", "));
        }
    }
    let short = argument.get_short().map(|short| format!("`-{short}`, ")).unwrap_or_default();
    format!("| {short}`{argument}` | {} |\n", help.replace('|', "\\|"))
}

/// Returns a table of a flag's values, if they have explanations.
fn value_table(argument: &Arg) -> Option<String> {
    let mut rows = String::new();
    for value in argument.get_possible_values() {
        let meaning = value.get_help()?.to_string();
        assert!(!meaning.is_empty(), "{} is not explained", value.get_name());
        rows += &format!("| `{}` | {meaning} |\n", value.get_name());
    }
    let flag = argument.get_long()?;
    (!rows.is_empty()).then(|| format!("\n| `--{flag}` | meaning |\n|---|---|\n{rows}"))
}
