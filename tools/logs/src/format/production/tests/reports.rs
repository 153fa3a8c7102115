//! Tests of what servers report about themselves: errors, storage, fatal lines and time zones.

use crate::context::Failure;
use crate::format::production::testing::{check_readings, read};
use expect_test::expect;

#[test]
fn etcd_reports_its_storage() {
    check_readings(
        r#"a11ce001 cannot campaign at term 4 since there are still 2 pending configuration changes to apply
        {"msg":"alarm raised","alarm":"NOSPACE","from":"b0b0b002"}
        W | etcdserver: alarm CORRUPT raised by peer b0b0b002
        {"msg":"alarm disarmed","alarm":"NOSPACE"}
        {"msg":"apply request took too long","took":"2s"}
        {"msg":"prober found high clock drift","remote-peer-id":"b0b0b002"}
        {"level":"warn","caller":"snap/db.go:1","msg":"failed","error":"no space left on device"}"#,
        expect![[r#"
            1: a11ce001 is in term 4
            1: a11ce001 cannot start an election during a configuration change
            2: a11ce001 reports that the database exceeds its quota
            3: a11ce001 reports that a member's data is corrupt
            4: a11ce001 clears the quota alarm
            5: a11ce001 reports a slow apply
            6: a11ce001 reports clock drift against b0b0b002
            7: a11ce001 reports a full disk <no space left on device>
        "#]],
    );
}

#[test]
fn a_fatal_line_of_any_caller_is_one_crash() {
    check_readings(
        r#"a11ce001 became leader at term 4
        {"level":"panic","caller":"new/x.go:1","msg":"cannot write","error":"input/output error"}
        panic: cannot write"#,
        expect![[r#"
            1: a11ce001 becomes leader in term 4
            2: a11ce001 reports a storage failure <input/output error>
            2: a11ce001 stops on an error <cannot write: input/output error>
        "#]],
    );
    check_readings(
        r#"[INFO]  raft: entering leader state: leader="Node at a:1 [Leader]"
        panic: runtime error: index out of range"#,
        expect![[r#"
            1: a:1 becomes leader
            2: a:1 stops on an error <panic: runtime error: index out of range>
        "#]],
    );
    check_readings(
        r#"[INFO] [raft.rs:1] ["became leader at term 6"] [raft_id=3] [region_id=2]
        [INFO] [raft.rs:1] ["became leader at term 9"] [raft_id=5] [region_id=4]
        [FATAL] [lib.rs:1] ["no entry"]"#,
        expect![[r#"
            1: 3 becomes leader in term 6
            3: 3 stops on an error <[FATAL] [lib.rs:1] ["no entry"]>
            2: 5 becomes leader in term 9
            3: 5 stops on an error <[FATAL] [lib.rs:1] ["no entry"]>
        "#]],
    );
}

#[test]
fn another_programs_panic_is_no_crash() {
    check_readings(
        "Mar 01 10:00:00 h etcd[7]: a11ce001 became leader at term 4
        Mar 01 10:00:05 h backup[8]: panic: no bucket",
        expect![[r#"
            1: a11ce001 becomes leader in term 4
        "#]],
    );
}

#[test]
fn a_damaged_log_is_reported() {
    check_readings(
        "panic: a11ce001 state.commit 9 is out of range [0, 4]",
        expect![[r#"
        1: a11ce001 finds that entries are missing
        1: a11ce001 stops on an error <panic: a11ce001 state.commit 9 is out of range [0, 4]>
    "#]],
    );
    check_readings(
        "panic: entry 7 conflict with committed entry [committed(9)]",
        expect![[r#"
        1: server receives an entry that conflicts with its committed entry 7
        1: server stops on an error <panic: entry 7 conflict with committed entry [committed(9)]>
    "#]],
    );
    check_readings(
        "thread 'a' panicked at 'hs.commit 9 is out of range [0, 4], raft_id: 3', raft.rs:1",
        expect![[r#"
            1: 3 finds that entries are missing
            1: 3 stops on an error <thread 'a' panicked at 'hs.commit 9 is out of range [0, 4], raft_id: 3', raft.rs:1>
        "#]],
    );
    check_readings(
        r#"[FATAL] [lib.rs:1] ["entry 7 conflict with committed entry 9, raft_id: 3, region_id: 2"]"#,
        expect![[r#"
            1: 3 receives an entry that conflicts with its committed entry 7
            1: 3 stops on an error <[FATAL] [lib.rs:1] ["entry 7 conflict with committed entry 9, raft_id: 3, region_id: 2"]>
        "#]],
    );
}

#[test]
fn raft_rs_says_why_it_cannot_campaign() {
    check_readings(
        "WARN cannot campaign at term 4 since there are still pending changes, raft_id: 3
        INFO received MsgTimeoutNow from 1 but is not promotable, raft_id: 3",
        expect![[r#"
            1: 3 is in term 4
            1: 3 cannot start an election during a configuration change
            2: 3 is not a voter
        "#]],
    );
}

#[test]
fn hashicorp_reports_storage_and_handovers() {
    check_readings(
        r#"[ERROR] raft: failed to commit logs: error="write raft.db: no space left on device"
        [ERR] raft: Failed to append to logs: database not open
        [ERROR] raft: failed to persist vote: error=closed
        [ERROR] raft: failed to install snapshot: peer=7 id=2-9 error="no space left on device"
        [ERROR] raft: failed to send snapshot to: peer="{Voter 7 b:1}" error=EOF
        [ERROR] raft: failed to start pipeline replication to: peer="{Voter 7 b:1}" error=EOF
        [INFO]  nomad.operator: transferred leadership: to_peer_addr=b:1
        [WARN]  core: stepping down from active operation to standby
        {"@module":"core","@message":"shutting down core","error":"node has been removed from the HA cluster"}
        [INFO]  core: marked as sealed
        [INFO]  core: vault is sealed"#,
        expect![[r#"
            1: server reports a full disk <write raft.db: no space left on device>
            2: server reports a storage failure <database not open>
            3: server reports a storage failure <closed>
            4: server fails to send b:1 a snapshot <no space left on device>
            5: server fails to send b:1 a snapshot <EOF>
            6: server cannot reach b:1 <EOF>
            7: server transfers leadership to b:1
            8: server steps down on request
            9: server learns that it was removed from the cluster <node has been removed from the HA cluster>
            10: server begins to shut down
            11: server is sealed
            11: server shuts down
        "#]],
    );
}

#[test]
fn kraft_reports_silent_voters_and_lost_data() {
    check_readings(
        "[RaftManager id=1] Election timed out before receiving sufficient vote responses: (voterStates={1=GRANTED, 2=UNRECORDED, 3=REJECTED})
        [RaftManager id=1] Completed transition to CandidateState(epoch=5) from CandidateState(epoch=4, voteStates={1=GRANTED, 3=UNRECORDED})
        [RaftManager id=1] Completed transition to Leader(epoch=5) from CandidateState(epoch=5, voteStates={2=GRANTED, 3=UNRECORDED})
        [RaftManager id=1] The latest computed high watermark 3 is smaller: one of the voters has lost committed data
        [RaftManager id=1] Leader sent a voter key (ReplicaKey(id=1, directoryId=a)) that doesn't match the local key (OptionalInt[1], b)
        [RaftManager id=1] Leader sent a voter key (ReplicaKey(id=2, directoryId=a)) that doesn't match the local key (OptionalInt[1], b)
        [RaftManager id=1] Beginning graceful shutdown",
        expect![[r#"
            1: 1 times out with no answer from 2
            2: 1 times out with no answer from 3
            2: 1 becomes candidate in term 5
            3: 1 receives a vote from 2 in term 5
            3: 1 becomes leader in term 5
            4: 1 suspects that a voter has lost committed entries
            5: 1 finds that entries are missing
            6: 1 is running
            7: 1 begins to shut down
        "#]],
    );
}

#[test]
fn an_error_is_extracted_and_classified() {
    for line in [
        r#"{"msg":"peer became inactive","peer-id":"b0b0b002","error":"%"}"#,
        "E | rafthttp: failed to dial b0b0b002 on stream Message (%)",
        r#"[ERROR] raft: failed to heartbeat to: peer=b:1 error="%" term=3"#,
        "E | rafthttp: failed to read b0b0b002 on stream Message (%)",
        "[ERR] raft: Failed to heartbeat to b:1: %",
    ] {
        for (error, kind) in [
            ("dial tcp b:1: connection refused", Failure::Refused),
            ("dial tcp: lookup b on c:53: connection refused", Failure::NoRoute),
            ("x509: certificate has expired", Failure::Certificate),
            ("use of closed network connection", Failure::Other),
            ("EOF", Failure::Closed),
        ] {
            let log = read(&line.replace('%', error)).unwrap();
            assert_eq!(log.error_text(0).as_deref(), Some(error), "{line}");
            assert_eq!(log.contexts[0].failure, Some(kind), "{line}");
        }
    }
}

#[test]
fn an_error_is_short_plain_text() {
    let line = format!(r#"{{"msg":"slow fdatasync","error":"\u001b[2J\n{}"}}"#, "é".repeat(300));
    assert_eq!(read(&line).unwrap().error_text(0), Some(format!(" [2J {}…", "é".repeat(194))));
}

#[test]
fn the_time_zone_is_stated() {
    for (zones, expected) in [
        (["Z", "+00:00"], "Times are in UTC."),
        (["-0330", "-03:30"], "the log's own are UTC-03:30."),
        (["Z", "+08:00"], "several time zones."),
        (["", ""], "no time zone was recognised."),
        (["", "Z"], "otherwise as printed."),
    ] {
        let lines =
            zones.map(|zone| format!("2024-03-01T10:00:00{zone} a11ce001 became leader at term 4"));
        let sentence = read(&lines.join("\n")).unwrap().time_zone().unwrap().to_string();
        assert!(sentence.ends_with(expected), "{zones:?}: {sentence}");
    }
    assert_eq!(read("000412 LEAD S1 term=4").unwrap().time_zone(), None);
}
