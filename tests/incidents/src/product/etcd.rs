//! Drives etcd through its JSON gateway.

use super::{Driver, Status, quoted_number};
use crate::error::Result;
use crate::node::{Node, url};
use serde_json::{Value, json};
use std::process::Command;

const STATUS: &str = "/v3/maintenance/status";

/// etcd with these additional flags.
pub struct Etcd(pub &'static [&'static str]);

impl Driver for Etcd {
    fn command(&self, node: &Node, members: &[Node], is_new_cluster: bool) -> Result<Command> {
        let client = url(node.api_port);
        let all: Vec<_> =
            members.iter().map(|it| format!("{}={}", it.name, url(it.advertised_port))).collect();
        let mut command = Command::new("etcd");
        command
            .args(["--name", node.name, "--initial-cluster", &all.join(",")])
            .args(["--initial-cluster-state", if is_new_cluster { "new" } else { "existing" }])
            .args(["--listen-client-urls", &client, "--advertise-client-urls", &client])
            .args(["--listen-peer-urls", &url(node.raft_port)])
            .args(["--initial-advertise-peer-urls", &url(node.advertised_port)])
            .args(self.0)
            // Before 3.5, etcd does not start on ARM without it.
            .env("ETCD_UNSUPPORTED_ARCH", "arm64");
        Ok(command)
    }

    fn status(&self, node: &Node) -> Option<Status> {
        let status = node.post(STATUS, json!({}))?;
        Some(Status {
            is_leader: status["leader"] == status["header"]["member_id"],
            knows_leader: status["leader"].is_string(),
            term: quoted_number(&status["raftTerm"]),
            index: quoted_number(&status["raftIndex"])?,
        })
    }

    fn write(&self, node: &Node, _: u64) -> Option<Value> {
        node.post("/v3/kv/put", json!({ "key": "YQ==", "value": "YQ==" }))
    }

    fn voter_count(&self, leader: &Node) -> Option<usize> {
        Some(leader.post("/v3/cluster/member/list", json!({}))?["members"].as_array()?.len())
    }

    fn hand_over(&self, leader: &Node, to: &Node) -> Option<Value> {
        leader.post("/v3/maintenance/transfer-leadership", json!({ "targetID": id(to)? }))
    }

    fn add(&self, leader: &Node, node: &Node) -> Option<()> {
        let member = json!({ "peerURLs": [url(node.advertised_port)] });
        leader.post("/v3/cluster/member/add", member).map(drop)
    }

    fn remove(&self, leader: &Node, node: &Node) -> Option<()> {
        leader.post("/v3/cluster/member/remove", json!({ "ID": id(node)? })).map(drop)
    }
}

fn id(node: &Node) -> Option<Value> {
    Some(node.post(STATUS, json!({}))?["header"]["member_id"].take())
}
