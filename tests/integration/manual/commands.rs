//! Runs the manual's commands in a shell, and compares what they print.
//!
//! In a `console` block, a line that begins with `$` is a command, and its output follows. A line
//! `…` stands for any lines, and `…` within a line for any text. The commands of one page share a
//! folder. It has the files of the clone that they name, and the scenarios that the page says to save.

use super::{Page, ROOT, pages};
use crate::command_line::in_shell;
use std::fs;
use std::path::Path;
use std::process::Output;
use tempfile::TempDir;
use walkdir::WalkDir;

const GAP: &str = "…";

#[test]
fn the_commands_print_what_the_manual_shows() {
    run_pages(|page| !uses_the_tester(page));
}

#[test]
#[ignore = "needs Python and Go; `cargo xtask test --all` runs it"]
fn the_testers_commands_print_what_the_manual_shows() {
    run_pages(uses_the_tester);
}

/// `raftbank serve` does not end, and the examples of `cli.md` are run by the tests of the help.
#[test]
fn no_other_block_has_a_command_that_could_be_run() {
    for page in pages().iter().filter(|page| page.name != "cli.md") {
        for block in page.blocks().filter(|block| ["sh", "text", ""].contains(&block.language)) {
            for line in block.text.lines().filter(|line| line.contains("raftbank ")) {
                assert!(
                    line.starts_with("raftbank serve"),
                    "{}: not in a console block: {line}",
                    page.name
                );
            }
        }
    }
}

#[test]
fn the_commands_and_flags_in_sentences_exist() {
    let folder = TempDir::new().unwrap();
    let mut count = 0;
    for page in pages() {
        let spans = prose(&page).flat_map(|text| text.split('`').skip(1).step_by(2));
        // The program under test has no page, and so does not know the flags of `serve`.
        let commands = spans.filter(|span| span.starts_with("raftbank "));
        for span in commands.filter(|span| !span.starts_with("raftbank serve")) {
            // A word in capitals is a placeholder. Clap checks all words before `--help`.
            let words = span.split_whitespace().filter(|word| *word != "help");
            let words: Vec<_> =
                words.take_while(|word| !word.contains(char::is_uppercase)).collect();
            let output = shell(folder.path(), &format!("{} --help", words.join(" ")));
            assert!(output.status.success(), "{}: {span}", page.name);
            count += 1;
        }
    }
    assert!(count > 10, "only {count} commands were found");
}

/// `cmd.exe` passes single quotes on to the program, and splits the value between them.
#[test]
fn no_example_puts_an_argument_in_single_quotes() {
    for page in pages() {
        let is_command = |line: &&str| line.starts_with("$ ") || line.starts_with("raftbank ");
        for line in page.text.lines().filter(is_command) {
            let command = line.split_once(" # ").map_or(line, |(command, _comment)| command);
            assert!(!command.contains(" '"), "{}: {line}", page.name);
        }
    }
}

#[test]
fn only_a_gap_excuses_a_difference() {
    let printed = ["one two", "three", "four"];
    assert!(lines_match(&["one …", "…", "four", "…"], &printed));
    assert!(!lines_match(&["one two", "three"], &printed));
    assert!(!lines_match(&["one …", "four"], &printed));
    assert!(!lines_match(&["… one", "…"], &printed));
    assert!(!lines_match(&["…", "four", "…", "three", "…"], &printed));
}

/// A command, and the lines of its output that the manual shows.
struct Example<'a> {
    command: &'a str,
    shown: Vec<&'a str>,
}

fn examples(page: &Page) -> Vec<Example<'_>> {
    let mut examples = Vec::new();
    let blocks = page.blocks().filter(|block| block.language == "console");
    for line in blocks.flat_map(|block| block.text.lines()) {
        match line.strip_prefix("$ ") {
            Some(command) => examples.push(Example { command, shown: Vec::new() }),
            None => examples.last_mut().expect("a command comes first").shown.push(line),
        }
    }
    examples
}

/// Returns the text before each block, and after the last.
fn prose(page: &Page) -> impl Iterator<Item = &str> {
    page.text.split("```").step_by(2)
}

fn uses_the_tester(page: &Page) -> bool {
    examples(page).iter().any(|example| example.command.contains("raftbank test"))
}

fn run_pages(is_chosen: impl Fn(&Page) -> bool) {
    let mut count = 0;
    let mut differences = String::new();
    for page in pages().iter().filter(|page| is_chosen(page)) {
        let folder = TempDir::new().unwrap();
        save_scenarios(page, folder.path());
        for Example { command, shown } in examples(page) {
            copy_named_files(command, folder.path());
            let printed = String::from_utf8(shell(folder.path(), command).stdout).unwrap();
            let lines: Vec<_> = printed.lines().filter(|line| !is_progress(line)).collect();
            if !lines_match(&shown, &lines) {
                differences += &format!("\n{}: $ {command}\n{printed}", page.name);
            }
            count += 1;
        }
    }
    assert!(count > 0, "no command was found");
    assert!(differences.is_empty(), "These commands print something else now:\n{differences}");
}

/// Writes each block whose introduction ends like this: save this as `pay.txt`:
fn save_scenarios(page: &Page, folder: &Path) {
    for (introduction, block) in prose(page).zip(page.blocks()) {
        let sentence = introduction.trim_end().strip_suffix("`:");
        if let Some((_, name)) = sentence.and_then(|sentence| sentence.rsplit_once(" as `")) {
            fs::write(folder.join(name), block.text).unwrap();
        }
    }
}

fn copy_named_files(command: &str, folder: &Path) {
    let paths =
        command.split(' ').filter(|word| word.starts_with("tests/") || word.starts_with("docs/"));
    for entry in paths.flat_map(|path| WalkDir::new(Path::new(ROOT).join(path))) {
        let file = entry.unwrap().into_path();
        if file.is_file() {
            let copy = folder.join(file.strip_prefix(ROOT).unwrap());
            fs::create_dir_all(copy.parent().unwrap()).unwrap();
            fs::copy(file, copy).unwrap();
        }
    }
}

/// Runs a command. As in a terminal, its errors appear among its output.
fn shell(folder: &Path, command: &str) -> Output {
    in_shell("sh", &format!("export GOPROXY=off; exec 2>&1; {command}"), folder)
}

/// Recognises a line such as `racing: 18%`, which only a slow machine prints.
fn is_progress(line: &str) -> bool {
    let percent = line.strip_suffix('%').and_then(|line| line.split_once("ing: "));
    percent.is_some_and(|(_, number)| number.parse::<u8>().is_ok())
}

fn lines_match(shown: &[&str], printed: &[&str]) -> bool {
    match (shown, printed) {
        ([GAP, rest @ ..], _) => {
            (0..=printed.len()).any(|skipped| lines_match(rest, &printed[skipped..]))
        }
        ([pattern, shown @ ..], [line, printed @ ..]) => {
            line_matches(pattern, line) && lines_match(shown, printed)
        }
        _ => shown.is_empty() && printed.is_empty(),
    }
}

fn line_matches(pattern: &str, line: &str) -> bool {
    match pattern.split_once(GAP) {
        Some((start, end)) => line.strip_prefix(start).is_some_and(|rest| rest.ends_with(end)),
        None => pattern == line,
    }
}
