//! Compares the answers about a part of a cluster with those about every cluster that contains it.

use super::model::{Log, State, all_states, grants, next_term, replay, to_logs, to_state};
use super::{logs, server};
use crate::{Commit, Election, Logs, Occurrence, Safety, words};
use raftbank_raft::base::ServerId;
use std::collections::BTreeSet;
use test_effort::effort;

/// Returns the reachable states of a cluster after each term.
fn reachable(servers: usize, terms: u8, longest: usize) -> Vec<BTreeSet<State>> {
    let mut reached = vec![BTreeSet::from([vec![Log::new(); servers]])];
    for term in 1..=terms {
        reached.push(next_term(reached.last().unwrap(), term, longest + 1));
    }
    reached
}

/// Returns the states that contain a part, with the part's logs first.
fn completions(part: &State, states: &BTreeSet<State>) -> Vec<Logs> {
    let complete = |state: &State| {
        let mut rest = state.clone();
        for log in part {
            rest.remove(rest.iter().position(|other| other == log)?);
        }
        Some(to_logs(&[part.clone(), rest].concat()))
    };
    states.iter().filter_map(complete).collect()
}

#[test]
fn an_answer_about_a_part_holds_in_every_cluster_that_contains_it_exhaustively() {
    let mut verdicts = BTreeSet::new();
    let limits = effort(
        vec![(3, 1, 3, 2), (3, 2, 3, 2)],
        vec![(3, 1, 4, 3), (3, 2, 4, 3), (4, 3, 3, 2), (5, 3, 3, 2), (5, 4, 3, 2)],
    );
    for (servers, known, terms, longest) in limits {
        let reached = reachable(servers, terms, longest);
        for state in all_states(known, terms, longest) {
            let part = to_logs(&state).in_cluster_of(servers);
            let wholes = completions(&state, &reached[part.highest_term().0 as usize]);
            let occurrence = Occurrence::of(&part);
            assert_ne!(occurrence, Occurrence::Unknown, "{state:?}");
            assert_eq!(
                matches!(occurrence, Occurrence::Possible(_)),
                !wholes.is_empty(),
                "{state:?}"
            );
            if let Some(history) = occurrence.history() {
                assert_eq!(to_state(&replay(&Logs::empty(servers), history))[..known], state);
            }
            for whole in &wholes {
                verdicts.extend(check_part(&part, whole));
            }
        }
    }
    assert_eq!(verdicts.len(), 3, "entries are safe, unsafe and undecided");
}

/// Checks that no certain answer about a part is wrong in a whole cluster. Returns the verdicts on
/// the entries.
fn check_part(part: &Logs, whole: &Logs) -> Vec<Option<bool>> {
    let agrees =
        |claim: Option<bool>, truth: bool| assert_ne!(claim, Some(!truth), "{part:?} {whole:?}");
    for server in part.servers() {
        agrees(Election::new(part, &[]).can_win(server), whole.can_win(server));
        let term = part[server].last().copied();
        if let (Ok(bounds), Ok(exact)) =
            (Commit::of(part, server, term), Commit::of(whole, server, term))
        {
            assert!(
                bounds.certain <= exact.certain && exact.possible <= bounds.possible,
                "{whole:?}"
            );
        }
    }
    let (claims, truth) = (Safety::of(part).unwrap(), Safety::of(whole).unwrap());
    let check = |entry| {
        agrees(claims.verdict(entry).is_safe(), truth.is_safe(entry));
        agrees(claims.can_be_committed(entry), truth.can_be_committed(entry).unwrap());
        if let Some(future) = claims.overwrite(entry) {
            assert_eq!(replay(part, &future).holders(entry), []);
        }
        claims.verdict(entry).is_safe()
    };
    part.distinct_entries().into_iter().map(check).collect()
}

#[test]
fn a_server_wins_if_some_running_majority_votes_for_it() {
    for state in all_states(5, 2, 2) {
        let logs = to_logs(&state);
        let members =
            |set: u8| logs.servers().filter(move |server| set >> (server.number() - 1) & 1 == 1);
        let log = |server: ServerId| &state[usize::from(server.number()) - 1];
        for down in 0..32 {
            let elects = |candidate: ServerId, quorum: u8| {
                (quorum & down == 0 && quorum.count_ones() >= 3)
                    && members(quorum).any(|member| member == candidate)
                    && members(quorum).all(|voter| grants(log(voter), log(candidate)))
            };
            let winners =
                logs.servers().filter(|server| (0..32).any(|quorum| elects(*server, quorum)));
            let down: Vec<_> = members(down).collect();
            assert_eq!(Election::new(&logs, &down).winners(), Vec::from_iter(winners), "{state:?}");
        }
    }
}

#[test]
fn an_answer_that_depends_on_the_size_names_a_size_that_changes_it() {
    for (text, larger) in [
        ("1 4 4 6; 1 7 7", Some(3)),
        ("1 4 4; 1 1 1 1", Some(3)),
        ("1 2 3; 1 1 3", None),
        ("1; 1", None),
    ] {
        let logs = logs(text);
        assert_eq!(Occurrence::of(&logs).larger_cluster(&logs), larger, "{text}");
    }
}

#[test]
fn the_verdict_on_an_election_says_what_is_open() {
    let verdict = |logs: Logs, down: &[u8]| {
        let down: Vec<_> = down.iter().copied().map(server).collect();
        words::election_verdict(&Election::new(&logs, &down))
    };
    let five = logs("1 3 3; 1 3 3; 1 3; 1; 1");
    assert_eq!(verdict(five.clone(), &[1, 2]), "S3 can win.");
    assert_eq!(verdict(five, &[1, 2, 4]), "Nobody can win, because no majority is running.");
    assert_eq!(
        verdict(logs("1 3; 1").in_cluster_of(3), &[]),
        "S1 can win. Whether S2 can win depends on the unknown logs."
    );
}
