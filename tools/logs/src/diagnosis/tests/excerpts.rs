//! Tests that the place at which an etcd log begins or ends proves nothing.

use super::{analyze_files, outages_ms};
use crate::{Analysis, Diagnosis, Health, Outcome, ServerState};
use std::assert_matches;

/// The lines of one file, as (millisecond, message).
type Lines<'a> = [(u32, &'a str)];

const FOLLOWS: &Lines = &[(1100, "raft: raft.node: a1 elected leader b2 at term 7")];

const WINS: &Lines = &[
    (20_100, "raft: a1 became candidate at term 8"),
    (20_100, "raft: raft.node: a1 lost leader b2 at term 8"),
    (20_104, "raft: a1 became leader at term 8"),
];

const CAMPAIGNS: &Lines = &[
    (20_100, "raft: a1 became candidate at term 8"),
    (20_100, "raft: a1 [logterm: 7, index: 9] sent MsgVote request to b2 at term 8"),
    (20_100, "raft: a1 [logterm: 7, index: 9] sent MsgVote request to c3 at term 8"),
    (21_600, "raft: a1 became candidate at term 9"),
    (23_100, "raft: a1 became candidate at term 10"),
];

fn analyze(files: &[&Lines]) -> Analysis {
    let line = |(ms, text): &(u32, &str)| {
        format!("2031-05-06 07:00:{:09.6} I | {text}\n", f64::from(*ms) / 1e3)
    };
    let texts = files.iter().map(|lines| lines.iter().map(line).collect());
    analyze_files(["one.log", "two.log"].into_iter().zip(texts))
}

fn diagnose(files: &[&Lines]) -> Diagnosis {
    analyze(files).diagnoses.remove(0)
}

/// Returns the time for which the first server is said to have been in a state.
fn total_ms(diagnosis: &Diagnosis, state: ServerState) -> u64 {
    let intervals = diagnosis.servers[0].intervals.iter().filter(|span| span.state == state);
    intervals.map(|span| (span.until_us - span.from_us) / 1000).sum()
}

#[test]
fn an_outage_has_a_maximum_only_after_a_sign_of_a_leader() {
    let excerpt = diagnose(&[WINS]);
    assert_eq!(outages_ms(&excerpt), [(0, None)]);
    assert!(excerpt.headline.starts_with("The log reader cannot tell how long"), "{excerpt:?}");
    let whole = diagnose(&[&[FOLLOWS, WINS].concat()]);
    assert_matches!(outages_ms(&whole)[..], [(0, Some(2000..))], "{whole:?}");
}

#[test]
fn a_time_without_a_leader_may_have_begun_before_the_log() {
    let lines = [CAMPAIGNS, &[(23_100, "raft: a1 became leader at term 10")]].concat();
    let headline = diagnose(&[&lines]).headline;
    assert!(headline.contains("a1 had no leader for at least 3 s"), "{headline}");
}

#[test]
fn the_checks_behind_an_all_clear_are_counted() {
    let result = |lines| {
        let analysis = analyze(&[lines]);
        let verdicts = analysis.report.verdicts.iter();
        (analysis.outcome, verdicts.filter(|verdict| analysis.has_checked(verdict)).count())
    };
    assert_eq!(result(CAMPAIGNS), (Outcome::Holds, 2));
    assert_eq!(result(&CAMPAIGNS[..1]), (Outcome::CannotTell, 0));
}

#[test]
fn one_candidate_is_not_a_stuck_cluster() {
    assert_eq!(diagnose(&[CAMPAIGNS]).health, Health::Unknown);
    let both = analyze(&[CAMPAIGNS, &[(22_200, "rafthttp: peer a1 became inactive")]]);
    assert_eq!((both.diagnoses[0].health, both.outcome), (Health::Unknown, Outcome::Holds));
}

#[test]
fn a_leader_that_steps_down_late_does_not_succeed_its_successor() {
    let deposed = [
        (20_900, "raft: b2 stepped down to follower since quorum is not active"),
        (20_900, "raft: b2 became follower at term 7"),
    ];
    let diagnosis = diagnose(&[&WINS[2..], &deposed]);
    let leaders = diagnosis.periods.iter().filter_map(|period| period.leader);
    assert_eq!(leaders.map(|(_, term)| term).collect::<Vec<_>>(), [8]);
}

#[test]
fn naming_the_leader_of_an_early_term_is_not_the_first_election() {
    let is_founding = |line| diagnose(&[&[(100, line)]]).headline.contains("the first election");
    assert!(is_founding("raft: a1 became leader at term 2"));
    assert!(!is_founding("raft: raft.node: a1 elected leader b2 at term 2"));
}

#[test]
fn the_first_line_of_a_new_process_does_not_show_that_the_old_one_ran() {
    let up_ms = |last| {
        let lines = [WINS[2], (25_104, "mvcc: compacted"), (40_104, last)];
        total_ms(&diagnose(&[&lines]), ServerState::Up)
    };
    assert_eq!(up_ms("mvcc: compacted"), 20_000);
    assert_eq!(up_ms("pkg/flags: unrecognized environment variable ETCD_X=1"), 5000);
}

#[test]
fn a_server_whose_file_ends_with_its_stop_is_not_down_once_it_reconnects() {
    let stops = [FOLLOWS[0], (5100, "pkg/osutil: received terminated signal, shutting down...")];
    let down_ms = |news| {
        let leader = [
            (1050, "raft: b2 became leader at term 7"),
            (5110, "rafthttp: failed to read a1 on stream Message (unexpected EOF)"),
            (5300, news),
            (9100, "mvcc: compacted"),
        ];
        total_ms(&diagnose(&[&stops, &leader]), ServerState::Down)
    };
    assert_eq!(down_ms("mvcc: compacted"), 4000);
    assert_eq!(down_ms("rafthttp: peer a1 became active"), 0);
}

#[test]
fn whole_seconds_among_exact_times_do_not_reverse_a_file() {
    let lines = [
        (5700, "etcdserver: starting member a1 in cluster ff"),
        (5000, "raft: a1 became follower at term 1"),
    ];
    let notices = analyze(&[&lines]).report.log.notices().concat();
    assert!(!notices.contains("backwards"), "{notices}");
}

#[test]
fn a_late_vote_request_does_not_show_the_first_election() {
    let headline = diagnose(&[&[
        (1100, "raft: a1 [logterm: 2, index: 8, vote: b2] rejected MsgVote from c3 [logterm: 1, index: 3] at term 2"),
        (20_100, "raft: raft.node: a1 elected leader b2 at term 2"),
    ]]).headline;
    assert!(!headline.contains("first election"), "{headline}");
}

#[test]
fn a_followers_excerpt_says_that_the_leader_asked_for_its_election() {
    let asked = "received MsgTimeoutNow from b0b0b002 and starts an election to get leadership.";
    let log = super::etcd(&[
        (5, &format!("a11ce001 [term 5] {asked}")),
        (5, "a11ce001 became candidate at term 6"),
        (5, "a11ce001 [logterm: 5, index: 90] sent MsgVote request to b0b0b002 at term 6"),
    ]);
    super::check(
        &log,
        expect_test::expect![[r#"
        unknown: The log reader cannot tell whether the cluster could commit. b0b0b002 led term 5 and started a planned leadership transfer.
        - b0b0b002 led term 5, according to a11ce001.
        - b0b0b002 asked a11ce001 to start an election, to hand over to it.
        - a11ce001 started an election in term 6.
        planned-transfer
          shows: b0b0b002 led term 5 and started a planned leadership transfer.
          next: If the transfer was not intended, find out who requested it.
    "#]],
    );
}
