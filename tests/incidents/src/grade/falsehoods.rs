//! Finds the claims of the log reader's report that the recorded truth contradicts.
//!
//! Each method of `Check` tests one kind of claim. A claim about an interval is false only if it
//! stays false when its ends are moved by the `Slack`.

use super::claims::Claims;
use super::{SECOND_US, SLACK_US, Slack, overlap_us, show};
use crate::incident::Incident;
use crate::node::NAMES;
use crate::truth::{Interval, ProcessState, Truth};
use raftbank_logs::{CauseKind, ClusterState, Health, ServerState};
use std::collections::BTreeSet;

/// The words with which a sentence says that the servers before them were not running.
const DOWN: [&str; 4] = [" was down", " were down", " went down", " had stopped"];

/// The words with which it blames them for anything else.
const AT_FAULT: [&str; 4] = [" was cut off", " were cut off", " stopped responding", " was paused"];

/// Describes each false claim.
pub(super) fn find(
    claims: &Claims,
    incident: Incident,
    truth: &Truth,
    slack: Slack,
) -> Vec<String> {
    let mut check = Check { claims, truth, slack, found: Vec::new() };
    check.verdicts(incident);
    check.servers();
    check.blame();
    check.cluster();
    check.outages();
    check.leaders();
    check.found
}

/// One report under test, and the false claims found in it so far.
struct Check<'a> {
    claims: &'a Claims,
    truth: &'a Truth,
    slack: Slack,
    found: Vec<String>,
}

impl Check<'_> {
    fn refute(&mut self, is_false: bool, claim: String) {
        self.found.extend(is_false.then_some(claim));
    }

    /// Returns the part of an interval that is claimed even if its ends are off.
    fn inner(&self, interval: &Interval) -> Interval {
        interval.start + self.slack.point_us..interval.end.saturating_sub(self.slack.point_us)
    }

    /// Tests the overall findings. No incident violates an invariant or has a second cluster.
    fn verdicts(&mut self, incident: Incident) {
        let Claims { violations, health, causes, .. } = self.claims;
        self.refute(*violations > 0, "an invariant was violated".to_owned());
        self.refute(health.len() > 1, "there were several clusters".to_owned());
        let end_us = self.claims.span.end;
        // The last line may be dated by the wrong clock.
        let error_us = SLACK_US + self.slack.skew_us;
        let end = end_us.saturating_sub(error_us)..end_us + error_us;
        // The gap after the last write is only the end of the recording, if the cluster recovered.
        let ends_without_writes = self.truth.write_gaps().any(|gap| {
            let is_failure = gap.end < u64::MAX || incident == Incident::NoRecovery;
            is_failure && gap.end - gap.start > SECOND_US && overlap_us(&gap, &end) > 0
        });
        self.refute(
            !ends_without_writes && health.contains(&Health::Stuck),
            "it ended stuck".to_owned(),
        );
        let first_leader = self.truth.leaders.first();
        let begins_later = first_leader
            .is_some_and(|first| first.at_us + self.slack.point_us < self.claims.span.start);
        let shows_founding = self.claims.headline.contains("after the first election");
        self.refute(begins_later && shows_founding, "the log had the first election".to_owned());
        for cause in causes {
            self.refute(!is_possible(*cause, incident), format!("a cause was {}", cause.name()));
        }
    }

    /// Tests which servers there were, and when each was up or down.
    fn servers(&mut self) {
        // Each server of the report must be another real one, unless a notice admits the doubt.
        let mut seen = BTreeSet::new();
        for (name, real) in &self.claims.servers {
            let is_distinct = real.is_some_and(|server| seen.insert(server));
            let is_hedged = self.claims.notices.contains("counted twice");
            self.refute(!is_distinct && !is_hedged, format!("{name} was one more server"));
        }

        // No claimed state may overlap a state of the process that excludes it.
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

    /// Tests the servers that sentences blame. "Down, paused or cut off" is true of any of those.
    fn blame(&mut self) {
        let has_stopped = |server| {
            self.truth.states(server).iter().any(|(state, _)| *state == ProcessState::Stopped)
        };
        let mut wrong = BTreeSet::new();
        for sentence in &self.claims.sentences {
            for words in DOWN.into_iter().chain(AT_FAULT) {
                // A sentence blames the servers that it names before these words.
                let Some((subject, rest)) = sentence.split_once(words) else { continue };
                let must_have_stopped = DOWN.contains(&words) && !rest.contains(" or ");
                let is_named = |name: &str| subject.split([' ', ',']).any(|word| word == name);
                let named = self.claims.servers.iter().filter(|(name, _)| is_named(name));
                let is_innocent = |server| {
                    !self.truth.subjects.contains(&server)
                        || must_have_stopped && !has_stopped(server)
                };
                if named.filter_map(|(_, real)| *real).any(is_innocent) {
                    wrong.insert(sentence.clone());
                }
            }
        }
        self.found.extend(wrong);
    }

    /// Tests availability. A known outage refutes "available", and a write refutes "unavailable".
    fn cluster(&mut self) {
        let Truth { writes, outages, .. } = self.truth;
        for (state, interval) in &self.claims.cluster_states {
            let inner = self.inner(interval);
            let is_false = match state {
                ClusterState::Available => {
                    outages.iter().any(|outage| overlap_us(outage, &inner) > 0)
                }
                ClusterState::Unavailable => {
                    writes.iter().any(|write| inner.start <= write.start && write.end <= inner.end)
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
            let window = &outage.window;
            let inner = self.inner(&outage.window);
            let claim = |bound, us| format!("the outage {} took at {bound} {us} µs", show(window));

            // The upper bound must cover the time in which the cluster certainly could not commit.
            // That includes the time before the log, if no write has succeeded since.
            let continues = |real: &Interval| {
                let is_between = |write: &Interval| (real.end..window.start).contains(&write.end);
                real.start < self.claims.span.start && !self.truth.writes.iter().any(is_between)
            };
            let real = self
                .truth
                .outages
                .iter()
                .filter(|real| overlap_us(real, &inner) > 0 || continues(real));
            let least_us: u64 = real.map(|real| real.end - real.start).sum();
            if let Some(most_us) = outage.most_us {
                self.refute(most_us + self.slack.length_us < least_us, claim("most", most_us));
            }
            // The lower bound must fit into the gaps between successful writes.
            let gaps = self.truth.write_gaps().filter(|gap| overlap_us(gap, window) > 0);
            // A short-lived leader may split an outage. The gaps between ordinary writes cover all
            // time, so they are not added up.
            let (long, short): (Vec<_>, Vec<_>) =
                gaps.map(|gap| gap.end - gap.start).partition(|us| *us > SECOND_US);
            let most_us = long
                .into_iter()
                .reduce(u64::saturating_add)
                .or(short.into_iter().max())
                .unwrap_or(0);
            let is_false = outage.least_us.saturating_sub(self.slack.length_us) > most_us;
            self.refute(is_false, claim("least", outage.least_us));
        }
    }

    /// Tests that no other server was seen to lead in a claimed term or interval.
    fn leaders(&mut self) {
        for (server, term, interval) in &self.claims.leaders {
            let mut others = self.truth.leaders.iter().filter(|rival| rival.server != *server);
            let is_false = others.any(|rival| {
                rival.term == Some(*term) || self.inner(interval).contains(&rival.at_us)
            });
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
        CauseKind::ServerDown => {
            !incident.is_of_network() && !matches!(incident, Calm | Pause | Handover)
        }
        CauseKind::CutOff => incident.is_of_network(),
        _ => true,
    }
}
