//! Tests of the checks for Raft's five safety properties (paper, figure 3).

use crate::check::Property::*;
use crate::check::testing::{OPENING, TestTrace, block, block_with_members, paid, server};
use raftbank_bank::base::{Membership, ServerId};

#[test]
fn two_leaders_of_one_term_violate_election_safety() {
    let mut trace = TestTrace::new();
    trace.leads(1, 1).leads(2, 2).leads(1, 3).leads(2, 3);
    let message = trace.assert_violates(&[ElectionSafety]);
    assert_eq!(message, "S2 was elected in term 3, which S1 had won already");
    let violation = trace.checkers.violations().next().expect("it was just seen");
    assert_eq!((violation.event.0, violation.at.0), (24, 24_000));
}

/// A leader needs the votes of a quorum of the membership in its own log.
#[test]
fn a_leader_without_a_quorum_violates_election_safety() {
    let message = "S1 leads term 1 without the votes of a quorum of S1-S2-S3";
    for (voters, expected) in
        [(&[2][..], &[][..]), (&[3], &[]), (&[], &[ElectionSafety]), (&[4, 5], &[ElectionSafety])]
    {
        let mut trace = TestTrace::new();
        let found = trace.wins(1, 1, voters).assert_violates(expected);
        assert_eq!(found, if expected.is_empty() { "" } else { message });
    }
    // A vote in another term, or for another candidate, does not count.
    TestTrace::new().wins(2, 1, &[3]).wins(1, 2, &[]).assert_violates(&[ElectionSafety]);
    TestTrace::new().wins(1, 1, &[2]).wins(1, 2, &[]).assert_violates(&[ElectionSafety]);
    TestTrace::new().wins(1, 2, &[2]).wins(1, 3, &[2]).assert_clean();
    // A duplicated vote counts once.
    let four = Membership::of(ServerId::first(4));
    let first = block_with_members(&TestTrace::new().genesis, 1, &[], Some(four));
    let mut trace = TestTrace::new();
    trace.appends(1, &[&first]).wins(1, 2, &[2, 3]).assert_clean();
    trace.appends(2, &[&first]).wins(2, 3, &[3, 3]).assert_violates(&[ElectionSafety]);
    // Votes of the previous term do not count in the next.
    let mut trace = TestTrace::new();
    trace
        .appends(1, &[&first])
        .wins(1, 2, &[2, 3])
        .wins(1, 3, &[4])
        .assert_violates(&[ElectionSafety]);
}

/// During joint consensus, a majority of the outgoing voters is needed too.
#[test]
fn a_leader_of_a_joint_membership_has_the_votes_of_both_quorums() {
    let initial_members = Membership::of(ServerId::first(3));
    let joint = initial_members.joint_with(&Membership::of([1, 4, 5].map(server)));
    for (voters, expected) in
        [(&[2, 4][..], &[][..]), (&[2, 3], &[ElectionSafety]), (&[4, 5], &[ElectionSafety])]
    {
        let mut trace = TestTrace::new();
        let first = block_with_members(&trace.genesis, 1, &[], Some(joint.clone()));
        trace.appends(1, &[&first]).wins(1, 2, voters).assert_violates(expected);
    }
}

#[test]
fn a_second_election_of_one_server_in_one_term_violates_election_safety() {
    let mut trace = TestTrace::new();
    trace.recovers(1, 0, &[]).leads(1, 1).crashes(1).recovers(1, 0, &[]).leads(1, 1);
    assert_eq!(trace.assert_violates(&[ElectionSafety]), "S1 was elected twice in term 1");
}

#[test]
fn only_the_last_4096_leaders_are_kept() {
    let mut trace = TestTrace::new();
    for term in 1..=4097 {
        trace.leads(1, term);
    }
    // The leader of term 1 is forgotten, but that of term 2 is not.
    trace.leads(2, 1).assert_clean();
    trace.leads(2, 2).assert_violates(&[ElectionSafety]);
}

#[test]
fn a_leader_that_truncates_violates_leader_append_only() {
    let mut trace = TestTrace::new();
    let one = block(&trace.genesis, 1, &[]);
    trace.leads(1, 1).appends(1, &[&one]).follows(1, 2).truncates(1, 1).appends(1, &[&one]);
    trace.assert_clean();
    trace.leads(1, 3).truncates(1, 1);
    let message = trace.assert_violates(&[LeaderAppendOnly]);
    assert_eq!(message, "S1 leads term 3, and truncated its log at block 1");
}

#[test]
fn a_leader_that_overwrites_violates_leader_append_only() {
    let mut trace = TestTrace::new();
    let one = block(&trace.genesis, 1, &[]);
    let other = block(&trace.genesis, 1, &[paid(1, 1, 2, 1)]);
    trace.leads(1, 1).appends(1, &[&one]).appends(1, &[&other]);
    trace.assert_violates(&[LeaderAppendOnly]);
}

#[test]
fn two_blocks_of_one_index_and_term_violate_log_matching() {
    let mut trace = TestTrace::new();
    let one = block(&trace.genesis, 1, &[]);
    let other = block(&trace.genesis, 1, &[paid(1, 1, 2, 1)]);
    trace.appends(1, &[&one]).truncates(1, 1).appends(2, &[&other]);
    trace.assert_clean();
    trace.appends(3, &[&one]);
    let message = trace.assert_violates(&[LogMatching]);
    assert_eq!(
        message,
        "the logs of S3 and S2 both have a block of term 1 at index 1, but differ up to that index"
    );
}

#[test]
fn one_block_after_different_parents_violates_log_matching_and_valid_chain() {
    let mut trace = TestTrace::new();
    let (one, other) = (block(&trace.genesis, 1, &[]), block(&trace.genesis, 2, &[]));
    let second = block(&one, 3, &[]);
    trace.appends(1, &[&one, &second]).appends(2, &[&other, &second]);
    trace.assert_violates(&[LogMatching, ValidChain]);
}

#[test]
fn a_leader_without_a_committed_block_violates_leader_completeness() {
    let (mut trace, _) = TestTrace::after_first_block(&[], OPENING);
    trace.leads(2, 2);
    let message = trace.assert_violates(&[LeaderCompleteness]);
    assert_eq!(message, "S2 leads term 2 without block 1, which was committed in term 1");
}

/// A candidate may win a term that is already over elsewhere. It need not have later terms' blocks.
#[test]
fn a_late_winner_of_an_earlier_term_keeps_leader_completeness() {
    let mut trace = TestTrace::new();
    let one = block(&trace.genesis, 5, &[]);
    trace.leads(1, 5).appends(1, &[&one]).commits(1, 1).leads(2, 4).leads(3, 5);
    trace.assert_violates(&[ElectionSafety]);
    trace.leads(2, 6);
    trace.assert_violates(&[ElectionSafety, LeaderCompleteness]);
}

#[test]
fn a_commit_that_a_later_leader_lacks_violates_leader_completeness() {
    let mut trace = TestTrace::new();
    let one = block(&trace.genesis, 1, &[]);
    trace.leads(1, 1).appends(1, &[&one]).leads(2, 2);
    trace.assert_clean();
    trace.commits(1, 1);
    trace.assert_violates(&[LeaderCompleteness]);
}

/// A stale leader of an older term, or a follower in a later one, may lack committed blocks.
#[test]
fn only_leaders_of_later_terms_must_have_committed_blocks() {
    let mut trace = TestTrace::new();
    let first = block(&trace.genesis, 2, &[]);
    trace.leads(2, 1).follows(3, 3).leads(1, 2).appends(1, &[&first]).commits(1, 1).assert_clean();
    trace.leads(3, 3).assert_violates(&[LeaderCompleteness]);
}

#[test]
fn an_electable_log_without_a_committed_block_violates_leader_completeness() {
    let (mut trace, _) = TestTrace::after_first_block(&[], OPENING);
    let later = block(&trace.genesis, 2, &[]);
    let message = trace.appends(3, &[&later]).assert_violates(&[LeaderCompleteness]);
    assert!(message.starts_with("the log of S3 ends with block 1 of term 2, so it"), "{message}");
}

#[test]
fn a_log_as_up_to_date_as_the_committed_one_is_electable() {
    let (mut trace, _) = TestTrace::after_first_block(&[], OPENING);
    let other = block(&trace.genesis, 1, &[paid(1, 1, 2, 1)]);
    trace.appends(3, &[&other]).assert_violates(&[LogMatching, LeaderCompleteness]);
}

#[test]
fn different_blocks_at_one_index_violate_state_machine_safety() {
    let (mut trace, _) = TestTrace::after_first_block(&[], OPENING);
    let other = block(&trace.genesis, 0, &[]);
    trace.appends(2, &[&other]);
    trace.assert_clean();
    trace.commits(2, 1);
    let message = trace.assert_violates(&[StateMachineSafety]);
    assert_eq!(message, "S2 committed a different block 1 than other servers did");
}

#[test]
fn a_server_must_apply_the_next_block_of_its_log() {
    for wrong in 0..4 {
        let (mut trace, first) = TestTrace::after_first_block(&[], OPENING);
        let second = block(&first, 1, &[]);
        let stray = block(&first, 1, &[paid(1, 1, 2, 0)]);
        trace.appends(1, &[&second]).persists(1, &[&second]).persists(2, &[&second]);
        if wrong == 0 {
            trace.commits(1, 3).assert_violates(&[StateMachineSafety, OrderedHeights]);
            continue;
        }
        match wrong {
            1 => trace.applies(1, &first, OPENING),
            2 => trace.commits(1, 2).applies(1, &stray, OPENING),
            _ => trace.follows(1, 2).truncates(1, 1),
        };
        trace.assert_violates(&[StateMachineSafety]);
    }
}

#[test]
fn an_applied_block_must_be_in_the_log_and_committed() {
    let (mut trace, first) = TestTrace::after_first_block(&[], OPENING);
    let second = block(&first, 1, &[]);
    let stray = block(&first, 1, &[paid(1, 1, 2, 0)]);
    trace.appends(1, &[&second]).persists(1, &[&second]).persists(2, &[&second]).commits(1, 2);
    let message = trace.applies(1, &stray, OPENING).assert_violates(&[StateMachineSafety]);
    assert!(message.ends_with("which is not in its log"), "{message}");

    // S2's log differs from the committed chain. Reporting it as committed is a violation, and so
    // is applying either block: one is not committed, and the other is not in its log.
    for applied_own in [true, false] {
        let (mut trace, first) = TestTrace::after_first_block(&[], OPENING);
        let other = block(&trace.genesis, 0, &[]);
        trace.appends(2, &[&other]).assert_clean();
        let applied = if applied_own { &other } else { &first };
        trace.applies(2, applied, OPENING).assert_violates(&[StateMachineSafety]);
        let mut rulings = trace.checkers.verdicts();
        let ruling = rulings.find(|ruling| ruling.property == StateMachineSafety);
        assert_eq!(ruling.map(|ruling| ruling.violations), Some(2));
    }
}

/// A commit index is reported before the blocks of the same message, which may replace others.
#[test]
fn a_commit_index_is_checked_after_the_blocks_of_its_message() {
    let (mut trace, first) = TestTrace::after_first_block(&[], OPENING);
    let stale = block(&trace.genesis, 0, &[]);
    trace.appends(2, &[&stale]).commits(2, 1).truncates(2, 1).appends(2, &[&first]);
    trace.applies(2, &first, OPENING).assert_clean();
}
