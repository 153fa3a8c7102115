//! Explains problems with individual servers: stopped, unreachable, wiped or misconfigured ones.
//!
//! `has_measured_outages` holds for the timestamped log of a product such as etcd.

use super::Explanation;
use crate::diagnosis::history::{Warning, WarningKind};
use crate::diagnosis::run_context::{RunContext, Sentence, statement};
use crate::read::time::SECOND_US;
use crate::{CauseKind, Detail, Format, Server, Servers, Statement};

/// Logs that end within this time of each other were merely collected or stopped one after the
/// other.
const GONE_US: u64 = 3 * SECOND_US;

/// The number of a waiting server's next events that are searched for a sign that it joined.
const JOIN_EVENTS: usize = 16;

/// Returns the evidence that the server was down at `event`.
fn stop_before(cx: &RunContext, server: Server, event: usize) -> Option<usize> {
    let life = cx.history.member(server).life_at(event)?;
    let known = cx.presence(server).down.at(cx.at_us(event)).map(|range| range.events[0]);
    // In such a product's log, the server may have restarted in a missing file, so an old stop
    // alone is not enough.
    let is_shown = known.is_some() || event <= life.last() || !cx.has_measured_outages();
    if is_shown { life.stop.or(known).filter(|stop| *stop <= event) } else { None }
}

/// Returns the servers that were down at `event`.
pub(super) fn down_at(cx: &RunContext, event: usize) -> Servers {
    cx.run.speakers.iter().filter(|server| stop_before(cx, *server, event).is_some()).collect()
}

/// States which of `servers` had stopped before `event`.
pub(super) fn stops(cx: &RunContext, servers: Servers, event: usize) -> Option<Statement> {
    let stops = servers.iter().filter_map(|server| Some((server, stop_before(cx, server, event)?)));
    let (servers, events): (Servers, Vec<_>) = stops.unzip();
    (!events.is_empty()).then(|| statement(format!("{} had stopped.", cx.names(servers)), events))
}

/// Reports that too many servers are stopped at the end to leave a majority.
pub(super) fn majority_down(cx: &RunContext) -> Option<Explanation> {
    let down = cx.voters_among(cx.stopped(), cx.last_event());
    // With measured outages, the `downtime` module reports this instead.
    if cx.has_measured_outages() || !cx.is_blocking(down) || cx.has_shut_down() {
        return None;
    }
    let text = Sentence::about(down, "stopped, which leaves no majority.");
    let stops: Vec<_> =
        down.iter().filter_map(|server| cx.history.member(server).stopped).collect();
    let advice = "Start them again. If they were not stopped on purpose, read their last lines.";
    Some(Explanation::stating(cx, CauseKind::MajorityLost, text, &stops).advising(advice))
}

/// Reports the peers that a running server still cannot reach at the end.
pub(super) fn unreachable(cx: &RunContext) -> Option<Explanation> {
    let history = cx.history;
    let mut peers = Servers::default();
    let mut speakers = Servers::default();
    let mut events = Vec::new();
    let mut seen = Servers::default();
    let removed = super::reported::removed(cx);

    // Go backwards, so that only the last report about each peer counts.
    for warning in history.warnings.iter().rev() {
        let WarningKind::Unreachable(peer) = warning.kind else { continue };
        let (own, other) = (history.member(warning.server), history.member(peer));
        let is_lasting = own.unreachable.contains(peer) && own.stopped.is_none();
        // A peer that keeps printing may be reachable again without a line that says so.
        let is_gone = other.stopped.is_none()
            && other.sightings.last() < Some(&warning.event)
            && other.last_event.is_none_or(|last| {
                cx.elapsed_us(last, cx.last_event()) > GONE_US && last < warning.event
            });
        let is_member = [peer, warning.server].iter().all(|server| !removed.contains(*server));
        let is_leader = cx.current_leader().is_some_and(|leadership| {
            leadership.leader == peer && leadership.last_active > warning.event
        });
        if is_lasting && is_gone && is_member && !is_leader && !seen.contains(peer) {
            peers.insert(peer);
            speakers.insert(warning.server);
            events.insert(0, warning.event);
        }
        seen.insert(peer);
    }
    if peers.is_empty() {
        return None;
    }
    let text = Sentence::about(speakers, format!("could not reach {}.", cx.names(peers)));
    Some(Explanation::stating(cx, CauseKind::Unreachable, text, &events))
}

/// Reports servers that restarted without their saved state.
pub(super) fn empty_disk(cx: &RunContext) -> Option<Explanation> {
    let history = cx.history;

    // Cite the first few servers that came back with less than they had.
    let emptied = history.restarts.iter().filter_map(|restart| Some((restart, restart.lost?)));
    let (mut shown, mut servers) = (Vec::new(), Servers::default());
    let mut latest = None;
    for (restart, (term, before)) in emptied.clone() {
        if !servers.contains(restart.server) && shown.len() < 3 {
            let (name, word) = (cx.name(restart.server), cx.term_word());
            let reached = format!("{name} had reached {word} {term}");
            let text = match (term, restart.term) {
                (0, 0) => format!("{name} had been a member, and restarted with no entries."),
                (_, 0) => format!("{reached}, and restarted with {word} 0 and no entries."),
                (_, older) => format!("{reached}, and restarted in {word} {older}."),
            };
            shown.push(statement(text, [restart.event, before]));
        }
        servers.insert(restart.server);
        latest = Some(restart.event);
    }
    let is_empty = emptied.clone().any(|(restart, _)| restart.term == 0);
    let state =
        if is_empty { "with an empty disk" } else { "in an older term than it had reached" };
    let mut summary = Sentence::about(servers, format!("restarted {state}."));

    // A server may also notice the loss itself.
    if let Some(loss) = history.warnings_of(WarningKind::DataLoss).next_back() {
        let found = Sentence::about(loss.server, "found that entries it should have are gone.");
        if shown.is_empty() {
            summary.clone_from(&found);
        }
        shown.push(statement(found.text(cx), [loss.event]));
        latest = latest.max(Some(loss.event));
    }
    let latest = latest?;

    // The loss endangers safety once the server votes, so say whether it did.
    if let Some(restart) = history.restarts.iter().rfind(|restart| restart.lost.is_some()) {
        let mut answers = history.answers.iter().filter(|answer| answer.voter == restart.server);
        let vote = answers.find(|answer| {
            answer.event > restart.event && answer.refusal.is_none() && !answer.is_pre_vote
        });
        let name = cx.name(restart.server);
        if let Some(vote) = vote {
            let text = format!("{name} then voted{}.", cx.in_terms([vote.term]));
            shown.push(statement(text, [vote.event]));
        } else if let Some(stop) = history.member(restart.server).stopped
            && history.format == Format::Etcd
        {
            let text = format!("{name} then {}.", cx.stop_verb(stop));
            shown.push(statement(text, [stop]));
        }
    }
    let is_current = cx.last_period().begin().is_none_or(|begin| begin <= latest);
    let explanation = Explanation::new(cx, CauseKind::EmptyDisk, summary, shown).suggesting(
        "The saved state was lost. A server that has forgotten its votes and entries can help to \
         elect a second leader, or one without committed entries.",
    );
    Some(explanation.current_if(is_current))
}

/// Reports servers that contacted a peer of another cluster.
pub(super) fn cluster_mismatch(cx: &RunContext) -> Option<Explanation> {
    let mut warnings = cx.history.warnings_of(WarningKind::ClusterMismatch);
    let servers: Servers = warnings.clone().map(|warning| warning.server).collect();
    let text = Sentence::about(servers, "contacted a peer with a different cluster ID.");
    let first = warnings.next()?.event;
    Some(Explanation::stating(cx, CauseKind::ClusterMismatch, text, &[first]).suggesting(
        "The servers were bootstrapped separately, or one still has the data of an earlier cluster.",
    ))
}

/// Reports servers that cannot start an election. They also print this while waiting to join, so it
/// counts only if no leader follows.
pub(super) fn not_a_voter(cx: &RunContext) -> Option<Explanation> {
    let period = cx.last_period();
    let since = period.leadership.map_or(0, |leadership| leadership.last_active);
    let starts_election = |server, event| {
        period
            .failed
            .last()
            .is_some_and(|campaign| campaign.candidate == server && campaign.begin > event)
    };
    // A leader's entries make a server report where its log ends, and a restart lists the voters.
    let has_joined = |server, event| {
        let lives = &cx.history.member(server).lives;
        let lives = lives[lives.partition_point(|life| life.last() <= event)..].iter();
        let later =
            lives.flat_map(|life| &life.events[life.events.partition_point(|at| *at <= event)..]);
        later.take(JOIN_EVENTS).any(|at| match cx.detail(*at) {
            Some(Detail::Members(voters)) => voters.contains(server),
            detail => matches!(detail, Some(Detail::LogEnd(_))),
        })
    };

    // Keep the reports since the last leader, of servers that neither joined nor campaigned
    // afterwards.
    let mut warnings = cx.history.warnings_of(WarningKind::NotAVoter).filter(|warning| {
        let Warning { server, event, .. } = **warning;
        !has_joined(server, event) && event > since && !starts_election(server, event)
    });
    let servers: Servers = warnings.clone().map(|warning| warning.server).collect();
    let first = warnings.next()?.event;
    let text =
        Sentence::about(servers, "declined to start an election (not a voter, or no known peers).");
    let explanation = Explanation::stating(cx, CauseKind::NotAVoter, text, &[first]);
    let suggestion = "The server had not joined a cluster as a voter, or was removed from it.";
    cx.current_leader().is_none().then(|| explanation.suggesting(suggestion))
}
