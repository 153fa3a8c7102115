//! Tests excerpts of Nomad's and Vault's logs, which often lack the lines that identify a server.

use super::{analyze_files, kinds};
use crate::{Analysis, Health};

/// The lines of one file, as (second, message).
type Lines<'a> = [(u32, &'a str)];

const LOADS: &str = r#"raft: initial configuration: index=1 servers="[{Suffrage:Voter ID:a Address:h:1} {Suffrage:Voter ID:b Address:h:2} {Suffrage:Voter ID:c Address:h:3}]""#;
const FIRST_LEADS: &str = r#"raft: entering leader state: leader="Node at h:1 [Leader]""#;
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
    let steps_down = "raft: failed to contact quorum of nodes, stepping down";
    let again = campaigns(1);
    let analysis = analyze(&[
        &[(1, FIRST_LEADS), (10, steps_down), (11, &again), (13, &again), (15, &again)],
        &[(11, &campaigns(2)), (12, &follows(2))],
        &[(14, "raft: failed to contact: server-id=a time=2s")],
    ]);
    assert_ne!(analysis.diagnoses[0].health, Health::Stuck);
}
