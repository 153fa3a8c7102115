//! Tests the program's help: its width, and its examples.

use super::{program, text};

/// Returns what the program prints in a terminal of 80 columns.
fn help(arguments: &[&str]) -> String {
    text(&program(arguments).env("COLUMNS", "80").output().unwrap().stdout)
}

/// Returns the lines below a heading, without their common indentation.
fn section<'a>(help: &'a str, heading: &str) -> Vec<&'a str> {
    let below = help.lines().skip_while(|line| *line != heading).skip(1);
    below.map_while(|line| line.strip_prefix("  ")).collect()
}

fn commands() -> Vec<String> {
    let overview = help(&["--help"]);
    let names = section(&overview, "Commands:").into_iter().filter_map(|row| row.split(' ').next());
    let names: Vec<_> =
        names.filter(|name| !["", "help"].contains(name)).map(str::to_owned).collect();
    assert!(names.len() >= 13, "{overview}");
    names
}

#[test]
fn no_line_is_wider_than_the_terminal() {
    for flag in ["-h", "--help"] {
        let mut all = help(&[flag]);
        all.extend(commands().iter().map(|command| help(&[command, flag])));
        for line in all.lines() {
            assert!(line.chars().count() <= 80, "{line}");
        }
    }
}

#[test]
fn the_overview_says_where_the_manual_is() {
    assert!(help(&["--help"]).contains("docs/README.md"));
}

#[cfg(unix)]
#[test]
fn the_examples_run() {
    use std::fs;

    // These need a browser, Python, Go or another shell. The program's own tests parse them.
    const ONLY_PARSED: [&str; 3] = ["serve", "test", "completions"];
    // The examples with these words find a failure, and all others succeed.
    const FAILING: [&str; 4] = ["proofs", "--rule-off", "failure.json", "forget-vote"];

    let link = fs::read_to_string("tests/released/46b5c647/hand_in.link").unwrap();
    let log = fs::read_to_string("tests/released/610e3e1/check/leader_crash.log").unwrap();
    let files = [("links.txt", &*link), ("homework/alice.eml", &link), ("logs/raft.log", &log)];
    for command in commands().iter().filter(|command| !ONLY_PARSED.contains(&command.as_str())) {
        let folder = super::files::folder_with(&files);
        let help = help(&[command, "--help"]);
        let examples = section(&help, "Examples:");
        assert!(!examples.is_empty(), "{help}");
        for line in examples {
            let output = super::in_shell("sh", line, folder.path());
            let fails = FAILING.iter().any(|word| line.contains(word));
            assert_eq!(output.status.code(), Some(fails.into()), "{line}: {output:?}");
            assert!(!fails || !output.stdout.is_empty(), "{line}: {output:?}");
        }
    }
}
