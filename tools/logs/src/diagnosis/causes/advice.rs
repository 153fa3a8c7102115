//! The "next step" advice for each cause: product-specific for operators of etcd, HashiCorp's
//! products, TiKV and Kafka, and generic for people who implement Raft.

use crate::{CauseKind, Format, Refusal};

pub(super) const AFTER_REPLACEMENT: &str = "Read the old leader's log and its system's at that time. \
    Look for a restart, a suspended process, a disk that hung or a network fault.";

/// The product-specific commands, settings and metrics that advice refers to.
struct Product {
    members: &'static str,
    peer_address: &'static str,
    timeout: &'static str,
    disk: &'static str,
    pre_vote: &'static str,
    rejoin: &'static str,
}

/// Returns the product's terms for advice, or `None` for a format of no known product.
fn product(format: Format) -> Option<Product> {
    Some(match format {
        Format::Etcd => Product {
            members: "`etcdctl member list`",
            peer_address: "peer URLs (port 2380 by default)",
            timeout: "--election-timeout",
            disk: "etcd_disk_wal_fsync_duration_seconds",
            pre_vote: "Check that all members run with --pre-vote.",
            rejoin: "Remove it with `etcdctl member remove`, and add it as a new member.",
        },
        Format::HashiCorp => Product {
            members: "the Raft peer list (`operator raft list-peers` in Consul, Nomad and Vault)",
            peer_address: "advertised Raft addresses",
            timeout: "the Raft timeouts (Consul's raft_multiplier)",
            disk: "the raft.commitTime and raft.leader.lastContact metrics",
            pre_vote: "Newer versions prevent this with pre-votes.",
            rejoin: "Remove it from the peers, and let it join as a new server.",
        },
        Format::RaftRs => Product {
            members: "the group's peers (`pd-ctl region` in TiKV)",
            peer_address: "advertised addresses",
            timeout: "the election ticks (TiKV's raft-election-timeout-ticks)",
            disk: "the time to append to the Raft log",
            pre_vote: "Check that pre-vote is switched on.",
            rejoin: "Remove the peer from its group, and add it under a new ID.",
        },
        Format::Kraft => Product {
            members: "controller.quorum.voters or `kafka-metadata-quorum.sh describe --status`",
            peer_address: "controller listeners",
            timeout: "controller.quorum.fetch.timeout.ms and controller.quorum.election.timeout.ms",
            disk: "the disk of the metadata log, and garbage collection pauses",
            pre_vote: "Kafka 4 prevents this with pre-votes.",
            rejoin: "Let it catch up before you restart any other controller.",
        },
        _ => return None,
    })
}

/// Returns the advice for a cause, worded for the log's format.
pub(super) fn next_step(kind: CauseKind, format: Format) -> String {
    product(format)
        .map_or_else(|| for_author(kind).to_owned(), |product| for_operator(kind, &product))
}

/// Returns the advice for someone who runs the product, and cannot change its code.
fn for_operator(kind: CauseKind, product: &Product) -> String {
    use CauseKind::*;
    let Product { members, peer_address, timeout, disk, pre_vote, rejoin } = product;
    match kind {
        Unanswered | Unreachable => format!(
            "Read the logs of both sides at that time, and check that their {peer_address} can be \
             reached."
        ),
        MajorityLost => format!(
            "Check that the other servers ran then, and that their {peer_address} could be \
             reached. Servers that are gone for good still count while they are in {members}."
        ),
        VotesRefused => "Read the voters' logs at these times: they give the reason.".to_owned(),
        SplitVotes | VotesUncounted | TimeoutsDespiteHeartbeats => format!(
            "Compare {timeout} with the round-trip time and the disk latency, and check that all \
             voters run."
        ),
        DisruptiveServer => {
            format!("Check the network between that server and the leader. {pre_vote}")
        }
        CutOff => format!(
            "Check the network between that server and the others' {peer_address}, in both directions."
        ),
        ClockDifference => "Check that the servers' clocks are synchronised.".to_owned(),
        SnapshotFailed => "Read the receiver's log at that time, and check its disk.".to_owned(),
        EmptyDisk => format!("Check that its data directory survives a restart. {rejoin}"),
        CommitStalled | SlowServer => format!("Look at {disk}, and at the CPU load."),
        FatalError => "Fix what the fatal line reports, and start the server again.".to_owned(),
        StorageFailure => "Check the free space and the health of that server's disk.".to_owned(),
        MembershipChange => format!("If that was not intended, check {members}."),
        LeaderStopped | ServerDown => {
            "If it was not stopped on purpose, read the end of its log, and the system's log for \
             an out-of-memory kill."
                .to_owned()
        }
        PlannedTransfer => {
            "If the transfer was not intended, find out who requested it.".to_owned()
        }
        ClusterMismatch => format!(
            "Compare {members} on each server, and look for a data directory left from another \
             cluster."
        ),
        NotAVoter => format!("Compare its ID and address with {members}, and check how it joins."),
    }
}

/// Returns the advice for someone who implements Raft.
fn for_author(kind: CauseKind) -> &'static str {
    use CauseKind::*;
    match kind {
        Unanswered => {
            "If the test did not disconnect those servers, check that no lock is held during an \
             RPC, and that the requests go out in parallel."
        }
        VotesRefused => {
            "Print the reason with each refusal: both terms, votedFor, and where both logs end."
        }
        SplitVotes => {
            "Draw a new random timeout for every election, from a range much wider than a round \
             trip, and with a different seed on each server."
        }
        VotesUncounted => {
            "Check that the candidate counts its own vote, acts on each answer as it arrives, and \
             waits longer than a round trip."
        }
        TimeoutsDespiteHeartbeats => {
            "Check that every AppendEntries of the current leader resets the election timer, and \
             that the timeout is several heartbeat intervals long."
        }
        MajorityLost | Unreachable | CutOff => {
            "If the test did not disconnect or stop those servers, look for a deadlock in the \
             AppendEntries handler."
        }
        DisruptiveServer => {
            "Find out whether heartbeats reached that server. If the test cut it off, this is \
             normal for plain Raft; pre-vote prevents it (Raft dissertation, §9.6)."
        }
        EmptyDisk => {
            "Check that currentTerm, votedFor and the log are saved before every answer, and read \
             back at the start."
        }
        CommitStalled => {
            "Print nextIndex and matchIndex after each answer, and check the rule that advances \
             commitIndex (Raft paper, figure 2)."
        }
        FatalError | StorageFailure | ClockDifference | SnapshotFailed => {
            "Read the server's last lines."
        }
        LeaderStopped | ServerDown => {
            "Nothing, if the test stopped it. Otherwise, read its last lines."
        }
        PlannedTransfer => "If the transfer was not intended, find out who requested it.",
        SlowServer => "Look for a lock that is held during a disk write or an RPC.",
        ClusterMismatch | NotAVoter | MembershipChange => {
            "Compare the lists of peers that the servers start with."
        }
    }
}

/// Returns advice for a specific reason of refusal, or `None` if [`next_step`] applies.
pub(super) fn after_refusal(reason: Refusal, format: Format) -> Option<String> {
    Some(match (reason, product(format)) {
        (Refusal::OutdatedLog, Some(_)) => {
            "Only a server with the newer log can win. Check that one runs, and reaches a majority."
                .to_owned()
        }
        (Refusal::OutdatedLog, None) => {
            "A server with the newer log must be able to time out: reset the election timer when \
             a vote is granted, and not when one is refused."
                .to_owned()
        }
        (Refusal::HasLeader, _) => {
            "Find out whether the leader's heartbeats reach the candidate.".to_owned()
        }
        (Refusal::NotAMember, _) => next_step(CauseKind::NotAVoter, format),
        (Refusal::StaleTerm, None) => {
            "Check that a candidate adopts the higher term of an answer.".to_owned()
        }
        _ => return None,
    })
}
