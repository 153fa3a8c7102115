//! Tests on the incidents in `tests/data/production-logs`, whose expected results are model-labelled.

use super::{analyze_files, kinds, outages_ms};
use crate::CauseKind::*;
use crate::{Analysis, Diagnosis, Health, Outcome, ServerState};
use std::fs;
use std::path::Path;

fn analyze(name: &str) -> Analysis {
    let path =
        Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/data/production-logs").join(name);
    let mut paths = match fs::read_dir(&path) {
        Ok(entries) => entries.map(|entry| entry.unwrap().path()).collect(),
        Err(_) => vec![path],
    };
    paths.sort();
    analyze_files(paths.iter().map(|path| {
        (path.file_name().unwrap().to_str().unwrap(), fs::read_to_string(path).unwrap())
    }))
}

fn diagnose(name: &str) -> Diagnosis {
    let [diagnosis] = analyze(name).diagnoses.try_into().unwrap();
    diagnosis
}

/// Returns each server's known downtimes, in seconds.
fn downtimes(diagnosis: &Diagnosis) -> Vec<Vec<(u64, u64)>> {
    let servers = diagnosis.servers.iter().map(|timeline| {
        let down = timeline.intervals.iter().filter(|interval| interval.state == ServerState::Down);
        down.map(|interval| (interval.from_us / 1_000_000, interval.until_us / 1_000_000)).collect()
    });
    servers.collect()
}

#[test]
fn an_outage_lasts_from_the_kill_and_not_from_the_restart() {
    let diagnosis = diagnose("outage-length");
    assert_eq!(outages_ms(&diagnosis), [(35_500, Some(35_600))]);
    assert_eq!(downtimes(&diagnosis), [vec![(10, 45)], vec![], vec![(10, 45)]]);
    assert_eq!(kinds(&diagnosis), [MajorityLost]);
    assert_eq!(
        diagnosis.headline,
        "The cluster could not commit for between 35 s and 36 s. 3f1c9a7be2d40511 and \
         c95be8027f6a1733 were down, which left no majority. 7ad04e19c3b85622 leads term 7 at the end."
    );
}

#[test]
fn a_survivors_log_does_not_show_that_its_peers_were_down() {
    let diagnosis = diagnose("outage-length/b.log");
    assert_eq!(outages_ms(&diagnosis), [(0, Some(35_600))]);
    assert_eq!(downtimes(&diagnosis).concat(), []);
    assert!(diagnosis.headline.contains("7ad04e19c3b85622 had no leader for 34 s."));
}

#[test]
fn failed_pre_votes_are_an_outage() {
    let diagnosis = diagnose("outage-left-out");
    assert_eq!(outages_ms(&diagnosis), [(47_010, Some(66_999))]);
    assert_eq!(downtimes(&diagnosis), [vec![(20, 65)], vec![(20, 65)], vec![]]);
    assert_eq!(kinds(&diagnosis), [MajorityLost]);
    assert!(diagnosis.account.iter().any(|statement| statement.text.contains("pre-votes 6 times")));
}

#[test]
fn a_follower_that_stays_quiet_has_a_leader() {
    let analysis = analyze("follower-not-stuck.log");
    let diagnosis = &analysis.diagnoses[0];
    assert_eq!((analysis.outcome, diagnosis.health), (Outcome::CannotTell, Health::Unknown));
    assert_eq!(outages_ms(diagnosis), [(0, Some(6800))]);
    assert!(
        diagnosis.headline.ends_with("had a leader again later, but its name was not recognised.")
    );
}

#[test]
fn a_graceful_rolling_restart_is_planned() {
    let diagnosis = diagnose("planned-handover");
    assert_eq!((diagnosis.health, kinds(&diagnosis)), (Health::Steady, vec![PlannedTransfer]));
    assert_eq!(outages_ms(&diagnosis), [(0, Some(510)); 3]);
    assert!(diagnosis.outages.iter().all(|outage| outage.is_planned));
}

#[test]
fn a_stated_cause_comes_first_and_is_quoted() {
    let cases = [
        ("error-reason.log", &[Unreachable][..], "x509: certificate has expired"),
        ("fatal-line-missed.log", &[StorageFailure], "fatal error: \"failed to commit tx"),
        ("kraft4-unanswered.log", &[Unanswered], "5 times; no answer was recognised"),
        ("member-wiped-and-removed", &[EmptyDisk, ServerDown, MembershipChange], "no entries"),
        ("own-shutdown-blames-leader", &[DisruptiveServer], "7ad04e19c3b85622 started an election"),
        ("removed-member.log", &[MembershipChange], "c95be8027f6a1733 was removed"),
        ("short-timeout", &[TimeoutsDespiteHeartbeats], "11 times within 50 ms"),
        ("slow-disk-ignored.log", &[SlowServer, MajorityLost], "a slow disk"),
        ("storage-full.log", &[StorageFailure], "etcdserver: no space"),
    ];
    for (name, expected, words) in cases {
        let diagnosis = diagnose(name);
        assert_eq!(kinds(&diagnosis), expected, "{name}");
        let text = &diagnosis.causes[0].shown[0].text;
        assert!(text.contains(words), "{name}: {text}");
    }
    assert_eq!(diagnose("storage-full.log").health, Health::Stuck);
    assert!(!diagnose("fatal-line-missed.log").headline.contains("leads"));
}

#[test]
fn one_members_trouble_is_no_outage() {
    for name in ["member-wiped-and-removed", "removed-member.log", "short-timeout"] {
        assert_eq!(diagnose(name).outages, [], "{name}");
    }
}

#[test]
fn initialising_vault_is_no_failure() {
    let analysis = analyze("vault-phantom.log");
    assert_eq!(analysis.report.log.servers, ["vault-0"]);
    assert_eq!(
        analysis.diagnoses[0].headline,
        "The log reader found no outage after the first election. vault-0 leads term 3 at the end."
    );
}

#[test]
fn a_log_that_opens_with_an_election_has_no_outage_and_a_time_zone() {
    let analysis = analyze("time-zone.log");
    assert_eq!(analysis.diagnoses[0].outages, []);
    assert!(analysis.report.log.time_zone().unwrap().to_string().contains("UTC+08:00"));
}

#[test]
fn another_products_log_gets_no_diagnosis() {
    let analysis = analyze("rabbitmq-invented-server.log");
    assert_eq!((analysis.outcome, analysis.diagnoses), (Outcome::CannotTell, Vec::new()));
}

#[test]
fn a_removal_ranks_above_the_panic_that_follows_it() {
    let removal = include_str!("../../../../../tests/data/production-logs/removed-member.log");
    let last = removal.lines().last().unwrap();
    let panic = last
        .replace("\"warn\"", "\"panic\"")
        .replace("data-dir used by this member must be removed", "failed to find local ID");
    let analysis = analyze_files([("member.log", format!("{removal}{panic}\n"))]);
    assert_eq!(kinds(&analysis.diagnoses[0]), [MembershipChange, FatalError]);
}

#[test]
fn waiting_to_join_is_no_cause_once_a_restart_lists_the_server_as_a_voter() {
    for (voter, is_cause) in [("a", false), ("b", true)] {
        let follower = r#"entering follower state: follower="Node at a:1 [Follower]""#;
        let servers = format!("[{{Suffrage:Voter ID:{voter} Address:{voter}:1}}]");
        let lines = [
            (10, "initial configuration: index=0 servers=[]"),
            (10, follower),
            (12, "no known peers, aborting election"),
            (30, &format!(r#"initial configuration: index=1 servers="{servers}""#)),
            (30, follower),
        ];
        let line =
            |(second, text)| format!("2031-05-06T07:00:{second}.100Z [INFO]  raft: {text}\n");
        let analysis = analyze_files([("a.log", lines.map(line).concat())]);
        assert_eq!(kinds(&analysis.diagnoses[0]).contains(&NotAVoter), is_cause, "{voter}");
    }
}
