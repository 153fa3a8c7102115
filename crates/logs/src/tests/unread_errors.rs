//! Tests of logs that have errors, but no elections.

use super::analyze;

fn explanation(text: &str) -> String {
    analyze(text).report.log.unusable().expect(text).to_string()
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
    assert!(why.contains("At line 7,") && why.ends_with("it broke.") && why.len() < 999, "{why}");
}

#[test]
fn a_banner_does_not_hide_the_error() {
    let text = "==> Starting Nomad agent...\n2031-05-06T07:00:01.000Z [ERROR] agent: it broke";
    let log = analyze(text).report.log;
    assert_eq!(log.notices(), ["At line 2, the log reports: [ERROR] agent: it broke."]);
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
}

#[test]
fn a_products_panic_is_no_failed_test() {
    let text = "[INFO]  core: restoring\npanic: it broke\n\ngoroutine 1 [running]:\nmain.main()";
    assert!(analyze(text).tester_findings.is_empty());
    assert!(explanation(text).contains("panic: it broke"));
}
