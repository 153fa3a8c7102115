//! Starts Nomad's servers for an incident, and operates them through their HTTP API. They run
//! without clients, Consul or update checks.

use super::{Driver, Status, count_with_flag, quoted_number};
use crate::error::Result;
use crate::node::{FOUNDERS, Node};
use serde_json::{Value, json};
use std::fs;
use std::process::Command;

pub(super) struct Nomad;

impl Driver for Nomad {
    fn command(&self, node: &Node, members: &[Node], _: bool) -> Result<Command> {
        // The servers find each other by gossip, and form a cluster once all founders are there.
        let peers = members.iter().filter(|peer| peer.name != node.name);
        let peers: Vec<_> = peers.map(|peer| format!("127.0.0.1:{}", peer.gossip_port)).collect();
        let config = json!({
            "name": node.name,
            "data_dir": node.folder.join("data"),
            "bind_addr": "127.0.0.1",
            "advertise": {
                "http": "127.0.0.1", "serf": "127.0.0.1",
                "rpc": format!("127.0.0.1:{}", node.advertised_port),
            },
            "ports": { "http": node.api_port, "rpc": node.raft_port, "serf": node.gossip_port },
            "disable_update_check": true,
            "leave_on_interrupt": true,
            "consul": {
                "address": format!("unix://{}/no-consul", node.folder.display()),
                "auto_advertise": false, "server_auto_join": false, "client_auto_join": false,
            },
            "server": {
                "enabled": true, "bootstrap_expect": FOUNDERS,
                "server_join": { "retry_join": peers, "retry_interval": "1s" },
            },
        });
        fs::write(node.folder.join("config.json"), config.to_string())?;
        let mut command = Command::new("nomad");
        command.args(["agent", "-config=config.json"]);
        Ok(command)
    }

    fn status(&self, node: &Node) -> Option<Status> {
        let stats = &node.get("/v1/agent/self")?["stats"];
        Some(Status {
            is_leader: stats["raft"]["state"] == "Leader",
            knows_leader: stats["nomad"]["leader_addr"] != "",
            term: quoted_number(&stats["raft"]["term"]),
            index: quoted_number(&stats["raft"]["commit_index"])?,
        })
    }

    fn write(&self, node: &Node, value: u64) -> Option<Value> {
        node.post("/v1/namespace", json!({ "Name": "probe", "Description": value.to_string() }))
    }

    fn voter_count(&self, leader: &Node) -> Option<usize> {
        count_with_flag(&leader.get("/v1/operator/raft/configuration")?["Servers"], "Voter")
    }

    fn hand_over(&self, leader: &Node, to: &Node) -> Option<Value> {
        let path = "/v1/operator/raft/transfer-leadership";
        leader.post(&format!("{path}?address=127.0.0.1:{}", to.advertised_port), json!({}))
    }
}
