//! Tests that a node is not taken for the author of a message that it passes on.

use super::*;

fn heartbeat(leader: &Value) -> Value {
    json!({ "term": 1, "leader_id": leader, "prev_log_index": 0, "prev_log_term": 0 })
}

fn request(candidate: &Value) -> Value {
    json!({ "term": 1, "candidate_id": candidate, "last_log_index": 0, "last_log_term": 0 })
}

fn grant() -> Value {
    json!({ "term": 1, "vote_granted": true })
}

#[test]
fn a_relayed_append_makes_no_leader_whomever_it_names() {
    for name in [json!("n0"), json!("n1"), json!("n2"), json!(0), Value::Null] {
        for was_candidate in [false, true] {
            let mut script = Script::new();
            if was_candidate {
                script.pass(1, 2, request(&json!("n1")));
            }
            script.elect(0, 2, 1, (0, 0));
            script.pass(0, 1, heartbeat(&json!("n0")));
            script.pass(0, 1, heartbeat(&name));
            script.pass(1, 2, heartbeat(&name));
            assert_eq!(script.violations(), [""; 0], "{name}");
        }
    }
}

#[test]
fn an_append_from_an_envelope_makes_no_leader() {
    let mut script = Script::new();
    script.elect(0, 1, 1, (0, 0));
    script.pass(0, 1, json!({ "forward": heartbeat(&json!("n0")) }));
    script.pass(1, 2, heartbeat(&json!("n0")));
    assert_eq!(script.inference.leader(), None);
}

#[test]
fn two_elected_leaders_are_found_although_their_appends_are_equal() {
    let mut script = Script::new();
    script.elect(0, 2, 1, (0, 0));
    script.elect(1, 2, 1, (0, 0));
    script.pass(0, 1, heartbeat(&Value::Null));
    script.pass(1, 2, heartbeat(&Value::Null));
    assert_eq!(script.inference.leaders.len(), 2);
}

#[test]
fn a_relayed_vote_request_makes_no_candidate() {
    for name in [json!("n0"), json!(0), Value::Null] {
        let mut script = Script::new();
        script.pass(0, 1, request(&name));
        script.pass(1, 2, request(&name));
        script.pass(1, 0, grant());
        script.pass(2, 1, grant());
        script.pass(0, 2, request(&name));
        script.pass(2, 0, grant());
        script.pass(0, 1, heartbeat(&name));
        assert_eq!(script.findings(), [""; 0], "{name}");
    }
}

#[test]
fn a_relayed_vote_is_no_second_vote() {
    let mut script = Script::new();
    script.pass(1, 0, request(&json!("n1")));
    script.pass(0, 2, request(&json!("n0")));
    script.pass(2, 1, grant());
    script.pass(1, 0, grant());
    script.pass(0, 2, heartbeat(&json!("n0")));
    assert_eq!(script.findings(), [""; 0]);
}
