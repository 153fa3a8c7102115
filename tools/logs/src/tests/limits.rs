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
fn a_dump_neither_hides_a_violation_nor_makes_one() {
    let dump = |entry: &str, count| format!("log=[{}]", entry.repeat(count));
    for padding in [
        dump("{1 100} ", 2),
        dump("{1 100} ", 30),
        dump("{1 100} ", 50_000),
        dump("{Term:1 Index:1 Command:{Append x false}} ", 500),
        dump("{Term:2 Command:5} ", 1),
        dump("{Term:0 Command:0} {Term:1 Command:5} ", 1),
        dump("Entry { term: 1, index: 1 }, ", 2),
        dump("LogEntry(term=2, command='x'), ", 2),
        dump("{}", 1),
        ".".repeat(500),
    ] {
        for (term, outcome) in [(2, Outcome::Broken), (3, Outcome::CannotTell)] {
            let win = format!("server 2 became leader in term {term}");
            for line in [format!("{padding} {win}"), format!("{win} {padding}")] {
                let analysis = analyze(&format!("server 1 became leader in term 2\n{line}"));
                assert_eq!(analysis.outcome, outcome, "{line:.100}");
            }
        }
    }

    let unlabelled = "S2 became leader in term 2 with [{Term:0 Command:0} {Term:1 Command:5}]";
    assert_eq!(analyze(&format!("{LEADS}{unlabelled}")).outcome, Outcome::Broken);

    for speaker in ["S2", "server 2"] {
        let line = format!("{speaker} [{{Term:0 Cmd:0}} {{Term:1 Cmd:5}}] became leader in term 2");
        assert_eq!(analyze(&format!("{LEADS}{line}")).outcome, Outcome::Broken, "{line}");
    }

    let in_header = format!("{LEADS}[S2 T2 {}] became leader", "x ".repeat(40));
    assert_eq!(analyze(&in_header).outcome, Outcome::Broken);

    // Logs may differ, as long as nobody applies them.
    let outcome = |line: &dyn Fn(usize, String) -> String| {
        let entries = |server| dump(&format!("{{Index:1 Command:{server}}} "), 40);
        analyze(&repeated(2, |server| line(server, entries(server)))).outcome
    };
    assert_ne!(outcome(&|server, log| format!("S{server} T2 {log} applyCh:0xc0")), Outcome::Broken);
    assert_eq!(outcome(&|server, log| format!("S{server} T2 applies {log}")), Outcome::Broken);
}

#[test]
fn a_violation_counts_despite_a_limit() {
    let analysis = analyze(&format!("{LEADS}1 LEAD S2 term=2\n{}", servers(MAX_SERVERS + 1)));
    assert_eq!((analysis.outcome, analysis.report.log.fault_count), (Outcome::Broken, 0));
}
