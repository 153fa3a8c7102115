//! Tests of pre-votes, snapshots and unknown messages.

use super::Script;
use serde_json::{Value, json};

fn with(mut body: Value, more: &Value) -> Value {
    body.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
    body
}

#[test]
fn a_node_may_grant_two_pre_votes_but_not_two_votes() {
    for (request, reply) in [
        (json!({ "type": "pre_vote" }), json!({ "type": "pre_vote_ok" })),
        (json!({ "preVote": true }), json!({ "preVote": true, "term": 0 })),
        (json!({ "preVote": true }), json!({})),
        (json!({ "pre": true, "msg_id": 4 }), json!({ "in_reply_to": 4 })),
        (json!({ "type": "prevote", "term": null, "next_term": 1 }), json!({})),
        (json!({ "type": "canvass" }), json!({ "type": "canvassed" })),
        (json!({ "dry_run": true }), json!({})),
    ] {
        let mut script = Script::new();
        for candidate in [0, 2] {
            let fields = json!({ "term": 1, "last_log_index": 0, "last_log_term": 0 });
            script.pass(candidate, 1, with(fields, &request));
            script.pass(1, candidate, with(json!({ "term": 1, "granted": true }), &reply));
        }
        script.elect(0, 1, 1, (0, 0));
        script.replicate((0, 1), 1, (0, 0), &[1], 0);
        assert_eq!(script.violations(), [""; 0], "{request}");
        assert_eq!(script.inference.log_doubt.is_some(), request["dry_run"] == true);
        script.elect(2, 1, 1, (0, 0));
        assert_eq!(script.violations(), ["one-vote"], "{request}");
    }
}

#[test]
fn pre_votes_elect_nobody() {
    let mut script = Script::new();
    let request = json!({ "term": 1, "last_log_index": 0, "last_log_term": 0 });
    script.pass(0, 1, with(request.clone(), &json!({ "pre_vote": true })));
    script.pass(0, 2, request);
    script.pass(1, 0, json!({ "term": 1, "granted": true, "pre_vote": true }));
    script.append((0, 1), 1, (0, 0), &[], 0);
    assert_eq!(script.findings(), ["majority-elects"]);
}

/// n2 has an entry of term 1 where the snapshot has one of term 2.
#[test]
fn a_snapshot_replaces_a_log_and_must_not_be_lost() {
    let end = json!({ "last_included_index": 2, "last_included_term": 2 });
    for reply in [
        json!({ "type": "install_snapshot_reply" }),
        json!({ "in_reply_to": 9 }),
        json!({ "success": true }),
        end.clone(),
    ] {
        let mut script = Script::new();
        script.elect(2, 1, 1, (0, 0));
        script.append((2, 1), 1, (0, 0), &[1, 1, 1], 0);
        script.elect(0, 1, 2, (0, 0));
        script.replicate((0, 1), 2, (0, 0), &[2, 2], 0);
        script.pass(0, 2, with(json!({ "term": 2, "data": [1], "msg_id": 9 }), &end));
        script.pass(2, 0, with(json!({ "term": 2 }), &reply));
        script.replicate((0, 2), 2, (2, 2), &[], 2);
        assert_eq!(script.findings(), [""; 0], "{reply}");
        assert_eq!(script.inference.first_unknown, None);
        script.elect(1, 2, 3, (1, 2));
        assert_eq!(script.findings(), ["complete-log-wins"], "{reply}");
    }
}

#[test]
fn the_reply_to_an_unknown_message_acknowledges_no_append() {
    let mut script = Script::new();
    script.elect(0, 1, 1, (0, 0));
    script.pass(0, 1, json!({ "type": "heartbeat", "term": 1 }));
    script.replicate((0, 1), 1, (5, 1), &[], 0);
    assert_eq!(script.findings(), [""; 0]);
}

#[test]
fn an_unknown_message_switches_off_the_logs_only_if_it_can_change_one() {
    for (fields, are_logs_checked) in [
        (json!({}), true),
        (json!({ "leader": "n0", "round": 7, "urgent": true }), true),
        (json!({ "state": { "0": 1 } }), false),
        (json!({ "at": 4, "of": 1 }), false),
    ] {
        let mut script = Script::new();
        script.elect(0, 1, 1, (0, 0));
        script.replicate((0, 1), 1, (0, 0), &[1], 0);
        script.pass(0, 2, with(json!({ "type": "hello", "term": 1 }), &fields));
        script.elect(2, 1, 2, (0, 0));
        script.elect(0, 1, 2, (1, 1));
        script.inference.finish(&mut script.trace);
        let found = script.violations();
        assert!(found.contains(&"one-vote"), "{fields}");
        assert_eq!(found.contains(&"complete-log-wins"), are_logs_checked, "{fields}");
    }
}
