//! Tests that other products' logs are rejected, and students' logs are not.

use crate::format::production::testing::read_files;

const RABBIT: &str = "2024-03-01 10:00:00+08:00 [info] <0.7.0> node 2 became leader in term 4";

#[test]
fn another_products_log_is_not_supported() {
    for (product, line) in [
        ("RabbitMQ", RABBIT),
        ("RabbitMQ", "2024-03-01 10:00:00.100000+00:00 [info] <0.7.0> node 2 leads term 4"),
        ("ZooKeeper", "2024-03-01 10:00:00,001 [myid:2] - INFO server 2 is leader in epoch 4"),
        ("NATS", "[7] 2024/03/01 10:00:00.000001 [INF] JetStream cluster new metadata leader: n2"),
        ("MongoDB", r#"{"t":{"$date":"2024-03-01T10:00:00Z"},"msg":"Election won","term":4}"#),
        ("nginx", "2024/03/01 10:00:00 [error] 7#7: *1 upstream server 2 timed out"),
        (
            "not recognised",
            r#"a - - [01/Mar/2024:10:00:01 +0000] "POST /vote/server/2 HTTP/1.1" 200"#,
        ),
        (
            "not recognised",
            "2024-03-01T10:00:00Z INFO queue a: detected a new leader {'%2F_a'} in term 4",
        ),
        ("not recognised", "2024-03-01 10:00:00 INFO listening on port 80"),
    ] {
        let log = read_files(&[("a.log", line)]);
        let why = log.unusable().expect(line).to_string();
        assert!(why.contains(product), "{line}: {why}");
        assert_eq!((log.unsupported(), log.servers.len()), (Some(&*why), 0));
    }
}

#[test]
fn an_unsupported_file_among_others_is_named() {
    let log = read_files(&[("mq.log", RABBIT), ("a.log", "a11ce001 became leader at term 4")]);
    assert_eq!((log.unsupported(), log.time_zone(), log.events.len()), (None, None, 1));
    assert!(log.notices()[0].starts_with("mq.log has lines that the log reader cannot read"));
}

#[test]
fn dated_free_text_is_still_read() {
    for line in [
        "2024-03-01 10:00:00,124 INFO raft: Node 2 voted for Node 1 in term 2",
        "2024-03-01 10:00:00,123 INFO n1 starting election for term 2",
        "2024/03/01 10:00:01 node 1 becomes leader",
    ] {
        let log = read_files(&[("a.log", line), ("b.log", "2024-03-01 10:00:00 INFO ready")]);
        assert_eq!((log.events.len(), log.notices().len()), (1, 0), "{line}");
    }
}
