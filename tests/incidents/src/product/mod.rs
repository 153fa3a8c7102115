//! The Raft-based products on which incidents are staged: etcd, Nomad and Vault.
//!
//! A `Driver` starts one product's servers and speaks its HTTP API, so that the incidents need not
//! know the product. Each product keeps its default timeouts and log level.

mod etcd;
mod nomad;
mod vault;

use crate::error::Result;
use crate::node::Node;
use clap::ValueEnum;
use serde_json::Value;
use std::process::Command;
use std::sync::Arc;
use std::time::Duration;

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum Product {
    /// etcd with JSON logs and pre-vote.
    Etcd,
    /// etcd without pre-vote, and with its default logger, which up to 3.4 prints text.
    EtcdText,
    Nomad,
    Vault,
}

impl Product {
    pub(crate) fn driver(self) -> Arc<dyn Driver> {
        match self {
            Self::Etcd => Arc::new(etcd::Etcd(&["--logger=zap", "--pre-vote=true"])),
            Self::EtcdText => Arc::new(etcd::Etcd(&["--pre-vote=false"])),
            Self::Nomad => Arc::new(nomad::Nomad),
            Self::Vault => Arc::new(vault::Vault::default()),
        }
    }

    /// Checks that the version on PATH writes the kind of log that this product stands for.
    pub(crate) fn check_version(self) -> Result<()> {
        if self == Self::EtcdText { etcd::require_text_logs() } else { Ok(()) }
    }
}

/// A server's own report of its state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Status {
    pub is_leader: bool,
    pub knows_leader: bool,
    pub term: Option<u64>,
    /// A log index that grows as soon as there is a new leader.
    pub index: u64,
}

/// The operations on a product's servers. One that returns `None` has failed, and can be retried.
pub(crate) trait Driver: Send + Sync {
    /// Writes the node's configuration and returns the command that starts it.
    fn command(&self, node: &Node, members: &[Node], is_new_cluster: bool) -> Result<Command>;

    fn election_timeout(&self) -> Duration {
        Duration::from_secs(1)
    }

    /// Sets up a new cluster through its first node.
    fn initialize(&self, _nodes: &mut [Node]) -> Option<()> {
        Some(())
    }

    /// Does what a node needs after each start before it takes part.
    fn activate(&self, _node: &Node) -> Option<()> {
        Some(())
    }

    fn status(&self, node: &Node) -> Option<Status>;

    /// Commits one entry.
    fn write(&self, node: &Node, value: u64) -> Option<Value>;

    fn voter_count(&self, leader: &Node) -> Option<usize>;

    fn hand_over(&self, leader: &Node, to: &Node) -> Option<Value>;

    /// Announces a node before its first start, unless it joins by itself.
    fn add(&self, _leader: &Node, _node: &Node) -> Option<()> {
        Some(())
    }

    /// Removes a running node. SIGINT follows, which is all that Nomad needs.
    fn remove(&self, _leader: &Node, _node: &Node) -> Option<()> {
        Some(())
    }
}

/// Reads a number that an API returns as a JSON string.
fn quoted_number(value: &Value) -> Option<u64> {
    value.as_str()?.parse().ok()
}

fn count_with_flag(servers: &Value, flag: &str) -> Option<usize> {
    Some(servers.as_array()?.iter().filter(|server| server[flag] == true).count())
}
