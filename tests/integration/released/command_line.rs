//! Tests that the `raftbank` program still accepts the flags, links and files of releases from
//! 0.2.0 on, and keeps their JSON fields. Their files are in `tests/released`, by commit.

use super::{PROFILE_RELEASES, read};
use clap::Args;
use raftbank::input::Fragment;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::mem::discriminant;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The releases with a transcript of their help, a receipt, links to a lesson and a tester's plan.
const RELEASES: [&str; 2] = ["b2d0f07", "610e3e1"];

/// JSON fields whose values may change, but not their types: prose and measured time.
const UNSTABLE_VALUES: [&str; 11] = [
    "caveat",
    "headline",
    "next",
    "print",
    "proves",
    "read_as",
    "reason",
    "seconds",
    "summary",
    "text",
    "time_zone",
];

pub(super) fn folder(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released").join(path)
}

/// Runs the program in a folder, checks its exit code, and returns its standard output.
#[track_caller]
pub(super) fn run_in(folder: &Path, arguments: &[&str], code: i32) -> String {
    let mut command = Command::new(env!("CARGO_BIN_EXE_raftbank"));
    let output = command.current_dir(folder).args(arguments).output().unwrap();
    let [stdout, stderr] =
        [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
    assert_eq!(output.status.code(), Some(code), "{arguments:?}: {stdout}{stderr}");
    stdout
}

#[track_caller]
fn run(release: &str, arguments: &[&str]) -> String {
    run_in(&folder(release), arguments, 0)
}

/// Checks that today's JSON has every field of a release's. New fields are allowed.
pub(super) fn assert_extends(actual: &Value, released: &Value, path: &str) {
    match (actual, released) {
        (Value::Object(actual), Value::Object(released)) => {
            for (key, old) in released {
                let new = actual.get(key).unwrap_or_else(|| panic!("{path}.{key} is missing"));
                if UNSTABLE_VALUES.contains(&key.as_str()) {
                    assert_eq!(discriminant(new), discriminant(old), "{path}.{key}");
                } else {
                    assert_extends(new, old, &format!("{path}.{key}"));
                }
            }
        }
        (Value::Array(actual), Value::Array(released)) if actual.len() == released.len() => {
            for (index, (new, old)) in actual.iter().zip(released).enumerate() {
                assert_extends(new, old, &format!("{path}[{index}]"));
            }
        }
        // The last digits of a power or a root depend on the platform's maths library.
        (Value::Number(new), Value::Number(old)) if new.is_f64() && old.is_f64() => {
            let difference = new.as_f64().unwrap() - old.as_f64().unwrap();
            assert!(difference.abs() < 1e-12, "{path}: {new} was {old}");
        }
        _ => assert_eq!(actual, released, "{path}"),
    }
}

#[track_caller]
pub(super) fn assert_extends_file(output: &str, file: &str) {
    let released = serde_json::from_str(&read(file)).unwrap();
    assert_extends(&serde_json::from_str(output).unwrap(), &released, file);
}

/// Lists the path and the type of every field. All items of an array have the same path.
fn fields(json: &Value, path: &str) -> BTreeSet<String> {
    let leaf = |type_name: &str| BTreeSet::from([format!("{path}: {type_name}")]);
    match json {
        Value::Object(object) => {
            object.iter().flat_map(|(key, value)| fields(value, &format!("{path}.{key}"))).collect()
        }
        Value::Array(items) => {
            items.iter().flat_map(|child| fields(child, &format!("{path}[]"))).collect()
        }
        Value::String(_) => leaf("string"),
        Value::Number(_) => leaf("number"),
        Value::Bool(_) => leaf("boolean"),
        Value::Null => leaf("null"),
    }
}

/// Checks that today's JSON has every field of a release's, with the same type but any value.
#[track_caller]
pub(super) fn assert_has_fields(actual: &Value, released: &Value, release: &str) {
    let missing = &fields(released, "") - &fields(actual, "");
    assert!(missing.is_empty(), "the report lacks {missing:?} of {release}");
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
    for release in RELEASES {
        let transcript = read(&format!("{release}/cli.txt"));
        let sections = transcript.split("$ raftbank ").skip(1);
        let sections = sections.map(|section| section.split_once('\n').unwrap());
        let count: usize = sections.map(|(line, help)| compare_help(release, line, help)).sum();
        assert!(count > 60, "only {count} commands and flags of {release} were read");
    }
}

/// From 0.4.0 on, `cli.txt` has no command lines, so each command is read from its usage line.
#[test]
fn every_command_and_flag_from_release_0_4_on_still_exists() {
    for (release, commands) in
        PROFILE_RELEASES.into_iter().chain(["ecdc76fc"]).zip([12, 13, 13, 13, 12])
    {
        let helps = read(&format!("{release}/cli.txt"));
        let mut sections: Vec<_> = helps.split("Usage: raftbank ").skip(1).collect();
        sections.retain(|section| !section.starts_with("<COMMAND>"));
        assert_eq!(sections.len(), commands, "{release}");
        let mut count = 0;
        for section in sections {
            let (command, help) = section.split_once(' ').unwrap();
            // The help of 0.4.0 is not wrapped and has no examples, so all its rows are compared.
            let rows = if release == "46b5c647" { help.to_owned() } else { flag_rows(help) };
            count += compare_help(release, &format!("{command} --help"), &rows);
        }
        assert!(count > 60, "only {count} flags of {release} were read");
    }
}

/// Keeps the lines of a help text that begin a flag or one of its values. Wrapped descriptions,
/// examples and exit codes are indented too, but may be reworded.
fn flag_rows(help: &str) -> String {
    let starts = ["  -", "      --", "          - "];
    let rows = help.lines().filter(|line| starts.iter().any(|start| line.starts_with(*start)));
    rows.collect::<Vec<_>>().join("\n")
}

/// Checks that today's output for a command line has the options of its released output, and returns
/// their number.
fn compare_help(release: &str, line: &str, released: &str) -> usize {
    let output = match line {
        // The tests build the program without the page, and so without these flags.
        "serve --help" => raftbank_host::Options::augment_args(clap::Command::new("serve"))
            .render_help()
            .to_string(),
        "test --help" if cfg!(not(unix)) => return 0,
        _ => run(release, &line.split(' ').collect::<Vec<_>>()),
    };
    if line == "--version" {
        assert_eq!(output.trim(), concat!("raftbank ", env!("CARGO_PKG_VERSION")));
    }
    let released = options(released);
    for option in &released {
        assert!(options(&output).contains(option), "{line} lacks {option:?}:\n{output}");
    }
    released.len()
}

/// Audits every file in a release's `evidence` folder, and returns the JSON report.
fn audit_evidence(release: &str) -> String {
    let entries = fs::read_dir(folder(release).join("evidence")).unwrap();
    let names = entries.map(|entry| entry.unwrap().file_name());
    let mut files: Vec<_> = names.map(|name| format!("evidence/{}", name.display())).collect();
    files.sort();
    let arguments = ["audit", "--json"].into_iter().chain(files.iter().map(String::as_str));
    run(release, &arguments.collect::<Vec<_>>())
}

#[test]
fn the_receipt_and_the_evidence_hold() {
    let report: Value = serde_json::from_str(&audit_evidence("b2d0f07")).unwrap();
    assert_eq!((&report["ok"], &report["verdict"]), (&true.into(), &"holds".into()));
    assert_eq!(report["files"].as_array().unwrap().len(), 9);
    for release in ["610e3e1", "3a1f8f4d", "21ce56d3"] {
        assert_extends_file(&audit_evidence(release), &format!("{release}/audit.expected.json"));
    }
    for release in RELEASES {
        let report = run(release, &["audit", "receipt.json"]);
        assert!(report.contains("Alice paid Carol 7"), "{release}: {report}");
    }
}

#[test]
fn a_servers_saved_state_agrees_with_the_receipt() {
    let report = run("610e3e1", &["audit", "server_S2_state.json", "receipt.json"]);
    assert!(report.contains("block 9 of term 2, 0007356c"), "{report}");
}

#[test]
fn the_solution_still_solves_its_challenge() {
    for release in ["b2d0f07", "610e3e1", "3a1f8f4d", "21ce56d3"] {
        let output = run(release, &["run", &read(&format!("{release}/solution.link"))]);
        assert!(output.contains("\nsolved at "), "{release}: {output}");
    }
}

#[test]
fn the_link_to_a_step_opens_its_lesson() {
    for (release, lesson) in
        [("b2d0f07", "terms"), ("610e3e1", "terms"), ("3a1f8f4d", "why_more_than_half")]
    {
        let link = read(&format!("{release}/lesson_step.link"));
        assert_eq!(run(release, &["run", &link]), run(release, &["run", lesson]), "{release}");
    }
}

/// Parses CSV, and returns the cells of each row under the names of their columns.
pub(super) fn csv_rows(text: &str) -> Vec<BTreeMap<String, String>> {
    let mut reader = csv::Reader::from_reader(text.as_bytes());
    reader.deserialize().collect::<Result<_, _>>().unwrap()
}

/// Grades a link or a file, and compares each row with the release's CSV. New columns are allowed.
#[track_caller]
fn assert_same_csv(release: &str, source: &str, csv: &str, row_count: usize) {
    let released = csv_rows(&read(&format!("{release}/{csv}")));
    let actual = csv_rows(&run(release, &["grade", "--csv", source]));
    assert_eq!((actual.len(), released.len()), (row_count, row_count), "{release} {csv}");
    for (actual, released) in actual.iter().zip(&released) {
        for (column, cell) in released {
            assert_eq!(actual.get(column), Some(cell), "{column} of {release}: {released:?}");
        }
    }
}

#[test]
fn handed_in_work_gets_the_same_grade() {
    for (release, file, row) in [
        ("46b5c647", "hand_in.link", "Alice terms 1 of 1 right"),
        ("3065275c", "homework.link", "1 of 2 right; 1 of 1 challenge solved"),
    ] {
        let link = read(&format!("{release}/{file}"));
        let table = run(release, &["grade", link.trim()]);
        let words = table.split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(words.contains(row), "{table}");
        assert_same_csv(release, link.trim(), "grade.expected.csv", 1);
    }
}

#[test]
fn homework_solutions_and_classes_get_the_same_grades() {
    for (release, students) in [("3a1f8f4d", 3), ("21ce56d3", 5)] {
        let homework = read(&format!("{release}/homework.link"));
        assert_same_csv(release, homework.trim(), "grade.expected.csv", 1);
        assert_same_csv(release, "solutions.txt", "solutions.expected.csv", 18);
        assert_same_csv(release, "class.zip", "class.expected.csv", students);
    }
    assert_same_csv("21ce56d3", "twice.mbox", "twice.expected.csv", 3);
}

#[test]
fn the_link_of_each_workbook_keeps_its_marks() {
    for (file, marks) in [
        ("ada", ["Ada Müller", "right right wrong", "2"]),
        ("ada_second_browser", ["Ada Müller", "right wrong", "1"]),
        ("ben", ["Ben", "wrong unanswered skipped right", "1"]),
    ] {
        let rows =
            csv_rows(&run("d0325c0d", &["grade", "--csv", &format!("homework/{file}.link")]));
        assert_eq!(rows.len(), 1, "{file}");
        assert_eq!(["name", "answers", "right"].map(|column| &rows[0][column]), marks, "{file}");
    }
}

/// The lesson's own expectations decide the exit code.
#[test]
fn lessons_in_the_syntax_of_a_release_play() {
    for (release, file) in [
        ("3065275c", "lesson.txt"),
        ("3a1f8f4d", "lesson.txt"),
        ("3a1f8f4d", "challenge.txt"),
        ("21ce56d3", "lesson.txt"),
        ("21ce56d3", "challenge.txt"),
        ("21ce56d3", "check/leader_crash.txt"),
        ("ecdc76fc", "lesson.txt"),
        ("ecdc76fc", "challenge_actions.txt"),
        ("ecdc76fc", "challenge_leader.txt"),
        ("d0325c0d", "challenge.txt"),
    ] {
        run(release, &["run", file]);
    }
}

/// Plays a file of release 0.7.0, and compares the mined blocks and the final balances with those
/// in the transcript of that release. Its other sentences may be reworded.
#[track_caller]
fn assert_same_payments(arguments: &[&str], transcript: &str, balances: &str) {
    let blocks = |transcript: &str| -> Vec<String> {
        let contents =
            transcript.lines().filter_map(|line| line.split_once('[')?.1.split_once(']'));
        contents.map(|(payments, _)| payments.to_owned()).collect()
    };
    let output = run("21ce56d3", arguments);
    let released = read(&format!("21ce56d3/{transcript}"));
    assert_eq!(blocks(&output), blocks(&released));
    assert!(released.contains(balances) && output.contains(balances), "{output}");
}

#[test]
fn a_file_of_payments_gives_the_same_balances() {
    let balances = "Alice 92, Bob 105, Carol 133, Dave 70";
    assert_same_payments(&["run", "payments.csv"], "payments.expected.txt", balances);
}

#[test]
fn a_scenario_writes_the_same_state_files() {
    let state = tempfile::tempdir().unwrap();
    let arguments = ["run", "behind.txt", "--state", state.path().to_str().unwrap()];
    assert_same_payments(&arguments, "behind.expected.txt", "Alice 90, Bob 106, Carol 104");
    for file in ["S1-state.json", "S2-state.json", "S3-state.json"] {
        let written = fs::read_to_string(state.path().join(file)).unwrap();
        assert_extends_file(&written, &format!("21ce56d3/state/{file}"));
    }
}

/// With another lineage, the new files would prove no lie against the released ones.
#[test]
fn a_lie_writes_the_same_evidence_and_the_same_lineage() {
    let out = tempfile::tempdir().unwrap();
    let path = out.path().to_str().unwrap();
    run_in(&folder("d0325c0d"), &["run", "lie.txt", "--evidence", path, "--state", path], 1);
    for file in ["lie/Alice-1.json", "lie/S1.json", "lie/S2.json", "lie/S3.json", "S2-state.json"] {
        let written = fs::read_to_string(out.path().join(file.trim_start_matches("lie/"))).unwrap();
        assert_extends_file(&written, &format!("d0325c0d/{file}"));
    }
}

#[test]
fn lab_exercises_get_the_same_answers() {
    for (release, name) in
        [("b2d0f07", "lab"), ("610e3e1", "lab"), ("610e3e1", "lab_repair"), ("3a1f8f4d", "lab")]
    {
        let output = run(release, &["lab", "--json", &read(&format!("{release}/{name}.link"))]);
        assert_extends_file(&output, &format!("{release}/{name}.expected.json"));
    }
    let message = "term=3 prevLogIndex=1 prevLogTerm=1 entries=[3] leaderCommit=2";
    let options = ["lab", "--json", "--leader", "S1", "--term", "4", "--append", message];
    let output = run("610e3e1", &[&options[..], &["1 3 3", "1 2", "1"]].concat());
    assert_extends_file(&output, "610e3e1/lab_append.expected.json");
}

#[test]
fn compare_links_give_the_same_results() {
    for (release, name) in [
        ("610e3e1", "compare"),
        ("610e3e1", "compare_example"),
        ("3a1f8f4d", "compare"),
        ("21ce56d3", "compare"),
    ] {
        let output = run(release, &["compare", "--json", &read(&format!("{release}/{name}.link"))]);
        assert_extends_file(&output, &format!("{release}/{name}.expected.json"));
    }
}

#[test]
fn the_race_of_a_link_agrees_with_its_released_count() {
    // Both releases have the same link, so one race serves both.
    let link = read("610e3e1/race.link");
    assert_eq!(link.trim(), read("3a1f8f4d/race.link").trim());
    let value = |key| Fragment::of(&link).get(key).unwrap();
    let line = format!(
        "race --json --share {}% --confirmations {} --trials 200 --seed 7",
        value("race"),
        value("confirmations")
    );
    let output = run("610e3e1", &line.split(' ').collect::<Vec<_>>());
    assert_extends_file(&output, "3a1f8f4d/race.expected.json");

    // The attacks of 0.3.0 succeeded a little too seldom, so a seed's count has been corrected.
    let mut released: Value = serde_json::from_str(&read("610e3e1/race.expected.json")).unwrap();
    let actual: Value = serde_json::from_str(&output).unwrap();
    let [low, high] = [0, 1].map(|end| released["interval_95"][end].as_f64().unwrap());
    let rate = actual["successes"].as_u64().unwrap() as f64 / 200.0;
    assert!((low..high).contains(&rate), "{output}");
    assert_eq!(actual["interval_95"].as_array().map(Vec::len), Some(2));
    for corrected in ["successes", "interval_95"] {
        released.as_object_mut().unwrap().remove(corrected);
    }
    assert_extends(&actual, &released, "race");
}

/// The numbers depend on the search, so they are not compared.
#[test]
fn the_deep_search_prints_the_released_fields() {
    let output = run("3a1f8f4d", &["swarm", "--deep", "10000", "--seeds", "0..1", "--json"]);
    let released = read("3a1f8f4d/deep.expected.json");
    assert_eq!((output.lines().count(), released.lines().count()), (2, 2), "{output}");
    let parse = |line: &str| serde_json::from_str::<Value>(line).unwrap();
    for (actual, released) in output.lines().zip(released.lines()) {
        assert_has_fields(&parse(actual), &parse(released), "3a1f8f4d");
    }
}

#[test]
fn a_scenario_plays_and_its_exported_text_prints_the_same_log() {
    let lines = |file| run("610e3e1/check", &["run", "--lines", file]);
    let log = read("610e3e1/check/leader_crash.log");
    assert_eq!(lines("leader_crash.exported.txt"), log);
    // This text names no revision, so its timing may change.
    assert!(lines("leader_crash.txt").contains(" CRASH S1\n"));
    // Release 0.6.0 has the same text, which need not be played again.
    assert_eq!(read("3a1f8f4d/check/leader_crash.txt"), read("610e3e1/check/leader_crash.txt"));
}

#[test]
fn logs_get_the_same_diagnosis() {
    for (path, log, code) in [
        ("610e3e1/check", "leader_crash.log", 0),
        ("610e3e1/go_lab", "failure.log", 1),
        ("3a1f8f4d/check", "leader_crash.log", 0),
    ] {
        let output = run_in(&folder(path), &["check", "--json", log], code);
        assert_extends_file(&output, &format!("{path}/check.expected.json"));
    }
}

#[cfg(unix)]
#[test]
#[ignore = "needs Python; `cargo xtask test --all` runs it"]
fn the_testers_plan_fails_the_same_node_again() {
    for release in RELEASES {
        let copy = tempfile::tempdir().unwrap();
        for file in ["failure.json", "node.py"] {
            fs::copy(folder(release).join("test").join(file), copy.path().join(file)).unwrap();
        }
        let line = "test --json --lockstep --replay failure.json -- python3 node.py";
        let output = run_in(copy.path(), &line.split(' ').collect::<Vec<_>>(), 1);
        assert_extends_file(&output, &format!("{release}/test/replay.expected.json"));
    }
}

#[test]
fn the_testers_log_is_still_read() {
    for release in RELEASES {
        let output = run_in(&folder(release), &["check", "--json", "test/failure.log"], 2);
        let report: Value = serde_json::from_str(&output).unwrap();
        assert_eq!((&report["events"], &report["fault_count"]), (&9.into(), &0.into()));
        assert_eq!(report["tests"][0]["passed"], false, "{report}");
    }
}

#[cfg(unix)]
#[test]
#[ignore = "needs Go; `cargo xtask test --all` runs it"]
fn a_go_lab_fails_with_the_same_report() {
    let out = tempfile::tempdir().unwrap();
    let options = ["test", "--go-test", "--json", "--out", out.path().to_str().unwrap()];
    let arguments = [&options[..], &["--", "-run", "ForgetsVote"]].concat();
    let output = run_in(&folder("../data/go_lab"), &arguments, 1);

    // A Go test runs in real time, so its timestamps and its RPCs vary. The paths depend on `--out`.
    let mut released: Value =
        serde_json::from_str(&read("610e3e1/go_lab/test.expected.json")).unwrap();
    remove_fields(
        &mut released,
        &["at_ms", "largest_recording_bytes", "rpcs", "lost_rpcs", "log", "output"],
    );
    assert_extends(&serde_json::from_str(&output).unwrap(), &released, "test.expected.json");

    let saved = fs::read_to_string(out.path().join("failure.txt")).unwrap();
    assert_eq!(saved.lines().next(), read("610e3e1/go_lab/failure.txt").lines().next());
}

#[cfg(unix)]
fn remove_fields(json: &mut Value, keys: &[&str]) {
    match json {
        Value::Object(fields) => {
            fields.retain(|key, _| !keys.contains(&key.as_str()));
            fields.values_mut().for_each(|value| remove_fields(value, keys));
        }
        Value::Array(items) => items.iter_mut().for_each(|child| remove_fields(child, keys)),
        _ => {}
    }
}
