//! Tests that `raftbank test` exercises what it claims to, and says what it could not.
//!
//! Each test gives `raft.mjs`, a correct node, one unusual habit by replacing a part of its text.

use super::{FAILED, Folder, NO_VERDICT, PASSED, assert_contains, text};
use serde_json::{Value, json};

/// Places in `raft.mjs`: a node wins an election, and a leader takes a request.
const WINS: &str = r#"[this.role, this.leader] = ["leader", this.io.id];"#;
const APPENDS: &str = "this.log.push({ term: this.term, client, request });";

fn with_code_before(place: &str, code: &str) -> Folder {
    let folder = Folder::with_raft();
    folder.edit("raft.mjs", place, &format!("{code}\n{place}"));
    folder
}

#[test]
#[ignore = "needs Node.js; `cargo xtask test --all` runs it"]
fn an_early_first_election_is_not_taken_for_the_timeout() {
    let eager = "if (this.term === 0) return void (this.io.wakeAt = this.io.now + 20 + 30 * this.io.random());";
    let folder = with_code_before("this.io.wakeAt = this.io.now + Math.floor", eager);
    folder.edit("raft.mjs", "TIMEOUT = 150", "TIMEOUT = 2000");
    folder.edit("raft.mjs", "HEARTBEAT = 50", "HEARTBEAT = 1000");
    let assert_measured = |result: Value| {
        assert!(
            (2000..=4000).contains(&result["election_timeout_ms"].as_u64().unwrap()),
            "{result}"
        );
    };
    assert_measured(
        folder.test("--lockstep --faults partition -- node raft.mjs reads-locally", FAILED),
    );
    for (known, unknown) in [("lastLogIndex", "size"), ("term", "epoch")] {
        folder.edit("raft.mjs", known, unknown);
        assert_measured(
            folder.test("--lockstep --faults none --test-count 1 -- node raft.mjs", PASSED),
        );
    }
}

/// The tester accuses none of four spellings of a correct Raft, so each needs a search of its own.
#[test]
#[ignore = "needs Node.js; `cargo xtask test --all` runs it"]
fn pre_votes_and_snapshots_leave_all_invariants_checked() {
    let extension = include_str!("../../data/tester/extended.mjs");
    let folder = with_code_before("/** The network, the disk", extension);
    folder.edit("raft.mjs", "class Raft {", "class BasicRaft {");
    for (spelling, invariants) in [("paper", 9), ("flags", 9), ("unnamed", 9), ("unknown", 3)] {
        let result = folder.test(
            &format!("--lockstep --test-count 10 -- node raft.mjs correct {spelling}"),
            PASSED,
        );
        assert_eq!(result["promises"].as_array().unwrap().len(), invariants, "{result}");
        assert_eq!(result["elections_only"].is_null(), invariants == 9, "{result}");
    }
    let result = folder.test(
        "--lockstep --faults partition -- node raft.mjs no-election-restriction paper",
        FAILED,
    );
    assert_eq!(result["failure"]["property"], "complete-log-wins");
}

#[test]
#[ignore = "needs Node.js; `cargo xtask test --all` runs it"]
fn neither_an_unknown_message_nor_a_debug_line_hides_a_double_vote() {
    let code = "this.io.send(this.io.peers[0], { type: 'saveVote', term: this.term, data: [1] });
        console.error(`TIMEOUT ${this.io.id} term=${this.term}`);";
    let folder = with_code_before(WINS, code);
    let failure = folder.test("--lockstep -- node raft.mjs votes-twice", FAILED)["failure"].take();
    assert_contains(&failure["text"], "voted for both");
    let printed = text(&folder.run("test --lockstep --test-count 2 -- node raft.mjs").stdout);
    assert!(printed.starts_with("Only elections, not logs, were checked"), "{printed}");
    assert!(printed.contains("saveVote") && printed.contains("No evidence for: log-matching"));
}

#[test]
#[ignore = "needs Node.js; `cargo xtask test --all` runs it"]
fn reads_may_wait_for_a_write_but_not_for_ever() {
    let refusal = r#"if (request.type === "read" && this.log.at(-1).term < this.term)
        return this.io.reply(client, request, { type: "error", code: 11, text: "not\nready" });"#;
    let folder = with_code_before(APPENDS, refusal);
    let search = "--lockstep --test-count 5 -- node raft.mjs";
    folder.test(search, PASSED);
    folder.edit("raft.mjs", " && this.log.at(-1).term < this.term", "");
    let failure = folder.test(search, FAILED)["failure"].take();
    for part in ["No read succeeded", "a write did", " led term ", r#"error 11, "not\nready""#] {
        assert_contains(&failure["text"], part);
    }
}

#[test]
#[ignore = "needs Node.js; `cargo xtask test --all` runs it"]
fn a_failure_of_progress_says_that_nobody_led() {
    let folder = with_code_before(WINS, "return;");
    for (nodes, cause) in [(1, "its own vote"), (3, "elections reached term")] {
        let result =
            folder.test(&format!("--lockstep --node-count {nodes} -- node raft.mjs"), FAILED);
        for part in ["Nobody was seen to lead", cause, "answered error 11."] {
            assert_contains(&result["failure"]["text"], part);
        }
    }
}

/// The tester's list of faults is true of a real node, for each kind of fault.
#[test]
#[ignore = "needs Node.js; `cargo xtask test --all` runs it"]
fn only_faults_that_took_effect_count() {
    let folder = Folder::with_raft();
    let search = |flags: &str, code| {
        folder.test(&format!("--lockstep --test-count 2 {flags} -- node raft.mjs"), code)
    };
    for fault in ["partition", "cut", "loss", "delay", "duplicate", "crash"] {
        let result = search(&format!("--node-count 3 --election-timeout 250 --faults {fault}"), 0);
        assert_eq!(Vec::from_iter(result["effects"].as_object().unwrap().keys()), [fault]);
    }
    let calm =
        text(&folder.run("test --lockstep --test-count 1 --faults none -- node raft.mjs").stdout);
    assert!(calm.contains("took effect: none.\nThe leader never changed"), "{calm}");
    assert_contains(&search("--node-count 1 --faults partition", 2)["reason"], "has no links");

    folder.edit("raft.mjs", "term", "epoch");
    let result = search("--faults duplicate", 2);
    assert_eq!((&result["verdict"], &result["effects"]), (&json!("cannot-tell"), &json!({})));
}

#[test]
#[ignore = "needs Node.js; `cargo xtask test --all` runs it"]
fn a_death_in_the_forced_election_rules_out_a_pass() {
    let folder = with_code_before("this.term += 1;", "if (this.leader) process.exit(7);");
    let result =
        folder.test("--lockstep --test-count 1 --faults none -- node raft.mjs", NO_VERDICT);
    assert_contains(&result["notices"], "exit status: 7");
}

#[test]
#[ignore = "needs Node.js; `cargo xtask test --all` runs it"]
fn a_follower_that_passes_on_heartbeats_is_no_leader() {
    let folder = Folder::new();
    folder.write("relay.mjs", include_str!("../../data/tester/relay.mjs"));
    let flags = "--faults none --node-count 3 --election-timeout 500 --time-limit 3";
    let result = folder.test(&format!("{flags} -- node relay.mjs"), PASSED);
    assert_contains(&result["elections_only"], "n1 may have passed on");
    assert_eq!(result["leader_changes"], 0);
}
