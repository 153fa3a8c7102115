//! Generates random exercises by simulating histories under Raft's rules.

use crate::logs::Logs;
use raftbank_raft::base::Term;
use raftbank_raft::base::random::{Rng, stream};
use rand::RngExt;
use std::collections::BTreeSet;

const SERVERS: usize = 5;

/// The maximum length of a log in an exercise.
const LONGEST: usize = 8;

impl Logs {
    /// Returns the logs at the end of a random history, of which at least three differ and two
    /// conflict.
    pub fn random(seed: u64) -> Self {
        let mut rng = stream(seed, "lab");
        loop {
            let terms = rng.random_range(3..=6);
            let logs = Self::play_randomly(&mut rng, SERVERS, terms);
            // There are more distinct entries than indexes only if two logs disagree at an index.
            let conflicts = logs.distinct_entries().len() > logs.longest();
            let differ = logs.terms.iter().collect::<BTreeSet<_>>().len() >= 3;
            if conflicts && differ && logs.longest() <= LONGEST {
                return logs;
            }
        }
    }

    /// Simulates `terms` random terms. The last leader appends an entry, so that no server's term
    /// exceeds the logs' highest.
    pub(crate) fn play_randomly(rng: &mut Rng, servers: usize, terms: u64) -> Self {
        let mut logs = Self::empty(servers);
        for term in 1..=terms {
            let electable = logs.electable();
            let leader = electable[rng.random_range(0..electable.len())];
            let appended = rng.random_range(usize::from(term == 1 || term == terms)..=3);
            let end = logs[leader].len() + appended;

            // The leader reaches a random share of the followers, and each of them may miss its
            // last entries.
            let reached = rng.random_range(0..=4);
            let copies = logs.servers().filter_map(|follower| {
                let missed = rng.random_range(0..=end).min(rng.random_range(0..=2));
                rng.random_ratio(reached, 4).then_some((follower, end - missed))
            });
            logs.lead(Term(term), leader, appended, copies.collect::<Vec<_>>());
        }
        logs
    }
}
