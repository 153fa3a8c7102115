//! Tests the explanations of runs that end without progress.

use super::*;

#[track_caller]
fn assert_explained(run: Run, expected: &str) {
    assert_eq!(run.0.explain().get(1).map_or("", |it| &it.text), expected);
}

fn heartbeat(term: u32) -> String {
    append(term, (0, 0), "", 0)
}

#[test]
fn silence_counts_only_while_a_majority_is_connected() {
    let crash = |run: Run, node| run.then(EventKind::Crash(Node(node)));
    let silent = "They sent no RPC in that time, so nobody asked for votes.";
    assert_explained(crash(Run::led(), 0).wait(5000), silent);
    assert_explained(crash(Run::led().wait(5000), 0), "");
    assert_explained(crash(crash(Run::led(), 0), 1).wait(5000), "");
}

#[test]
fn a_stuck_handler_or_leader_is_named() {
    let stuck = Run::led().begin(0, 1, heartbeat(1)).wait(2000);
    assert_explained(
        stuck,
        "1 RPC handler of n1 never returned; the first began 2 s before the end.",
    );
    let silent = Run::led().yes(0, 1, heartbeat(1)).wait(2000).yes(0, 1, heartbeat(1));
    assert_explained(silent, "n0, the leader of term 1, sent n2 nothing in the last 2 s.");
}

#[test]
fn a_healthy_or_unknown_ending_gets_no_cause() {
    let healthy = Run::led().yes(0, 1, append(1, (0, 0), "1", 0)).wait(90).yes(
        0,
        1,
        append(1, (1, 1), "", 1),
    );
    assert_explained(
        healthy,
        "n0, the leader of term 1, sent 2 requests in the last 90 ms. They show a log up to \
         entry 1 of term 1, and commits up to entry 1.",
    );
    let unknown = Run::new().no(0, 1, "RequestVote Id:0".to_owned()).wait(5000);
    assert_explained(
        unknown,
        "Cannot tell what they did: this request has term 0, or unknown fields.",
    );
}

#[test]
fn split_votes_are_counted() {
    let round = |run: Run, term| run.no(0, 1, vote(term, (0, 0))).no(1, 0, vote(term, (0, 0)));
    assert_explained(
        (1..=2).fold(Run::new(), round),
        "Nobody acted as leader after 4 elections. The latest refusals of a vote: 4 by a server \
         that voted for itself or another in that term.",
    );
}

#[test]
fn elections_against_a_live_leader_are_reported() {
    let depose = |run: Run, term: u32| {
        let (leader, other) = if term.is_multiple_of(2) { (1, 0) } else { (0, 1) };
        run.yes(leader, other, vote(term, (0, 0))).yes(leader, other, heartbeat(term)).wait(40)
    };
    assert_explained(
        (1..=4).fold(Run::new(), depose),
        "A follower started an election against its leader in 3 terms. The last time, n1 did so \
         40 ms after it had answered that leader.",
    );
}
