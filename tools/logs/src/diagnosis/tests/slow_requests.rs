//! Tests that slow applies are mentioned in every spelling, and explain nothing.

use super::{analyze, check, diagnose, etcd};
use crate::Health;
use expect_test::expect;

const LEADS: &str = "2024-01-01 10:00:00.000000 I | raft: a11ce001 became leader at term 2\n";

#[test]
fn the_headline_counts_slow_applies_and_gives_the_longest() {
    let slow = |second, took| {
        format!(
            "2024-01-01 10:08:{second}.000000 W | etcdserver: apply entries took too long [{took} for 1 entries]\n"
        )
    };
    check(
        &(LEADS.to_owned() + &slow(20, "12.2s") + &slow(45, "20.1s") + &slow(59, "900ms")),
        expect![[r#"
            steady: The log reader found no outage after the first election. a11ce001 leads term 2 at the end, as far as it knows. a11ce001 reported 3 slow applies; the longest took 20 s.
            - a11ce001 became leader of term 2.
            slow-server
              shows: a11ce001 reported 3 slow applies; the longest took 20 s.
              next: If clients waited, look for large requests, and at the disk and the CPU load.
        "#]],
    );
}

#[test]
fn every_spelling_of_etcd_gives_its_kind_and_its_duration() {
    let text = |message: &str| format!("2024-01-01 10:08:00.000000 W | etcdserver: {message}");
    let fields =
        |prefix| format!(r#""took":"3.5s","expected-duration":"100ms","prefix":"{prefix}""#);
    let json = |prefix| {
        let head = r#""level":"warn","ts":"2024-01-01T10:08:00.000Z","caller":"txn/util.go:93""#;
        format!(r#"{{{head},"msg":"apply request took too long",{}}}"#, fields(prefix))
    };
    let console = format!(
        "2024-01-01T10:08:00.000Z\twarn\tetcdserver/util.go:170\tapply request took too long\t{{{}}}",
        fields("").replace("\":\"", "\": \"")
    );
    let request = |key: &str| {
        format!(
            r#"request "put:<key:\"{key}\" >" with result "size:6" took too long (3.5s) to execute"#
        )
    };
    for (line, kind) in [
        (text("apply entries took too long [3.5s for 7 entries]"), "apply"),
        (text(&request("a")), "apply"),
        (text(&request(&"a".repeat(500))), "apply"),
        (text(&format!("read-only range {}", request("a"))), "read"),
        (json(""), "apply"),
        (json("read-only range "), "read"),
        (console, "apply"),
    ] {
        let diagnosis = diagnose(&format!("{LEADS}{line}\n"));
        let expected = format!("a11ce001 reported a slow {kind}, which took 3.5 s.");
        assert!(diagnosis.headline.ends_with(&expected), "{line}: {}", diagnosis.headline);
        assert_eq!(diagnosis.health, Health::Steady);
    }
}

#[test]
fn a_slow_apply_in_tikv_belongs_to_its_store_or_its_peer() {
    for (line, expected) in [
        (
            r#"[2024/01/01 10:08:00.000 +00:00] [WARN] [apply.rs:690] ["[store 4] handle ready 3 committed entries"] [takes=3500]"#,
            "4 reported a slow apply, which took 3.5 s.",
        ),
        (
            "2017/05/01 10:08:00.000 apply.rs:400: [WARN] [region 2] 7 handle ready 3 committed entries [takes 3.5s]",
            "7 reported a slow apply, which took 3.5 s.",
        ),
    ] {
        let headline = diagnose(line).headline;
        assert!(headline.ends_with(expected), "{headline}");
    }
}

#[test]
fn a_slow_apply_is_not_given_as_the_reason_for_an_outage() {
    let log = etcd(&[
        (0, "a11ce001 became leader at term 2"),
        (1, "etcdserver: apply entries took too long [120ms for 1 entries]"),
        (30, "a11ce001 became follower at term 3"),
        (31, "a11ce001 became candidate at term 4"),
        (40, "a11ce001 became leader at term 4"),
    ]);
    let with = analyze(&log).diagnoses.remove(0);
    let lines = log.lines().filter(|line| !line.contains("too long"));
    let without = diagnose(&lines.collect::<Vec<_>>().join("\n"));
    assert!(!with.outages.is_empty() && with.headline.starts_with(&without.headline), "{with:?}");
    let last = with.causes.last().unwrap();
    assert_eq!(last.shown[0].text, "a11ce001 reported a slow apply, which took 120 ms.");
}
