//! Finds the claims that the truth contradicts.

use super::claims::Claims;
use super::{SECOND_US, SLACK_US, overlap_us, show};
use crate::incident::Incident;
use crate::node::NAMES;
use crate::truth::{Interval, ProcessState, Truth};
use raftbank_logs::{CauseKind, ClusterState, Health, ServerState};
use std::collections::BTreeSet;

/// Describes each false claim. A point in time may be off by `slack_us`.
pub fn find(claims: &Claims, incident: Incident, truth: &Truth, slack_us: u64) -> Vec<String> {
    let mut check = Check { claims, truth, slack_us, found: Vec::new() };
    check.verdicts(incident);
    check.servers();
    check.cluster();
    check.outages();
    check.leaders();
    check.found
}

struct Check<'a> {
    claims: &'a Claims,
    truth: &'a Truth,
    slack_us: u64,
    found: Vec<String>,
}

impl Check<'_> {
    fn refute(&mut self, is_false: bool, claim: String) {
        self.found.extend(is_false.then_some(claim));
    }

    /// Returns the part of an interval that is claimed even if its ends are off.
    fn inner(&self, interval: &Interval) -> Interval {
        interval.start + self.slack_us..interval.end.saturating_sub(self.slack_us)
    }

    fn verdicts(&mut self, incident: Incident) {
        let Claims { violations, health, causes, .. } = self.claims;
        self.refute(*violations > 0, "an invariant was violated".to_owned());
        self.refute(health.len() > 1, "there were several clusters".to_owned());
        let recovers = incident != Incident::NoRecovery;
        self.refute(recovers && health.contains(&Health::Stuck), "it ended stuck".to_owned());
        for cause in causes {
            self.refute(!is_possible(*cause, incident), format!("a cause was {}", cause.name()));
        }
    }

    fn servers(&mut self) {
        let mut seen = BTreeSet::new();
        for (name, real) in &self.claims.servers {
            let is_distinct = real.is_some_and(|it| seen.insert(it));
            self.refute(!is_distinct, format!("{name} was one more server"));
        }
        for (server, state, interval) in &self.claims.server_states {
            let excluded: &[_] = match state {
                ServerState::Up => &[ProcessState::Stopped],
                ServerState::Down => &[ProcessState::Running, ProcessState::Paused],
                _ => &[],
            };
            let is_false = self.truth.states(*server).iter().any(|(real, during)| {
                excluded.contains(real) && overlap_us(during, &self.inner(interval)) > 0
            });
            self.refute(
                is_false,
                format!("{} was {} {}", NAMES[*server], state.name(), show(interval)),
            );
        }
    }

    fn cluster(&mut self) {
        let Truth { writes, outages, .. } = self.truth;
        for (state, interval) in &self.claims.cluster_states {
            let inner = self.inner(interval);
            let is_false = match state {
                ClusterState::Available => outages.iter().any(|it| overlap_us(it, &inner) > 0),
                ClusterState::Unavailable => {
                    writes.iter().any(|it| inner.start <= it.start && it.end <= inner.end)
                }
                _ => false,
            };
            self.refute(is_false, format!("the cluster was {} {}", state.name(), show(interval)));
        }
    }

    /// Tests the bounds on each outage's length. They get no allowance for coarse timestamps, which
    /// they must account for.
    fn outages(&mut self) {
        for outage in &self.claims.outages {
            let (window, inner) = (&outage.window, self.inner(&outage.window));
            let claim = |bound, us| format!("the outage {} took at {bound} {us} µs", show(window));
            let real = self.truth.outages.iter().filter(|it| overlap_us(it, &inner) > 0);
            let least_us: u64 = real.map(|it| it.end - it.start).sum();
            if let Some(most_us) = outage.most_us {
                self.refute(most_us + SLACK_US < least_us, claim("most", most_us));
            }
            let gaps = self.truth.write_gaps().filter(|it| overlap_us(it, window) > 0);
            // A short-lived leader may split an outage. The gaps between ordinary writes cover all
            // time, so they are not added up.
            let (long, short): (Vec<_>, Vec<_>) =
                gaps.map(|it| it.end - it.start).partition(|it| *it > SECOND_US);
            let most_us = long
                .into_iter()
                .reduce(u64::saturating_add)
                .or(short.into_iter().max())
                .unwrap_or(0);
            let is_false = outage.least_us.saturating_sub(SLACK_US) > most_us;
            self.refute(is_false, claim("least", outage.least_us));
        }
    }

    fn leaders(&mut self) {
        for (server, term, interval) in &self.claims.leaders {
            let mut others = self.truth.leaders.iter().filter(|it| it.server != *server);
            let is_false =
                others.any(|it| it.term == Some(*term) || self.inner(interval).contains(&it.at_us));
            self.refute(is_false, format!("{} led term {term} {}", NAMES[*server], show(interval)));
        }
    }
}

/// Whether the incident can bring about this cause. A busy machine can bring about slow servers and
/// failed elections at any time.
fn is_possible(cause: CauseKind, incident: Incident) -> bool {
    use Incident::*;
    match cause {
        CauseKind::StorageFailure | CauseKind::ClusterMismatch | CauseKind::VotesUncounted => false,
        CauseKind::EmptyDisk => incident == Wipe,
        // etcd 3.4 can panic at a request that reaches a member just after its removal.
        CauseKind::FatalError => matches!(incident, Wipe | Membership),
        CauseKind::PlannedTransfer => matches!(incident, Handover | RollingRestart),
        CauseKind::MembershipChange | CauseKind::NotAVoter => matches!(incident, Membership | Wipe),
        CauseKind::LeaderStopped => matches!(incident, KillLeader | TwoDown | RollingRestart),
        CauseKind::ServerDown => !matches!(incident, Calm | Pause | Handover),
        _ => true,
    }
}
