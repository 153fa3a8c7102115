//! Tests the explanations of runs that end without progress.

use super::*;

#[track_caller]
fn assert_explained(run: Run, expected: &str) {
    assert_eq!(run.0.explain().get(1).map_or("", |statement| &statement.text), expected);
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
         entry 1, and commits up to entry 1.",
    );
    let unknown = Run::new().no(0, 1, "RequestVote Id:0".to_owned()).wait(5000);
    assert_explained(
        unknown,
        "Cannot tell what they did: this request has no positive term, or unknown fields.",
    );
}

/// Returns the explanation with its advice.
fn advice(run: &Run) -> String {
    let statement = run.0.explain().remove(1);
    format!("{} {}", statement.text, statement.next.unwrap_or("No advice."))
}

#[test]
fn only_candidates_that_begin_together_are_told_to_randomise() {
    let rounds = |gap_ms| {
        let round = |run: Run, term| {
            let run = run.lost(1, 2, vote(term, (0, 0))).wait(gap_ms);
            run.no(0, 1, vote(term, (0, 0))).no(1, 0, vote(term, (0, 0)))
        };
        advice(&(1..=3).fold(Run::new(), round))
    };
    assert!(rounds(0).contains("In 6 of those") && rounds(0).contains("random"));
    assert!(rounds(200).ends_with("No advice."), "{}", rounds(200));
}

#[test]
fn only_the_refusals_of_the_best_log_count() {
    let round = |run: Run, term: u32| match term % 3 {
        0 => run.no(2, 0, vote(term, (2, 2))),
        _ => run.no(0, 2, vote(term, (4, 1))),
    };
    let advice = advice(&(3..=12).fold(Run::new(), round));
    assert!(advice.contains("n2 got 4 refusals of the requests that state"), "{advice}");
}

#[test]
fn a_later_vote_does_not_explain_a_refusal() {
    let round =
        |run: Run, term| run.no(0, 1, vote(term, (0, 0))).wait(100).lost(1, 2, vote(term, (0, 0)));
    let advice = advice(&(1..=3).fold(Run::new(), round));
    assert!(advice.contains("In 0 of those") && advice.contains("votedFor"), "{advice}");
}

#[test]
fn a_misstated_log_is_quoted_and_no_voter_is_blamed() {
    for (index, last_term) in [(1, -1), (-1, -1), (1, 0), (0, 1), (1, -7), (-3, 1)] {
        let request =
            |term| format!("RequestVote Term:{term} LastLogIndex:{index} LastLogTerm:{last_term}");
        let start = Run::led().yes(0, 1, append(1, (0, 0), "1", 0)).then(EventKind::Crash(Node(0)));
        let run = (2..=5).fold(start, |run, term| run.no(1, 2, request(term)));
        let advice = advice(&run);
        assert!(advice.contains("n1 got 4 refusals") && advice.contains("both sides"), "{advice}");

        let is_readable = index.min(last_term) >= -1;
        assert_eq!(advice.contains("most up-to-date"), is_readable, "{advice}");
        let stated = format!("last index {index} and last term {last_term}.");
        let is_quoted = run.0.check().violation.map(|violation| violation.text.ends_with(&stated));
        assert_eq!(is_quoted, is_readable.then_some(true), "{stated}");
    }
}

#[test]
fn every_refusal_is_counted() {
    for resends in [1_u32, 500] {
        let refuse = |run: Run, number: u32| run.no(0, 1, vote(1 + number / resends, (0, 0)));
        let advice = advice(&(0..1_500).fold(Run::new(), refuse)).replace(',', "");
        assert!(advice.contains("n0 got 1500 refusals"), "{advice}");
    }
}

#[test]
fn a_negative_previous_term_is_not_taken_for_an_old_term() {
    let request = "AppendEntries Term:1 PrevLogIndex:1 PrevLogTerm:-1 LeaderCommit:0";
    let advice = advice(&Run::led().yes(0, 1, heartbeat(1)).no(0, 1, request.to_owned()));
    assert!(advice.ends_with("a log up to entry 1, and no commit. No advice."), "{advice}");
}

#[test]
fn silence_after_an_election_outweighs_its_refusals() {
    let split = Run::new().no(0, 1, vote(1, (0, 0))).no(1, 0, vote(1, (0, 0))).wait(3000);
    assert_explained(
        split,
        "Nobody acted as leader after 2 elections, and then they sent no RPC for 3 s.",
    );
}

/// n0 keeps an entry 2 of term 1, while n1 commits another entry 2 in term 2.
fn diverged() -> Run {
    let run = Run::led().yes(0, 1, append(1, (0, 0), "1", 0)).yes(0, 2, append(1, (0, 0), "1", 0));
    let run = run.lost(0, 1, append(1, (1, 1), "1", 1)).yes(1, 2, vote(2, (1, 1)));
    run.yes(1, 2, append(2, (1, 1), "2", 1))
}

#[test]
fn a_commit_index_that_covers_a_stale_entry_is_shown() {
    let names = |entries| {
        let run = diverged().yes(1, 0, append(2, (1, 1), entries, 2));
        run.0.explain_disagreement().iter().map(|statement| statement.name).collect::<Vec<_>>()
    };
    assert_eq!((names(""), names("2")), (vec!["network", "stale-entry"], vec![]));
}

#[test]
fn a_yes_with_another_flag_proves_nothing() {
    let run = |reply| diverged().begin(1, 0, append(2, (2, 2), "", 2)).end(reply).violation();
    assert_eq!(run("Success:true Conflict:true"), None);
    assert_eq!(run("Success:true Conflict:false"), Some("previous-entry"));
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
