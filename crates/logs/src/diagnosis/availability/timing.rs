//! Determines how long the servers of a run take to notice that their leader is gone.

use crate::diagnosis::run_context::RunContext;
use crate::read::time::SECOND_US;
use crate::{Format, Server};
use std::collections::BTreeMap;

/// The election timeout of a run, and the bounds that follow from it.
#[derive(Clone, Copy, Default)]
pub(in crate::diagnosis) struct Timing {
    /// The longest election timeout of any server, before it is randomised.
    pub timeout_us: u64,
    /// Whether the log does not state `timeout_us`.
    pub is_assumed: bool,
    /// The longest time from a failure until a running server reports it.
    pub detection_us: u64,
    /// The shortest silence after which a follower gives up its leader; 0 if unknown.
    pub lease_us: u64,
    /// The possible error of a duration, because timestamps have only whole seconds.
    pub resolution_us: u64,
}

impl Timing {
    pub(super) fn of(cx: &RunContext) -> Self {
        let format = cx.history.format;
        let stated = cx.history.members.iter().filter_map(|it| it.election_timeout);
        let stated = stated.map(|(timeout_us, _)| timeout_us);
        let first_round = cx.history.rounds.first().filter(|_| format == Format::HashiCorp);
        let line = first_round.and_then(|it| cx.log.line(cx.log.events[it.begin].line));
        let has_logger = |name: &str| line.as_ref().is_some_and(|it| it.contains(name));
        let default_us = SECOND_US
            * match format {
                Format::HashiCorp if !has_logger("nomad.raft") => 5,
                Format::RaftRs => 10,
                Format::Kraft => 2,
                _ => 1,
            };
        let expected_us = stated.clone().max().unwrap_or(default_us);
        // A candidate retries after one to two timeouts, so slower retries refute the expectation.
        let retry_us = shortest_retry_us(cx).filter(|it| *it > expected_us * 22 / 10);
        let timeout_us = retry_us.unwrap_or(expected_us);
        let shortest_us = match format {
            Format::Etcd => stated.clone().min().unwrap_or(0),
            // These products only let users multiply the library's timeout of a second.
            _ if ["nomad.raft", "storage.raft"].into_iter().any(has_logger) => SECOND_US,
            _ => 0,
        };
        let mut times = cx.log.contexts()[cx.run.events.clone()].iter().filter_map(|it| it.time);
        let is_coarse = format.is_production() && times.all(|it| it.us % SECOND_US == 0);
        let resolution_us = if is_coarse { SECOND_US } else { 0 };
        // Timers are drawn from one to two timeouts. HashiCorp's is not reset by a heartbeat, so it
        // may just miss a silence of one timeout. The rest allows for the heartbeat interval.
        let tenths = if format == Format::HashiCorp { 32 } else { 22 };
        Self {
            timeout_us,
            is_assumed: stated.count() == 0 || retry_us.is_some(),
            detection_us: timeout_us.saturating_mul(tenths) / 10 + resolution_us,
            lease_us: shortest_us * 7 / 10,
            resolution_us,
        }
    }
}

/// Returns the shortest time between a candidate's failed rounds, if it had several in a row.
fn shortest_retry_us(cx: &RunContext) -> Option<u64> {
    let mut retries = Vec::new();
    for period in cx.leader_periods {
        let mut latest: BTreeMap<Server, usize> = BTreeMap::new();
        for round in period.failed.iter().filter(|it| it.is_own) {
            let before = latest.insert(round.candidate, round.begin);
            let before = before.filter(|_| round.is_retry);
            retries.extend(before.map(|it| cx.elapsed_us(it, round.begin)));
        }
    }
    retries.iter().copied().min().filter(|_| retries.len() > 1)
}
