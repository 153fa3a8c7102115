//! Starts etcd's servers for an incident, and operates them through etcd's JSON gateway.

use super::{Driver, Status, quoted_number};
use crate::error::{Error, Result};
use crate::node::{Node, url};
use serde_json::{Value, json};
use std::process::Command;

const STATUS: &str = "/v3/maintenance/status";

/// The last major and minor version whose default logger prints text.
const LAST_WITH_TEXT_LOGS: (u32, u32) = (3, 4);

/// etcd with these additional flags.
pub(super) struct Etcd(pub &'static [&'static str]);

impl Driver for Etcd {
    fn command(&self, node: &Node, members: &[Node], is_new_cluster: bool) -> Result<Command> {
        let client = url(node.api_port);
        let all: Vec<_> = members
            .iter()
            .map(|peer| format!("{}={}", peer.name, url(peer.advertised_port)))
            .collect();
        let mut command = etcd();
        command
            .args(["--name", node.name, "--initial-cluster", &all.join(",")])
            .args(["--initial-cluster-state", if is_new_cluster { "new" } else { "existing" }])
            .args(["--listen-client-urls", &client, "--advertise-client-urls", &client])
            .args(["--listen-peer-urls", &url(node.raft_port)])
            .args(["--initial-advertise-peer-urls", &url(node.advertised_port)])
            .args(self.0);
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

fn etcd() -> Command {
    let mut command = Command::new("etcd");
    // Before 3.5, etcd does not start on ARM without it.
    command.env("ETCD_UNSUPPORTED_ARCH", "arm64");
    command
}

/// Fails if the etcd on PATH logs JSON by default, which would leave text logs untested.
pub(super) fn require_text_logs() -> Result<()> {
    let output = etcd().arg("--version").output();
    let output = output.map_err(|error| Error::Start("etcd".to_owned(), error))?;
    check_version(&String::from_utf8_lossy(&output.stdout))
}

/// Checks the output of `etcd --version`.
fn check_version(output: &str) -> Result<()> {
    let unknown = || Error::UnknownVersion(output.to_owned());
    let version = output.lines().find_map(|line| line.strip_prefix("etcd Version: "));
    let version = version.ok_or_else(unknown)?;
    let mut numbers = version.split('.').map_while(|number| number.parse::<u32>().ok());
    let major = numbers.next().ok_or_else(unknown)?;
    let minor = numbers.next().ok_or_else(unknown)?;
    if (major, minor) > LAST_WITH_TEXT_LOGS {
        return Err(Error::NoTextLogs(version.to_owned()));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::assert_matches;

    #[test]
    fn an_etcd_after_3_4_is_refused_for_text_logs() {
        let check =
            |version: &str| check_version(&format!("etcd Version: {version}\nGit SHA: 0\n"));
        assert!(check("3.4.23").is_ok());
        for version in ["3.5.0", "3.10.1", "4.0.0-alpha.0"] {
            assert_matches!(check(version), Err(Error::NoTextLogs(found)) if found == version);
        }
        assert_matches!(check("next"), Err(Error::UnknownVersion(_)));
        assert_matches!(check_version(""), Err(Error::UnknownVersion(_)));
    }
}
