//! Tests that Ctrl-C prints the result so far. Only Linux shows when a program is ready for it.

use super::files::{folder_with, released};
use super::{program, raftbank, text};
use rustix::process::{Pid, Signal, kill_process};
use serde_json::Value;
use std::io::{BufRead, BufReader, Read};
use std::os::unix::process::ExitStatusExt;
use std::path::Path;
use std::process::{Child, Stdio};
use std::time::Duration;
use std::{fs, thread};

const PARTIAL: &str = "Interrupted, so this result is partial.";

fn wait_until(child: &mut Child, condition: impl Fn(&Child) -> bool) {
    while !condition(child) {
        assert_eq!(child.try_wait().unwrap(), None, "it ended too soon");
        thread::sleep(Duration::from_millis(2));
    }
}

fn catches_ctrl_c(child: &Child) -> bool {
    let status = fs::read_to_string(format!("/proc/{}/status", child.id())).unwrap();
    let mask = status.lines().find_map(|line| line.strip_prefix("SigCgt:")).unwrap();
    u64::from_str_radix(mask.trim(), 16).unwrap() & (1 << (Signal::INT.as_raw() - 1)) != 0
}

/// Returns the clock ticks for which a process has computed.
fn user_ticks(child: &Child) -> u64 {
    let stat = fs::read_to_string(format!("/proc/{}/stat", child.id())).unwrap();
    stat.split(' ').nth(13).unwrap().parse().unwrap()
}

fn press_ctrl_c(child: &Child) {
    kill_process(Pid::from_child(child), Signal::INT).unwrap();
}

/// Starts a command, and waits until it catches Ctrl-C.
fn start(line: &str, folder: &Path) -> Child {
    let mut command = program(&line.split(' ').collect::<Vec<_>>());
    command.current_dir(folder).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().unwrap();
    wait_until(&mut child, catches_ctrl_c);
    // The handler is installed in several steps, and is whole once the program has gone on working.
    let ticks = user_ticks(&child);
    wait_until(&mut child, |child| user_ticks(child) >= ticks + 2);
    child
}

/// Interrupts a command after some lines of output. Returns its standard output and error.
fn interrupted_in(folder: &Path, line: &str, lines_before: usize) -> (String, String) {
    let mut child = start(line, folder);
    let mut stdout = BufReader::new(child.stdout.take().unwrap());
    let mut printed = String::new();
    for _ in 0..lines_before {
        stdout.read_line(&mut printed).unwrap();
    }
    press_ctrl_c(&child);
    stdout.read_to_string(&mut printed).unwrap();
    let output = child.wait_with_output().unwrap();
    assert_eq!(output.status.signal(), Some(Signal::INT.as_raw()), "{line}: {printed}");
    (printed, text(&output.stderr))
}

fn interrupted(line: &str, lines_before: usize) -> String {
    let folder = folder_with(&[("raft.rhai", raftbank_change::FIGURE_2)]);
    interrupted_in(folder.path(), line, lines_before).0
}

fn last_json(printed: &str) -> Value {
    let json: Value = serde_json::from_str(printed.lines().last().unwrap()).unwrap();
    assert_eq!(json["interrupted"], true, "{json}");
    json
}

#[test]
fn each_long_command_says_that_its_result_is_partial() {
    for (line, expected) in [
        ("swarm", " of 0..1000."),
        ("swarm --prove", "It stopped at rule "),
        ("search", "To go on, use --seeds "),
        ("race --trials 10000000", " of 10,000,000 attacks."),
        ("change raft.rhai", "Runs without a failure so far: "),
    ] {
        let printed = interrupted(line, 0);
        assert!(printed.contains(PARTIAL), "{line}: {printed}");
        assert!(printed.contains(expected), "{line}: {printed}");
        assert!(!printed.contains("none of 1000"), "{printed}");
    }
}

#[test]
fn json_counts_only_what_ran() {
    let swarm = interrupted("swarm --json", 1);
    assert_eq!(last_json(&swarm)["passed"], swarm.lines().count() - 1);

    let mut race = last_json(&interrupted("race --json --trials 10000000", 0));
    race.as_object_mut().unwrap().remove("interrupted");
    let whole = raftbank(&["race", "--json", "--trials", &race["trials"].to_string()]);
    assert_eq!(super::lines(&whole), [race]);

    assert_eq!(last_json(&interrupted("change --json raft.rhai", 0))["has_failure"], false);
}

#[test]
fn a_failure_that_is_being_shrunk_is_saved_whole() {
    let folder = folder_with(&[]);
    let line = "swarm --rule-off exactly-once --first --jobs 1";
    let (printed, _) = interrupted_in(folder.path(), line, 1);
    assert!(printed.contains("  not shrunk: "), "{printed}");
    let file = printed.lines().find_map(|line| line.strip_prefix("  the run: ")).unwrap();
    let again = raftbank(&["run", folder.path().join(file).to_str().unwrap()]);
    assert!(text(&again.stdout).contains("violated: "), "{again:?}");
}

/// Makes a folder whose file `links` takes long to grade, and has more rows than a pipe holds.
fn large_class() -> tempfile::TempDir {
    let link = released("610e3e1/solution.link");
    folder_with(&[("links", &format!("{}\n\n", link.trim()).repeat(5000))])
}

#[test]
fn links_that_were_not_graded_keep_their_rows() {
    let (csv, notes) = interrupted_in(large_class().path(), "grade --csv links", 0);
    assert_eq!(csv.lines().count(), 5001);
    let done = 5000 - csv.matches("waiting").count();
    assert!(notes.contains(&format!("{PARTIAL} It covers {done} of 5000 rows.")), "{notes}");
}

#[test]
fn a_second_ctrl_c_ends_the_program_at_once() {
    // Only one byte of the table is read, so the program cannot finish printing it.
    let folder = large_class();
    let mut child = start("grade links", folder.path());
    press_ctrl_c(&child);
    child.stdout.as_mut().unwrap().read_exact(&mut [0]).unwrap();
    // A signal just after the first counts as the same press, until the thread that times this ends.
    let threads = format!("/proc/{}/task", child.id());
    wait_until(&mut child, |_| fs::read_dir(&threads).unwrap().count() == 1);
    press_ctrl_c(&child);
    assert_eq!(child.wait().unwrap().signal(), Some(Signal::INT.as_raw()));
}
