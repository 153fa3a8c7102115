//! Tests of real-world input: collector prefixes, several files, skewed clocks, and several tests
//! in one log.

use super::*;
use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed};
use test_effort::effort;

fn analyze(files: &[(&str, &str)]) -> Analysis {
    let mut set = FileSet::new(&Options::default());
    for (name, text) in files {
        set.begin_file(name);
        text.as_bytes().chunks(7).for_each(|piece| assert!(set.push(piece)));
    }
    Examination::new(set.finish().unwrap()).analyze()
}

fn readings(log: &Log) -> Vec<String> {
    (0..log.events.len()).map(|event| log.reading(event)).collect()
}

fn times_ms(log: &Log) -> Vec<u64> {
    log.events.iter().map(|event| event.at_us / 1000).collect()
}

const HASHICORP_LEADS: &str = r#"{"@level":"info","@message":"election won","@module":"raft","@timestamp":"2031-05-06T07:08:09.000000Z","tally":2,"term":4}"#;

#[test]
fn prefixes_are_removed_and_name_the_server() {
    let quoted = serde_json::to_string(HASHICORP_LEADS).unwrap();
    for (line, server) in [
        (format!("\x1b[32mvault-2  |\x1b[0m     {HASHICORP_LEADS}"), "vault-2"),
        (
            format!("[pod/vault-2/vault] 2031-05-06T07:08:09.000000001Z {HASHICORP_LEADS}"),
            "vault-2",
        ),
        (format!("May  6 09:08:09 host2 vault[7]: {HASHICORP_LEADS}"), "host2"),
        (format!("2031-05-06T09:08:09+0200 host2 vault[7]: {HASHICORP_LEADS}"), "host2"),
        (format!("Tue 2031-05-06 09:08:09 CEST host2 vault[7]: {HASHICORP_LEADS}"), "host2"),
        (format!("2031-05-06T07:08:09.000000001Z stderr F {HASHICORP_LEADS}"), "a"),
        (format!("{HASHICORP_LEADS},"), "a"),
        (format!("b.log:12:{HASHICORP_LEADS}"), "b.log"),
        (format!(r#"{{"log":{quoted},"stream":"stderr","time":"2031-05-06T07:08:09Z"}}"#), "a"),
        (format!(r#"{{"_HOSTNAME":"host2","MESSAGE":{quoted}}}"#), "host2"),
    ] {
        let log = analyze(&[("a.log.1", &line)]).report.log;
        let event = log.event_of_line(1).expect(&line);
        assert_eq!(log.reading(event), format!("{server} becomes leader in term 4"), "{line}");
        assert_eq!(log.contexts()[event].time.unwrap().to_string(), "07:08:09", "{line}");
    }
}

#[test]
fn go_test_json_and_the_colours_of_grep_are_removed() {
    let output = |text: &str| format!(r#"{{"Action":"output","Test":"T","Output":"{text}\n"}}"#);
    let log = [
        output("1 LEAD a \\u001b[31m\\u001b[Kterm\\u001b[m\\u001b[K=4"),
        output("2 LEAD b term=4"),
    ];
    assert_eq!(finding_texts(&log.join("\n")), "a and b both led term 4.");
}

#[test]
fn dates_zones_and_midnight_order_the_servers() {
    for log in [
        "2031/05/06 23:59:59.5 LEAD a term=1\n2031/05/07 00:00:00.5 LEAD b term=2",
        "23:59:59.5 LEAD a term=1\n00:00:00.5 LEAD b term=2",
        "2031-05-06T22:00:00.5Z LEAD b term=2\n2031-05-06T23:59:59.5+02:00 LEAD a term=1",
    ] {
        let log = report(log).log;
        assert_eq!((log.name(log.events[0].server), times_ms(&log)), ("a", vec![0, 1000]));
    }
}

#[test]
fn the_zero_bytes_of_a_truncated_file_are_skipped() {
    let text = "\0".repeat(5000) + "1 LEAD a term=1\n2 LEAD b term=1\0\n";
    assert_eq!(finding_texts(&text), "a and b both led term 1.");
}

#[test]
fn parts_of_a_test_share_a_cluster_while_terms_continue() {
    let log = |term| {
        format!(
            "=== RUN T\nTest: a ...\n1 LEAD S1 term=1\n2 APPLY S1 index=1 value=x\n... Passed\n\
             Test: b ...\n3 LEAD S2 term={term}\n4 APPLY S2 index=1 value=y\n"
        )
    };
    assert_eq!(finding_texts(&log(2)), "S1 and S2 applied different entries at index 1.");
    assert_eq!(finding_texts(&log(1)), "");
}

#[test]
fn a_copy_of_a_file_or_a_missing_title_makes_no_second_leader() {
    let leads = HASHICORP_LEADS.replace(".000000Z", ".123456Z");
    let analysis = analyze(&[("a", &leads), ("copy", &leads)]);
    assert_eq!((analysis.outcome, analysis.suspicions.len()), (Outcome::CannotTell, 1));
    assert_eq!(
        finding_texts("Test (3A): a ...\n1 LEAD a term=1\n... Passed\n2 LEAD b term=1\n"),
        ""
    );
}

#[test]
fn rotated_files_are_put_in_order() {
    let new = "10:00:05.0 FOLLOW a term=7\n";
    let analysis = analyze(&[("a.log", new), ("a.log.1", "10:00:00.0 LEAD a term=6\n")]);
    let expected = ["a becomes leader in term 6", "a becomes follower in term 7"];
    assert_eq!(readings(&analysis.report.log), expected);
    assert_eq!((analysis.outcome, analysis.suspicions.len()), (Outcome::Holds, 0));
}

#[test]
fn a_clock_that_restarts_keeps_its_servers_order() {
    let log = report(
        "100 LEAD a term=1\n900 CRASH a\n950 LEAD b term=2\n0 START a term=1\n40 FOLLOW a term=2\n",
    )
    .log;
    assert_eq!(times_ms(&log), [100, 900, 950, 950, 990]);
    assert!(log.events.is_sorted_by_key(|event| event.line));
}

#[test]
fn an_answer_is_not_shown_before_its_request() {
    let ahead = "11:00:00.10 VOTE a -> b term=2\n11:00:00.30 LEAD a term=2\n";
    let log = analyze(&[("a", ahead), ("b", "10:00:00.20 GRANT b -> a term=2\n")]).report.log;
    assert_eq!(readings(&log)[1], "b votes for a in term 2");
    assert!(log.notices()[0].contains("disagree by about 60 min"), "{:?}", log.notices());
}

#[test]
fn files_that_each_hold_a_cluster_are_checked_separately() {
    let run = |leader, other| format!("1 LEAD {leader} term=1\n2 FOLLOW {other} term=1\n");
    let analysis = analyze(&[("1.log", &run("a", "b")), ("2.log", &run("b", "a"))]);
    assert_eq!((analysis.outcome, analysis.diagnoses.len()), (Outcome::Holds, 2));
}

#[test]
fn each_test_has_its_own_servers_and_verdict() {
    let starts =
        |count| (0..count).map(|server| format!("1 START S{server} term=0\n")).collect::<String>();
    let text = format!(
        "{}Test: five ...\n2 LEAD S4 term=1\n  ... Passed\n{}Test: three ...\n\
         3 APPEND S4 -> S0 term=1\n4 LEAD S1 term=1\n--- FAIL: TestThree (1s)\n    x_test.go:9: why\n",
        starts(5),
        starts(3)
    );
    let Analysis { report, outcome, .. } = analyze(&[("", &text)]);
    let sizes: Vec<_> = report.log.runs().iter().map(|run| run.servers.len()).collect();
    assert_eq!((outcome, sizes), (Outcome::Holds, vec![5, 3]));
    let tests: Vec<_> = report
        .log
        .tests()
        .iter()
        .map(|test| (&*test.name, test.passed, test.lines.len()))
        .collect();
    assert_eq!(tests, [("Test: five", Some(true), 0), ("TestThree", Some(false), 2)]);
}

#[test]
fn empty_restarts_within_a_test_do_not_hide_a_violation() {
    let text = "Test (3C): restart ...\n1 LEAD a term=1\n1 FOLLOW b term=1\n2 CRASH a\n2 CRASH b\n\
                3 START a term=0\n3 START b term=0\n4 LEAD b term=1\n";
    assert_eq!(finding_texts(text), "a and b both led term 1.");
}

#[test]
fn indexes_may_begin_at_zero() {
    let text = "1 LEAD a term=1\n2 STORE a index=0 term=1\n2 STORE b index=0 term=1\n3 COMMIT a index=0\n\
                4 VOTE c -> b term=2 last=-1 lastterm=0\n5 LEAD c term=2\n";
    assert_eq!(finding_texts(text), "c led term 2 without entry 0, which a had committed.");
}

#[test]
fn regressions_long_after_a_restart_are_violations() {
    let lines = "0 START a term=0\n1 FOLLOW a term=1\n2 CRASH a\n3 START a term=1\n900 FOLLOW a term=6\n\
                901 COMMIT a index=8\n";
    assert_eq!(
        finding_texts(&format!("{lines}5000 FOLLOW a term=4\n")),
        "a's term went back from 6 to 4."
    );
    let text = format!("{lines}5000 COMMIT a index=2\n");
    assert_eq!(finding_texts(&text), "a's commit index went back from 8 to 2.");
}

#[test]
fn a_violation_that_missing_lines_could_explain_is_a_suspicion() {
    let text = "0 START a term=0\n1 LEAD a term=1\n2 APPLY a index=1\n3 COMMIT a index=2\n3 APPLY a index=2\n\
                4 COMMIT a index=1\n4 APPLY a index=1\n";
    let analysis = analyze(&[("", text)]);
    assert_eq!((analysis.outcome, analysis.suspicions.len()), (Outcome::CannotTell, 2));
    assert!(analysis.suspicions[0].reason.contains("restarted"));
}

#[test]
fn etcd_lines_with_a_benign_explanation_are_suspicions() {
    let vote = |to| {
        format!(
            "aaaa0001 [logterm: 2, index: 9, vote: 0] cast MsgVote for {to} [logterm: 2, index: 9] at term 3"
        )
    };
    let restart =
        "newRaft aaaa0001 [peers: [], term: 2, commit: 9, applied: 0, lastindex: 9, lastterm: 2]";
    let leads = |id, voter| {
        format!(
            "{id} received MsgVoteResp from {voter} at term 2\nraft: {id} became leader at term 2"
        )
    };
    for (lines, reason) in [
        (vec![vote("bbbb0002"), restart.to_owned(), vote("cccc0003")], "before it saved"),
        (vec![leads("aaaa0001", "bbbb0002"), leads("cccc0003", "dddd0004")], "two clusters"),
    ] {
        let text: String = lines.iter().map(|line| format!("raft: {line}\n")).collect();
        let analysis = analyze(&[("", &text)]);
        assert_eq!(analysis.doubt, Some(Doubt::Suspicion), "{text}");
        assert!(analysis.suspicions[0].reason.contains(reason), "{:?}", analysis.suspicions);
    }
}

#[test]
fn etcd_restored_from_a_backup_is_another_cluster() {
    let lines = |leader: &str| {
        let start = |id| {
            format!(
                "raft: newRaft {id} [peers: [], term: 1, commit: 2, applied: 2, lastindex: 2, lastterm: 1]\n"
            )
        };
        let elected = |id| format!("raft.node: {id} elected leader {leader} at term 2\n");
        [start("aaaa0001"), start("bbbb0002"), elected("aaaa0001"), elected("bbbb0002")].concat()
    };
    let analysis = analyze(&[("", &(lines("aaaa0001") + &lines("bbbb0002")))]);
    assert_eq!((analysis.outcome, analysis.diagnoses.len()), (Outcome::Holds, 2));
}

#[test]
fn a_file_is_matched_to_the_only_address_it_never_mentions() {
    let fails = |peers: [u8; 2]| {
        let line = |peer| {
            format!(
                r#"{{"@level":"error","@message":"failed to heartbeat to","@module":"raft","peer":"10.0.0.{peer}:8300"}}"#
            )
        };
        peers.map(line).join("\n")
    };
    let log =
        analyze(&[("a", &fails([2, 3])), ("b", &fails([1, 3])), ("c", &fails([1, 2]))]).report.log;
    assert_eq!(log.servers, ["a", "b", "c"]);
    assert_eq!(readings(&log)[0], "a cannot reach b");
}

#[test]
fn many_groups_number_their_own_servers() {
    let line = |region: u32| {
        format!(
            "[2031/05/06 07:08:09.000 +00:00] [INFO] [raft.rs:1] [\"became leader at term 6\"] \
             [term=6] [raft_id={}] [region_id={region}]\n",
            region * 10
        )
    };
    let analysis = analyze(&[("", &(1..=300).map(line).collect::<String>())]);
    let log = &analysis.report.log;
    assert_eq!(
        (analysis.outcome, log.runs().len(), log.server_count()),
        (Outcome::Holds, 300, 300)
    );
    assert_eq!(log.reading(log.events.len() - 1), "3000 becomes leader in term 6");
}

/// Generates lines from fragments that exercise the stages after parsing.
fn any_line() -> impl Strategy<Value = String> {
    let prefix = prop::sample::select(vec![
        "",
        "x-1  | ",
        "Jan  1 00:00:00 h u[1]: ",
        "23:59:59 ",
        "2031-05-06T07:08:09Z ",
        "0 ",
        "7 ",
        "9000 ",
        "18446744073709551615 ",
        "99999999999999999999s ",
        "\x1b[",
        "é",
    ]);
    let text = prop::sample::select(vec![
        "START S{a} term=0",
        "START S{a} term={b} last={b} lastterm=1",
        "CRASH S{a}",
        "LEAD S{a} term={b}",
        "FOLLOW S{a} term={b}",
        "VOTE S{a} -> S{b} term={b} last=1 lastterm=1",
        "GRANT S{a} -> S{b} term={a}",
        "APPEND S{a} -> S{b} term=1",
        "ACK S{a} -> S{b} term=1 index={b}",
        "STORE S{a} index={b} term=1 value={a}",
        "COMMIT S{a} index={b}",
        "APPLY S{a} index={b} value={a}",
        "=== RUN T{a}",
        "Test: t",
        "... Passed",
        "--- FAIL: T{b}",
        "S{a} became leader",
        "raft: {a}a became leader at term {b}",
        "raft: {a}a became follower at term {b}",
        "raft: raft.node: {a}a elected leader {b}a at term {a}",
        "starting member {a}a in cluster {b}c",
        "[INFO] raft: Node at h{a}:1 [Candidate] entering Candidate state in term {b}",
        "[INFO] raft: Election won. Tally: {a}",
        "[WARN] raft: Failed to contact h{b}:1 in 1s",
    ]);
    (prefix.clone(), prefix, text, 0..3_u8, 0..4_u8).prop_map(
        |(outer, inner, text, server, peer)| {
            let text = text.replace("{a}", &server.to_string()).replace("{b}", &peer.to_string());
            format!("{outer}{inner}{text}\n")
        },
    )
}

proptest! {
    #![proptest_config(Config { rng_seed: RngSeed::Fixed(1), failure_persistence: None, cases: effort(32, 256), ..Config::default() })]

    #[test]
    fn any_lines_make_one_timeline(files in prop::collection::vec(prop::collection::vec(any_line(), 1..40), 1..4)) {
        let texts: Vec<String> = files.iter().map(|lines| lines.concat()).collect();
        let files: Vec<_> = ["a", "b/a", "c"].into_iter().zip(texts.iter().map(String::as_str)).collect();
        let analysis = analyze(&files);
        let log = &analysis.report.log;
        prop_assert!(log.events.is_sorted_by_key(|event| event.at_us));
        prop_assert_eq!(log.runs().iter().map(|run| run.events.len()).sum::<usize>(), log.events.len());
        prop_assert_eq!(readings(log).len(), log.contexts().len());
        let mut cited = analysis.report.findings.iter().flat_map(|finding| &finding.proof);
        prop_assert!(cited.all(|line| log.locate(*line).is_some() && log.event_of_line(*line).is_some()));
        analysis.report.view_at(u64::MAX);
    }
}
