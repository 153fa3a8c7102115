//! Tests of the files of release 0.8.0, which have every stored name: each action, setting, rule and
//! condition, and each field of the program's output. Release 0.9.0 adds a table of commands.

use super::command_line::{
    assert_extends, assert_extends_file, assert_has_fields, csv_rows, folder, run_in,
};
use super::{open, read, read_json, unpack};
use raftbank::base::Revision;
use raftbank::base::verdict::Verdict;
use raftbank::scenario::{Scenario, play_exactly};
use raftbank::sim::Run;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::fs;

const RELEASE: &str = "ecdc76fc";

fn sample(file: &str) -> String {
    read(&format!("{RELEASE}/{file}"))
}

fn run(arguments: &[&str], code: i32) -> String {
    run_in(&folder(RELEASE), arguments, code)
}

fn parse(line: &str) -> Value {
    serde_json::from_str(line).unwrap_or_else(|error| panic!("{error}: {line}"))
}

#[test]
fn every_run_keeps_its_seal_its_balances_and_its_violations() {
    let runs = parse(&sample("expected/runs.json"));
    assert_eq!(runs.as_object().unwrap().len(), 36);
    for (file, end) in runs.as_object().unwrap() {
        let replay = open(&sample(file)).unwrap();
        let verdict = if end["sealed"] == true { Verdict::Holds } else { Verdict::CannotTell };
        assert_eq!(replay.verdict(), verdict, "{file}");

        let output = run(&["run", file], end["exit"].as_i64().unwrap() as i32);
        assert!(
            output.contains(&format!("balances: {}\n", end["balances"].as_str().unwrap())),
            "{file}: {output}"
        );
        let violated =
            output.lines().filter_map(|line| line.strip_prefix("violated: ")?.split(',').next());
        let mut names: Vec<_> = violated.collect();
        let mut released: Vec<_> =
            end["violated"].as_array().unwrap().iter().flat_map(Value::as_str).collect();
        for list in [&mut names, &mut released] {
            list.sort_unstable();
            list.dedup();
        }
        assert_eq!(names, released, "{file}");
    }
}

#[test]
fn every_typed_scenario_and_every_link_gives_its_run() {
    let mut count = 0;
    for entry in fs::read_dir(folder(RELEASE).join("runs")).unwrap() {
        let name = entry.unwrap().file_name().into_string().unwrap();
        let (stem, ending) = name.split_once('.').unwrap();
        let text = sample(&format!("runs/{name}"));
        let released = Run::from_json(&sample(&format!("runs/{stem}.run.json"))).unwrap();
        let actual = match ending {
            "link" => Run::from_json(&unpack(&text)).unwrap(),
            "txt" => {
                let scenario = Scenario::parse(&text).unwrap().for_work_of(Revision(8)).unwrap();
                let run = play_exactly(&scenario).unwrap().1.to_run();
                Run::from_json(&Run { seal: released.seal, ..run }.to_json()).unwrap()
            }
            _ => continue,
        };
        assert_eq!(actual, released, "{name}");
        count += 1;
    }
    assert_eq!(count, 20);
}

/// Runs the rows of a release's `commands.tsv` whose arguments are chosen, and compares each output.
fn assert_same_outputs(release: &str, is_chosen: impl Fn(&str) -> bool, count: usize) {
    let table = read(&format!("{release}/commands.tsv"));
    let rows = table.lines().skip(1).map(|row| row.split('\t').collect::<Vec<_>>());
    let rows: Vec<_> = rows.filter(|row| is_chosen(row[2])).collect();
    assert_eq!(rows.len(), count);
    let out = tempfile::tempdir().unwrap();
    for row in rows {
        // Every other part of the line is in quotes.
        let parts = row[2].split('"').enumerate();
        let words = parts.flat_map(|(position, part)| match position % 2 {
            0 => part.split_whitespace().collect(),
            _ => vec![part],
        });
        let arguments: Vec<_> = words
            .map(|word| if word == "out" { out.path().to_str().unwrap() } else { word })
            .collect();
        let output = run_in(&folder(release), &arguments, row[1].parse().unwrap());
        assert_same_output(&output, release, row[0]);
    }
}

fn assert_same_output(output: &str, release: &str, file: &str) {
    let released = read(&format!("{release}/{file}"));
    let name = file.trim_start_matches("expected/");
    if name.ends_with(".text.txt") {
        // A scenario that names no revision is played on today's.
        let today = format!(" revision={}", Revision::CURRENT);
        assert_eq!(output.replace(&today, " revision=8"), released, "{file}");
    } else if name.ends_with(".txt") {
        let balances = |text: &str| {
            text.lines()
                .rfind(|line| line.contains(": Alice "))
                .map(|line| line.split(';').next().unwrap().to_owned())
        };
        assert_eq!(balances(output), balances(&released), "{file}");
    } else if name.ends_with(".csv") {
        let (rows, released) = (csv_rows(output), csv_rows(&released));
        assert_eq!(rows.len(), released.len(), "{file}");
        for (row, released) in rows.iter().zip(released) {
            // The release let a link's revision lift a `forbid`.
            if row["name"] == "Crashes the leader on revision 7" {
                assert_eq!(row["result"], "not solved");
                continue;
            }
            for (column, cell) in &released {
                // The release joined two links for their name alone. Each keeps its own marks.
                let is_of_joining = column.ends_with(" together")
                    || column == "notes" && cell.starts_with("same name");
                if name == "shared.csv" && is_of_joining {
                    assert!(
                        row.get(column).is_none_or(|note| note.contains("each counts alone")),
                        "{row:?}"
                    );
                    continue;
                }
                // The release's own revision has become an older one.
                if column == "older engine" {
                    let older = row[column].split(" | ").filter(|one| !one.ends_with("revision 8"));
                    assert_eq!(older.collect::<Vec<_>>().join(" | "), *cell, "{file}: {row:?}");
                    continue;
                }
                // From 0.9.0 on, a note counts the lessons of the course, which may change.
                if column == "notes" && release != RELEASE {
                    assert_eq!(row[column].is_empty(), cell.is_empty(), "{file}: {row:?}");
                    continue;
                }
                assert_eq!(row.get(column), Some(cell), "{column} of {file}: {released:?}");
            }
        }
    } else if ["change", "swarm", "test"].iter().any(|search| name.starts_with(search)) {
        // The numbers depend on the search.
        assert_eq!(output.lines().count(), released.lines().count(), "{file}");
        for (line, released) in output.lines().zip(released.lines()) {
            assert_has_fields(&parse(line), &parse(released), file);
        }
    } else if name == "check_found.json" {
        // The release counted three votes in free text as checks.
        let mut released = parse(&released);
        assert_eq!(released["promises"][5]["checks"], 8);
        released["promises"][5]["checks"] = 5.into();
        assert_extends(&parse(output), &released, file);
    } else {
        assert_extends_file(output, &format!("{release}/{file}"));
    }
}

#[test]
fn the_commands_print_what_they_printed() {
    assert_same_outputs(
        RELEASE,
        |line| !line.starts_with("test") && !line.contains("own_names"),
        34,
    );
}

#[test]
fn the_commands_of_release_0_9_print_what_they_printed() {
    assert_same_outputs("d0325c0d", |_| true, 9);
}

/// The release added its euros to its dollars.
#[test]
fn the_file_with_two_currencies_plays_once_it_has_one() {
    run(&["run", "payments/own_names.csv"], 1);
    let copy = tempfile::tempdir().unwrap();
    fs::write(copy.path().join("one.csv"), sample("payments/own_names.csv").replace('$', "€"))
        .unwrap();
    let output = run_in(copy.path(), &["run", "one.csv", "--servers", "3", "--balance", "40"], 0);
    assert_same_output(&output, RELEASE, "expected/own_names.txt");
}

#[cfg(unix)]
#[test]
#[ignore = "needs Python; `cargo xtask test --all` runs it"]
fn the_tester_prints_what_it_printed() {
    assert_same_outputs(RELEASE, |line| line.starts_with("test"), 2);
}

#[test]
fn the_trace_keeps_every_kind_of_event_and_every_field() {
    let mut traces = BTreeMap::new();
    let runs = parse(&sample("expected/runs.json"));
    for released in sample("expected/trace.jsonl").lines().map(parse) {
        let file = released["run"].as_str().unwrap().to_owned();
        let trace = traces.entry(file.clone()).or_insert_with(|| {
            let trace =
                run(&["run", &file, "--trace"], runs[&file]["exit"].as_i64().unwrap() as i32);
            trace.lines().map(str::to_owned).collect::<Vec<_>>()
        });
        let id = released["event"]["id"].as_u64().unwrap();
        assert_extends(
            &parse(&trace[id as usize - 1]),
            &released["event"],
            &format!("{file} {id}"),
        );
    }
    assert_eq!(traces.len(), 15);
}

#[test]
fn a_run_writes_the_same_state_file() {
    let state = tempfile::tempdir().unwrap();
    run(&["run", "runs/every_action.run.json", "--state", state.path().to_str().unwrap()], 0);
    let written = fs::read_to_string(state.path().join("S3-state.json")).unwrap();
    assert_extends_file(&written, "ecdc76fc/state/S3-state.json");
}

#[test]
fn the_solution_and_the_receipt_hold() {
    assert!(run(&["run", "solution.link"], 0).contains("\nsolved at "));
    assert!(run(&["audit", "receipt.json"], 0).contains("Alice paid Bob 10, in block 2"));
}

#[test]
fn a_shared_run_keeps_its_view() {
    let replay = open(&unpack(&sample("runs/shared_view.link"))).unwrap();
    let released = read_json("ecdc76fc/runs/shared_view.run.json");
    assert_eq!(json!(replay.look_at()), released["look"]);
    assert_eq!(released["look"].as_object().unwrap().len(), 4);
}
