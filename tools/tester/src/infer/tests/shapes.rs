//! Tests of how single messages are recognised.

use crate::infer::rpc::*;
use crate::protocol::Body;
use std::assert_matches;

fn shape(body: &str) -> Shape {
    recognise(&Body::parse(serde_json::from_str(body).unwrap()).unwrap())
}

#[test]
fn fields_are_recognised_in_any_spelling() {
    let last = Position { index: -1, term: 0 };
    let body = r#"{"type":"RV","Term":2,"lastLogIndex":-1,"last-log-term":-1}"#;
    assert_eq!(shape(body), Shape::VoteRequest { term: 2, last });
    let body = r#"{"type":"vote_reply","term":2,"success":true}"#;
    let reply =
        Reply { term: 2, is_yes: true, is_vote: true, matched: None, has_other_flag: false };
    assert_eq!(shape(body), Shape::Reply(reply));
    let body = r#"{"term":2,"success":false,"last_log_index":4,"prev_log_index":9}"#;
    assert_eq!(shape(body), Shape::Reply(Reply { is_yes: false, is_vote: false, ..reply }));
}

#[test]
fn an_entry_is_known_by_its_request() {
    let body = r#"{"term":2,"previous_log_index":1,"previous_log_term":0,"leaderCommitIndex":1,
            "entries":[{"Term":2,"op":{"body":{"type":"cas","key":0,"from":1,"to":2}}},[null,2]]}"#;
    let Shape::Append(append) = shape(body) else { panic!("it is an append") };
    let at = |index| Position { index, term: 2 };
    assert_eq!(append.entries, [(at(2), Some("cas(0,1,2)".to_owned())), (at(3), None)]);
    assert_eq!(append.commit, Some(1));
}

#[test]
fn pre_votes_are_recognised_by_a_type_or_a_flag() {
    for mark in
        [r#""type":"RequestPreVote""#, r#""is_pre_vote":true"#, r#""pre":1"#, r#""phase":"pre""#]
    {
        let request = format!(r#"{{{mark},"term":2,"last_log_index":0,"last_log_term":0}}"#);
        assert_eq!(shape(&request), Shape::PreVote(PreVote::Request(Some(2))), "{mark}");
        let reply = format!(r#"{{{mark},"term":2,"granted":true}}"#);
        assert_eq!(shape(&reply), Shape::PreVote(PreVote::Reply(Some(true))), "{mark}");
    }
    assert_matches!(shape(r#"{"term":2,"granted":true,"PreVote":false}"#), Shape::Reply(_));
}

#[test]
fn snapshots_are_recognised_in_any_spelling() {
    for body in [
        r#"{"Term":2,"LastIncludedIndex":9,"LastIncludedTerm":1,"Data":"e30=","Done":true}"#,
        r#"{"type":"snapshot","term":2,"last_index":9,"last_term":1,"data":{"0":1}}"#,
        r#"{"type":"InstallSnapshot","term":2,"last_log_index":9,"last_log_term":1}"#,
        r#"{"type":"install","term":2,"snap_idx":9,"snap_term":1,"kv":[[0,1]]}"#,
        r#"{"term":2,"snapshot":{"data":{},"metadata":{"index":9,"term":1}}}"#,
    ] {
        let last = Position { index: 9, term: 1 };
        assert_eq!(shape(body), Shape::Snapshot { term: 2, last }, "{body}");
    }
}

#[test]
fn whatever_else_has_a_term_is_unknown() {
    for body in [
        r#"{"type":"vote","term":2,"last_log_index":0,"last_log_term":0,"probe":true}"#,
        r#"{"type":"snapshot","term":2,"upto":9,"data":{"0":1}}"#,
        r#"{"term":2,"prev_log_index":9,"prev_log_term":1,"snapshot":"e30="}"#,
        r#"{"type":"heartbeat","term":2}"#,
        r#"{"term":2,"prev_log_index":0,"prev_log_term":0,"suffix":[{"term":2}]}"#,
        r#"{"term":2,"prev_log_index":0,"prev_log_term":0,"entries":[[2,1]]}"#,
        r#"{"term":2,"prev_log_index":2,"prev_log_term":1,"entries":[[3,"x"]]}"#,
        r#"{"term":2,"prev_log_index":0,"prev_log_term":0,"entries":[{"term":2,"index":7}]}"#,
        r#"{"term":2,"prev_log_index":18446744073709551615,"prev_log_term":0}"#,
        r#"{"term":"2","success":true}"#,
        r#"{"term":2,"success":false,"vote_granted":false,"prev_log_index":0}"#,
    ] {
        assert_matches!(shape(body), Shape::Unknown(_), "{body}");
    }
    assert_eq!(shape(r#"{"type":"write","key":0,"value":1}"#), Shape::Other);
}
