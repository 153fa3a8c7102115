//! Starts Vault's servers for an incident, and operates them through their HTTP API.
//!
//! They use integrated storage, which is Vault's Raft. A server starts sealed, and takes part only
//! after it is given the cluster's one unseal key.

use super::{Driver, Status, count_with_flag};
use crate::error::Result;
use crate::node::{Node, url};
use serde_json::{Value, json};
use std::fs;
use std::process::Command;
use std::sync::OnceLock;
use std::time::Duration;

/// The timeout for initializing, which includes an election and cannot be repeated.
const INIT_TIMEOUT: Duration = Duration::from_secs(90);

#[derive(Default)]
pub(super) struct Vault {
    unseal_key: OnceLock<Value>,
}

impl Driver for Vault {
    fn command(&self, node: &Node, members: &[Node], is_new_cluster: bool) -> Result<Command> {
        let Node { name, api_port, raft_port, advertised_port, .. } = node;

        // A new cluster is initialized on its first server, so the others can join only that one.
        let peers = if is_new_cluster { &members[..1] } else { members };
        let joins: String = (peers.iter().filter(|peer| peer.name != node.name))
            .map(|peer| format!("retry_join {{ leader_api_addr = \"{}\" }}\n", url(peer.api_port)))
            .collect();
        let config = format!(
            r#"
            disable_mlock = true
            api_addr = "http://127.0.0.1:{api_port}"
            cluster_addr = "https://127.0.0.1:{advertised_port}"
            listener "tcp" {{
                address = "127.0.0.1:{api_port}"
                cluster_address = "127.0.0.1:{raft_port}"
                tls_disable = true
            }}
            storage "raft" {{
                path = "."
                node_id = "{name}"
                {joins}
            }}
            "#
        );
        fs::write(node.folder.join("config.hcl"), config)?;
        let mut command = Command::new("vault");
        command.args(["server", "-config=config.hcl"]);
        Ok(command)
    }

    fn election_timeout(&self) -> Duration {
        Duration::from_secs(5)
    }

    fn initialize(&self, nodes: &mut [Node]) -> Option<()> {
        let first = Node { timeout: INIT_TIMEOUT, ..nodes[0].clone() };
        let secrets =
            first.post("/v1/sys/init", json!({ "secret_shares": 1, "secret_threshold": 1 }))?;
        for node in nodes {
            node.token = secrets["root_token"].as_str().map(str::to_owned);
        }
        self.unseal_key.set(secrets["keys"][0].clone()).ok()
    }

    fn activate(&self, node: &Node) -> Option<()> {
        node.post("/v1/sys/unseal", json!({ "key": self.unseal_key.get()? })).map(drop)
    }

    /// Reports the active node as the leader. The Raft leader becomes active a moment after its
    /// election.
    fn status(&self, node: &Node) -> Option<Status> {
        let status = node.get("/v1/sys/leader")?;
        Some(Status {
            is_leader: status["is_self"] == true,
            knows_leader: status["leader_address"] != "",
            term: None,
            index: status["raft_committed_index"].as_u64()?,
        })
    }

    fn write(&self, node: &Node, value: u64) -> Option<Value> {
        node.post("/v1/cubbyhole/probe", json!({ "value": value }))
    }

    fn voter_count(&self, leader: &Node) -> Option<usize> {
        let response = leader.get("/v1/sys/storage/raft/configuration")?;
        count_with_flag(&response["data"]["config"]["servers"], "voter")
    }

    fn hand_over(&self, leader: &Node, _: &Node) -> Option<Value> {
        leader.post("/v1/sys/step-down", json!({}))
    }

    fn remove(&self, leader: &Node, node: &Node) -> Option<()> {
        leader.post("/v1/sys/storage/raft/remove-peer", json!({ "server_id": node.name })).map(drop)
    }
}
