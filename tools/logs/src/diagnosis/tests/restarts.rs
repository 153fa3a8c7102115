//! Tests that any one line of a start shows a restart.

use super::{diagnose, kinds};
use crate::{CauseKind, Diagnosis};

const REPLACED: &str = "\
2031-05-06 07:00:01.000100 I | raft: a11ce001 became leader at term 4
2031-05-06 07:05:00.000100 I | raft: b0b00002 became leader at term 5
";
const FOLLOWS: &str = "2031-05-06 07:05:09.500100 I | raft: a11ce001 became follower at term 5\n";

fn restarts(diagnosis: &Diagnosis) -> usize {
    diagnosis.account.iter().filter(|step| step.text.ends_with(" restarted.")).count()
}

#[test]
fn an_etcd_member_that_announces_itself_again_has_restarted() {
    for line in [
        "2031-05-06 07:05:09.000100 I | etcdserver: restarting member a11ce001 in cluster ff at commit index 9",
        "2031-05-06 07:05:09.000100 I | etcdserver: forcing restart of member a11ce001 in cluster ff at commit index 9",
        r#"{"ts":"2031-05-06 07:05:09.000100","msg":"restarting local member","cluster-id":"ff","local-member-id":"a11ce001"}"#,
    ] {
        for rest in ["", FOLLOWS] {
            let diagnosis = diagnose(&format!("{REPLACED}{line}\n{rest}"));
            assert_eq!(restarts(&diagnosis), 1, "{diagnosis:?}");
            assert_eq!(kinds(&diagnosis), [CauseKind::LeaderStopped], "{line}");
        }
    }
}

#[test]
fn any_choice_of_the_lines_of_a_start_is_one_restart() {
    let start = [
        "etcdmain: etcd Version: 3.3.1",
        "etcdserver: restarting member a11ce001 in cluster ff at commit index 9",
        "raft: newRaft a11ce001 [peers: [], term: 4, commit: 9, applied: 0, lastindex: 9, lastterm: 4]",
    ];
    let leads = REPLACED.lines().next().unwrap();
    for choice in 1..1 << start.len() {
        let chosen = (0..start.len()).filter(|line| choice & (1 << line) != 0);
        let lines = chosen.map(|line| format!("2031-05-06 07:05:09.000100 I | {}\n", start[line]));
        let text = format!("{leads}\n{}{FOLLOWS}", String::from_iter(lines));
        assert_eq!(restarts(&diagnose(&text)), 1, "{text}");
    }
}

#[test]
fn each_start_of_a_crash_loop_counts() {
    let start = "I | etcdserver: restarting member a11ce001 in cluster ff";
    let starts = [6, 7, 8].map(|minute| format!("2031-05-06 07:0{minute}:00.000100 {start}\n"));
    assert_eq!(restarts(&diagnose(&format!("{REPLACED}{}", starts.concat()))), 3);
}

#[test]
fn a_banner_alone_shows_a_restart() {
    let text = r#"2031-05-06T07:00:01.000Z [INFO]  nomad.raft: entering leader state: leader="Node at a:1 [Leader]"
==> Starting Nomad agent...
2031-05-06T07:05:01.000Z [INFO]  nomad.raft: entering follower state: follower="Node at a:1 [Follower]""#;
    assert_eq!(restarts(&diagnose(text)), 1);
}

#[test]
fn nothing_is_concluded_from_a_missing_restart_or_shutdown() {
    for (line, summary) in [
        (
            "etcdmain: an unknown way to say that it starts",
            "a11ce001 led term 4, and was replaced.",
        ),
        (
            "etcdserver: restarting member a11ce001 in cluster ff",
            "led term 4, and later restarted.",
        ),
    ] {
        let diagnosis =
            diagnose(&format!("{REPLACED}2031-05-06 07:05:09.000100 I | {line}\n{FOLLOWS}"));
        assert!(diagnosis.headline.contains(summary), "{}", diagnosis.headline);
        let [cause] = diagnosis.causes.try_into().unwrap();
        assert_eq!(cause.suggests, None);
        assert!(cause.shown[0].text.contains("recognised"), "{cause:?}");
    }
}
