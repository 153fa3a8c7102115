//! Tests that the sidebar shows what the tester reports, and what the log says about itself.

use super::*;

const TITLE: &str = "Test (3B): agree ...\n";
const APPLY_ERROR: &str = "apply error: commit index=2 server=2 57 != server=0 41\n";
const PANIC: &str = "panic: no\n\ngoroutine 8 [running]:\nraft.count()\n\t/lab/vote.go:71 +0x1\n";
const PANICKED: &str = "Test (3B): agree panicked at vote.go:71 (count): no.";

#[test]
fn the_testers_violation_is_the_headline_with_or_without_events() {
    let log = open(&format!("{TITLE}1 LEAD S1 term=1\n{APPLY_ERROR}"));
    let bare = Sidebar::without_run(&analyze(&[("a.log", &format!("{TITLE}{APPLY_ERROR}"))]));
    for sidebar in [&*log.sidebar, &bare] {
        assert_eq!(sidebar.outcome, Some((Outcome::Broken, "The tester found a violation".into())));
        assert!(sidebar.headline.contains("at index 2, server 2 applied 57"));
        let broken = sidebar.checked.iter().find(|check| check.is_broken);
        assert_eq!(broken.map(|check| check.name), Some("State Machine Safety"));
        let mut texts = sidebar.sections.iter().flat_map(|section| &section.text);
        assert!(texts.any(|text| text.ends_with("--go-test -- -run 3B")));
    }
}

#[test]
fn a_panic_comes_first() {
    let passed = "Test (3A): calm ...\n1 LEAD S1 term=1\n  ... Passed\n";
    assert_eq!(open(&format!("{passed}{TITLE}{PANIC}")).sidebar.headline, PANICKED);

    let mut log = open(&format!("{passed}{TITLE}7 LEAD S1 term=1\n8 LEAD S2 term=1\n{PANIC}"));
    assert_eq!(log.sidebar.tester.as_ref().map(|tester| &*tester.verdict), Some(PANICKED));
    assert_eq!(log.sidebar.headline, "S1 and S2 both led term 1.");
    log.show_run(0);
    assert!(!log.sidebar.headline.contains("panicked"));
}

#[test]
fn the_time_zone_is_stated() {
    let log = outage();
    let zone = log.log().time_zone().expect("the lines have times of day");
    assert!(log.sidebar.coverage.ends_with(&zone.to_string()));
}

#[test]
fn another_products_log_is_not_supported() {
    let text = "2031-05-06 07:00:01,000 [myid:1] - INFO [QuorumPeer] - LEADING\n";
    let sidebar = Sidebar::without_run(&analyze(&[("a.log", &text.repeat(20))]));
    assert!(sidebar.headline.starts_with("Format not supported"), "{}", sidebar.headline);
}

#[test]
fn a_killed_leader_is_down_in_the_diagram() {
    let (leader, member) = ("a1b2c3d4e5f60718", "b7e1f00d12345678");
    let line = |second: u32, text: String| format!("raft2031/05/06 09:10:{second} INFO: {text}\n");
    let start = format!(
        "newRaft {leader} [peers: [{leader},{member}], term: 2, commit: 9, applied: 0, lastindex: 9, lastterm: 2]"
    );
    let one = line(10, format!("{leader} became leader at term 2")) + &line(50, start);
    let lost = format!(
        "2031-05-06 09:10:20.000000 E | rafthttp: failed to dial {leader} on stream Message (dial tcp \
         10.0.0.1:2380: connect: connection refused)\n"
    );
    let two = [
        line(10, format!("raft.node: {member} elected leader {leader} at term 2")),
        lost,
        line(21, format!("{member} became pre-candidate at term 2")),
        line(30, format!("{member} became pre-candidate at term 2")),
    ];
    let analysis = analyze(&[("one.log", &one), ("two.log", &two.concat())]);
    let mut log = super::load(analysis).expect("the log has events");
    for (line, caption) in [(1, "a1b2: Leads term 2"), (6, "a1b2: Down"), (2, "a1b2: Follower")] {
        log.choose(line);
        let summary = &log.cluster(DESKTOP).summaries[0];
        assert!(summary.starts_with(caption), "{summary}");
    }
    assert!(log.sidebar.headline.starts_with("The cluster could not commit for at least"));
    let is_bound = |label: &Label| matches!(label, Label::Outage { text, .. } if text.starts_with("no leader for at least"));
    assert!(log.timeline_labels.iter().any(is_bound));
}
