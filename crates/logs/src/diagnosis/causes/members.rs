//! Explains problems with individual servers: stopped, unreachable, wiped or misconfigured ones.

use super::Explanation;
use crate::diagnosis::case::{Case, statement};
use crate::diagnosis::history::WarningKind;
use crate::read::time::SECOND_US;
use crate::{CauseKind, Format, Refusal, Server, Servers, Statement};
use std::collections::BTreeMap;

/// Logs that end within this time of each other were merely collected or stopped one after the
/// other.
const GONE_US: u64 = 3 * SECOND_US;

/// Returns the server's last stop before `event`, unless it has restarted since.
fn stop_before(case: &Case, server: Server, event: usize) -> Option<usize> {
    let mut stops = case.history.warnings_of(WarningKind::Stopped);
    let stop = stops.rfind(|it| it.server == server && it.event <= event)?.event;
    let mut restarts = case.history.restarts.iter();
    (!restarts.any(|it| it.server == server && (stop..event).contains(&it.event))).then_some(stop)
}

pub(super) fn down_at(case: &Case, event: usize) -> Servers {
    case.run.speakers.iter().filter(|it| stop_before(case, *it, event).is_some()).collect()
}

/// States which of `servers` had stopped before `event`.
pub(super) fn stops(case: &Case, servers: Servers, event: usize) -> Option<Statement> {
    let stops = servers.iter().filter_map(|it| Some((it, stop_before(case, it, event)?)));
    let (servers, events): (Servers, Vec<_>) = stops.unzip();
    (!events.is_empty()).then(|| statement(format!("{} had stopped.", case.names(servers)), events))
}

pub(super) fn majority_down(case: &Case) -> Option<Explanation> {
    let down = case.stopped();
    if !case.is_blocking(down) || case.has_shut_down() {
        return None;
    }
    let text = format!("{} stopped, which leaves no majority.", case.names(down));
    let events = down.iter().filter_map(|server| case.history.member(server).stopped);
    let shown = vec![statement(text.clone(), events)];
    let explanation = Explanation::new(case, CauseKind::MajorityLost, text, shown);
    Some(
        explanation.advising(
            "Start them again. If they were not stopped on purpose, read their last lines.",
        ),
    )
}

/// Reports the peers that a running server still cannot reach at the end.
pub(super) fn unreachable(case: &Case) -> Option<Explanation> {
    let history = case.history;
    let (mut peers, mut speakers, mut events) =
        (Servers::default(), Servers::default(), Vec::new());
    let mut seen = Servers::default();
    for warning in history.warnings.iter().rev() {
        let WarningKind::Unreachable(peer) = warning.kind else { continue };
        let (own, other) = (history.member(warning.server), history.member(peer));
        let is_lasting = own.unreachable.contains(peer) && own.stopped.is_none();
        // A peer that keeps printing may be reachable again without a line that says so.
        let is_gone = other.stopped.is_none()
            && other.last_heard < Some(warning.event)
            && other.last_event.is_none_or(|last| {
                case.elapsed_us(last, case.last_event()) > GONE_US && last < warning.event
            });
        if is_lasting && is_gone && !seen.contains(peer) {
            peers.insert(peer);
            speakers.insert(warning.server);
            events.insert(0, warning.event);
        }
        seen.insert(peer);
    }
    let verb = match peers.len() {
        0 => return None,
        1 => "is",
        _ => "are",
    };
    let text = format!("{} could not reach {}.", case.names(speakers), case.names(peers));
    let shown = vec![statement(text.clone(), events)];
    let explanation = Explanation::new(case, CauseKind::Unreachable, text, shown);
    Some(explanation.suggesting(format!("{} {verb} down or cut off.", case.names(peers))))
}

/// Reports a candidate that was many terms ahead of a voter but had an older log.
pub(super) fn far_ahead(case: &Case) -> Option<Explanation> {
    let outdated =
        case.history.answers.iter().filter(|it| it.refusal == Some(Refusal::OutdatedLog));
    let outdated: BTreeMap<_, _> =
        outdated.map(|it| ((it.voter, it.candidate, it.term), it.event)).collect();
    case.history.warnings.iter().rev().find_map(|warning| {
        let WarningKind::FarAhead { peer, term, former } = warning.kind else { return None };
        let refusal = *outdated.get(&(warning.server, Some(peer), term))?;
        let (name, voter) = (case.name(peer), case.name(warning.server));
        let lead = format!("{} {}s ahead", term - former, case.term_word());
        let text = format!(
            "{name} made {voter} leave{} for{}, although its log was behind.",
            case.term(former),
            case.term(term)
        );
        let shown = vec![statement(text, [warning.event, refusal])];
        let summary = format!("{name} arrived {lead}, with an older log.");
        let is_current = case.last_era().leadership.is_none_or(|it| it.begin < warning.event);
        let explanation = Explanation::new(case, CauseKind::DisruptiveServer, summary, shown);
        let suggestion = format!("{name} was out of touch, and kept standing for election.");
        Some(explanation.suggesting(suggestion).current_if(is_current))
    })
}

pub(super) fn empty_disk(case: &Case) -> Option<Explanation> {
    let history = case.history;
    let emptied = history.restarts.iter().filter_map(|it| Some((it, it.lost?)));
    let (mut shown, mut servers) = (Vec::new(), Servers::default());
    let mut latest = None;
    for (restart, (term, before)) in emptied {
        if !servers.contains(restart.server) && shown.len() < 3 {
            let (name, word) = (case.name(restart.server), case.term_word());
            let text = format!(
                "{name} had reached {word} {term}, and came back with {word} 0 and no entries."
            );
            shown.push(statement(text, [restart.event, before]));
        }
        servers.insert(restart.server);
        latest = Some(restart.event);
    }
    let mut summary = format!("{} came back with an empty disk.", case.names(servers));
    if let Some(loss) = history.warnings_of(WarningKind::DataLoss).next_back() {
        let text =
            format!("{} found that entries it should have are gone.", case.name(loss.server));
        if shown.is_empty() {
            summary.clone_from(&text);
        }
        shown.push(statement(text, [loss.event]));
        latest = latest.max(Some(loss.event));
    }
    let latest = latest?;
    if let Some(restart) = history.restarts.iter().rfind(|it| it.lost.is_some()) {
        let mut votes = history.answers.iter().filter(|it| it.refusal.is_none() && !it.is_pre_vote);
        let vote = votes.find(|it| it.voter == restart.server && it.event > restart.event);
        let name = case.name(restart.server);
        shown.extend(match (vote, history.member(restart.server).stopped) {
            (Some(vote), _) => Some(statement(
                format!("{name} then voted{}.", case.in_terms([vote.term])),
                [vote.event],
            )),
            (None, Some(stop)) if history.format == Format::Etcd => {
                Some(statement(format!("{name} {} before it voted.", case.stop_verb(stop)), [stop]))
            }
            _ => None,
        });
    }
    let is_current = case.last_era().leadership.is_none_or(|it| it.begin <= latest);
    let explanation = Explanation::new(case, CauseKind::EmptyDisk, summary, shown).suggesting(
        "The saved state was lost. A server that has forgotten its votes and entries can help to \
         elect a second leader, or one without committed entries.",
    );
    Some(explanation.current_if(is_current))
}

pub(super) fn cluster_mismatch(case: &Case) -> Option<Explanation> {
    let mut warnings = case.history.warnings_of(WarningKind::ClusterMismatch);
    let names = case.names(warnings.clone().map(|warning| warning.server).collect());
    let text = format!("{names} met a peer with another cluster's ID.");
    let shown = vec![statement(text.clone(), [warnings.next()?.event])];
    Some(Explanation::new(case, CauseKind::ClusterMismatch, text, shown).suggesting(
        "The servers were bootstrapped separately, or one still has the data of an earlier cluster.",
    ))
}

/// Reports servers that cannot start an election. They also print this while waiting to join, so it
/// counts only if no leader follows.
pub(super) fn not_a_voter(case: &Case) -> Option<Explanation> {
    let era = case.last_era();
    let since = era.leadership.map_or(0, |leadership| leadership.alive);
    let stands = |server, event| {
        era.failed.last().is_some_and(|it| it.candidate == server && it.begin > event)
    };
    let warnings = case.history.warnings_of(WarningKind::NotAVoter);
    let mut warnings = warnings.filter(|it| it.event > since && !stands(it.server, it.event));
    let names = case.names(warnings.clone().map(|warning| warning.server).collect());
    let first = warnings.next().filter(|_| case.incumbent().is_none())?;
    let text = format!("{names} did not stand for election, being no voter or knowing no peers.");
    let shown = vec![statement(text.clone(), [first.event])];
    let explanation = Explanation::new(case, CauseKind::NotAVoter, text, shown);
    Some(
        explanation
            .suggesting("The cluster was never bootstrapped, or the server was removed from it."),
    )
}
