//! Extracts what the log reader's analysis asserts, in a form that can be compared with the truth.
//!
//! An analysis counts time from the start of its logs, and knows servers by whatever name or ID
//! they print. `Claims` uses Unix time and positions in `NAMES`, as the truth does.

use super::collection::pod_name;
use crate::node::NAMES;
use crate::truth::Interval;
use raftbank_logs::{Analysis, CauseKind, ClusterState, Health, Log, Server, ServerState};
use std::collections::BTreeMap;

/// Everything that an analysis asserts.
#[derive(Clone, Debug, Default)]
pub(super) struct Claims {
    pub headline: String,
    /// All sentences of the headline, the account and the causes, with their suggestions.
    pub sentences: Vec<String>,
    /// The time from the first event to the last.
    pub span: Interval,
    pub notices: String,
    pub violations: usize,
    /// The state at the end, for each cluster found.
    pub health: Vec<Health>,
    /// Each server's displayed name, and the real server if there is one.
    pub servers: Vec<(String, Option<usize>)>,
    /// The real servers whose own lines were read.
    pub speakers: Vec<usize>,
    pub server_states: Vec<(usize, ServerState, Interval)>,
    pub cluster_states: Vec<(ClusterState, Interval)>,
    pub outages: Vec<Outage>,
    /// The leaders with their terms, which are 0 if unknown.
    pub leaders: Vec<(usize, u64, Interval)>,
    pub causes: Vec<CauseKind>,
}

/// A time without commits: the window in which it lies, and the claimed bounds on its length.
#[derive(Clone, Debug)]
pub(super) struct Outage {
    pub window: Interval,
    pub least_us: u64,
    pub most_us: Option<u64>,
}

/// The real server behind each name, ID and address.
pub(super) struct Aliases(BTreeMap<String, usize>);

impl Aliases {
    /// Collects the IDs under which each server prints its own file.
    pub(super) fn new(all_files: &Analysis) -> Self {
        let log = &all_files.report.log;
        let mut aliases: BTreeMap<_, _> = NAMES.map(str::to_owned).into_iter().zip(0..).collect();
        aliases.extend((0..NAMES.len()).map(|server| (pod_name(server), server)));
        for run in log.runs() {
            for event in &log.events[run.events.clone()] {
                let id = log.id_in(run, event.server).to_owned();
                aliases.extend(author(log, event.line).map(|server| (id, server)));
            }
        }
        Self(aliases)
    }
}

impl Claims {
    /// Collects the claims about every cluster that the analysis found.
    pub(super) fn new(analysis: &Analysis, aliases: &Aliases) -> Self {
        let log = &analysis.report.log;
        let origin = origin_us(log);
        let interval = |from: u64, until: u64| origin + from..origin + until;
        let violations = analysis.report.findings.len() + analysis.suspicions.len();
        let mut claims = Self { violations, notices: log.notices().concat(), ..Self::default() };
        if let Some((first, last)) = log.events.first().zip(log.events.last()) {
            claims.span = interval(first.at_us, last.at_us);
        }
        for (run, diagnosis) in log.runs().iter().zip(&analysis.diagnoses) {
            // A server is recognized by its name or ID, or else by the file of its first line.
            let real = |server: Server| {
                let names = [log.name_in(run, server), log.id_in(run, server)];
                let own_line = || log.events.iter().find(|event| event.server == server);
                let named = names.iter().find_map(|name| aliases.0.get(*name).copied());
                named.or_else(|| author(log, own_line()?.line))
            };

            // Collect the verdict, and every sentence that could blame a server.
            claims.headline += &diagnosis.headline;
            let shown = diagnosis.causes.iter().flat_map(|cause| &cause.shown);
            let statements =
                diagnosis.account.iter().chain(shown).map(|statement| &*statement.text);
            let suggestions = diagnosis.causes.iter().filter_map(|cause| cause.suggests.as_deref());
            let texts = statements.chain(suggestions).chain(diagnosis.headline.split(". "));
            claims.sentences.extend(texts.map(str::to_owned));
            claims.health.push(diagnosis.health);
            claims.causes.extend(diagnosis.causes.iter().map(|cause| cause.kind));

            claims.speakers.extend(run.speakers.iter().filter_map(real));

            // A timeline can be checked only if it belongs to a real server.
            for timeline in &diagnosis.servers {
                let server = real(timeline.server);
                claims.servers.push((log.name_in(run, timeline.server).to_owned(), server));
                claims.server_states.extend(timeline.intervals.iter().filter_map(|span| {
                    Some((server?, span.state, interval(span.from_us, span.until_us)))
                }));
            }

            // Move the cluster's states, outages and leaders to the truth's clock.
            let states = diagnosis.cluster.iter();
            claims
                .cluster_states
                .extend(states.map(|span| (span.state, interval(span.from_us, span.until_us))));
            claims.outages.extend(diagnosis.outages.iter().map(|outage| Outage {
                window: interval(outage.from_us, outage.until_us),
                least_us: outage.least_us,
                most_us: outage.most_us,
            }));
            claims.leaders.extend(diagnosis.periods.iter().filter_map(|period| {
                let (server, term) = period.leader?;
                Some((real(server)?, term.into(), interval(period.from_us, period.until_us)))
            }));
        }
        claims
    }
}

/// Returns the server whose file has this line.
fn author(log: &Log, line: u32) -> Option<usize> {
    log.locate(line)?.0.name.split('.').next()?.parse().ok()
}

/// Returns the Unix time of the log's time 0. It is a median, because the reader moves some events
/// to keep them in order.
fn origin_us(log: &Log) -> u64 {
    let origins = log.events.iter().zip(log.contexts()).filter_map(|(event, context)| {
        serde_json::to_value(context.time?).ok()?["us"].as_u64()?.checked_sub(event.at_us)
    });
    let mut origins: Vec<_> = origins.collect();
    origins.sort_unstable();
    origins.get(origins.len() / 2).copied().unwrap_or(0)
}
