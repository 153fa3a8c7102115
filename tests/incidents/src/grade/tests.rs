//! Checks that the grader notices each kind of mistake in an otherwise right report.

use super::claims::{Claims, Outage};
use super::excerpt::Source;
use super::*;
use crate::truth::{Change, Leader, ProcessState};
use raftbank_logs::{CauseKind, ClusterState, Health, ServerState};
use std::assert_matches;

fn seconds(from: u64, until: u64) -> Interval {
    from * SECOND_US..until * SECOND_US
}

/// Grades an edited report of an incident in which alpha, the leader, is down from second 10 to 22.
fn grade(edit: fn(&mut Claims)) -> (Vec<String>, Vec<String>) {
    let changes =
        [(0, ProcessState::Running), (10, ProcessState::Stopped), (22, ProcessState::Running)];
    let truth = Truth {
        changes: changes
            .map(|(at, state)| Change { at_us: at * SECOND_US, server: 0, state })
            .into(),
        leaders: vec![Leader { at_us: 5 * SECOND_US, server: 0, term: Some(2) }],
        writes: (0..20)
            .chain(46..60)
            .map(|half| half * SECOND_US / 2)
            .map(|sent_us| sent_us..sent_us + 1000)
            .collect(),
        outages: vec![seconds(10, 22)],
        subjects: vec![0],
    };
    let mut claims = Claims {
        sentences: vec!["alpha was down.".to_owned()],
        span: seconds(1, 29),
        health: vec![Health::Recovered],
        servers: vec![("alpha".to_owned(), Some(0)), ("bravo".to_owned(), Some(1))],
        server_states: vec![(0, ServerState::Down, seconds(11, 22))],
        cluster_states: vec![(ClusterState::Unavailable, seconds(11, 23))],
        outages: vec![Outage { window: seconds(9, 23), least_us: 12 * SECOND_US, most_us: None }],
        leaders: vec![(0, 2, seconds(1, 10))],
        causes: vec![CauseKind::MajorityLost],
        ..Claims::default()
    };
    edit(&mut claims);
    let incident = Incident::TwoDown;
    (
        falsehoods::find(
            &claims,
            incident,
            &truth,
            Slack { point_us: SLACK_US, length_us: SLACK_US, skew_us: 0 },
        ),
        omissions::find(&claims, incident, &truth),
    )
}

type Case = (&'static str, fn(&mut Claims));

#[test]
fn a_right_report_passes() {
    assert_eq!(grade(|_| {}), (vec![], vec![]));
}

#[test]
fn each_false_claim_is_found() {
    let cases: [Case; 16] = [
        ("first election", |claims| {
            claims.span = seconds(6, 29);
            claims.headline = "No outage after the first election.".to_owned();
        }),
        ("violated", |claims| claims.violations = 1),
        ("several clusters", |claims| claims.health.push(Health::Steady)),
        ("stuck", |claims| claims.health[0] = Health::Stuck),
        ("planned-transfer", |claims| claims.causes.push(CauseKind::PlannedTransfer)),
        ("one more server", |claims| claims.servers.push(("3f1c".to_owned(), Some(0)))),
        ("alpha was up", |claims| claims.server_states[0].1 = ServerState::Up),
        ("alpha was down", |claims| claims.server_states[0].2 = seconds(9, 22)),
        ("was available", |claims| claims.cluster_states[0].0 = ClusterState::Available),
        ("was unavailable", |claims| claims.cluster_states[0].1 = seconds(11, 25)),
        ("at most", |claims| claims.outages[0].most_us = Some(548_000)),
        ("at least", |claims| claims.outages[0].least_us = 17 * SECOND_US),
        ("cut-off", |claims| claims.causes.push(CauseKind::CutOff)),
        ("were down", |claims| claims.sentences.push("alpha and bravo were down.".to_owned())),
        ("responding", |claims| claims.sentences.push("bravo stopped responding.".to_owned())),
        ("bravo led", |claims| claims.leaders[0].0 = 1),
    ];
    for (expected, edit) in cases {
        let (found, _) = grade(edit);
        assert_matches!(&found[..], [only] if only.contains(expected), "{expected}: {found:?}");
    }
}

#[test]
fn an_excerpt_may_end_stuck_during_the_outage() {
    let (found, _) = grade(|claims| {
        claims.span = seconds(1, 20);
        claims.health[0] = Health::Stuck;
    });
    assert!(found.is_empty(), "{found:?}");
}

#[test]
fn a_maximum_must_cover_the_outage_before_the_first_line() {
    let (found, _) = grade(|claims| {
        claims.span = seconds(22, 29);
        let window = claims.span.start..claims.span.start + 4000;
        claims.outages = vec![Outage { window, least_us: 0, most_us: Some(4000) }];
    });
    assert_matches!(&found[..], [only] if only.contains("at most"));
}

#[test]
fn each_omission_is_found() {
    let cases: [Case; 6] = [
        ("the name", |claims| claims.servers[0].0 = "3f1c".to_owned()),
        ("happened to alpha", |claims| claims.sentences.clear()),
        ("the outage", |claims| claims.outages[0].least_us = SECOND_US),
        ("alpha led", |claims| claims.leaders.clear()),
        ("causes", |claims| claims.causes.clear()),
        ("at the end", |claims| claims.health[0] = Health::Unstable),
    ];
    for (expected, edit) in cases {
        let (_, found) = grade(edit);
        assert_matches!(&found[..], [only] if only.contains(expected), "{expected}: {found:?}");
    }
}

#[test]
fn each_collection_changes_the_logs_as_it_says() {
    let first = "2026/12/31 23:59:58 WARN: a\n2026-12-31T23:59:59.250Z [INFO] b\n";
    let logs = [(0, first.to_owned()), (1, "2026-12-31 23:59:58.500 I | c\n".to_owned())];
    let text = |collection: Collection| {
        collection.files(&Logs::new(&logs)).into_iter().map(|(_, text)| text).collect::<String>()
    };
    assert!(
        text(Collection::Skewed { server: 0, seconds: 3 })
            .starts_with("2027/01/01 00:00:01 WARN: a\n2027-01-01T00:00:02.250Z [INFO] b\n2026")
    );
    assert_eq!(text(Collection::Warnings), "2026/12/31 23:59:58 WARN: a\n");
    assert_eq!(
        text(Collection::Stern).lines().nth(1),
        Some("raft-1 server 2026-12-31 23:59:58.500 I | c")
    );
    let last_letters = |source, from, until| {
        let text = text(Collection::Excerpt(Excerpt { source, from, until }));
        text.lines().filter_map(|line| line.chars().last()).collect::<String>()
    };
    assert_eq!(last_letters(Source::Server(0), 0, 1), "a");
    assert_eq!(last_letters(Source::EachFile, 0, 1), "ac");
    assert_eq!(last_letters(Source::Merged, 1, 3), "bc");
    let rotated = Collection::Rotated.files(&Logs::new(&logs[..1]));
    assert_eq!(rotated.iter().rev().map(|(_, text)| &**text).collect::<String>(), first);
}
