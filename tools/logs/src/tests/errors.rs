//! Tests of the errors that a diagnosis does not explain.

use super::analyze;
use crate::Health;
use std::assert_matches;

/// A member that has learned of its leader.
const FOLLOWER: &str = "\
2031-05-06 07:00:00.000000 I | raft: 5c6d7e8f90a1b2c3 became follower at term 14
2031-05-06 07:00:00.100000 I | raft: raft.node: 5c6d7e8f90a1b2c3 elected leader a1b2c3d4e5f60718 at term 14
";

/// Returns each kind of unexplained error, after its count.
fn quoted(text: &str) -> Vec<String> {
    let errors = analyze(text).unexplained_errors;
    errors.iter().map(|error| format!("{}× {}", error.count, error.text)).collect()
}

/// Returns what is said about a log without events.
fn explanation(text: &str) -> String {
    format!("{} {}", analyze(text).report.log.unusable().expect(text), quoted(text).join(" "))
}

#[test]
fn an_error_in_any_loggers_style_is_quoted_and_ends_the_all_clear() {
    let calm = &analyze(FOLLOWER).diagnoses[0];
    assert!(calm.headline.contains("no later outage") && calm.health == Health::Steady);
    for line in [
        "2031-05-06 07:00:07.000000 E | etcdserver: it broke",
        "2031-05-06 07:00:07.000000 W | etcdserver: publish error: it broke",
        r#"2031-05-06 07:00:07.000000 I | embed: rejected connection (error "it broke")"#,
        r#"{"level":"warn","ts":"2031-05-06T07:00:07Z","caller":"etcdserver/a.go:1","msg":"no","error":"it broke"}"#,
        r#"{"level":"error","ts":"2031-05-06T07:00:07Z","caller":"other/a.go:1","msg":"it broke"}"#,
        "2031-05-06T07:00:07.000Z\terror\tother/a.go:1\tit broke",
        r#"time="2031-05-06T07:00:07Z" level=error msg="it broke""#,
        "E0506 07:00:07.000000       1 other.go:12] it broke",
        "May 06 07:00:07 kv2 etcd: publish error: it broke",
        "May 06 07:00:07 kv2 systemd: Failed to start Etcd, it broke",
        "java.io.IOException: it broke",
    ] {
        let text = format!("{FOLLOWER}{line}\n{line}\n");
        let errors = quoted(&text);
        assert_matches!(&errors[..], [only] if only.starts_with("2× ") && only.contains("it broke"), "{line}: {errors:?}");
        let diagnosis = &analyze(&text).diagnoses[0];
        assert!(diagnosis.headline.starts_with("The log has 2 errors that"), "{line}");
        assert!(!diagnosis.headline.contains("outage"), "{line}");
        assert_eq!(diagnosis.health, Health::Unknown, "{line}");
    }
}

#[test]
fn routine_lines_are_no_errors() {
    for line in [
        "2031-05-06 07:00:07.000000 W | auth: simple token is not cryptographically signed",
        "2031-05-06 07:00:07.000000 I | etcdserver: 0 requests failed",
        r#"2031-05-06T07:00:07.000Z [DEBUG] http: request failed: error="not found""#,
        "\tat go.uber.org/zap.(*Logger).Error(logger.go:12)",
    ] {
        assert_eq!(quoted(&format!("{FOLLOWER}{line}\n")), [""; 0], "{line}");
    }
}

#[test]
fn errors_beyond_the_kinds_that_are_kept_are_still_counted_and_hide_no_graver_one() {
    let letters =
        || ('a'..='z').flat_map(|one| ('a'..='z').map(move |other| format!("{one}{other}")));
    let errors: String = letters().map(|word| format!("[ERROR] core: {word}\n")).collect();
    let errors = analyze(&format!("{errors}[FATAL] core: it broke")).unexplained_errors;
    assert!(errors.len() < 110 && errors[0].text.ends_with("it broke"));
    assert_eq!(errors.iter().map(|error| error.count).sum::<usize>(), letters().count() + 1);
}

#[test]
fn a_vault_that_never_joins_has_its_attempts_quoted() {
    let attempt = "2031-05-06T07:00:01.000Z [ERROR] core: failed to get raft challenge\n";
    let start = "2031-05-06T07:00:03.000Z [INFO]  storage.raft: initial configuration: index=1 \
                 servers=\"[{Suffrage:Voter ID:a Address:10.0.0.1:8201}]\"\n";
    assert_eq!(quoted(&format!("{attempt}{start}")).len(), 0);
    assert_eq!(quoted(attempt).len(), 1);
}

#[test]
fn indented_json_is_named_even_among_lines_that_were_read() {
    let record = "{\n \"level\": \"warn\",\n \"error\": \"it broke\"\n}\n";
    assert!(explanation(record).starts_with("A JSON record on several lines, as at line 1,"));
    let text = format!("{FOLLOWER}{record}");
    assert!(analyze(&text).report.log.notices()[0].contains("as at line 3,"));
    assert_eq!(quoted(&text), [r#"1× "error": "it broke""#]);
}

#[test]
fn the_product_is_named_and_its_error_is_quoted() {
    for (product, text) in [
        (
            "KRaft",
            "[2031-05-06 07:00:01,000] ERROR Exiting (kafka.Kafka$)\njava.io.IOException: it broke",
        ),
        ("KRaft", "2031-05-06 07:00:01 WARN  Client:7 - [BrokerLifecycleManager id=1] it broke"),
        ("KRaft", "Caused by: java.io.IOException: it broke\n\tat kafka.Kafka.main(Kafka.scala)"),
        (
            "HashiCorp",
            r#"2031-05-06T07:00:01.000Z [ERROR] snapshot: cannot list: error="it broke""#,
        ),
        ("HashiCorp", r#"{"@level":"error","@module":"core","@message":"no","error":"it broke"}"#),
        ("HashiCorp", "2031/05/06 07:00:01 [ERR] consul: it broke"),
        ("HashiCorp", "Error initializing storage of type raft: it broke"),
        ("etcd", "2031-05-06 07:00:01.000100 E | etcdserver: it broke"),
        ("not recognised", "2031-05-06T07:00:01.000Z [ERROR] worker: it broke"),
    ] {
        let why = explanation(text);
        assert!(why.contains(product) && why.contains("it broke"), "{why}");
        assert!(!why.contains("A Raft of your own"), "{why}");
    }
}

#[test]
fn warnings_and_repetitions_do_not_crowd_out_an_error() {
    let warnings = ["a", "b", "c"].map(|word| format!("[WARN] core: {word}\n")).concat();
    let retries = [1, 2, 3].map(|number| format!("[ERROR] core: retry {number}\n")).concat();
    let why =
        explanation(&format!("{warnings}{retries}[ERROR] core: {} it broke", "é".repeat(999)));
    assert_eq!(why.matches("retry").count(), 1, "{why}");
    assert!(why.contains("3× [ERROR] core: retry 1 1× [ERROR] core: é"), "{why}");
    assert!(why.contains("é it broke 1× [WARN]") && why.len() < 999, "{why}");
}

#[test]
fn a_banner_does_not_hide_the_error() {
    let text = "==> Starting Nomad agent...\n2031-05-06T07:00:01.000Z [ERROR] agent: it broke";
    assert_eq!(quoted(text), ["1× [ERROR] agent: it broke"]);
}

#[test]
fn kafkas_fatal_error_is_the_exception_after_it() {
    let text = "\
[2031-05-06 07:00:01,000] INFO [RaftManager id=1] Become candidate due to fetch timeout
[2031-05-06 07:00:02,000] ERROR Encountered fatal fault: in a thread (org.apache.kafka.Handler)
java.lang.IllegalStateException: it broke";
    let analysis = analyze(text);
    let shown = &analysis.diagnoses[0].causes[0].shown[0].text;
    assert!(shown.contains("IllegalStateException: it broke"), "{shown}");
    assert_eq!(analysis.unexplained_errors, []);
}

#[test]
fn a_products_panic_is_no_failed_test() {
    let text = "[INFO]  core: restoring\npanic: it broke\n\ngoroutine 1 [running]:\nmain.main()";
    assert!(analyze(text).tester_findings.is_empty());
    assert!(explanation(text).contains("panic: it broke"));
}
