//! Tests of the KRaft parser. Each expectation is `speaker: events`.

use crate::context::Format;
use crate::format::production::testing;
use expect_test::{Expect, expect};

#[track_caller]
fn check(line: &str, expected: Expect) {
    testing::check(Format::Kraft, line, expected);
}

#[test]
fn a_transition_takes_its_role_from_the_new_state() {
    check(
        "[RaftManager id=2] Completed transition to Unattached(epoch=8, voters=[1, 2]) from Leader(localId=2, epoch=7, highWatermark=Optional[LogOffsetMetadata(offset=44, metadata=Optional.empty)])",
        expect![
            "2: Commit index=44 + Term 7; Term 7; LostLeader leader=2; Members [1 2]; Follow term=8"
        ],
    );
    check(
        "[RaftManager id=2] Completed transition to Leader(localId=2, epoch=7, epochStartOffset=40) from CandidateState(localId=2, epoch=7, voteStates={1=GRANTED, 2=GRANTED, 3=REJECTED})",
        expect![
            "2: Received 1 Grant term=7; Received 3 Deny term=7; Lead term=7 + LogEnd term=0 index=40"
        ],
    );
    check(
        "[RaftManager id=2] Completed transition to ProspectiveState(epoch=7, leaderId=OptionalInt[1]) from FollowerState(epoch=7, leader=1, voters=[1, 2])",
        expect!["2: LostLeader leader=1; PreCandidate term=7"],
    );
    check(
        "[RaftManager id=2] Completed transition to CandidateState(localId=2, epoch=8) from ProspectiveState(epoch=7, epochElection=EpochElection(voterStates={1=VoterState(replicaKey=ReplicaKey(id=1, directoryId=x), state=GRANTED)}))",
        expect!["2: PreVoteAnswerReceived from=1 is_granted=true; Timeout term=8"],
    );
    check(
        "[RaftManager id=2] Completed transition to Leader(localId=2, epoch=7, epochStartOffset=4",
        expect!["2: Lead term=7"],
    );
}

#[test]
fn a_transition_from_null_is_a_start() {
    check(
        "[RaftManager id=2] Completed transition to ResignedState(localId=2, epoch=7, voters=[2]) from null",
        expect!["2: Start term=7 last=None; Members [2]"],
    );
    check(
        "[RaftManager id=2] Completed transition to UnattachedState(epoch=0, votedKey=Optional.empty) from null",
        expect!["2: Start term=0 last=term=0 index=0"],
    );
    check(
        "[RaftManager id=2] Completed transition to UnattachedState(epoch=0, votedKey=Optional.empty) from ProspectiveState(epoch=0)",
        expect!["2: Follow term=0"],
    );
}

#[test]
fn a_follower_names_the_leader() {
    check(
        "[RaftManager nodeId=2] Completed transition to FollowerState(fetchTimeoutMs=9, epoch=7, leaderId=1)",
        expect!["2: Follow term=7; LeaderIs leader=1 term=7"],
    );
    check(
        "[RaftManager id=2] Completed transition to FollowerState(fetchTimeoutMs=9, epoch=7, leader=k:9093 (id: 1 rack: null), voters=[1, 2])",
        expect!["2: Members [1 2]; Follow term=7; LeaderIs leader=1 term=7"],
    );
}

#[test]
fn votes_are_read() {
    check(
        "[RaftManager id=2] Completed transition to Voted(epoch=7, votedId=1) from Unattached(epoch=7)",
        expect!["2: Follow term=7; Sent 1 Grant term=7"],
    );
    check(
        "[RaftManager id=2] Completed transition to UnattachedState(epoch=7, votedKey=Optional[ReplicaKey(id=1, directoryId=x)]) from UnattachedState(epoch=7, votedKey=Optional.empty)",
        expect!["2: Follow term=7; Sent 1 Grant term=7"],
    );
    check(
        "[RaftManager id=2] Attempting durable transition to Voted(epoch=7, votedId=1) from Unattached(epoch=7)",
        expect!["2: Note"],
    );
    check(
        "[RaftManager id=2] Vote request VoteRequestData(topics=[TopicData(partitions=[PartitionData(candidateEpoch=7, candidateId=1, lastOffsetEpoch=6, lastOffset=40)])]) with epoch 7 is rejected",
        expect![
            "2: Received 1 Vote term=7 last=term=6 index=40; Sent 1 Deny term=7 + Refused candidate=1 reason=Unstated"
        ],
    );
    check(
        "[RaftManager id=2] Vote request VoteRequestData(voterId=2, topics=[TopicData(partitions=[PartitionData(replicaId=1, lastOffsetEpoch=6, lastOffset=40, preVote=true)])]) with epoch 6 is granted",
        expect!["2: Term 6; PreVoteAnswer to=1 refusal=None"],
    );
    check(
        "[RaftManager id=2] Insufficient remaining votes to become leader (rejected by [1, 3]).",
        expect!["2: Received 1 Deny term=0; Received 3 Deny term=0"],
    );
}

#[test]
fn failures_are_parsed() {
    check(
        "[RaftManager id=2] Did not receive fetch request from the majority of the voters within 3000ms.",
        expect!["2: QuorumLost"],
    );
    check(
        "[RaftManager id=2] Connection to node 3 (k/127.0.0.1:9093) could not be established.",
        expect!["2: Unreachable peer=3"],
    );
    check(
        "[RaftManager id=2] Unexpected error INCONSISTENT_CLUSTER_ID in VOTE response",
        expect!["2: ClusterMismatch"],
    );
    check("[RaftManager id=2] Graceful shutdown completed", expect!["2: Crash + Shutdown"]);
}
