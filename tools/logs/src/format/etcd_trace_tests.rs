//! Tests of the parser for etcd's state trace. Each expectation is `speaker: events`.

use crate::context::Format;
use crate::format::production::testing::{self, analyze};
use expect_test::{Expect, expect};

#[track_caller]
fn check(line: &str, expected: Expect) {
    testing::check(Format::EtcdTrace, line, expected);
}

#[test]
fn a_start_has_a_log_end_only_if_the_log_is_empty() {
    check(
        r#"{"name":"InitState","nid":"1","state":{"term":0,"vote":"0","commit":0},"log":0,"conf":[["1","2"],[]]}"#,
        expect!["1: Start term=0 last=term=0 index=0 + LogEnd term=0 index=0"],
    );
    check(
        r#"{"name":"InitState","nid":"1","state":{"term":0,"vote":"0","commit":4},"log":9,"conf":[["1","2"],[]]}"#,
        expect!["1: Start term=0 last=None + LogEnd term=0 index=9"],
    );
}

#[test]
fn the_state_of_an_event_is_read() {
    check(
        r#"{"name":"BecomeLeader","nid":"1","state":{"term":3,"vote":"1","commit":4},"log":9,"conf":[["1","2"],[]]}"#,
        expect!["1: Lead term=3 + LogEnd term=0 index=9; Commit index=4 + Term 3; Members [1 2]"],
    );
    check(
        r#"{"name":"BecomeFollower","nid":"1","state":{"term":3,"vote":"2","commit":4},"log":9,"conf":[["1","2"],[]]}"#,
        expect![
            "1: Follow term=3 + LogEnd term=0 index=9; Commit index=4 + Term 3; Sent 2 Grant term=3; Members [1 2]"
        ],
    );
    check(
        r#"{"name":"Ready","nid":"1","state":{"term":3,"vote":"2","commit":4},"log":9,"conf":[["1","2"],[]],"msg":"trace"}"#,
        expect!["1: LogEnd term=0 index=9; Commit index=4 + Term 3"],
    );
    check(
        r#"{"name":"ApplyConfChange","nid":"1","state":{"term":3,"vote":"2","commit":4},"log":9,"conf":[["1","2"],[]],"prop":{"cc":{"newconf":["1","3"]}}}"#,
        expect!["1: LogEnd term=0 index=9; Members [1 3]"],
    );
}

#[test]
fn a_snapshot_has_its_index_in_entries() {
    check(
        r#"{"name":"SendAppendEntriesRequest","nid":"1","state":{"term":3,"vote":"1","commit":4},"log":9,"conf":[["1","2"],[]],"msg":{"type":"MsgSnap","term":3,"from":"1","to":"2","entries":4,"index":0}}"#,
        expect!["1: Sent 2 Append term=3 index=4 is_heartbeat=false"],
    );
}

#[test]
fn a_leader_must_reach_the_commit_index_of_earlier_terms() {
    let findings = |last: u64| {
        let commit = r#"{"name":"Ready","nid":"1","state":{"term":2,"commit":7},"log":8}"#;
        let lead = format!(
            r#"{{"name":"BecomeLeader","nid":"2","state":{{"term":3,"commit":1}},"log":{last}}}"#
        );
        analyze(&[commit, &lead]).report.findings.len()
    };
    assert_eq!([6, 7].map(findings), [1, 0]);
}
