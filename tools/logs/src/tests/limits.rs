//! Tests that a limit that was hit is named, and leaves the verdict open.

use super::{MAX_SERVERS, Outcome, analyze};

const LEADS: &str = "1 LEAD S1 term=2\n";

fn repeated(count: usize, line: impl Fn(usize) -> String) -> String {
    (1..=count).map(|number| line(number) + "\n").collect()
}

fn servers(count: usize) -> String {
    repeated(count, |server| format!("2 FOLLOW S{server} term=2"))
}

#[test]
fn a_log_beyond_a_limit_is_not_found_safe() {
    let peer = |id| format!("[WARN] raft: failed to contact: server-id=id{id}");
    let pod = |pod| format!("pod-{pod} | [WARN] raft: no known peers, aborting election");
    let region = |region| format!("[region {region}] 7 became follower at term 2");
    for (text, limit) in [
        (servers(MAX_SERVERS + 1), "25 servers was hit at line 27"),
        ("x".repeat((1 << 20) + 1), "1 MB in a line was hit at line 2"),
        (repeated(30, peer), "25 servers"),
        (repeated(70, peer), "64 names and IDs"),
        (repeated(1001, pod), "1,000 prefixes"),
        (repeated(1 << 16, region), "65,536 Raft groups"),
        (format!("2 COMMIT S1 index={}", u64::MAX / 2), "for a log index"),
    ] {
        let analysis = analyze(&format!("{LEADS}{text}"));
        assert_eq!(analysis.outcome, Outcome::CannotTell, "{limit}");
        let notice = &analysis.report.log.notices()[0];
        assert!(notice.contains(limit), "{notice}");
    }
}

#[test]
fn a_log_just_within_the_limit_is_found_safe() {
    assert_eq!(analyze(&format!("{LEADS}{}", servers(MAX_SERVERS))).outcome, Outcome::Holds);
}

#[test]
fn a_violation_counts_despite_a_limit() {
    let analysis = analyze(&format!("{LEADS}1 LEAD S2 term=2\n{}", servers(MAX_SERVERS + 1)));
    assert_eq!((analysis.outcome, analysis.report.log.fault_count), (Outcome::Broken, 0));
}
