//! Turns the ways in which leaderships ended ([`LeaderLoss`]) into explanations with evidence.
//!
//! An explanation's `shown` statements are facts of the log, and its suggestion is likely but
//! unproven.

use super::leader_loss::{LeaderLoss, fatal_downtime, recent_warnings};
use super::{Explanation, advice, downtime, members, silence};
use crate::diagnosis::history::{EndKind, Leadership, WarningKind};
use crate::diagnosis::periods::LeaderPeriod;
use crate::diagnosis::run_context::{RunContext, Sentence, repeatedly, statement, times};
use crate::{CauseKind, Detail, Servers, Span, Statement};
use std::cmp::Reverse;
use std::mem::discriminant;

/// A non-empty set of leaderships that ended in the same way.
struct Group<'a> {
    all: Vec<(&'a LeaderPeriod<'a>, &'a Leadership, LeaderLoss)>,
    /// The latest of them, which serves as the example.
    period: &'a LeaderPeriod<'a>,
    leadership: &'a Leadership,
    loss: LeaderLoss,
}

type Explain = fn(&RunContext, &Group) -> Option<Explanation>;

/// Returns at most one explanation for each way in which leaderships ended.
pub(super) fn explain(cx: &RunContext, losses: &[Option<LeaderLoss>]) -> Vec<Explanation> {
    use LeaderLoss::*;

    let group = |is_member: fn(&LeaderLoss) -> bool| {
        let ended = cx.leader_periods.iter().zip(losses);
        let all = ended.filter_map(|(period, loss)| {
            Some((period, period.leadership?, loss.filter(is_member)?))
        });
        let all: Vec<_> = all.collect();
        let (period, leadership, loss) = *all.last()?;
        Some(Group { all, period, leadership, loss })
    };

    // Each call groups the leaderships that ended in one way, explains the latest of them, and
    // says how often that happened.
    let explain = |is_member: fn(&LeaderLoss) -> bool, explain: Explain| {
        let group = group(is_member)?;
        let mut explanation = explain(cx, &group)?;
        explanation.cause.shown.extend(group.repetitions(cx));
        Some(explanation.current_if(group.period.next.is_none()))
    };
    // The depositions by a leader that was cut off belong to its loss of the majority.
    let mut lost = explain(|loss| matches!(loss, MajorityLost { .. }), majority_lost);
    if let Some(lost) = &mut lost {
        lost.cause.shown.extend(aftermath(cx, losses));
    }
    let found = [
        lost,
        explain(|loss| matches!(loss, Disrupted(_)), disrupted)
            .or_else(|| explain(|loss| matches!(loss, NewerTerm(..)), newer_term)),
        explain(|loss| matches!(loss, Stopped), stopped),
        explain(|loss| matches!(loss, Absent(_)), absent),
        group(|loss| matches!(loss, MajorityLost { .. } | Unexplained))
            .and_then(|group| slow(cx, &group)),
        explain(|loss| matches!(loss, FollowerSilent(_)), follower_silent),
        explain(|loss| matches!(loss, Transfer), transferred),
    ];
    found.into_iter().flatten().collect()
}

impl Group<'_> {
    /// States how often the same thing happened, and cites the first occurrence.
    fn repetitions(&self, cx: &RunContext) -> Option<Statement> {
        let kind = discriminant(&self.loss);
        let alike: Vec<_> =
            self.all.iter().filter(|(.., loss)| discriminant(loss) == kind).collect();
        let [&(period, first, loss), _, ..] = alike[..] else { return None };
        let end = first.end.map(|end| end.event);
        let campaign = |server| period.first_campaign_of(server).map(|campaign| campaign.begin);
        let evidence = match loss {
            LeaderLoss::Transfer => first.transfer,
            LeaderLoss::FollowerSilent(server) => campaign(server),
            LeaderLoss::Disrupted(server) => end.or(campaign(server)),
            LeaderLoss::MajorityLost { silent } => {
                let link = silent.iter().next().map(|follower| first.links[follower.index()]);
                link.and_then(|link| link.last_events().last()).or(end)
            }
            _ => end,
        };
        let in_terms = cx.in_terms(alike.iter().map(|(_, leadership, _)| leadership.term));
        let names = cx.names(alike.iter().map(|(_, leadership, _)| leadership.leader).collect());
        let text = format!("This happened {}{in_terms}, to {names}.", times(alike.len()));
        Some(statement(text, [evidence.unwrap_or(first.begin)]))
    }
}

/// Explains a leader that most of its followers stopped answering.
fn majority_lost(cx: &RunContext, group: &Group) -> Option<Explanation> {
    let (leadership, name) = (group.leadership, cx.name(group.leadership.leader));
    let LeaderLoss::MajorityLost { silent } = group.loss else { return None };
    let in_term = cx.in_terms([leadership.term]);
    let mut shown = Vec::new();
    let suggestion = "The leader was cut off, or most of its followers were down or too slow.";

    // Cite the shortest silence, which holds for all of these followers.
    let links = silent.iter().map(|follower| &leadership.links[follower.index()]);
    if let Some(link) = links.min_by_key(|link| silence::duration_us(cx, link)) {
        let span = Span(silence::duration_us(cx, link));
        let span = if cx.history.shows.times { format!(" for {span}") } else { String::new() };
        let followers = cx.names(silent);
        let text = format!(
            "{name} kept sending{in_term}{span}; no answer from {followers} was recognised."
        );
        shown.push(statement(text, link.last_events()));
    }

    // Cite the step-down, if the leader noticed the loss.
    match leadership.end {
        Some(end) if end.kind == EndKind::QuorumLost => {
            let text = format!("{name} stepped down{in_term} because no majority answered it.");
            shown.push(statement(text, [end.event]));
        }
        Some(end) if silent.is_empty() => {
            let text = format!("{name} stepped down{in_term}; no higher term was recognised.");
            shown.push(statement(text, [end.event]));
        }
        _ => {}
    }

    // Cite its last failed message to each peer.
    let until = leadership.end.map_or(cx.last_event(), |end| end.event);
    let mut failures = Vec::new();
    let mut unreachable = Servers::default();
    for warning in recent_warnings(cx, group.period) {
        if let WarningKind::Unreachable(peer) = warning.kind
            && warning.server == leadership.leader
            && !unreachable.contains(peer)
        {
            unreachable.insert(peer);
            failures.insert(0, warning.event);
        }
    }
    if !failures.is_empty() {
        shown.push(statement(format!("It could not reach {}.", cx.names(unreachable)), failures));
    }

    // If enough servers are known to have been down, no suggestion is needed.
    let down = members::down_at(cx, until);
    shown.extend(members::stops(cx, down, until));
    let is_stated = leadership.end.is_some_and(|end| end.kind == EndKind::QuorumLost);
    let lost = if is_stated || cx.is_blocking(down) { "lost" } else { "seems to have lost" };
    let summary = match group.all.len() {
        1 => Sentence::about(leadership.leader, format!("{lost} its majority{in_term}.")),
        count => format!("The leader {lost} its majority {}.", times(count)).into(),
    };
    let explanation = Explanation::new(cx, CauseKind::MajorityLost, summary, shown);
    Some(if cx.is_blocking(down) { explanation } else { explanation.suggesting(suggestion) })
}

/// States which later terms the cut-off leader ended with its elections.
fn aftermath(cx: &RunContext, losses: &[Option<LeaderLoss>]) -> Option<Statement> {
    let ended = cx.leader_periods.iter().zip(losses);
    let ended = ended.filter(|(_, loss)| **loss == Some(LeaderLoss::Aftermath));
    let deposed = ended.filter_map(|(period, _)| period.leadership);
    let terms = cx.terms(deposed.clone().map(|leadership| leadership.term))?;
    let text = format!("The former leader then started an election, which ended {terms}.");
    let ends = deposed.map(|leadership| leadership.end.map_or(leadership.begin, |end| end.event));
    Some(statement(text, ends))
}

/// Explains a working leader that was deposed by one server's repeated elections.
fn disrupted(cx: &RunContext, group: &Group) -> Option<Explanation> {
    let LeaderLoss::Disrupted(server) = group.loss else { return None };
    let (name, leader) = (cx.name(server), cx.name(group.leadership.leader));
    let (first, end) = (group.period.first_campaign_of(server)?, group.leadership.end);
    let until = end.map_or(usize::MAX, |end| end.event);
    let campaigns = group
        .period
        .failed
        .iter()
        .filter(|campaign| campaign.candidate == server && campaign.begin < until);
    let terms = cx.in_terms(campaigns.map(|campaign| campaign.term).chain([first.term]));
    let text = format!("{name} was a candidate{terms} while {leader} led the others.");
    let mut shown = vec![statement(text, [first.begin])];
    if let Some(end) = end {
        shown.push(statement(format!("Its term made {leader} step down."), [end.event]));
    }
    let count = group.all.iter().filter(|(_, _, loss)| *loss == group.loss).count();
    let summary =
        Sentence::about(server, format!("deposed a working leader{}.", repeatedly(count)));
    let explanation = Explanation::new(cx, CauseKind::DisruptiveServer, summary, shown);
    Some(explanation.suggesting(format!("{name} may have missed the leader's heartbeats.")))
}

/// Explains the same as [`disrupted`], where the evidence is the leader's line about a higher term.
fn newer_term(cx: &RunContext, group: &Group) -> Option<Explanation> {
    let LeaderLoss::NewerTerm(server, refusal) = group.loss else { return None };
    let (name, leader) = (cx.name(server), cx.name(group.leadership.leader));
    let end = group.leadership.end?.event;
    let shown = vec![
        statement(format!("{name} started an election while {leader} led."), [refusal]),
        statement(format!("Its higher term made {leader} step down."), [end]),
    ];
    let summary = Sentence::about(server, "deposed the leader with a higher term.");
    let explanation = Explanation::new(cx, CauseKind::DisruptiveServer, summary, shown);
    Some(explanation.suggesting(format!("{name} had lost contact with the leader.")))
}

fn stopped(cx: &RunContext, group: &Group) -> Option<Explanation> {
    let Leadership { leader, term, end, .. } = *group.leadership;
    let term = cx.term(term);
    let stop = end.filter(|end| end.kind == EndKind::Stopped);
    let downtime = fatal_downtime(cx, group.period);
    let what = match (stop, downtime.and_then(|downtime| downtime.known)) {
        (Some(stop), _) => format!("{} while it led{term}.", cx.stop_verb(stop.event)),
        (None, Some(_)) => format!("went down while it led{term}."),
        // It may have stepped down first, in lines that are missing.
        (None, None) => format!("led{term}, and later restarted."),
    };
    let summary = Sentence::about(leader, what);
    let shown = vec![match (stop, downtime) {
        (Some(stop), _) => statement(summary.text(cx), [stop.event]),
        (_, Some(downtime)) => downtime::describe(cx, leader, downtime),
        _ => statement(summary.text(cx), [end?.event]),
    }];
    let summary = match group.all.len() {
        1 => summary,
        count => format!("The leader stopped {}.", times(count)).into(),
    };
    Some(Explanation::new(cx, CauseKind::LeaderStopped, summary, shown))
}

/// Reports a leader that was replaced during a gap in its lines. A pause, a partition and a restart
/// all look like that in an excerpt, so none of them is suggested.
fn absent(cx: &RunContext, group: &Group) -> Option<Explanation> {
    let LeaderLoss::Absent(end) = group.loss else { return None };
    let (name, next) = (cx.name(group.leadership.leader), group.period.next?);
    let (delay, successor) = (cx.span(next.begin, end)?, cx.name(next.leader));
    let text = format!(
        "{successor} was elected {delay} before the first recognised sign that {name} no longer led."
    );
    let shown = vec![statement(text, [end, next.begin])];
    let term = cx.term(group.leadership.term);
    let summary = Sentence::about(group.leadership.leader, format!("led{term}, and was replaced."));
    let explanation = Explanation::new(cx, CauseKind::Unreachable, summary, shown);
    Some(explanation.advising(advice::AFTER_REPLACEMENT))
}

/// Explains the latest of these losses around which the leader reported delays, and cites the
/// longest.
fn slow(cx: &RunContext, group: &Group) -> Option<Explanation> {
    let (leadership, warning) = group.all.iter().rev().find_map(|(period, leadership, _)| {
        let own = |kind| {
            recent_warnings(cx, period)
                .filter(|warning| warning.kind == kind && warning.server == leadership.leader)
                .min_by_key(|warning| Reverse(cx.log.delay_us(warning.event)))
        };
        Some((leadership, own(WarningKind::SlowDisk).or_else(|| own(WarningKind::Slow))?))
    })?;
    let in_term = cx.in_terms([leadership.term]);
    let is_disk = warning.kind == WarningKind::SlowDisk;
    let what = if is_disk { "a slow disk" } else { "delays" };
    let text = Sentence::about(
        warning.server,
        format!("reported {what} around the end of its leadership{in_term}."),
    );
    let explanation = Explanation::stating(cx, CauseKind::SlowServer, text, &[warning.event])
        .current_if(group.period.next.is_none());
    if is_disk {
        let suggestion = "The disk held up its heartbeats.";
        return Some(explanation.suggesting(suggestion).ranked_as(CauseKind::DisruptiveServer));
    }
    Some(explanation.suggesting("A slow disk, a lack of CPU or a pause held up its heartbeats."))
}

fn follower_silent(cx: &RunContext, group: &Group) -> Option<Explanation> {
    let LeaderLoss::FollowerSilent(server) = group.loss else { return None };
    let (leadership, campaign) = (group.leadership, group.period.first_campaign_of(server)?);
    let (name, follower) = (cx.name(leadership.leader), cx.name(server));
    let term = cx.term(leadership.term);
    let text = Sentence::about(server, format!("started an election while {name} led{term}."));
    let events: Vec<_> =
        leadership.links[server.index()].last_events().chain([campaign.begin]).collect();
    let explanation = Explanation::stating(cx, CauseKind::Unreachable, text, &events);
    Some(explanation.suggesting(format!("{name}'s messages may not have reached {follower}.")))
}

fn transferred(cx: &RunContext, group: &Group) -> Option<Explanation> {
    let term = cx.term(group.leadership.term);
    let transfer = group.leadership.transfer;
    let action = match transfer.and_then(|transfer| cx.detail(transfer)) {
        Some(Detail::ShutdownBegan) => "stepped down for a planned shutdown",
        _ => "started a planned leadership transfer",
    };
    let text = Sentence::about(group.leadership.leader, format!("led{term} and {action}."));
    let mut explanation =
        Explanation::stating(cx, CauseKind::PlannedTransfer, text, transfer.as_slice());
    // A headline that measures the outages has counted the handovers already.
    if group.all.len() > 1 && !cx.has_measured_outages() {
        explanation.summary = format!("There were {} planned handovers.", group.all.len()).into();
    }
    Some(explanation)
}
