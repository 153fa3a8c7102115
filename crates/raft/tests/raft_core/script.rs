//! The commands of the goldenscript files in this folder.

use raftbank_raft::base::{Membership, ServerId, Set};
use std::str::FromStr;

/// A script command.
#[derive(goldenscript::Command)]
pub(crate) enum Command {
    /// Creates a cluster, optionally with other limits: `cluster 3 spares=1 entries=1 bytes=10
    /// inflight=2 chunk=8`.
    Cluster {
        servers: u8,
        /// Extra servers that run but are not members yet.
        #[arg(key, optional)]
        spares: u8,
        #[arg(key)]
        entries: Option<usize>,
        #[arg(key)]
        bytes: Option<usize>,
        #[arg(key)]
        inflight: Option<usize>,
        /// The size of a snapshot chunk, in bytes.
        #[arg(key)]
        chunk: Option<usize>,
        /// The rules to switch off: `off="pre-vote check-quorum"`.
        #[arg(key, optional)]
        off: String,
        /// The rules to switch on: `on=signatures`.
        #[arg(key, optional)]
        on: String,
    },
    /// Restarts a server from a disk whose entries have these terms: `setup S1 log="1 1 2" term=2
    /// vote=S2`.
    Setup {
        server: ServerId,
        #[arg(key)]
        log: String,
        #[arg(key)]
        term: Option<u64>,
        #[arg(key)]
        vote: Option<ServerId>,
    },
    /// Forces an election timeout.
    Campaign(ServerId),
    /// Proposes entries in one batch.
    Propose(ServerId, Vec<String>),
    /// Starts a read with this id.
    Read(ServerId, u64),
    /// Proposes the first step of a membership change: `change S1 "S1-S2 learners S3"`.
    Change(ServerId, Members),
    /// Proposes the last step of a membership change, once the joint membership is committed.
    Complete(ServerId),
    /// Transfers leadership to another server.
    Transfer(ServerId, ServerId),
    /// Transfers leadership to the first voter that replies.
    HandOver(ServerId),
    /// Compacts a server's applied entries, except for the last `keep`.
    Compact {
        server: ServerId,
        #[arg(key, optional)]
        keep: u64,
        /// Makes a leader retain the entries that live followers need: `compact S1 retain=true`.
        #[arg(key, optional)]
        retain: bool,
    },
    /// Delivers messages that are now in flight: all, or those selected by number, sender or
    /// receiver.
    Deliver {
        #[arg(pos, many, optional)]
        numbers: Vec<u64>,
        #[arg(key)]
        from: Option<ServerId>,
        #[arg(key)]
        to: Option<ServerId>,
    },
    /// Delivers messages until none is in flight.
    Settle,
    /// Delivers a copy of a message, which stays in flight.
    Duplicate(u64),
    /// Drops messages, selected as for `deliver`.
    Lose {
        #[arg(pos, many, optional)]
        numbers: Vec<u64>,
        #[arg(key)]
        from: Option<ServerId>,
        #[arg(key)]
        to: Option<ServerId>,
    },
    /// Drops all messages that are sent from or to these servers from now on.
    Isolate(Vec<ServerId>),
    /// Ends all isolation.
    Heal,
    /// Advances the clock by this many milliseconds.
    Elapse(u64),
    /// Makes a server's writes wait for `sync`.
    SlowDisk(ServerId),
    /// Makes a server's writes durable at once.
    FastDisk(ServerId),
    /// Stops taking a server's `Ready`s.
    BusyDisk(ServerId),
    /// Makes the oldest pending `Ready` durable, or the given number of them.
    Sync(ServerId, #[arg(optional)] Option<usize>),
    /// Crashes a server. The first `keep` of its unsynced writes survive.
    Crash {
        server: ServerId,
        #[arg(key, optional)]
        keep: usize,
    },
    /// Starts a server from its disk.
    Restart(ServerId),
    /// Delivers a forged vote request.
    Forge {
        to: ServerId,
        #[arg(key)]
        from: ServerId,
        #[arg(key)]
        term: u64,
    },
    /// Prints the state of these servers, or of all.
    State(#[arg(optional)] Vec<ServerId>),
    /// Prints a leader's replication progress for each follower.
    Progress(ServerId),
    /// Prints a server's timers, round, received votes and durable hard state.
    Inspect(ServerId),
    /// Prints the stage of a read, on its own server and on the leader.
    Stages(ServerId, u64),
    /// Prints the messages in flight.
    Network,
}

/// A non-joint membership, written `S1-S2-S3` or `S1-S2-S3 learners S4-S5`.
pub(crate) struct Members(pub Membership);

impl FromStr for Members {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let (voters, learners) = text.split_once(" learners ").unwrap_or((text, ""));
        let membership = Membership::new(servers(voters)?, servers(learners)?);
        membership.map(Self).map_err(|error| error.to_string())
    }
}

fn servers(text: &str) -> Result<Set<ServerId>, String> {
    text.split('-').filter(|id| !id.is_empty()).map(str::parse).collect()
}
