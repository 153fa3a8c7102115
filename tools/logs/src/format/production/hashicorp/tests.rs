//! Tests of the parser for HashiCorp's Raft. Each expectation is `speaker: events`; the speaker is
//! `server` if the line names none.

use crate::context::Format;
use crate::format::production::testing::{self, analyze};
use expect_test::{Expect, expect};

#[track_caller]
fn check(line: &str, expected: Expect) {
    testing::check(Format::HashiCorp, line, expected);
}

#[test]
fn roles_are_read_in_every_version() {
    check(
        "2016/03/01 10:00:00 [INFO] raft: Node at a:1 [Candidate] entering Candidate state",
        expect!["a:1: Timeout term=0"],
    );
    check(
        "2018/03/01 10:00:00 [INFO] raft: Node at a:1 [Candidate] entering Candidate state in term 4",
        expect!["a:1: Timeout term=4"],
    );
    check(
        r#"2018/03/01 10:00:00 [INFO] raft: Node at a:1 [Follower] entering Follower state (Leader: "b:1")"#,
        expect!["a:1: Follow term=0; LeaderIs leader=b:1 term=0"],
    );
    check(
        r#"[INFO]  storage.raft: entering candidate state: node="Node at [::1]:7 [Candidate]" term=4"#,
        expect!["[::1]:7: Timeout term=4"],
    );
    check(
        r#"[INFO]  raft: entering follower state: follower="Node at a:1 [Follower]" leader-address= leader-id="#,
        expect!["a:1: Follow term=0"],
    );
    check(
        r#"[INFO]  raft: entering leader state: leader="Node at a:1 [Leader]""#,
        expect!["a:1: Lead term=0"],
    );
    check(
        r#"{"@message":"entering candidate state","node":{},"term":4}"#,
        expect!["server: Timeout term=4"],
    );
    check(
        r#"{"@message":"entering follower state","follower":"Node at a:1 [Follower]","leader-address":"b:1"}"#,
        expect!["a:1: Follow term=0; LeaderIs leader=b:1 term=0"],
    );
    check("[INFO] raft: Election won. Tally: 2", expect!["server: Quorum 2; Lead term=0"]);
    check("[INFO]  raft: election won: term=4 tally=2", expect!["server: Quorum 2; Lead term=4"]);
}

#[test]
fn only_a_start_without_configuration_is_empty() {
    check(
        "[INFO]  raft: initial configuration: index=0 servers=[]",
        expect!["server: Start term=0 last=term=0 index=0"],
    );
    check(
        r#"[INFO]  raft: initial configuration: index=0 servers="[{Suffrage:Voter ID:x Address:a:1} {Suffrage:Nonvoter ID:y Address:b:1}]""#,
        expect!["server: Start term=0 last=None; Members [a:1]"],
    );
    check(
        "[INFO] raft: Initial configuration (index=1): [{Suffrage:Voter ID:x Address:a:1}]",
        expect!["server: Start term=0 last=None; Members [a:1]"],
    );
    check(
        r#"{"@message":"initial configuration","index":1,"servers":"[{Suffrage:Voter ID:x Address:a:1}]"}"#,
        expect!["server: Start term=0 last=None; Members [a:1]"],
    );
}

#[test]
fn votes_and_pre_votes_differ() {
    check(
        "[DEBUG] raft: asking for vote: term=4 from=y address=b:1",
        expect!["server: Sent b:1 Vote term=4 last=None"],
    );
    check(
        "[DEBUG] raft: asking for pre-vote: term=4 from=y address=b:1",
        expect!["server: PreVoteRequest to=b:1"],
    );
    check(
        "[DEBUG] raft: vote granted: from=y term=4 tally=2",
        expect!["server: Received y Grant term=4"],
    );
    check(
        "[DEBUG] raft: pre-vote granted: from=y term=4 tally=2",
        expect!["server: PreVoteAnswerReceived from=y is_granted=true"],
    );
    check(
        "[DEBUG] raft: Vote granted from b:1 in term 4. Tally: 2",
        expect!["server: Received b:1 Grant term=4"],
    );
    check(
        "[INFO]  raft: pre-vote successful, starting election: term=4 tally=2 refused=0 votesNeeded=2",
        expect!["server: Quorum 2; Timeout term=4"],
    );
}

#[test]
fn a_refusal_has_its_reason() {
    check(
        "[WARN] raft: Rejecting vote request from b:1 since we have a leader: c:1",
        expect![
            "server: Sent b:1 Deny term=0 + Refused candidate=b:1 reason=HasLeader; LeaderIs leader=c:1 term=0"
        ],
    );
    check(
        "[WARN] raft: Rejecting vote request from b:1 since our last index is greater (9, 7)",
        expect!["server: Sent b:1 Deny term=0 + Refused candidate=b:1 reason=OutdatedLog"],
    );
    check(
        "[WARN]  raft: rejecting vote request since node is not in configuration: from=b:1",
        expect!["server: Sent b:1 Deny term=0 + Refused candidate=b:1 reason=NotAMember"],
    );
    check(
        "[WARN]  raft: rejecting pre-vote request since our last term is greater: candidate=b:1 last-term=3",
        expect!["server: PreVoteAnswer to=b:1 refusal=OutdatedLog"],
    );
    check(
        "[INFO] raft: Duplicate RequestVote for same term: 4",
        expect!["server: Term 4; Refused candidate=None reason=AlreadyVoted"],
    );
    check(
        r#"{"@message":"duplicate requestVote for same term","term":4}"#,
        expect!["server: Term 4; Refused candidate=None reason=AlreadyVoted"],
    );
}

#[test]
fn failures_are_parsed() {
    check(
        r#"[WARN] raft: Heartbeat timeout from "b:1" reached, starting election"#,
        expect!["server: LostLeader leader=b:1"],
    );
    check(
        "[WARN]  raft: heartbeat timeout reached, starting election: last-leader-addr=b:1 last-leader-id=y",
        expect!["server: LostLeader leader=b:1"],
    );
    check("[WARN] raft: Failed to contact b:1 in 501ms", expect!["server: Unreachable peer=b:1"]);
    check(
        "[WARN]  raft: failed to contact quorum of nodes, stepping down",
        expect!["server: QuorumLost"],
    );
    check(
        "[ERR] raft: Failed to make RequestVote RPC to {Voter y b:1}: EOF",
        expect!["server: Unreachable peer=b:1"],
    );
    check(
        "[ERROR] raft: failed to heartbeat to: peer=b:1 error=EOF",
        expect!["server: Unreachable peer=b:1"],
    );
    check(
        r#"{"@message":"failed to appendEntries to","peer":{"Suffrage":0,"ID":"y","Address":"b:1"}}"#,
        expect!["server: Unreachable peer=b:1"],
    );
    check(
        r#"[INFO]  raft: pipelining replication: peer="{Voter y b:1}""#,
        expect!["server: Reachable peer=b:1"],
    );
    check(
        "[ERR] raft: peer {Voter y b:1} has newer term, stopping replication",
        expect!["server: HigherTerm from=b:1 term=0"],
    );
    check(
        "[WARN]  raft: failed to get previous log: previous-index=9 last-index=1",
        expect!["server: LogEnd term=0 index=1"],
    );
    check("[WARN]  raft: no known peers, aborting election", expect!["server: NotAVoter"]);
    check("[INFO]  agent.server: shutting down server", expect!["server: Crash + Shutdown"]);
}

#[test]
fn early_versions_print_their_peer_set() {
    check(
        "[DEBUG] raft: Node a:1 updated peer set (2): [a:1 b:1]",
        expect!["a:1: Members [a:1 b:1]"],
    );
}

#[test]
fn an_id_and_its_address_are_one_server() {
    let analysis = analyze(&[
        r#"[INFO]  raft: entering candidate state: node="Node at a:1 [Candidate]" term=4"#,
        "[DEBUG] raft: vote granted: from=x term=4 tally=1",
        "[DEBUG] raft: vote granted: from=y term=4 tally=2",
        r#"[INFO]  raft: pipelining replication: peer="{Voter y b:1}""#,
    ]);
    assert_eq!(analysis.report.log.ids(), ["a:1", "b:1"]);
}
