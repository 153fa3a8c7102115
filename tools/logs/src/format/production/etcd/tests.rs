//! Tests of the etcd parser. Each expectation is `speaker: events`, with `?` for a guess.

use crate::context::Format;
use crate::format::production::testing::{self, analyze};
use expect_test::{Expect, expect};

#[track_caller]
fn check(line: &str, expected: Expect) {
    testing::check(Format::Etcd, line, expected);
}

#[test]
fn every_logger_is_read() {
    check("a11ce001 became\u{a0}leader at term 4", expect!["a11ce001: Lead term=4"]);
    check("a11ce001 became leader at term 4", expect!["a11ce001: Lead term=4"]);
    check(
        "2024-03-01 10:00:00.000001 I | raft: a11ce001 became candidate at term 4",
        expect!["a11ce001: Timeout term=4"],
    );
    check(
        "raft2024/03/01 10:00:00 INFO: a11ce001 became pre-candidate at term 4",
        expect!["a11ce001: PreCandidate term=4"],
    );
    check(
        "2024-03-01T10:00:00.000Z\tinfo\traft\tv3@v3.6.0/raft.go:9\ta11ce001 became follower at term 4",
        expect!["a11ce001: Follow term=4"],
    );
    check(
        r#"{"level":"info","ts":"2024-03-01T10:00:00Z","logger":"raft","msg":"7 became leader at term 4"}"#,
        expect!["7: Lead term=4"],
    );
    check(
        r#"time="2024-03-01T10:00:00Z" level=info msg="a11ce001 became leader at term 4" module=raft"#,
        expect!["a11ce001: Lead term=4"],
    );
}

#[test]
fn a_start_has_the_saved_state() {
    check(
        "a11ce001 became follower at term 0",
        expect!["a11ce001: Start term=0 last=term=0 index=0"],
    );
    check(
        "newRaft a11ce001 [peers: [a11ce001,b0b0b002], term: 4, commit: 8, applied: 0, lastindex: 9, lastterm: 3]",
        expect![
            "a11ce001: Start term=4 last=term=3 index=9; Commit index=8 + Term 4; Members [a11ce001 b0b0b002]"
        ],
    );
    check(
        "a11ce001 switched to configuration voters=(2703024129 2964369410)&&(2703024129 255) learners=(7)",
        expect!["a11ce001: Members [a11ce001 b0b0b002 ff]"],
    );
    check(
        "2024-03-01 10:00:00.1 I | etcdserver: restarting member a11ce001 in cluster ff at commit index 8",
        expect!["a11ce001: Cluster 255"],
    );
    check(
        r#"{"msg":"starting local member","local-member-id":"a11ce001","cluster-id":"ff"}"#,
        expect!["a11ce001: Cluster 255"],
    );
}

#[test]
fn votes_are_read_in_both_wordings() {
    check(
        "a11ce001 [logterm: 3, index: 9] sent MsgVote request to b0b0b002 at term 4",
        expect!["a11ce001: Sent b0b0b002 Vote term=4 last=term=3 index=9"],
    );
    check(
        "a11ce001 [logterm: 3, index: 9] sent vote request to b0b0b002 at term 4",
        expect!["a11ce001: Sent b0b0b002 Vote term=4 last=term=3 index=9"],
    );
    check(
        "a11ce001 received MsgVoteResp from b0b0b002 at term 4",
        expect!["a11ce001: Received b0b0b002 Grant term=4"],
    );
    check(
        "a11ce001 received vote rejection from b0b0b002 at term 4",
        expect!["a11ce001: Received b0b0b002 Deny term=4"],
    );
    check("a11ce001 received MsgVoteResp from a11ce001 at term 4", expect!["a11ce001: Term 4"]);
    check(
        "a11ce001 [logterm: 3, index: 8, vote: 0] cast MsgVote for b0b0b002 [logterm: 3, index: 9] at term 4",
        expect![
            "a11ce001: Received b0b0b002 Vote term=4 last=term=3 index=9; Sent b0b0b002 Grant term=4 + LogEnd term=3 index=8"
        ],
    );
    check(
        "a11ce001 [logterm: 3, index: 8, vote: 0] voted for b0b0b002 [logterm: 3, index: 9] at term 4",
        expect![
            "a11ce001: Received b0b0b002 Vote term=4 last=term=3 index=9; Sent b0b0b002 Grant term=4 + LogEnd term=3 index=8"
        ],
    );
    check(
        "a11ce001 [quorum:2] has received 1 MsgVoteResp votes and 0 vote rejections",
        expect!["a11ce001: Quorum 2"],
    );
}

#[test]
fn a_refusal_has_its_reason() {
    check(
        "a11ce001 [logterm: 3, index: 9, vote: 0] rejected MsgVote from b0b0b002 [logterm: 2, index: 12] at term 4",
        expect![
            "a11ce001: Received b0b0b002 Vote term=4 last=term=2 index=12; Sent b0b0b002 Deny term=4 + Refused candidate=b0b0b002 reason=OutdatedLog"
        ],
    );
    check(
        "a11ce001 [logterm: 3, index: 9, vote: ca401003] rejected MsgVote from b0b0b002 [logterm: 3, index: 9] at term 4",
        expect![
            "a11ce001: Received b0b0b002 Vote term=4 last=term=3 index=9; Sent b0b0b002 Deny term=4 + Refused candidate=b0b0b002 reason=AlreadyVoted"
        ],
    );
    check(
        "a11ce001 [logterm: 3, index: 9, vote: a11ce001] rejected vote from b0b0b002 [logterm: 3, index: 9] at term 1a",
        expect![
            "a11ce001: Received b0b0b002 Vote term=26 last=term=3 index=9; Sent b0b0b002 Deny term=26 + Refused candidate=b0b0b002 reason=AlreadyVoted"
        ],
    );
    check(
        "a11ce001 [logterm: 3, index: 9, vote: 0] ignored MsgVote from b0b0b002 [logterm: 3, index: 9] at term 3: lease is not expired (remaining ticks: 4)",
        expect!["a11ce001: Term 3; Refused candidate=b0b0b002 reason=HasLeader"],
    );
    check(
        "a11ce001 [term: 5] ignored a MsgVote message with lower term from b0b0b002 [term: 4]",
        expect!["a11ce001: Term 5; Refused candidate=b0b0b002 reason=StaleTerm"],
    );
}

#[test]
fn a_pre_vote_is_not_parsed_as_a_vote() {
    check(
        "a11ce001 [logterm: 3, index: 9] sent MsgPreVote request to b0b0b002 at term 4",
        expect!["a11ce001: LogEnd term=3 index=9; Term 4; PreVoteRequest to=b0b0b002"],
    );
    check(
        "a11ce001 received MsgPreVoteResp rejection from b0b0b002 at term 4",
        expect!["a11ce001: Term 4; PreVoteAnswerReceived from=b0b0b002 is_granted=false"],
    );
    check(
        "a11ce001 [logterm: 3, index: 9, vote: ca401003] cast MsgPreVote for b0b0b002 [logterm: 3, index: 9] at term 4",
        expect!["a11ce001: Term 4; PreVoteAnswer to=b0b0b002 refusal=None"],
    );
    check(
        "a11ce001 [logterm: 3, index: 9, vote: ca401003] rejected MsgPreVote from b0b0b002 [logterm: 3, index: 9] at term 4",
        expect!["a11ce001: Term 4; PreVoteAnswer to=b0b0b002 refusal=StaleTerm"],
    );
}

#[test]
fn other_servers_name_the_leader() {
    check(
        "raft.node: a11ce001 changed leader from b0b0b002 to ca401003 at term 4",
        expect!["a11ce001: LeaderIs leader=ca401003 term=4"],
    );
    check(
        "raft.node: a11ce001 lost leader b0b0b002 at term 4",
        expect!["a11ce001: Term 4; LostLeader leader=b0b0b002"],
    );
    check(
        "a11ce001 [term: 3] received a MsgHeartbeat message with higher term from b0b0b002 [term: 4]",
        expect![
            "a11ce001: Term 3; HigherTerm from=b0b0b002 term=4; LeaderIs leader=b0b0b002 term=4"
        ],
    );
    check(
        "a11ce001 [term: 3] received a MsgAppResp message with higher term from b0b0b002 [term: 4]",
        expect!["a11ce001: Term 3; HigherTerm from=b0b0b002 term=4"],
    );
    check(
        "a11ce001 [term: 5] ignored a MsgApp message with lower term from b0b0b002 [term: 4]",
        expect!["a11ce001: Received b0b0b002 Append term=4 index=0 is_heartbeat=false + Term 5"],
    );
}

#[test]
fn failures_are_parsed() {
    check(
        "rafthttp: lost the TCP streaming connection with peer b0b0b002 (stream Message reader)",
        expect!["server: Unreachable peer=b0b0b002"],
    );
    check(
        "a11ce001 stepped down to follower since quorum is not active",
        expect!["a11ce001: QuorumLost"],
    );
    check(
        "a11ce001 [term 4] starts to transfer leadership to b0b0b002",
        expect!["a11ce001: Term 4; Transfer to=b0b0b002"],
    );
    check(
        "2024-03-01 10:00:00.1 I | rafthttp: peer b0b0b002 became inactive (message send to peer failed)",
        expect!["server: Unreachable peer=b0b0b002"],
    );
    check(
        r#"{"msg":"peer became active","peer-id":"b0b0b002"}"#,
        expect!["server: Reachable peer=b0b0b002"],
    );
    check(
        r#"{"msg":"prober detected unhealthy status","remote-peer-id":"b0b0b002"}"#,
        expect!["server: Unreachable peer=b0b0b002"],
    );
    check(
        r#"{"msg":"request cluster ID mismatch","local-member-id":"a11ce001"}"#,
        expect!["a11ce001: ClusterMismatch"],
    );
    check(
        "health check for peer b0b0b002 could not connect: <nil>\nslow fdatasync",
        expect!["server: Alive; SlowDisk"],
    );
    check(r#"{"msg":"slow fdatasync","took":"2s"}"#, expect!["server: SlowDisk"]);
    check(
        "panic: tocommit(8) is out of range [lastIndex(0)]. Was the raft log corrupted, truncated, or lost?",
        expect!["server: DataLoss; Crash + Panic"],
    );
    check(
        "2024-03-01 10:00:00.1 C | etcdmain: member a11ce001 has already been bootstrapped",
        expect!["server: DataLoss; Crash + Panic"],
    );
    check(r#"{"msg":"closed etcd server","name":"m1"}"#, expect!["server: Crash + Shutdown"]);
}

#[test]
fn a_line_names_its_group_or_is_a_guess() {
    check(
        "I240301 10:00:00.1 7 raft/raft.go:9  [n1,s1,r23/2:/Table/5] 2 became leader at term 6",
        expect!["range 23, 2: Lead term=6"],
    );
    check(
        "2024-03-01 10:00:00.1 UTC [orderer.consensus.etcdraft] becomeLeader -> INFO 01a 2 became leader at term 6 channel=east node=2",
        expect!["channel east, 2: Lead term=6"],
    );
    check(
        "I0301 10:00:00.000001      17 log.go:34] 2 became leader at term 6",
        expect!["2?: Lead term=6"],
    );
    check("raft2024/03/01 10:00:00 INFO: 2 became leader at term 6", expect!["2?: Lead term=6"]);
}

#[test]
fn two_leaders_are_a_violation_only_within_one_group() {
    let one = analyze(&["a11ce001 became leader at term 6", "b0b0b002 became leader at term 6"]);
    assert_eq!(one.report.findings[0].text, "a11ce001 and b0b0b002 both led term 6.");
    let unknown = analyze(&[
        "I0301 10:00:00.000001      17 log.go:34] 1 became leader at term 6",
        "I0301 10:00:01.000001      17 log.go:34] 4 became leader at term 6",
    ]);
    assert_eq!((unknown.report.findings.len(), unknown.suspicions.len()), (0, 1));
}
