//! A brute-force model of the paper's Figure 2, as a test oracle. It shares no logic with the lab.

use crate::{Logs, Round};
use raftbank_raft::base::Term;
use std::collections::BTreeSet;

pub(super) type Log = Vec<u8>;

/// All servers' logs, sorted because servers are interchangeable.
pub(super) type State = Vec<Log>;

pub(super) fn to_logs(state: &[Log]) -> Logs {
    Logs::new(
        state.iter().map(|log| log.iter().map(|term| Term((*term).into())).collect()).collect(),
    )
}

pub(super) fn to_state(logs: &Logs) -> Vec<Log> {
    logs.terms.iter().map(|log| log.iter().map(|term| term.0 as u8).collect()).collect()
}

pub(super) fn grants(voter: &Log, candidate: &Log) -> bool {
    (candidate.last(), candidate.len()) >= (voter.last(), voter.len())
}

pub(super) fn wins(state: &[Log], candidate: &Log) -> bool {
    state.iter().filter(|voter| grants(voter, candidate)).count() * 2 > state.len()
}

/// Applies steps 3 and 4 of the AppendEntries receiver rules.
pub(super) fn receive(own: &Log, entries: &[u8]) -> Log {
    let mut log = own.clone();
    for (position, term) in entries.iter().enumerate() {
        if log.get(position) != Some(term) {
            log.truncate(position);
            log.push(*term);
        }
    }
    log
}

/// Returns every state after one more term, with or without a leader, in which no log is longer
/// than `longest`.
pub(super) fn next_term(states: &BTreeSet<State>, term: u8, longest: usize) -> BTreeSet<State> {
    let mut next = states.clone();
    for state in states {
        let is_new = |position: &usize| *position == 0 || state[*position] != state[*position - 1];
        for leader in (0..state.len()).filter(is_new).filter(|server| wins(state, &state[*server]))
        {
            for end in state[leader].len()..=longest {
                let mut log = state[leader].clone();
                log.resize(end, term);
                let mut partial = BTreeSet::from([vec![log.clone()]]);
                for follower in (0..state.len()).filter(|server| *server != leader) {
                    let options: BTreeSet<Log> =
                        (0..=end).map(|sent| receive(&state[follower], &log[..sent])).collect();
                    let with = |state: &State, log: &Log| {
                        let mut state = [state.as_slice(), std::slice::from_ref(log)].concat();
                        state.sort();
                        state
                    };
                    let pairs = partial
                        .iter()
                        .flat_map(|state| options.iter().map(move |log| (state, log)));
                    partial = pairs.map(|(state, log)| with(state, log)).collect();
                }
                next.append(&mut partial);
            }
        }
    }
    next
}

/// Returns every combination of logs with non-decreasing terms, whether it can occur or not.
pub(super) fn all_states(servers: usize, terms: u8, longest: usize) -> Vec<State> {
    let mut logs = vec![Log::new()];
    for term in 1..=terms {
        let longer = |log: Log| (log.len()..=longest).map(move |end| (log.clone(), end));
        let fill = |(mut log, end): (Log, usize)| {
            log.resize(end, term);
            log
        };
        logs = logs.into_iter().flat_map(longer).map(fill).collect();
    }
    (0..servers).fold(vec![State::new()], |states, _| {
        let pairs = states.iter().flat_map(|state| logs.iter().map(move |log| (state, log)));
        let sorted = pairs.filter(|(state, log)| state.last().is_none_or(|last| last <= *log));
        sorted.map(|(state, log)| [state.clone(), vec![log.clone()]].concat()).collect()
    })
}

/// Replays rounds, checking that they follow Raft's rules, and returns the resulting logs.
pub(super) fn replay(from: &Logs, rounds: &[Round]) -> Logs {
    let (mut state, mut term) = (to_state(from), from.highest_term());
    let position = |server: raftbank_raft::base::ServerId| usize::from(server.number()) - 1;
    for round in rounds {
        assert!(round.term > term, "{round:?}");
        term = round.term;
        let leader = position(round.leader);
        let voters: BTreeSet<_> = round.voters.iter().map(|voter| position(*voter)).collect();
        assert!(voters.len() * 2 > from.cluster_size(), "{from:?} {round:?}");
        assert!(voters.iter().all(|voter| grants(&state[*voter], &state[leader])), "{round:?}");
        state[leader].extend(vec![term.0 as u8; round.appended]);
        for (follower, end) in &round.copies {
            state[position(*follower)] =
                receive(&state[position(*follower)], &state[leader][..*end]);
        }
        assert_eq!(state, to_state(&round.after));
    }
    to_logs(&state)
}
