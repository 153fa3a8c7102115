//! Tests of lines whose meaning depends on the lines around them: launches, shutdowns, pre-votes.

use crate::format::production::testing::{check_readings, read};
use expect_test::expect;

#[test]
fn a_process_ends_with_its_own_last_line() {
    check_readings(
        "10:00:00 I | raft: a11ce001 became leader at term 4
        10:00:10 I | mvcc: compacted
        10:00:20 I | mvcc: compacted
        10:00:50 W | pkg/flags: unrecognized environment variable
        10:00:50 I | etcdmain: etcd Version: 3.4.23
        10:00:50 I | embed: election = 1500ms
        10:00:59 I | mvcc: compacted",
        expect![[r#"
            1: a11ce001 becomes leader in term 4
            3: a11ce001 is running
            5: a11ce001 starts a new process
            6: a11ce001 has an election timeout of 1500 ms
            7: a11ce001 is running
        "#]],
    );
}

#[test]
fn a_banner_dates_the_launch_by_the_next_line() {
    check_readings(
        "Mar 01 18:00:00 h nomad[7]: ==> Starting Nomad agent...
        Mar 01 18:00:00 h nomad[7]: 2024-03-01T10:00:00.1Z [INFO]  agent: detected plugin
        Mar 01 18:00:00 h nomad[7]: 2024-03-01T10:00:00.2Z [INFO]  nomad: setting up raft bolt store
        Mar 01 18:00:00 h nomad[7]: 2024-03-01T10:00:00.3Z [WARN]  nomad.raft: no known peers, aborting election
        Mar 01 18:00:09 h systemd[1]: nomad.service: Main process exited",
        expect![[r#"
            2: h starts a new process
            3: h is running
            4: h is not a voter
        "#]],
    );
}

#[test]
fn replayed_changes_and_own_disconnects_are_no_news() {
    check_readings(
        "I | etcdserver: restarting member a11ce001 in cluster ff at commit index 8
        I | membership: added member b0b0b002 [http://b:1] to cluster ff
        I | etcdserver: published {Name:m1 ClientURLs:[http://a:2]} to cluster ff
        I | membership: added member ca401003 [http://c:1] to cluster ff
        W | rafthttp: lost the TCP streaming connection with peer b0b0b002
        I | membership: removed member a11ce001 from cluster ff
        W | rafthttp: lost the TCP streaming connection with peer ca401003",
        expect![[r#"
            1: m1 starts, and names its cluster
            2: m1 is running
            3: m1 is running
            4: m1 adds ca401003 to the cluster
            5: m1 cannot reach b0b0b002
            6: m1 removes m1 from the cluster
            7: m1 is running
        "#]],
    );
}

#[test]
fn a_promotion_adds_no_member() {
    check_readings(
        r#"[INFO]  raft: updating configuration: command=AddNonvoter server-id=v1 server-addr=b:1
        [INFO]  raft: updating configuration: command=AddVoter server-addr=b:1 servers="[{Voter v1 b:1}]"
        [INFO]  raft: updating configuration: command=RemoveServer server-id=v1 server-addr="#,
        expect![[r#"
            1: server adds v1 to the cluster
            2: server is running
            2: server has a configuration of 1 voters
            3: server removes v1 from the cluster
        "#]],
    );
}

#[test]
fn a_pre_vote_enters_no_term() {
    check_readings(
        r#"[INFO]  raft: entering candidate state: node="Node at a:1 [Candidate]" term=4
        [INFO]  raft: entering candidate state: node="Node at a:1 [Candidate]" term=4"#,
        expect![[r#"
            1: a:1 asks for pre-votes in term 3
            2: a:1 asks for pre-votes in term 3
        "#]],
    );
    check_readings(
        r#"[INFO]  raft: entering candidate state: node="Node at a:1 [Candidate]" term=4
        [INFO]  raft: pre-vote successful, starting election: term=4 votesNeeded=2
        [INFO]  raft: entering candidate state: node="Node at a:1 [Candidate]" term=5"#,
        expect![[r#"
            1: a:1 asks for pre-votes in term 3
            2: a:1 needs 2 votes
            2: a:1 becomes candidate in term 4
            3: a:1 asks for pre-votes in term 4
        "#]],
    );
}

#[test]
fn a_candidacy_without_pre_vote_enters_its_term() {
    check_readings(
        r#"[INFO]  raft: entering candidate state: node="Node at a:1 [Candidate]" term=4
        [INFO]  raft: entering candidate state: node="Node at a:1 [Candidate]" term=5"#,
        expect![[r#"
            1: a:1 becomes candidate in term 4
            2: a:1 becomes candidate in term 5
        "#]],
    );
    check_readings(
        r#"[INFO]  raft: entering candidate state: node="Node at a:1 [Candidate]" term=4
        [INFO]  raft: entering candidate state: node="Node at a:1 [Candidate]" term=4
        [INFO]  raft: election won: term=4 tally=2"#,
        expect![[r#"
            1: a:1 asks for pre-votes in term 3
            2: a:1 becomes candidate in term 4
            3: a:1 needs 2 votes
            3: a:1 becomes leader in term 4
        "#]],
    );
}

#[test]
fn a_launch_belongs_to_the_cluster_that_it_starts() {
    let process = |cluster| {
        format!(
            "10:0{cluster}:00 I | etcdmain: etcd Version: 3.4.23
            10:0{cluster}:01 I | etcdserver: starting member a11ce001 in cluster {cluster}
            10:0{cluster}:02 I | raft: a11ce001 became leader at term 2\n"
        )
    };
    let log = read(&(process(1) + &process(2))).unwrap();
    assert_eq!(Vec::from_iter(log.runs().iter().map(|run| run.events.start)), [0, 3]);
}

#[test]
fn a_failed_start_is_no_requested_shutdown() {
    check_readings(
        r#"{"ts":1,"msg":"starting an etcd server","name":"m1"}
        {"ts":1,"msg":"closed etcd server"}
        {"ts":1,"level":"fatal","msg":"discovery failed"}"#,
        expect![[r#"
            1: m1 starts a new process
            2: m1 is running
            3: m1 stops on an error <discovery failed>
        "#]],
    );
}
