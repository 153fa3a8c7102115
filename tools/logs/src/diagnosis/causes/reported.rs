//! Passes on the causes that the log of a production system, such as etcd, states itself: errors,
//! disks and membership changes.

use super::Explanation;
use crate::context::Failure;
use crate::diagnosis::history::{Warning, WarningKind};
use crate::diagnosis::run_context::{RunContext, Sentence, repeatedly, statement};
use crate::read::time::SECOND_US;
use crate::{CauseKind, Detail, Format, Servers, Span, Statement};
use raftbank_text::plural;
use std::collections::BTreeMap;

/// A cause lists at most this many membership changes, the latest ones.
const CHANGES_SHOWN: usize = 3;

/// The errors of Go, Java and the C library for a host name without an address.
const UNRESOLVED: [&str; 4] = [
    "no such host",
    "UnknownHostException",
    "UnresolvedAddressException",
    "Name or service not known",
];

/// Adds the stated causes, and the error messages of those already found.
pub(super) fn add(cx: &RunContext, found: &mut Vec<Explanation>) {
    found.iter_mut().for_each(|explanation| quote_error(cx, explanation));
    found.extend(certificate(cx));
    found.extend(quota(cx).into_iter().chain(storage(cx)));

    // A fatal error replaces the bare fact that the leader stopped.
    if let Some(fatal) = fatal(cx) {
        let is_same = |statement: &Statement| statement.events == fatal.main_events();
        found.retain(|known| {
            !known.is(CauseKind::LeaderStopped) || !known.cause.shown.iter().all(is_same)
        });

        // A fatal line about the disk is one cause, with the advice for disks.
        let line = |explanation: &Explanation| cx.log.events[explanation.main_events()[0]].line;
        let mut of_storage = found.iter_mut().filter(|known| known.is(CauseKind::StorageFailure));
        match of_storage.find(|storage| line(storage) == line(&fatal)) {
            Some(storage) => {
                storage.summary = fatal.summary;
                storage.cause.shown = fatal.cause.shown;
            }
            None => found.push(fatal),
        }
    }

    // Slowness ranks last, and late heartbeats count only if nothing else was found.
    if !found.iter().any(|explanation| explanation.is(CauseKind::SlowServer)) {
        let slow = |warning, what| worst(cx, warning, CauseKind::SlowServer, what);
        let mut report = slow(WarningKind::SlowDisk, "reported a slow disk");
        if report.is_none() && found.is_empty() {
            report = slow(WarningKind::Slow, "reported late heartbeats");
        }
        found.extend(report.map(|explanation| explanation.ranked_as(CauseKind::PlannedTransfer)));
    }
    let clock = "reported that a peer's clock differs";
    found.extend(worst(cx, WarningKind::ClockDifference, CauseKind::ClockDifference, clock));
    let snapshot = "reported a failed snapshot";
    found.extend(worst(cx, WarningKind::SnapshotFailed, CauseKind::SnapshotFailed, snapshot));

    // A removed server is expected not to be a voter.
    if cx.run.speakers.is_subset(removed(cx)) {
        found.retain(|explanation| !explanation.is(CauseKind::NotAVoter));
    }
    // New members seldom explain a failure, and the diagnosis's chronological account lists them
    // anyway. They are a cause only if a member was removed too, or nothing else happened.
    let has_removal =
        cx.history.warnings.iter().any(|warning| matches!(warning.kind, WarningKind::Removed(_)));
    // A new Vault cluster grows from its only voter, so additions count only beyond two voters.
    let is_growth = |warning: &Warning| {
        matches!(warning.kind, WarningKind::Added(_)) && cx.voters_at(warning.event).1 > 2
    };
    let is_calm = found.is_empty() && cx.timelines.outages.is_empty();
    if has_removal || is_calm && cx.history.warnings.iter().any(is_growth) {
        found.extend(membership(cx));
    }
}

/// Reports slow applies, or else slow reads. etcd warns of 100 ms even in a healthy cluster, so they
/// are an aside, and explain no outage.
pub(super) fn slow_requests(cx: &RunContext) -> Option<Explanation> {
    let report = |warning, one: &str, many: &str| {
        let all = cx.history.warnings_of(warning);
        let slowest = all.clone().max_by_key(|report| cx.log.delay_us(report.event))?;
        let count = all.clone().count();
        let what = if count == 1 { one.to_owned() } else { format!("{count} {many}") };
        let delay = cx.log.delay_us(slowest.event).map(|delay_us| {
            format!("{} took {}", plural(count, ", which", "; the longest"), Span(delay_us))
        });
        let servers: Servers = all.map(|report| report.server).collect();
        let text =
            Sentence::about(servers, format!("reported {what}{}.", delay.unwrap_or_default()));
        let advice =
            "If clients waited, look for large requests, and at the disk and the CPU load.";
        Some(
            Explanation::stating(cx, CauseKind::SlowServer, text, &[slowest.event])
                .advising(advice),
        )
    };
    report(WarningKind::SlowApply, "a slow apply", "slow applies")
        .or_else(|| report(WarningKind::SlowRead, "a slow read", "slow reads"))
}

/// Returns a sentence for each change of the members, with the first event that reports it.
pub(in crate::diagnosis) fn membership_changes(cx: &RunContext) -> Vec<(Sentence, usize)> {
    let mut latest = BTreeMap::new();
    let changes = cx.history.warnings.iter().filter_map(|warning| {
        let (member, change) = match warning.kind {
            WarningKind::Added(member) if !is_founder(cx, warning) => (member, "added to"),
            WarningKind::Removed(member) => (member, "removed from"),
            _ => return None,
        };
        let is_new = latest.insert(member, change) != Some(change);
        is_new
            .then(|| (Sentence::about(member, format!("was {change} the cluster.")), warning.event))
    });
    changes.collect()
}

/// Whether an etcd member may just be listing its peers, in a log that begins during its start.
fn is_founder(cx: &RunContext, added: &Warning) -> bool {
    let first = cx.history.member(added.server).lives.first().filter(|life| life.start.is_none());
    let is_early = first.is_some_and(|life| cx.elapsed_us(life.first(), added.event) < SECOND_US);
    cx.history.format == Format::Etcd && is_early && cx.history.shows.times
}

/// Returns the servers that were removed and not added again.
pub(super) fn removed(cx: &RunContext) -> Servers {
    let mut servers = Servers::default();
    for warning in &cx.history.warnings {
        if let WarningKind::Added(member) | WarningKind::Removed(member) = warning.kind {
            servers.set(member, warning.kind == WarningKind::Removed(member));
        }
    }
    servers
}

fn membership(cx: &RunContext) -> Option<Explanation> {
    let changes = membership_changes(cx);
    let (summary, last) = changes.last()?.clone();
    let latest = changes[changes.len().saturating_sub(CHANGES_SHOWN)..].iter();
    let mut shown: Vec<_> =
        latest.map(|(change, event)| statement(change.text(cx), [*event])).collect();
    if let Some(&(event, voters)) = cx.history.configurations.last()
        && cx.elapsed_us(event, last) < cx.timelines.timing.timeout_us
    {
        let subject = plural(voters.len(), "The only voter is", "The voters are");
        shown.push(statement(format!("{subject} then {}.", cx.names(voters)), [event]));
    }
    let is_current = !removed(cx).is_empty() && cx.period_at(last).next.is_none();
    Some(Explanation::new(cx, CauseKind::MembershipChange, summary, shown).current_if(is_current))
}

/// Ends `clause` with the error that the event's line gives, if any.
fn with_error(cx: &RunContext, clause: &str, event: usize) -> Statement {
    let error = cx.log.error_text(event).map(|error| format!(": \"{error}\""));
    statement(format!("{clause}{}.", error.unwrap_or_default()), [event])
}

/// Adds the error of the first failed message that an explanation cites.
fn quote_error(cx: &RunContext, explanation: &mut Explanation) {
    let cause = &mut explanation.cause;
    let cited = cause.shown.iter().flat_map(|statement| statement.events.iter().copied());
    let mut failed =
        cited.filter(|event| matches!(cx.detail(*event), Some(Detail::Unreachable { .. })));
    let Some((event, error)) = failed.find_map(|event| Some((event, cx.log.error_text(event)?)))
    else {
        return;
    };
    // A certificate error shows that the peer is running, and `certificate` reports it as a cause
    // of its own.
    if cx.log.contexts()[event].failure == Some(Failure::Certificate) {
        explanation.is_symptom = true;
    } else if matches!(cause.kind, CauseKind::Unanswered | CauseKind::Unreachable) {
        let citing = cause.shown.iter().take_while(|shown| !shown.events.contains(&event)).count();
        cause.shown.insert(citing + 1, with_error(cx, "The error was", event));
        if UNRESOLVED.iter().any(|sign| error.contains(sign)) {
            cause.next_step = "The peer's name does not resolve. Check its spelling in the \
                               configuration, and the DNS."
                .to_owned();
        }
    }
}

/// Reports the last server whose connections failed on a certificate.
fn certificate(cx: &RunContext) -> Option<Explanation> {
    let is_rejected =
        |warning: &&Warning| cx.log.contexts()[warning.event].failure == Some(Failure::Certificate);
    let all = cx.history.warnings.iter().filter(is_rejected);
    let last = all.clone().next_back()?;
    let own = all.filter(|warning| warning.server == last.server);
    let peers = cx.names(own.filter_map(|warning| cx.detail(warning.event)?.peer()).collect());
    let what = format!("could not connect to {peers}");
    let shown = vec![with_error(cx, &format!("{} {what}", cx.name(last.server)), last.event)];
    let summary = Sentence::about(last.server, format!("{what} because of a certificate error."));
    let advice =
        "Check the peer certificates' dates, names and authority, and the servers' clocks.";
    let is_current = cx.period_at(last.event).next.is_none();
    let explanation = Explanation::new(cx, CauseKind::Unreachable, summary, shown);
    Some(explanation.advising(advice).ranked_as(CauseKind::ClusterMismatch).current_if(is_current))
}

/// Reports etcd's space alarm, which blocks writes until it is cleared.
fn quota(cx: &RunContext) -> Option<Explanation> {
    let mut alarms = cx.history.warnings_of(WarningKind::QuotaExceeded).map(|alarm| alarm.event);
    let first = alarms.next()?;
    let last = alarms.next_back().unwrap_or(first);
    let cleared =
        cx.history.warnings_of(WarningKind::QuotaCleared).find(|cleared| cleared.event > last);
    let mut shown = vec![with_error(cx, "The database reached its space quota", first)];
    if let Some(cleared) = cleared {
        shown.push(statement("The alarm was cleared.".to_owned(), [cleared.event]));
    }
    let summary = match cleared {
        Some(_) => "The cluster refused writes while its database was over its space quota.",
        None => {
            "The database has reached its space quota, which blocks writes until the alarm is cleared."
        }
    };
    let advice =
        "Compact and defragment, or raise --quota-backend-bytes; then run `etcdctl alarm disarm`.";
    let mut explanation =
        Explanation::new(cx, CauseKind::StorageFailure, summary.to_owned(), shown);
    explanation.blocks_writes = cleared.is_none();
    Some(explanation.advising(advice).current_if(cleared.is_none()))
}

fn storage(cx: &RunContext) -> Option<Explanation> {
    let report = |warning, what| worst(cx, warning, CauseKind::StorageFailure, what);
    report(WarningKind::DiskFull, "reported a full disk")
        .or_else(|| report(WarningKind::StorageFailure, "reported a storage failure"))
}

fn fatal(cx: &RunContext) -> Option<Explanation> {
    let fatal = worst(cx, WarningKind::Fatal, CauseKind::FatalError, "stopped with a fatal error")?;
    // etcd may panic while it stops after its removal. If every crash is such a one, it ranks last.
    let follows_removal = |crash: &Warning| {
        let mut removals = cx.history.warnings_of(WarningKind::Removed(crash.server));
        removals.any(|removal| cx.elapsed_us(crash.event, removal.event) < SECOND_US)
    };
    if !cx.history.warnings_of(WarningKind::Fatal).all(follows_removal) {
        return Some(fatal);
    }
    Some(Explanation { rank: u8::MAX, ..fatal.advising("Nothing, if its removal was intended.") })
}

/// Reports the warnings of one kind. It quotes the one with the longest delay, or else the latest.
fn worst(
    cx: &RunContext,
    warning: WarningKind,
    kind: CauseKind,
    what: &str,
) -> Option<Explanation> {
    let all = cx.history.warnings_of(warning);
    let last = all.clone().next_back()?;
    let has_delays = matches!(warning, WarningKind::SlowDisk | WarningKind::Slow);
    let delay_us = |report: &Warning| has_delays.then(|| cx.log.delay_us(report.event)).flatten();
    let quoted = all.clone().max_by_key(|report| delay_us(report))?;
    let servers: Servers = all.clone().map(|warning| warning.server).collect();
    let summary = Sentence::about(servers, format!("{what}."));

    // One crash may print several fatal lines.
    let count = all
        .filter(|report| report.server == quoted.server && warning != WarningKind::Fatal)
        .count();
    let mut clause = format!("{} {what}{}", cx.name(quoted.server), repeatedly(count));
    if let Some(delay_us) = delay_us(quoted) {
        let delay = plural(count, "delay", "longest delay");
        clause += &format!("; the {delay} was {}", Span(delay_us));
    }
    let is_current = cx.period_at(last.event).next.is_none() || cx.stopped().contains(last.server);
    let shown = vec![with_error(cx, &clause, quoted.event)];
    Some(Explanation::new(cx, kind, summary, shown).current_if(is_current))
}
