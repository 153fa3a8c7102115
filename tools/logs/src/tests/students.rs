//! Tests of the diagnosis of students' logs: what it says, and what it must not guess.

use super::*;

macro_rules! case {
    ($name:literal) => {
        include_str!(concat!("../../../../tests/data/student-logs/", $name, ".log"))
    };
}

fn causes(text: &str) -> Vec<CauseKind> {
    analyze(text)
        .diagnoses
        .iter()
        .flat_map(|diagnosis| &diagnosis.causes)
        .map(|cause| cause.kind)
        .collect()
}

fn readings(text: &str) -> Vec<String> {
    let log = analyze(text).report.log;
    (0..log.events.len()).map(|event| log.reading(event)).collect()
}

#[test]
fn an_apply_error_is_a_violation_although_the_servers_print_none() {
    let analysis = analyze(case!("tester-apply-error"));
    assert_eq!(analysis.outcome, Outcome::Broken);
    assert_eq!(analysis.report.verdicts[Property::CommittedAgree as usize].broken, 1);
    let [finding] = analysis.tester_findings.try_into().unwrap();
    assert!(
        finding.text.ends_with("at index 2, server 2 applied 57, but server 0 had applied 41.")
    );
    assert_eq!(finding.lines, [10]);
    assert!(analysis.recording_advice.unwrap().ends_with("raftbank test --go-test -- -run 3B"));
}

#[test]
fn a_panic_is_not_blamed_on_elections() {
    let text = case!("panic-blamed-on-elections");
    let analysis = analyze(text);
    assert_eq!(
        analysis.tester_findings[0].text,
        "Test (3C): Figure 8 (unreliable) panicked at raft.go:412 (pushEntries): index out of \
         range [31] with length 17."
    );
    assert_eq!((analysis.outcome, analysis.recording_advice), (Outcome::CannotTell, None));
    assert_eq!(analysis.diagnoses[0].headline, "The last recognised leader is S1 in term 16.");
    assert_eq!(causes(text), []);
}

#[test]
fn a_students_own_panic_fails_its_test_only() {
    let text = case!("own-panic-hidden");
    let untitled = text.replace("Test (2A): election after network failure ...\n", "");
    let in_make = untitled.replace("S0 becomes leader in term 1", "");
    for text in [text, &untitled, &in_make] {
        let analysis = analyze(text);
        let verdicts: Vec<_> = analysis.report.log.tests().iter().map(|test| test.passed).collect();
        assert_eq!(verdicts, [Some(true), Some(false)]);
        assert_eq!((analysis.outcome, analysis.main_run()), (Outcome::CannotTell, Some(1)));
        let [finding] = analysis.tester_findings.try_into().unwrap();
        assert_eq!((finding.test, finding.source.as_deref()), (1, Some("vote.go:71")));
    }
}

#[test]
fn a_start_with_an_election_field_is_no_candidacy() {
    let text = case!("restart-read-as-timeout");
    for wording in ["with electionState", "electionDeadline", "with vote", "as follower election"] {
        let text = text.replace("with electionState", wording);
        let mut candidacies = readings(&text);
        candidacies.retain(|reading| reading.contains("candidate"));
        assert_eq!(candidacies, ["2 becomes candidate in term 1"], "{wording}");
        assert_eq!((causes(&text), analyze(&text).outcome), (vec![], Outcome::CannotTell));
    }
}

#[test]
fn a_handlers_name_and_reply_do_not_reverse_a_vote() {
    for wording in ["vote for", "voted for", "grants vote to"] {
        let text = case!("vote-direction").replace("vote for", wording);
        let readings = readings(&text);
        assert!(readings[1].starts_with("0 votes for 2 in term 1"), "{readings:?}");
        assert!(readings[2].starts_with("1 votes for 2 in term 1"), "{readings:?}");
        let analysis = analyze(&text);
        assert_eq!((analysis.outcome, analysis.suspicions), (Outcome::CannotTell, vec![]));
    }
}

#[test]
fn servers_that_restart_empty_within_a_test_are_the_same_cluster() {
    let text = case!("forgot-everything");
    let much_later = text.replace("\n009", "\n059");
    let second_term = "004000 LEAD Server 2 became leader in term 2\n005500";
    for text in [text, &much_later, &text.replace("005500", second_term)] {
        let analysis = analyze(text);
        assert_eq!((analysis.outcome, analysis.diagnoses.len()), (Outcome::Broken, 1), "{text}");
        assert_eq!(
            analysis.report.findings[0].text,
            "1 and 2 both led term 1. 0 forgot its vote when it restarted, and voted twice."
        );
    }
    for title in ["  ... Passed\nTest (3C): b ...", "tickTest (3C): b ...", "Test\u{a0}(3C): b ..."]
    {
        let two_tests = text.replace("005500", &format!("{title}\n005500"));
        assert_eq!(analyze(&two_tests).outcome, Outcome::CannotTell, "{title}");
    }
}

#[test]
fn majorities_without_a_win_are_a_cause_unless_the_test_explains_them() {
    let text = case!("everyone-votes-nobody-leads");
    let analysis = analyze(text);
    assert_eq!((analysis.outcome, analysis.suspicions), (Outcome::CannotTell, vec![]));
    assert_eq!(
        analysis.diagnoses[0].causes[0].shown[0].text,
        "S1 and S2 had the votes of a majority in 6 elections; no win was recognised."
    );
    let no_win = text.replace("003015 LEAD S0 T1 converting to Leader\n", "");
    let no_leader =
        no_win.replace("one(200) failed to reach agreement", "expected one leader, got none");
    assert_eq!(causes(&no_leader), [CauseKind::VotesUncounted]);
    for text in [
        no_win,
        text.replace("basic agreement", "unreliable agreement"),
        text.replace("--- FAIL", "--- PASS"),
        text.replace("--- FAIL", "023020 LEAD S2 T7 converting to Leader\n--- FAIL"),
    ] {
        assert_eq!(causes(&text), [], "{text}");
    }
}

#[test]
fn a_counter_that_outlasts_the_test_is_not_a_time() {
    let has_times = |text: &str| {
        analyze(text).report.log.contexts().iter().any(|context| context.time.is_some())
    };
    let text = case!("unpadded-clock");
    let ending = |verdict| text.replace("--- FAIL: TestRPCBytes2B (2.90s)", verdict);
    assert!(!has_times(text));
    assert!(!has_times(&ending("  ... Passed --   2.9  3   30    8000    3")));
    assert!(!has_times(&ending("panic: no\nFAIL\t6.824/raft\t2.900s")));
    assert!(has_times(&text.replace("2.90s", "29.00s")));
    let analysis = analyze(text);
    assert_eq!(analysis.outcome, Outcome::CannotTell);
    assert_eq!(analysis.diagnoses[0].headline, "The last recognised leader is S0 in term 3.");
}

#[test]
fn numbers_beyond_the_testers_cluster_are_not_servers() {
    let text = case!("phantom-servers");
    let since_2025 = text.replace("3.2  3   30    8000    3", "time  3.2s #peers 3 #RPCs 30");
    for text in
        [text, &text.replace("S200", "S5"), &text.replace(" 1 send", " term 1"), &since_2025]
    {
        let log = report(text).log;
        assert_eq!((log.server_count(), log.servers), (3, vec!["1".to_owned()]), "{text}");
    }
}

#[test]
fn a_leader_that_a_go_test_stops_is_not_a_cause() {
    let text = "1 LEAD S1 term=1\n90 CRASH S1\n400 TIMEOUT S2 term=2\n410 LEAD S2 term=2\n";
    assert_eq!(causes(text), [CauseKind::LeaderStopped]);
    assert_eq!(causes(&format!("=== RUN TestA\n{text}--- FAIL: TestA (1.00s)\n")), []);
}

#[test]
fn a_guess_raises_no_suspicion_in_a_go_test() {
    let text = "[1][4] became leader\n[2][4] became leader\n";
    assert_eq!(analyze(text).suspicions.len(), 1);
    assert_eq!(analyze(&format!("Test (3A): one ...\n{text}")).suspicions, []);
}
