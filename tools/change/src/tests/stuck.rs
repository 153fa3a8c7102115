//! Tests of the sentences for a run that gets stuck.

use super::changes::story;
use super::{changed, failure};
use crate::{Failure, Property};
use expect_test::expect;

#[track_caller]
fn stuck(old: &str, new: &str) -> Failure {
    let failure = failure(&changed(old, new));
    assert_eq!(failure.property, Property::Progress);
    assert_eq!(failure.failing_step, failure.steps.len());
    assert_eq!(failure.unchanged.len(), failure.steps.len());
    assert!(!failure.is_shortest);
    failure
}

#[test]
fn the_rounds_show_a_request_that_gets_no_reply() {
    let failure = stuck("    return #{ term: this.currentTerm, voteGranted: true };\n", "");
    expect![[r#"
        1. From now on no message is lost. Round 1: S1 asks S2 and S3 for votes in term 1. S2 and S3 send no reply. S1 doesn’t become leader. [deciding step]
        2. Round 2: S2 asks S1 and S3 for votes in term 2. S1 and S3 send no reply. S2 doesn’t become leader.
        3. Round 3: S3 asks S1 and S2 for votes in term 3. S1 and S2 send no reply. S3 doesn’t become leader.
        4. Round 4: S1 asks S2 and S3 for votes in term 4. S2 and S3 send no reply. S1 doesn’t become leader.
        5. It goes on like this for the remaining 36 rounds. In 40 rounds of heartbeats and timeouts, no leader is established. [no progress]
        In 40 rounds of heartbeats and timeouts, no leader is established.
        Unchanged: From now on no message is lost. Round 1: S1 wins term 1 with votes from S2 and S3.
        S1’s role is leader instead of candidate, and its matchIndex is {S2: 0, S3: 0} instead of {}."#]].assert_eq(&story(&failure));

    // Each step has the state after it, and the last one that after all rounds.
    let terms: Vec<_> = failure.steps.iter().map(|moment| moment.servers[0].term).collect();
    assert_eq!(terms, [1, 2, 3, 4, 40]);
    let unchanged = &failure.unchanged.last().unwrap().sentence;
    assert!(unchanged.ends_with("every running server applies it."), "{unchanged}");
}

#[test]
fn the_rounds_follow_the_steps_that_lead_to_them() {
    let failure = stuck("this.nextIndex[peer] = max(1, this.nextIndex[peer] - 1);", "");
    expect![[r#"
        1. S1 wins term 1 with a vote from S2.
        2. Alice asks S1 to pay Bob 10. S1 stores it at index 1.
        3. S2 starts an election for term 2. Its requests don’t arrive yet.
        4. From now on no message is lost. Round 1: S1 replicates to S2 and S3. S2 refuses. S1 steps down. S3 stores Alice’s payment.
        5. S1 wins term 3 with votes from S2 and S3.
        6. Round 2: S1 replicates to S2 and S3. S2 refuses. [deciding step]
        7. Carol asks S1 to pay Dave 20. S1 stores it at index 2.
        8. S1 replicates to S2 and S3. S2 refuses. S3 stores Carol’s payment. S1 commits Alice’s payment and Carol’s payment, and tells Alice and Carol “paid”.
        9. Round 3: S1 replicates to S2 and S3. S2 refuses. Nothing changes.
        10. Round 4: S1 replicates to S2 and S3. S2 refuses. Nothing changes.
        11. It goes on like this for the remaining 36 rounds. In 40 rounds of heartbeats and timeouts, S2 doesn’t apply a new payment that was answered. [no progress]
        In 40 rounds of heartbeats and timeouts, S2 doesn’t apply a new payment that was answered.
        Unchanged: Round 2: S1 replicates to S2 and S3. S2 stores Alice’s payment.
        S1’s matchIndex is {S2: 1, S3: 1} instead of {S2: 0, S3: 1}.
        S2’s log is [Alice’s payment of term 1] instead of empty."#]].assert_eq(&story(&failure));
}

#[test]
fn a_server_stays_down_in_every_round() {
    let failure = stuck("count > (this.peers.len() + 1) / 2", "count == this.peers.len() + 1");
    assert!(failure.steps[0].sentence.contains("S1 crashes for good."));
    for moment in failure.steps.iter().chain(&failure.unchanged) {
        let down: Vec<_> = moment.servers.iter().map(|server| server.is_down).collect();
        assert_eq!(down, [true, false, false], "{}", moment.sentence);
    }
}

#[test]
fn rounds_that_do_not_repeat_are_not_said_to() {
    // The first leader comes in term 30, and ignores its clients.
    let script =
        changed("this.become_leader();", "if this.currentTerm >= 30 { this.become_leader(); }")
            .replace("this.log.append(#{ term: this.currentTerm, command: command });", "");
    let failure = failure(&script);
    let last = &failure.steps.last().unwrap().sentence;
    assert!(last.starts_with("The remaining 16 rounds don’t help."), "{last}");
}
