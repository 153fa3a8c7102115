//! Tests that Ctrl-C makes `raftbank test` print its result so far, and end its nodes.

use super::{FAILED, Folder, assert_contains};
use rustix::process::{Pid, Signal, kill_process, test_kill_process};
use serde_json::{Value, json};
use std::fs::File;
use std::io::{BufRead, BufReader};
use std::os::unix::process::ExitStatusExt;
use std::process::Stdio;

/// Returns a folder with the Python skeleton, which notes each request and takes a moment for it.
fn with_slow_node() -> Folder {
    let folder = Folder::new();
    folder.run("test --init python");
    let reply = "self.io.reply(src, body, self.apply(body))";
    let note = "print('request', file=sys.stderr); time.sleep(0.005)";
    folder.edit("node.py", reply, &format!("{note}; {reply}"));
    let start = "import json, os, time; print(os.getpid(), file=open('pids', 'a'), flush=True)";
    folder.edit("node.py", "import json", start);
    folder
}

/// Presses Ctrl-C once so many lines of standard error have had the cue, and returns the result.
fn interrupt(folder: &Folder, flags: &str, cue: &str, times: usize) -> Value {
    let mut command =
        folder.command(&format!("test --json --log-stderr {flags} -- python3 node.py"));
    // A long plan would fill a pipe that nobody reads yet.
    let result = File::create(folder.0.path().join("result")).unwrap();
    let mut tester = command.stdout(result).stderr(Stdio::piped()).spawn().unwrap();
    let lines = BufReader::new(tester.stderr.take().unwrap()).lines().map(Result::unwrap);
    let mut cues = lines.filter(|line| line.contains(cue));
    cues.nth(times - 1).expect("the test gets that far");
    kill_process(Pid::from_child(&tester), Signal::INT).unwrap();
    cues.for_each(drop);

    assert_eq!(tester.wait().unwrap().signal(), Some(Signal::INT.as_raw()));
    for pid in folder.read("pids").lines() {
        assert!(test_kill_process(Pid::from_raw(pid.parse().unwrap()).unwrap()).is_err());
    }
    serde_json::from_str(&folder.read("result")).unwrap()
}

#[test]
#[ignore = "needs Python; `cargo xtask test --all` runs it"]
fn an_interrupted_search_counts_its_runs_and_is_no_pass() {
    for mode in ["--lockstep --jobs 2", "--rate 100"] {
        let flags = format!("{mode} --node-count 1 --time-limit 600");
        let result = interrupt(&with_slow_node(), &flags, "request", 300);
        assert_eq!((&result["verdict"], &result["notices"]), (&json!("cannot-tell"), &json!([])));
        assert_contains(&result["reason"], "interrupted");
        assert!(result["successes"].as_u64() > Some(0), "{result}");
        assert_eq!(result["runs"], result["seeds"][1]);
    }
}

#[test]
#[ignore = "needs Python; `cargo xtask test --all` runs it"]
fn an_interrupted_run_in_real_time_is_checked() {
    let flags = "--rate 100 --election-timeout 300 --time-limit 600";
    let result = interrupt(&with_slow_node(), flags, "request", 100);
    assert_eq!(result["failure"]["property"], "linearizable");
}

#[test]
#[ignore = "needs Python; `cargo xtask test --all` runs it"]
fn interrupted_shrinking_keeps_the_failure() {
    let folder = with_slow_node();
    let result = interrupt(&folder, "--lockstep", "shrinking", 1);
    assert_contains(&result["notices"], "Shrinking was interrupted");
    let replayed = folder.test("--replay failure.json -- python3 node.py", FAILED);
    assert_eq!(replayed["failure"]["text"], result["failure"]["text"]);
}
