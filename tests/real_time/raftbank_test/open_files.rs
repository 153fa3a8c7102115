//! Tests `raftbank test` under a low limit of open files.

use super::{Folder, NO_VERDICT, PASSED, assert_contains};
use serde_json::Value;
use std::process::Command;

/// A node that acknowledges everything. It passes with `--rate 0`, where each read expects a 1.
const NODE: &str = r#"
while read -r line; do
    client=${line#*'"src":"'} node=${line#*'"dest":"'} type=${line#*'"type":"'} id=${line#*'_id":'}
    client=${client%%'"'*} node=${node%%'"'*} type=${type%%'"'*} id=${id%%[!0-9]*}
    printf '{"src":"%s","dest":"%s","body":{"type":"%s_ok","in_reply_to":%s,"value":1}}\n' \
        "$node" "$client" "$type" "$id"
    printf '{"src":"%s","dest":"raftbank","body":{"type":"done"}}\n' "$node"
done
"#;

/// Searches with five nodes after `ulimit` has set a limit. Returns the result without its time.
#[track_caller]
fn search(limit: &str, jobs: u8, code: i32) -> Value {
    let folder = Folder::new();
    folder.write("node.sh", NODE);
    let flags = "--json --lockstep --node-count 5 --rate 0 --faults none --election-timeout 300";
    let script =
        format!("ulimit {limit} && \"$0\" test {flags} --seeds 0..8 --jobs {jobs} -- sh node.sh");
    let mut shell = Command::new("sh");
    shell.args(["-c", &script, env!("CARGO_BIN_EXE_raftbank")]).current_dir(&folder.0);
    let output = shell.output().unwrap();
    assert_eq!(output.status.code(), Some(code), "{script}: {output:?}");
    let mut result: Value = serde_json::from_slice(&output.stdout).unwrap();
    result["seconds"] = Value::Null;
    result
}

#[test]
fn a_soft_limit_is_raised() {
    assert_eq!(search("-Sn 20", 8, PASSED)["runs"], 8);
}

#[test]
fn a_hard_limit_allows_fewer_jobs_with_the_same_result() {
    let alone = search("-n 200", 1, PASSED);
    for limit in ["-n 40", "-n 70", "-n 200"] {
        assert_eq!(search(limit, 8, PASSED), alone, "{limit}");
    }
}

#[test]
fn a_hard_limit_that_is_too_low_for_one_job_is_named() {
    assert_contains(&search("-n 20", 1, NO_VERDICT)["reason"], "need 25 open files");
}
