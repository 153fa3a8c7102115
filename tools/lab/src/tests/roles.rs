//! Tests of the answers about a leader or a follower, mostly against brute force.

use super::model::{all_states, receive, to_logs, to_state};
use super::{logs, server};
use crate::{AppendEntries, Backup, Commit, CommitError, Repair, Safety, Table, last, words};
use raftbank_raft::base::{Index, Term};

#[test]
fn a_leader_commits_the_highest_index_that_figure_2_allows() {
    let mut committed = 0;
    for state in [all_states(3, 3, 3), all_states(4, 3, 2)].concat() {
        let logs = to_logs(&state);
        let is_possible = logs.visible_violations().is_empty();
        for (leader, log) in logs.servers().zip(&state).filter(|_| is_possible) {
            let Ok(commit) = Commit::of(&logs, leader, None) else { continue };
            let copies = |index: usize| {
                state.iter().filter(|other_log| other_log.starts_with(&log[..index])).count()
            };
            let allows = |index: &usize| {
                u64::from(log[index - 1]) == commit.term.0 && copies(*index) * 2 > state.len()
            };
            let expected = (1..=log.len()).rfind(allows).map(|index| Index(index as u64));
            assert_eq!((commit.certain, commit.possible), (expected, expected), "{state:?}");
            assert!(expected <= Some(Safety::of(&logs).unwrap().index()), "{state:?}");
            committed += usize::from(expected.is_some());
        }
    }
    assert!(committed > 100, "{committed}");
}

#[test]
fn replicas_count_only_in_the_leaders_own_term() {
    let answer = |text, leader, term| {
        let logs = logs(text);
        Commit::of(&logs, server(leader), Some(Term(term)))
            .map(|commit| words::commit_verdict(&logs, &commit))
    };
    let all = "1 3 3; 1 3 3; 1 3 3";
    assert_eq!(answer(all, 1, 3).unwrap(), "S1 may advance commitIndex to 3.");
    assert_eq!(answer(all, 1, 6).unwrap(), "S1 cannot advance commitIndex yet.");
    assert_eq!(answer(all, 1, 2), Err(CommitError::TermTooLow(Term(3))));
    assert_eq!(answer("1 3; 1 3 3; 1", 1, 3), Err(CommitError::OtherLeader));
    assert_eq!(answer("1; 1 3; 1 3", 1, 4), Err(CommitError::NotElectable));
    // Figure 8: entry 2 may have reached S3 only in term 4.
    let deposed = answer("1 2; 1 2; 1 2; 1; 1 3", 1, 2).unwrap();
    assert!(deposed.starts_with("The logs do not show whether"), "{deposed}");
}

#[test]
fn any_message_of_any_leader_has_the_effect_of_figure_2() {
    let pairs = all_states(2, 3, 4)
        .into_iter()
        .flat_map(|pair| [vec![pair[1].clone(), pair[0].clone()], pair]);
    for state in pairs.filter(|state| to_logs(state).check_consistency().is_ok()) {
        let (logs, leader) = (to_logs(&state), &state[0]);
        for (start, end) in
            (0..=leader.len()).flat_map(|end| (0..=end).map(move |start| (start, end)))
        {
            let previous = last(&logs[server(1)][..start]).term;
            let text = format!(
                "prevLogIndex={start} prevLogTerm={previous} entries={:?} leaderCommit=3",
                &leader[start..end]
            );
            let delivery =
                text.parse::<AppendEntries>().unwrap().deliver(&logs, server(2), None).unwrap();
            let matches = state[1].starts_with(&leader[..start]);
            let log = if matches { receive(&state[1], &leader[..end]) } else { state[1].clone() };
            assert_eq!(
                (delivery.is_accepted(), &to_state(&delivery.after)[1]),
                (matches, &log),
                "{state:?} {text}"
            );
            assert_eq!(delivery.commit_index, matches.then_some(end.min(3) as i64));
        }
    }
}

#[test]
fn a_late_message_truncates_nothing_and_a_stale_one_is_rejected() {
    let message: AppendEntries =
        "term 3, prevLogIndex 1, prevLogTerm 1, entries [t3], leaderCommit 4".parse().unwrap();
    let deliver = |term| message.deliver(&logs("1 3 3 3"), server(1), term).unwrap();
    assert_eq!(
        words::delivery_reason(&message, &deliver(None)),
        "Its entry 1 has term 1, which matches. Nothing conflicts, so it keeps its 2 entries after \
         index 2. Its log is now [t1 t3 t3 t3]. If its commitIndex is below 2, it rises to 2, the \
         last index that the message covers."
    );
    assert_eq!(deliver(Some(Term(4))).reply, None);
}

#[test]
fn a_bad_message_names_its_fault() {
    for (text, error) in [
        ("prevLogTerm=1", "prevLogIndex is missing"),
        ("prevLogIndex=1 2 prevLogTerm=1", "prevLogIndex takes one whole number"),
        ("prevLogIndex=99999999999999999999 prevLogTerm=1", "prevLogIndex takes one whole number"),
        ("prevLogIndex=1 prevLogTerm=1 entries=[0]", "entries: terms begin at 1"),
        ("prevLogIndex=1 prevLogTerm=2 entries=[1]", "no leader sends this"),
        ("term=1 prevLogIndex=1 prevLogTerm=1 entries=[2]", "no leader sends this"),
        ("prevLogIndex=1 prevLogTerm=1 colour=2", "“colour” is not a field"),
        ("prevLogIndex=-9223372036854775808 prevLogTerm=1", "prevLogIndex must be at least 0"),
        ("prevLogIndex=0 prevLogTerm=1", "prevLogTerm must be 0"),
    ] {
        let delivery = text
            .parse()
            .and_then(|message: AppendEntries| message.deliver(&logs("1"), server(1), None));
        let found = delivery.unwrap_err().to_string();
        assert!(found.starts_with(error), "{text}: {found}");
    }
}

#[test]
fn fast_backup_ends_with_the_same_logs_after_one_rejection_for_each_term() {
    for state in all_states(2, 4, 4) {
        let logs = to_logs(&state).in_cluster_of(3);
        for (leader, follower) in [(server(1), server(2)), (server(2), server(1))] {
            let Ok(slow) = Repair::of(&logs, leader, follower) else { continue };
            let fast = Repair::with_backup(&logs, leader, follower, Backup::Fast).unwrap();
            assert_eq!(fast.exchanges.last().unwrap().after, slow.exchanges.last().unwrap().after);
            let (own, other) = (&logs[leader], &logs[follower]);
            let mut conflicting =
                other[crate::logs::shared(own, other)..own.len().min(other.len())].to_vec();
            conflicting.dedup();
            if logs.visible_violations().is_empty() {
                assert_eq!(
                    fast.rejections(),
                    conflicting.len() + usize::from(other.len() < own.len()),
                    "{state:?}"
                );
            }
        }
    }
}

#[test]
fn answers_use_the_typed_names_and_indexes() {
    let logs = Table::read("index 30 31 32 33 34\nleader: 1 3 3 3\nb: 1 2 2 2 2", &[])
        .unwrap()
        .logs()
        .unwrap();
    let repair = Repair::with_backup(&logs, server(1), server(2), Backup::Fast).unwrap();
    assert_eq!(words::rejections(&repair), "(b) rejects 1 message before it accepts one.");
    assert_eq!(
        words::reply(&repair, &repair.exchanges[0], Backup::Fast),
        "(b) rejects it: its entry 33 has term 2, which begins at index 31. leader lowers nextIndex to 31."
    );
    assert_eq!(
        words::request(&repair.exchanges[1]),
        "prevLogIndex 30, prevLogTerm 1, entries [t3 t3 t3]"
    );
    assert_eq!(
        words::safe_entries(&Safety::of(&logs).unwrap()),
        "The safe entries end at index 33."
    );
}
