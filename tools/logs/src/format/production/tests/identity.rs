//! Tests that one server is one server under its ID, its name and its address.

use crate::Examination;
use crate::format::production::testing::{read, read_files};

#[track_caller]
fn check(text: &str, names: &[&str], ids: &[&str]) {
    let log = read(text).unwrap();
    assert_eq!(log.servers, names);
    assert_eq!(log.ids(), ids);
    let analysis = Examination::new(log).analyze();
    assert_eq!((analysis.report.findings, analysis.suspicions), (vec![], vec![]));
}

#[test]
fn one_etcd_file_names_all_members() {
    check(
        r#"{"ts":1,"msg":"starting an etcd server","name":"m2","initial-cluster":"m1=http://b:1,m2=http://a:1"}
        {"msg":"added remote peer","remote-peer-id":"b0b0b002","remote-peer-urls":["http://b:1"]}
        raft.node: a11ce001 elected leader b0b0b002 at term 4"#,
        &["m1", "m2"],
        &["b0b0b002", "a11ce001"],
    );
}

#[test]
fn a_member_that_is_added_again_is_another_server() {
    check(
        "10:00:00 I | embed: name = m1
        10:00:01 I | raft: a11ce001aa became leader at term 9
        10:01:00 I | etcdmain: etcd Version: 3.4.23
        10:01:00 I | embed: name = m1
        10:01:01 I | raft: b0b0b002bb became follower at term 0",
        &["m1 (a11ce001)", "m1 (b0b0b002)"],
        &["a11ce001aa", "b0b0b002bb"],
    );
}

#[test]
fn a_name_with_control_characters_is_not_shown() {
    check(
        r#"{"ts":1,"msg":"starting an etcd server","name":"m\u001b[2J"}
        a11ce001 became leader at term 4"#,
        &["a11ce001"],
        &["a11ce001"],
    );
}

#[test]
fn vault_is_one_server_under_its_id_and_its_addresses() {
    check(
        r#"[INFO]  raft: initial configuration: index=1 servers="[{Voter v0 a:1}]"
        [INFO]  raft: entering follower state: follower="Node at v0 [Follower]"
        [INFO]  raft: entering follower state: follower="Node at a:1 [Follower]"
        [INFO]  raft: initial configuration: index=1 servers="[{Voter v0 b:1}]"
        [INFO]  raft: entering follower state: follower="Node at b:1 [Follower]""#,
        &["v0"],
        &["a:1"],
    );
}

#[test]
fn swapped_addresses_are_not_merged() {
    check(
        r#"[INFO]  raft: initial configuration: index=1 servers="[{Voter v0 a:1} {Voter v1 b:1}]"
        [INFO]  raft: entering follower state: follower="Node at a:1 [Follower]"
        [INFO]  raft: initial configuration: index=1 servers="[{Voter v0 b:1} {Voter v1 a:1}]""#,
        &["a:1", "b:1"],
        &["a:1", "b:1"],
    );
}

#[test]
fn gossip_names_an_address_but_not_a_host() {
    check(
        r#"[INFO]  raft: initial configuration: index=1 servers="[{Voter 1 a:1} {Voter 2 a:2} {Voter 3 c:1}]"
        [INFO]  raft: entering follower state: follower="Node at a:1 [Follower]"
        [INFO]  nomad: adding server: name=x.global addr=a:1 dc=dc1
        [INFO]  agent.server: Adding LAN server: server="y (Addr: tcp/a:2) (DC: dc1)"
        [INFO]  nomad: serf: EventMemberFailed: z.global c
        [INFO]  agent.server: New leader elected: payload=y"#,
        &["c:1", "x", "y"],
        &["c:1", "a:1", "a:2"],
    );
}

#[test]
fn an_unmatched_leader_name_adds_no_server() {
    check(
        r#"[INFO]  raft: entering follower state: follower="Node at a:1 [Follower]"
        [INFO] consul: New leader elected: y
        [WARN] raft: Heartbeat timeout from "b:1" reached, starting election"#,
        &["a:1", "b:1"],
        &["a:1", "b:1"],
    );
}

#[test]
fn neither_a_rotated_file_nor_a_client_adds_a_server() {
    let log = read_files(&[
        ("a.log", "a11ce001 became leader at term 4"),
        ("a.log.1", r#"{"msg":"slow fdatasync"}"#),
        ("client.log", "==> Starting Consul agent\n10:00:00 [INFO] consul: New leader elected: y"),
    ]);
    assert_eq!(log.servers, ["a11ce001"]);
    assert_eq!((log.events.len(), log.skipped), (2, 2));
}

#[test]
fn a_file_that_may_be_a_known_servers_gets_a_notice() {
    let known = ("a.log", "raft.node: a11ce001 elected leader b0b0b002 at term 4");
    let log = read_files(&[known, ("x.log", "slow fdatasync")]);
    assert!(log.notices()[0].starts_with("The server that printed the lines of x"));
    let log = read_files(&[known, ("x.log", "rafthttp: peer b0b0b002 became active")]);
    assert!(log.notices().is_empty());
}
