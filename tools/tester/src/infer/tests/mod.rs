//! Tests of inference on scripted messages. Most scripts are of correct but unusual Raft
//! implementations.

mod extensions;
mod relays;
mod shapes;

use super::*;
use crate::trace::Source;
use serde_json::{Value, json};

struct Script {
    inference: Inference,
    trace: Trace,
    messages: u64,
}

impl Script {
    fn new() -> Self {
        let mut script =
            Self { inference: Inference::new(3), trace: Trace::default(), messages: 0 };
        for node in Node::first(3) {
            script.trace.add(Source::Start, format_args!("START {node}"));
        }
        script
    }

    /// Sends a message, and delivers it.
    fn pass(&mut self, from: u8, to: u8, body: Value) {
        let (link, text) = ((Node(from), Node(to)), body.to_string());
        let body = Body::parse(serde_json::from_str(&text).unwrap()).unwrap();
        self.messages += 1;
        self.trace.now_ms += 1;
        let tag = self.inference.send(link, self.messages, &body, &mut self.trace);
        self.inference.deliver(link, &tag, &mut self.trace);
    }

    fn elect(&mut self, node: u8, voter: u8, term: u32, last: (i64, u32)) {
        self.pass(
            node,
            voter,
            json!({ "term": term, "last_log_index": last.0, "last_log_term": last.1 }),
        );
        self.pass(voter, node, json!({ "term": term, "vote_granted": true }));
    }

    /// `entries` has the terms of the entries.
    fn append(
        &mut self,
        link: (u8, u8),
        term: u32,
        previous: (i64, u32),
        entries: &[u32],
        commit: i64,
    ) {
        let entries: Vec<_> = entries.iter().map(|term| json!({ "term": term })).collect();
        let body = json!({
            "term": term, "prev_log_index": previous.0, "prev_log_term": previous.1,
            "entries": entries, "leader_commit": commit,
        });
        self.pass(link.0, link.1, body);
    }

    fn replicate(
        &mut self,
        link: (u8, u8),
        term: u32,
        previous: (i64, u32),
        entries: &[u32],
        commit: i64,
    ) {
        self.append(link, term, previous, entries, commit);
        self.pass(link.1, link.0, json!({ "term": term, "success": true }));
    }

    fn restart(&mut self, node: u8) {
        self.trace.add(Source::Tester, format_args!("CRASH n{node}"));
        self.trace.add(Source::Start, format_args!("START n{node}"));
        self.inference.restart(Node(node), &mut self.trace);
    }

    fn findings(&self) -> Vec<&'static str> {
        assert_eq!(self.inference.log_doubt, None);
        self.violations()
    }

    fn violations(&self) -> Vec<&'static str> {
        let log = self.trace.render("script", &[Source::Tester, Source::Start, Inferred], u64::MAX);
        let report = raftbank_logs::examine(log.text.as_bytes()).unwrap();
        assert_eq!(report.log.fault_count, 0, "{}", log.text);
        let own = self.inference.finding.as_ref().map(|finding| finding.property.name());
        report.findings.iter().map(|finding| finding.promise.name()).chain(own).collect()
    }
}

/// An empty log ends at -1 if it counts from 0, and at 1 if it begins with a dummy.
#[test]
fn a_lost_commit_is_found_in_every_numbering() {
    for (empty, no_commit, counts) in [(0, 0, 0), (-1, -1, 0), (-1, 0, 1), (1, 0, 0), (1, 1, 0)] {
        let mut script = Script::new();
        script.elect(0, 1, 1, (empty, 0));
        script.replicate((0, 1), 1, (empty, 0), &[1], no_commit);
        // The second entry is not committed, and may be lost.
        script.append((0, 2), 1, (empty + 1, 1), &[1], empty + 1 + counts);
        script.elect(1, 2, 2, (empty + 1, 1));
        script.replicate((1, 0), 2, (empty + 1, 1), &[2], empty + 1 + counts);
        assert_eq!(script.findings(), [""; 0], "from {empty}");

        script.elect(2, 0, 3, (empty, 0));
        script.append((2, 0), 3, (empty, 0), &[], no_commit);
        assert_eq!(
            script.findings(),
            ["complete-log-wins", "leader-has-committed"],
            "from {empty}"
        );
    }
}

#[test]
fn an_append_that_is_passed_on_makes_no_second_leader() {
    for (named, is_second_leader) in [("n0", false), ("n1", true)] {
        let append = |leader| json!({ "term": 1, "leader_id": leader, "prev_log_index": 0, "prev_log_term": 0 });
        let mut script = Script::new();
        script.elect(0, 1, 1, (0, 0));
        script.pass(0, 1, append("n0"));
        script.pass(1, 2, append(named));
        assert_eq!(script.violations().contains(&"one-leader"), is_second_leader);
    }
}

#[test]
fn a_last_entry_without_a_term_is_not_taken_for_a_lost_log() {
    for last_term in [0, -1, -2] {
        let mut script = Script::new();
        script.elect(0, 1, 1, (0, 0));
        script.replicate((0, 1), 1, (0, 0), &[1], 0);
        script.replicate((0, 1), 1, (1, 1), &[], 1);
        script.pass(1, 0, json!({ "term": 2, "last_log_index": 1, "last_log_term": last_term }));
        script.inference.finish(&mut script.trace);
        assert!(script.inference.log_doubt.is_some());
        assert_eq!(script.violations(), [""; 0]);
    }
}

/// Vote requests state the length of a log that begins with a dummy.
#[test]
fn a_vote_request_stores_no_entry_until_its_numbering_is_confirmed() {
    let mut script = Script::new();
    script.elect(0, 1, 1, (1, 0));
    script.replicate((0, 1), 1, (0, 0), &[1], 0);
    script.elect(0, 1, 2, (2, 1));
    script.replicate((0, 1), 2, (1, 1), &[2], 1);
    assert_eq!(script.violations(), [""; 0]);
    script.inference.finish(&mut script.trace);
    assert!(script.inference.log_doubt.unwrap().contains("number entries alike"));
}

/// n2 has an entry of term 2, and votes for a log that ends in term 1.
#[test]
fn entries_may_be_replaced_just_before_a_crash() {
    for was_sent_another in [false, true] {
        let mut script = Script::new();
        script.elect(1, 2, 2, (0, 0));
        script.replicate((1, 2), 2, (0, 0), &[2], 0);
        if was_sent_another {
            script.append((0, 2), 3, (0, 0), &[1], 0);
        }
        script.restart(2);
        script.elect(0, 2, 4, (1, 1));
        assert_eq!(script.findings().contains(&"complete-log-wins"), !was_sent_another);
    }
}

#[test]
fn a_leader_may_lose_entries_that_it_sent_before_saving_them() {
    let mut script = Script::new();
    script.elect(0, 1, 1, (0, 0));
    script.append((0, 1), 1, (0, 0), &[1], 0);
    script.restart(0);
    script.elect(2, 0, 2, (0, 0));
    script.replicate((2, 0), 2, (0, 0), &[2], 0);
    assert_eq!(script.findings(), [""; 0]);
}

#[test]
fn a_thread_may_write_its_message_late() {
    let mut script = Script::new();
    script.elect(0, 1, 1, (0, 0));
    script.replicate((0, 1), 1, (0, 0), &[1], 0);
    script.pass(0, 2, json!({ "term": 1, "last_log_index": 0, "last_log_term": 0 }));
    script.elect(1, 0, 2, (1, 1));
    script.replicate((1, 0), 2, (1, 1), &[2], 0);
    script.append((0, 2), 1, (0, 0), &[1, 1], 1);
    assert_eq!(script.findings(), [""; 0]);
}

#[test]
fn a_reply_is_matched_by_in_reply_to() {
    let mut script = Script::new();
    script.elect(0, 1, 1, (0, 0));
    for (id, entries) in [(7, json!([])), (8, json!([{ "term": 1 }]))] {
        let body = json!({ "term": 1, "prev_log_index": 0, "prev_log_term": 0, "entries": entries, "msg_id": id });
        script.pass(0, 1, body);
    }
    script.pass(1, 0, json!({ "term": 1, "success": true, "in_reply_to": 8 }));
    script.elect(2, 1, 2, (0, 0));
    assert_eq!(script.findings(), ["complete-log-wins"]);
}

#[test]
fn a_leader_needs_votes_unless_they_may_have_another_form() {
    for (other, expected) in [("write", vec!["majority-elects"]), ("ballot", vec![])] {
        let mut script = Script::new();
        script.pass(0, 1, json!({ "term": 1, "last_log_index": 0, "last_log_term": 0 }));
        script.pass(1, 0, json!({ "type": other }));
        script.append((0, 1), 1, (0, 0), &[], 0);
        assert_eq!(script.findings(), expected);
    }
}

#[test]
fn logs_are_doubted_if_votes_count_entries_and_appends_number_them() {
    let mut script = Script::new();
    script.elect(0, 1, 1, (0, 0));
    script.replicate((0, 1), 1, (-1, 0), &[1], -1);
    script.elect(1, 2, 2, (1, 1));
    assert!(script.inference.log_doubt.unwrap().contains("ends its log at 1, its appends at 0"));
}

/// Without `in_reply_to`, the two replies prove only the shorter append.
#[test]
fn a_follower_may_have_more_than_its_replies_prove() {
    let mut script = Script::new();
    script.elect(0, 1, 1, (0, 0));
    script.append((0, 1), 1, (0, 0), &[1, 1], 0);
    script.replicate((0, 1), 1, (0, 0), &[1], 0);
    script.pass(1, 0, json!({ "term": 1, "success": true }));
    script.elect(1, 2, 2, (2, 1));
    assert_eq!(script.findings(), [""; 0]);
}

/// n1 accepts a heartbeat after an entry that it never got, and later votes for an empty log.
#[test]
fn a_blind_acknowledgement_is_named_unless_it_claims_nothing() {
    for (matched, expected) in [(json!(null), vec!["previous-entry"]), (json!(0), vec![])] {
        let mut script = Script::new();
        script.elect(0, 1, 1, (0, 0));
        script.append((0, 1), 1, (1, 1), &[], 0);
        script.pass(1, 0, json!({ "term": 1, "success": true, "match_index": matched }));
        script.elect(2, 1, 2, (0, 0));
        assert_eq!(script.findings(), expected);
    }
}

#[test]
fn a_follower_may_take_part_of_an_append() {
    let mut script = Script::new();
    script.elect(0, 1, 1, (0, 0));
    script.replicate((0, 2), 1, (0, 0), &[1], 0);
    script.append((0, 1), 1, (0, 0), &[1, 1], 0);
    script.pass(1, 0, json!({ "term": 1, "success": true, "matchIndex": 1 }));
    script.elect(2, 1, 2, (1, 1));
    assert_eq!(script.findings(), [""; 0]);
}

#[test]
fn a_refusal_may_overtake_an_acknowledgement() {
    let mut script = Script::new();
    script.elect(0, 1, 1, (0, 0));
    script.append((0, 1), 1, (0, 0), &[1], 0);
    script.append((0, 1), 1, (2, 1), &[], 0);
    for success in [false, true] {
        script.pass(1, 0, json!({ "term": 1, "success": success }));
    }
    assert_eq!(script.findings(), [""; 0]);
}

#[test]
fn a_candidate_may_forget_its_own_vote_unless_it_won() {
    for has_won in [false, true] {
        let mut script = Script::new();
        script.elect(0, 1, 1, (0, 0));
        if has_won {
            script.append((0, 1), 1, (0, 0), &[], 0);
        }
        script.restart(0);
        script.elect(2, 0, 1, (0, 0));
        assert_eq!(script.findings().contains(&"one-vote"), has_won);
    }
}

/// The count includes a dummy entry, which is not committed at first.
#[test]
fn logs_are_doubted_if_a_commit_index_counts_more_entries_than_there_are() {
    let mut script = Script::new();
    script.elect(0, 1, 1, (0, 0));
    script.replicate((0, 1), 1, (0, 0), &[1], 0);
    script.append((0, 1), 1, (1, 1), &[], 2);
    assert!(script.inference.log_doubt.unwrap().contains("one beyond the end"));
}

#[test]
fn appends_to_an_empty_log_do_not_test_the_previous_entry() {
    let mut script = Script::new();
    script.elect(0, 1, 1, (0, 0));
    script.replicate((0, 1), 1, (0, 0), &[1], 0);
    assert!(!script.inference.checked.contains(&Property::PreviousEntry));
    script.replicate((0, 1), 1, (1, 1), &[], 0);
    assert!(script.inference.checked.contains(&Property::PreviousEntry));
}
