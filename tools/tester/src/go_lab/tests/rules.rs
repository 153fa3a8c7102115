//! Pairs each violation with a similar run that a correct Raft can produce.

use super::*;

#[test]
fn overlapping_handlers_may_have_run_in_either_order() {
    let (old, new) = (|| append(1, (0, 0), "", 0), || vote(2, (0, 0)));
    assert_eq!(
        Run::led().begin(0, 1, old()).yes(2, 1, new()).end("Success:true").violation(),
        None
    );
    assert_eq!(
        Run::led().begin(2, 1, new()).yes(0, 1, old()).end("Success:true").violation(),
        None
    );
    assert_eq!(Run::led().yes(2, 1, new()).yes(0, 1, old()).violation(), Some("nothing-goes-back"));

    let (first, second) = (|| append(1, (0, 0), "1", 0), || append(1, (1, 1), "1", 0));
    let overlapping = Run::led().begin(0, 1, second()).begin(0, 1, first());
    assert_eq!(overlapping.end("Success:true").end("Success:true").violation(), None);
    assert_eq!(
        Run::led().yes(0, 1, second()).yes(0, 1, first()).violation(),
        Some("previous-entry")
    );
}

#[test]
fn a_vote_may_precede_an_append_whose_reply_was_recorded_first() {
    let elected = Run::new().yes(0, 2, vote(1, (0, 0))).begin(0, 1, vote(1, (0, 0)));
    let run = elected.yes(0, 1, append(1, (0, 0), "1", 0)).end("Success:true");
    assert_eq!(run.violation(), None);
    let log = run.0.log_of_failure("T", "It failed.", &[]);
    assert_eq!(raftbank_logs::examine(log.as_bytes()).unwrap().findings, []);
    assert_eq!(run.yes(2, 1, vote(2, (0, 0))).violation(), Some("complete-log-wins"));
}

#[test]
fn a_deposed_leader_may_send_old_requests_but_not_new_ones() {
    let deposed = || Run::led().yes(1, 0, vote(2, (0, 0))).yes(1, 0, append(2, (0, 0), "", 0));
    assert_eq!(deposed().yes(0, 2, append(1, (0, 0), "", 0)).violation(), None);
    assert_eq!(deposed().yes(0, 2, append(2, (0, 0), "", 0)).violation(), Some("one-leader"));
}

#[test]
fn a_crash_may_undo_only_an_election_that_nobody_heard_of() {
    let again = |run: Run| run.then(EventKind::Start(Node(0))).yes(2, 0, vote(1, (0, 0)));
    assert_eq!(again(Run::new().lost(0, 1, vote(1, (0, 0)))).violation(), None);
    assert_eq!(again(Run::led()).violation(), Some("one-vote"));
}

#[test]
fn only_a_later_leader_may_remove_an_acknowledged_entry() {
    let elected = || Run::led().yes(0, 1, append(1, (0, 0), "1,1", 0));
    let campaign = |run: Run| run.lost(1, 0, vote(3, (1, 1))).violation();
    assert_eq!(campaign(elected()), Some("follower-keeps"));
    let later = elected().yes(2, 0, vote(2, (1, 1))).no(2, 1, append(2, (2, 2), "", 0));
    assert_eq!(campaign(later), None);
    let partial =
        Run::led().begin(0, 1, append(1, (0, 0), "1,1", 0)).end("Success:true NextIndex:2");
    assert_eq!(campaign(partial), None);
}

#[test]
fn leaders_must_agree_with_themselves_and_with_commits() {
    let first =
        || Run::led().yes(0, 1, append(1, (0, 0), "1=5", 0)).lost(0, 1, append(1, (1, 1), "", 1));
    assert_eq!(first().lost(0, 2, append(1, (0, 0), "1=5", 1)).violation(), None);
    assert_eq!(first().lost(0, 2, append(1, (0, 0), "1=6", 1)).violation(), Some("log-matching"));
    assert_eq!(first().lost(0, 2, append(1, (0, 0), "2", 1)).violation(), Some("leader-keeps"));
    let next = first().yes(2, 0, vote(2, (0, 0))).lost(2, 0, append(2, (0, 0), "2", 0));
    assert_eq!(next.violation(), Some("leader-has-committed"));
}

#[test]
fn an_old_entry_is_committed_only_in_its_own_term_or_on_all_servers() {
    let old = || Run::led().yes(0, 1, vote(2, (1, 1))).yes(0, 1, append(2, (0, 0), "1", 0));
    let announce = |run: Run| run.lost(0, 1, append(2, (1, 1), "", 1)).violation();
    assert_eq!(announce(old()), Some("majority-commits"));
    assert_eq!(announce(old().yes(0, 2, append(2, (0, 0), "1", 0))), None);
    let unannounced = Run::led().yes(0, 1, append(1, (0, 0), "1", 0)).yes(0, 1, vote(2, (1, 1)));
    assert_eq!(announce(unannounced), None);
}

#[test]
fn each_field_may_have_its_own_index_base() {
    for [previous, last, commit] in
        (0..8).map(|bits| [1, 2, 4].map(|bit| -i64::from(bits & bit > 0)))
    {
        let run = Run::new()
            .yes(0, 1, vote(1, (last, 0)))
            .yes(0, 1, append(1, (previous, 0), "1", commit))
            .yes(0, 1, append(1, (previous + 1, 1), "", commit + 1))
            .yes(1, 2, vote(2, (last + 1, 1)));
        assert_eq!(run.violation(), None, "{previous} {last} {commit}");
        let run = run.lost(1, 2, append(2, (previous + 1, 1), "2,2", commit + 3));
        assert_eq!(run.violation(), Some("majority-commits"));
    }
}

#[test]
fn a_snapshot_or_an_unknown_request_may_bring_entries() {
    let run = |request: &str| {
        let committed = Run::led().yes(0, 1, append(1, (0, 0), "1", 0));
        committed.yes(0, 2, request.to_owned()).yes(0, 2, append(1, (1, 1), "", 1))
    };
    assert_eq!(run("Heartbeat Term:1").violation(), Some("previous-entry"));
    assert_eq!(
        run("InstallSnapshot Term:1 LastIncludedIndex:1 LastIncludedTerm:1").violation(),
        None
    );
    let check = run("Sync Epoch:1").0.check();
    assert!(check.violation.is_none() && check.checked.contains("one-vote"));
    assert!(check.limits.first().unwrap().starts_with("Not checked where Sync has"));
}

#[test]
fn pre_votes_are_not_votes() {
    let real = || vote(1, (0, 0));
    for trial in [
        format!("Pre{}", real()),
        real() + " IsPreVote:true",
        real() + " Probe:true",
        real() + " Phase:1",
    ] {
        assert_eq!(
            Run::new().yes(2, 1, trial.clone()).yes(0, 1, real()).violation(),
            None,
            "{trial}"
        );
    }
    assert_eq!(
        Run::new().yes(2, 1, real() + " Seq:7").yes(0, 1, real()).violation(),
        Some("one-vote")
    );
}
