//! Tests excerpts of Nomad's and Vault's logs, which often lack the lines that identify a server.

use super::{analyze_files, kinds};
use crate::{Analysis, ClusterState, Health};

/// The lines of one file, as (second, message).
type Lines<'a> = [(u32, &'a str)];

const LOADS: &str = r#"raft: initial configuration: index=1 servers="[{Suffrage:Voter ID:a Address:h:1} {Suffrage:Voter ID:b Address:h:2} {Suffrage:Voter ID:c Address:h:3}]""#;
const FIRST_LEADS: &str = r#"raft: entering leader state: leader="Node at h:1 [Leader]""#;
const WINS: &str = "raft: election won: term=5 tally=2";
const STEPS_DOWN: &str = "raft: failed to contact quorum of nodes, stepping down";
const MISSES_FIRST: &str = r#"raft: failed to make requestVote RPC: target="{Voter a h:1}" error="context deadline exceeded""#;
const NAMES_SECOND: &str =
    "raft: rejecting pre-vote request since we have a leader: from=h:1 leader=h:2 leader-id=b";

fn analyze(files: &[&Lines]) -> Analysis {
    let line = |(second, text): &(u32, &str)| {
        format!("2031-05-06T07:00:{second:02}.100Z [INFO]  {text}\n")
    };
    let texts = files.iter().map(|lines| lines.iter().map(line).collect());
    analyze_files(["one.log", "two.log", "three.log"].into_iter().zip(texts))
}

fn follows(port: u8) -> String {
    format!(r#"raft: entering follower state: follower="Node at h:{port} [Follower]""#)
}

fn campaigns(port: u8) -> String {
    format!(r#"raft: entering candidate state: node="Node at h:{port} [Candidate]" term=6"#)
}

#[test]
fn vaults_initialization_is_no_crash() {
    let analysis = analyze(&[&[(1, "core: root token generated"), (2, LOADS), (2, &follows(1))]]);
    assert_eq!(kinds(&analysis.diagnoses[0]), []);
}

#[test]
fn a_server_may_be_the_member_or_the_leader_that_it_names() {
    let cannot_reach = r#"raft: failed to make requestVote RPC: target="{Voter c h:3}" error=EOF"#;
    let candidate = [(1, &*campaigns(1)), (2, cannot_reach)];
    for analysis in [analyze(&[&[(1, LOADS)]]), analyze(&[&candidate, &[(3, NAMES_SECOND)]])] {
        let notices = analysis.report.log.notices().concat();
        assert!(notices.contains("may be counted twice"), "{notices}");
    }
}

#[test]
fn a_server_does_not_get_the_name_of_another_on_its_host() {
    let analysis = analyze(&[&[
        (1, "nomad: serf: EventMemberJoin: west.global h"),
        (1, "nomad: adding server: name=west.global addr=h:2 dc=dc1"),
        (2, FIRST_LEADS),
    ]]);
    let headline = &analysis.diagnoses[0].headline;
    assert!(headline.contains("h:1") && !headline.contains("west"), "{headline}");
}

#[test]
fn a_leader_counts_even_if_its_own_file_ends_before_it_names_itself() {
    let analysis = analyze(&[
        &[(1, LOADS), (2, FIRST_LEADS)],
        &[(1, LOADS)],
        &[(1, &follows(3)), (30, NAMES_SECOND)],
    ]);
    let headline = &analysis.diagnoses[0].headline;
    assert!(headline.contains("b leads") || headline.contains("leader is b"), "{headline}");
}

#[test]
fn a_calm_majority_may_have_elected_a_leader_before_its_lines_begin() {
    let again = campaigns(1);
    let analysis = analyze(&[
        &[(1, FIRST_LEADS), (10, STEPS_DOWN), (11, &again), (13, &again), (15, &again)],
        &[(11, &campaigns(2)), (12, &follows(2))],
        &[(14, "raft: failed to contact: server-id=a time=2s")],
    ]);
    assert_ne!(analysis.diagnoses[0].health, Health::Stuck);
}

#[test]
fn an_unreachable_leader_does_not_lead_beyond_the_end_of_its_file() {
    let analysis = analyze(&[
        &[(1, LOADS), (2, WINS), (2, FIRST_LEADS)],
        &[(1, LOADS), (1, &follows(2))],
        &[(1, LOADS), (20, &campaigns(3)), (21, &follows(3)), (30, MISSES_FIRST)],
    ]);
    let headline = &analysis.diagnoses[0].headline;
    assert!(!headline.contains("leads"), "{headline}");
}

#[test]
fn a_log_that_ends_as_its_leader_steps_down_shows_no_stuck_cluster() {
    let analysis = analyze(&[&[(1, LOADS), (2, WINS), (2, FIRST_LEADS), (20, STEPS_DOWN)]]);
    assert_eq!(analysis.diagnoses[0].health, Health::Unknown);
}

#[test]
fn a_victory_ends_an_outage_that_began_before_the_log() {
    let line = |time: &str, text: &str| format!("2031-05-06T07:00:{time}Z [INFO]  {text}\n");
    let tries = |port| {
        (10..18).map(|second| line(&format!("{second}.100"), &campaigns(port))).collect::<String>()
    };
    let winner = tries(1) + &line("18.100", &WINS.replace('5', "6")) + &line("18.100", FIRST_LEADS);
    let loser = tries(2) + &line("18.110", &follows(2));
    let analysis = analyze_files([("one.log", winner), ("two.log", loser)]);
    assert_eq!(analysis.diagnoses[0].health, Health::Recovered);
}

#[test]
fn an_outdated_list_of_voters_proves_no_outage() {
    let alone =
        r#"raft: initial configuration: index=1 servers="[{Suffrage:Voter ID:a Address:h:1}]""#;
    let refused = MISSES_FIRST.replace("context deadline exceeded", "connect: connection refused");
    let analysis = analyze(&[
        &[(1, alone), (2, WINS), (2, FIRST_LEADS), (3, alone), (3, &follows(1))],
        &[(40, &campaigns(2)), (40, &refused), (41, &refused)],
    ]);
    let cluster = &analysis.diagnoses[0].cluster;
    assert!(cluster.iter().all(|span| span.state != ClusterState::Unavailable), "{cluster:?}");
}
