//! Compares the lab's answers with a brute-force search of all histories and futures of small
//! clusters.

use super::model::{Log, State, all_states, next_term, replay, to_logs, wins};
use crate::{Logs, Occurrence, Safety};
use raftbank_raft::base::random::stream;
use rand::RngExt;
use std::collections::BTreeSet;
use test_effort::effort;

/// Checks the verdict for every combination of logs within these limits.
fn check_occurrence(servers: usize, terms: u8, longest: usize) {
    // During a history, a log may be longer than any log at its end.
    let mut reached = vec![BTreeSet::from([vec![Log::new(); servers]])];
    for term in 1..=terms {
        reached.push(next_term(reached.last().unwrap(), term, longest + 1));
    }
    for state in &all_states(servers, terms, longest) {
        let logs = to_logs(state);
        let occurs = reached[logs.highest_term().0 as usize].contains(state);
        let occurrence = Occurrence::of(&logs);
        if let Some(history) = occurrence.history() {
            assert_eq!(replay(&Logs::empty(servers), history), logs);
        }
        match occurrence {
            Occurrence::Possible(_) => assert!(occurs, "{state:?}"),
            Occurrence::OnlyLater(..) => assert!(!occurs, "{state:?}"),
            Occurrence::Impossible(_) => {
                assert!(!reached[usize::from(terms)].contains(state), "{state:?}");
            }
            Occurrence::Unknown => panic!("no verdict on {state:?}"),
        }
    }
}

#[test]
fn all_small_logs_get_the_right_verdict_exhaustively() {
    let limits = effort(
        vec![(1, 4, 3), (2, 4, 3), (3, 3, 2)],
        vec![(1, 4, 3), (2, 4, 3), (3, 4, 3), (3, 5, 2), (4, 4, 2), (5, 3, 2)],
    );
    for (servers, terms, longest) in limits {
        check_occurrence(servers, terms, longest);
    }
}

/// Returns the logs with which a server can win after `terms` more terms.
fn future_leaders(state: &State, terms: u8) -> BTreeSet<Log> {
    let highest = state.iter().flatten().copied().max().unwrap_or(0);
    let longest = state.iter().map(Vec::len).max().unwrap() + 1;
    let start = BTreeSet::from([state.clone()]);
    let futures =
        (1..=terms).fold(start, |states, term| next_term(&states, highest + term, longest));
    futures.iter().flat_map(|state| state.iter().filter(|log| wins(state, log))).cloned().collect()
}

/// Returns the length of the prefix that all possible leaders of the next `terms` terms share.
fn safe_by_search(state: &State, terms: u8) -> usize {
    let leaders = future_leaders(state, terms);
    let (first, last) = (leaders.first().unwrap(), leaders.last().unwrap());
    first.iter().zip(last).take_while(|(one, other)| one == other).count()
}

/// Checks that each unsafe entry has a future that removes it. Returns the longest future's length.
fn check_futures(logs: &Logs, safety: &Safety) -> usize {
    let check = |entry| {
        let future = safety.overwrite(entry);
        assert_eq!(future.is_none(), safety.is_safe(entry), "{logs:?}");
        let future = future?;
        assert_eq!(replay(logs, &future).holders(entry), [], "{logs:?}");
        Some(future.len())
    };
    logs.distinct_entries().into_iter().filter_map(check).max().unwrap_or(0)
}

#[test]
#[ignore = "slow; `cargo xtask test --all` runs it"]
fn the_safe_index_is_the_one_that_a_search_of_all_futures_finds() {
    let mut several_leaders = 0;
    for (servers, terms, longest, future) in
        [(2, 3, 2, 2), (3, 4, 3, 2), (4, 3, 2, 2), (5, 3, 2, 2)]
    {
        for state in all_states(servers, terms, longest) {
            let logs = to_logs(&state);
            let Ok(safety) = Safety::of(&logs) else { continue };
            let rounds = check_futures(&logs, &safety);
            several_leaders += usize::from(rounds > 1);
            // The futures prove that nothing above the index is safe.
            if safety.index().0 > 0 {
                assert!(safe_by_search(&state, future) >= safety.index().0 as usize, "{state:?}");
            }
        }
    }
    assert!(several_leaders > 0, "some entries survive the next election, but not the one after");
}

#[test]
fn every_future_of_larger_logs_follows_the_rules() {
    let (mut rng, mut longest) = (stream(1, "test"), 0);
    for run in 0..20_000 {
        // A random tree of logs, which may be impossible.
        let mut tree = vec![Log::new()];
        for term in 1..=8 {
            let parent = rng.random_range(0..tree.len()).max(rng.random_range(0..tree.len()));
            tree.push([tree[parent].clone(), vec![term]].concat());
        }
        let state: State =
            (0..3 + run % 7).map(|_| tree[rng.random_range(3..=8)].clone()).collect();
        let logs = to_logs(&state);
        longest = longest.max(check_futures(&logs, &Safety::of(&logs).unwrap()));
    }
    assert!(longest >= 4, "some entries fall only after three other leaders");
    // The first four can only make S5 electable, and it takes S5 to make S6 electable.
    let logs = super::logs("1 2 5 7; 1 2 5 5 8; 1 2 5 5 8; 1 2 5 7; 1 2 2 6; 1 3; 1");
    let safety = Safety::of(&logs).unwrap();
    assert_eq!(safety.index().0, 1);
    check_futures(&logs, &safety);
}

#[test]
fn logs_from_long_histories_are_never_called_impossible() {
    let mut rng = stream(7, "test");
    let runs = 3000;
    let mut unknown = 0;
    for run in 0..runs {
        let servers = 3 + run % 7;
        let logs = Logs::play_randomly(&mut rng, servers, 2 + (run % 13) as u64);
        match Occurrence::of(&logs) {
            Occurrence::Possible(history) => {
                assert_eq!(replay(&Logs::empty(servers), &history), logs)
            }
            Occurrence::Unknown => unknown += 1,
            wrong => panic!("{logs:?}: {wrong:?}"),
        }
        check_futures(&logs, &Safety::of(&logs).unwrap());
    }
    assert!(unknown * 100 <= runs, "{unknown} of {runs}");
}

#[test]
fn an_entry_can_be_committed_if_a_search_finds_a_leader_with_it() {
    let mut answers = BTreeSet::new();
    for (servers, terms, longest) in [(3, 4, 2), (4, 3, 2)] {
        for state in all_states(servers, terms, longest) {
            let logs = to_logs(&state);
            let Ok(safety) = Safety::of(&logs) else { continue };
            let leaders = future_leaders(&state, 2);
            for entry in logs.distinct_entries() {
                let has =
                    |log: &Log| log.get(entry.index.0 as usize - 1) == Some(&(entry.term.0 as u8));
                let can = safety.can_be_committed(entry).unwrap();
                // A few servers can lead only after more terms.
                let is_found =
                    leaders.iter().any(has) || (can && future_leaders(&state, 3).iter().any(has));
                assert_eq!(can, is_found, "{state:?} {entry:?}");
                answers.insert((can, safety.is_safe(entry)));
            }
        }
    }
    assert_eq!(answers.len(), 3, "an unsafe entry may or may not be committed later");
}
