//! Tests of the evidence in the output of `go test` and of the course's tester.

use super::*;
use TesterFindingKind::{DataRace, Liveness, Other, Panic, Safety, Timeout};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

const PANIC: &str = "\
--- FAIL: TestA (0.00s)
panic: no entry 7 [recovered]
\tpanic: no entry 7

goroutine 6 [running]:
testing.tRunner.func1()
\tC:/Program Files/Go/src/testing/testing.go:12 +0x21
panic({0x58, 0xc0})
\tC:/Program Files/Go/src/runtime/panic.go:10 +0x21
lab/raft.(*Log).at(...)
\tC:/my lab/raft/log.go:30
lab/raft.(*Raft).push.func1.2(0xc0)
a line of another goroutine
\tC:/my lab/raft/raft.go:61 +0x2b fp=0xc0 sp=0xc1 pc=0x45
lab/raft.TestA(0xc0)
\tC:/my lab/raft/test_test.go:27 +0x3f
";

const RACE: &str = "\
==================
WARNING: DATA RACE
Read at 0x00c0 by goroutine 9:
  reflect.Value.Int()
      /go/src/reflect/value.go:9 +0x5
  lab/labgob.(*LabEncoder).Encode()
      /lab/labgob/labgob.go:3 +0x5
  lab/raft.(*Raft).send()
      /lab/raft/raft.go:20 +0x5

Previous write at 0x00c0 by goroutine 8:
  lab/raft.(*Raft).AppendEntries()
      /lab/raft/raft.go:40 +0x5

Goroutine 9 (running) created at:
  lab/raft.Make()
      /lab/raft/raft.go:90 +0x5
==================
";

const HANG: &str = "\
panic: test timed out after 10m0s

goroutine 2 [semacquire, 9 minutes]:
sync.(*WaitGroup).Wait(0xc0)
\t/go/src/sync/waitgroup.go:8 +0x1
lab/raft.(*Raft).elect(0xc0)
\t/lab/raft/raft.go:5 +0x1

goroutine 3 [sync.Mutex.Lock, 9 minutes]:
lab/raft.(*Raft).Snapshot(0xc0)
\t/lab/raft/raft.go:11 +0x1

goroutine 4 [chan send, 9 minutes]:
lab/raft.(*Raft).apply(0xc0)
\t/lab/raft/raft.go:22 +0x1
";

fn findings(output: &str) -> Vec<(TesterFindingKind, String)> {
    let findings = analyze(&format!("=== RUN   TestA\n{output}")).tester_findings;
    findings.into_iter().map(|finding| (finding.kind, finding.text)).collect()
}

#[test]
fn only_a_wrong_result_is_a_violation_even_without_other_lines() {
    let safety = [
        "term 4 has 2 (>1) leaders",
        "apply error: commit index=3 server=1 {2 é} != server=2 <nil>",
        "commit index=3 server=1 7 != server=2 8",
        "server 2 apply out of order 4",
        "server 2 apply out of order, expected index 10, got 19",
        "apply error: server 2 apply out of order 4",
        "apply error: server 2 apply out of order, expected index 10, got 19",
        "apply error: server 1 snapshot doesn't match m.SnapshotIndex",
        "committed values do not match: index 3, 7, 8",
        "committed values at index 3 do not match (7 != 8)",
        "2 committed but no majority",
        "index decreased from 12 to 3",
        "didn't find a value",
        "wrong value 7 committed for index 3; expected [8]",
        "cmd 101 missing in [100 102]",
        "history is not linearizable",
        "get wrong value, key 3, wanted:",
        "Get(a): expected:",
        "0 missing element x 0 1 y in Append result x 0 0 y",
        "duplicate element x 0 1 y in Append result",
        "wrong order for element x 0 1 y in Append result",
        "Put in minority completed",
        "Reliable: Wrong number of puts: server 3 clnts &{4 0}",
    ];
    let liveness = [
        "expected one leader, got none",
        "one(10) failed to reach agreement",
        "only 2 decided for index 4; wanted 3",
        "servers disagree on term",
        "leader2 rejected Start()",
        "test took longer than 120 seconds",
        "Put did not complete",
    ];
    let other = [
        "expected no leader, but 1 claims to be leader",
        "got index 2 but expected 1",
        "some have committed before Start()",
        "too many RPCs (90) for 10 entries",
        "Log size too large",
    ];
    for (kind, messages) in [(Safety, &safety[..]), (Liveness, &liveness), (Other, &other)] {
        for message in messages {
            for text in [
                format!("--- FAIL: TestA (1.00s)\n    config.go:9: {message}\nFAIL\n"),
                format!("=== RUN   TestA\r\n\t/lab/porcupine.go:9: {message}\r\n"),
                format!("Fatal: {message}\n        /lab/test.go:9\n--- FAIL: TestA (1.00s)\n"),
                format!(r#"{{"Action":"output","Output":"    a_test.go:9: {message}\n"}}"#),
            ] {
                let analysis = analyze(&text);
                let kinds: Vec<_> =
                    analysis.tester_findings.iter().map(|finding| finding.kind).collect();
                let outcome = if kind == Safety { Outcome::Broken } else { Outcome::CannotTell };
                assert_eq!((kinds, analysis.outcome), (vec![kind], outcome), "{text}");
            }
        }
    }
}

#[test]
fn an_apply_error_is_found_after_any_prefix() {
    for prefix in ["", "2031/05/06 07:00:01 ", "07:00:01.5 server.go:9: ", "[raft] ", "S1 sends"] {
        let text = format!("{prefix}apply error: commit index=3 server=1 7 != server=2 8\n");
        assert_eq!(analyze(&text).outcome, Outcome::Broken, "{text}");
    }
}

#[test]
fn a_students_lines_are_not_the_testers() {
    for output in [
        "raft.go:9: 2 committed but no majority\n--- FAIL: TestA (1.00s)\n",
        "server.go:9: didn't find a value\n--- FAIL: TestA (1.00s)\n",
        "apply error: the channel is full\n",
        "    a_test.go:9: history is not linearizable\n--- PASS: TestA (1.00s)\n",
        "panic: only a remark\n--- PASS: TestA (1.00s)\n",
    ] {
        assert_eq!(findings(output), [], "{output}");
    }
}

#[test]
fn stack_traces_give_the_students_source_lines() {
    for (output, kind, text) in [
        (PANIC, Panic, "panicked at log.go:30 (at), called from raft.go:61 (push): no entry 7."),
        ("fatal error: stack overflow", Panic, "died of a fatal error: stack overflow."),
        (
            &RACE.repeat(2),
            DataRace,
            "has a data race between a read at raft.go:20 (send) and a write at raft.go:40 \
             (AppendEntries).",
        ),
        (
            HANG,
            Timeout,
            "was still running when go test timed out after 10m0s. 1 goroutine waited for a lock \
             at raft.go:11 (Snapshot). 1 goroutine waited to send at raft.go:22 (apply).",
        ),
    ] {
        assert_eq!(findings(output), [(kind, format!("TestA {text}"))]);
    }
}

#[test]
fn a_panic_comes_before_earlier_failures() {
    let output = format!("config.go:9: term 4 has 2 (>1) leaders\n{RACE}{PANIC}");
    let kinds: Vec<_> = findings(&output).into_iter().map(|finding| finding.0).collect();
    assert_eq!(kinds, [Panic, DataRace, Safety]);
}

#[test]
fn a_production_servers_panic_is_not_a_test() {
    let text = "raft2031/05/06 09:10:01 INFO: a1b2c3d4e5f60718 became leader at term 7\n\
                panic: runtime error: index out of range [3] with length 3\n";
    assert_eq!(report(text).log.tests(), []);
}

#[test]
fn a_tests_name_cannot_add_to_the_recommended_command() {
    let analysis = analyze("--- FAIL: TestA;reboot (1.00s)\nconfig.go:9: servers disagree on term");
    assert!(analysis.recording_advice.unwrap().ends_with("raftbank test --go-test"));
}

fn damaged_line() -> impl Strategy<Value = String> {
    let others = "Test (3A): a ...\n... Passed -- 1.0 3\nFAIL a 1.0s\nFatal: Get(a): expected:\n\
                  001000 LEAD S9 became leader in T1\n090000 VOTE S1 voted for S0 in T1";
    let lines: Vec<_> = [PANIC, RACE, HANG, others].into_iter().flat_map(str::lines).collect();
    (prop::sample::select(lines), 0..120_usize, "[\\x07é(:. 9]{0,2}")
        .prop_map(|(line, length, tail)| line[..length.min(line.len())].to_owned() + &tail)
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn damaged_output_gives_plain_text_and_real_lines(
        lines in prop::collection::vec(damaged_line(), 0..40),
    ) {
        let analysis = analyze(&format!("=== RUN TestA\n{}", lines.join("\n")));
        for finding in &analysis.tester_findings {
            prop_assert!(!finding.text.contains(char::is_control));
            let log = &analysis.report.log;
            prop_assert!(finding.lines.iter().all(|line| log.line(*line).is_some()));
        }
    }
}
