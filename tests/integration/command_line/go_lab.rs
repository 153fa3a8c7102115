//! Tests `raftbank test --go-test` on copies of the lab in `tests/data/go_lab`.
//!
//! That command runs the Go tests of a student's Raft lab, records the RPCs between its servers,
//! and checks them against Raft's rules.

use super::text;
use rustix::process::{Pid, Signal, kill_process};
use serde_json::Value;
use std::collections::BTreeMap;
use std::fs;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::thread;
use std::time::Duration;
use tempfile::TempDir;
use walkdir::WalkDir;

const ROOT: &str = env!("CARGO_MANIFEST_DIR");

/// A copy of the lab that a test may edit.
struct Lab(TempDir);

impl Lab {
    fn new() -> Self {
        let lab = Self(TempDir::with_prefix("a lab ").unwrap());
        for (path, content) in files(&Path::new(ROOT).join("tests/data/go_lab")) {
            lab.write(path, &content);
        }
        fs::create_dir(lab.path("tmp")).unwrap();
        lab
    }

    fn path(&self, name: impl AsRef<Path>) -> PathBuf {
        self.0.path().join(name)
    }

    fn write(&self, name: impl AsRef<Path>, content: &str) {
        fs::create_dir_all(self.path(&name).parent().unwrap()).unwrap();
        fs::write(self.path(name), content).unwrap();
    }

    /// Replaces a text in all files.
    fn replace(&self, old: &str, new: &str) {
        let found: Vec<_> =
            files(self.0.path()).into_iter().filter(|file| file.1.contains(old)).collect();
        assert!(!found.is_empty(), "no file has {old}");
        found.iter().for_each(|(path, content)| self.write(path, &content.replace(old, new)));
    }

    fn command(&self, folder: &str, words: &str) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_raftbank"));
        command.current_dir(self.path(folder)).env("PWD", self.path(folder));
        command.env("GOPROXY", "off").env("TMPDIR", self.path("tmp")).args(words.split(' '));
        command
    }

    #[track_caller]
    fn test(&self, folder: &str, words: &str, code: i32) -> Value {
        let mut command = self.command(folder, &format!("test --go-test --json {words}"));
        serde_json::from_str(&printed(&mut command, code)).unwrap()
    }
}

fn files(folder: &Path) -> BTreeMap<PathBuf, String> {
    let entries =
        WalkDir::new(folder).into_iter().flatten().filter(|entry| entry.file_type().is_file());
    let read = |path: &Path| {
        (path.strip_prefix(folder).unwrap().into(), fs::read_to_string(path).unwrap())
    };
    entries.map(|entry| read(entry.path())).collect()
}

#[track_caller]
fn printed(command: &mut Command, code: i32) -> String {
    let output = command.output().expect("the program is installed");
    assert_eq!(
        output.status.code(),
        Some(code),
        "{}{}",
        text(&output.stdout),
        text(&output.stderr)
    );
    text(&output.stdout)
}

#[track_caller]
fn assert_has(whole: impl ToString, part: &str) {
    let whole = whole.to_string();
    assert!(whole.contains(part), "no {part:?} in {whole}");
}

#[test]
#[ignore = "needs Go; `cargo xtask test --all` runs it"]
fn a_correct_lab_passes_and_no_file_changes() {
    let lab = Lab::new();
    let before = files(lab.0.path());
    let result = lab.test("src/raft", "-- -run Correct|LongLog -count 3", 0);
    assert_eq!(result["runs"], 9);
    assert_eq!(result["promises"].as_array().unwrap().len(), 11, "{result}");
    assert!(result["largest_recording_bytes"].as_u64().unwrap() < 1_000_000, "{result}");
    assert_eq!(files(lab.0.path()), before);
}

#[test]
#[ignore = "needs Go; `cargo xtask test --all` runs it"]
fn each_planted_bug_is_named() {
    let result = Lab::new().test("src", "-- -run Bug", 1);
    let line = |failure: &Value| {
        assert!(!failure["evidence"].as_array().unwrap().is_empty(), "{failure}");
        let [test, property, text] =
            ["test", "property", "text"].map(|key| failure[key].as_str().unwrap());
        format!("{test}, passed={}, {property}: {text}\n", failure["passed"])
    };
    let found: String = result["failures"].as_array().unwrap().iter().map(line).collect();
    expect_test::expect![[r#"
        TestBugForgetsVote, passed=true, one-vote: n1 voted for both n0 and n2 in term 1.
        TestBugCountsRefusals, passed=true, majority-elects: n2 acted as the leader of term 1 with at most 1 of 3 votes in that term, counting its own.
        TestBugForgetsTerm, passed=true, nothing-goes-back: n1 sent a request of term 1 after it had acted in term 2.
        TestBugForgetsLog, passed=true, follower-keeps: n1 acknowledged entry 1 of term 1, but later asked for votes with last index 0 and last term 0.
        TestBugIgnoresLogs, passed=true, complete-log-wins: n1 acknowledged entry 1 of term 1, but then voted for n2, who asked with last index 0 and last term 0.
        TestBugAlwaysTruncates, passed=false, follower-keeps: n1 acknowledged entry 1 of term 1, accepted a request that ends at entry 0, and then refused one that follows the acknowledged entry.
        TestBugIgnoresPrevious, passed=true, previous-entry: n0 accepted a request that requires entry 1 of term 2, which it had never stored.
        TestBugCountsLost, passed=true, majority-commits: n0, the leader of term 1, committed entry 1 of term 1 when at most 1 of 3 servers had it.
        TestBugCommitsOldTerms, passed=true, majority-commits: n0, the leader of term 2, committed entry 1 of term 1 when neither it nor a later entry had reached a majority in its own term.
        TestBugKeepsVote, passed=false, votes-refused: Nobody acted as leader after 3 elections. n1 got 3 refusals of the requests that state the most up-to-date log. In 0 of those, the voter was seen to have voted already, or to be in a later term.
        TestBugOmitsOwnVote, passed=false, votes-uncounted: n0 got 2 of 3 votes in term 1, counting its own, but sent the connected servers no heartbeat.
        TestBugNeverBacksUp, passed=false, appends-refused: n1, the leader of term 2, got 8 refusals in a row from n2. The previous index was 1 in the first and 1 in the last.
        TestBugNeverCommits, passed=false, commit-stalled: n0, the leader of term 1, had a majority for entry 1 of its own term, but announced no commit in 15 later requests.
        TestBugWrongLastTerm, passed=false, follower-keeps: n1 acknowledged entry 1 of term 1, but later asked for votes with last index 1 and last term -1.
        TestBugNeverVotes, passed=false, votes-refused: Nobody acted as leader after 75 elections. n0, n1 and n2 got 150 refusals of the requests that state the most up-to-date log. In 0 of those, the voter was seen to have voted already, or to be in a later term.
    "#]].assert_eq(&found);
}

#[test]
#[ignore = "needs Go; `cargo xtask test --all` runs it"]
fn a_violation_gives_the_only_advice() {
    let report = printed(&mut Lab::new().command(".", "test --go-test -- -run WrongLastTerm"), 1);
    assert_has(&report, "n1 and n2 got 6 refusals");
    assert_has(&report, "Check how you compute LastLogIndex and LastLogTerm");
    assert_eq!(report.matches("Look next").count(), 1, "{report}");
}

#[test]
#[ignore = "needs Go; `cargo xtask test --all` runs it"]
fn a_failure_is_printed_as_in_the_guide_and_saved_for_the_page() {
    let lab = Lab::new();
    let report = printed(&mut lab.command(".", "test --go-test --out out -- -run ForgetsVote"), 1);
    for line in report.lines().take_while(|line| !line.starts_with("Of 1")) {
        assert_has(include_str!("../../../docs/go-lab.md"), line.rsplit(" ms ").next().unwrap());
    }
    assert_has(report, "raftbank check --open out/failure.log");
    assert_has(
        printed(&mut lab.command(".", "check out/failure.log"), 1),
        "n1 voted for both n0 and n2",
    );
    assert_has(fs::read_to_string(lab.path("out/failure.txt")).unwrap(), "--- PASS");

    lab.write("failure.txt", "my notes");
    let result = lab.test(".", "-- -run Panic", 1);
    assert_has(&result["failure"]["text"], "panicked at raft.go:");
    assert_has(&result["notices"], "failure.txt exists already");
}

#[test]
#[ignore = "needs Go; `cargo xtask test --all` runs it"]
fn ctrl_c_reports_the_hung_test_and_those_that_have_failed() {
    let lab = Lab::new();
    let failing =
        "package raft; import \"testing\"\nfunc TestEarlier(t *testing.T) { t.Fatal(\"no\") }";
    lab.write("src/raft/a_test.go", failing);
    let mut command = lab.command(".", "test --go-test -- -run Earlier|Deadlock");
    let mut child =
        command.env("TMPDIR", "tmp").stdout(Stdio::piped()).stderr(Stdio::null()).spawn().unwrap();
    while !lab.path("src/raft/stuck").exists() {
        assert_eq!(child.try_wait().unwrap(), None);
        thread::sleep(Duration::from_millis(50));
    }
    kill_process(Pid::from_child(&child), Signal::INT).unwrap();
    let output = child.wait_with_output().unwrap();
    let report = text(&output.stdout);
    assert_eq!(output.status.code(), Some(130), "{report}");
    for part in [
        "TestEarlier failed",
        "TestDeadlock was still running when it was interrupted. 1 goroutine waited for a lock at raft.go",
        "1 RPC handler of n1 never returned",
        "Of 2 test runs, 1 failed",
    ] {
        assert_has(&report, part);
    }
}

#[test]
#[ignore = "needs Go; `cargo xtask test --all` runs it"]
fn labs_without_modules_are_recorded() {
    for import in ["labrpc", "../labrpc"] {
        let lab = Lab::new();
        fs::remove_file(lab.path("src/go.mod")).unwrap();
        lab.replace("lab/labrpc", import);
        lab.replace("PrevLog", "PreLog");
        lab.replace("processReq", "ProcessReq");
        lab.replace("Network) Cleanup", "Network) Close");
        lab.replace("network.Cleanup", "network.Close");
        lab.replace("\n", "\r\n");
        symlink(lab.path("src"), lab.path("link")).unwrap();
        let result = lab.test("link/raft", "-- -run IgnoresPrevious", 1);
        assert_eq!(result["failure"]["property"], "previous-entry");
    }
}

#[test]
#[ignore = "needs Go; `cargo xtask test --all` runs it"]
fn the_servers_program_is_built_outside_the_lab() {
    let lab = Lab::new();
    fs::rename(lab.path("src/raft"), lab.path("src/raft1")).unwrap();
    lab.write("src/main/raft1d.go", "package main\nfunc main() {}\n");
    lab.write("src/main/raft1d", "an outdated build");
    let start = r#"package raft; import "os/exec"
        func init() { if err := exec.Command("../main/raft1d").Run(); err != nil { panic(err) } }"#;
    lab.write("src/raft1/daemon_test.go", start);
    let before = files(lab.0.path());
    lab.test(".", "-- -run Correct$", 0);
    assert_eq!(files(lab.0.path()), before);
}

#[test]
#[ignore = "needs Go; `cargo xtask test --all` runs it"]
fn a_lab_that_cannot_be_checked_gets_the_reason() {
    let lab = Lab::new();
    let reason = |words| lab.test(".", words, 2)["reason"].take();
    assert_has(reason("-- -run 9Z"), "no test ran");
    assert_has(reason("-- -run WithoutRPCs"), "no RPC between servers");
    for (old, new, expected) in [
        ("const nobody", "const noone", "undefined: nobody"),
        ("processReq", "route", "it has no method Network.processReq"),
        ("svcMeth", "procedure", "its struct reqMsg has no field svcMeth"),
    ] {
        lab.replace(old, new);
        assert_has(reason("--"), expected);
    }
}

#[test]
fn a_missing_go_or_lab_is_named() {
    let lab = Lab::new();
    let run = |folder| {
        printed(lab.command(folder, "test --go-test --json").env("PATH", lab.path("bin")), 2)
    };
    assert_has(run("."), "Go is not installed");
    assert_has(run("tmp"), "there is no Raft lab in");
    fs::remove_dir_all(lab.path("src/labrpc")).unwrap();
    assert_has(run("."), "labrpc.go is missing");
}

#[test]
#[ignore = "needs Go; `cargo xtask test --all` runs it"]
fn our_go_passes_gofmt_and_vet() {
    let lab = Lab::new();
    let ours = Path::new(ROOT).join("tools/tester/go");
    assert_eq!(printed(Command::new("gofmt").arg("-l").args([&ours, &lab.path("src")]), 0), "");
    lab.write("src/instrument/main.go", raftbank_tester::go_lab::INSTRUMENTER);
    lab.write("src/labrpc/recorder.go", raftbank_tester::go_lab::RECORDER);
    lab.replace("type reqMsg struct {", "type reqMsg struct { raftbank *raftbankCall");
    printed(Command::new("go").args(["vet", "./..."]).current_dir(lab.path("src")), 0);
}
