//! Tests `raftbank check` with several files, folders, gzip and patterns, and the form of its report.

use super::{lines, raftbank, text};
use flate2::{Compression, write::GzEncoder};
use serde_json::json;
use std::fs;
use std::io::Write;
use std::process::Output;

fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::fast());
    encoder.write_all(bytes).unwrap();
    encoder.finish().unwrap()
}

/// Checks a folder with these files.
fn check(files: &[(&str, &[u8])], options: &[&str]) -> Output {
    let folder = tempfile::tempdir().unwrap();
    for (name, content) in files {
        let path = folder.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, content).unwrap();
    }
    raftbank(&[&["check", folder.path().to_str().unwrap()], options].concat())
}

#[test]
fn a_folder_is_read_and_cited_by_file_and_line() {
    let packed = gzip(b"noise\n10 LEAD S2 term=4\n");
    let files: [(&str, &[u8]); 4] = [
        ("a.log", b"20 LEAD S1 term=4"),
        ("old/b.log.gz", &packed),
        ("wal", b"\x14\0\0\0\x08"),
        (".hidden", b"30 LEAD S3 term=4"),
    ];
    let output = check(&files, &[]);
    let printed = text(&output.stdout);
    assert_eq!(output.status.code(), Some(1), "{printed}");
    for part in ["S2 and S1 both led term 4.", "old/b.log.gz:2  10 LEAD", "wal is not text"] {
        assert!(printed.contains(part), "{printed}");
    }
    let [json] = lines(&check(&files, &["--json"])).try_into().unwrap();
    assert_eq!((&json["verdict"], &json["servers"]), (&json!("broken"), &json!(["S1", "S2"])));
    let expected = json!({
        "file": "old/b.log.gz", "line": 2, "text": "10 LEAD S2 term=4",
        "read_as": "S2 becomes leader in term 4",
    });
    assert_eq!(json["findings"][0]["proof"][1], expected);
}

#[test]
fn nothing_checked_is_no_all_clear() {
    let log = b"=== RUN   TestOne\n10 COMMIT S1 index=1\n--- FAIL: TestOne (1.00s)\n";
    let output = check(&[("a.log", log)], &["--verbose"]);
    let printed = text(&output.stdout);
    assert_eq!(output.status.code(), Some(2));
    assert!(printed.starts_with("TestOne failed"), "{printed}");
    assert!(printed.contains("print LEAD") && !printed.contains("No violation was"), "{printed}");
    let [json] = lines(&check(&[("a.log", log)], &["--json"])).try_into().unwrap();
    assert_eq!((&json["ok"], &json["verdict"]), (&json!(false), &json!("cannot-tell")));
}

#[test]
fn patterns_give_other_wordings_a_meaning() {
    let files: [(&str, &[u8]); 1] =
        [("a.log", b"Knoten 1 gewinnt Runde 3\nKnoten 2 gewinnt Runde 3\n")];
    let pattern = "LEAD=Knoten {server} gewinnt Runde {term}";
    assert!(!text(&check(&files, &[]).stdout).contains("Knoten"));
    let unread = check(&files, &["--verbose"]);
    assert_eq!(unread.status.code(), Some(2));
    assert!(text(&unread.stdout).contains("2×  Knoten {"), "{unread:?}");
    let mut file = tempfile::NamedTempFile::new().unwrap();
    write!(file, "\u{feff}# Wahlen\r\n{pattern}\r\n").unwrap();
    for options in [["--line", pattern], ["--patterns", file.path().to_str().unwrap()]] {
        let printed = text(&check(&files, &options).stdout);
        assert!(printed.starts_with("1 and 2 both led term 3."), "{printed}");
        assert!(printed.contains("read as: 2 becomes leader in term 3"), "{printed}");
    }
    write!(file, "WIN=x").unwrap();
    let refused = check(&files, &["--patterns", file.path().to_str().unwrap()]);
    assert_eq!(refused.status.code(), Some(2));
    assert!(text(&refused.stderr).contains("line 3"), "{refused:?}");
}

#[test]
fn the_size_limit_counts_unpacked_bytes() {
    // Members of a gzip file may follow each other.
    let mut packed = gzip(b"10 LEAD S1 term=4\n");
    packed.extend(gzip(&[b'x'; 1 << 20]).repeat(300));
    packed.extend(gzip(b"\n20 LEAD S2 term=4\n"));
    let files = [("a.gz", &packed[..]), ("b.log", b"15 LEAD S3 term=4\n")];
    let [json] = lines(&check(&files, &["--json"])).try_into().unwrap();
    assert_eq!((&json["cut"], &json["events"]), (&json!(true), &json!(2)));

    // The large file has kept its end, and has left room for the small one after it.
    let finding = &json["findings"][0];
    assert_eq!(finding["text"], "S3 and S2 both led term 4.");
    assert_eq!((&finding["file"], &finding["line"]), (&json!("a.gz"), &json!(3)));
    assert_eq!(json["notices"][0], "The limit of 256 MB was hit: a.gz was read from line 3.");
}

#[test]
fn a_damaged_file_is_read_as_far_as_it_goes() {
    let packed = gzip(b"10 LEAD S1 term=4\n20 LEAD S1 term=5\n");
    let printed = text(&check(&[("a.gz", &packed[..packed.len() - 4])], &[]).stdout);
    assert!(
        printed.contains("a.gz is damaged or cut off") && printed.contains("2 events"),
        "{printed}"
    );
    assert!(text(&check(&[], &[]).stderr).contains("the folder has no files"));
}

#[test]
fn the_default_report_fits_a_screen_and_leaves_coverage_to_verbose() {
    let folders = ["tests/data/production-logs", "tests/data/student-logs"];
    let cases: Vec<_> = folders.iter().flat_map(|folder| fs::read_dir(folder).unwrap()).collect();
    assert!(cases.len() > 20);
    for case in cases {
        let printed = text(&raftbank(&["check", case.unwrap().path().to_str().unwrap()]).stdout);
        let rows = printed.lines().map(|line| line.chars().count().div_ceil(120).max(1));
        assert!(rows.sum::<usize>() <= 30 && !printed.contains("not checked:"), "{printed}");
    }
    let output = raftbank(&["check", "-v", "tests/data/production-logs/outage-length"]);
    let printed = text(&output.stdout);
    assert!(printed.starts_with("The cluster could not commit for"), "{printed}");
    for part in ["not checked:", "read as:", "Times are in UTC"] {
        assert!(printed.contains(part), "{printed}");
    }
}

#[test]
fn many_runs_are_counted() {
    let run = |number| format!("=== RUN   Test{number}\n1 LEAD S1 term=1\n");
    let log: String = (0..300).map(run).collect();
    let printed = text(&check(&[("a.log", log.as_bytes())], &[]).stdout);
    assert!(printed.contains("300 runs in all: 300 steady."), "{printed}");
    assert!(printed.lines().count() <= 30, "{printed}");
}

#[test]
fn a_test_that_ends_in_log_fatal_has_failed() {
    let log = "=== RUN   TestA\n--- PASS: TestA (3.00s)\n=== RUN   TestB\n\
               2031/05/06 10:00:00 out of sync\nexit status 1\nFAIL\t6.5840/raft\t4.1s\n";
    let printed = text(&check(&[("a.log", log.as_bytes())], &[]).stdout);
    assert!(printed.starts_with("TestB failed"), "{printed}");
    assert!(printed.contains("1 test failed, and 1 passed."), "{printed}");
}

#[test]
fn json_has_outages_and_names_beside_the_released_ids() {
    let run = |case| {
        let path = format!("tests/data/production-logs/{case}");
        lines(&raftbank(&["check", "--json", &path]))[0]["runs"][0].take()
    };
    let outage = &run("outage-length")["outages"][0];
    let [least, most] = ["least_us", "most_us"].map(|bound| outage[bound].as_u64().unwrap());
    assert!(33_000_000 < least && least <= most && most < 37_000_000, "{outage}");

    let run = run("short-timeout");
    let timelines = run["server_timelines"].as_array().unwrap();
    let named = timelines.iter().find(|timeline| timeline["name"] == "m2").unwrap();
    assert_eq!(named["server"], "7ad04e19c3b85622");
    assert!(run["servers"].as_array().unwrap().contains(&named["server"]), "{run}");
}

#[test]
fn a_safety_failure_that_only_the_tester_shows_is_a_finding() {
    let log = "tests/data/student-logs/tester-apply-error.log";
    let output = raftbank(&["check", log]);
    let printed = text(&output.stdout);
    assert_eq!(output.status.code(), Some(1));
    assert!(printed.lines().next().unwrap().contains("index 2"), "{printed}");
    assert!(printed.contains("--go-test") && !printed.contains("No invariant"), "{printed}");
    let [json] = lines(&raftbank(&["check", "--json", log])).try_into().unwrap();
    assert_eq!((&json["verdict"], &json["findings"][0]["line"]), (&json!("broken"), &json!(10)));
}

#[test]
fn a_failure_of_raftbank_test_comes_first_with_its_proof() {
    let printed = text(&raftbank(&["check", "tests/data/tester/stale_read.log"]).stdout);
    let (first, _) = printed.split_once("\n\n").unwrap();
    assert!(first.contains("although") && first.contains(" ANSWER "), "{printed}");
    assert!(!printed.contains("RAFTBANK FAILED") && !printed.contains("no violation"), "{printed}");
}

/// The excerpts were written for this test, and their expected results are model-labelled.
#[test]
fn an_excerpt_gets_only_what_the_reader_recognised() {
    for (name, code, expected) in [
        ("lost-election-no-outage", 0, "cannot tell whether the cluster could commit before"),
        ("no-cluster-leader-no-outage", 0, "so it cannot tell whether writes succeeded"),
        ("kraft-leader-resigns", 2, "1 led epoch 12; no successor was recognised."),
        ("kraft-leader-replaced", 0, "2 leads epoch 13 at the end."),
        ("leader-named-behind-export-prefix", 2, "The last recognised leader is consul-server-1."),
        ("export-without-pod", 2, "The last recognised leader is n2."),
        ("late-step-down", 2, "09:00:01  1111aaaa1111aaaa stepped down. (line 1)"),
        ("consul-leader-changes", 2, "09:04:10  n3 led"),
        // This file is named after one of the leaders that it announces.
        ("n2", 2, "09:00:03  n3 led"),
        ("consul-follower-log-mismatch", 2, "read as HashiCorp Raft"),
        ("nomad-without-events", 2, "looks like a log of HashiCorp Raft"),
        ("vault-without-events", 2, "looks like a log of HashiCorp Raft"),
        ("kafka-renounces", 2, "looks like a log of KRaft"),
        ("etcd-without-events", 2, "looks like a log of etcd"),
        ("tikv-without-events", 2, "looks like a log of raft-rs"),
        ("etcd-every-write-times-out", 0, "8×  publish error: etcdserver: request timed out"),
        ("etcd-peer-name-rejected", 0, "does not match any of DNSNames"),
        ("etcd-two-members", 0, "there are two members, so a majority needs both"),
        ("etcd-slowest-sync", 2, "the longest delay was 8.4 s.\n        2  W | wal: sync"),
        ("etcd-json-on-several-lines", 2, "Put each record on one line"),
        ("etcd-start-printed-twice", 2, "could commit. No line was recognised as naming a leader"),
        ("kraft-unknown-host", 2, "ctrl-b\".\n  As far as 1 knows"),
        ("kraft-unknown-host", 2, "The peer's name does not resolve."),
        ("nomad-leader-refuses", 2, "4647: getsockopt: connection refused (line 1)"),
        ("etcd-handover", 0, "in a planned handover"),
        ("kraft-handover", 0, "stepped down for a planned shutdown"),
        ("tikv-handover", 2, "started a planned leadership transfer"),
    ] {
        let output = raftbank(&["check", "-v", &format!("tests/data/logs/excerpts/{name}.log")]);
        let printed = format!("{}{}", text(&output.stdout), text(&output.stderr));
        assert_eq!(output.status.code(), Some(code), "{name}: {printed}");
        assert!(printed.contains(expected), "{name}: {printed}");
        for wrong in ["no outage", "no line names", "print ", "timer", "raft of your own"] {
            assert!(!printed.to_lowercase().contains(wrong), "{name}: {printed}");
        }
    }
}

#[test]
fn a_limit_that_was_hit_is_named_in_the_summary() {
    let log: String = (1..=26).map(|term| format!("{term} LEAD S{term} term={term}\n")).collect();
    let output = check(&[("a.log", log.as_bytes())], &[]);
    let printed = text(&output.stdout);
    assert_eq!(output.status.code(), Some(2), "{printed}");
    assert!(printed.contains("a part of the log is beyond a limit"), "{printed}");
    assert!(printed.contains("The limit of 25 servers was hit at line 26"), "{printed}");
}

fn full_report(log: &[u8]) -> String {
    String::from_utf8(check(&[("a.log", log)], &["-v"]).stdout).unwrap()
}

#[test]
fn a_planned_handover_gets_no_advice_about_timers() {
    let run = |form| raftbank(&["run", "tests/data/logs/planned_handovers.txt", form]).stdout;
    let [printed, traced] = ["--lines", "--trace"].map(run);
    for log in [&printed, &traced] {
        let report = full_report(log);
        assert!(report.contains("There were 3 planned handovers."), "{report}");
    }

    // Earlier releases printed no line for a handover.
    let unmarked = text(&printed).replace("HANDOVER", "NOTE").into_bytes();
    for log in [printed, traced, unmarked, fs::read("docs/log-samples/example.log").unwrap()] {
        let report = full_report(&log);
        assert!(!report.contains("timer") && !report.contains("timed out"), "{report}");
    }
}

#[test]
fn a_failed_handover_does_not_explain_a_later_change_of_leader() {
    for end in ["200 CRASH S1", "3000 FOLLOW S1 term=2"] {
        let log = format!("1 LEAD S1 term=1\n100 HANDOVER S1 -> S2\n{end}\n3010 LEAD S3 term=2\n");
        let report = full_report(log.as_bytes());
        assert!(report.contains("changed once") && !report.contains("planned"), "{report}");
    }
}

#[test]
fn a_failure_that_the_tester_recorded_is_not_doubted() {
    let report = full_report(&fs::read("tests/released/610e3e1/test/failure.log").unwrap());
    assert!(report.contains("key 0 does not exist") && !report.contains("Cannot tell"), "{report}");
}
