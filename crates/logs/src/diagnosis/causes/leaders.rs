//! Turns the ways in which leaderships ended ([`LeaderLoss`]) into explanations with evidence.

use super::downfall::{LeaderLoss, recent_warnings};
use super::{Explanation, members, silence};
use crate::diagnosis::case::{Case, repeatedly, statement, times};
use crate::diagnosis::history::{EndKind, Leadership, WarningKind};
use crate::diagnosis::timeline::LeaderPeriod;
use crate::{CauseKind, Servers, Span, Statement};
use std::mem::discriminant;

/// A non-empty set of leaderships that ended in the same way.
struct Group<'a> {
    all: Vec<(&'a LeaderPeriod<'a>, &'a Leadership, LeaderLoss)>,
    /// The latest of them, which serves as the example.
    era: &'a LeaderPeriod<'a>,
    leadership: &'a Leadership,
    downfall: LeaderLoss,
}

type Explain = fn(&Case, &Group) -> Option<Explanation>;

pub(super) fn explain(case: &Case, downfalls: &[Option<LeaderLoss>]) -> Vec<Explanation> {
    use LeaderLoss::*;
    let explain = |is_member: fn(&LeaderLoss) -> bool, explain: Explain| {
        let ended = case.eras.iter().zip(downfalls);
        let all = ended.filter_map(|(era, it)| Some((era, era.leadership?, it.filter(is_member)?)));
        let all: Vec<_> = all.collect();
        let (era, leadership, downfall) = *all.last()?;
        let explanation = explain(case, &Group { all, era, leadership, downfall })?;
        Some(explanation.current_if(era.next.is_none()))
    };
    let mut lost = explain(|it| matches!(it, MajorityLost { .. }), majority_lost);
    if let Some(lost) = &mut lost {
        lost.cause.shown.extend(aftermath(case, downfalls));
    }
    let found = [
        lost,
        explain(|it| matches!(it, Disrupted(_)), disrupted)
            .or_else(|| explain(|it| matches!(it, NewerTerm(..)), newer_term)),
        explain(|it| matches!(it, Stopped), stopped),
        explain(|it| matches!(it, MajorityLost { .. } | Unreachable(_) | Unexplained), slow),
        explain(|it| matches!(it, Unheard(_) | Unreachable(_)), unreachable),
        explain(|it| matches!(it, Transfer), transferred),
        early_timeouts(case),
    ];
    found.into_iter().flatten().collect()
}

impl Group<'_> {
    /// States how often the same thing happened, and cites the first occurrence.
    fn repetitions(&self, case: &Case) -> Option<Statement> {
        let alike =
            self.all.iter().filter(|it| discriminant(&it.2) == discriminant(&self.downfall));
        let alike: Vec<_> = alike.collect();
        let [&(era, first, downfall), _, ..] = alike[..] else { return None };
        let end = first.end.map(|end| end.event);
        let evidence = match downfall {
            LeaderLoss::Unreachable(event) => Some(event),
            LeaderLoss::Transfer => first.transfer,
            LeaderLoss::Unheard(server) => era.first_round_of(server).map(|round| round.begin),
            LeaderLoss::Disrupted(server) => end.or(era.first_round_of(server).map(|it| it.begin)),
            LeaderLoss::MajorityLost { silent } => {
                let link = silent.iter().next().map(|follower| first.links[follower.place()]);
                link.and_then(|link| link.last_events().last()).or(end)
            }
            _ => end,
        };
        let text = format!(
            "This happened {}{}, to {}.",
            times(alike.len()),
            case.in_terms(alike.iter().map(|it| it.1.term)),
            case.names(alike.iter().map(|it| it.1.leader).collect())
        );
        Some(statement(text, [evidence.unwrap_or(first.begin)]))
    }
}

fn majority_lost(case: &Case, group: &Group) -> Option<Explanation> {
    let (leadership, name) = (group.leadership, case.name(group.leadership.leader));
    let LeaderLoss::MajorityLost { silent } = group.downfall else { return None };
    let in_term = case.in_terms([leadership.term]);
    let mut shown = Vec::new();
    let mut suggestion = "The leader was cut off, or most of its followers were down or too slow.";
    let links = silent.iter().map(|follower| &leadership.links[follower.place()]);
    if let Some(link) = links.min_by_key(|link| silence::duration_us(case, link)) {
        let span =
            Some(Span(silence::duration_us(case, link))).filter(|_| case.history.shows.times);
        let span = span.map(|span| format!(" for {span}")).unwrap_or_default();
        let text = format!(
            "{name} went on sending{in_term}{span}, with no answer from {}.",
            case.names(silent)
        );
        shown.push(statement(text, link.last_events()));
    }
    match leadership.end {
        Some(end) if end.kind == EndKind::QuorumLost => {
            let text = format!("{name} stepped down{in_term} because no majority answered it.");
            shown.push(statement(text, [end.event]));
        }
        Some(end) if silent.is_empty() => {
            let text = format!("{name} stepped down{in_term}, without a higher term.");
            shown.push(statement(text, [end.event]));
            suggestion = "No majority's answers reached it.";
        }
        _ => {}
    }
    let until = leadership.end.map_or(case.last_event(), |end| end.event);
    let mut failures = Vec::new();
    let mut unreachable = Servers::default();
    for warning in recent_warnings(case, group.era).filter(|it| it.server == leadership.leader) {
        if let WarningKind::Unreachable(peer) = warning.kind
            && !unreachable.contains(peer)
        {
            unreachable.insert(peer);
            failures.insert(0, warning.event);
        }
    }
    if !failures.is_empty() {
        shown.push(statement(format!("It could not reach {}.", case.names(unreachable)), failures));
    }
    let down = members::down_at(case, until);
    shown.extend(members::stops(case, down, until));
    shown.extend(group.repetitions(case));
    let summary = match group.all.len() {
        1 => format!("{name} lost its majority{in_term}."),
        count => format!("The leader lost its majority {}.", times(count)),
    };
    let explanation = Explanation::new(case, CauseKind::MajorityLost, summary, shown);
    Some(if case.is_blocking(down) { explanation } else { explanation.suggesting(suggestion) })
}

fn aftermath(case: &Case, downfalls: &[Option<LeaderLoss>]) -> Option<Statement> {
    let eras =
        case.eras.iter().zip(downfalls).filter(|(_, it)| **it == Some(LeaderLoss::Aftermath));
    let deposed = eras.filter_map(|(era, _)| era.leadership);
    let terms = case.terms(deposed.clone().map(|it| it.term))?;
    let text = format!("The former leader then stood for election, which ended {terms}.");
    Some(statement(text, deposed.map(|it| it.end.map_or(it.begin, |end| end.event))))
}

fn disrupted(case: &Case, group: &Group) -> Option<Explanation> {
    let LeaderLoss::Disrupted(server) = group.downfall else { return None };
    let (name, leader) = (case.name(server), case.name(group.leadership.leader));
    let (first, end) = (group.era.first_round_of(server)?, group.leadership.end);
    let until = end.map_or(usize::MAX, |end| end.event);
    let rounds = group.era.failed.iter().filter(|it| it.candidate == server && it.begin < until);
    let terms = case.in_terms(rounds.map(|round| round.term).chain([first.term]));
    let text = format!("{name} stood for election{terms} while {leader} led the others.");
    let mut shown = vec![statement(text, [first.begin])];
    shown.extend(
        end.map(|end| statement(format!("Its term made {leader} step down."), [end.event])),
    );
    shown.extend(group.repetitions(case));
    let count = group.all.iter().filter(|(_, _, it)| *it == group.downfall).count();
    let summary = format!("{name} deposed a working leader{}.", repeatedly(count));
    let explanation = Explanation::new(case, CauseKind::DisruptiveServer, summary, shown);
    Some(explanation.suggesting(format!("{name} did not get the leader's heartbeats.")))
}

fn newer_term(case: &Case, group: &Group) -> Option<Explanation> {
    let LeaderLoss::NewerTerm(server, refusal) = group.downfall else { return None };
    let (name, leader) = (case.name(server), case.name(group.leadership.leader));
    let mut shown = vec![
        statement(format!("{name} stood for election while {leader} led."), [refusal]),
        statement(
            format!("Its newer term made {leader} step down."),
            [group.leadership.end?.event],
        ),
    ];
    shown.extend(group.repetitions(case));
    let summary = format!("{name} came with a newer term and deposed the leader.");
    let explanation = Explanation::new(case, CauseKind::DisruptiveServer, summary, shown);
    Some(explanation.suggesting(format!("{name} had been out of touch with the leader.")))
}

fn stopped(case: &Case, group: &Group) -> Option<Explanation> {
    let (name, end) = (case.name(group.leadership.leader), group.leadership.end?);
    let term = case.term(group.leadership.term);
    let is_stated = end.kind == EndKind::Stopped;
    let (summary, text) = if is_stated {
        let text = format!("{name} {} while it led{term}.", case.stop_verb(end.event));
        (text.clone(), text)
    } else {
        let text = format!("{name} led{term}, and started again without having stepped down.");
        (format!("{name} went down while it led{term}."), text)
    };
    let mut shown = vec![statement(text, [end.event])];
    shown.extend(group.repetitions(case));
    let summary = match group.all.len() {
        1 => summary,
        count => format!("The leader stopped {}.", times(count)),
    };
    let explanation = Explanation::new(case, CauseKind::LeaderStopped, summary, shown);
    Some(if is_stated { explanation } else { explanation.suggesting("It crashed or was killed.") })
}

fn slow(case: &Case, group: &Group) -> Option<Explanation> {
    let (leadership, warning) = group.all.iter().rev().find_map(|(era, leadership, _)| {
        let mut warnings = recent_warnings(case, era);
        let own =
            warnings.find(|it| it.kind == WarningKind::Slow && it.server == leadership.leader);
        Some((leadership, own?))
    })?;
    let (name, in_term) = (case.name(warning.server), case.in_terms([leadership.term]));
    let text = format!("{name} reported delays around the end of its leadership{in_term}.");
    let shown = vec![statement(text.clone(), [warning.event])];
    let explanation = Explanation::new(case, CauseKind::SlowServer, text, shown);
    Some(explanation.suggesting("A slow disk, a lack of CPU or a pause held up its heartbeats."))
}

fn unreachable(case: &Case, group: &Group) -> Option<Explanation> {
    let (leadership, name) = (group.leadership, case.name(group.leadership.leader));
    let term = case.term(leadership.term);
    let (text, events, suggestion) = if let LeaderLoss::Unreachable(event) = group.downfall {
        let text = format!("{} could not reach {name}, which led{term}.", case.speaker(event));
        (text, vec![event], format!("{name} was down, frozen or cut off."))
    } else {
        let LeaderLoss::Unheard(server) = group.downfall else { return None };
        let round = group.era.first_round_of(server)?;
        let (follower, link) =
            (case.name(round.candidate), leadership.links[round.candidate.place()]);
        let text =
            format!("{follower} stopped answering {name}, which led{term}, and stood itself.");
        (
            text,
            link.last_events().chain([round.begin]).collect(),
            format!("{name}'s messages did not reach {follower}."),
        )
    };
    let mut shown = vec![statement(text.clone(), events)];
    shown.extend(group.repetitions(case));
    let explanation =
        Explanation::new(case, CauseKind::Unreachable, text, shown).suggesting(suggestion);
    Some(match group.downfall {
        LeaderLoss::Unreachable(_) => explanation.advising(
            "Read that leader's own log at that time: a gap points to a crash or a pause, and \
             failed messages to the network.",
        ),
        _ => explanation,
    })
}

fn transferred(case: &Case, group: &Group) -> Option<Explanation> {
    let (name, term) = (case.name(group.leadership.leader), case.term(group.leadership.term));
    let text = format!("{name} led{term} and began a handover on purpose.");
    let mut shown = vec![statement(text.clone(), group.leadership.transfer)];
    shown.extend(group.repetitions(case));
    Some(Explanation::new(case, CauseKind::PlannedTransfer, text, shown))
}

/// Explains repeated timeouts despite heartbeats. A single one may be a race with a heartbeat, or
/// part of a leadership transfer.
fn early_timeouts(case: &Case) -> Option<Explanation> {
    let rounds = case.history.rounds.iter();
    let early: Vec<_> = rounds.filter_map(|it| Some((it, it.fresh_heartbeat?))).collect();
    let [(first, heartbeat), .., (last, _)] = early[..] else { return None };
    if case.leaderships().any(|it| it.transfer.is_some()) {
        return None;
    }
    let names = case.names(early.iter().map(|(round, _)| round.candidate).collect());
    let count = times(early.len());
    let delay = case.span(heartbeat, first.begin).map_or("right".to_owned(), |it| it.to_string());
    let example =
        format!("{} stood {delay} after its leader's last message.", case.name(first.candidate));
    let shown = vec![
        statement(format!("{names} timed out {count} while heartbeats arrived."), [last.begin]),
        statement(example, [heartbeat, first.begin]),
    ];
    let summary = "Followers timed out although heartbeats reached them.".to_owned();
    let is_current = case.last_era().leadership.is_some_and(|it| it.begin < last.begin);
    let explanation = Explanation::new(case, CauseKind::TimeoutsDespiteHeartbeats, summary, shown);
    let suggestion = "Heartbeats do not reset the election timer, or the timeout is too short.";
    Some(explanation.suggesting(suggestion).current_if(is_current))
}
