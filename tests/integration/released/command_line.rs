//! The program accepts the flags, links and files of release b2d0f07, and keeps its JSON fields.

use super::read;
use clap::Args;
use serde_json::Value;
use std::fs;
use std::mem::discriminant;
use std::path::{Path, PathBuf};
use std::process::Command;

/// JSON fields whose values may change, but not their types: prose and measured time.
const UNSTABLE_VALUES: [&str; 3] = ["text", "reason", "seconds"];

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released/b2d0f07")
}

/// Runs the program in a folder, checks its exit code, and returns its standard output.
#[track_caller]
fn run_in(folder: &Path, arguments: &[&str], code: i32) -> String {
    let mut command = Command::new(env!("CARGO_BIN_EXE_raftbank"));
    let output = command.current_dir(folder).args(arguments).output().unwrap();
    let [stdout, stderr] = [output.stdout, output.stderr].map(|it| String::from_utf8(it).unwrap());
    assert_eq!(output.status.code(), Some(code), "{arguments:?}: {stdout}{stderr}");
    stdout
}

#[track_caller]
fn run(arguments: &[&str]) -> String {
    run_in(&folder(), arguments, 0)
}

/// Checks that today's JSON has every field of a release's. New fields are allowed.
fn assert_extends(actual: &Value, released: &Value, path: &str) {
    match (actual, released) {
        (Value::Object(actual), Value::Object(released)) => {
            for (key, old) in released {
                let new = actual.get(key).unwrap_or_else(|| panic!("{path}.{key} is missing"));
                match UNSTABLE_VALUES.contains(&key.as_str()) {
                    true => assert_eq!(discriminant(new), discriminant(old), "{path}.{key}"),
                    false => assert_extends(new, old, &format!("{path}.{key}")),
                }
            }
        }
        (Value::Array(actual), Value::Array(released)) if actual.len() == released.len() => {
            for (index, (new, old)) in actual.iter().zip(released).enumerate() {
                assert_extends(new, old, &format!("{path}[{index}]"));
            }
        }
        _ => assert_eq!(actual, released, "{path}"),
    }
}

#[track_caller]
fn assert_extends_file(output: &str, file: &str) {
    let released = serde_json::from_str(&read(&format!("b2d0f07/{file}"))).unwrap();
    assert_extends(&serde_json::from_str(output).unwrap(), &released, file);
}

/// Lists the commands and flags of a help text, each with whether it takes a value.
fn options(help: &str) -> Vec<(&str, bool)> {
    let rows = help.lines().filter_map(|line| line.strip_prefix("  "));
    let first_cells = rows.filter_map(|row| row.trim_start().split("  ").next());
    let options = first_cells.flat_map(|cell| {
        let names = cell.split([' ', ',']).filter(|word| !word.is_empty());
        let names = names.take_while(|word| !word.starts_with(['<', '[']));
        names.map(|name| (name, cell.contains('<')))
    });
    options.collect()
}

#[test]
fn every_command_and_flag_still_exists() {
    let transcript = read("b2d0f07/cli.txt");
    let mut count = 0;
    for section in transcript.split("$ raftbank ").skip(1) {
        let (line, released) = section.split_once('\n').unwrap();
        let output = match line {
            // The tests build the program without the page, and so without these flags.
            "serve --help" => raftbank_host::Options::augment_args(clap::Command::new("serve"))
                .render_help()
                .to_string(),
            "test --help" if cfg!(not(unix)) => continue,
            _ => run(&line.split(' ').collect::<Vec<_>>()),
        };
        if line == "--version" {
            assert_eq!(output.trim(), concat!("raftbank ", env!("CARGO_PKG_VERSION")));
        }
        for option in options(released) {
            assert!(options(&output).contains(&option), "{line} lacks {option:?}:\n{output}");
            count += 1;
        }
    }
    assert!(count > 60, "only {count} commands and flags were read");
}

#[test]
fn the_receipt_and_the_evidence_hold() {
    let evidence = fs::read_dir(folder().join("evidence")).unwrap();
    let files: Vec<_> = evidence.map(|it| it.unwrap().path().display().to_string()).collect();
    assert_eq!(files.len(), 9);
    let arguments = ["audit", "--json"].into_iter().chain(files.iter().map(String::as_str));
    let report: Value = serde_json::from_str(&run(&arguments.collect::<Vec<_>>())).unwrap();
    assert_eq!((&report["ok"], &report["verdict"]), (&true.into(), &"holds".into()));
    let report = run(&["audit", "receipt.json"]);
    assert!(report.contains("Alice paid Carol 7"), "{report}");
}

#[test]
fn the_solution_still_solves_its_challenge() {
    let output = run(&["run", &read("b2d0f07/solution.link")]);
    assert!(output.contains("\nsolved at "), "{output}");
}

#[test]
fn the_link_to_a_step_opens_its_lesson() {
    assert_eq!(run(&["run", &read("b2d0f07/lesson_step.link")]), run(&["run", "terms"]));
}

#[test]
fn the_lab_link_gets_the_same_answers() {
    let output = run(&["lab", "--json", &read("b2d0f07/lab.link")]);
    assert_extends_file(&output, "lab.expected.json");
}

#[cfg(unix)]
#[test]
#[ignore = "needs Python; `cargo xtask test` runs it"]
fn the_testers_plan_fails_the_same_node_again() {
    let copy = tempfile::tempdir().unwrap();
    for file in ["failure.json", "node.py"] {
        fs::copy(folder().join("test").join(file), copy.path().join(file)).unwrap();
    }
    let line = "test --json --lockstep --replay failure.json -- python3 node.py";
    let output = run_in(copy.path(), &line.split(' ').collect::<Vec<_>>(), 1);
    assert_extends_file(&output, "test/replay.expected.json");
}

#[test]
fn the_testers_log_is_still_read() {
    let output = run_in(&folder(), &["check", "--json", "test/failure.log"], 2);
    let report: Value = serde_json::from_str(&output).unwrap();
    assert_eq!((&report["events"], &report["fault_count"]), (&9.into(), &0.into()));
    assert_eq!(report["tests"][0]["passed"], false, "{report}");
}
