//! Tests `raftbank test` with nodes that break the protocol or never exit.

use super::{FAILED, Folder, NO_VERDICT, PASSED, assert_contains};
use rustix::process::{Pid, Signal, kill_process};
use serde_json::Value;
use std::io::Read;
use std::process::Stdio;

/// A store of one node. `ON_REQUEST` runs before it answers a request.
const NODE: &str = r#"
import json, os, random, subprocess, sys, time
def send(dest, **body): print(json.dumps({"src": "n0", "dest": dest, "body": body}), flush=True)
store = {}
for line in sys.stdin:
    message = json.loads(line)
    body, answer = message["body"], {}
    if body["type"] == "init": store = {}
    if "key" in body:
        ON_REQUEST
        if body["type"] == "write": store[body["key"]] = body["value"]
        answer = {"value": store.get(body["key"])}
    if body["type"] == "cas": send(message["src"], type="error", code=10, in_reply_to=body["msg_id"])
    elif "msg_id" in body: send(message["src"], type=body["type"] + "_ok", in_reply_to=body["msg_id"], **answer)
    if "now" in message: send("raftbank", type="done")
"#;

const MODES: [&str; 2] = ["--lockstep", "--time-limit 1"];

fn with_node(on_request: &str) -> Folder {
    let folder = Folder::new();
    folder.write("node.py", &NODE.replace("ON_REQUEST", on_request));
    folder
}

#[track_caller]
fn run(mode: &str, on_request: &str, code: i32) -> Value {
    with_node(on_request)
        .test(&format!("{mode} --node-count 1 --seeds 0..2 -- python3 node.py"), code)
}

#[test]
fn a_program_that_does_not_start_gets_no_verdict() {
    for mode in MODES {
        let reason = |command: &str| {
            Folder::new().test(&format!("{mode} -- {command}"), NO_VERDICT)["reason"].take()
        };
        assert_contains(&reason("./missing"), "cannot start ./missing");
        let died = reason("sh -c 'printf oops >&2; exit 3'");
        ["exit status: 3", "flush", "oops"].iter().for_each(|part| assert_contains(&died, part));
    }
}

#[test]
fn the_reason_why_a_file_does_not_start_is_named() {
    // On macOS, a script without a `#!` line starts and then dies. This one does so everywhere.
    const LOSES_ITS_FIRST_LINE: &str = "#!/bin/sh\necho 'print(1)' >script; exit 2\n";
    for (content, mode, command, expected) in [
        ("#!/no/such/ruby -w\n", "+x", "--bin script", "the interpreter /no/such/ruby,"),
        ("#! /usr/bin/env no-such-ruby\n", "+x", "--bin script", "the interpreter no-such-ruby,"),
        ("#!/bin/sh\r\n", "+x", "--bin script", "carriage return"),
        ("#!/usr/bin/env sh\r\n", "+x", "--lockstep -- ./script", "carriage return"),
        ("#!/usr/bin/env sh\nexit 3\n", "+x", "--bin script", "exit status: 3"),
        ("#!/bin/sh\n", "-x", "--bin script", "chmod +x"),
        ("\u{feff}#!/bin/sh\n", "+x", "--bin script", "byte order mark"),
        ("print(1)\n", "+x", "--bin script", "does not begin with a #! line"),
        (LOSES_ITS_FIRST_LINE, "+x", "--lockstep --bin script", "does not begin with a #! line"),
        ("", "+x", "-- 'sh ./script'", "without quotes"),
        ("", "+x", "-- source.txt", "write ./source.txt"),
    ] {
        let folder = Folder::new();
        folder.write("source.txt", content);
        // A file that this process writes is busy while another thread's child inherits it.
        let mut copy = std::process::Command::new("sh");
        copy.args(["-c", &format!("cp source.txt script && chmod a{mode} script")]);
        assert!(copy.current_dir(&folder.0).status().unwrap().success());
        assert_contains(&folder.test(command, NO_VERDICT)["reason"], expected);
    }
}

#[test]
fn log_stderr_shows_notes_as_text() {
    for (flag, is_shown) in [("--log-stderr", true), ("", false)] {
        let words = format!(r#"test --node-count 1 {flag} -- sh -c 'printf "hi\033[2J" >&2'"#);
        let printed = super::text(&Folder::new().run(&words).stderr);
        assert_eq!(printed.contains(r"n0: hi\u001b[2J"), is_shown, "{printed}");
    }
}

#[test]
#[ignore = "needs Python; `cargo xtask test --all` runs it"]
fn a_program_that_does_not_flush_gets_a_hint() {
    let folder = with_node("pass");
    folder.edit("node.py", "flush=True", "file=open('/dev/null', 'w')");
    assert_contains(
        &folder.test("-- python3 node.py", NO_VERDICT)["reason"],
        "let 10 seconds pass without an init_ok",
    );
}

#[test]
#[ignore = "needs Python; `cargo xtask test --all` runs it"]
fn a_bad_line_is_quoted() {
    for mode in MODES {
        for (code, expected) in [
            ("print('hello \\x1b[2J', flush=True)", "hello \u{1b}[2J"),
            ("send('n7', type='hello')", "unknown \"dest\":\n  {\"src\": \"n0\", \"dest\": \"n7\""),
            ("send('c99', type='hello')", "unknown \"dest\""),
            ("send(message['src'], type='read_ok')", "in_reply_to"),
            ("while True: sys.stdout.write('x' * 65536)", "more than 4 MB"),
        ] {
            assert_contains(&run(mode, code, 2)["reason"], expected);
        }
    }
}

#[test]
#[ignore = "needs Python; `cargo xtask test --all` runs it"]
fn a_death_is_a_failure_with_the_last_input_and_notes() {
    for mode in MODES {
        let folder = with_node("raise KeyError('boom')");
        let failure = folder.test(&format!("{mode} -- python3 node.py"), FAILED)["failure"].take();
        assert!(folder.read("failure.log").contains("NOTE n0 KeyError: 'boom'"), "{mode}");
        assert_eq!(failure["text"], "n0 died (exit status: 1).");
        assert_contains(&failure["last_input"], "\"type\":\"write\"");
        assert_contains(&failure["notes"], "KeyError: 'boom'");
    }
}

#[test]
#[ignore = "needs Python; `cargo xtask test --all` runs it"]
fn a_step_without_done_is_a_failure_however_much_it_notes() {
    let failure =
        run("--lockstep", "while True: sys.stderr.write('note\\n' * 999)", 1)["failure"].take();
    assert_eq!(failure["property"], "no-hang");
}

#[test]
#[ignore = "needs Python; `cargo xtask test --all` runs it"]
fn floods_end_at_a_named_limit() {
    let lines = "while True: print('\\n' * 999, flush=True)";
    assert_contains(&run("--lockstep", lines, 2)["reason"], "more than 200000 lines");
    let saves =
        "while True: send('raftbank', type='save', key=str(random.random()), value='x' * 2 ** 21)";
    let echo = "os.system('''yes '{\"src\":\"n0\",\"dest\":\"n0\",\"body\":{}}' ''')";
    assert_contains(&run("--lockstep", saves, 2)["reason"], "more than 128 MB");
    assert_contains(&run("--time-limit 1", echo, 2)["reason"], "which is the limit");
}

#[test]
#[ignore = "needs Python; `cargo xtask test --all` runs it"]
fn a_cluster_that_never_answers_makes_no_progress() {
    let refuses = "send(message['src'], type='error', code=11, in_reply_to=body['msg_id'])";
    assert_eq!(run("--lockstep", refuses, 1)["failure"]["property"], "progress");
}

#[test]
#[ignore = "needs Python; `cargo xtask test --all` runs it"]
fn a_node_that_does_not_repeat_is_not_shrunk() {
    let folder = with_node("send('raftbank', type='save', key='k', value=random.random())");
    let result = folder.test("--lockstep --node-count 3 --faults none -- python3 node.py", FAILED);
    assert_contains(&result["notices"], "Runs do not repeat");
    assert_contains(&result["notices"], "wrote different lines");
    assert_eq!(
        result["failure"]["items_before"],
        result["failure"]["items"].as_array().unwrap().len()
    );
}

#[test]
#[ignore = "needs Python; `cargo xtask test --all` runs it"]
fn a_node_that_does_not_forget_is_not_accused() {
    let folder = with_node("pass");
    folder.edit("node.py", "\"init\": store = {}", "\"init\": pass");
    let result =
        folder.test("--lockstep --node-count 1 --seeds 0..4 --jobs 1 -- python3 node.py", PASSED);
    assert_contains(&result["notices"], "does not forget");
    assert_eq!((&result["runs"], &result["election_timeout_ms"]), (&4.into(), &300.into()));
}

/// The node and its child hold the writing end of a named pipe, which ends when the last of them
/// has died.
#[test]
fn no_process_survives() {
    let script =
        "sh -c 'trap \"\" INT TERM HUP; exec 3>alive; sleep 600 & echo >&3; read a; ENDING'";
    let cases =
        [(Some(Signal::INT), "wait"), (Some(Signal::KILL), "wait"), (None, "echo oops; wait")];
    for (signal, ending) in cases {
        let folder = Folder::new();
        let pipe = folder.0.path().join("alive");
        assert!(std::process::Command::new("mkfifo").arg(&pipe).status().unwrap().success());
        let words = format!("test --node-count 1 -- {}", script.replace("ENDING", ending));
        let mut tester = folder.command(&words).stderr(Stdio::null()).spawn().unwrap();
        let mut alive = std::fs::File::open(pipe).unwrap();
        alive.read_exact(&mut [0]).unwrap();
        signal
            .into_iter()
            .for_each(|signal| kill_process(Pid::from_child(&tester), signal).unwrap());
        assert!(!tester.wait().unwrap().success());

        let (sender, ended) = std::sync::mpsc::channel();
        std::thread::spawn(move || sender.send(alive.read(&mut [0]).unwrap()));
        assert_eq!(ended.recv_timeout(std::time::Duration::from_secs(30)), Ok(0), "{signal:?}");
    }
}
