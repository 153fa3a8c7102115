//! Tests `raftbank test` with real programs as nodes. Most tests need Python, Node.js or Go, and so
//! are ignored unless `cargo xtask test --all` runs them.
//!
//! That command starts a user's own Raft as one process for each node, carries their messages, and
//! injects faults. With `--lockstep` it also controls their time, so that a run can be repeated.

mod evidence;
mod interrupt;
mod misbehaving;
mod open_files;
mod planted;
mod starters;

use serde_json::Value;
use std::fs;
use std::process::{Command, Output};
use tempfile::TempDir;

// The exit codes.
const PASSED: i32 = 0;
const FAILED: i32 = 1;
const NO_VERDICT: i32 = 2;

/// An empty folder in which a user works.
struct Folder(TempDir);

impl Folder {
    fn new() -> Self {
        Self(tempfile::tempdir().unwrap())
    }

    /// With `raft.mjs`: the JavaScript starter, filled in.
    fn with_raft() -> Self {
        let folder = Self::new();
        assert!(folder.run("test --init javascript").status.success());
        let starter = folder.read("node.mjs");
        let (start, _) = starter.split_once("class Raft {").unwrap();
        let plumbing = &starter[starter.find("/** The network, the disk").unwrap()..];
        folder.write(
            "raft.mjs",
            &[start, include_str!("../../data/tester/raft.mjs"), plumbing].concat(),
        );
        folder
    }

    fn command(&self, words: &str) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_raftbank"));
        command.current_dir(&self.0).args(shlex::split(words).unwrap());
        command
    }

    fn run(&self, words: &str) -> Output {
        self.command(words).output().unwrap()
    }

    /// The result of `raftbank test --json`, which must end with this exit code.
    #[track_caller]
    fn test(&self, words: &str, code: i32) -> Value {
        let output = self.run(&format!("test --json {words}"));
        let printed = text(&output.stdout) + &text(&output.stderr);
        assert_eq!(output.status.code(), Some(code), "{words}: {printed}");
        serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{printed}"))
    }

    fn read(&self, file: &str) -> String {
        fs::read_to_string(self.0.path().join(file)).unwrap()
    }

    fn write(&self, file: &str, content: &str) {
        fs::write(self.0.path().join(file), content).unwrap();
    }

    /// Replaces a text that must be in the file.
    #[track_caller]
    fn edit(&self, file: &str, old: &str, new: &str) {
        let content = self.read(file);
        assert!(content.contains(old), "{file} lacks {old}");
        self.write(file, &content.replace(old, new));
    }
}

fn text(output: &[u8]) -> String {
    String::from_utf8(output.to_vec()).expect("it prints UTF-8")
}

#[track_caller]
fn assert_contains(value: &Value, part: &str) {
    let printed = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
    assert!(printed.contains(part), "'{part}' is not in: {printed}");
}

#[test]
#[ignore = "needs Node.js; `cargo xtask test --all` runs it"]
fn a_correct_raft_passes_in_lockstep() {
    let result = Folder::with_raft().test("--lockstep --seeds 100..130 -- node raft.mjs", PASSED);
    assert_eq!(result["seeds"], serde_json::json!([100, 130]));
    assert_eq!(result["promises"].as_array().unwrap().len(), 9, "{result}");
    assert_eq!((&result["answers_only"], &result["notices"][0]), (&Value::Null, &Value::Null));
    assert_eq!(result["effects"].as_object().unwrap().len(), 6, "{result}");
    assert!(result["leader_changes"].as_u64() > Some(30), "{result}");
}

#[test]
#[ignore = "needs Node.js; `cargo xtask test --all` runs it"]
fn maelstroms_flags_run_a_node_in_real_time() {
    let flags = "-w lin-kv --bin node --node-count 3 --time-limit 2 --rate 20 --concurrency 2n \
                 --latency 2 --nemesis partition --nemesis-interval 1 --test-count 2 raft.mjs";
    let result = Folder::with_raft().test(flags, PASSED);
    assert_eq!(result["faults"], serde_json::json!(["partition"]));
    assert_eq!(result["runs"], 2);
    assert_contains(&result["promises"], "one-leader");
}

#[test]
fn other_flags_are_refused_by_name() {
    for (words, expected) in [
        ("--topology grid", "'--topology'"),
        ("-w broadcast", "'broadcast'"),
        ("--nemesis kill", "'kill'"),
        ("--faults loss,pause", "write one of partition, cut"),
        ("--faults crash", "needs --lockstep"),
        ("--node-count 10", "1..=9"),
        ("--nemesis-interval 0", "a duration from 100ms to 3600s"),
        ("--test-count 2 --seeds 0..2", "cannot be used with"),
        ("--go-test --lockstep", "cannot be used with"),
        ("--port 8123", "--open"),
        ("--rate NaN", "a number from 0 to 1000"),
    ] {
        let output = Folder::new().run(&format!("test {words} -- true"));
        assert_eq!(output.status.code(), Some(2));
        assert_contains(&text(&output.stderr).into(), expected);
    }
}

#[test]
#[ignore = "needs Node.js; `cargo xtask test --all` runs it"]
fn a_failure_repeats_byte_for_byte_and_check_agrees() {
    let folder = Folder::with_raft();
    let found =
        folder.test("--lockstep -- node raft.mjs no-election-restriction", FAILED)["failure"]
            .take();
    let log = folder.read("failure.log");
    for evidence in found["evidence"].as_array().unwrap() {
        let line = evidence["line"].as_u64().unwrap() as usize;
        assert_eq!(log.lines().nth(line - 1), evidence["text"].as_str());
    }

    fs::remove_file(folder.0.path().join("failure.log")).unwrap();
    let command = found["command"].as_str().unwrap().strip_prefix("raftbank test").unwrap();
    assert_eq!(folder.test(command, FAILED)["failure"]["text"], found["text"]);
    assert_eq!(folder.read("failure.log"), log);
    folder.test("--replay failure.json -- node raft.mjs", PASSED);

    let checked: Value =
        serde_json::from_slice(&folder.run("check --json failure.log").stdout).unwrap();
    assert_eq!(checked["findings"][0]["text"], found["text"]);
    assert_eq!(
        (&checked["fault_count"], &checked["tests"][0]["passed"]),
        (&0.into(), &false.into())
    );
}

#[test]
#[ignore = "needs Node.js; `cargo xtask test --all` runs it"]
fn the_result_does_not_depend_on_the_jobs() {
    let folder = Folder::with_raft();
    let search = |jobs| {
        folder.test(&format!("--lockstep --jobs {jobs} -- node raft.mjs reads-locally"), FAILED)
    };
    let failure = search(1)["failure"].take();
    assert!(failure["seed"].as_u64() > Some(0), "earlier seeds pass: {failure}");
    assert_eq!(failure, search(3)["failure"]);
}

#[test]
#[ignore = "needs Node.js; `cargo xtask test --all` runs it"]
fn with_unknown_appends_only_votes_and_answers_are_checked() {
    let folder = Folder::with_raft();
    folder.edit("raft.mjs", "prevLogIndex", "before");
    let result = folder.test("--lockstep --seeds 0..3 -- node raft.mjs", PASSED);
    assert_eq!(result["promises"], serde_json::json!(["one-vote"]));
    assert_contains(&result["elections_only"], "not recognised");
    assert!((150..=300).contains(&result["election_timeout_ms"].as_u64().unwrap()), "{result}");
    let result = folder.test("--lockstep -- node raft.mjs reads-locally", FAILED);
    assert_eq!(result["failure"]["property"], "linearizable");
}

#[test]
#[ignore = "needs Node.js; `cargo xtask test --all` runs it"]
fn printed_lines_are_checked_too() {
    let folder = Folder::with_raft();
    let wins = r#"[this.role, this.leader] = ["leader", this.io.id];"#;
    let lies = "console.error(`LEAD ${this.io.id} term=1\\nI am the leader`);";
    folder.edit("raft.mjs", wins, &format!("{wins} {lies}"));
    let result = folder.test("--lockstep -- node raft.mjs", FAILED);
    assert_contains(&result["failure"]["text"], "both led term 1");
    let log = folder.read("failure.log");
    assert!(log.contains(" I am the leader\n") && !log.contains("APPEND"), "{log}");
}

#[test]
#[ignore = "needs Node.js; `cargo xtask test --all` runs it"]
fn files_of_the_user_are_left_alone() {
    let folder = Folder::with_raft();
    folder.write("failure.log", "my notes");
    let result = folder.test("--lockstep -- node node.mjs", FAILED);
    assert_contains(&result["notices"], "failure.log exists already");
    assert_eq!(folder.read("failure.log"), "my notes");
    assert_contains(
        &folder.test("--replay failure.log -- node node.mjs", NO_VERDICT)["reason"],
        "not a plan",
    );
}
