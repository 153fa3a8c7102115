//! Tests of the evidence that a diagnosis requires in free text, in excerpts, and across clocks.

use super::{ELECTED, analyze, analyze_files, diagnose, etcd, heartbeats, kinds, repeat};
use crate::{CauseKind, ClusterState, Diagnosis, Health};

const TEST: &str = "Test (3A): a hard time ...\n";
const PASSED: &str = "  ... Passed --   4.0  3   70    9000    0\n";
const FAILED: &str =
    "--- FAIL: TestHardTime3A (4.00s)\nconfig.go:9: expected one leader, got none\n";

fn hashicorp(lines: &[&str]) -> String {
    let line = |(second, text)| format!("2031/05/06 07:00:{second} [WARN] raft: {text}\n");
    (10..).zip(lines).map(line).collect()
}

/// Builds free text in which server 0 starts elections in terms 2 to 6 and server 1 answers with
/// `verb`.
fn campaigns(verb: &str) -> String {
    let round = |term| {
        format!(
            "server 0 starts election in term {term}\n\
             server 1 {verb} vote to server 0 in term {term}\n"
        )
    };
    (2..=6).map(round).collect()
}

#[test]
fn free_text_without_victories_does_not_show_that_nobody_won() {
    let diagnosis = diagnose(&campaigns("grants"));
    assert_eq!(diagnosis.health, Health::Unknown);
    assert_eq!(
        diagnosis.headline,
        "0 started elections in terms 2 to 6. No line was recognised as an election win; add a LEAD pattern if there is one."
    );
    assert_eq!(diagnosis.account[0].text, "0 started elections in terms 2 to 6.");
    assert_eq!((diagnosis.periods, diagnosis.causes), (Vec::new(), Vec::new()));
}

#[test]
fn refusals_or_a_failed_test_show_that_nobody_won() {
    assert_eq!(diagnose(&campaigns("denies")).health, Health::Stuck);
    assert_eq!(diagnose(&format!("{TEST}{}{FAILED}", campaigns("grants"))).health, Health::Stuck);
}

#[test]
fn a_passed_test_in_free_text_is_not_stuck() {
    let text = format!("{TEST}server 2 becomes leader in term 1\n{}", campaigns("denies"));
    assert_eq!(diagnose(&(text.clone() + FAILED)).health, Health::Stuck);
    assert!(diagnose(&(text + PASSED)).health < Health::Unstable);
}

#[test]
fn leader_changes_that_a_test_may_have_provoked_are_not_unstable() {
    let line = |term| {
        format!("2031/05/06 07:00:0{term} server {} becomes leader in term {term}\n", term % 3)
    };
    let text = TEST.to_owned() + &(1..=6).map(line).collect::<String>();
    assert_eq!(diagnose(&(text.clone() + PASSED)).health, Health::Recovered);
    assert_eq!(diagnose(&(text + "--- FAIL: TestA (6.00s)")).health, Health::Unknown);
}

#[test]
fn a_guessed_victory_in_a_lower_term_is_not_a_leader_change() {
    let text = "000100 TIMR S1 T4 election timeout, converting to Candidate\n\
                000110 LEAD S1 T5 achieved majority for term(6), converting to Leader\n\
                000150 LEAD S1 leader Term 5 Broadcast appendEntries\n";
    assert_eq!(diagnose(text).headline, "S1 leads term 5.");
}

#[test]
fn an_excerpt_may_begin_with_a_leadership_transfer() {
    let diagnosis = diagnose(&etcd(&[
        (1, "a1 [term 7] received MsgTimeoutNow from b2 and starts an election to get leadership."),
        (1, "a1 became candidate at term 8"),
        (1, "raft.node: a1 lost leader b2 at term 8"),
        (1, "a1 became leader at term 8"),
    ]));
    assert_eq!(diagnosis.health, Health::Steady);
    assert_eq!(kinds(&diagnosis), [CauseKind::PlannedTransfer]);
}

#[test]
fn a_member_that_returns_with_a_newer_term_deposes_the_leader() {
    let lines = [
        "Failed to contact 10.9.0.3:8300 in 700ms",
        "Failed to contact 10.9.0.2:8300 in 700ms",
        "Rejecting vote request from 10.9.0.2:8300 since we have a leader: 10.9.0.1:8300",
        "peer 10.9.0.2:8300 has newer term, stopping replication",
        "Node at 10.9.0.1:8300 [Follower] entering Follower state",
    ];
    assert_eq!(kinds(&diagnose(&hashicorp(&lines[1..]))), [CauseKind::DisruptiveServer]);
    // The leader has lost another follower too, so the others may have elected a new one.
    let both = [lines[2], lines[0], lines[3], lines[4]];
    assert!(!kinds(&diagnose(&hashicorp(&both))).contains(&CauseKind::DisruptiveServer));
}

#[test]
fn a_rivals_refusal_is_a_split_vote() {
    let diagnosis = diagnose(&etcd(&[
        (1, "a1 became candidate at term 8"),
        (2, "b2 became candidate at term 8"),
        (3, "a1 received MsgVoteResp rejection from b2 at term 8"),
    ]));
    assert_eq!(kinds(&diagnosis), [CauseKind::SplitVotes]);
}

#[test]
fn a_files_name_is_not_the_subject_of_a_sentence() {
    let text = hashicorp(&["Failed to contact 10.9.0.2:8300 in 700ms"]);
    assert_eq!(
        analyze_files([("logs/last night.log", text)]).diagnoses[0].headline,
        "The log reader cannot tell whether the cluster could commit. This server could not reach 10.9.0.2:8300."
    );
}

#[test]
fn a_repetition_cites_a_line_of_the_same_kind() {
    let analysis = analyze(&etcd(&[
        (1, "a1 became leader at term 3"),
        (2, "a1 [term 3] starts to transfer leadership to b2"),
        (3, "a1 became follower at term 4"),
        (3, "b2 became leader at term 4"),
        (4, "b2 [term 4] starts to transfer leadership to a1"),
        (5, "a1 became leader at term 5"),
    ]));
    let repetition = &analysis.diagnoses[0].causes[0].shown[1];
    assert_eq!(repetition.text, "This happened twice in terms 3 and 4, to a1 and b2.");
    assert_eq!(analysis.report.log.events[repetition.events[0]].line, 2);
}

#[test]
fn a_next_step_is_given_once() {
    let mut text = ELECTED.to_owned() + &heartbeats(5..=10, &["B", "C"]);
    text += &heartbeats(11..=30, &["B"]);
    text += "1510 TIMEOUT C term=2\n1520 FOLLOW A term=2\n1530 LEAD C term=2\n";
    text += &repeat(31..=36, 50, &["0 APPEND C -> A term=2 n=0", "2 ACK A -> C term=2 index=0"]);
    text += &repeat(37..=60, 50, &["0 APPEND C -> A term=2 n=0", "0 APPEND C -> B term=2 n=0"]);
    let diagnosis = diagnose(&text);
    assert_eq!(kinds(&diagnosis), [CauseKind::MajorityLost, CauseKind::Unreachable]);
    assert_eq!(diagnosis.causes[1].next_step, "The same as above.");
}

#[test]
fn rounds_before_a_leader_was_elected_do_not_disrupt_it() {
    let mut text = format!("{ELECTED}300 CRASH A\n300 CRASH B\n");
    text += &repeat(2..=7, 300, &["0 TIMEOUT C term=#"]);
    text += "2200 START A term=1\n2200 START B term=1\n2300 TIMEOUT B term=2\n\
             2310 LEAD B term=2\n2311 APPEND B -> A term=2 n=0\n2312 ACK A -> B term=2 index=0\n\
             2313 FOLLOW B term=7\n2400 TIMEOUT C term=8\n2410 LEAD C term=8\n";
    assert_eq!(kinds(&diagnose(&text)), [CauseKind::Unanswered, CauseKind::LeaderStopped]);
}

#[test]
fn a_new_entry_does_not_hide_that_answers_are_ignored() {
    let stored = "210 STORE A index=1 term=1\n220 COMMIT A index=1\n230 STORE A index=2 term=1\n";
    let send = |ms: u32, index: u32| {
        ["B", "C"].map(|follower| {
            format!(
                "{ms} APPEND A -> {follower} term=1 index={index} n=1\n\
                 {ms} ACK {follower} -> A term=1 index={index}\n"
            )
        })
    };
    let beats = [
        "0 APPEND A -> B term=1 index=1 n=0",
        "0 APPEND A -> C term=1 index=1 n=0",
        "2 ACK B -> A term=1 index=2",
        "2 ACK C -> A term=1 index=2",
    ];
    let first = send(240, 2);
    let beats = repeat(3..=20, 100, &beats);
    let last = send(2050, 3);
    let text = format!("{ELECTED}{stored}{}{beats}{}", first.concat(), last.concat());
    assert_eq!(kinds(&diagnose(&text)), [CauseKind::MajorityLost]);
}

#[test]
fn a_leaders_delays_count_only_near_the_end_of_its_leadership() {
    let delayed_at = |second| {
        diagnose(&etcd(&[
            (1, "a1 became leader at term 3"),
            (second, "failed to send out heartbeat on time (exceeded the 100ms timeout for 2s)"),
            (50, "a1 became follower at term 4"),
            (51, "raft.node: a1 elected leader b2 at term 4"),
        ]))
    };
    assert!(delayed_at(48).causes[0].suggests.is_some());
    assert_eq!(delayed_at(2).causes[0].suggests, None);
}

#[test]
fn a_leader_that_may_just_have_resumed_cannot_vouch_for_its_silence() {
    let late = "failed to send out heartbeat on time (exceeded the 100ms timeout for 4s)";
    let lines = [(1, "a1 became leader at term 3"), (20, late), (21, late)];
    let is_available = |diagnosis: &Diagnosis| {
        diagnosis.cluster.iter().any(|interval| interval.state == ClusterState::Available)
    };

    let cut = diagnose(&etcd(&lines[..2]));
    assert!(cut.headline.ends_with("at the end, as far as it knows."), "{}", cut.headline);
    assert!(!is_available(&cut));
    assert_eq!(cut.periods[0].until_us, cut.periods[0].from_us);

    // A second later, it would have heard of a successor.
    let whole = diagnose(&etcd(&lines));
    assert!(whole.headline.ends_with("leads term 3 at the end."), "{}", whole.headline);
    assert!(is_available(&whole));
}

#[test]
fn a_cluster_mismatch_ranks_above_the_unanswered_requests_it_causes() {
    let mut lines = vec![(1, "request cluster ID mismatch (got 77aa want 88bb)")];
    for second in [2, 4, 6] {
        lines.extend([
            (second, "a1 became pre-candidate at term 1"),
            (second, "a1 [logterm: 1, index: 3] sent MsgPreVote request to b2 at term 1"),
        ]);
    }
    let diagnosis = diagnose(&etcd(&lines));
    assert_eq!(kinds(&diagnosis), [CauseKind::ClusterMismatch, CauseKind::Unanswered]);
    assert!(diagnosis.headline.ends_with("contacted a peer with a different cluster ID."));
}

#[test]
fn an_election_soon_after_a_heartbeat_does_not_blame_the_timer() {
    let log = |crash| {
        let beats = heartbeats(5..=10, &["B", "C"]);
        kinds(&diagnose(&format!(
            "{ELECTED}{beats}{crash}530 TIMEOUT B term=2\n531 TIMEOUT C term=2\n"
        )))
    };
    assert_eq!(log(""), []);
    assert_eq!(log("510 CRASH A\n"), [CauseKind::LeaderStopped]);
}
