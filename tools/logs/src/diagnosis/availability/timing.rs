//! Determines how long the servers of a run take to notice that their leader is gone.

use crate::diagnosis::run_context::RunContext;
use crate::read::time::SECOND_US;
use crate::{Detail, EventKind, Format, Server};
use std::collections::BTreeMap;

/// The election timeout of a run, and the bounds that follow from it.
#[derive(Clone, Copy, Default)]
pub(in crate::diagnosis) struct Timing {
    /// The longest election timeout of any server, before it is randomised.
    pub timeout_us: u64,
    /// Whether `timeout_us` is just the product's default.
    pub is_assumed: bool,
    /// The longest time from a failure until a running server reports it.
    pub detection_us: u64,
    /// The shortest silence after which a follower gives up its leader; 0 if unknown.
    pub lease_us: u64,
    /// The time by which a line may be later than its timestamp, if that has only whole seconds.
    pub resolution_us: u64,
}

impl RunContext<'_> {
    /// Returns the time by which `event` may be later than its timestamp.
    pub(crate) fn rounding_us(&self, event: usize) -> u64 {
        let is_whole = self.log.contexts()[event].time.is_some_and(|time| time.us % SECOND_US == 0);
        if is_whole { self.timelines.timing.resolution_us } else { 0 }
    }
}

impl Timing {
    /// Derives the timing from the timeouts that the servers state, their retries, or the product's
    /// default.
    pub(super) fn of(cx: &RunContext) -> Self {
        let format = cx.history.format;
        let stated = cx.history.members.iter().filter_map(|member| member.election_timeout);
        // Vault prints the threefold timeout that it uses just after a start.
        let is_tripled = |us: u64| format == Format::HashiCorp && us.is_multiple_of(3 * SECOND_US);
        let stated = stated.map(|(us, _)| if is_tripled(us) { us / 3 } else { us });

        // Each product has its own default. Only the logger's name tells Nomad from Consul and
        // Vault.
        let first_campaign =
            if format == Format::HashiCorp { cx.history.campaigns.first() } else { None };
        let line =
            first_campaign.and_then(|campaign| cx.log.line(cx.log.events[campaign.begin].line));
        let has_logger = |name: &str| line.as_ref().is_some_and(|line| line.contains(name));
        let default_us = match format {
            Format::HashiCorp if !has_logger("nomad.raft") => 5 * SECOND_US,
            Format::RaftRs => 10 * SECOND_US,
            Format::Kraft => 2 * SECOND_US,
            _ => SECOND_US,
        };
        // A candidate waits for at least one timeout before it tries again.
        let shown_us =
            stated.clone().max().or_else(|| Some(shortest_retry_us(cx)?.max(default_us)));
        let mut timeout_us = shown_us.unwrap_or(default_us);
        // A server whose log does not state its timeout may have the default.
        let is_stated = |server| cx.history.member(server).election_timeout.is_some();
        if !cx.run.speakers.iter().all(is_stated) {
            timeout_us = timeout_us.max(default_us);
        }
        // Nomad and Vault only let users multiply the library's timeout of a second.
        let has_floor = ["nomad.raft", "storage.raft"].into_iter().any(has_logger);
        let shortest_us = stated.clone().min().unwrap_or(if has_floor { SECOND_US } else { 0 });
        // etcd 3.4 prints whole seconds in Raft's lines only.
        let of_raft = cx.run.events.clone().filter(|event| match cx.detail(*event) {
            Some(Detail::PreCandidate { .. } | Detail::LeaderIs { .. }) => true,
            _ => !matches!(cx.log.events[*event].kind, EventKind::Note | EventKind::Crash),
        });
        let mut times = of_raft.filter_map(|event| cx.log.contexts()[event].time).peekable();
        let is_coarse = format.is_production()
            && times.peek().is_some()
            && times.all(|time| time.us % SECOND_US == 0);
        let resolution_us = if is_coarse { SECOND_US } else { 0 };
        // Detection takes at most this many tenths of a timeout. Timers are drawn from one to two
        // timeouts. HashiCorp's is not reset by a heartbeat, so it may just miss a silence of one
        // timeout, which makes three. The last two tenths allow for the heartbeat interval.
        let tenths = if format == Format::HashiCorp { 32 } else { 22 };
        Self {
            timeout_us,
            is_assumed: shown_us.is_none(),
            detection_us: timeout_us.saturating_mul(tenths) / 10 + resolution_us,
            // This feeds a lower bound on outages, so it stays well below the timeout.
            lease_us: shortest_us * 7 / 10,
            resolution_us,
        }
    }
}

/// Returns the shortest time between a candidate's failed campaigns, if it had several in a row.
fn shortest_retry_us(cx: &RunContext) -> Option<u64> {
    let mut retries = Vec::new();
    for period in cx.leader_periods {
        let mut latest: BTreeMap<Server, usize> = BTreeMap::new();
        for campaign in period.failed.iter().filter(|campaign| campaign.is_own) {
            if let Some(before) = latest.insert(campaign.candidate, campaign.begin)
                && campaign.is_retry
            {
                retries.push(cx.elapsed_us(before, campaign.begin));
            }
        }
    }
    if retries.len() > 1 { retries.into_iter().min() } else { None }
}
