//! Tests of the raft-rs parser. Each expectation is `group, speaker: events`, with `?` for a
//! guess.

use crate::context::Format;
use crate::format::production::testing::{self, analyze};
use expect_test::{Expect, expect};

#[track_caller]
fn check(line: &str, expected: Expect) {
    testing::check(Format::RaftRs, line, expected);
}

#[test]
fn every_logger_is_read() {
    check(
        r#"[2024/03/01 10:00:00.000 +00:00] [INFO] [raft.rs:9] ["became leader at term 6"] [term=6] [raft_id=21] [region_id=20]"#,
        expect!["region 20, 21: Lead term=6"],
    );
    check(
        r#"{"level":"INFO","message":"became candidate at term 6","term":6,"raft_id":21,"region_id":20}"#,
        expect!["region 20, 21: Timeout term=6"],
    );
    check(
        "Mar 01 10:00:00.000 INFO became follower at term 6, term: 6, raft_id: 2",
        expect!["2: Follow term=6"],
    );
    check(
        "Mar 01 10:00:00.000 INFO became follower at term 6, term: 6, raft_id: 2, group_id: 8",
        expect!["group 8, 2: Follow term=6"],
    );
    check(
        "2018/03/01 10:00:00.000 INFO raft.rs:9: [region 20] 123456789 became leader at term 6",
        expect!["region 20, 123456789: Lead term=6"],
    );
    check(
        r#"[2024/03/01 10:00:00.000 +00:00] [INFO] [raft.rs:9] ["became leader at term 6"] [term=6] [raft_id=21] [region_id=2"#,
        expect!["region 2, 21?: Lead term=6"],
    );
}

#[test]
fn a_start_has_the_saved_state() {
    check(
        r#"[2024/03/01 10:00:00.000 +00:00] [INFO] [raft.rs:9] [newRaft] [peers="Configuration { incoming: Configuration { voters: {21, 22} }, outgoing: Configuration { voters: {} } }"] ["last term"=5] ["last index"=9] [applied=8] [commit=8] [term=6] [raft_id=21] [region_id=20]"#,
        expect![
            "region 20, 21: Start term=6 last=term=5 index=9; Commit index=8 + Term 6; Members [21 22]"
        ],
    );
    check(
        "[region 20] 21 newRaft [peers: [21, 22], term: 6, commit: 8, applied: 8, last_index: 9, last_term: 5]",
        expect![
            "region 20, 21: Start term=6 last=term=5 index=9; Commit index=8 + Term 6; Members [21 22]"
        ],
    );
}

#[test]
fn a_field_tells_votes_from_pre_votes() {
    check(
        r#"[2024/03/01 10:00:00.000 +00:00] [INFO] [raft.rs:9] ["broadcasting vote request"] [to="[22, 23]"] [log_index=9] [log_term=5] [term=6] [type=MsgRequestVote] [raft_id=21] [region_id=20]"#,
        expect![
            "region 20, 21: Sent 22 Vote term=6 last=term=5 index=9; Sent 23 Vote term=6 last=term=5 index=9"
        ],
    );
    check(
        "INFO broadcasting vote request, to: [3], log_index: 9, log_term: 5, term: 6, type: MsgRequestPreVote, raft_id: 2",
        expect!["2: LogEnd term=5 index=9; Term 6; PreVoteRequest to=3"],
    );
    check(
        r#"[2024/03/01 10:00:00.000 +00:00] [INFO] [raft.rs:9] ["[logterm: 5, index: 9] sent request to 22"] [msg=MsgRequestPreVote] [term=6] [raft_id=21] [region_id=20]"#,
        expect!["region 20, 21: LogEnd term=5 index=9; Term 6; PreVoteRequest to=22"],
    );
    check(
        r#"[2024/03/01 10:00:00.000 +00:00] [INFO] [raft.rs:9] ["received votes response"] [term=6] [type=MsgRequestVoteResponse] [from=22] [vote=false] [raft_id=21] [region_id=20]"#,
        expect!["region 20, 21: Received 22 Deny term=6"],
    );
    check(
        r#"[2024/03/01 10:00:00.000 +00:00] [INFO] [raft.rs:9] ["[logterm: 5, index: 8, vote: 0] cast vote for 22 [logterm: 5, index: 9] at term 6"] ["msg type"=MsgRequestVote] [term=6] [msg_term=5] [raft_id=21] [region_id=20]"#,
        expect![
            "region 20, 21: Received 22 Vote term=6 last=term=5 index=9; Sent 22 Grant term=6 + LogEnd term=5 index=8"
        ],
    );
    check(
        r#"[2024/03/01 10:00:00.000 +00:00] [INFO] [raft.rs:9] ["[logterm: 5, index: 8, vote: 23] cast vote for 22 [logterm: 5, index: 9] at term 6"] ["msg type"=MsgRequestPreVote] [term=6] [raft_id=21] [region_id=20]"#,
        expect!["region 20, 21: Term 6; PreVoteAnswer to=22 refusal=None"],
    );
    check(
        "[region 20] 21 [logterm: 5, index: 8, vote: 23] cast MsgRequestPreVote for 22 [logterm: 5, index: 9] at term 6",
        expect!["region 20, 21: Term 6; PreVoteAnswer to=22 refusal=None"],
    );
}

#[test]
fn failures_are_parsed() {
    check(
        r#"[2024/03/01 10:00:00.000 +00:00] [INFO] [raft.rs:9] ["[logterm: 5, index: 9, vote: 0] ignored vote from 22 [logterm: 5, index: 9]: lease is not expired"] ["msg type"=MsgRequestVote] [term=5] [raft_id=21] [region_id=20]"#,
        expect!["region 20, 21: Term 5; Refused candidate=22 reason=HasLeader"],
    );
    check(
        r#"[2024/03/01 10:00:00.000 +00:00] [INFO] [raft.rs:9] ["21 [log_term: 5, index: 9, vote: 0] rejected MsgRequestPreVote from 22 [log_term: 4, index: 9] at term 6"] [raft_id=21] [region_id=20]"#,
        expect!["region 20, 21: Term 6; PreVoteAnswer to=22 refusal=StaleTerm"],
    );
    check(
        r#"[2024/03/01 10:00:00.000 +00:00] [INFO] [raft.rs:9] ["received a message with higher term from 22"] ["msg type"=MsgAppend] [message_term=7] [term=6] [raft_id=21] [region_id=20]"#,
        expect!["region 20, 21: Term 6; HigherTerm from=22 term=7; LeaderIs leader=22 term=7"],
    );
    check(
        r#"[2024/03/01 10:00:00.000 +00:00] [INFO] [raft.rs:9] ["ignored a message with lower term from 22"] ["msg term"=5] ["msg type"=MsgHeartbeat] [term=6] [raft_id=21] [region_id=20]"#,
        expect!["region 20, 21: Received 22 Append term=5 index=0 is_heartbeat=true + Term 6"],
    );
    check(
        r#"[2024/03/01 10:00:00.000 +00:00] [INFO] [raft.rs:9] ["stepped down to follower since quorum is not active"] [raft_id=21] [region_id=20]"#,
        expect!["region 20, 21: QuorumLost"],
    );
    check(
        r#"[2024/03/01 10:00:00.000 +00:00] [FATAL] [lib.rs:9] ["to_commit 9 is out of range [last_index 5], raft_id: 21, region_id: 20"]"#,
        expect!["region 20, 21: DataLoss; Crash + Panic"],
    );
}

#[test]
fn each_region_has_its_own_leader() {
    let analysis = analyze(&[
        "INFO became leader at term 6, term: 6, raft_id: 21, region_id: 20",
        "INFO became leader at term 6, term: 6, raft_id: 31, region_id: 30",
        "INFO became leader at term 6, term: 6, raft_id: 32, region_id: 30",
    ]);
    let findings = Vec::from_iter(analysis.report.findings.iter().map(|finding| &finding.text));
    assert_eq!(findings, ["31 and 32 both led term 6."]);
}
