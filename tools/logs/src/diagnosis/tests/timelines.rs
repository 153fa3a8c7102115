//! Tests of the timelines on incidents that look alike in part of the log.

use super::{analyze_files, assert_well_formed, kinds, outages_ms};
use crate::diagnosis::lengths::bounds;
use crate::{Analysis, CauseKind, ClusterState, Diagnosis, Health, ServerState};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use std::assert_matches;

/// The lines of the Nomad servers 1 to 3, as (millisecond, server, abbreviation).
type Lines<'a> = [(u32, u8, &'a str)];

/// Server 1 is elected as the log begins.
const LED: &Lines =
    &[(0, 1, "candidate 5"), (1, 1, "won 5"), (2, 2, "follower"), (2, 3, "follower")];

/// Servers 2 and 3 give up on server 1, and elect server 2.
const REPLACED: &Lines = &[
    (21_000, 3, "lost 1"),
    (21_000, 3, "candidate 6"),
    (21_500, 2, "lost 1"),
    (21_500, 2, "candidate 6"),
    (21_510, 3, "follower"),
    (21_520, 2, "won 6"),
];

/// Server 3 asks for votes in vain for some seconds.
const ALONE: &Lines = &[
    (21_000, 3, "lost 1"),
    (21_000, 3, "candidate 6"),
    (22_500, 3, "candidate 6"),
    (24_000, 3, "candidate 6"),
    (25_010, 3, "follower"),
];

const END: &Lines = &[(50_000, 1, "other"), (50_000, 2, "other"), (50_000, 3, "other")];

fn message(server: u8, abbreviation: &str) -> String {
    let (word, number) = abbreviation.split_once(' ').unwrap_or((abbreviation, ""));
    let (own, peer) = (format!("Node at 10.0.0.{server}:4647"), format!("10.0.0.{number}:4647"));
    let voter = |number| format!("{{Suffrage:Voter ID:n{number} Address:10.0.0.{number}:4647}}");
    match word {
        "start" => format!(
            "initial configuration: index=1 servers=\"[{}]\"",
            [1, 2, 3].map(voter).join(" ")
        ),
        "follower" => format!("entering follower state: follower=\"{own} [Follower]\""),
        "candidate" => {
            format!("entering candidate state: node=\"{own} [Candidate]\" term={number}")
        }
        "won" => format!("election won: term={number} tally=2"),
        "lost" => format!("heartbeat timeout reached, starting election: last-leader-addr={peer}"),
        "refused" => format!("failed to heartbeat to: peer={peer} error=\"connection refused\""),
        "rejects" => format!("rejecting pre-vote request since we have a leader: from={peer}"),
        "quorum" => "failed to contact quorum of nodes, stepping down".to_owned(),
        _ => "starting snapshot up to: index=90".to_owned(),
    }
}

fn analyze(parts: &[&Lines], servers: &[u8]) -> Analysis {
    let mut lines = parts.concat();
    lines.sort_by_key(|line| line.0);
    analyze_files(servers.iter().map(|server| {
        let own = lines.iter().filter(|line| line.1 == *server).map(|(ms, _, abbreviation)| {
            let (time, text) = (f64::from(*ms) / 1e3, message(*server, abbreviation));
            format!("2031-05-06T07:00:{time:06.3}Z [INFO]  nomad.raft: {text}\n")
        });
        (format!("{server}.log"), own.collect())
    }))
}

fn diagnose(parts: &[&Lines], servers: &[u8]) -> Diagnosis {
    analyze(parts, servers).diagnoses.remove(0)
}

/// Returns the states of server 1 and of the cluster.
fn states_at(diagnosis: &Diagnosis, ms: u64) -> (ServerState, ClusterState) {
    let server =
        diagnosis.servers[0].intervals.iter().find(|interval| interval.until_us > ms * 1000);
    let cluster = diagnosis.cluster.iter().find(|interval| interval.until_us > ms * 1000);
    (server.unwrap().state, cluster.unwrap().state)
}

#[test]
fn a_killed_leader_is_down_from_the_first_refused_connection() {
    let killed: &Lines = &[(21_001, 3, "refused 1"), (30_000, 1, "start"), (30_000, 1, "follower")];
    let diagnosis = diagnose(&[LED, REPLACED, killed, END], &[1, 2, 3]);
    assert_eq!(states_at(&diagnosis, 10_000), (ServerState::Unknown, ClusterState::Available));
    assert_eq!(states_at(&diagnosis, 20_000), (ServerState::Unknown, ClusterState::Unknown));
    assert_eq!(states_at(&diagnosis, 21_200), (ServerState::Down, ClusterState::Unavailable));
    assert_eq!(states_at(&diagnosis, 40_000), (ServerState::Up, ClusterState::Available));
    assert_eq!(kinds(&diagnosis), [CauseKind::LeaderStopped]);
    assert!(diagnosis.headline.contains("if the election timeout is the default"));
}

#[test]
fn a_paused_leader_is_not_down_and_its_outage_ends_with_its_successor() {
    let parts = [LED, REPLACED, &[(30_000, 1, "follower")], END];
    let diagnosis = diagnose(&parts, &[1, 2, 3]);
    assert_eq!(outages_ms(&diagnosis), [(700, Some(3720))]);
    assert_eq!(states_at(&diagnosis, 25_000), (ServerState::Up, ClusterState::Available));
    assert_eq!(kinds(&diagnosis), [CauseKind::Unreachable]);
    // Its own log does not show when the pause began.
    assert_eq!(states_at(&diagnose(&parts, &[1]), 21_200).1, ClusterState::Unknown);
}

#[test]
fn one_server_without_a_leader_is_no_outage() {
    let cut: &Lines = &[
        (20_100, 1, "refused 3"),
        (21_001, 3, "refused 1"),
        (21_001, 3, "refused 2"),
        (22_000, 1, "refused 3"),
    ];
    let diagnosis = diagnose(&[LED, ALONE, cut, END], &[1, 2, 3]);
    assert_eq!(diagnosis.outages, []);
    assert_eq!(states_at(&diagnosis, 23_000), (ServerState::Up, ClusterState::Available));
    let own = diagnose(&[LED, ALONE, cut, END], &[3]);
    assert_eq!(states_at(&own, 23_000), (ServerState::Unknown, ClusterState::Unknown));
    assert!(own.headline.starts_with("The log reader cannot tell whether"));
}

#[test]
fn a_leaders_log_alone_proves_an_outage_only_if_no_term_is_missing() {
    let least_ms = |victory| {
        let lines: &Lines = &[(20_000, 1, "quorum"), (20_000, 1, "follower"), (22_000, 1, victory)];
        outages_ms(&diagnose(&[LED, lines], &[1]))[0].0
    };
    assert_eq!((least_ms("won 6"), least_ms("won 7")), (2000, 0));
}

#[test]
fn an_outage_without_an_end_has_no_greatest_length() {
    let dead = [21_001, 24_001].map(|ms| [(ms, 3, "refused 1"), (ms, 3, "refused 2")]).concat();
    let diagnosis = diagnose(&[LED, &ALONE[..4], &dead], &[1, 2, 3]);
    assert_eq!((diagnosis.health, outages_ms(&diagnosis)), (Health::Stuck, vec![(3000, None)]));
}

#[test]
fn an_outage_without_a_beginning_has_no_greatest_length() {
    let diagnosis = diagnose(&[REPLACED], &[2]);
    assert_matches!(outages_ms(&diagnosis)[..], [(_, None)], "{diagnosis:?}");
}

#[test]
fn a_step_down_at_the_end_of_one_log_does_not_show_that_the_cluster_is_stuck() {
    let diagnosis = diagnose(&[LED, &[(30_000, 1, "quorum"), (30_000, 1, "follower")]], &[1]);
    assert_eq!((diagnosis.health, outages_ms(&diagnosis)), (Health::Unknown, vec![(0, None)]));
}

#[test]
fn bounds_are_rounded_outwards() {
    assert_eq!(bounds(12_900_000, Some(13_100_000)).unwrap(), "between 12 s and 14 s");
    assert_eq!(bounds(999_900, None).unwrap(), "at least 900 ms");
    assert_eq!(bounds(0, Some(121_000_000)).unwrap(), "up to 2.1 min");
    assert_eq!(bounds(0, None), None);
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..Default::default() })]

    #[test]
    fn any_production_log_gets_well_formed_timelines(
        lines in prop::collection::vec((0..240_u32, 1..4_u8, 0..9_usize, 1..5), 1..40),
        files in 1..4_usize,
    ) {
        let words = ["start", "follower", "candidate", "won", "lost", "refused", "rejects", "quorum", "other"];
        let texts: Vec<_> =
            lines.iter().map(|line| format!("{} {}", words[line.2], line.3)).collect();
        let lines = lines.iter().zip(&texts).map(|(line, text)| (line.0 * 250, line.1, &**text));
        let lines: Vec<_> = lines.collect();
        assert_well_formed(&analyze(&[LED, &lines], &[1, 2, 3][..files]));
    }
}
